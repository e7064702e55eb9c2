//go:build long

package edits

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/models"
	"reclaim/ui/cli"
)

// See "Stories of a REST API's stages" in the package's documentation (S23, S89).
func TestAStageDiffersOnlyWithACaveat(t *testing.T) {
	t.Parallel()
	for i := range *apiStories {
		seed := *firstAPI + i
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			library.In(t, func(w *library.World) { newAPITeam(w, seed).play() })
		})
	}
}

// An apiRoute is GET on the path that has the route's name.
type apiRoute struct {
	access   string
	function string // the logical ID of the function that it calls, or ""
}

// An apiCommit is one version of the template.
type apiCommit struct {
	number      int // It is the API's description, and so tells which commit a rollback has restored.
	routes      map[string]apiRoute
	deployments []string // the logical ID for each stage
}

// An apiNaming says how a stage's deployment gets its logical ID.
type apiNaming int

const (
	hashOfRoutes apiNaming = iota
	generated              // a hash that looks like the CDK's
	alternating
	pinned
)

// An apiTeam draws commits, and releases them.
type apiTeam struct {
	*library.World
	random *rand.Rand

	hasBody        bool
	hasStageName   bool // the deployments create the stages
	lacksDependsOn bool
	namings        []apiNaming // for each stage

	commits []apiCommit
	endHold string // a flag for each release that was rolled back
	// servedAfterPart has the routes of each stage after the runs that left an edit out, which no commit describes.
	servedAfterPart map[string][]map[string]apiRoute
}

func newAPITeam(w *library.World, seed int) *apiTeam {
	a := &apiTeam{World: w, random: rand.New(rand.NewPCG(uint64(seed), 0))}
	a.servedAfterPart = map[string][]map[string]apiRoute{}
	a.hasBody = a.oneIn(4)
	a.hasStageName = a.oneIn(3)
	a.lacksDependsOn = a.oneIn(3)
	for range 1 + a.random.IntN(2) {
		a.namings = append(a.namings, anyOf(a, generated, generated, hashOfRoutes, alternating, pinned))
	}
	return a
}

func (a *apiTeam) oneIn(n int) bool { return a.random.IntN(n) == 0 }

func anyOf[T any](a *apiTeam, choices ...T) T { return choices[a.random.IntN(len(choices))] }

const (
	allowsAll       = "--allow-revisions --allow-delete * --allow-replace *"
	keepsDeployment = "--allow-delete AWS::ApiGateway::Method,AWS::ApiGateway::Resource,AWS::Lambda::Function"
	keepsRoutes     = "--allow-revisions"
)

func (a *apiTeam) play() {
	commit := a.commit(map[string]apiRoute{"Home": {access: "NONE"}, "Cart": {access: "NONE", function: "CartHandler"}})
	a.mustDeploy(commit)
	for range 3 + a.random.IntN(3) {
		if len(a.commits) > 1 && a.oneIn(3) {
			commit = anyOf(a, a.commits[len(a.commits)-2], anyOf(a, a.commits...))
		} else {
			commit = a.commit(a.edited(commit.routes))
		}
		run := a.release(commit)
		if run != "" && a.oneIn(3) {
			a.rollBack(run)
		}
	}
	a.mustDeploy(commit)
}

// edited returns the routes with one route added, removed or changed. Home always stays, because an API needs a method.
func (a *apiTeam) edited(routes map[string]apiRoute) map[string]apiRoute {
	routes = maps.Clone(routes)
	name := anyOf(a, "Home", "Cart", "Cart", "Orders", "Orders")
	route, exists := routes[name]
	switch {
	case !exists:
		routes[name] = apiRoute{access: "NONE", function: anyOf(a, "", name+"Handler")}
	case name != "Home" && !a.oneIn(3):
		delete(routes, name)
	case route.function != "" && a.oneIn(2):
		routes[name] = apiRoute{access: route.access, function: name + "Handler" + strconv.Itoa(len(a.commits))}
	default:
		routes[name] = apiRoute{access: anyOf(a, "NONE", "AWS_IAM"), function: route.function}
	}
	return routes
}

func (a *apiTeam) commit(routes map[string]apiRoute) apiCommit {
	c := apiCommit{number: len(a.commits), routes: routes}
	for stage, naming := range a.namings {
		suffix := "Pinned"
		switch naming {
		case hashOfRoutes:
			suffix = fmt.Sprintf("Of%xx", crc32.ChecksumIEEE(fmt.Append(nil, routes)))
		case generated:
			suffix = fmt.Sprintf("Of%032x", crc32.ChecksumIEEE(fmt.Append(nil, routes)))
		case alternating:
			suffix = []string{"Blue", "Green"}[c.number%2]
		case pinned:
		}
		c.deployments = append(c.deployments, fmt.Sprintf("Deployment%d%s", stage, suffix))
	}
	a.commits = append(a.commits, c)
	return c
}

// template writes a commit. If failsLast is set, it adds a resource that AWS refuses after the deployments exist.
func (a *apiTeam) template(c apiCommit, failsLast bool) string {
	var b strings.Builder
	add := func(format string, args ...any) { b.WriteString("\n  " + fmt.Sprintf(format, args...)) }
	add(`Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: %s}}`,
		policy(`Action: "sts:AssumeRole", Principal: {Service: lambda.amazonaws.com}`))
	var methods, paths []string
	for _, name := range lists.SortedKeys(c.routes) {
		route := c.routes[name]
		settings := "AuthorizationType: " + route.access + ", Integration: {Type: MOCK}"
		if route.function != "" {
			add(`%s: {Type: AWS::Lambda::Function, Properties: {Description: %[1]s, Role: !GetAtt Role.Arn, Runtime: python3.13, `+
				`Handler: index.run, Code: {ZipFile: pass}}}`, route.function)
			settings = fmt.Sprintf(`AuthorizationType: %s, Integration: {Type: AWS_PROXY, Uri: !GetAtt %s.Arn}`, route.access, route.function)
		}
		if a.hasBody {
			paths = append(paths, fmt.Sprintf("GET /%s: {%s}", name, settings))
			continue
		}
		add(`%sPath: {Type: AWS::ApiGateway::Resource, Properties: {RestApiId: !Ref Api, ParentId: !GetAtt Api.RootResourceId, `+
			`PathPart: %[1]s}}`, name)
		add(`%s: {Type: AWS::ApiGateway::Method, Properties: {RestApiId: !Ref Api, ResourceId: !Ref %[1]sPath, HttpMethod: GET, %s}}`,
			name, settings)
		methods = append(methods, name)
	}
	body := ""
	if a.hasBody {
		body = ", Body: {paths: {" + strings.Join(paths, ", ") + "}}"
	}
	add(`Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop, Description: "%d"%s}}`, c.number, body)
	if a.lacksDependsOn {
		methods = nil
	}
	for stage, id := range c.deployments {
		name := fmt.Sprintf(", StageName: stage%d", stage)
		if !a.hasStageName {
			add(`Stage%d: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, DeploymentId: !Ref %s%s}}`, stage, id, name)
			name = ""
		}
		add(`%s: {Type: AWS::ApiGateway::Deployment, DependsOn: [%s], Properties: {RestApiId: !Ref Api%s}}`,
			id, strings.Join(methods, ", "), name)
	}
	if failsLast {
		add(`Bad: {Type: AWS::Logs::LogGroup, DependsOn: [%s], Properties: {KmsKeyId: nonsense}}`, strings.Join(c.deployments, ", "))
	}
	return "Resources:" + b.String()
}

// release deploys a commit with a mishap or too few approvals, or with neither. It returns the run, if there was one.
func (a *apiTeam) release(c apiCommit) (run string) {
	flags := anyOf(a, allowsAll, allowsAll, allowsAll, keepsDeployment, keepsRoutes)
	failsLast := a.oneIn(5)
	if !failsLast && a.oneIn(4) {
		a.Cloud.AddFault(awssim.Fault{Operation: anyOf(a, "DeleteResource", "CreateResource", "UpdateResource"), Kind: awssim.Denied})
		defer a.Cloud.ClearFaults()
	}
	if a.oneIn(4) {
		flags += " --on-failure rollback"
	}
	_, out := a.deploy(a.template(c, failsLast), flags)
	return firstGroup(runLine, out)
}

// rollBack rolls a release back, at first perhaps without approving the deletes of its routes.
func (a *apiTeam) rollBack(run string) {
	a.endHold += " --end-hold " + run
	for _, flags := range anyOf(a, []string{allowsAll}, []string{keepsRoutes, allowsAll}) {
		if exit, _ := a.command("rollback " + run + " --release " + flags); exit == 0 {
			return
		}
	}
}

// mustDeploy deploys a commit with all approvals. Deploying it again must change nothing, and has its caveats checked too.
func (a *apiTeam) mustDeploy(c apiCommit) {
	exit, out := a.deploy(a.template(c, false), allowsAll)
	if exit != 0 && testtool.Says(out, words.PinUses.With()) {
		c = a.withPinsRenamed(c)
		exit, _ = a.deploy(a.template(c, false), allowsAll)
	}
	if exit != 0 {
		a.Fatalf("the deploy exits %d", exit)
	}
	if exit, out := a.deploy(a.template(c, false), ""); exit != 0 || !strings.Contains(out, "No changes") {
		a.Fatal("the second deploy has changes")
	}
}

// isPinned reports whether Reclaim must leave the deployment of a stage as it is.
func (a *apiTeam) isPinned(stage int) bool {
	return a.namings[stage] != generated && len(a.namings) > 1
}

// withPinsRenamed follows the advice of a release that a pin has stopped.
func (a *apiTeam) withPinsRenamed(c apiCommit) apiCommit {
	c = a.commit(c.routes)
	for stage := range c.deployments {
		if a.isPinned(stage) {
			c.deployments[stage] += "Again"
		}
	}
	return c
}

// deploy always ends the hold of a release that was rolled back, because the team commits on top of such releases.
func (a *apiTeam) deploy(template, flags string) (exit int, out string) {
	a.Log(template)
	return a.command("deploy --stack shop --move none "+flags+a.endHold, a.WriteFile("shop.yaml", template))
}

var (
	caveatLine  = regexp.MustCompile(`(?m)^caveat: .*`)
	runLine     = regexp.MustCompile(`(?m)^run (e-[0-9a-f]{8})\b`)
	targetNote  = regexp.MustCompile(`the stack is rolled back to (e-[0-9a-f]{8})\b`)
	leftOutEdit = regexp.MustCompile(`(?m)^ +(blocked|skipped) +(create|update|replace) `)
)

// firstGroup returns the first group of a pattern's first match, or "".
func firstGroup(pattern *regexp.Regexp, text string) string {
	match := pattern.FindStringSubmatch(text)
	if match == nil {
		return ""
	}
	return match[1]
}

// command runs a command, and checks the stages if it succeeds.
func (a *apiTeam) command(line string, more ...string) (exit int, out string) {
	var stdout, stderr strings.Builder
	program := cli.App{Env: rig.NewApp(a.Dir, a.Cloud).Env, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr}
	program.Signals = func() (<-chan os.Signal, func()) { return nil, func() {} }
	exit = program.Run(a.Context(), append(strings.Fields(line+" --yes --scope 123456789012/eu-west-1"), more...))
	time.Sleep(time.Hour)
	out = stdout.String() + stderr.String()
	a.Logf("%s exits %d:\n%s", line, exit, out)
	caveats := strings.Join(caveatLine.FindAllString(out, -1), "\n")
	servedAtTarget, returnsToPart := a.servedAfterPart[firstGroup(targetNote, out)]
	switch {
	case exit == 0 && returnsToPart:
		a.checkStagesAreBack(servedAtTarget, caveats)
	case exit == 0:
		a.checkStages(caveats)
	}
	if run := firstGroup(runLine, out); run != "" && (returnsToPart || leftOutEdit.MatchString(out)) {
		a.servedAfterPart[run] = a.served()
	}
	return exit, out
}

func (a *apiTeam) live(typ string) []*awssim.Resource {
	return lists.Filter(a.Cloud.State().Resources, func(r *awssim.Resource) bool { return r.Type == typ && r.GoneAt.IsZero() })
}

// served returns the routes of each stage.
func (a *apiTeam) served() []map[string]apiRoute {
	stages := a.live("AWS::ApiGateway::Stage")
	if len(stages) != len(a.namings) {
		a.Fatalf("the API has %d stages, want %d", len(stages), len(a.namings))
	}
	routes := make([]map[string]apiRoute, len(stages))
	for _, stage := range stages {
		index, err := strconv.Atoi(strings.TrimPrefix(models.Text(stage.Model, "StageName"), "stage"))
		a.Must(err)
		routes[index] = routesServedBy(a.Cloud.State(), stage)
	}
	return routes
}

// checkStagesAreBack checks a rollback to a partial deploy: each stage serves what it served then, or a caveat names it.
func (a *apiTeam) checkStagesAreBack(want []map[string]apiRoute, caveats string) {
	for index, got := range a.served() {
		deployment := "Deployment" + strconv.Itoa(index)
		if !maps.Equal(got, want[index]) && !strings.Contains(caveats, deployment) {
			a.Fatalf("no caveat names %s\nits stage serves  %v\nand it served     %v", deployment, got, want[index])
		}
		a.checkFunctionsExist(deployment, got)
	}
}

func (a *apiTeam) checkStages(caveats string) {
	number, err := strconv.Atoi(models.Text(a.live("AWS::ApiGateway::RestApi")[0].Model, "Description"))
	a.Must(err)
	commit := a.commits[number]
	want := map[string]apiRoute{}
	for name, route := range commit.routes {
		want["GET /"+name] = route
	}
	for index, got := range a.served() {
		deployment := commit.deployments[index]
		isNamed := strings.Contains(caveats, deployment)
		if differs := !maps.Equal(got, want); differs != isNamed {
			a.Fatalf("a caveat names %s: %t\nits stage serves  %v\nthe template has  %v", deployment, isNamed, got, want)
		}
		// A rollback does not delete a route that an earlier release has left, and each new deployment would copy it.
		hasLeftoverRoute := len(a.live("AWS::ApiGateway::Method")) > len(want)
		if isNamed && !a.isPinned(index) && !hasLeftoverRoute {
			a.Fatalf("%s is not pinned, but was not published", deployment)
		}
		a.checkFunctionsExist(deployment, got)
	}
}

func (a *apiTeam) checkFunctionsExist(deployment string, routes map[string]apiRoute) {
	for path, route := range routes {
		if strings.HasPrefix(route.function, "arn:") {
			a.Fatalf("%s of %s calls a deleted function", path, deployment)
		}
	}
}

// routesServedBy returns the routes of a stage's deployment. A route to a deleted function has that function's ARN.
func routesServedBy(cloud awssim.State, stage *awssim.Resource) map[string]apiRoute {
	copied := map[string]any(cloud.ServedBy(stage).Frozen)
	if paths, hasBody := models.Get(copied, "Body/paths").(map[string]any); hasBody {
		copied = paths
	}
	routes := map[string]apiRoute{}
	for key, method := range copied {
		settings, _ := method.(map[string]any)
		arn := models.Text(settings, "Integration/Uri")
		logicalID := ""
		for _, function := range cloud.Functions {
			if strings.HasSuffix(arn, ":"+function.Name) {
				logicalID = function.Description
			}
		}
		routes[key] = apiRoute{access: models.Text(settings, "AuthorizationType"), function: cmp.Or(logicalID, arn)}
	}
	return routes
}

package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// shopAPI is the stack that has the API. Each release has a new deployment for the stage live.
func shopAPI(release int) string {
	return fmt.Sprintf(`Resources:
  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop, Body: {paths: {/: {get: {}}}}}}
  Release%d: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api, StageName: live}}`, release)
}

// serviceOn is a stack that deploys to a stage of another stack's API.
func serviceOn(api, stage string, release int) string {
	return fmt.Sprintf(`Resources:
  Release%d: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: %s, StageName: %s}}`, release, api, stage)
}

// anyDelete approves every delete.
const anyDelete = " --allow-delete *"

// apiStep is one command in the life of a shared API.
type apiStep struct {
	name     string
	command  string // RUN stands for the last deploy's run
	template string // for a deploy
	exit     int
	says     words.Code
	stages   string // the stages that serve a deployment afterwards
}

func apiSteps(api string) []apiStep {
	const secondStage = "\n  Beta: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api, StageName: beta}}"
	preview := func(release int) string { return serviceOn(api, "pr", release) + logRole(fmt.Sprint("Logs", release)) }
	return []apiStep{
		{name: "import", command: "import --from-cloudformation shop", stages: "live"},
		{name: "a release", command: "deploy --stack shop --allow-revisions", template: shopAPI(2), stages: "live"},
		{name: "a service joins the stage", command: "deploy --stack orders", template: serviceOn(api, "live", 1), stages: "live"},
		{name: "a preview", command: "deploy --stack preview", template: preview(1), says: words.LogRoleNotSet, stages: "live pr"},
		{name: "a first deploy is rolled back", command: "rollback RUN" + anyDelete, stages: "live"},
		{name: "the preview returns", command: "deploy --stack preview --end-hold RUN", template: preview(1), stages: "live pr"},
		{name: "the preview's release", command: "deploy --stack preview --move none" + anyDelete, template: preview(2),
			says: words.LogRoleNotSet, stages: "live pr"},
		{name: "its rollback needs the template", command: "rollback RUN --undo-updates=false" + anyDelete, exit: deploy.ExitBlocked,
			says: words.RollbackKeepsStage, stages: "live pr"},
		{name: "its rollback with the template", command: "rollback RUN" + anyDelete, stages: "live pr"},
		{name: "the preview sets the team's settings", command: "deploy --stack preview --end-hold RUN",
			template: preview(1) + poolSettings("preview"), exit: deploy.ExitBlocked, says: words.SettingTaken, stages: "live pr"},
		{name: "the preview's stage goes with it", command: "destroy preview" + anyDelete, stages: "live"},

		{name: "a release fails", command: "deploy --stack shop --allow-revisions", template: shopAPI(3) + failsAfter("Release3"),
			exit: deploy.ExitError, stages: "live"},
		{name: "a rollback without the template", command: "rollback RUN --undo-updates=false" + anyDelete, exit: deploy.ExitBlocked,
			says: words.RollbackKeepsStage, stages: "live"},
		{name: "a rollback with the template", command: "rollback RUN" + anyDelete, stages: "live"},
		{name: "a release adds a stage", command: "deploy --stack shop --end-hold RUN", template: shopAPI(2) + secondStage,
			stages: "beta live"},
		{name: "a rollback deletes the new stage", command: "rollback RUN" + anyDelete, stages: "live"},

		{name: "the service's release", command: "deploy --stack orders --allow-revisions", template: serviceOn(api, "live", 2),
			stages: "live"},
		{name: "the service leaves", command: "destroy orders" + anyDelete, says: words.StageKeepsServing, stages: "live"},
		{name: "the last release", command: "deploy --stack shop --allow-revisions --allow-overwrite rolled-back",
			template: shopAPI(4), stages: "live"},
		{name: "the imported API goes", command: "destroy shop" + anyDelete},
	}
}

// servingStages returns the sorted names of the stages that serve a deployment.
func (w world) servingStages() string {
	var names []string
	for _, stage := range w.objects("AWS::ApiGateway::Stage") {
		if served := w.Cloud.State().ServedBy(stage); served != nil && served.GoneAt.IsZero() {
			names = append(names, fmt.Sprint(stage.Model["StageName"]))
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// command runs a command with --yes. A deploy must start with --stack NAME, and gets the template.
func (w world) command(exit int, line, template string) string {
	w.Helper()
	args := strings.Fields(line + " --yes --scope 123456789012/eu-west-1")
	if template != "" {
		args = append(args, w.WriteFile(args[2]+".yaml", template))
	}
	return w.runCommand(w.Cloud, exit, args)
}

var runInResult = regexp.MustCompile(`run (e-[0-9a-f]+)`)

func TestASharedAPIKeepsServingAndATeamsSettingsStay(t *testing.T) { // S5, S24, S25
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.outside("CreateStack", members{"StackName": "shop", "TemplateBody": shopAPI(1)})
		w.setTeamsSettings()
		teams := w.settings()
		run := ""
		for _, step := range apiSteps(w.objects("AWS::ApiGateway::RestApi")[0].ID) {
			w.Log(step.name)
			out := w.command(step.exit, strings.Replace(step.command, "RUN", run, 1), step.template)
			if step.template != "" && step.exit != deploy.ExitBlocked {
				run = runInResult.FindStringSubmatch(out)[1]
			}
			if step.says != "" {
				w.wantSays(out, step.says)
			}
			w.want("the stages after "+step.name, w.servingStages(), step.stages)
			w.want("the team's settings after "+step.name, w.settings(), teams)
		}
	})
}

// apiWithMethods returns a template with an API and n methods.
func apiWithMethods(n int) string {
	text := "Resources:\n  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}"
	for i := range n {
		text += fmt.Sprintf(`
  Get%d:
    Type: AWS::ApiGateway::Method
    Properties: {RestApiId: !Ref Api, ResourceId: path%[1]d, HttpMethod: GET, Integration: {Type: MOCK}}`, i)
	}
	return text
}

func TestTheNextDeployFinishesAHalfMadeMethodOfOurAPI(t *testing.T) { // S19
	const methodType = "AWS::ApiGateway::Method"
	ownAPI := apiWithMethods(1)
	for name, c := range map[string]struct {
		kind           awssim.FaultKind
		code, template string
		first, second  int
	}{
		"the request names it": {awssim.HalfMade, "Throttling", ownAPI, deploy.ExitError, deploy.ExitDone},
		"it does not":          {awssim.HalfMadeUnnamed, "Throttling", ownAPI, deploy.ExitError, deploy.ExitDone},
		"a conflict":           {awssim.HalfMade, "ResourceConflict", ownAPI, deploy.ExitUncertain, deploy.ExitUncertain},
		"another's API": {awssim.HalfMade, "Throttling", strings.Replace(ownAPI, "!Ref Api", "a1b2c3", 1),
			deploy.ExitUncertain, deploy.ExitUncertain},
	} {
		t.Run(name, func(t *testing.T) {
			testtool.Long(t)
			inWorld(t, func(w world) {
				w.Cloud.AddFault(awssim.Fault{Operation: "CreateResource", Target: methodType, Kind: c.kind, Code: c.code})
				w.command(c.first, "deploy --stack shop", c.template)
				w.command(c.second, "deploy --stack shop", c.template)
				isFinished := strings.Contains(w.json(w.objects(methodType)), "MOCK")
				w.want("whether the method is finished", isFinished, fmt.Sprint(c.second == deploy.ExitDone))
			})
		})
	}
}

func TestALargeAPIStaysWithinAPIGatewaysQuota(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		cloud, err := awssim.New(awssim.Config{LikeAWS: true})
		w.Must(err)
		defer cloud.Close()
		w.runCommand(cloud, deploy.ExitDone,
			[]string{"deploy", w.WriteFile("shop.yaml", apiWithMethods(60)), "--yes", "--scope", "123456789012/eu-west-1"})
		for _, request := range cloud.State().Requests {
			if request.Code != "" {
				w.Fatalf("a request failed with %s", request.Code)
			}
		}
	})
}

package scenarios

import (
	flags "flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

var addFirstStories = flags.Int("add-first", 20, "the number of stories in TestLiveCodeAlwaysHasItsVariablesAndGrants")

// A featureApp is a function that has a variable and a grant for each of its tables.
type featureApp struct {
	policyType string         // "" for a policy in the role
	code       int            // rises with each edit of the code
	tables     map[string]int // the generation of each feature's table
	extra      string         // further resources
}

func tableOf(feature string, generation int) string { return fmt.Sprintf("%s-%d", feature, generation) }

func (a featureApp) template() string {
	statements := []string{`{Sid: Logs, Effect: Allow, Action: "logs:PutLogEvents", Resource: "*"}`}
	var variables []string
	for _, feature := range lists.SortedKeys(a.tables) {
		table := tableOf(feature, a.tables[feature])
		variables = append(variables, feature+": "+table)
		statements = append(statements, fmt.Sprintf(
			`{Sid: %s, Effect: Allow, Action: "dynamodb:PutItem", Resource: "arn:aws:dynamodb:eu-west-1:123456789012:table/%s"}`, feature, table))
	}
	policy := `PolicyName: app, PolicyDocument: {Version: "2012-10-17", Statement: [` + strings.Join(statements, ", ") + "]}"
	inRole, separate, dependsOn := "Policies: [{"+policy+"}]", "", "Role"
	if a.policyType != "" {
		holder := map[string]string{"AWS::IAM::Policy": "Roles: [!Ref Role]", "AWS::IAM::RolePolicy": "RoleName: !Ref Role"}[a.policyType]
		inRole, separate, dependsOn = "", "Policy: {Type: "+a.policyType+", Properties: {"+holder+", "+policy+"}}", "Policy"
	}
	return fmt.Sprintf(`Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}
      %s
  %s
  Api:
    Type: AWS::Lambda::Function
    DependsOn: %s
    Properties:
      {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Code: {ZipFile: "release = %d"}, Environment: {Variables: {%s}}}
%s`, inRole, separate, dependsOn, a.code, strings.Join(variables, ", "), a.extra)
}

// edited returns the app after a release that adds, removes or swaps features, or moves one to a new table.
func (a featureApp) edited(random *rand.Rand, release int) featureApp {
	next := featureApp{policyType: a.policyType, code: a.code, tables: map[string]int{}}
	for _, feature := range []string{"Audit", "Carts", "Orders"} {
		generation, isPresent := a.tables[feature]
		switch choice := random.IntN(4); {
		case choice == 0:
			next.code = release
			if !isPresent {
				next.tables[feature] = release
			}
		case choice == 1 && isPresent:
			next.tables[feature] = release
		case isPresent:
			next.tables[feature] = generation
		}
	}
	return next
}

// featureStory watches a cloud while an app is released and rolled back.
type featureStory struct {
	world
	mu      sync.Mutex
	sending featureApp            // the app whose code may arrive next
	apps    map[string]featureApp // by the hash of their code
}

// grantsAndVariables returns the text of the role's policies, and the function's variables.
func (w world) grantsAndVariables() (policies string, variables map[string]string) {
	state := w.Cloud.State()
	if environment := state.Functions[0].Environment; environment != nil {
		variables = environment.Variables
	}
	return fmt.Sprint(state.Roles[0].Inline), variables
}

// checkLiveCode fails the test if the live code lacks a variable, or may not use the table that a variable names.
func (s *featureStory) checkLiveCode() {
	s.mu.Lock()
	defer s.mu.Unlock()
	functions := s.Cloud.State().Functions
	if len(functions) == 0 {
		return
	}
	if _, isKnown := s.apps[functions[0].CodeSha256]; !isKnown {
		s.apps[functions[0].CodeSha256] = s.sending
	}
	policies, variables := s.grantsAndVariables()
	for feature := range s.apps[functions[0].CodeSha256].tables {
		if variables[feature] == "" || !strings.Contains(policies, "table/"+variables[feature]) {
			s.Errorf("the live code cannot use %s: it has %v and %s", feature, variables, policies)
		}
	}
}

// run checks the live code around each commit and call of a command, and kills the command at the nth of those.
func (s *featureStory) run(killAt int, args ...string) (exit int, out string) {
	var mu sync.Mutex
	return s.tryUntil(func() bool {
		s.checkLiveCode()
		mu.Lock()
		defer mu.Unlock()
		killAt--
		return killAt == 0
	}, slices.Concat(args, unattended)...)
}

// finish runs a command to its end, and checks that the cloud has no more than the app.
func (s *featureStory) finish(app featureApp, args ...string) (out string) {
	s.Helper()
	exit, out := s.run(0, append(args, "--resume")...)
	policies, variables := s.grantsAndVariables()
	hasOnlyApp := len(variables) == len(app.tables) && strings.Count(policies, "table/") == len(app.tables)
	for feature, generation := range app.tables {
		hasOnlyApp = hasOnlyApp && variables[feature] == tableOf(feature, generation)
	}
	if exit != deploy.ExitDone || !hasOnlyApp {
		s.Fatalf("exit %d with %v and %s, want %v:\n%s", exit, variables, policies, app.tables, out)
	}
	return out
}

var startedRun = regexp.MustCompile(`run (e-[0-9a-f]{8})`)

// release deploys an app, perhaps with a kill or a refusal, and then finishes it or rolls it back. It returns the live app.
func (s *featureStory) release(random *rand.Rand, live, next featureApp) featureApp {
	s.sending = next
	args := []string{"deploy", s.WriteFile("shop.yaml", next.template())}
	killAt := 0
	switch random.IntN(3) {
	case 0:
		killAt = 1 + random.IntN(20)
	case 1:
		operations := []string{"UpdateFunctionCode", "UpdateFunctionConfiguration", "PutRolePolicy"}
		s.Cloud.AddFault(awssim.Fault{Operation: operations[random.IntN(3)], Kind: awssim.Denied, Times: -1, Skip: random.IntN(2)})
	}
	sentBefore := len(s.Cloud.Log())
	_, out := s.run(killAt, args...)
	s.Cloud.ClearFaults()
	hasWritten := slices.ContainsFunc(s.Cloud.LogAfter(sentBefore), func(r awssim.Request) bool { return r.Changing && r.Executed })
	if !hasWritten || random.IntN(2) == 0 {
		s.finish(next, args...)
		return next
	}
	rollback := []string{"rollback", startedRun.FindStringSubmatch(out)[1]}
	s.run(random.IntN(16), append(rollback, "--resume")...)
	s.finish(live, rollback...)
	if random.IntN(2) == 0 {
		return live
	}
	s.finish(next, append(args, "--allow-overwrite", "rolled-back")...)
	return next
}

func TestLiveCodeAlwaysHasItsVariablesAndGrants(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	seeds := []uint64{134} // Its rollback is killed after it has written a joint policy.
	for seed := range uint64(*addFirstStories) {
		seeds = append(seeds, seed)
	}
	for _, seed := range lists.Unique(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inWorld(t, func(w world) {
				random := rand.New(rand.NewPCG(seed, 0))
				policyType := []string{"", "AWS::IAM::Policy", "AWS::IAM::RolePolicy"}[seed%3]
				live := featureApp{policyType: policyType, tables: map[string]int{"Audit": 0, "Orders": 0}}
				s := &featureStory{world: w, sending: live, apps: map[string]featureApp{}}
				s.finish(live, "deploy", w.WriteFile("shop.yaml", live.template()))
				for release := 1; release <= 3; release++ {
					next := live.edited(random, release)
					live = s.release(random, live, next)
					if live.template() != next.template() { // The release is held.
						return
					}
				}
			})
		})
	}
}

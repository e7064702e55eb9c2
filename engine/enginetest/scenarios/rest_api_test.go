package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/words"
)

// shopAPI is the stack that has the API. Each release has a new deployment for the stage live.
func shopAPI(release int) string {
	return fmt.Sprintf(`Resources:
  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Release%d: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api, StageName: live}}`, release)
}

// serviceOn is a stack that deploys to a stage of another stack's API.
func serviceOn(api, stage string, release int) string {
	return fmt.Sprintf(`Resources:
  Release%d: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: %s, StageName: %s}}`, release, api, stage)
}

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
	const all = " --allow-delete *"
	return []apiStep{
		{name: "import", command: "import --from-cloudformation shop", stages: "live"},
		{name: "a release", command: "deploy --stack shop --allow-revisions", template: shopAPI(2), stages: "live"},
		{name: "a service joins the stage", command: "deploy --stack orders", template: serviceOn(api, "live", 1), stages: "live"},
		{name: "a preview", command: "deploy --stack preview", template: serviceOn(api, "pr", 1), stages: "live pr"},
		{name: "a first deploy is rolled back", command: "rollback RUN" + all, stages: "live"},
		{name: "the preview returns", command: "deploy --stack preview", template: serviceOn(api, "pr", 1), stages: "live pr"},
		{name: "the preview's release", command: "deploy --stack preview --allow-revisions", template: serviceOn(api, "pr", 2),
			stages: "live pr"},
		{name: "its rollback needs the template", command: "rollback RUN" + all, exit: deploy.ExitBlocked,
			says: words.RollbackKeepsStage, stages: "live pr"},
		{name: "the preview's stage goes with it", command: "destroy preview" + all, stages: "live"},

		{name: "a release fails", command: "deploy --stack shop --allow-revisions", template: shopAPI(3) + failsAfter("Release3"),
			exit: deploy.ExitError, stages: "live"},
		{name: "a rollback without the template", command: "rollback RUN" + all, exit: deploy.ExitBlocked,
			says: words.RollbackKeepsStage, stages: "live"},
		{name: "a rollback with the template", command: "rollback RUN --undo-updates" + all, stages: "live"},
		{name: "a release adds a stage", command: "deploy --stack shop", template: shopAPI(2) + secondStage, stages: "beta live"},
		{name: "a rollback deletes the new stage", command: "rollback RUN" + all, stages: "live"},

		{name: "the service's release", command: "deploy --stack orders --allow-revisions", template: serviceOn(api, "live", 2),
			stages: "live"},
		{name: "the service leaves", command: "destroy orders" + all, says: words.StageKeepsServing, stages: "live"},
		{name: "the last release", command: "deploy --stack shop --allow-revisions", template: shopAPI(4), stages: "live"},
		{name: "the imported API goes", command: "destroy shop" + all},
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

var runInResult = regexp.MustCompile(`run (e-[0-9a-f]+)`)

func TestASharedAPIKeepsServing(t *testing.T) { // S24, S25
	inWorld(t, func(w world) {
		w.outside("CreateStack", members{"StackName": "shop", "TemplateBody": shopAPI(1)})
		run := ""
		for _, step := range apiSteps(w.objects("AWS::ApiGateway::RestApi")[0].ID) {
			w.Log(step.name)
			args := strings.Fields(strings.Replace(step.command, "RUN", run, 1) + " --yes --scope 123456789012/eu-west-1")
			if step.template != "" {
				args = append(args, w.WriteFile(args[2]+".yaml", step.template))
			}
			out := w.runCommand(w.Cloud, step.exit, args)
			if step.template != "" {
				run = runInResult.FindStringSubmatch(out)[1]
			}
			if step.says != "" {
				w.wantSays(out, step.says)
			}
			w.want("the stages after "+step.name, w.servingStages(), step.stages)
		}
	})
}

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These stories are about "reclaim init" and the roles that it generates.

func (p *teamProject) addAndRemoveType() {
	p.setUp()
	p.planAndDeploy(0, nil)
	withSecret := strings.Replace(withTable, `"Orders"`, `"Key": {"Type": "AWS::SSM::Parameter",
		"Properties": {"Type": "String", "Value": "v"}}, "Orders"`, 1)
	p.commit(withSecret)
	p.job(4, "plan", trigger{request: "7"})
	p.commentHas("ssm:PutParameter", "reclaim init "+p.system)
	if testtool.Says(p.ci.comments(), words.PlannerReadsSecrets.With("*")) {
		p.t.Errorf("the comment takes plain parameters for secrets:\n%s", p.ci.comments())
	}

	// Only the deployed template counts.
	p.init()
	p.job(4, "plan", trigger{request: "7"})
	p.administer()
	p.job(0, "plan", trigger{request: "7"})
	p.planAndDeploy(0, nil)

	// The roles keep a type that has left the app and the store, so a rollback can create the resource again.
	p.commit(withTable)
	p.planAndDeploy(0, inputs{"delete": "Key", "data-loss": "Key"})
	back := inputs{"action": "roll-back-release", "run": p.lastRun("Data")}
	p.setUp()
	log := p.maintain(4, back)
	back["data-loss"] = p.printed(log, "--allow-data-loss", ",")
	p.maintain(0, back)
}

func (p *teamProject) moveLocalStore() {
	p.laptop.exits(0, append([]string{"deploy"}, consent...)...)
	p.commit(withoutTable) // Only the local store still knows the table's type.
	p.setUp()
	p.planAndDeploy(0, inputs{"delete": "Orders", "data-loss": "Orders"})
	p.hasTables(0)
	p.wantsSent("CreateLogGroup", 1)
}

func (p *teamProject) keepAndUndoDrift() {
	p.commitResources(logGroupJSON("Audit", "audit", 7))
	p.setUp()
	p.planAndDeploy(0, nil)
	p.byHand("PutRetentionPolicy", map[string]any{"logGroupName": "audit", "retentionInDays": 1})
	p.planAndDeploy(0, nil)
	p.hasRetention("audit", 1)
	p.planAndDeploy(0, inputs{"undo-drift": "Audit"})
	p.hasRetention("audit", 7)
}

func (p *teamProject) deploySAM() {
	if runtime.GOOS != "linux" {
		p.t.Skip("the plan job of a SAM app needs GNU find")
	}
	const sam = checkout + "/testdata/stacks/sam/"
	must(p.t, os.Remove(filepath.Join(p.repository, "cdk.json")))
	must(p.t, os.CopyFS(filepath.Join(p.repository, "src"), os.DirFS(sam+"src")))
	source, expanded := p.read(sam+"notes.yaml"), p.read(sam+"notes.yaml.expanded")
	write(p.t, p.repository, "template.yaml", source)
	write(p.t, p.repository, "samconfig.toml", "version = 0.1\n[live.deploy.parameters]\nstack_name = \"notes\"\n")
	// As with build_in_source, the build has a link to dependencies that only the plan job installs.
	write(p.t, p.repository, ".gitignore", "node_modules\n.aws-sam\n")
	outside := p.t.TempDir()
	write(p.t, outside, "private", "1")
	p.standIn("sam", `[ "$*" = "build --config-env=live" ] && rm -rf .aws-sam && mkdir -p .aws-sam/build node_modules &&
		cp -R template.yaml src .aws-sam/build && echo 1 >node_modules/lib.js && ln -s "$PWD/node_modules" .aws-sam/build/ &&
		ln -s `+outside+` .aws-sam/outside`)
	p.sim.AddMacro(awssim.SAM, awssim.Recorded(p.file("expanded", expanded)))
	p.laptop.exits(0, "policy", "--config-env", "live", "--transform")
	p.setUp("--config-env", "live", "--transform")
	if exists(filepath.Join(p.repository, ".reclaim")) {
		p.t.Error("policy or init left a local store behind")
	}
	if strings.Contains(p.read(filepath.Join(p.repository, p.generated.Files[0].Path)), "cloudformation:UpdateStack") {
		p.t.Error("a job could update the setup stack")
	}
	p.job(0, "plan", trigger{request: "7"})
	p.planAndDeploy(0, nil)
	p.hasTables(1)
	p.onLaptop("reclaim state decrypt " + filepath.Join(p.ci.artifact(), "planned.enc") + " planned.tgz && tar -tzf planned.tgz >files && " +
		"grep build/node_modules/lib.js files && ! grep outside/private files && rm planned.tgz files")

	write(p.t, p.repository, "template.yaml", strings.Replace(source, "Resources:", "Resources:\n  Events: {Type: AWS::SNS::Topic}", 1))
	p.file("expanded", strings.Replace(expanded, `"Resources": {`, `"Resources": {"Events": {"Type": "AWS::SNS::Topic"},`, 1))
	p.job(4, "plan", trigger{request: "7"})
	p.commentHas("lack permissions.**", "sns:CreateTopic", "sam build --config-env live")
	p.onLaptop("sam build --config-env=live")
	p.setUp()
	p.planAndDeploy(0, nil)
	p.maintain(0, inputs{"action": "roll-back-release", "run": p.lastRun("notes"), "delete": "Events"})
	p.wantsSent("DeleteTopic", 1)
}

// deployTwoRepositories sets up a second repository in the same account, with plain templates and a branch whose name
// YAML would read as a boolean.
func (p *teamProject) deployTwoRepositories() {
	p.setUp()
	other := p.newRepository(p.system, "acme/billing", "true")
	write(p.t, other.repository, "reclaim.yaml", "stacks: {billing: {template: app.json}}\n")
	write(p.t, other.repository, "app.json", `{"Resources": {`+logGroupJSON("Audit", "audit", 7)+`}}`)
	other.setUp()
	other.job(0, "plan", trigger{request: "7"})
	other.planAndDeploy(0, nil)
	p.hasRetention("audit", 7)
	p.planAndDeploy(0, nil)
	p.hasTables(1)
}

func (p *teamProject) failUntilSetUp() {
	must(p.t, os.Remove(filepath.Join(p.repository, "package-lock.json")))
	p.setUp()
	if log := p.job(1, "plan", trigger{}); !strings.Contains(log, "Edit this step") {
		p.t.Errorf("the build step does not ask to be edited:\n%s", log)
	}
	for action, input := range map[string]string{"finish": "RUN", "take-lock": "STACK", "destroy": "STACK"} {
		log := p.job(1, "maintain", trigger{inputs: inputs{"action": action}})
		if !strings.Contains(log, input+": this action needs") {
			p.t.Errorf("%s does not ask for %s:\n%s", action, input, log)
		}
	}
	p.release = ""
	if exit, log := p.ci.run("reclaim-maintain-production", trigger{}); exit == 0 || !strings.Contains(log, "RECLAIM_SHA256: set") {
		p.t.Errorf("the job exits %d, and must name the unset variable:\n%s", exit, log)
	}
}

// editOwnComment puts the comments of another environment and of a person after the job's own.
func (p *teamProject) editOwnComment() {
	p.setUp()
	p.job(0, "plan", trigger{request: "7"})
	p.file("comments.json", `[
		{"id": 1, "user": {"login": "github-actions[bot]"}, "body": `+string(p.encode(p.ci.comments()))+`},
		{"id": 2, "user": {"login": "github-actions[bot]"}, "body": "## Reclaim: production-us\n"},
		{"id": 3, "user": {"login": "somebody"}, "body": "## Reclaim: production\n"}]`)
	p.job(0, "plan", trigger{request: "7"})
	const want = "POST repos/acme/shop/issues/7/comments\nPATCH repos/acme/shop/issues/comments/1\n"
	if got := p.read(p.path("gh.log")); got != want {
		p.t.Errorf("the jobs sent:\n%s", got)
	}
}

// setUp runs init, and then does what init tells an administrator to do.
func (p *teamProject) setUp(args ...string) {
	p.t.Helper()
	p.init(append([]string{"--scope", scope}, args...)...)
	p.administer()
}

func (p *teamProject) init(args ...string) {
	p.t.Helper()
	printed := p.laptop.exits(0, slices.Concat([]string{"init", p.system, "--json"}, args)...).stdout
	var reply struct{ Result pipeline.Result }
	must(p.t, json.Unmarshal([]byte(printed), &reply))
	p.generated = reply.Result
}

// administer runs the printed commands. docs_ministack_test.go runs those of the AWS CLI with the real program.
func (p *teamProject) administer() {
	p.t.Helper()
	for _, step := range p.generated.AccountSteps {
		for _, line := range step.Lines {
			switch {
			case strings.HasPrefix(line, "reclaim "):
				p.onLaptop(line)
			case strings.HasPrefix(line, "aws cloudformation deploy "):
				p.deploySetup(p.generated.Files[0])
			}
		}
	}
}

func (p *teamProject) deploySetup(template pipeline.File) {
	params := map[string]any{
		"StackName": p.generated.SetupStack, "ChangeSetName": "setup", "Capabilities": []string{"CAPABILITY_NAMED_IAM"},
		"TemplateBody": p.read(filepath.Join(p.repository, template.Path)),
		"Parameters":   "", // an empty list, as the AWS CLI sends it
	}
	switch template.Status {
	case pipeline.Created:
		p.byHand("CreateStack", params)
	case pipeline.Updated:
		p.byHand("GetTemplateSummary", params)
		p.byHand("CreateChangeSet", params)
		p.byHand("DescribeChangeSet", params)
		p.byHand("ExecuteChangeSet", params)
		p.until("the setup stack is updated", func() bool {
			p.byHand("DescribeStacks", params)
			return !slices.ContainsFunc(p.sim.State().Resources, func(r *awssim.Resource) bool { return r.Parts["Executing"] != nil })
		})
	}
}

func (p *teamProject) onLaptop(script string) {
	p.t.Helper()
	if r := p.laptop.startAs("sh", "-ec", script).result(); r.code != 0 {
		p.t.Fatalf("%s\nexits %d\n%s%s", script, r.code, r.stdout, r.stderr)
	}
}

func (p *teamProject) lastRun(stack string) string {
	return runID.FindString(p.laptop.exits(0, "history", stack).stdout)
}

func (p *teamProject) commentHas(texts ...string) {
	p.t.Helper()
	for _, text := range texts {
		if !strings.Contains(p.ci.comments(), text) {
			p.t.Errorf("the comment lacks %q:\n%s", text, p.ci.comments())
		}
	}
}

func (p *teamProject) read(path string) string {
	text, err := os.ReadFile(path)
	must(p.t, err)
	return string(text)
}

func (p *teamProject) encode(v any) []byte {
	text, err := json.Marshal(v)
	must(p.t, err)
	return text
}

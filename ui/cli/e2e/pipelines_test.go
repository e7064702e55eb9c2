package e2e

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/enginetest/testtool"
)

// These tests run the pipelines of the manual as their pages have them. Each job gets a new machine: an empty folder and home,
// no credentials and no program. What starts a job is not evaluated; the story names the jobs.

// A ciSystem runs the jobs of one page.
type ciSystem interface {
	// run returns the job's exit code and log.
	run(job string, on trigger) (int, string)
	// comments returns what was posted to pull request 7.
	comments() string
}

// A trigger says why a job runs.
type trigger struct {
	request string // the number of the pull request, or "" on the main branch
	inputs  inputs
}

// inputs are the values that a person enters for a manual run, by the names that they have on GitHub.
type inputs map[string]string

var createStore = trigger{inputs: inputs{"action": "create-store"}}

func TestThePipelinesOfTheManual(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "jq", "tar", "sha256sum"} {
		testtool.Need(t, tool)
	}
	t.Run("GitHub reviews for CloudFormation", func(t *testing.T) {
		t.Parallel()
		p := newCDKProject(t)
		p.ci = newGitHub(p)
		p.forecast()
	})
	t.Run("GitHub's Cancel button reaches Reclaim", func(t *testing.T) {
		t.Parallel()
		p := newCDKProject(t)
		p.ci = newGitHub(p)
		p.cancelDeploy()
	})
	for name, open := range map[string]func(*cdkProject) ciSystem{"GitHub": newGitHub, "GitLab": newGitLab} {
		t.Run(name+" deploys selected stacks to two regions, and rolls a failure back", func(t *testing.T) {
			t.Parallel()
			p := newCDKProject(t)
			p.edits = strings.NewReplacer("STACKS: '**'", "STACKS: Da* Edge",
				"SCOPE: 123456789012/eu-west-1", "SCOPE: 123456789012/eu-west-1,123456789012/us-east-1")
			p.ci = open(p)
			p.selectAndFail()
		})
		for title, story := range map[string]func(*cdkProject){
			"deploys the reviewed plan":    (*cdkProject).reviewAndDeploy,
			"takes a lock and rolls back":  (*cdkProject).takeLockAndRollBack,
			"tears a preview down":         (*cdkProject).previewAndTearDown,
			"recovers a cancelled preview": (*cdkProject).recoverPreview,
			"takes over and moves":         (*cdkProject).takeOverAndMove,
			"undoes a release":             (*cdkProject).undoRelease,
			"passes a removed guard":       (*cdkProject).passRemovedGuard,
			"deletes an unproven resource": (*cdkProject).deleteUnproven,
			"destroys only a stack":        (*cdkProject).destroyStack,
		} {
			t.Run(name+" "+title, func(t *testing.T) {
				t.Parallel()
				p := newCDKProject(t)
				p.ci = open(p)
				story(p)
			})
		}
	}
}

func (p *cdkProject) reviewAndDeploy() {
	p.job(0, "maintain", createStore)
	p.job(0, "plan", trigger{request: "7"})
	if comment := p.ci.comments(); !strings.Contains(comment, "Orders") || !strings.Contains(comment, "Logs") {
		p.t.Errorf("the comment does not name the resources of both stacks:\n%s", comment)
	}
	p.hasTables(0)

	// The deploy uses the plan's templates, whatever the app would make by then.
	p.job(0, "plan", trigger{})
	p.commit(withoutTable)
	p.job(0, "deploy", trigger{})
	p.hasTables(1)

	// A delete needs a person.
	p.job(0, "plan", trigger{})
	p.job(4, "deploy", trigger{})
	p.hasTables(1)
	p.job(0, "deploy", trigger{inputs: inputs{"delete": "Orders", "data-loss": "Orders"}})
	p.hasTables(0)

	write(p.t, p.repository, "app.sh", "exit 1")
	p.job(1, "plan", trigger{request: "7"})
	if comment := p.ci.comments(); !strings.Contains(comment, "There is no plan") {
		p.t.Errorf("the comment does not say that the plan failed:\n%s", comment)
	}
}

// stagedApp has the stack Data, a stack in us-east-1, and a stack in an account that the pipeline cannot reach.
const stagedApp = `cp data.json edge.json "$CDK_OUTDIR"
cat >"$CDK_OUTDIR/manifest.json" <<END
{"artifacts": {
  "Data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "data.json"}},
  "Edge": {"type": "aws:cloudformation:stack", "environment": "aws://123456789012/us-east-1", "properties": {"templateFile": "edge.json"}},
  "Other": {"type": "aws:cloudformation:stack", "environment": "aws://333333333333/eu-west-1", "properties": {"templateFile": "edge.json"}}
}}
END
`

func (p *cdkProject) selectAndFail() {
	const logs = `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"RetentionInDays": 7}}`
	write(p.t, p.repository, "app.sh", stagedApp)
	write(p.t, p.repository, "edge.json", logs+"}}")
	write(p.t, p.repository, "Database.md", "The shell would expand the pattern Da* to this file.")
	p.commit(logs + "}}")
	p.job(0, "maintain", createStore)
	p.job(0, "plan", trigger{})
	p.job(0, "deploy", trigger{})
	if groups := len(p.State().LogGroups); groups != 2 {
		p.t.Fatalf("the account has %d log groups, want one in each region", groups)
	}

	p.commit(strings.Replace(logs, "7}", `7, "Tags": [{"Key": "release", "Value": "bad"}]}`, 1) +
		`, "Bad": {"Type": "AWS::Logs::LogGroup", "DependsOn": "Logs", "Properties": {"KmsKeyId": "nonsense"}}}}`)
	p.job(0, "plan", trigger{})
	p.job(1, "deploy", trigger{})
	for _, group := range p.State().LogGroups {
		if group.Tags["release"] != "" {
			p.t.Errorf("the failed release's update was not rolled back: %v", group.Tags)
		}
	}
}

var runID = regexp.MustCompile(`\be-[0-9a-f]{8}\b`)

func (p *cdkProject) takeLockAndRollBack() {
	p.job(0, "maintain", createStore)
	p.commit(withoutTable)
	p.job(0, "plan", trigger{})
	p.job(0, "deploy", trigger{})

	// A deploy dies while it has the lock, and has sent nothing.
	p.commit(withTable)
	store := "--store=s3://acme-reclaim/prod"
	app := p.path("app")
	must(p.t, os.CopyFS(app, os.DirFS(p.repository)))
	must(p.t, os.Mkdir(filepath.Join(app, "node_modules"), 0o700))
	p.exits(0, "plan", app, "Data", store, "--out", "dead.plan")
	reads := p.sent("DescribeTable")
	release := p.stall("DescribeTable")
	dead := p.start(slices.Concat([]string{"deploy", "dead.plan", store}, consent)...)
	p.until("the deploy reads the table", func() bool { return p.sent("DescribeTable") > reads })
	dead.kill()
	release()
	locker := runID.FindString(p.exits(0, "lock", "show", "Data", store).stdout)
	p.maintain(0, inputs{"action": "take-lock", "stack": "Data", "run": locker})
	p.job(0, "plan", trigger{})
	p.job(0, "deploy", trigger{})
	p.hasTables(1)

	back := inputs{"action": "roll-back", "run": runID.FindString(p.exits(0, "history", "Data", store).stdout)}
	p.maintain(4, back)
	p.hasTables(1)
	back["delete"] = "Orders"
	back["data-loss"] = "Orders"
	p.maintain(0, back)
	p.hasTables(0)
}

func (p *cdkProject) previewAndTearDown() {
	p.job(0, "preview", trigger{request: "7"})
	p.job(0, "preview", trigger{request: "70"})
	p.hasTables(2)
	p.job(0, "tear-down", trigger{request: "7"})
	p.hasTables(1)
	p.job(0, "tear-down", trigger{request: "7"})
	p.hasTables(1)

	// A later push cannot destroy data, so the preview is torn down and deployed anew.
	p.commit(withoutTable)
	p.job(4, "preview", trigger{request: "70"})
	p.job(0, "tear-down", trigger{request: "70"})
	p.job(0, "preview", trigger{request: "70"})
	p.hasTables(0)
}

// The templates of the stack Data, from which the stack Api imports.
const (
	exportedTopic = `"Events": {"Type": "AWS::SNS::Topic"}},
		"Outputs": {"Events": {"Value": {"Fn::GetAtt": ["Events", "TopicName"]}, "Export": {"Name": "PREFIX-events"}}}}`
	withoutTable = `{"Resources": {` + exportedTopic
	withTable    = `{"Resources": {"Orders": {"Type": "AWS::DynamoDB::Table", "Properties": {"BillingMode": "PAY_PER_REQUEST",
		"KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}], "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}]}},
		` + exportedTopic
)

// cdkApp writes an assembly, as an app does. It needs npm ci, and puts the context value "preview" before its stacks' names.
const cdkApp = `set -e
test -d node_modules
prefix=$(printf %s "$CDK_CONTEXT_JSON" | sed -n 's/.*"preview": *"\([^"]*\)".*/\1-/p')
sed "s/PREFIX/${prefix}shop/" data.json >"$CDK_OUTDIR/data.json"
cat >"$CDK_OUTDIR/api.json" <<END
{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": {"Fn::ImportValue": "${prefix}shop-events"}}}}}
END
cat >"$CDK_OUTDIR/manifest.json" <<END
{"artifacts": {
  "${prefix}Data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "data.json"}},
  "${prefix}Api": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "api.json"}, "dependencies": ["${prefix}Data"]}
}}
END
`

// cdkProject is a repository with a CDK app, its account, and a release of the program to download.
type cdkProject struct {
	*world
	ci                  ciSystem
	edits               *strings.Replacer // changes the pipeline as a user would; may be nil
	repository          string
	standIns            string // a folder of programs
	endpoint            string // the cloud, with a sign-in by OIDC
	releaseURL, release string // and its SHA-256

	duringStep func(script string, shell *process) // is called once a step has started; may be nil
}

func newCDKProject(t *testing.T) *cdkProject {
	p := &cdkProject{world: newWorld(t), repository: t.TempDir(), standIns: t.TempDir()}
	front := httptest.NewServer(http.HandlerFunc(p.serveWithSignIn))
	t.Cleanup(front.Close)
	p.endpoint = front.URL
	p.env = append(p.env, "AWS_ENDPOINT_URL="+p.endpoint)

	write(t, p.repository, "cdk.json", `{"app": "sh app.sh"}`)
	write(t, p.repository, "app.sh", cdkApp)
	p.commit(withTable)
	p.standIn("npm", `[ "$*" = ci ] && mkdir node_modules`)

	// The archive has a link in place of the program, which would take seconds to compress.
	must(t, os.Symlink(program, p.path("reclaim")))
	must(t, exec.Command("tar", "-czf", p.path("release.tar.gz"), "-C", p.dir, "reclaim").Run())
	archive, err := os.ReadFile(p.path("release.tar.gz"))
	must(t, err)
	p.releaseURL = "file://" + p.path("release.tar.gz")
	p.release = fmt.Sprintf("%x", sha256.Sum256(archive))
	return p
}

const idToken = "token-of-the-job"

// serveWithSignIn exchanges a job's OIDC token for credentials, which the simulated cloud cannot do.
func (p *cdkProject) serveWithSignIn(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.Header.Get("Authorization") != "":
		p.serve(w, r)
	case r.PostFormValue("WebIdentityToken") == idToken && pipelineRole.MatchString(r.PostFormValue("RoleArn")):
		fmt.Fprint(w, `<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
			<AccessKeyId>simulated</AccessKeyId><SecretAccessKey>simulated</SecretAccessKey><SessionToken>simulated</SessionToken>
			<Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`)
	default:
		w.WriteHeader(http.StatusForbidden)
	}
}

var pipelineRole = regexp.MustCompile(`^arn:aws:iam::123456789012:role/reclaim-(plan|deploy|review)$`)

func (p *cdkProject) commit(dataTemplate string) { write(p.t, p.repository, "data.json", dataTemplate) }

func (p *cdkProject) standIn(name, script string) {
	must(p.t, os.Chmod(write(p.t, p.standIns, name, "#!/bin/sh\n"+script+"\n"), 0o700))
}

// job runs a job, checks its exit code, and returns its log.
func (p *cdkProject) job(exit int, name string, on trigger) string {
	p.t.Helper()
	got, log := p.ci.run(name, on)
	if got != exit {
		p.t.Fatalf("job %s on %+v exits %d, want %d\n%s", name, on, got, exit, log)
	}
	return log
}

func (p *cdkProject) hasTables(want int) {
	p.t.Helper()
	if got := len(p.State().Tables); got != want {
		p.t.Fatalf("the account has %d tables, want %d", got, want)
	}
}

// forecast opens a pull request for an app that CloudFormation deploys, and then has it drop the table.
func (p *cdkProject) forecast() {
	must(p.t, p.BuildStack("Data", nil, strings.ReplaceAll(withTable, "PREFIX", "shop")))
	p.job(0, "review", trigger{request: "7"})
	p.commit(withoutTable)
	p.job(4, "review", trigger{request: "7"})
	if comment := p.ci.comments(); !strings.Contains(comment, "forecast") || !strings.Contains(comment, "Orders") {
		p.t.Errorf("the comment is:\n%s", comment)
	}
	p.hasTables(1)
}

// readPipeline decodes the block of a page that is marked as that file.
func (p *cdkProject) readPipeline(page, file string, into any) {
	text, err := os.ReadFile(filepath.Join(checkout, "docs/how-to", page))
	must(p.t, err)
	_, block, found := strings.Cut(string(text), "<!-- pipeline: "+file+" -->\n```yaml\n")
	if !found {
		p.t.Fatalf("%s has no %s", page, file)
	}
	block, _, _ = strings.Cut(block, "```")
	block = strings.ReplaceAll(block, "210987654321", "123456789012") // the simulated cloud has one account
	if p.edits != nil {
		block = p.edits.Replace(block)
	}
	must(p.t, yaml.Unmarshal([]byte(block), into))
}

// A runner is the new machine of one job.
type runner struct {
	*cdkProject
	workspace string
	variables map[string]string
	log       strings.Builder
}

func (p *cdkProject) newRunner() *runner {
	path := slices.DeleteFunc(filepath.SplitList(os.Getenv("PATH")), func(dir string) bool { return dir == filepath.Dir(program) })
	return &runner{cdkProject: p, workspace: p.t.TempDir(), variables: map[string]string{
		"CI": "true", "HOME": p.t.TempDir(), "TMPDIR": p.t.TempDir(), "PATH": p.standIns + ":" + strings.Join(path, ":"),
		"AWS_ENDPOINT_URL": p.endpoint, "AWS_EC2_METADATA_DISABLED": "true",
		"RECLAIM_JOB_URL": "https://ci.example.com/jobs/1",
		"HTTPS_PROXY":     "http://127.0.0.1:9", // a call that ignores the endpoint must not leave this machine
	}}
}

func (r *runner) checkOut() { must(r.t, os.CopyFS(r.workspace, os.DirFS(r.repository))) }

// shell runs a script that stops at its first failure, and returns the exit code.
func (r *runner) shell(script string, more map[string]string) int {
	machine := &world{t: r.t, dir: r.workspace}
	for _, variables := range []map[string]string{r.variables, more} {
		for name, value := range variables {
			machine.env = append(machine.env, name+"="+value)
		}
	}
	step := machine.startAs("bash", "-e", "-c", script)
	if r.duringStep != nil {
		r.duringStep(script, step)
	}
	result := step.result()
	r.log.WriteString(result.stdout + result.stderr)
	return result.code
}

// copyFile copies a file or folder into another folder.
func (r *runner) copyFile(name, from, to string) {
	if output, err := exec.Command("cp", "-R", filepath.Join(from, name), to).CombinedOutput(); err != nil {
		r.t.Fatalf("%s\n%s", output, r.log.String())
	}
}

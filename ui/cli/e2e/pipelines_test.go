package e2e

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
)

// These tests run the workflows that "reclaim init" writes. Each job gets a new machine: an empty folder and home, no
// credentials and no program. The job signs in to its generated role, and the simulator allows only that role's
// policies. What starts a job is not evaluated; the story names the jobs.

// A ciSystem runs the jobs of one repository.
type ciSystem interface {
	// run returns the job's exit code and log.
	run(job string, on trigger) (int, string)
	// runRelease runs those of an environment's jobs that the trigger starts, up to its deploy job. It returns their logs,
	// and the exit code of the job that failed or deployed, or else notStarted.
	runRelease(environment string, on trigger) (int, string)
	// comments returns what was posted to pull request 7.
	comments() string
	// artifact returns the folder with what the last plan job has uploaded.
	artifact() string
}

// A trigger says why a job runs.
type trigger struct {
	request string // the number of the pull request, or "" on the main branch
	inputs  inputs
	branch  string // of a manual run, if that is not the main branch
	commit  string // "" for the repository's files as they are
}

// actor has started every job.
const actor = "mona"

// inputs are the values that a person enters for a manual run, by the names that they have on GitHub.
type inputs map[string]string

func TestGeneratedPipelines(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar", "sha256sum"} {
		testtool.Need(t, tool)
	}
	for title, story := range map[string]func(*teamProject){
		"reviews for CloudFormation":  (*teamProject).forecast,
		"attaches and detaches":       (*teamProject).attachAndDetach,
		"passes Cancel on to Reclaim": (*teamProject).cancelDeploy,
		"lets a rollback go first":    (*teamProject).putRollbackFirst,
		"edits only its own comment":  (*teamProject).editOwnComment,
	} {
		t.Run("github "+title, func(t *testing.T) {
			t.Parallel()
			story(newCDKProject(t, "github"))
		})
	}
	for _, name := range []string{"github", "gitlab"} {
		for title, story := range map[string]func(*teamProject){
			"deploys the reviewed plan":     (*teamProject).reviewAndDeploy,
			"denies a branch the role":      (*teamProject).denyDeployRole,
			"plans with least access":       (*teamProject).planWithLeastAccess,
			"keeps the files of 0.6":        (*teamProject).upgradePipeline,
			"takes a lock and rolls back":   (*teamProject).takeLockAndRollBack,
			"tears a preview down":          (*teamProject).previewAndTearDown,
			"recovers a cancelled preview":  (*teamProject).recoverPreview,
			"takes over and moves":          (*teamProject).takeOverAndMove,
			"undoes a release":              (*teamProject).undoRelease,
			"holds a rolled-back release":   (*teamProject).holdRelease,
			"passes a removed guard":        (*teamProject).passRemovedGuard,
			"approves a rollback's reboot":  (*teamProject).approveRebootOfRollback,
			"deletes an unproven resource":  (*teamProject).deleteUnproven,
			"destroys only a stack":         (*teamProject).destroyStack,
			"selects stacks in two regions": (*teamProject).selectAndFail,
			"adds and removes a type":       (*teamProject).addAndRemoveType,
			"moves a local store":           (*teamProject).moveLocalStore,
			"keeps and undoes drift":        (*teamProject).keepAndUndoDrift,
			"deploys SAM":                   (*teamProject).deploySAM,
			"serves two repositories":       (*teamProject).deployTwoRepositories,
			"says what is not set up":       (*teamProject).failUntilSetUp,
		} {
			t.Run(name+" "+title, func(t *testing.T) {
				t.Parallel()
				story(newCDKProject(t, name))
			})
		}
	}
}

func (p *teamProject) reviewAndDeploy() {
	p.setUp()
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
	approved := p.pasted(p.job(4, "plan", trigger{}))
	p.job(0, "plan", trigger{inputs: approved})
	p.job(4, "deploy", trigger{})
	p.hasTables(1)
	p.job(0, "deploy", trigger{inputs: approved})
	p.hasTables(0)

	write(p.t, p.repository, "app.sh", "exit 1")
	p.job(1, "plan", trigger{request: "7"})
	p.commentHas("## Reclaim: production\n\nThere is no plan", "The permissions were not checked")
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

func (p *teamProject) selectAndFail() {
	const logs = `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"RetentionInDays": 7}}`
	write(p.t, p.repository, "app.sh", stagedApp)
	write(p.t, p.repository, "edge.json", logs+"}}")
	write(p.t, p.repository, "Database.md", "The shell would expand the pattern Da* to this file.")
	p.commit(logs + "}}")
	p.setUp("Da*", "Edge", "--scope", scope+",123456789012/us-east-1")
	p.job(0, "plan", trigger{})
	p.job(0, "deploy", trigger{})
	if groups := len(p.sim.State().LogGroups); groups != 2 {
		p.t.Fatalf("the account has %d log groups, want one in each region", groups)
	}

	p.commit(strings.Replace(logs, "7}", `7, "Tags": [{"Key": "release", "Value": "bad"}]}`, 1) +
		`, "Bad": {"Type": "AWS::Logs::LogGroup", "DependsOn": "Logs", "Properties": {"KmsKeyId": "nonsense"}}}}`)
	p.job(0, "plan", trigger{})
	p.job(1, "deploy", trigger{})
	for _, group := range p.sim.State().LogGroups {
		if group.Tags["release"] != "" {
			p.t.Errorf("the failed release's update was not rolled back: %v", group.Tags)
		}
	}
}

var runID = regexp.MustCompile(`\be-[0-9a-f]{8}\b`)

func (p *teamProject) takeLockAndRollBack() {
	p.setUp()
	p.commit(withoutTable)
	p.job(0, "plan", trigger{})
	p.job(0, "deploy", trigger{})

	// A deploy dies while it has the lock, and has sent nothing.
	p.commit(withTable)
	store := "--store=" + p.generated.Store
	app := p.path("app")
	must(p.t, os.CopyFS(app, os.DirFS(p.repository)))
	p.exits(0, "plan", app, "Data", store, "--out", "dead.plan")
	reads := p.sent("DescribeTable")
	release := p.stall("DescribeTable")
	dead := p.start(slices.Concat([]string{"deploy", "dead.plan", store}, consent)...)
	p.until("the deploy reads the table", func() bool { return p.sent("DescribeTable") > reads })
	dead.kill()
	release()
	locker := runID.FindString(p.exits(0, "lock", "show", "Data", store).stdout)
	p.maintain(0, inputs{"action": "take-lock", "stack": "Data", "run": locker})
	p.maintain(0, inputs{"action": "finish", "run": locker})
	p.hasTables(1)
	p.job(0, "plan", trigger{})
	p.job(0, "deploy", trigger{})

	back := inputs{"action": "roll-back-release", "run": runID.FindString(p.exits(0, "history", "Data", store).stdout)}
	p.maintain(4, back)
	p.hasTables(1)
	back["delete"] = "Orders"
	back["data-loss"] = "Orders"
	p.maintain(0, back)
	p.hasTables(0)
}

func (p *teamProject) previewAndTearDown() {
	p.setUp("--environment", "preview")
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

// teamProject is a repository, its account, and a release of the program to download.
type teamProject struct {
	*world
	ci                   ciSystem
	system, name, branch string          // such as github, acme/shop and main
	repository           string          // the folder of a clone
	laptop               *world          // runs commands in that clone, as an administrator
	generated            pipeline.Result // of the last init
	standIns             string          // a folder of programs
	releaseURL, release  string          // and its SHA-256

	duringStep func(script string, shell *process) // is called once a step has started; may be nil
}

func newCDKProject(t *testing.T, system string) *teamProject {
	p := newWorld(t).newRepository(system, "acme/shop", "main")
	write(t, p.repository, "cdk.json", `{"app": "sh app.sh"}`)
	write(t, p.repository, "package-lock.json", "{}")
	write(t, p.repository, "app.sh", cdkApp)
	p.commit(withTable)
	p.standIn("npm", `[ "$*" = ci ] && mkdir node_modules`)
	p.onLaptop("npm ci")
	return p
}

// branchOf returns the branch whose code a job runs.
func (p *teamProject) branchOf(on trigger) string {
	if on.request != "" {
		return "feature"
	}
	return cmp.Or(on.branch, p.branch)
}

// newRepository returns an empty repository whose jobs use the world's account.
func (w *world) newRepository(system, name, branch string) *teamProject {
	t := w.t
	p := &teamProject{world: w, system: system, name: name, branch: branch, repository: t.TempDir(), standIns: t.TempDir()}
	p.laptop = &world{t: t, dir: p.repository, cloud: w.cloud, env: append(slices.Clone(w.env), "PATH="+p.standIns+":"+os.Getenv("PATH"))}
	p.onLaptop(fmt.Sprintf(`git init --quiet; git remote add origin git@%s.com:%s.git
		git symbolic-ref refs/remotes/origin/HEAD refs/remotes/origin/%s`, system, name, branch))
	p.ci = map[string]func(*teamProject) ciSystem{"github": newGitHub, "gitlab": newGitLab}[system](p)

	// The archive has a link in place of the program, which would take seconds to compress.
	dist := t.TempDir()
	archive := filepath.Join(dist, "release.tar.gz")
	must(t, os.Symlink(builtProgram(t), filepath.Join(dist, "reclaim")))
	must(t, exec.Command("tar", "-czf", archive, "-C", dist, "reclaim").Run())
	p.releaseURL = "file://" + archive
	p.release = fmt.Sprintf("%x", sha256.Sum256([]byte(p.read(archive))))
	return p
}

// jobNames maps the stories' names of jobs to those in the workflows.
var jobNames = map[string]string{
	"plan": "reclaim-plan-production", "deploy": "reclaim-deploy-production", "maintain": "reclaim-maintain-production",
	"preview": "reclaim-deploy-preview", "tear-down": "reclaim-tear-down-preview", "review": "review",
}

func (p *teamProject) commit(dataTemplate string) {
	write(p.t, p.repository, "data.json", dataTemplate)
}

func (p *teamProject) standIn(name, script string) {
	must(p.t, os.Chmod(write(p.t, p.standIns, name, "#!/bin/sh\n"+script+"\n"), 0o700))
}

// job runs a job, checks its exit code, and returns its log.
func (p *teamProject) job(exit int, name string, on trigger) string {
	p.t.Helper()
	got, log := p.ci.run(jobNames[name], on)
	if got != exit {
		p.t.Fatalf("job %s on %+v exits %d, want %d\n%s", name, on, got, exit, log)
	}
	return log
}

func (p *teamProject) hasTables(want int) {
	p.t.Helper()
	if got := len(p.sim.State().Tables); got != want {
		p.t.Fatalf("the account has %d tables, want %d", got, want)
	}
}

// forecast opens a pull request for an app that CloudFormation deploys, and then has it drop the table.
func (p *teamProject) forecast() {
	const file = ".github/workflows/review.yml"
	_, block, _ := strings.Cut(p.read(checkout+"/docs/how-to/forecast.md"), "<!-- pipeline: "+file+" -->\n```yaml\n")
	block, _, _ = strings.Cut(block, "```")
	must(p.t, os.MkdirAll(filepath.Join(p.repository, filepath.Dir(file)), 0o700))
	write(p.t, p.repository, file, block)
	must(p.t, p.sim.BuildStack("Data", nil, strings.ReplaceAll(withTable, "PREFIX", "shop")))
	p.job(0, "review", trigger{request: "7"})
	p.commit(withoutTable)
	p.job(4, "review", trigger{request: "7"})
	if comment := p.ci.comments(); !strings.Contains(comment, "forecast") || !strings.Contains(comment, "Orders") {
		p.t.Errorf("the comment is:\n%s", comment)
	}
	p.hasTables(1)
}

// readPipeline decodes a file of the repository.
func (p *teamProject) readPipeline(file string, into any) {
	must(p.t, yaml.Unmarshal([]byte(p.read(filepath.Join(p.repository, file))), into))
}

// A runner is the new machine of one job.
type runner struct {
	*teamProject
	workspace string
	folder    string // of the current step, from the workspace
	variables map[string]string
	log       strings.Builder
}

func (p *teamProject) newRunner() *runner {
	path := slices.DeleteFunc(filepath.SplitList(os.Getenv("PATH")), func(dir string) bool { return dir == filepath.Dir(builtProgram(p.t)) })
	return &runner{teamProject: p, workspace: p.t.TempDir(), variables: map[string]string{
		"CI": "true", "HOME": p.t.TempDir(), "TMPDIR": p.t.TempDir(), "PATH": p.standIns + ":" + strings.Join(path, ":"),
		"AWS_ENDPOINT_URL": p.front.URL, "AWS_EC2_METADATA_DISABLED": "true",
		"RECLAIM_JOB_URL": "https://ci.example.com/jobs/1",
		"HTTPS_PROXY":     "http://127.0.0.1:9", // a call that ignores the endpoint must not leave this machine
	}}
}

// checkOut copies the repository, without the files that nobody commits. The commit may be "".
func (r *runner) checkOut(commit string) {
	must(r.t, os.CopyFS(r.workspace, os.DirFS(r.repository)))
	if commit != "" {
		testtool.Git(r.t, r.workspace, "checkout", "--quiet", "--force", "--detach", commit)
	}
	app := strings.TrimPrefix(r.laptop.dir, r.repository)
	for _, ignored := range []string{"node_modules", "cdk.out", ".aws-sam", ".reclaim"} {
		must(r.t, os.RemoveAll(filepath.Join(r.workspace, app, ignored)))
	}
}

// shell runs a script that stops at its first failure, and returns the exit code.
func (r *runner) shell(script string, more map[string]string) int {
	machine := &world{t: r.t, dir: filepath.Join(r.workspace, r.folder)}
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

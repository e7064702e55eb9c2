package e2e

import (
	"cmp"
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// gitHub plays as much of GitHub Actions as the workflows use, and fails on anything else.
type gitHub struct {
	*teamProject
	artifacts string
	runs      []*workflowRun
	uploads   int
}

// A workflowRun is one run of a workflow.
type workflowRun struct {
	id       int
	workflow string // its name
	cause    trigger
	contexts map[string]string
	failed   bool
}

type workflow struct {
	Name     string
	On       workflowEvents
	Env      map[string]string
	Defaults workflowDefaults
	Jobs     map[string]workflowJob
}

type workflowDefaults struct{ Run workflowStep }

type workflowJob struct {
	If          string
	Needs       yaml.Node // a name, or a list of names
	Outputs     map[string]string
	Environment string
	Concurrency struct{ Group string }
	Defaults    workflowDefaults
	Steps       []workflowStep
}

type workflowEvents struct {
	inputs  map[string]any // of a manual run
	onPush  bool
	follows []string // the workflows whose end starts this one
}

func (e *workflowEvents) UnmarshalYAML(node *yaml.Node) error {
	if node.Kind != yaml.MappingNode {
		return nil // the name of a single event
	}
	var events map[string]struct {
		Inputs    map[string]any
		Workflows []string
	}
	err := node.Decode(&events)
	e.inputs = events["workflow_dispatch"].Inputs
	e.follows = events["workflow_run"].Workflows
	_, e.onPush = events["push"]
	return err
}

type workflowStep struct {
	ID, If, Uses, Run string
	Folder            string `yaml:"working-directory"`
	With, Env         map[string]string
}

// ghStandIn answers the calls of init and of the jobs. It keeps its files in the folder $state.
const ghStandIn = `case "$GH_TOKEN $*" in
*" api repos/"*" --hostname github.com") echo '{"id": 22, "owner": {"id": 11}}' ;;
"secret api "*"/issues/7/comments --paginate --jq "*) jq -r "$5" "$state/comments.json" ;;
"secret api "*" --field body=@"*) cp "${6#body=@}" "$state/comment" && echo "$4 $2" >>"$state/gh.log" ;;
"secret api "*/reclaim-maintain-*.yml/runs" --jq "*) jq -r "$4" "$state/maintain-runs.json" ;;
"secret api "*/reclaim-deploy-*.yml/runs?per_page=100" --jq "*) jq -r "$4" "$state/deploy-runs.json" ;;
"secret api "*/actions/runs/1/jobs" --jq "*) jq -r "$4" "$state/jobs.json" ;;
"secret api "*/actions/runs/*) id=${2%/artifacts}
	jq "{artifacts: map(select(.workflow_run.id == ${id##*/}))}" "$state/artifacts.json" | jq -r "$4" ;;
"secret api "*"/actions/artifacts?name="*)
	jq --arg name "${2#*=}" '{artifacts: map(select(.name == $name))}' "$state/artifacts.json" | jq -r "$4" ;;
"secret api "*/actions/artifacts/*" --method DELETE --silent")
	rest=$(jq "map(select(.id != ${2##*/}))" "$state/artifacts.json") && echo "$rest" >"$state/artifacts.json" ;;
"secret pr comment 7 --body-file "*) cp "$5" "$state/comment" ;;
*) exit 1 ;;
esac`

func newGitHub(p *teamProject) ciSystem {
	g := &gitHub{teamProject: p, artifacts: p.t.TempDir()}
	p.file("comments.json", "[]")
	p.file("artifacts.json", "[]")
	p.file("maintain-runs.json", `{"workflow_runs": [{"status": "completed", "html_url": "https://ci.example.com/runs/0"}]}`)
	p.file("deploy-runs.json", `{"workflow_runs": []}`)
	p.standIn("gh", "state='"+p.dir+"'\n"+ghStandIn)
	return g
}

func (g *gitHub) comments() string {
	comment, _ := os.ReadFile(g.path("comment")) // there may be none
	return string(comment)
}

func (g *gitHub) artifact() string { return filepath.Join(g.artifacts, "planned") }

func (g *gitHub) run(job string, on trigger) (int, string) {
	files, err := fs.Glob(os.DirFS(g.repository), ".github/workflows/*.yml")
	must(g.t, err)
	for _, file := range files {
		var w workflow
		g.readPipeline(file, &w)
		if found, ok := w.Jobs[job]; ok {
			run := g.newRun(w, on)
			run.contexts["needs.reclaim-wait-production.outputs.commit"] = on.commit
			return g.runSteps(w, job, found, run)
		}
	}
	g.t.Fatalf("no job %s", job)
	return 0, ""
}

func (g *gitHub) newRun(w workflow, on trigger) *workflowRun {
	run := &workflowRun{id: len(g.runs) + 1, workflow: w.Name, cause: on, contexts: map[string]string{
		"vars.RECLAIM_URL": g.releaseURL, "vars.RECLAIM_SHA256": g.release,
		"github.token": "secret", "github.event.pull_request.number": on.request, "github.event.workflow_run.id": "",
		"github.repository": g.name, "github.sha": on.commit, "github.event_name": "push",
	}}
	switch {
	case on.request != "":
		run.contexts["github.event_name"] = "pull_request"
		run.contexts["github.event.pull_request.head.repo.full_name"] = g.name
	case on.inputs != nil:
		run.contexts["github.event_name"] = "workflow_dispatch"
	}
	for name := range w.On.inputs {
		run.contexts["inputs."+name] = on.inputs[name]
	}
	g.runs = append(g.runs, run)
	return run
}

// follow turns a run into one that the end of an earlier workflow has started. Its commit is then the branch's newest.
func (g *gitHub) follow(run *workflowRun, workflows []string) {
	i := slices.IndexFunc(g.runs, func(earlier *workflowRun) bool {
		return slices.Contains(workflows, earlier.workflow) && earlier.cause.commit == run.cause.commit && earlier.cause.request == ""
	})
	if i < 0 {
		g.t.Fatalf("nothing starts %s", run.workflow)
	}
	const event = "github.event.workflow_run."
	earlier := g.runs[i]
	maps.Copy(run.contexts, map[string]string{
		"github.event_name": "workflow_run", "github.sha": g.head(), event + "id": strconv.Itoa(earlier.id),
		event + "event": earlier.contexts["github.event_name"], event + "head_repository.full_name": g.name,
		event + "conclusion": map[bool]string{false: "success", true: "failure"}[earlier.failed],
	})
}

func (g *gitHub) runRelease(environment string, on trigger) (exit int, logs string) {
	var w workflow
	g.readPipeline(".github/workflows/reclaim-deploy-"+environment+".yml", &w)
	run := g.newRun(w, on)
	if run.contexts["github.event_name"] == "push" && !w.On.onPush {
		g.follow(run, w.On.follows)
	}
	var skipped []string
	isSkipped := func(need *yaml.Node) bool { return slices.Contains(skipped, need.Value) }
	for _, name := range jobsOf(environment) {
		job, isDefined := w.Jobs[name]
		lacksNeed := isSkipped(&job.Needs) || slices.ContainsFunc(job.Needs.Content, isSkipped)
		if !isDefined || lacksNeed || !run.holds(job.If) {
			skipped = append(skipped, name)
			exit = notStarted
			continue
		}
		var log string
		exit, log = g.runSteps(w, name, job, run)
		logs += log
		if exit != 0 {
			run.failed = true
			break
		}
	}
	return exit, logs
}

func (run *workflowRun) holds(condition string) bool {
	return holds(condition, func(name string) string { return run.contexts[name] })
}

func (g *gitHub) ref(on trigger) string {
	if on.request != "" {
		return "refs/pull/" + on.request + "/merge"
	}
	return "refs/heads/" + g.branchOf(on)
}

// subject returns the subject of a job's OIDC token.
func (g *gitHub) subject(job workflowJob, on trigger) string {
	switch {
	case job.Environment != "":
		return "repo:" + g.name + ":environment:" + job.Environment
	case on.request != "":
		return "repo:" + g.name + ":pull_request"
	}
	return "repo:" + g.name + ":ref:" + g.ref(on)
}

func (g *gitHub) runSteps(w workflow, jobName string, job workflowJob, run *workflowRun) (int, string) {
	on, contexts := run.cause, run.contexts
	r := g.newRunner()
	for name, value := range g.expand(w.Env, contexts) {
		r.variables[name] = value
		contexts["env."+name] = value
	}
	temp := g.t.TempDir()
	contexts["runner.temp"] = temp
	maps.Copy(r.variables, map[string]string{
		"RUNNER_TEMP": temp, "GITHUB_PATH": filepath.Join(temp, "path"), "GITHUB_STEP_SUMMARY": filepath.Join(temp, "summary"),
		"GITHUB_REPOSITORY": g.name, "GITHUB_REF": g.ref(on), "GITHUB_OUTPUT": filepath.Join(temp, "output"),
		"GITHUB_SHA": contexts["github.sha"], "GITHUB_EVENT_NAME": contexts["github.event_name"], "GITHUB_ACTOR": actor,
	})
	exit := 0
	for _, step := range job.Steps {
		runs, known := map[string]bool{
			"":                                    exit == 0,
			"failure()":                           exit != 0,
			"inputs.action == 'finish'":           exit == 0 && on.inputs["action"] == "finish",
			"${{ !cancelled() }}":                 true,
			"github.event_name != 'pull_request'": exit == 0 && on.request == "",
			"${{ !cancelled() && github.event_name == 'pull_request' }}":    on.request != "",
			"${{ !cancelled() && startsWith(inputs.action, 'roll-back') }}": strings.HasPrefix(on.inputs["action"], "roll-back"),
			"${{ !cancelled() && inputs.action == 'roll-back-release' }}":   on.inputs["action"] == "roll-back-release",
			"${{ !inputs.only && !inputs.as-of }}":                          exit == 0 && run.holds(strings.Trim(step.If, "${}")),
		}[step.If]
		switch {
		case !known:
			g.t.Fatalf("unknown condition %s", step.If)
		case strings.Contains(step.Run, "${{"):
			g.t.Fatalf("an expression in a script could run a user's text as a command:\n%s", step.Run)
		case !runs:
		case step.Uses != "":
			g.use(r, run, step.Uses, g.expand(step.With, contexts), g.subject(job, on)+"\nref="+g.ref(on))
		default:
			r.folder = cmp.Or(step.Folder, job.Defaults.Run.Folder, w.Defaults.Run.Folder)
			exit = max(exit, r.shell(step.Run, g.expand(step.Env, contexts)))
			if added, err := os.ReadFile(r.variables["GITHUB_PATH"]); err == nil {
				r.variables["PATH"] = strings.ReplaceAll(strings.TrimSpace(string(added)), "\n", ":") + ":" + r.variables["PATH"]
			}
			written, _ := os.ReadFile(r.variables["GITHUB_OUTPUT"]) // most steps write none
			name, value, _ := strings.Cut(strings.TrimSpace(string(written)), "=")
			contexts["steps."+step.ID+".outputs."+name] = value
		}
	}
	if exit == 0 {
		for name, value := range g.expand(job.Outputs, contexts) {
			contexts["needs."+jobName+".outputs."+name] = value
		}
	}
	summary, _ := os.ReadFile(r.variables["GITHUB_STEP_SUMMARY"]) // most jobs write none
	return exit, r.log.String() + string(summary)
}

func (g *gitHub) use(r *runner, run *workflowRun, action string, with map[string]string, token string) {
	switch name, _, _ := strings.Cut(action, "@"); name {
	case "actions/checkout":
		r.checkOut(cmp.Or(with["ref"], run.contexts["github.sha"]))
	case "actions/setup-node":
		if exists(filepath.Join(r.workspace, "pnpm-lock.yaml")) && with["package-manager-cache"] != "false" {
			g.t.Fatal("the automatic cache of setup-node fails before pnpm is installed")
		}
	case "aws-actions/setup-sam":
	case "actions/upload-artifact":
		artifact := filepath.Join(g.artifacts, with["name"])
		must(g.t, os.RemoveAll(artifact))
		must(g.t, os.MkdirAll(artifact, 0o700))
		if filepath.IsAbs(with["path"]) {
			r.copyFile(with["path"], "", artifact)
		} else {
			r.copyFile(with["path"], r.workspace, artifact)
		}
		g.listArtifact(with["name"], run)
	case "actions/download-artifact":
		must(g.t, os.CopyFS(filepath.Join(r.workspace, with["path"]), os.DirFS(filepath.Join(g.artifacts, with["name"]))))
	case "aws-actions/configure-aws-credentials":
		if strings.HasSuffix(with["role-to-assume"], "/reclaim-review") { // The user creates this role by hand.
			r.variables["AWS_ACCESS_KEY_ID"] = "simulated"
			r.variables["AWS_SECRET_ACCESS_KEY"] = "simulated"
			return
		}
		r.variables["AWS_ROLE_ARN"] = with["role-to-assume"]
		r.variables["AWS_WEB_IDENTITY_TOKEN_FILE"] = write(g.t, g.t.TempDir(), "token", token)
	default:
		g.t.Fatalf("unknown action %s", action)
	}
}

// listArtifact adds an artifact to the list that the API serves.
func (g *gitHub) listArtifact(name string, run *workflowRun) {
	var listed []any
	must(g.t, json.Unmarshal([]byte(g.read(g.path("artifacts.json"))), &listed))
	g.uploads++
	listed = append(listed, map[string]any{"id": g.uploads, "name": name, "workflow_run": map[string]any{
		"id": run.id, "repository_id": 22, "head_repository_id": 22, "head_branch": g.branchOf(run.cause),
	}})
	g.file("artifacts.json", string(g.encode(listed)))
}

var expression = regexp.MustCompile(`\$\{\{ .*? }}`)

func (g *gitHub) expand(values, contexts map[string]string) map[string]string {
	expanded := map[string]string{}
	for name, value := range values {
		expanded[name] = expression.ReplaceAllStringFunc(value, func(e string) string {
			result, known := contexts[strings.Trim(e, "${} ")]
			if !known {
				g.t.Fatalf("unknown expression %s", e)
			}
			return result
		})
	}
	return expanded
}

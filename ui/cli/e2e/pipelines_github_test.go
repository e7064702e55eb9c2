package e2e

import (
	"cmp"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

// gitHub plays as much of GitHub Actions as the workflows use, and fails on anything else.
type gitHub struct {
	*teamProject
	artifacts string
}

type workflow struct {
	On       workflowEvents
	Env      map[string]string
	Defaults workflowDefaults
	Jobs     map[string]workflowJob
}

type workflowDefaults struct{ Run workflowStep }

type workflowJob struct {
	Environment string
	Defaults    workflowDefaults
	Steps       []workflowStep
}

// workflowEvents has the inputs that a workflow declares for a manual run.
type workflowEvents struct{ inputs map[string]any }

func (e *workflowEvents) UnmarshalYAML(node *yaml.Node) error {
	if node.Kind != yaml.MappingNode {
		return nil // the name of a single event
	}
	var events map[string]struct{ Inputs map[string]any }
	err := node.Decode(&events)
	e.inputs = events["workflow_dispatch"].Inputs
	return err
}

type workflowStep struct {
	If, Uses, Run string
	Folder        string `yaml:"working-directory"`
	With, Env     map[string]string
}

// ghStandIn answers the calls of init and of the jobs. It keeps its files in the folder $state.
const ghStandIn = `case "$GH_TOKEN $*" in
*" api repos/"*" --hostname github.com") echo '{"id": 22, "owner": {"id": 11}}' ;;
"secret api "*"/issues/7/comments --paginate --jq "*) jq -r "$5" "$state/comments.json" ;;
"secret api "*" --field body=@"*) cp "${6#body=@}" "$state/comment" && echo "$4 $2" >>"$state/gh.log" ;;
"secret pr comment 7 --body-file "*) cp "$5" "$state/comment" ;;
*) exit 1 ;;
esac`

func newGitHub(p *teamProject) ciSystem {
	g := &gitHub{teamProject: p, artifacts: p.t.TempDir()}
	p.file("comments.json", "[]")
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
			return g.runSteps(w, found, on)
		}
	}
	g.t.Fatalf("no job %s", job)
	return 0, ""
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

func (g *gitHub) runSteps(w workflow, job workflowJob, on trigger) (int, string) {
	contexts := map[string]string{
		"vars.RECLAIM_URL": g.releaseURL, "vars.RECLAIM_SHA256": g.release,
		"github.token": "secret", "github.event.pull_request.number": on.request,
	}
	for name := range w.On.inputs {
		contexts["inputs."+name] = on.inputs[name]
	}
	r := g.newRunner()
	for name, value := range g.expand(w.Env, contexts) {
		r.variables[name] = value
		contexts["env."+name] = value
	}
	temp := g.t.TempDir()
	maps.Copy(r.variables, map[string]string{
		"RUNNER_TEMP": temp, "GITHUB_PATH": filepath.Join(temp, "path"), "GITHUB_STEP_SUMMARY": filepath.Join(temp, "summary"),
		"GITHUB_REPOSITORY": g.name, "GITHUB_REF": g.ref(on),
	})
	exit := 0
	for _, step := range job.Steps {
		runs, known := map[string]bool{
			"":                                    exit == 0,
			"failure()":                           exit != 0,
			"${{ !cancelled() }}":                 true,
			"github.event_name != 'pull_request'": exit == 0 && on.request == "",
			"${{ !cancelled() && github.event_name == 'pull_request' }}": on.request != "",
		}[step.If]
		switch {
		case !known:
			g.t.Fatalf("unknown condition %s", step.If)
		case strings.Contains(step.Run, "${{"):
			g.t.Fatalf("an expression in a script could run a user's text as a command:\n%s", step.Run)
		case !runs:
		case step.Uses != "":
			g.use(r, step.Uses, g.expand(step.With, contexts), g.subject(job, on)+"\nref="+g.ref(on))
		default:
			r.folder = cmp.Or(step.Folder, job.Defaults.Run.Folder, w.Defaults.Run.Folder)
			exit = max(exit, r.shell(step.Run, g.expand(step.Env, contexts)))
			if added, err := os.ReadFile(r.variables["GITHUB_PATH"]); err == nil {
				r.variables["PATH"] = strings.ReplaceAll(strings.TrimSpace(string(added)), "\n", ":") + ":" + r.variables["PATH"]
			}
		}
	}
	summary, _ := os.ReadFile(r.variables["GITHUB_STEP_SUMMARY"]) // most jobs write none
	return exit, r.log.String() + string(summary)
}

func (g *gitHub) use(r *runner, action string, with map[string]string, token string) {
	switch name, _, _ := strings.Cut(action, "@"); name {
	case "actions/checkout":
		r.checkOut()
	case "actions/setup-node":
		if exists(filepath.Join(r.workspace, "pnpm-lock.yaml")) && with["package-manager-cache"] != "false" {
			g.t.Fatal("the automatic cache of setup-node fails before pnpm is installed")
		}
	case "aws-actions/setup-sam":
	case "actions/upload-artifact":
		artifact := filepath.Join(g.artifacts, with["name"])
		must(g.t, os.RemoveAll(artifact))
		must(g.t, os.MkdirAll(artifact, 0o700))
		r.copyFile(with["path"], r.workspace, artifact)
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

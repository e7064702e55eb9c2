package e2e

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

// gitHub plays as much of GitHub Actions as the manual's workflows use, and fails on anything else.
type gitHub struct {
	*cdkProject
	workflows [4]workflow
	artifacts string
}

type workflow struct {
	On   workflowEvents
	Env  map[string]string
	Jobs map[string]struct{ Steps []workflowStep }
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
	With, Env     map[string]string
}

func newGitHub(p *cdkProject) ciSystem {
	g := &gitHub{cdkProject: p, artifacts: p.t.TempDir()}
	p.readPipeline("github-actions.md", ".github/workflows/deploy.yml", &g.workflows[0])
	p.readPipeline("github-actions.md", ".github/workflows/preview.yml", &g.workflows[1])
	p.readPipeline("forecast.md", ".github/workflows/review.yml", &g.workflows[2])
	p.readPipeline("github-actions.md", ".github/workflows/maintain.yml", &g.workflows[3])
	p.standIn("gh", `[ "$GH_TOKEN $1 $2 $3 $4" = "secret pr comment 7 --body-file" ] && cp "$5" '`+p.path("comment")+`'`)
	return g
}

func (g *gitHub) comments() string {
	comment, _ := os.ReadFile(g.path("comment")) // there may be none
	return string(comment)
}

func (g *gitHub) run(job string, on trigger) (int, string) {
	for _, w := range g.workflows {
		if steps := w.Jobs[job].Steps; steps != nil {
			return g.runSteps(w, steps, on)
		}
	}
	g.t.Fatalf("no job %s", job)
	return 0, ""
}

func (g *gitHub) runSteps(w workflow, steps []workflowStep, on trigger) (int, string) {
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
	})
	exit := 0
	for _, step := range steps {
		runs, known := map[string]bool{
			"":                                    exit == 0,
			"failure()":                           exit != 0,
			"${{ !cancelled() }}":                 true,
			"github.event_name != 'pull_request'": exit == 0 && on.request == "",
		}[step.If]
		switch {
		case !known:
			g.t.Fatalf("unknown condition %s", step.If)
		case strings.Contains(step.Run, "${{"):
			g.t.Fatalf("an expression in a script could run a user's text as a command:\n%s", step.Run)
		case !runs:
		case step.Uses != "":
			g.use(r, step.Uses, g.expand(step.With, contexts))
		default:
			exit = max(exit, r.shell(step.Run, g.expand(step.Env, contexts)))
			if added, err := os.ReadFile(r.variables["GITHUB_PATH"]); err == nil {
				r.variables["PATH"] = strings.TrimSpace(string(added)) + ":" + r.variables["PATH"]
			}
		}
	}
	summary, _ := os.ReadFile(r.variables["GITHUB_STEP_SUMMARY"]) // most jobs write none
	return exit, r.log.String() + string(summary)
}

func (g *gitHub) use(r *runner, action string, with map[string]string) {
	switch name, _, _ := strings.Cut(action, "@"); name {
	case "actions/checkout":
		r.checkOut()
	case "actions/setup-node":
	case "actions/upload-artifact":
		artifact := filepath.Join(g.artifacts, with["name"])
		must(g.t, os.MkdirAll(artifact, 0o700))
		r.copyFile(with["path"], r.workspace, artifact)
	case "actions/download-artifact":
		must(g.t, os.CopyFS(r.workspace, os.DirFS(filepath.Join(g.artifacts, with["name"]))))
	case "aws-actions/configure-aws-credentials":
		if !pipelineRole.MatchString(with["role-to-assume"]) {
			g.t.Fatalf("no role %s", with["role-to-assume"])
		}
		r.variables["AWS_ACCESS_KEY_ID"] = "simulated"
		r.variables["AWS_SECRET_ACCESS_KEY"] = "simulated"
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

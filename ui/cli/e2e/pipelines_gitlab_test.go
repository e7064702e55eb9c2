package e2e

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// gitLab plays as much of GitLab CI as the generated pipeline uses.
type gitLab struct {
	*teamProject
	api       string
	notes     output
	artifacts map[string]string // folders, by job
}

type gitLabJob struct {
	IDTokens     map[string]any `yaml:"id_tokens"`
	BeforeScript []string       `yaml:"before_script"`
	AfterScript  []string       `yaml:"after_script"`
	Extends      string
	Script       []string
	Needs        []string
	Variables    map[string]string
	Artifacts    struct{ Paths []string }
}

func newGitLab(p *teamProject) ciSystem {
	g := &gitLab{teamProject: p, artifacts: map[string]string{}}
	routes := http.NewServeMux()
	routes.HandleFunc("POST /projects/42/merge_requests/7/notes", func(_ http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Private-Token") == "secret" {
			fmt.Fprint(&g.notes, r.PostFormValue("body"))
		}
	})
	api := httptest.NewServer(routes)
	p.t.Cleanup(api.Close)
	g.api = api.URL
	return g
}

func (g *gitLab) comments() string { return g.notes.String() }

func (g *gitLab) artifact() string { return g.artifacts[jobNames["plan"]] }

// decode reads a job from the files that .gitlab-ci.yml includes.
func (g *gitLab) decode(key string, into any) {
	var root struct{ Include []struct{ Local string } }
	g.readPipeline(".gitlab-ci.yml", &root)
	var jobs map[string]yaml.Node
	for _, file := range root.Include {
		g.readPipeline(file.Local, &jobs)
	}
	node, ok := jobs[key]
	if !ok {
		g.t.Fatalf("the pipeline has no %s", key)
	}
	must(g.t, node.Decode(into))
}

func (g *gitLab) run(name string, on trigger) (int, string) {
	var own, job gitLabJob
	g.decode(name, &own)
	g.decode(own.Extends, &job)
	g.decode(name, &job)

	r := g.newRunner()
	maps.Copy(r.variables, map[string]string{
		"CI_API_V4_URL": g.api, "CI_MERGE_REQUEST_PROJECT_ID": "42", "CI_MERGE_REQUEST_IID": on.request,
		"RECLAIM_URL": g.releaseURL, "RECLAIM_SHA256": g.release, "COMMENT_TOKEN": "secret", "CI_PROJECT_DIR": r.workspace,
		// The project has these variables for its other jobs. Reclaim's jobs must use their roles instead.
		"AWS_ACCESS_KEY_ID": "other", "AWS_SECRET_ACCESS_KEY": "other", "AWS_PROFILE": "other",
	})
	for input, value := range on.inputs {
		r.variables[strings.ToUpper(strings.ReplaceAll(input, "-", "_"))] = value
	}
	for variable, value := range job.Variables {
		r.variables[variable] = os.Expand(value, func(other string) string { return r.variables[other] })
	}
	for variable := range job.IDTokens {
		r.variables[variable] = "project_path:" + g.name + ":ref_type:branch:ref:" + g.branchOf(on)
	}
	if r.variables["GIT_STRATEGY"] != "none" {
		r.checkOut()
	}
	for _, needed := range job.Needs {
		must(g.t, os.CopyFS(r.workspace, os.DirFS(g.artifacts[needed])))
	}

	exit := r.shell(strings.Join(slices.Concat(job.BeforeScript, job.Script), "\n"), nil)
	if r.shell(strings.Join(job.AfterScript, "\n"), nil) != 0 {
		g.t.Errorf("after_script fails:\n%s", r.log.String())
	}
	if exit == 0 {
		g.artifacts[name] = g.t.TempDir()
		for _, path := range job.Artifacts.Paths {
			if !exists(filepath.Join(r.workspace, path)) { // GitLab only warns.
				continue
			}
			parent := filepath.Join(g.artifacts[name], filepath.Dir(path))
			must(g.t, os.MkdirAll(parent, 0o700))
			r.copyFile(path, r.workspace, parent)
		}
	}
	return exit, r.log.String()
}

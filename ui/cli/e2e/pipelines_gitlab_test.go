package e2e

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"
)

// gitLab plays as much of GitLab CI as the generated pipeline uses.
type gitLab struct {
	*teamProject
	api       string
	notes     output
	artifacts map[string]string // folders, by jobIn
}

type gitLabJob struct {
	IDTokens     map[string]any `yaml:"id_tokens"`
	BeforeScript []string       `yaml:"before_script"`
	AfterScript  []string       `yaml:"after_script"`
	Extends      string
	Script       []string
	Needs        []string
	Variables    map[string]string
	Rules        []gitLabRule
	Artifacts    struct{ Paths []string }
}

type gitLabRule struct {
	If, When  string
	Needs     []string
	Variables map[string]string
}

// jobIn identifies a job in the pipeline of a trigger.
func jobIn(on trigger, name string) string {
	if on.commit == "" {
		return name
	}
	return fmt.Sprint(on, on.inputs == nil, name)
}

// runRelease starts the manual deploy job as soon as it can.
func (g *gitLab) runRelease(environment string, on trigger) (exit int, logs string) {
	variables := map[string]string{"CI_DEFAULT_BRANCH": g.branch, "CI_COMMIT_BRANCH": g.branch, "CI_PIPELINE_SOURCE": "push"}
	switch {
	case on.request != "":
		variables["CI_PIPELINE_SOURCE"] = "merge_request_event"
		delete(variables, "CI_COMMIT_BRANCH")
	case on.inputs != nil:
		variables["CI_PIPELINE_SOURCE"] = "web"
		maps.Copy(variables, asVariables(on.inputs))
	}
	applies := func(rule gitLabRule) bool {
		return holds(rule.If, func(name string) string { return variables[name[1:]] })
	}
	hasNotSucceeded := func(name string) bool { return g.artifacts[jobIn(on, name)] == "" }
	for _, name := range jobsOf(environment) {
		var job gitLabJob
		if node, isDefined := g.jobs()[name]; isDefined {
			must(g.t, node.Decode(&job))
		}
		i := slices.IndexFunc(job.Rules, applies)
		if i < 0 || job.Rules[i].When == "never" {
			exit = notStarted
			continue
		}
		if slices.ContainsFunc(slices.Concat(job.Needs, job.Rules[i].Needs), hasNotSucceeded) {
			return notStarted, logs
		}
		var log string
		exit, log = g.runWith(name, on, job.Rules[i].Variables)
		logs += log
		if exit != 0 {
			break
		}
	}
	return exit, logs
}

func asVariables(entered inputs) map[string]string {
	variables := map[string]string{}
	for input, value := range entered {
		variables[strings.ToUpper(strings.ReplaceAll(input, "-", "_"))] = value
	}
	return variables
}

func newGitLab(p *teamProject) ciSystem {
	g := &gitLab{teamProject: p, artifacts: map[string]string{}}
	routes := http.NewServeMux()
	routes.HandleFunc("POST /projects/42/merge_requests/7/notes", func(_ http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Private-Token") == "secret" {
			fmt.Fprint(&g.notes, r.PostFormValue("body"))
		}
	})
	var packageFiles sync.Map
	routes.HandleFunc("/projects/42/packages/generic/{name}/{version}/{file}", func(w http.ResponseWriter, r *http.Request) {
		switch _, isStored := packageFiles.Load(r.URL.Path); {
		case r.Header.Get("Job-Token") != "job":
			w.WriteHeader(http.StatusUnauthorized)
		case r.Method == http.MethodPut:
			packageFiles.Store(r.URL.Path, true)
		case !isStored:
			http.NotFound(w, r)
		}
	})
	api := httptest.NewServer(routes)
	p.t.Cleanup(api.Close)
	g.api = api.URL
	return g
}

func (g *gitLab) comments() string { return g.notes.String() }

func (g *gitLab) artifact() string { return g.artifacts[jobNames["plan"]] }

// jobs reads the files that .gitlab-ci.yml includes.
func (g *gitLab) jobs() (jobs map[string]yaml.Node) {
	var root struct{ Include []struct{ Local string } }
	g.readPipeline(".gitlab-ci.yml", &root)
	for _, file := range root.Include {
		g.readPipeline(file.Local, &jobs)
	}
	return jobs
}

func (g *gitLab) decode(key string, into any) {
	node, ok := g.jobs()[key]
	if !ok {
		g.t.Fatalf("the pipeline has no %s", key)
	}
	must(g.t, node.Decode(into))
}

func (g *gitLab) run(name string, on trigger) (int, string) { return g.runWith(name, on, nil) }

func (g *gitLab) runWith(name string, on trigger, ofRule map[string]string) (int, string) {
	var own, job gitLabJob
	g.decode(name, &own)
	g.decode(cmp.Or(own.Extends, name), &job)
	g.decode(name, &job)

	r := g.newRunner()
	maps.Copy(r.variables, map[string]string{
		"CI_API_V4_URL": g.api, "CI_MERGE_REQUEST_PROJECT_ID": "42", "CI_MERGE_REQUEST_IID": on.request,
		"RECLAIM_URL": g.releaseURL, "RECLAIM_SHA256": g.release, "COMMENT_TOKEN": "secret", "CI_PROJECT_DIR": r.workspace,
		"CI_COMMIT_SHA": on.commit, "GITLAB_USER_LOGIN": actor, "CI_PROJECT_ID": "42", "CI_JOB_TOKEN": "job",
		"GITLAB_CI": "true", "CI_PROJECT_URL": "https://gitlab.com/" + g.name, "CI_DEFAULT_BRANCH": g.branch,
		// The project has these variables for its other jobs. Reclaim's jobs must use their roles instead.
		"AWS_ACCESS_KEY_ID": "other", "AWS_SECRET_ACCESS_KEY": "other", "AWS_PROFILE": "other",
	})
	maps.Copy(r.variables, asVariables(on.inputs))
	maps.Copy(r.variables, ofRule)
	for variable, value := range job.Variables {
		r.variables[variable] = os.Expand(value, func(other string) string { return r.variables[other] })
	}
	for variable := range job.IDTokens {
		r.variables[variable] = "project_path:" + g.name + ":ref_type:branch:ref:" + g.branchOf(on)
	}
	if r.variables["GIT_STRATEGY"] != "none" {
		r.checkOut(on.commit)
	}
	for _, needed := range job.Needs {
		must(g.t, os.CopyFS(r.workspace, os.DirFS(cmp.Or(g.artifacts[jobIn(on, needed)], g.t.TempDir()))))
	}

	exit := r.shell(strings.Join(slices.Concat(job.BeforeScript, job.Script), "\n"), nil)
	if r.shell(strings.Join(job.AfterScript, "\n"), nil) != 0 {
		g.t.Errorf("after_script fails:\n%s", r.log.String())
	}
	if exit == 0 {
		uploaded := g.t.TempDir()
		g.artifacts[jobIn(on, name)] = uploaded
		for _, path := range job.Artifacts.Paths {
			if !exists(filepath.Join(r.workspace, path)) { // GitLab only warns.
				continue
			}
			parent := filepath.Join(uploaded, filepath.Dir(path))
			must(g.t, os.MkdirAll(parent, 0o700))
			r.copyFile(path, r.workspace, parent)
		}
	}
	return exit, r.log.String()
}

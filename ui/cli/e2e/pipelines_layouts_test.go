package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// These stories are about where a repository keeps its app, and how the app is installed and configured.

func TestPipelinesOfAnAppInASubfolder(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar", "sha256sum"} {
		testtool.Need(t, tool)
	}
	for _, system := range []string{"github", "gitlab"} {
		for title, story := range map[string]func(*teamProject){
			"deploys with context":     (*teamProject).deployWithContext,
			"previews with context":    (*teamProject).previewWithContext,
			"uses each installer":      (*teamProject).useEachInstaller,
			"builds before a plan":     (*teamProject).buildBeforePlan,
			"builds before a preview":  (*teamProject).buildBeforePreview,
			"looks up a VPC":           (*teamProject).lookUpInJob,
			"signs in with a path":     (*teamProject).signInWithRolePath,
			"continues after a rename": (*teamProject).renameRepository,
		} {
			t.Run(system+" "+title, func(t *testing.T) {
				t.Parallel()
				p := newCDKProject(t, system)
				p.onLaptop("mkdir infra; mv cdk.json package-lock.json app.sh data.json node_modules infra")
				p.laptop.dir = filepath.Join(p.repository, "infra")
				story(p)
			})
		}
	}
}

// needContext makes the app fail unless it gets exactly the context of the returned flags.
func (p *teamProject) needContext() []string {
	const owner = ` Bob's "big" shop, \n * ` + "`id`"
	write(p.t, p.laptop.dir, "context.txt", "prod\n"+owner+"\n")
	const check = `printf %s "$CDK_CONTEXT_JSON" | jq -r '.stage, .owner' | cmp - context.txt || exit 1`
	write(p.t, p.laptop.dir, "app.sh", check+"\n"+cdkApp)
	return []string{"--context", "stage=prod", "--context", "owner=" + owner}
}

func (p *teamProject) deployWithContext() {
	p.setUp(p.needContext()...)
	log := p.job(0, "plan", trigger{request: "7"})
	p.commentHas("Orders")
	isReadable := strings.Contains(log, "Orders") && !strings.Contains(log, "<code>")
	if p.system == "gitlab" && !isReadable {
		p.t.Errorf("the log does not show the plan as text:\n%s", log)
	}
	p.planAndDeploy(0, nil)
	p.hasTables(1)
	first := p.lastRun("Data")

	write(p.t, p.laptop.dir, "data.json", withoutTable)
	p.planAndDeploy(0, inputs{"delete": "Orders", "data-loss": "Orders"})
	p.hasTables(0)
	p.planAndDeploy(0, inputs{"as-of": first})
	p.hasTables(1)

	write(p.t, p.repository, "reclaim.yaml", "profile: [") // This file stops a job that runs in the root.
	p.maintain(0, inputs{"action": "roll-back-release", "run": p.lastRun("Data"), "delete": "Orders", "data-loss": "Orders"})
	p.hasTables(0)
}

func (p *teamProject) previewWithContext() {
	p.setUp(append(p.needContext(), "--environment", "preview")...)
	p.job(0, "tear-down", trigger{request: "7"}) // The pull request was never deployed.
	p.job(0, "preview", trigger{request: "70"})
	p.job(0, "tear-down", trigger{request: "7"})
	p.hasTables(1)
	p.job(0, "tear-down", trigger{request: "70"})
	p.hasTables(0)
}

// installsCorepack matches the call of npm that provides pnpm and Yarn, which Node.js 26 lacks.
const installsCorepack = `[ "$1 $2 $3 $4 ${5%@*}" = "install --global --force --ignore-scripts corepack" ]`

// useEachInstaller keeps the lock file in the root. Each stand-in installs the program that the app's command needs.
func (p *teamProject) useEachInstaller() {
	const makeEnvironment = `mkdir -p .venv/bin && ln -s "$(command -v sh)" .venv/bin/app-python`
	const install = " && mkdir infra/node_modules"
	p.setUp()
	p.standIn("npm", installsCorepack+` && exit; [ "$*" = ci ]`+install)
	p.standIn("pnpm", `[ "$*" = "install --frozen-lockfile" ] && [ -f pnpm-lock.yaml ]`+install)
	p.standIn("yarn", `[ "$*" = "install --frozen-lockfile" ] && [ -f yarn.lock ]`+install)
	p.standIn("uv", `[ "$1 $2" = "sync --locked" ] && `+makeEnvironment+install)
	p.standIn("venv-pip", `[ "$1" = install ] && [ -f "$3" ]`+install)
	p.standIn("python3", `[ "$1" = -c ] && exit; `+makeEnvironment+` && cp "$(command -v venv-pip)" .venv/bin/pip`)
	p.onLaptop("rm package-lock.json")
	for lockFile, shell := range map[string]string{
		"package-lock.json": "sh", "pnpm-lock.yaml": "sh", "yarn.lock": "sh",
		"uv.lock": "app-python", "requirements.txt": "app-python",
	} {
		lock := write(p.t, p.repository, lockFile, "")
		write(p.t, p.laptop.dir, "cdk.json", `{"app": "sh app.sh"}`)
		p.regenerateWorkflows()
		write(p.t, p.laptop.dir, "cdk.json", `{"app": "`+shell+` app.sh"}`)
		p.job(0, "plan", trigger{})
		must(p.t, os.Remove(lock))
	}
}

// setUpWithBuild makes the app fail unless the build script has run in the app's folder, after an install in the root.
func (p *teamProject) setUpWithBuild(args ...string) {
	p.onLaptop("mv package-lock.json ..")
	write(p.t, p.laptop.dir, "package.json", `{"scripts": {"build": "tsc"}}`)
	p.setUp(args...)
	write(p.t, p.laptop.dir, "app.sh", "test -f node_modules/built || exit 1\n"+cdkApp)
	p.standIn("npm", `case "$*" in ci) mkdir infra/node_modules ;; "run build") touch node_modules/built ;; esac`)
}

func (p *teamProject) buildBeforePlan() {
	p.setUpWithBuild()
	p.planAndDeploy(0, nil)
	p.hasTables(1)

	p.standIn("npm", `[ "$*" = ci ]`) // A broken build must not block the return to an earlier run.
	p.planAndDeploy(0, inputs{"as-of": p.lastRun("Data")})
}

func (p *teamProject) buildBeforePreview() {
	p.setUpWithBuild("--environment", "preview")
	p.job(0, "preview", trigger{request: "7"})
	p.hasTables(1)
}

func (p *teamProject) regenerateWorkflows() {
	p.onLaptop("rm -f ../.github/workflows/*.yml ../.gitlab/*.yml")
	p.init()
}

func (p *teamProject) signInWithRolePath() {
	p.init("--scope", scope)
	setup := p.generated.Files[0]
	p.replaceIn(setup.Path, `"RoleName"`, `"Path": "/ci/", "RoleName"`)
	p.regenerateWorkflows()
	p.generated.Files[0] = setup // The setup stack does not exist yet.
	p.administer()
	p.planAndDeploy(0, nil)
	p.hasTables(1)
}

func (p *teamProject) renameRepository() {
	p.setUp()
	p.planAndDeploy(0, nil)
	p.name = "acme/storefront"
	p.onLaptop("git remote set-url origin git@" + p.system + ".com:" + p.name)
	p.setUp("--repository", p.name)
	p.planAndDeploy(4, nil)
	p.replaceIn(p.generated.Files[1].Path, "npm ci", p.generated.RepositorySteps[0].Lines[0]+"; npm ci")
	p.planAndDeploy(0, nil)
}

func (p *teamProject) replaceIn(file, old, replacement string) {
	write(p.t, p.repository, file, strings.ReplaceAll(p.read(filepath.Join(p.repository, file)), old, replacement))
}

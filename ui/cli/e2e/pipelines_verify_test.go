package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
)

// These stories are about the jobs that run the verify command. TestIncidentFromAlarmToAllClear has a whole incident.

func TestPipelinesWithATest(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar", "sha256sum"} {
		testtool.Need(t, tool)
	}
	for _, system := range []string{"github", "gitlab"} {
		for title, story := range map[string]func(*teamProject){
			"installs only for a test":     (*teamProject).addAndRemoveTest,
			"installs without scripts":     (*teamProject).installWithoutScripts,
			"finishes with the test":       (*teamProject).finishWithTest,
			"leaves a release to a person": (*teamProject).leaveBadRelease,
		} {
			t.Run(system+" "+title, func(t *testing.T) {
				t.Parallel()
				p := newCDKProject(t, system)
				p.standIn("npm", `echo "$*" >>'`+p.file("npm.log", "")+`'; mkdir node_modules`)
				p.commitResources(logGroupJSON("Audit", "audit", 7))
				story(p)
			})
		}
	}
}

const (
	verifyLine   = "verify: sh smoke.sh\n"
	needsInstall = "test -d node_modules || exit 127\n"
)

func (p *teamProject) setUpWithTest() {
	write(p.t, p.repository, "reclaim.yaml", verifyLine)
	write(p.t, p.repository, "smoke.sh", needsInstall)
	p.setUp()
}

// hasCalledNPM checks the arguments of each call of npm since the last check.
func (p *teamProject) hasCalledNPM(want ...string) {
	p.t.Helper()
	if got := strings.TrimSpace(p.read(p.path("npm.log"))); got != strings.Join(want, "\n") {
		p.t.Errorf("the jobs have called npm with %q, want %q", got, want)
	}
	p.file("npm.log", "")
}

func (p *teamProject) addAndRemoveTest() {
	p.setUp()
	p.planAndDeploy(0, nil)
	p.hasCalledNPM("ci")

	untested := p.read(filepath.Join(p.repository, "reclaim.yaml"))
	write(p.t, p.repository, "reclaim.yaml", untested+verifyLine)
	write(p.t, p.repository, "smoke.sh", needsInstall+"echo smoke passes")
	p.setUp()
	p.commitResources(logGroupJSON("Audit", "audit", 14))
	wants(p.t, "the log", p.planAndDeploy(0, nil), "smoke passes")
	p.hasCalledNPM("ci", "ci --ignore-scripts")

	write(p.t, p.repository, "reclaim.yaml", untested)
	p.setUp()
	p.planAndDeploy(0, nil)
	p.hasCalledNPM("ci")

	// An edited workflow stays, so init must say what it lacks.
	p.replaceIn(p.generated.Files[1].Path, "ECS_TIMEOUT: 25m", "ECS_TIMEOUT: 20m")
	write(p.t, p.repository, "reclaim.yaml", untested+verifyLine)
	p.init()
	if p.generated.Files[1].Status != pipeline.Kept || !p.generated.Warnings.Has(words.InitKeptTest) {
		p.t.Errorf("the workflow is %s, and init warns: %v", p.generated.Files[1].Status, p.generated.Warnings)
	}
}

// installWithoutScripts has plain templates in a subfolder, so only the test needs an install. Each stand-in accepts only
// the options with which the real tool runs no install script.
func (p *teamProject) installWithoutScripts() {
	const (
		install         = " && touch installed"
		makeEnvironment = `mkdir -p .venv/bin && ln -s "$(command -v sh)" .venv/bin/app-python`
	)
	p.onLaptop("rm cdk.json package-lock.json; mkdir infra")
	p.laptop.dir = filepath.Join(p.repository, "infra")
	write(p.t, p.laptop.dir, "reclaim.yaml", verifyLine+"stacks: {audit: {template: app.json}}\n")
	write(p.t, p.laptop.dir, "app.json", `{"Resources": {`+logGroupJSON("Audit", "audit", 1)+`}}`)
	p.setUp()
	p.standIn("python3", `[ "$1" = -c ] && exit; `+makeEnvironment+` && cp "$(command -v venv-pip)" .venv/bin/pip`)
	yarn := func(version, options string) string {
		return `[ "$1" = --version ] && echo ` + version + ` && exit; [ "$*" = "install ` + options + `" ]` + install
	}
	const withNode, withPython = "test -f ../installed", "app-python -c 'test -f ../installed'"
	for _, c := range []struct {
		days                          int
		lockFile, tool, script, smoke string
	}{
		{3, "package.json", "npm", "false", "true"}, // Without a lock file, npm ci would fail.
		{5, "package-lock.json", "npm", `[ "$*" = "ci --ignore-scripts" ]` + install, withNode},
		{7, "pnpm-lock.yaml", "pnpm", `[ "$*" = "install --frozen-lockfile --ignore-scripts" ]` + install, withNode},
		{14, "yarn.lock", "yarn", yarn("1.22.22", "--frozen-lockfile --ignore-scripts"), withNode},
		{30, "yarn.lock", "yarn", yarn("4.10.0", "--immutable --mode=skip-build"), withNode},
		{60, "uv.lock", "uv", `[ "$*" = "sync --locked --all-packages --no-build" ] && ` + makeEnvironment + install, withPython},
		{90, "requirements.txt", "venv-pip", `[ "$1 $2 $3" = "install --only-binary :all:" ] && [ -f "$5" ]` + install, withPython},
	} {
		folder := p.repository
		if c.lockFile == "package.json" {
			folder = p.laptop.dir
		}
		lock := write(p.t, folder, c.lockFile, "{}")
		p.standIn("npm", installsCorepack)
		p.standIn(c.tool, c.script)
		write(p.t, p.laptop.dir, "smoke.sh", c.smoke+" && echo smoke passes")
		write(p.t, p.laptop.dir, "app.json", `{"Resources": {`+logGroupJSON("Audit", "audit", c.days)+`}}`)
		p.regenerateWorkflows()
		wants(p.t, "the log with "+c.lockFile, p.planAndDeploy(0, nil), "smoke passes")
		must(p.t, os.Remove(lock))
	}
}

// finishWithTest has a deploy job that dies during its test.
func (p *teamProject) finishWithTest() {
	p.setUpWithTest()
	p.planAndDeploy(0, nil)
	p.replaceIn("reclaim.yaml", "sh smoke.sh", ". ./smoke.sh") // The test's parent is then Reclaim.
	write(p.t, p.repository, "smoke.sh", "kill -9 $PPID")
	p.commitResources(logGroupJSON("Audit", "audit", 14))
	p.planAndDeploy(137, nil)
	dead := p.lastRun("Data")

	write(p.t, p.repository, "smoke.sh", needsInstall+"echo smoke passes")
	p.file("npm.log", "")
	wants(p.t, "the log", p.maintain(0, inputs{"action": "finish", "run": dead}), "smoke passes")
	p.hasCalledNPM("ci --ignore-scripts")
	p.hasRetention("audit", 14)
}

// leaveBadRelease has a release that cannot go back unasked, because a shorter retention deletes events.
func (p *teamProject) leaveBadRelease() {
	p.setUpWithTest()
	p.merge()
	p.planAndDeploy(0, nil)
	write(p.t, p.repository, "smoke.sh", "exit 1")
	p.commitResources(logGroupJSON("Audit", "audit", 14))
	p.merge()
	log := p.planAndDeploy(1, nil)
	p.hasRetention("audit", 14)
	wants(p.t, "the log", log, "roll-back-release")

	write(p.t, p.repository, "smoke.sh", needsInstall)
	p.commitResources(logGroupJSON("Audit", "audit", 30))
	p.merge()
	ending := p.pasted(p.planAndDeploy(4, nil))
	p.hasRetention("audit", 14)

	// A rollback needs no registry.
	p.file("npm.log", "")
	p.maintain(0, inputs{"action": "roll-back-release", "data-loss": "Audit"})
	p.hasCalledNPM()
	p.hasRetention("audit", 7)

	wants(p.t, "the log", p.planAndDeploy(0, ending), words.HoldHasEnded.With().String())
	p.hasRetention("audit", 30)
}

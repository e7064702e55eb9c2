package e2e

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
)

// These stories have the environments dev and production in one account. Unlike the other stories, they let the
// workflows' own events, conditions and needs decide which jobs run.

func TestPipelinesOfTwoStages(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar", "sha256sum"} {
		testtool.Need(t, tool)
	}
	for _, system := range []string{"github", "gitlab"} {
		for title, story := range map[string]func(*teamProject){
			"promotes the tested commit":   (*teamProject).promote,
			"stops what dev lacks":         (*teamProject).stopUntested,
			"skips the wait":               (*teamProject).skipWait,
			"sends a hotfix during a hold": (*teamProject).rollBackAndHotfix,
			"stops what dev rolled back":   (*teamProject).stopRolledBack,
			"removes a feature":            (*teamProject).removeFeature,
			"stops a held deploy early":    (*teamProject).stopHeldEarly,
			"rolls back past a release":    (*teamProject).rollBackPastLater,
			"refuses a waiting deploy":     (*teamProject).refuseWaitingDeploy,
			"rolls back a killed job":      (*teamProject).rollBackKilledJob,
		} {
			t.Run(system+" "+title, func(t *testing.T) {
				t.Parallel()
				story(newProjectOfTwoStages(t, system))
			})
		}
		t.Run(system+" withdraws a commit from another account", func(t *testing.T) {
			t.Parallel()
			newProjectWithDev(t, system).withdrawCommit()
		})
	}
}

// notStarted stands for the exit code of a release whose deploy job never ran, although none of its jobs failed.
const notStarted = -1

// jobsOf returns the jobs that a release to an environment may have, in their order.
func jobsOf(environment string) []string {
	return []string{"reclaim-wait-" + environment, "reclaim-plan-" + environment, "reclaim-deploy-" + environment}
}

// appOfTwoStages has the stages Dev and Prod. Each has a stack for each file in the folder stacks.
const appOfTwoStages = `set -e
for stage in Dev Prod; do
	folder="$CDK_OUTDIR/assembly-$stage"
	mkdir -p "$folder"
	for stack in $(ls stacks); do sed "s/STAGE/$stage/g" "stacks/$stack" >"$folder/$stack.json"; done
	ls stacks | jq -Rn --arg stage $stage '{artifacts: [inputs | {key: ($stage + .), value: {type: "aws:cloudformation:stack",
		displayName: "\($stage)/\(.)", properties: {templateFile: "\(.).json", stackName: "\($stage)-\(.)"}}}] | from_entries}' \
		>"$folder/manifest.json"
done
jq -n '{artifacts: [("Dev", "Prod") | {key: "assembly-\(.)", value: {type: "cdk:cloud-assembly",
	properties: {directoryName: "assembly-\(.)", displayName: .}}}] | from_entries}' >"$CDK_OUTDIR/manifest.json"
`

// newProjectOfTwoStages has deployed retentions of 7 days to both stages.
func newProjectOfTwoStages(t *testing.T, system string) *teamProject {
	p := newProjectWithDev(t, system)
	p.setUp("Prod", "--after", "dev")
	p.includeLastPipeline()
	p.releaseToBoth(p.merge())
	return p
}

// newProjectWithDev has only set up dev.
func newProjectWithDev(t *testing.T, system string) *teamProject {
	p := newCDKProject(t, system)
	write(t, p.repository, "app.sh", appOfTwoStages)
	write(t, p.repository, ".gitignore", "cdk.out\n")
	must(t, os.Mkdir(filepath.Join(p.repository, "stacks"), 0o700))
	p.mergeRetentions(7, 7)
	p.setUp("Dev", "--environment", "dev")
	return p
}

// includeLastPipeline adds a further environment to .gitlab-ci.yml, as init has asked.
func (p *teamProject) includeLastPipeline() {
	if p.system == "gitlab" {
		included := p.read(filepath.Join(p.repository, pipeline.GitLabFile))
		write(p.t, p.repository, pipeline.GitLabFile, included+pipeline.GitLabInclude(p.generated.Files[1])[1]+"\n")
	}
}

// merge commits every file to the main branch, and returns the trigger of that push.
func (p *teamProject) merge() trigger {
	p.onLaptop(`git add --all; git -c user.name=test -c user.email=test@example.test commit --quiet --message Edit
		git update-ref refs/remotes/origin/main HEAD`)
	return trigger{commit: p.head()}
}

func (p *teamProject) head() string { return testtool.Git(p.t, p.repository, "rev-parse", "HEAD") }

func (p *teamProject) mergeStack(name string, resources ...string) trigger {
	write(p.t, filepath.Join(p.repository, "stacks"), name, `{"Resources": {`+strings.Join(resources, ",")+`}}`)
	return p.merge()
}

func (p *teamProject) mergeRetentions(audit, trail int, more ...string) trigger {
	return p.mergeStack("Api", append(more, logGroupJSON("Audit", "STAGE-audit", audit), logGroupJSON("Trail", "STAGE-trail", trail))...)
}

// byHandWith returns the trigger of a manual run on the main branch.
func (p *teamProject) byHandWith(entered inputs) trigger {
	return trigger{commit: p.head(), inputs: entered}
}

// releaseTo runs an environment's jobs, checks the exit code of the last, and returns their logs.
func (p *teamProject) releaseTo(exit int, environment string, on trigger) string {
	p.t.Helper()
	got, log := p.ci.runRelease(environment, on)
	if got != exit {
		p.t.Fatalf("the release of %+v to %s ends with %d, want %d\n%s", on, environment, got, exit, log)
	}
	return log
}

func (p *teamProject) releaseToBoth(on trigger) string {
	p.t.Helper()
	return p.releaseTo(0, "dev", on) + p.releaseTo(0, pipeline.Production, on)
}

func (p *teamProject) promote() {
	first := p.mergeRetentions(14, 7)
	for _, environment := range []string{"dev", pipeline.Production} {
		p.releaseTo(notStarted, environment, trigger{commit: first.commit, request: "7"})
		p.commentHas("## Reclaim: "+environment, "Audit")
	}

	// The next merge arrives before dev has finished.
	second := p.mergeRetentions(30, 7)
	log := p.releaseToBoth(first)
	p.hasRetention("Prod-audit", 14)
	p.releaseToBoth(second)
	p.hasRetention("Prod-audit", 30)

	if strings.Contains(log, "credentials expire") || strings.Contains(log, "renew") {
		p.t.Errorf("the log warns of credentials that nobody can renew:\n%s", log)
	}
	wants(p.t, "the laptop's status", p.laptop.exits(0, "status").stdout, "Dev", "Prod")
	wants(p.t, "the history", p.laptop.exits(0, "history", "Prod").stdout, actor)
}

func (p *teamProject) stopUntested() {
	const bad = `"Bad": {"Type": "AWS::Logs::LogGroup", "Properties": {"KmsKeyId": "nonsense"}}`
	failing := p.mergeRetentions(7, 7, bad)
	p.releaseTo(1, "dev", failing)
	p.releaseTo(notStarted, pipeline.Production, failing)
	p.releaseTo(map[string]int{"github": 1, "gitlab": notStarted}[p.system], pipeline.Production, p.byHandWith(inputs{}))

	// A part of a commit is no test of the commit.
	p.mergeRetentions(30, 30)
	part := p.byHandWith(inputs{"only": "Trail"})
	p.releaseTo(0, "dev", part)
	p.hasRetention("Dev-trail", 30)
	p.hasRetention("Dev-audit", 7)
	wants(p.t, "the log", p.releaseTo(1, pipeline.Production, part), "dev has not deployed all of this commit")
	p.hasRetention("Prod-audit", 7)
	p.hasRetention("Prod-trail", 7)

	p.releaseToBoth(p.byHandWith(inputs{}))
	p.hasRetention("Prod-audit", 30)
}

func (p *teamProject) skipWait() {
	waiting := p.mergeRetentions(14, 7)
	p.mergeRetentions(30, 7)
	log := p.releaseTo(0, pipeline.Production, p.byHandWith(inputs{"skip-wait": "true"}))
	wants(p.t, "the summary", log, "skipped the wait for dev")
	p.hasRetention("Prod-audit", 30)
	p.hasRetention("Dev-audit", 7)

	// The earlier merge then passes dev, and must not undo the fix.
	p.releaseTo(0, "dev", waiting)
	log = p.stopsInPlan(pipeline.Production, waiting, words.OlderCommit.With(waiting.commit[:8], "Prod-Api", "*"))
	p.hasRetention("Prod-audit", 30)
	wants(p.t, "the log", log, "roll-back-release")
	newest := p.byHandWith(p.pasted(log))
	p.releaseToBoth(newest)
	p.hasRetention("Prod-audit", 30)
}

func (p *teamProject) rollBackAndHotfix() {
	bad := p.mergeRetentions(14, 7)
	p.releaseToBoth(bad)
	p.releaseTo(0, "dev", p.mergeRetentions(14, 14)) // The newest release in the store is not production's.
	back := inputs{"action": "roll-back-release", "data-loss": "Audit"}
	for range 2 { // A repeated job goes no further back.
		log := p.maintain(0, back)
		if !testtool.Says(log, words.RollbackOfLast.With("Prod-Api, Prod", "*"+bad.commit[:7]+"*", "*", actor)) {
			p.t.Errorf("the log does not name the release:\n%s", log)
		}
		p.hasRetention("Prod-audit", 7)
		p.hasRetention("Dev-audit", 14)
	}

	held := p.mergeRetentions(14, 30)
	p.releaseTo(0, "dev", held)
	p.releaseTo(4, pipeline.Production, held)
	hotfix := p.byHandWith(inputs{"only": "Trail", "skip-wait": "true"})
	whole := p.pasted(p.stopsInPlan(pipeline.Production, hotfix, words.JobOnlyWhole.With()))
	p.hasRetention("Prod-trail", 7)
	p.hasRetention("Prod-audit", 7)

	p.mergeRetentions(7, 30) // The hotfix travels with the revert.
	whole["skip-wait"] = "true"
	wants(p.t, "the log", p.releaseTo(0, pipeline.Production, p.byHandWith(whole)), words.HoldHasEnded.With().String())
	p.hasRetention("Prod-trail", 30)
	p.hasRetention("Prod-audit", 7)
}

// stopRolledBack rolls dev back by hand, so only the shared store knows.
func (p *teamProject) stopRolledBack() {
	bad := p.mergeRetentions(14, 7)
	p.releaseTo(0, "dev", bad)
	p.laptop.exits(0, slices.Concat([]string{"rollback", "Dev", "--release", "--allow-data-loss", "Audit", "--why", "too long"}, consent)...)
	wants(p.t, "the log", p.releaseTo(4, pipeline.Production, bad), "rolled commit "+bad.commit[:8]+" back in Dev-Api", "Why: too long")
	p.hasRetention("Prod-audit", 7)

	p.releaseTo(0, pipeline.Production, p.byHandWith(inputs{"skip-wait": "true"}))
	p.hasRetention("Prod-audit", 14)
}

// withdrawCommit has production in another account, so it runs only jobs that end before they need AWS.
func (p *teamProject) withdrawCommit() {
	p.init("Prod", "--after", "dev", "--scope", "210987654321/eu-west-1")
	p.includeLastPipeline()
	p.merge()
	good := p.byHandWith(inputs{})
	p.releaseTo(0, "dev", good)
	p.mergeRetentions(14, 7)
	bad := p.byHandWith(inputs{})
	p.releaseTo(0, "dev", bad)
	ends := func(exit int, job string, on trigger, texts ...string) {
		p.t.Helper()
		got, log := p.ci.run(job, on)
		if got != exit {
			p.t.Fatalf("%s exits %d, want %d\n%s", job, got, exit, log)
		}
		wants(p.t, "the log", log, texts...)
	}
	ends(0, "reclaim-wait-production", bad)

	ends(0, "reclaim-maintain-dev", p.byHandWith(inputs{"action": "roll-back-release", "data-loss": "Audit"}))
	ends(1, "reclaim-wait-production", bad, "rolled")
	ends(1, "reclaim-deploy-production", bad, "dev has rolled this commit back")
	ends(0, "reclaim-wait-production", good)
}

// rollBackKilledJob kills a release that changes only a stack which is newer than the workflows.
func (p *teamProject) rollBackKilledJob() {
	p.releaseToBoth(p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 7)))
	p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 14))
	job := &world{t: p.t, dir: p.repository, env: append(slices.Clone(p.laptop.env), "RECLAIM_JOB_URL=https://ci.example.com/jobs/2")}
	sent := p.sent("PutRetentionPolicy")
	release := p.stall("PutRetentionPolicy")
	dead := job.start(slices.Concat([]string{"deploy", "Prod"}, consent)...)
	p.until("the deploy sends its change", func() bool { return p.sent("PutRetentionPolicy") > sent })
	dead.kill()
	release()
	p.byHand("PutRetentionPolicy", map[string]any{"logGroupName": "Prod-queue", "retentionInDays": 14}) // The request arrives.

	back := inputs{"action": "roll-back-release", "data-loss": "Queue"}
	p.maintain(0, p.pasted(p.maintain(5, back)))
	p.hasRetention("Prod-queue", 7)
	p.hasRetention("Prod-audit", 7)
}

// holds evaluates a condition of either CI system. It may have ||, &&, ==, != and a leading !, but no parentheses.
func holds(condition string, valueOf func(name string) string) bool {
	operand := func(text string) string {
		text = strings.TrimSpace(text)
		if literal := strings.Trim(text, `'"`); literal != text {
			return literal
		}
		return valueOf(text)
	}
	fails := func(term string) bool {
		if left, right, isEquation := strings.Cut(term, "=="); isEquation {
			return operand(left) != operand(right)
		}
		if left, right, isInequation := strings.Cut(term, "!="); isInequation {
			return operand(left) == operand(right)
		}
		name, isNegated := strings.CutPrefix(strings.TrimSpace(term), "!")
		return (operand(name) == "") != isNegated
	}
	return condition == "" || slices.ContainsFunc(strings.Split(condition, "||"), func(all string) bool {
		return !slices.ContainsFunc(strings.Split(all, "&&"), fails)
	})
}

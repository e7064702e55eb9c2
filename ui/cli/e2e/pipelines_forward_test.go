package e2e

import (
	"html"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// In these stories, people only merge, approve, and paste what a job has printed.

const topicJSON = `"News": {"Type": "AWS::SNS::Topic"}`

// removeFeature removes a topic, which reclaim.yaml can allow, and then a log group, which needs inputs.
func (p *teamProject) removeFeature() {
	p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 7), logGroupJSON("Old", "STAGE-old", 7), topicJSON)
	p.setUp("--environment", "dev")
	p.setUp()
	p.releaseToBoth(p.merge())

	request := p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 7), logGroupJSON("Old", "STAGE-old", 7))
	request.request = "7"
	p.releaseTo(notStarted, pipeline.Production, request)
	_, lines, _ := strings.Cut(p.ci.comments(), "```yaml\nallow:\n")
	lines, _, _ = strings.Cut(lines, "```")
	project := p.read(filepath.Join(p.repository, "reclaim.yaml"))
	write(p.t, p.repository, "reclaim.yaml", project+"allow:\n"+lines)
	p.releaseToBoth(p.merge())
	p.wantsSent("DeleteTopic", 2)

	removal := p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 7))
	approved := p.pasted(p.stopsInPlan("dev", removal, words.JobLacksApproval.With("Dev/Jobs:Old")))
	p.wantsSent("DeleteLogGroup", 0)
	forDev := p.byHandWith(approved)
	p.releaseTo(0, "dev", forDev)
	p.wantsSent("DeleteLogGroup", 1)

	forProduction := p.byHandWith(p.pasted(p.stopsInPlan(pipeline.Production, forDev.next(p.system), words.JobLacksApproval.With("Prod/Jobs:Old"))))
	if p.system == "gitlab" { // The new pipeline passes through dev again.
		p.releaseTo(0, "dev", forProduction)
	}
	p.releaseTo(0, pipeline.Production, forProduction)
	p.wantsSent("DeleteLogGroup", 2)
}

// next returns the trigger of the environment that follows a manual run. Only on GitLab is that the same pipeline.
func (on trigger) next(system string) trigger {
	if system == "github" {
		on.inputs = inputs{}
	}
	return on
}

func (p *teamProject) stopHeldEarly() {
	p.releaseToBoth(p.mergeRetentions(14, 7))
	p.maintain(0, inputs{"action": "roll-back-release", "data-loss": "Audit"})

	p.mergeRetentions(30, 7)
	hotfix := p.byHandWith(inputs{"skip-wait": "true", "only": "Audit"})
	whole := p.pasted(p.stopsInPlan(pipeline.Production, hotfix, words.JobOnlyWhole.With()))
	if whole["only"] != "" || whole["overwrite"] != "" || whole["end-hold"] == "" {
		p.t.Fatalf("the hotfix is to be repeated with %v", whole)
	}
	p.releaseTo(0, pipeline.Production, p.byHandWith(inputs{"skip-wait": "true", "overwrite": "rolled-back"}))
	p.hasRetention("Prod-audit", 30)

	p.mergeRetentions(60, 7)
	fix := p.byHandWith(inputs{"skip-wait": "true"})
	ending := p.pasted(p.stopsInPlan(pipeline.Production, fix, words.JobRunIfFixed.With("*")))
	p.hasRetention("Prod-audit", 30)
	wants(p.t, "the log", p.releaseTo(0, pipeline.Production, p.byHandWith(ending)), words.HoldHasEnded.With().String())
	p.hasRetention("Prod-audit", 60)
}

// rollBackPastLater undoes a bad release of Api, which a release of Jobs and another of Api have followed.
func (p *teamProject) rollBackPastLater() {
	p.releaseToBoth(p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 7)))
	var runs []string
	release := func(on trigger, stack string) {
		p.releaseToBoth(on)
		runs = append(runs, p.lastRun(stack))
	}
	release(p.mergeRetentions(14, 7), "Prod-Api")
	release(p.mergeStack("Jobs", logGroupJSON("Queue", "STAGE-queue", 14)), "Prod-Jobs")
	release(p.mergeRetentions(14, 14), "Prod-Api")

	for _, run := range []string{p.lastRun("Dev-Api"), "e-0123", runs[0] + " Prod"} {
		p.maintain(1, inputs{"action": "roll-back-release", "run": run, "data-loss": "Audit,Queue"})
	}
	p.hasRetention("Prod-trail", 14)

	// A shorter retention needs an approval, so the job stops at the second release. That of Jobs is unrelated, and stays.
	back := p.pasted(p.maintain(4, inputs{"action": "roll-back-release", "run": runs[0], "data-loss": "Trail"}))
	p.hasRetention("Prod-trail", 7)
	p.hasRetention("Prod-audit", 14)
	log := p.maintain(0, back)
	p.hasRetention("Prod-queue", 14)
	p.hasRetention("Prod-audit", 7)
	p.hasRetention("Dev-audit", 14)
	if named := len(regexp.MustCompile(`Rolling back release \d of 2: e-`).FindAllString(log, -1)); named != 2 {
		p.t.Errorf("the log names %d releases:\n%s", named, log)
	}

	p.mergeRetentions(30, 7)
	fix := p.byHandWith(inputs{"skip-wait": "true"})
	p.releaseTo(0, pipeline.Production, p.byHandWith(p.pasted(p.stopsInPlan(pipeline.Production, fix, words.JobIsHeld.With("*")))))
	p.hasRetention("Prod-audit", 30)
}

// refuseWaitingDeploy rolls a release back while the plan of the next merge awaits its reviewer.
func (p *teamProject) refuseWaitingDeploy() {
	p.releaseToBoth(p.mergeRetentions(14, 7))
	p.mergeRetentions(14, 14)
	waiting := p.byHandWith(inputs{"skip-wait": "true"})
	p.job(0, "plan", waiting)
	p.maintain(0, inputs{"action": "roll-back-release", "data-loss": "Audit"})
	again := p.pasted(p.job(4, "deploy", waiting))
	p.hasRetention("Prod-audit", 7)
	p.hasRetention("Prod-trail", 7)
	p.stopsInPlan(pipeline.Production, p.byHandWith(again), words.JobIsHeld.With("*"))
}

// putRollbackFirst checks what replaces a shared concurrency group on GitHub.
func (p *teamProject) putRollbackFirst() {
	p.commitResources(logGroupJSON("Audit", "audit", 14))
	p.setUp()
	var deploy, maintain workflow
	p.readPipeline(p.generated.Files[1].Path, &deploy)
	p.readPipeline(p.generated.Files[2].Path, &maintain)
	if group := maintain.Jobs[jobNames["maintain"]].Concurrency.Group; group == deploy.Jobs[jobNames["deploy"]].Concurrency.Group {
		p.t.Errorf("a deploy that awaits approval would keep the group %s from a rollback", group)
	}
	p.planAndDeploy(0, nil)
	p.commitResources(logGroupJSON("Audit", "audit", 30))
	p.job(0, "plan", trigger{})

	p.file("maintain-runs.json", `{"workflow_runs": [{"status": "waiting", "html_url": "https://ci.example.com/runs/2"}]}`)
	wants(p.t, "the log", p.job(1, "deploy", trigger{}), "runs/2 goes first")
	p.hasRetention("audit", 14)
	p.file("maintain-runs.json", `{"workflow_runs": []}`)
	p.job(0, "deploy", trigger{})

	// Each sleep ends the running deploy.
	jobs := func(status string) string {
		return `{"jobs": [{"name": "reclaim-plan-production", "status": "in_progress", "html_url": "plan"},
			{"name": "reclaim-deploy-production", "status": "` + status + `", "html_url": "deploy"}]}`
	}
	// The stand-in serves no list that GitHub would filter, because such a list can lag. It has no jobs of the second run.
	p.file("deploy-runs.json", `{"workflow_runs": [{"id": 1, "status": "in_progress"}, {"id": 2, "status": "completed"}]}`)
	p.standIn("sleep", "cp '"+p.file("ended.json", jobs("completed"))+"' '"+p.path("jobs.json")+"'")
	for status, waits := range map[string]int{"waiting": 0, "in_progress": 1} {
		p.file("jobs.json", jobs(status))
		log := p.maintain(0, inputs{"action": "roll-back-release", "data-loss": "Audit"})
		if strings.Count(log, "Waiting for") != waits || strings.Index(log, "Waiting for deploy") > strings.Index(log, "The last release") {
			p.t.Errorf("while a deploy is %s, the rollback logs:\n%s", status, log)
		}
	}
	p.hasRetention("audit", 14)
}

// stopsInPlan runs a release that must end in its plan job, for a reason, and returns its log.
func (p *teamProject) stopsInPlan(environment string, on trigger, why words.Message) string {
	p.t.Helper()
	log := html.UnescapeString(p.releaseTo(4, environment, on))
	if strings.Contains(log, "decrypted planned.enc") {
		p.t.Fatalf("the deploy job has started, so a reviewer was asked:\n%s", log)
	}
	if !testtool.Says(log, why) {
		p.t.Errorf("the log does not say %q:\n%s", why, log)
	}
	if _, summary, found := strings.Cut(log, "**No reviewer is asked.**"); found && strings.Count(summary, "gh workflow run") != 1 {
		p.t.Errorf("the summary does not have exactly one command:\n%s", summary)
	}
	return log
}

var suggestedRun = regexp.MustCompile(`(?m)(?:gh workflow run|https://gitlab.com/\S+/pipelines/new\?|start the job \S+ with)(.*?)(?:  # .*)?$`)

// pasted returns the inputs of the last run that a log suggests.
func (p *teamProject) pasted(log string) inputs {
	p.t.Helper()
	matches := suggestedRun.FindAllStringSubmatch(log, -1)
	if len(matches) == 0 || regexp.MustCompile(`(?i)next: +reclaim (plan|deploy|rollback|recover|destroy)`).MatchString(log) {
		p.t.Fatalf("the log suggests no run, or a command for a laptop:\n%s", log)
	}
	last := matches[len(matches)-1]
	entered := inputs{}
	enter := func(variable, value string) { entered[strings.ToLower(strings.ReplaceAll(variable, "_", "-"))] = value }
	if strings.HasPrefix(last[0], "https://") {
		query, err := url.ParseQuery(last[1])
		must(p.t, err)
		query.Del("ref")
		for name := range query {
			enter(strings.TrimSuffix(strings.TrimPrefix(name, "var["), "]"), query.Get(name))
		}
		return entered
	}
	args, _ := command.Split(last[1])
	for _, arg := range args {
		if name, value, isInput := strings.Cut(arg, "="); isInput {
			enter(name, value)
		}
	}
	return entered
}

package e2e

import (
	"fmt"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"reclaim/providers/awssim"
)

// These stories finish an incident with only the inputs of the generated workflows. Each input gets the value that an
// earlier job printed.

func (p *teamProject) takeOverAndMove() {
	p.setUp()
	for _, name := range []string{"audit", "trail"} {
		p.byHand("CreateLogGroup", map[string]any{"logGroupName": name})
	}
	p.commitResources(logGroupJSON("Audit", "audit", 7), logGroupJSON("Trail", "trail", 7))
	log := p.planAndDeploy(4, nil)
	p.planAndDeploy(0, inputs{"take-over": p.printed(log, "--take-over", " "), "data-loss": "Audit,Trail"})
	p.hasRetention("trail", 7)

	p.commitResources(logGroupJSON("Journal", "audit", 7), logGroupJSON("History", "trail", 7))
	log = p.planAndDeploy(4, nil)
	p.planAndDeploy(0, inputs{"move": p.printed(log, "--move", " ")})
	p.planAndDeploy(0, nil)
	p.wantsSent("DeleteLogGroup", 0)
}

func (p *teamProject) undoRelease() {
	p.setUp()
	p.commitResources(logGroupJSON("Audit", "audit", 7))
	p.planAndDeploy(0, nil)
	p.commitResources(logGroupJSON("Audit", "audit", 14))
	log := p.planAndDeploy(0, nil)
	release := runID.FindString(log)

	p.byHand("PutRetentionPolicy", map[string]any{"logGroupName": "audit", "retentionInDays": 30})
	back := inputs{"action": "roll-back-release", "run": release, "data-loss": "Audit"}
	back["overwrite"] = p.printed(p.maintain(4, back), "--allow-overwrite", ",")
	delete(back, "run")
	wants(p.t, "the log", p.maintain(0, back), ", . is "+release)
	p.hasRetention("audit", 7)

	write(p.t, p.repository, "app.sh", "exit 1")
	p.planAndDeploy(0, inputs{"as-of": release})
	p.hasRetention("audit", 14)
}

// holdRelease has three incidents. The input end-hold ends the first two, after a revert and a fix, and reclaim.yaml the third.
func (p *teamProject) holdRelease() {
	p.setUp()
	merge := func(audit, trail int) {
		p.commitResources(logGroupJSON("Audit", "audit", audit), logGroupJSON("Trail", "trail", trail))
		p.merge()
	}
	rollBack := func(log string) {
		p.maintain(0, inputs{"action": "roll-back-release", "run": runID.FindString(log), "data-loss": "Audit", "why": "audits $(fail)"})
	}
	merge(7, 7)
	p.planAndDeploy(0, nil)
	merge(14, 7)
	rollBack(p.planAndDeploy(0, nil))
	merge(14, 14)
	wants(p.t, "the log", p.planAndDeploy(4, nil), "Why: audits $(fail)", "Its commits: Edit (test)")
	p.hasRetention("audit", 7)
	p.hasRetention("trail", 7)
	p.planAndDeploy(4, inputs{"only": "Trail"})
	p.hasRetention("trail", 7)
	merge(7, 14)
	p.planAndDeploy(0, p.pasted(p.planAndDeploy(4, nil)))
	p.hasRetention("trail", 14)

	merge(30, 14)
	rollBack(p.planAndDeploy(0, nil))
	merge(60, 14)
	p.planAndDeploy(4, inputs{"only": "Audit", "overwrite": "rolled-back"})
	p.hasRetention("audit", 7)
	p.planAndDeploy(0, inputs{"overwrite": "rolled-back"})
	p.hasRetention("audit", 60)
	merge(90, 30)
	p.planAndDeploy(0, inputs{"end-hold": p.printed(p.planAndDeploy(4, nil), "--end-hold", ",")})
	p.hasRetention("audit", 90)

	merge(120, 30)
	rollBack(p.planAndDeploy(0, nil))
	merge(150, 30)
	p.commitRedeploy(p.planAndDeploy(4, nil))
	merge(150, 30)
	p.planAndDeploy(0, nil)
	p.hasRetention("audit", 150)
}

// commitRedeploy adds the line that a held deploy has printed to reclaim.yaml.
func (p *teamProject) commitRedeploy(log string) {
	allow := regexp.MustCompile(`allow: \{redeploy: .*\}`).FindString(log)
	write(p.t, p.repository, "reclaim.yaml", p.read(filepath.Join(p.repository, "reclaim.yaml"))+allow+"\n")
}

func (p *teamProject) passRemovedGuard() {
	p.setUp()
	write(p.t, p.repository, "reclaim.yaml", "stacks: {Data: {never: {update: [Audit]}}}\n")
	p.commitResources(logGroupJSON("Audit", "audit", 7))
	p.planAndDeploy(0, nil)

	write(p.t, p.repository, "reclaim.yaml", "stacks: {Data: {never: {update: []}}}\n")
	p.commitResources(logGroupJSON("Audit", "audit", 14))
	log := p.planAndDeploy(4, nil)
	p.planAndDeploy(0, inputs{"unguarded": p.printed(log, "--allow-unguarded", ",")})
	p.hasRetention("audit", 14)
}

// approveRebootOfRollback undoes a release that has edited a database and a static parameter of its group.
func (p *teamProject) approveRebootOfRollback() {
	commit := func(connections string) {
		p.commitResources(`"Group": {"Type": "AWS::RDS::DBParameterGroup", "Properties":
			{"Description": "shop", "Family": "postgres17", "Parameters": {"max_connections": "`+connections+`"}}}`,
			`"Db": {"Type": "AWS::RDS::DBInstance", "Properties": {"Engine": "postgres", "DBInstanceClass": "db.t4g.micro",
			"AllocatedStorage": "20", "MasterUsername": "shop", "ManageMasterUserPassword": true,
			"DBParameterGroupName": {"Ref": "Group"}, "Tags": [{"Key": "connections", "Value": "`+connections+`"}]}}`)
	}
	commit("100")
	p.setUp()
	p.planAndDeploy(0, nil)
	commit("200")
	p.planAndDeploy(0, inputs{"unguarded": "Db"})

	// Only the run finds that the parameter is static, so the next plan is the first to need the approval.
	again := p.pasted(p.maintain(4, inputs{"action": "roll-back-release"}))
	wants(p.t, "the suggested run", strings.ToLower(p.maintain(4, again)), "unguarded=db")
	p.wantsSent("UpdateResource", 3)
	again["unguarded"] = "Db"
	p.maintain(0, again)
	p.wantsSent("UpdateResource", 4)
}

// deleteUnproven reclaims a retained log group, and deletes a route whose create got no response. Routes have no tags.
func (p *teamProject) deleteUnproven() {
	const (
		api   = `"Http": {"Type": "AWS::ApiGatewayV2::Api", "Properties": {"Name": "shop", "ProtocolType": "HTTP"}}`
		route = `"Home": {"Type": "AWS::ApiGatewayV2::Route", "Properties": {"ApiId": {"Ref": "Http"}, "RouteKey": "GET /"}}`
		kept  = `"Kept": {"Type": "AWS::Logs::LogGroup", "DeletionPolicy": "Retain", "Properties": {"LogGroupName": "kept"}}`
	)
	p.sim.AddFault(awssim.Fault{Operation: "CreateRoute", Kind: awssim.ErrorAfterExecute})
	p.commitResources(api, route, kept)
	p.setUp()
	p.planAndDeploy(0, nil)

	p.commitResources(api)
	approved := inputs{"delete": "Home"}
	approved["probably-yours"] = p.printed(p.planAndDeploy(4, approved), "--allow-probably-yours", ",")
	p.planAndDeploy(0, approved)
	p.wantsSent("DeleteRoute", 1)

	p.commitResources(api, kept)
	log := p.planAndDeploy(4, nil)
	p.planAndDeploy(0, inputs{"decide": p.printed(log, "--decide", " ")})
}

func (p *teamProject) destroyStack() {
	p.setUp()
	p.planAndDeploy(0, nil)

	ran := p.path("the-app-ran")
	write(p.t, p.repository, "app.sh", "touch '"+ran+"'")
	for _, stack := range []string{".", "cdk.json", "Typo", "*", "", "--help"} {
		p.maintain(1, inputs{"action": "destroy", "stack": stack, "delete": "*"})
	}
	destroy := inputs{"action": "destroy", "stack": "Api", "delete": "*"}
	destroy["data-loss"] = p.printed(p.maintain(4, destroy), "--allow-data-loss", ",")
	p.maintain(0, destroy)
	p.wantsSent("DeleteLogGroup", 1)
	p.hasTables(1)
	p.maintain(0, inputs{"action": "destroy", "stack": "Data", "delete": "*", "decide": "Orders=let-go"})
	p.hasTables(1)
	if _, err := os.Stat(ran); err == nil {
		p.t.Error("the app ran with the deploy role")
	}
}

// cancelDeploy interrupts only the step's shell, as GitHub does.
func (p *teamProject) cancelDeploy() {
	p.setUp()
	p.job(0, "plan", trigger{})
	release := p.stall("CreateTable")
	defer release()
	p.duringStep = func(script string, shell *process) {
		if !strings.Contains(script, "reclaim deploy") {
			return
		}
		p.until("the deploy creates the table", func() bool { return p.sent("CreateTable") > 0 })
		shell.signal(syscall.SIGINT)
		p.until("the deploy stops", func() bool { return strings.Contains(shell.stderr.String(), "topping") })
		release()
	}
	p.job(130, "deploy", trigger{})
	p.duringStep = nil
	p.planAndDeploy(0, nil)
	p.hasTables(1)
}

func (p *teamProject) recoverPreview() {
	p.setUp("--environment", "preview")
	request := trigger{request: "7"}
	p.commit(withoutTable)
	log := p.job(0, "preview", request)
	preview := regexp.MustCompile(`[pm]r-7`).FindString(log)

	p.commit(withTable)
	p.killPreviewDeploy(preview, "https://ci.example.com/jobs/1")
	p.job(0, "preview", request)
	p.hasTables(1)

	p.commit(strings.Replace(withTable, `"BillingMode"`, `"Tags": [{"Key": "a", "Value": "b"}], "BillingMode"`, 1))
	p.killPreviewDeploy(preview, "https://ci.example.com/jobs/2")
	p.job(0, "tear-down", request)
	p.hasTables(0)

	// A laptop's lock has no job, and stays.
	p.killPreviewDeploy(preview, "")
	p.job(5, "preview", request)
}

// killPreviewDeploy kills a deploy of a preview's stack Data while the deploy has the lock and reads the table.
func (p *teamProject) killPreviewDeploy(preview, jobURL string) {
	store := "--store=" + p.generated.Store
	app := p.t.TempDir()
	must(p.t, os.CopyFS(app, os.DirFS(p.repository)))
	machine := &world{t: p.t, dir: app, env: append(slices.Clone(p.env), "RECLAIM_JOB_URL="+jobURL)}
	machine.exits(0, "plan", preview+"-Data", "--context", "preview="+preview, store, "--out", "dead.plan")
	reads := p.sent("DescribeTable")
	release := p.stall("DescribeTable")
	defer release()
	dead := machine.start(slices.Concat([]string{"deploy", "dead.plan", store}, consent)...)
	p.until("the deploy reads the table", func() bool { return p.sent("DescribeTable") > reads })
	dead.kill()
}

// planAndDeploy runs the pipeline on the main branch. It checks the exit code of the last job that runs, and returns
// that job's log.
func (p *teamProject) planAndDeploy(exit int, entered inputs) string {
	p.t.Helper()
	planned, log := p.ci.run(jobNames["plan"], trigger{inputs: entered})
	if planned == 0 {
		return p.job(exit, "deploy", trigger{inputs: entered})
	}
	if planned != exit {
		p.t.Fatalf("the plan with %v exits %d, want %d\n%s", entered, planned, exit, log)
	}
	return log
}

func (p *teamProject) maintain(exit int, entered inputs) string {
	p.t.Helper()
	return p.job(exit, "maintain", trigger{inputs: entered})
}

// printed returns the values of a flag in a job's log, joined as a person would enter them.
func (p *teamProject) printed(log, flag, separator string) string {
	p.t.Helper()
	log = html.UnescapeString(log) // as the plan's Markdown is rendered
	log = strings.ReplaceAll(log, "instead of "+flag, "")
	withoutStack := strings.NewReplacer("Data:", "")
	var values []string
	for _, match := range regexp.MustCompile(flag+`\s+'?([\w:=/*-]*[\w*])`).FindAllStringSubmatch(log, -1) {
		isSame := func(value string) bool { return withoutStack.Replace(value) == withoutStack.Replace(match[1]) }
		if !slices.ContainsFunc(values, isSame) {
			values = append(values, match[1])
		}
	}
	if len(values) == 0 {
		p.t.Fatalf("the log does not suggest %s:\n%s", flag, log)
	}
	return strings.Join(values, separator)
}

// commitResources commits a template of the stack Data that has these resources beside its exported topic.
func (p *teamProject) commitResources(resources ...string) {
	p.commit(`{"Resources": {` + strings.Join(resources, ",") + "," + exportedTopic)
}

func logGroupJSON(id, name string, days int) string {
	return fmt.Sprintf(`%q: {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": %q, "RetentionInDays": %d}}`,
		id, name, days)
}

func (p *teamProject) byHand(operation string, params map[string]any) {
	must(p.t, p.sim.Do(awssim.Action{Op: operation, Params: params}))
}

func (p *teamProject) hasRetention(name string, days int) {
	p.t.Helper()
	for _, group := range p.sim.State().LogGroups {
		if group.Name == name && group.RetentionInDays == days {
			return
		}
	}
	p.t.Fatalf("no log group %s keeps its events for %d days: %+v", name, days, p.sim.State().LogGroups)
}

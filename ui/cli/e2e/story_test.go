package e2e

import (
	"bytes"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/providers/awssim"
	"reclaim/ui/text"
	"reclaim/ui/tui/app"
	"reclaim/ui/tui/recorded"
	screens "reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/orphans"
)

var (
	inAWS   = resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: simulated}
	orders  = record.StackID{Name: "orders-prod", Scope: inAWS}
	refunds = record.StackID{Name: "refunds-prod", Scope: inAWS}
	search  = record.StackID{Name: "search-prod", Scope: inAWS}
)

// parts are the resources of the story's stacks.
var parts = map[string]string{
	"OrdersTable":       table("orders", "id"),
	"CustomersTable":    table("customers", "id"),
	"AuditLogs":         group("/orders/audit", 14),
	"PaymentLogs":       group("/orders/payments", 30),
	"LongPaymentLogs":   group("/orders/payments", 90),
	"SearchLogs":        group("/orders/search", 30),
	"SaleLogs":          group("/orders/sale", 3),
	"AlarmRole":         role("Rings whoever is on call", ""),
	"ReportRole":        role("Writes the daily report", ""),
	"ReportTick":        rule("cron(0 5 * * ? *)", ""),
	"OldFn":             function("arn:aws:iam::123456789012:role/shared-lambda", 10),
	"OrdersFn":          function("!GetAtt OrdersRole.Arn", 30),
	"OrdersRole":        role("Runs the code of the orders API", "OrdersTable"),
	"OrdersApi":         api("orders"),
	"OrdersLogs":        group("/aws/lambda/orders", 14),
	"OrdersIntegration": integration("OrdersApi", "!GetAtt OrdersFn.Arn"),
	"OrdersTick":        rule("rate(5 minutes)", `, Targets: [{Id: orders, Arn: !GetAtt OrdersFn.Arn, Input: '{"task":"close-unpaid"}'}]`),

	"RefundsTable":       table("refunds", "id"),
	"RefundsByTable":     table("refunds", "order"),
	"RefundsRole":        role("Pays money back", "RefundsTable"),
	"RefundsLogs":        group("/refunds", 30),
	"RefundsFn":          named("refunds"),
	"RefundsV2Fn":        named("refunds-v2"),
	"RefundsApi":         api("refunds"),
	"RefundsIntegration": integration("RefundsApi", "!GetAtt RefundsFn.Arn"),
	"PublicIntegration":  integration("PublicApi", "!GetAtt RefundsFn.Arn"),
	"Payouts":            rule("rate(1 hour)", payouts(`{"task":"payouts","retries":3}`)),
	"MorePayouts":        rule("rate(1 hour)", payouts(`{"task":"payouts","retries":5,"notify":"ops"}`)),
	"UploadLogs":         group("/refunds/uploads", 30),
	"BetaApi":            api("beta"),
	"DemoApi":            api("demo"),
	"TestApi":            api("test"),

	"SearchApi":  api("search"),
	"SearchRole": role("Finds things", ""),
}

func payouts(input string) string {
	return `, Targets: [{Id: refunds, Arn: !GetAtt RefundsFn.Arn, Input: '` + input + `'}]`
}

func table(name, key string) string {
	return fmt.Sprintf(`{Type: "AWS::DynamoDB::Table", Properties: {TableName: %s, BillingMode: PAY_PER_REQUEST, AttributeDefinitions: [{AttributeName: %s, AttributeType: S}],
    KeySchema: [{AttributeName: %s, KeyType: HASH}]}}`, name, key, key)
}

func group(name string, days int) string {
	return fmt.Sprintf(`{Type: "AWS::Logs::LogGroup", Properties: {LogGroupName: %s, RetentionInDays: %d}}`, name, days)
}

func api(name string) string {
	return `{Type: "AWS::ApiGatewayV2::Api", Properties: {Name: ` + name + `, ProtocolType: HTTP, CorsConfiguration: {AllowOrigins: ["https://shop.example.com"], AllowMethods: [GET]}}}`
}

func integration(api, uri string) string {
	return `{Type: "AWS::ApiGatewayV2::Integration", Properties: {ApiId: !Ref ` + api + `, IntegrationType: AWS_PROXY, IntegrationUri: ` + uri + `, PayloadFormatVersion: "2.0"}}`
}

func rule(schedule, more string) string {
	return `{Type: "AWS::Events::Rule", Properties: {ScheduleExpression: "` + schedule + `"` + more + `}}`
}

func role(doc, table string) string {
	policies := ""
	if table != "" {
		policies = `, Policies: [{PolicyName: table, PolicyDocument: {Version: "2012-10-17",
    Statement: [{Sid: ReadAndWrite, Effect: Allow, Action: ["dynamodb:GetItem", "dynamodb:PutItem"], Resource: !GetAtt ` + table + `.Arn}]}}]`
	}
	return `{Type: "AWS::IAM::Role", Properties: {Description: ` + doc + `, AssumeRolePolicyDocument: {Version: "2012-10-17",
    Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}` + policies + `}}`
}

func named(name string) string {
	return `{Type: "AWS::Lambda::Function", Properties: {FunctionName: ` + name + `, Runtime: nodejs22.x, Handler: index.handler, Role: !GetAtt RefundsRole.Arn,
    Code: {ZipFile: "exports.handler = async () => ({})\n"}}}`
}

func function(role string, timeout int) string {
	return fmt.Sprintf(`
    Type: AWS::Lambda::Function
    Properties:
      Description: Takes orders and tells their state
      Runtime: nodejs22.x
      Handler: index.handler
      Role: %s
      Code: {ZipFile: "exports.handler = async () => ({ statusCode: 204 })\n"}
      MemorySize: 256
      Timeout: %d
      Environment: {Variables: {TABLE: !Ref OrdersTable, WEBHOOK_KEY: !Ref WebhookKey}}`, role, timeout)
}

// template writes a template of some parts; ID=PART has it under another name.
func (s *stage) template(file string, list ...string) {
	s.t.Helper()
	text := "Resources:\n"
	for _, n := range list {
		id, part, other := strings.Cut(n, "=")
		if !other {
			part = id
		}
		if parts[part] == "" {
			s.t.Fatalf("there is no part %s", part)
		}
		text += "  " + id + ": " + parts[part] + "\n"
	}
	if strings.Contains(text, "WebhookKey") {
		text = "Parameters:\n  WebhookKey: {Type: String, NoEcho: true, Default: change-me-please}\n" + text
	}
	write(s.t, s.dir, file, text)
}

// settled are the resources of the orders stack that nobody touches any more.
var settled = []string{"OrdersTable", "CustomersTable", "AuditLogs", "PaymentLogs", "SearchLogs", "AlarmRole", "ReportRole", "ReportTick"}

func plus(list []string, more ...string) []string { return append(slices.Clone(list), more...) }

// A shop deploys for days, and one of its deploys is killed in the middle of three creates. What the interface is told of it is what the screens
// of ui/tui/app are drawn from.
//
// TestWhatTheInterfaceIsToldIsRecorded compares that with the recording. RECLAIM_RECORD=1 writes it.
func TestWhatTheInterfaceIsToldIsRecorded(t *testing.T) {
	s := newStage(t)
	s.at("Feb 26 10:00:00")
	s.stranger(awssim.Action{Op: "CreateRole", Params: map[string]any{"RoleName": "shared-lambda",
		"AssumeRolePolicyDocument": `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"lambda.amazonaws.com"},"Action":"sts:AssumeRole"}]}`}})
	s.refunds()
	s.search()
	s.site()
	s.orders()
	s.killed()
	for backend, i := reflect.TypeFor[app.Backend](), 0; i < backend.NumMethod(); i++ {
		m := backend.Method(i).Name
		if m != "Now" && m != "Line" && !slices.ContainsFunc(s.lines, func(l recorded.Line) bool { return l.Ask == m }) {
			t.Errorf("nobody asks for %s in the story", m)
		}
	}
	text, err := recorded.Write(s.lines)
	if err != nil {
		t.Fatal(err)
	}
	s.keeps("../../../testdata/events/shop.ndjson", s.steady(string(text)))
}

// refunds is a stack that nobody tidied up: three APIs were given up, of which one is there, and an old function could not be deleted. Its next
// version replaces, deletes and takes over, and somebody has changed a policy by hand.
func (s *stage) refunds() {
	deploy := "deploy refunds.yaml --stack refunds-prod --yes --parallel 1 --scope " + scope
	list := []string{"RefundsTable", "RefundsRole", "RefundsFn", "RefundsLogs", "DailyRole=ReportRole", "RefundsApi", "RefundsIntegration", "Payouts"}
	s.template("refunds.yaml", list...)
	s.run("ops@ci-7", 0, deploy)
	s.at("Feb 26 15:00:00")
	s.template("refunds.yaml", plus(list, "BetaApi", "DemoApi", "TestApi")...)
	s.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered, Times: 3})
	s.run("maria@laptop-3", 3, deploy+" --strict")
	s.run("maria@laptop-3", 0, "recover refunds-prod --decide BetaApi=abandon --decide DemoApi=abandon --decide TestApi=abandon --parallel 1 --scope "+scope)
	for _, name := range []string{"demo", "test"} {
		s.stranger(awssim.Action{Op: "DeleteApi", Params: map[string]any{"apiId": s.api(name).ID}})
	}
	s.at("Feb 27 09:00:00")
	list[2] = "RefundsFn=RefundsV2Fn"
	s.template("refunds.yaml", list...)
	s.cloud.AddFault(awssim.Fault{Operation: "DeleteFunction", Kind: awssim.Denied})
	s.run("ops@ci-7", 1, deploy+" --allow-replace RefundsFn")

	s.at("Feb 27 09:30:00")
	s.stranger(awssim.Action{Op: "CreateLogGroup", Params: map[string]any{"logGroupName": "/refunds/uploads"}, Tags: map[string]string{"team": "uploads"}})
	for _, r := range s.cloud.State().Roles {
		if strings.Contains(r.Name, "RefundsRole") {
			s.stranger(awssim.Action{Op: "PutRolePolicy", Params: map[string]any{"RoleName": r.Name, "PolicyName": "table", "PolicyDocument": byHand}})
		}
	}
	s.template("refunds.yaml", "RefundsTable=RefundsByTable", "RefundsRole", "RefundsFn=RefundsV2Fn", "RefundsApi", "PublicApi=BetaApi", "RefundsIntegration=PublicIntegration",
		"Payouts=MorePayouts", "UploadLogs")
	s.run("ops@ci-7", 0, "plan refunds.yaml --stack refunds-prod --adopt UploadLogs --parallel 1")
}

// byHand is what somebody made of a policy in the console.
const byHand = `{"Version":"2012-10-17","Statement":[{"Sid":"Everything","Effect":"Allow","Action":"dynamodb:*","Resource":"*"},
{"Sid":"ReadAndWrite","Effect":"Allow","Action":["dynamodb:GetItem"],"Resource":"arn:aws:dynamodb:eu-west-1:123456789012:table/refunds"}]}`

// search is a stack with a create that nobody knows anything of: its request was lost on the way.
func (s *stage) search() {
	s.at("Feb 27 10:00:00")
	s.template("search.yaml", "SearchRole", "SearchApi")
	s.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
	s.run("ops@ci-7", 3, "deploy search.yaml --stack search-prod --yes --parallel 1 --scope "+scope)
}

// site is a stack of this machine alone, whose template has lost a file.
func (s *stage) site() {
	write(s.t, s.dir, "site.yaml", page+"  Motd: {Type: Std::FS::File, Properties: {Path: ./motd, Content: hi}}\n")
	s.run("ops@ci-7", 0, "deploy site.yaml --yes --parallel 1")
	write(s.t, s.dir, "site.yaml", page)
	s.run("ops@ci-7", 0, "plan site.yaml --parallel 1")
}

// orders is the stack that this is about. A sale was announced and taken back, a create was uncertain and is decided, a deploy has failed.
func (s *stage) orders() {
	deploy := "deploy orders.yaml --stack orders-prod --yes --parallel 1 --scope " + scope
	list := plus(settled, "OrdersFn=OldFn")
	s.template("orders.yaml", list...)
	s.at("Feb 27 11:00:00")
	s.run("ops@ci-7", 0, deploy)
	s.template("orders.yaml", plus(list, "SaleRole=ReportRole")...)
	s.at("Feb 28 11:50:00")
	_, execution, _ := strings.Cut(s.run("ops@ci-7", 0, deploy), "\nexecution ")
	s.at("Feb 28 12:02:00")
	s.run("ops@ci-7", 0, "rollback "+strings.Fields(execution)[0]+" --yes --allow-delete SaleRole --parallel 1 --scope "+scope)
	s.template("orders.yaml", plus(list, "SaleLogs", "SaleApi=BetaApi")...)
	s.at("Feb 28 12:50:00")
	s.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.ExecutedUnanswered})
	s.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	s.run("maria@laptop-3", 3, deploy+" --strict")
	s.at("Feb 28 13:02:00")
	s.run("maria@laptop-3", 0, "recover orders-prod --decide SaleLogs=reclaim --decide SaleApi=abandon --parallel 1 --scope "+scope)
	list = append(list, "SaleLogs")
	list[slices.Index(list, "PaymentLogs")] = "PaymentLogs=LongPaymentLogs"
	s.template("orders.yaml", list...)
	s.at("Mar 1 11:30:00")
	s.cloud.AddFault(awssim.Fault{Operation: "PutRetentionPolicy", Kind: awssim.Denied})
	s.run("ops@ci-7", 1, deploy)
	list[slices.Index(list, "PaymentLogs=LongPaymentLogs")] = "PaymentLogs"
	s.template("orders.yaml", list...)
	s.at("Mar 1 11:40:00")
	s.run("ops@ci-7", 0, deploy)
}

// killed is a deploy that dies while the cloud has carried out three creates and answered none. In the meantime somebody else makes a log group of
// the same name, and somebody copies the API, tags and all.
func (s *stage) killed() {
	list := plus(settled, "SaleLogs", "OrdersRole", "OrdersFn", "OrdersApi", "OrdersIntegration", "OrdersLogs", "OrdersTick")
	list[slices.Index(list, "PaymentLogs")] = "PaymentLogs=LongPaymentLogs"
	s.template("orders.yaml", list...)
	s.at("Mar 1 14:00:00")
	const planning = "plan orders.yaml --stack orders-prod --parallel 1"
	fingerprint := strings.Fields(s.run("ops@ci-7", 0, planning))[1]
	for _, op := range []string{"CreateRole", "CreateApi"} {
		s.cloud.AddFault(awssim.Fault{Operation: op, Kind: awssim.AnsweredLate, Delay: time.Hour})
	}
	s.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.AnsweredLate, Delay: time.Hour, Then: []awssim.Action{
		{Op: "CreateLogGroup", Params: map[string]any{"logGroupName": "/aws/lambda/orders"}, Tags: map[string]string{"team": "search"}}}})
	s.at("Mar 1 14:01:05")
	s.after(4, looks, "/orders/payments")
	s.after(1, settles, "Action=GetRole&") // the update is done by then
	s.underWay("deploy --plan "+fingerprint+" --yes --scope "+scope, turn{look: "Action=GetRole&", create: "CreateRole"}, turn{look: "GET /v2/apis", create: "CreateApi"},
		turn{look: `"logGroupNamePrefix":"/aws/lambda/orders"`, create: "CreateLogGroup"})
	s.at("Mar 1 14:01:09")
	holder := ""
	s.opens("running", func(s *told) { holder = s.watched() })
	s.dies(deployer)
	s.at("Mar 1 14:01:50")
	s.stranger(awssim.Action{Op: "CreateApi", Params: map[string]any{"name": "orders", "protocolType": "HTTP"}, Tags: s.api("orders").Tags})
	s.mu.Lock()
	s.spoil = misread
	s.mu.Unlock()
	s.at("Mar 1 14:01:56")
	s.run("ops@bastion", 3, planning)
	s.at("Mar 1 14:02:00")
	s.opens("killed", (*told).left)
	s.branch(func() { s.opens("killed", (*told).recovered) })
	s.run("ops@bastion", 0, "hold clear "+holder)
	s.at("Mar 1 14:04:20")
	s.run("ops@bastion", 3, planning)
	s.at("Mar 1 14:05:00")
	s.opens("free", (*told).free)
	for _, change := range []func(*told){(*told).refused, (*told).deployed, (*told).moved, (*told).swept, (*told).takenBack} {
		s.branch(func() { s.opens("free", change) })
	}
}

// misread is a service that says what it cannot mean.
func misread(b []byte) []byte {
	if bytes.Contains(b, []byte("/orders/audit")) {
		return bytes.Replace(b, []byte(`"retentionInDays":14`), []byte(`"retentionInDays":15`), 1)
	}
	return b
}

// deployer is the process of the deploy that is killed.
const deployer = 48213

// underWay starts a command in a process of its own and returns when all of its turns have sent their creates, which are not answered any more.
func (s *stage) underWay(line string, turns ...turn) {
	s.t.Helper()
	a, notes := s.program("ops@ci-7", deployer)
	ctx, cancel := context.WithCancel(s.t.Context())
	ended := make(chan int, 1)
	s.mu.Lock()
	s.turns = turns
	s.mu.Unlock()
	before := s.spooled(creates)
	go func() { ended <- a.Run(ctx, strings.Fields(line)) }()
	s.t.Cleanup(func() { cancel(); <-ended })
	for begun := time.Now(); !s.waits(turns[len(turns)-1].create) || s.spooled(creates) < before+len(turns); time.Sleep(time.Millisecond) {
		if time.Since(begun) > patience {
			s.t.Fatalf("the creates are not under way\n%s", notes)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.turns = nil
}

// api is the first API of a name.
func (s *stage) api(name string) *awssim.Api {
	s.t.Helper()
	for _, a := range s.cloud.State().Apis {
		if a.Name == name {
			return a
		}
	}
	s.t.Fatalf("there is no API %s", name)
	return nil
}

// reads asks all that a screen reads of the store alone.
func (s *told) reads() {
	defer s.inNoTime()()
	s.tell("StorePath")
	s.tell("Who")
	s.tell("Types")
	for _, sum := range said[[]app.StackSummary](s, s.tell("Stacks")) {
		s.tell("Counts", sum.Stack)
		s.tell("LastPlan", sum.Stack)
		s.tell("Findings", sum.Stack, false)
		for _, run := range said[screens.History](s, s.tell("History", sum.Stack)).Runs {
			s.tell("Journal", sum.Stack, run.ID)
			s.tell("Recorded", run.ID)
		}
	}
	s.tell("Orphans")
}

// watched is a run of another process, as far as it is. It returns the execution.
func (s *told) watched() string {
	s.reads()
	hold := said[[]app.StackSummary](s, s.tell("Stacks"))[0].Hold
	ctx, cancel := context.WithTimeout(s.ctx, time.Second)
	defer cancel()
	s.ctx = ctx
	s.tell("Watch", *hold)
	return hold.Execution
}

// left is what the dead run left, before and after a look at the cloud.
func (s *told) left() {
	s.reads()
	defer s.inNoTime()()
	s.tell("Watch", *said[[]app.StackSummary](s, s.tell("Stacks"))[0].Hold)
	for _, sum := range said[[]app.StackSummary](s, s.tell("Stacks")) {
		s.tell("Findings", sum.Stack, true)
	}
	s.tell("Enter", search, "SearchApi", 1, s.api("beta").ID)
	s.sighted()
}

// sighted are all orphans, each looked up.
func (s *told) sighted() []text.Orphan {
	defer s.inNoTime()()
	var all []recovery.Orphan
	for _, o := range said[[]text.Orphan](s, s.tell("Orphans")) {
		all = append(all, o.Orphan)
	}
	return said[[]text.Orphan](s, s.tell("Sight", all))
}

// recovered decides about all three creates: what is ours is kept, the older of the two APIs too, and the stranger's group is left alone.
func (s *told) recovered() {
	r := deploy.RecoverRequest{Stack: orders, TakeHold: said[[]app.StackSummary](s, s.tell("Stacks"))[0].Hold.Execution, Parallel: 1}
	for _, f := range said[[]recovery.Finding](s, s.tell("Findings", orders, true)) {
		o := f.Offered[0]
		if f.ID == "OrdersLogs" {
			o, _ = f.Option(record.Abandon, "")
		}
		r.Decide = append(r.Decide, record.Decision{Stack: orders, ID: f.ID, Gen: f.Gen, Rev: f.Rev, Facts: f.Facts, Verdict: string(f.Verdict), Choice: o.Choice,
			Physical: o.Physical, Who: s.b.Who(), At: s.Now(), Looks: f.Looks})
		s.tell("Decide", r.Decide[len(r.Decide)-1])
	}
	s.tell("Recover", r)
}

// free is the stack when nobody holds it any more, with what nobody has decided yet.
func (s *told) free() {
	s.reads()
	defer s.inNoTime()()
	s.tell("Findings", orders, true)
	s.tell("Removal", refunds, []record.Ref{{ID: "RefundsFn", Gen: 1}})
	s.tell("Removal", refunds, []record.Ref{{ID: "DailyRole", Gen: 1}, {ID: "RefundsLogs", Gen: 1}})
}

// refused is a deploy of the first of them, which the cloud denies.
func (s *told) refused() {
	p := said[*plan.Plan](s, s.tell("LastPlan", orders))
	s.cloud.AddFault(awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.Denied})
	s.deploys(p, approvals(p)[:1])
}

// deploys carries out a plan of which some resources are blocked by what they are.
func (s *told) deploys(p *plan.Plan, approved []deploy.Approval) {
	blocked := 0
	for _, it := range p.Items {
		if it.Action == plan.Blocked && it.Reason != plan.DependencyBlocked {
			blocked++
		}
	}
	s.after(blocked, settles, "Action=GetRole&")
	s.tell("Deploy", p, approved)
}

// approvals are of all that can run.
func approvals(p *plan.Plan) []deploy.Approval {
	var out []deploy.Approval
	for _, it := range p.Items {
		if it.CanRun() {
			out = append(out, deploy.Approval{ID: it.ID, Gen: it.Gen, Grants: it.Needs})
		}
	}
	return out
}

// deployed carries out what the plan can run. The credentials last less long than that may take.
func (s *told) deployed() {
	p := said[*plan.Plan](s, s.tell("LastPlan", orders))
	s.expires = s.Now().Add(3 * time.Minute)
	s.tell("Lifetime", p, approvals(p))
	s.expires = time.Time{}
	s.deploys(p, approvals(p))
}

// moved is a look after somebody has changed what was reviewed.
func (s *told) moved() {
	for _, f := range s.cloud.State().Functions {
		if strings.Contains(f.Name, "OrdersFn") {
			s.stranger(awssim.Action{Op: "UpdateFunctionConfiguration", Params: map[string]any{"FunctionName": f.Name, "Timeout": 20}})
		}
	}
	defer s.inNoTime()()
	s.tell("Replan", orders, plan.VerbDeploy, (*plan.Plan)(nil))
}

// swept deals with the tombstones of the refunds: the API that is there is kept, those that are gone are forgotten.
func (s *told) swept() {
	var resolve []orphans.Resolve
	for _, o := range s.sighted() {
		if o.Stack != refunds || o.Tombstone == nil {
			continue
		}
		to := recovery.ToForget
		if o.Seen.State == recovery.SightFound {
			to = recovery.ToReclaim
		}
		resolve = append(resolve, orphans.Resolve{Orphan: o.Orphan, Seen: *o.Seen, To: to, At: s.Now()})
	}
	s.tell("Resolve", refunds, resolve)
}

// takenBack plans to undo the first run that maria had.
func (s *told) takenBack() {
	defer s.inNoTime()()
	for _, run := range said[screens.History](s, s.tell("History", orders)).Runs {
		if run.Verb == "deploy" && run.Owner.User == "maria" {
			s.tell("Rollback", orders, run.ID)
		}
	}
}

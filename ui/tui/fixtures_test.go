package tui

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

func logs(id string, days int) string {
	name := strings.ToLower(strings.TrimSuffix(id, "Logs"))
	return fmt.Sprintf(`%s: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /shop/%s, RetentionInDays: %d}}`, id, name, days)
}

func table(id, key string) string {
	return fmt.Sprintf(`%s: {Type: AWS::DynamoDB::Table, Properties: {TableName: shop-%s, BillingMode: PAY_PER_REQUEST,
    AttributeDefinitions: [{AttributeName: %s, AttributeType: S}], KeySchema: [{AttributeName: %[3]s, KeyType: HASH}]}}`,
		id, strings.ToLower(id), key)
}

func api(id, origins string) string {
	return fmt.Sprintf(`%s: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: %[1]s, ProtocolType: HTTP,
    CorsConfiguration: {AllowOrigins: [%s]}}}`, id, origins)
}

func role(id, more string) string {
	return fmt.Sprintf(`%sRole: {Type: AWS::IAM::Role, Properties: {RoleName: shop-%s, AssumeRolePolicyDocument: {Version: "2012-10-17",
    Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}, %s}}`, id, strings.ToLower(id), more)
}

func function(id string, memory int, code string) string {
	return fmt.Sprintf(`%sFn: {Type: AWS::Lambda::Function, Properties: {FunctionName: shop-%s, Runtime: python3.12, Handler: index.total,
    Role: !GetAtt %[1]sRole.Arn, MemorySize: %[3]d, Code: {ZipFile: %q}}}`, id, strings.ToLower(id), memory, code)
}

func policy(actions string) string {
	statements := many(29, func(n string) string {
		return `{Sid: S` + n + `, Effect: Allow, Action: "s3:GetObject", Resource: "arn:aws:s3:::shop-` + n + `/*"}`
	})
	return `Policies: [{PolicyName: pay, PolicyDocument: {Version: "2012-10-17", Statement: [{Sid: Table, Effect: Allow, Action: [` + actions +
		`], Resource: "arn:aws:dynamodb:eu-west-1:123456789012:table/pay"}, ` + strings.Join(statements, ", ") + `]}}]`
}

func cartCode(tax, free int) string {
	return fmt.Sprintf("def total(cart):\n    items = cart[\"items\"]\n    tax = 0.%d\n    return sum(items) * (1 + tax)\n%s\ndef ship(cart):\n"+
		"    return cart[\"sum\"] >= %d\n", tax, strings.Join(many(40, func(n string) string { return "ZONE_" + n + " = 1" }), "\n"), free)
}

func many(n int, one func(number string) string) (out []string) {
	for i := range n {
		out = append(out, one(fmt.Sprintf("%02d", i)))
	}
	return out
}

// with adds an attribute to a resource.
func with(attribute, resource string) string {
	return strings.Replace(resource, "{", "{"+attribute+", ", 1)
}

const (
	origin  = `"https://a.example"`
	costTag = `Tags: [{Key: cost, Value: "42"}]`
	retain  = "DeletionPolicy: Retain"
)

var auditTeam = map[string]string{"team": "audit"}

func named(group string) map[string]any { return map[string]any{"logGroupName": group} }

func oldShop(searchMemory int) []string {
	return []string{table("Stock", "id"), table("Users", "id"), logs("MailLogs", 14), logs("PayLogs", 14), logs("CartLogs", 14), api("Api", origin),
		role("Mail", ""), role("Cart", ""), role("Search", ""), role("Stock", ""), role("Users", ""), role("Pay", policy(`"dynamodb:GetItem"`)),
		function("Mail", 128, "pass"), function("Cart", 128, cartCode(19, 50)), function("Search", searchMemory, "pass")}
}

// shop is a deployed stack whose template now has every kind of change.
func (w *world) shop() {
	w.deploy("shop.yaml", oldShop(128)...)
	w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
	w.write("shop.yaml", table("Stock", "sku"), table("Users", "id"), logs("PayLogs", 365), logs("CartLogs", 14), logs("AuditLogs", 14),
		logs("Reports", 14), api("Api", origin+`, "https://c.example"`), role("Cart", costTag), role("Search", costTag), role("Stock", costTag),
		role("Users", costTag), role("Pay", policy(`"dynamodb:GetItem", "dynamodb:*"`)), function("Cart", 128, cartCode(21, 40)),
		function("Search", 512, "pass")+"\nOutputs: {Table: {Value: !Ref Stock}, Reports: {Value: !Ref Reports}}")
}

// small has a loss of data, a delete and an ordinary change.
func (w *world) small() {
	w.deploy("shop.yaml", logs("MailLogs", 14), role("Mail", ""), logs("PayLogs", 14))
	w.write("shop.yaml", logs("PayLogs", 30))
}

// crash leaves four uncertain creates: a table that is ours, a role that is not there, an API with a copy, and a stranger's log group.
func (w *world) crash() {
	w.write("orders.yaml", table("Orders", "id"), role("Orders", ""), api("OrdersApi", origin), logs("TrailLogs", 14),
		function("Orders", 128, "pass"))
	w.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.AnsweredLate, Delay: time.Hour,
		Then: []awssim.Action{{Op: "CreateLogGroup", Params: named("/shop/trail"), Tags: auditTeam}}})
	w.fault(awssim.NotExecutedUnanswered, "CreateRole", 1)
	w.kill("orders.yaml", "CreateTable", "CreateApi")
	time.Sleep(5 * time.Second)
	w.copyAPI("OrdersApi")
}

func (w *world) copyAPI(name string) {
	original := lists.Filter(w.cloud.State().Apis, func(a *awssim.Api) bool { return a.Name == name })[0]
	w.byHand("CreateApi", map[string]any{"name": name, "protocolType": "HTTP"}, original.Tags)
}

// deployCreates deploys only what a template adds, so that what it drops becomes an orphan.
func (w *world) deployCreates(file string, resources ...string) {
	w.Helper()
	w.write(file, resources...)
	a := w.as("ops")
	c := w.plan(a, file)
	var r rig.Consent
	for _, it := range c.Plan.Items {
		if it.Action == action.Create {
			r.Approvals = append(r.Approvals, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: it.Needs})
		}
	}
	_, err := rig.Apply(w.Context(), a, c, r, prepare.Control{})
	w.must(err)
}

// orphans leaves eight in two stacks: an unused API, a retained table, a log group that is now a stranger's, and five that are gone.
func (w *world) orphans() {
	w.deploy("api.yaml", api("OldApi", origin))
	w.deployCreates("api.yaml", role("Api", ""))
	w.deploy("auth.yaml", append(many(5, func(n string) string { return with(retain, logs("Job"+n, 7)) }),
		with(retain, table("Sessions", "id")), with(retain, logs("LoginLogs", 7)), role("Auth", ""))...)
	w.deploy("auth.yaml", role("Auth", ""))
	for _, name := range append(many(5, func(n string) string { return "job" + n }), "login") {
		w.byHand("DeleteLogGroup", named("/shop/"+name), nil)
	}
	w.byHand("CreateLogGroup", named("/shop/login"), auditTeam)
	time.Sleep(72 * time.Hour)
}

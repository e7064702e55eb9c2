package deploy_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const fn = `  Fn:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: app
      Runtime: nodejs22.x
      Handler: index.handler
      Timeout: 10
      Role: !GetAtt Role.Arn
      Code: {ZipFile: "exports.handler = async () => 1"}
      Environment: {Variables: {COLOUR: red}}
      Tags: [{Key: team, Value: orders}]
`

const socket = `  Socket:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: socket, ProtocolType: WEBSOCKET, RouteSelectionExpression: $request.body.a, DisableSchemaValidation: true}
`

// S27 to S32: a real read produces each field verdict, with its reason.
func TestEveryFieldVerdictIsMetInARealRead(t *testing.T) {
	testtool.Long(t)
	everything := stack(role, fn, socket, logs)
	for why, c := range map[string]struct {
		change  func(string) string // of the template
		do      func(*world)        // an outside change or a fault
		item    string
		path    value.Path
		verdict diff.Verdict
		reason  string
		action  action.Kind // expected for the resource
	}{
		"match: it stands beside an edit": {change: swap("      Policies:\n", "      MaxSessionDuration: 7200\n      Policies:\n"),
			item: "Role", path: "Policies", verdict: diff.Match, action: action.Update},
		"differs: somebody changed it": {do: func(w *world) {
			w.undoDrift()
			w.stranger("PutRetentionPolicy", map[string]any{"logGroupName": "/orders/app", "retentionInDays": 30})
		}, item: "Logs", path: "RetentionInDays", verdict: diff.Differs, action: action.Update},
		"unknown: it waits for what is not made yet": {change: swap("Description: none", "x", "Role: !GetAtt Role.Arn",
			"Role: !GetAtt Second.Arn", "Resources:\n", "Resources:\n"+strings.Replace(role, "  Role:", "  Second:", 1)),
			item: "Fn", path: "Role", verdict: diff.Unknown, action: action.Update},
		"match: no read returns it, and the hash that is made from it is equal": {change: swap("Timeout: 10", "Timeout: 20"),
			item: "Fn", path: "Code", verdict: diff.Match, reason: words.FieldProven.With("CodeSha256").String(), action: action.Update},
		"unverified: the service does not return it": {change: swap("Name: socket", "Name: plug"), item: "Socket",
			path: "DisableSchemaValidation", verdict: diff.Unverified, reason: string(resource.GapNotReturned), action: action.Update},
		"unverified: the cloud filled it in": {change: swap("Timeout: 10", "Timeout: 20"),
			item: "Fn", path: "MemorySize", verdict: diff.Unverified, reason: words.FieldFilled.With().String(), action: action.Update},
		"changed: it cannot be read, and config says something else": {change: swap("DisableSchemaValidation: true",
			"DisableSchemaValidation: false"),
			item: "Socket", path: "DisableSchemaValidation", verdict: diff.Changed, action: action.Update},
		"removed: config no longer sets what is there": {change: swap("      Environment: {Variables: {COLOUR: red}}\n", ""),
			item: "Fn", path: "Environment", verdict: diff.Removed, action: action.Update},
		"blocked: its own call was denied": {do: func(w *world) {
			w.sim.AddFault(awssim.Fault{Operation: "ListRolePolicies", Kind: awssim.Denied, Times: -1})
		}, change: swap(`Action: "dynamodb:GetItem"`, `Action: "dynamodb:PutItem"`), item: "Role",
			path: "Policies", verdict: diff.Blocked, reason: "denied", action: action.Blocked},
		"invalid: it came back in a form that cannot be read": {do: func(w *world) {
			w.sim.AddFault(awssim.Fault{Operation: "GetRolePolicy", Kind: awssim.Malformed, Times: -1})
		}, item: "Role", path: "Policies", verdict: diff.Invalid, action: action.Blocked},
	} {
		t.Run(why, func(t *testing.T) {
			w := newWorld(t)
			w.exits(0, w.deploy(everything))
			w.elapse()
			text := everything
			if c.change != nil {
				text = c.change(text)
			}
			if c.do != nil {
				c.do(w)
			}
			it := w.plan(w.graph(text)).Item(c.item, 0)
			if it.Action != c.action {
				t.Errorf("the plan wants to %s: %s", it.Action, it.Detail)
			}
			said := false
			for _, f := range it.Fields {
				said = said || f.Path.Top() == c.path.Top() && f.Verdict == c.verdict && strings.Contains(f.Reason, c.reason)
			}
			if !said {
				t.Errorf("%s: want verdict %q because of %q, got %+v", c.path, c.verdict, c.reason, it.Fields)
			}
		})
	}
}

// A field that cannot be compared gives its reason and causes no call.
func TestEachReasonForUnverifiedIsMetInARealRead(t *testing.T) {
	them := map[string]any{"RoleName": "them"}
	trusting := `  Guarded:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {AWS: "arn:aws:iam::123456789012:role/them"}, Action: sts:AssumeRole}]
`
	for why, c := range map[string]struct {
		first  func(*world) // before the deploy
		text   string
		do     func(*world) // after it
		item   string
		path   value.Path
		reason string
		calls  int // expected for other fields
	}{
		"write-only": {text: stack("  A: {Type: \"Std::FS::File\", Properties: {Path: out/a, Content: one}}\n",
			"  B: {Type: \"Std::FS::File\", Properties: {Path: out/b, Source: !GetAtt A.Path}}\n"),
			do: func(w *world) {
				must(w.t, os.WriteFile(filepath.Join(w.dir, "out/b"), []byte("edited"), 0o644))
			}, item: "B", path: "Source", reason: string(resource.GapWriteOnly), calls: 1},
		"a member that nobody recorded as ours": {text: stack(api), do: func(w *world) {
			must(w.t, w.sim.Do(awssim.Action{Service: "apigateway", Op: "TagResource", Region: "eu-west-1",
				Params: map[string]any{"resourceArn": "arn:aws:apigateway:eu-west-1::/apis/" + w.records()["Api"].Physical,
					"tags": map[string]any{"scanner": "seen"}}}))
		}, item: "Api", path: "Tags.scanner", reason: words.FieldNotOurs.With().String()},
		"more than the service fills in": {text: stack(api,
			"  Stage: {Type: \"AWS::ApiGatewayV2::Stage\", Properties: {ApiId: !Ref Api, StageName: live}}\n"), do: func(w *world) {
			w.stranger("UpdateStage", map[string]any{"apiId": w.records()["Api"].Physical,
				"stageName": "live", "defaultRouteSettings": map[string]any{"throttlingBurstLimit": 0}})
		}, item: "Stage", path: "DefaultRouteSettings", reason: words.FieldUnfilled.With().String()},
		"an alias, of which a read shows the key": {text: stack(strings.Replace(table, "BillingMode:",
			"SSESpecification: {SSEEnabled: true, KMSMasterKeyId: alias/orders}\n      BillingMode:", 1)),
			item: "Table", path: "SSESpecification.KMSMasterKeyId", reason: words.FieldAlias.With().String()},
		"a secret, and the key of the hashes is gone": {text: "Parameters: {Key: {Type: String, NoEcho: true, Default: swordfish}}\n" +
			stack("  Secret: {Type: \"Std::FS::File\", Properties: {Path: out/key, Content: !Ref Key}}\n"),
			do: func(w *world) {
				must(w.t, os.Remove(filepath.Join(w.dir, ".reclaim/hash.key")))
			}, item: "Secret", path: "Content", reason: words.FieldNoKey.With().String()},
		"a principal shown as an ID that could not be looked up": {text: stack(trusting), first: func(w *world) {
			w.stranger("CreateRole", map[string]any{"RoleName": "them", "AssumeRolePolicyDocument": trustPolicy("lambda")})
		}, do: func(w *world) {
			w.stranger("DeleteRole", them)
			w.sim.AddFault(awssim.Fault{Operation: "ListRoles", Kind: awssim.Denied, Times: -1})
			w.tamper(func(r *record.Record) { r.Echo = nil }) // an echo would prove the change
		}, item: "Guarded", path: "AssumeRolePolicyDocument", reason: words.FieldPrincipalID.With().String()},
	} {
		t.Run(why, func(t *testing.T) {
			w := newWorld(t)
			if c.first != nil {
				c.first(w)
			}
			wantDone(t, w.deploy(c.text))
			w.elapse()
			if c.do != nil {
				c.do(w)
			}
			it := w.plan(w.graph(c.text)).Item(c.item, 0)
			if len(it.Calls) != c.calls {
				t.Errorf("planned %s, with %v", it.Action, it.Calls)
			}
			i := slices.IndexFunc(it.Fields, func(f diff.Field) bool { return f.Path == c.path })
			if i < 0 || it.Fields[i].Verdict != diff.Unverified || !strings.Contains(it.Fields[i].Reason, c.reason) {
				t.Errorf("%s: want it unverified because of %q, got %+v", c.path, c.reason, it.Fields)
			}
		})
	}
}

// swap replaces texts of a template, by pairs.
func swap(pairs ...string) func(string) string {
	return func(text string) string { return strings.NewReplacer(pairs...).Replace(text) }
}

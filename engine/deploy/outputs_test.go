package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/words"
)

// A changed output updates its dependents in the same run. Otherwise the next plan would not be empty.
func TestDependentsFollowInTheSameRun(t *testing.T) {
	files := stack(`  A: {Type: "Std::FS::File", Properties: {Path: out/a, Content: one}}
`, `  B: {Type: "Std::FS::File", Properties: {Path: out/b, Source: !GetAtt A.Path}}
`, `  C: {Type: "Std::FS::File", Properties: {Path: out/c, Content: !GetAtt B.Sha256}}
`)
	stream := stack(streaming, strings.Replace(role, `Action: "dynamodb:GetItem", Resource: "*"`,
		`Action: "dynamodb:DescribeStream", Resource: !GetAtt Table.StreamArn`, 1))
	for why, c := range map[string]struct{ text, old, new string }{
		"a hash of bytes that another file gives": {files, "Content: one", "Content: two"},
		"the ARN of another stream":               {stream, "NEW_IMAGE", "OLD_IMAGE"},
	} {
		t.Run(why, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.text))
			changed := strings.Replace(c.text, c.old, c.new, 1)
			wantDone(t, w.deploy(changed))
			w.wantNoop(changed)
		})
	}
}

// A change leaves unrelated outputs known: a role does not affect code, nor tags a stream.
func TestOnlyWhatMayFollowIsPlanned(t *testing.T) {
	for why, c := range map[string]struct{ text, old, new, still string }{
		"code of a function whose role changes": {stack(role, fn), `Action: "dynamodb:GetItem"`, `Action: "dynamodb:Query"`, "Fn"},
		"a stream's ARN where tags change": {stack(streaming, strings.Replace(role, `Resource: "*"`, `Resource: !GetAtt Table.StreamArn`, 1)),
			"Value: orders", "Value: sales", "Role"},
	} {
		t.Run(why, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.text))
			p := w.plan(w.graph(strings.Replace(c.text, c.old, c.new, 1)))
			if it := p.Item(c.still, 0); it.Action != action.Noop || p.Counts()[action.Update] != 1 {
				t.Errorf("%s is planned as %s: %s %+v", c.still, it.Action, it.Detail, it.Fields)
			}
		})
	}
}

const streaming = `  Table:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      StreamSpecification: {StreamViewType: NEW_IMAGE}
      Tags: [{Key: team, Value: orders}]
`

// A property that the service cannot unset stays unverified, not removed.
func TestASettingThatCannotBeRemovedStays(t *testing.T) {
	w := newWorld(t)
	text := stack(api, endpoint)
	wantDone(t, w.deploy(text))
	want := func(text string, action action.Kind) {
		t.Helper()
		it := w.plan(w.graph(text)).Item("Endpoint", 0)
		i := slices.IndexFunc(it.Fields, func(f diff.Field) bool { return f.Path == "IntegrationMethod" })
		if it.Action != action || i < 0 || it.Fields[i].Verdict != diff.Unverified || it.Fields[i].Code != words.FieldStays {
			t.Errorf("planned %s %+v", it.Action, it.Fields)
		}
	}
	text = strings.Replace(text, "IntegrationMethod: POST, ", "", 1)
	want(text, action.Noop)
	text = strings.Replace(text, "PayloadFormatVersion", "TimeoutInMillis: 6000, PayloadFormatVersion", 1)
	want(text, action.Update)
	wantDone(t, w.deploy(text))
	want(text, action.Noop)
}

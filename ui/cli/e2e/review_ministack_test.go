package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// forecast reviews a template, which then lies where send puts it.
func (s cfnStack) forecast(exit int, template string) (p plan.Plan) {
	s.t.Helper()
	s.file("template.json", template)
	s.exits(exit, "review", "template.json", s.name, "--json").decode(s.t, &p)
	return p
}

func (s cfnStack) physicalIDs() map[string]string {
	ids := map[string]string{}
	for _, r := range s.reaches(s.name, "UPDATE_COMPLETE").Findings.Resources {
		ids[r.ID] = r.Physical
	}
	return ids
}

// refuses checks that the forecast has a cause, and that the update does not succeed.
func (s cfnStack) refuses(template string, cause words.Code) {
	s.t.Helper()
	p := s.forecast(4, template)
	if !slices.ContainsFunc(slices.Concat(p.Forecast.Obstacles, p.Items), func(it plan.Item) bool { return it.Outlook.Fails.Has(cause) }) {
		s.t.Errorf("no row has %s: %+v", cause, p)
	}
	line := "aws cloudformation update-stack --stack-name " + s.name + " --template-body file://template.json --endpoint-url " + s.url
	if r := s.startAs("sh", "-c", line).result(); r.code == 0 {
		s.reaches(s.name, "UPDATE_ROLLBACK_COMPLETE")
	} else if !strings.Contains(r.stderr, "ValidationError") {
		s.t.Errorf("the update was not refused by CloudFormation: %s", r.stderr)
	}
}

// ministack accepts a taken name, a changed export and a denied update, so only the simulated cloud shows those causes.
func TestAForecastComesTrueOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "aws")
	url := testtool.Ministack(t)
	table := func(id, name, key string) string {
		return fmt.Sprintf(`%q: {"Type": "AWS::DynamoDB::Table", "Properties": {"TableName": %q, "BillingMode": "PAY_PER_REQUEST",
			"AttributeDefinitions": [{"AttributeName": %[3]q, "AttributeType": "S"}], "KeySchema": [{"AttributeName": %[3]q, "KeyType": "HASH"}]}}`, id, name, key)
	}
	queue := func(id, properties string) string {
		return fmt.Sprintf(`%q: {"Type": "AWS::SQS::Queue", "Properties": {%s}}`, id, properties)
	}
	of := func(resources ...string) string { return `{"Resources": {` + strings.Join(resources, ",") + `}}` }
	deploy := func(s cfnStack, template string) {
		s.send("create-stack", template, "")
		s.reaches(s.name, "CREATE_COMPLETE")
	}
	for name, story := range map[string]func(cfnStack){
		"edits": func(s cfnStack) {
			deploy(s, of(queue("Stays", ""), queue("Edited", ""), queue("Renamed", `"QueueName": "before"`), queue("Goes", "")))
			edited := of(queue("Stays", ""), queue("Edited", `"DelaySeconds": 1`), queue("Renamed", `"QueueName": "after"`), queue("Comes", ""))
			p := s.forecast(0, edited)
			s.send("update-stack", edited, "")
			after := s.physicalIDs()
			for id, want := range map[string]action.Kind{
				"Stays": action.Noop, "Edited": action.Update, "Renamed": action.Replace, "Goes": action.Delete, "Comes": action.Create,
			} {
				it := p.Item(id, 0)
				keepsObject := want == action.Noop || want == action.Update
				if it.Action != want || (it.Physical == after[id]) != keepsObject {
					s.t.Errorf("%s: the forecast is %s of %q, and the update has left %q", id, it.Action, it.Physical, after[id])
				}
			}
			if p = s.forecast(0, edited); p.HasChanges() {
				s.t.Errorf("the deployed template has changes: %+v", p.Items)
			}
		},
		"fixed-name": func(s cfnStack) {
			deploy(s, of(table("Orders", s.name, "id")))
			s.refuses(of(table("Orders", s.name, "pk")), words.FailsFixedName)
		},
		"lacks-value": func(s cfnStack) {
			deploy(s, of(queue("Jobs", "")))
			s.refuses(of(queue("Jobs", `"DelaySeconds": {"Fn::ImportValue": "nowhere"}`)), words.FailsLacksValue)
		},
		"rule": func(s cfnStack) {
			deploy(s, of(queue("Jobs", "")))
			const unmet = `{"Rules": {"Never": {"Assertions": [{"Assert": {"Fn::Equals": ["a", "b"]}}]}}, `
			s.refuses(unmet+of(queue("Jobs", `"DelaySeconds": 1`))[1:], words.FailsTemplate)
		},
		"status": func(s cfnStack) {
			s.send("create-stack", s.template(`"FailOn": "Create"`), "")
			s.reaches(s.name, "ROLLBACK_COMPLETE")
			s.refuses(of(queue("Jobs", "")), words.FailsStatus)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(onMinistack(t, url, name))
		})
	}
}

package planner

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

const secret = "hunter2-7f3a9c21"

// secretTemplate has a NoEcho parameter in every place where a template can put one.
func secretTemplate() string {
	return "Parameters:\n  Key: {Type: String, NoEcho: true, Default: " + secret + "}\n" + resources(
		thing("A", "Test::Named", "Name: a, Note: !Ref Key, Label: !Sub 'x-${Key}'"),
		thing("B", "Test::Named", "Name: b, Note: !Ref Key"),
		thing("C", "Test::Named", "Name: c, Note: !GetAtt A.Arn, Label: !Ref Key")) +
		"Outputs:\n  Key: {Value: !Ref Key}\n  Both: {Value: !Sub '${Key} ${A.Arn}'}\n"
}

func secretPlan(t *testing.T) *plan.Plan {
	t.Helper()
	b := created("B", named, "b")
	there := object("b")
	there.Params = there.Params.With("Note", fakes.Observation().Params["Name"]) // differs from the secret
	w := &world{t: t, there: map[string]*resource.Observation{"Test::Named b": there}, view: memoryView{records: []record.Record{b}}}
	return w.plan(secretTemplate())
}

func encode(t *testing.T, p *plan.Plan) []byte {
	t.Helper()
	b, err := plan.Encode(p)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// S32.
func TestAPlanContainsNoSecret(t *testing.T) {
	p := secretPlan(t)
	b := encode(t, p)
	if bytes.Contains(b, []byte(secret)) {
		t.Errorf("the secret is in the plan:\n%s", b)
	}
	if n := bytes.Count(b, []byte("$sensitive")); n < 6 {
		t.Errorf("%d values are marked sensitive, want one for each use:\n%s", n, b)
	}
	if d := cmp.Diff([]string{"A 1 create", "B 1 update", "C 1 create"}, summary(p)); d != "" {
		t.Errorf("unexpected plan (-want +got):\n%s", d)
	}
}

func TestAPlanSurvivesEncoding(t *testing.T) {
	p := secretPlan(t)
	b := encode(t, p)
	back, err := plan.Decode(b)
	if err != nil {
		t.Fatal(err)
	}
	if again := encode(t, back); !bytes.Equal(b, again) {
		t.Errorf("re-encoding changed the plan:\n%s\n%s", b, again)
	}
	var pretty bytes.Buffer
	if err := json.Indent(&pretty, b, "", "    "); err != nil {
		t.Fatal(err)
	}
	if back, err = plan.Decode(pretty.Bytes()); err != nil || back.Fingerprint != p.Fingerprint {
		t.Errorf("indenting changed the fingerprint: %v", err)
	}
	if !bytes.Equal(b, encode(t, secretPlan(t))) {
		t.Error("planning twice gave different plans")
	}
}

func TestDecodeRefusesDamagedPlans(t *testing.T) {
	p := secretPlan(t)
	whole := string(encode(t, p))
	damaged := words.PlanDamaged.With(p.Fingerprint[:12])
	for why, c := range map[string]struct {
		text string
		says words.Message
	}{
		"an action was edited":               {strings.Replace(whole, `"action":"update"`, `"action":"noop"`, 1), damaged},
		"a name was edited":                  {strings.Replace(whole, `"physical":"a"`, `"physical":"z"`, 1), damaged},
		"the fingerprint was edited":         {strings.Replace(whole, p.Fingerprint, strings.Repeat("0", 64), 1), words.PlanDamaged.With()},
		"a newer version":                    {strings.Replace(whole, `{"schema":12,`, `{"schema":13,`, 1), words.PlanVersion.With(13, 12)},
		"a newer version with another shape": {`{"schema":13,"fingerprint":"ab","items":{"A":1}}`, words.PlanVersion.With(13, 12)},
		"no fingerprint":                     {`{"schema":2}`, words.NotAPlan.With()},
		"a truncated file":                   {whole[:len(whole)/2], words.NotAPlan.With()},
		"a template":                         {"Resources:\n", words.NotAPlan.With()},
		"an empty file":                      {"", words.NotAPlan.With()},
	} {
		t.Run(why, func(t *testing.T) {
			if c.text == whole {
				t.Fatal("nothing was changed")
			}
			got, err := plan.Decode([]byte(c.text))
			if err == nil || !testtool.Says(err.Error(), c.says) || got != nil {
				t.Errorf("got %v, want an error with %q", err, c.says)
			}
		})
	}
}

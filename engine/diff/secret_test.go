package diff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestAValueFromASecretIsUnverified(t *testing.T) {
	schema := &resource.Schema{Params: []resource.Field{{Name: "Value", Type: resource.TString, Mode: resource.Mutable}}}
	sent := value.Map{"Value": value.Of("{{resolve:secretsmanager:token}}")}
	got := Compare(Input{Schema: schema, Desired: sent, Recorded: sent,
		Observed: &resource.Observation{Params: value.Map{"Value": value.Of("by hand")}}}).Fields
	if len(got) != 1 || got[0].Verdict != Unverified || strings.Contains(fmt.Sprint(got), "by hand") {
		t.Errorf("%v; want one unverified field that hides what was read", got)
	}
}

// S32
func TestSensitive(t *testing.T) {
	check(t, map[string]compareCase{
		"compared by keyed hash": {schema: thing, desired: `{"Password":"secret:hunter2","Environment":{"Variables":{"K":"secret:v"}}}`,
			recorded: `{"Password":"secret:hunter2"}`, observed: `{"Password":"hunter2","Environment":{"Variables":{"K":"w"}}}`,
			want: []string{"Password match", "Environment.Variables.K differs"}},
		"without the key, unverified": {schema: thing, noKey: true, desired: `{"Password":"secret:hunter2"}`, recorded: `{"Password":"secret:x"}`,
			observed: `{"Password":"hunter2"}`, want: []string{"Password unverified (no-key)"}},
		"a secret key pairs its item, and leaves those of others apart": {schema: role,
			desired:  `{"Policies":[{"PolicyName":"secret:a","PolicyDocument":{}}]}`,
			recorded: `{"Policies":[{"PolicyName":"secret:a","PolicyDocument":{}},{"PolicyName":"secret:b","PolicyDocument":{"Id":"b"}}]}`,
			observed: `{"Policies":[{"PolicyName":"theirs"},{"PolicyName":"b","PolicyDocument":{"Id":"b"}},{"PolicyName":"a","PolicyDocument":{}}]}`,
			want: []string{"Policies[0] match", "Policies[1] removed (removed)",
				"Policies[PolicyName=theirs] unverified by cloud (not-ours)"}},
		"an edited write-only secret is changed": {schema: thing, desired: `{"Secret":"secret:new"}`,
			recorded: `{"Secret":"secret:old"}`, observed: `{}`, want: []string{"Secret changed (changed)"}},
		"an unchanged write-only secret is unverified": {schema: thing, desired: `{"Secret":"secret:old"}`,
			recorded: `{"Secret":"secret:old"}`, observed: `{}`, want: []string{"Secret unverified (write-only)"}},
	})
}

// S32: a plan and a record hold sealed params; they compare like readable ones.
func TestSealedDesired(t *testing.T) {
	s := sealer(t)
	in := Input{Schema: thing, Sealer: s,
		Desired:  s.SealMap(obj(t, `{"Password":"secret:14","Pattern":{"a":"secret:x"},"Environment":{"Variables":{"K":"secret:v"}}}`)),
		Observed: &resource.Observation{Params: obj(t, `{"Password":14,"Pattern":"{\"a\":\"x\"}","Environment":{"Variables":{"K":"w"}}}`)}}
	var got []string
	for _, f := range Compare(in).Fields {
		got = append(got, formatField(f))
	}
	want := []string{"Password match", "Environment.Variables.K differs", "Pattern match"}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
}

// S32: a rule that somebody edits in the console becomes an added item, and may still contain the template's secret.
func TestAnItemAddedBesideASecretIsSensitive(t *testing.T) {
	result := Compare(Input{Schema: role, Sealer: sealer(t),
		Desired:  obj(t, `{"ManagedPolicyArns":["secret:hunter2"]}`),
		Observed: &resource.Observation{Params: obj(t, `{"ManagedPolicyArns":["hunter2-copy"]}`)}})
	added := result.Fields[len(result.Fields)-1].Added
	if len(added) != 1 || !added[0].Sensitive() {
		t.Errorf("the added items are %v, want one sensitive item", added)
	}
}

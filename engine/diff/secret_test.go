package diff

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

func TestAValueFromASecretIsUnverified(t *testing.T) {
	schema := &resource.Schema{Params: []resource.Field{{Name: "Value", Type: resource.TString, Mode: resource.Mutable}}}
	sent := value.Map{"Value": value.Of("{{resolve:secretsmanager:token}}")}
	got := Compare(Input{Schema: schema, Desired: sent, Recorded: sent, Observed: &resource.Observation{Params: value.Map{"Value": value.Of("by hand")}}}).Fields
	if len(got) != 1 || got[0].Verdict != Unverified || strings.Contains(fmt.Sprint(got), "by hand") {
		t.Errorf("%v; want one unverified field that hides what was read", got)
	}
}

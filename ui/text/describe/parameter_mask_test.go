package describe

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func TestPrivateValuesAreMaskedInEveryForm(t *testing.T) {
	const key = "first line\nsecond line"
	template := plan.TemplateRef{
		Parameters: value.Map{"Key": value.Of(key), "Stage": value.Of("prod"), "Count": value.Of(1), "Team": value.Of("payments")},
		Origins: map[string]plan.Origin{
			"Key": plan.FromEnvironment, "Stage": plan.FromLastDeploy, "Count": plan.FromLastDeploy, "Team": plan.FromProject,
		},
	}
	encoded := func(text string) value.Value { return value.Of(base64.StdEncoding.EncodeToString([]byte(text))) }
	beforeGap := func(text string) value.Value {
		return value.OfParts(value.Part{Text: text}, value.Part{Waits: []string{"Db"}})
	}
	mask := newParameterMask(plan.Bundle{{Plan: &plan.Plan{Template: template}}})
	for name, c := range map[string]struct{ in, want value.Value }{
		"in JSON":             {value.Of(`{"key":"first line\nsecond line"}`), value.Of(`{"key":"‹Key›"}`)},
		"in user data":        {encoded("login " + key), encoded("login ‹Key›")},
		"in an unknown value": {beforeGap(key + "@"), beforeGap("‹Key›@")},
		"as a short word":     {value.Of("products-prod"), value.Of("products-‹Stage›")},
		"public or trivial":   {value.Of("payments 1"), value.Of("payments 1")},
	} {
		if got, want := mask.value(c.in).Parts()[0].Text, c.want.Parts()[0].Text; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

// A value that is added to diff.Field must be added to the mask, or a comment would publish it.
func TestEveryValueOfAFieldIsMasked(t *testing.T) {
	key := value.Of("swordfish")
	var field diff.Field
	members := reflect.ValueOf(&field).Elem()
	for i := range members.NumField() {
		if members.Field(i).Type() == reflect.TypeOf(key) {
			members.Field(i).Set(reflect.ValueOf(key))
		}
	}
	mask := newParameterMask(plan.Bundle{{Plan: &plan.Plan{Template: plan.TemplateRef{FormerPrivate: value.Map{"Key": key}}}}})
	if masked := fmt.Sprintf("%+v", mask.field(field)); strings.Contains(masked, "swordfish") {
		t.Errorf("the field still has the value: %s", masked)
	}
}

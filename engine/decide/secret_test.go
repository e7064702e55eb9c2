package decide

import (
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// S32: no new identifier takes a secret.
func TestSecretNames(t *testing.T) {
	secret := func(text string) value.Value { return value.Of(text).AsSensitive() }
	hidden := desired("Name", secret("orders"))
	policy := fakes.Class("Test::Policy", resource.Named, resource.TagList, "Name", func(s *resource.Schema) {
		s.Key, s.Params = []string{"Name", "Users"}, append(s.Params, resource.Field{Name: "Users", Type: resource.TList, Mode: resource.Mutable,
			Elem: &resource.Field{Type: resource.TString}})
	})
	onAnn := func(s *Subject) { s.Record.Key["Users"], s.Look.Obs.Params["Users"] = "ann", value.Of([]string{"ann"}) }
	triedSecret := func(s *Subject) { s.Record.Params["Name"] = s.Sealer.Seal(secret("orders")) }
	task := fakes.Class("Test::Task", resource.Named, resource.TagList, "Name", func(s *resource.Schema) { s.InARN = "Shape" })
	inFamily := func(s *Subject) { s.Record.Params["Shape"] = s.Sealer.Seal(secret("round")) }
	for name, tt := range map[string]struct {
		of   Subject
		want action.Kind
	}{
		"a create":               {wanted(named, hidden), action.Blocked},
		"a name known later":     {wanted(named, desired("Name", value.Wait("Other").AsSensitive())), action.Blocked},
		"a replacement":          {recorded(named, desired("Name", secret("other"))), action.Blocked},
		"a secret member":        {recorded(policy, onAnn, desired("Users", value.ListOf(value.Of("ann"), secret("bob")))), action.Blocked},
		"a plain member":         {recorded(policy, onAnn, desired("Users", value.ListOf(secret("ann"), value.Of("bob")))), action.Update},
		"another property":       {wanted(named, desired("Label", secret("x"))), action.Create},
		"an update":              {recorded(named, hidden, desired("Size", 4)), action.Update},
		"a new part of an ARN":   {recorded(task, inFamily, desired("Shape", secret("square"))), action.Blocked},
		"a deployed part of one": {recorded(task, inFamily, desired("Shape", secret("round")), desired("Name", "next")), action.Replace},
		"a take-over":            {wanted(named, hidden, there(owner()), adopt("")), action.Adopt},
		"an older version's try": {recorded(named, hidden, judged(verdict.NotCreated), triedSecret), action.Create},
		"a try under a new name": {recorded(named, desired("Name", secret("other")), judged(verdict.NotCreated), triedSecret), action.Blocked},
	} {
		it := Decide(&tt.of)
		if it.Action != tt.want || it.Why.Has(words.SecretName) != (tt.want == action.Blocked) {
			t.Errorf("%s: %s, %s", name, it.Action, it.Detail)
		}
	}
}

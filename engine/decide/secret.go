package decide

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// blockSecretName keeps a secret out of a new identifier, which is stored and shown in clear (S32).
func (s Subject) blockSecretName(it *plan.Item) {
	if !s.Wanted || s.Undo != nil || !it.CanRun() {
		return
	}
	schema := s.Provider.Schema()
	for i := range schema.Params {
		if f := &schema.Params[i]; schema.Exposes(f, s.Desired[f.Name]) && s.givesName(it, f) {
			*it = s.newItem() // nothing is replaced or lost now
			it.Finding = s.Finding
			it.Block(verdict.Unsupported, words.SecretName.With(f.Name))
			return
		}
	}
}

// givesName reports whether the item puts a param's secret into an identifier.
func (s Subject) givesName(it *plan.Item, f *resource.Field) bool {
	name := s.Desired[f.Name]
	switch it.Action {
	case action.Create: // an older version's unfinished create must still end
		return s.Finding == nil || !value.Equal(s.Sealer.Seal(name), state.SentParams(s.Record)[f.Name])
	case action.Update: // a key grows with its members, such as a policy's users (S43)
		members := strings.Fields(s.Record.Key[f.Name])
		return slices.ContainsFunc(name.Items(), func(v value.Value) bool {
			return v.HasSecret() && v.IsScalar() && !slices.Contains(members, v.Reveal())
		})
	}
	return it.Action == action.Replace
}

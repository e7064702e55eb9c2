package decide

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A CDK app copies PAYMENT_API_KEY from its environment into a function's variables. A job that lacks the variable writes an
// empty string there, and its deploy would replace the live key. Reclaim stores no secret, so no rollback could restore it.

// emptyTexts are what a shell, JavaScript and Python make of a variable that is not set.
var emptyTexts = []string{"", "undefined", "None"}

// requireConsentToEmpty makes a deploy need --allow-data-loss to empty a secret, or a variable that is named like one.
func (s *Subject) requireConsentToEmpty(it *plan.Item) {
	writes := it.Action == action.Update || it.Action == action.Replace
	if !writes || s.Record == nil || !s.deploysNewTemplate() {
		return
	}
	emptied := s.emptiedSecrets("", "", value.OfMap(s.Record.Params), value.OfMap(s.Desired))
	if len(emptied) > 0 {
		it.Need(plan.ApprovalDataLoss)
		it.Lose(append(it.Lost, words.LosesByUpdate.With(words.LosesHidden.With(plan.JoinPaths(emptied))))...)
		it.Also(words.EmptiesHidden.With())
	}
}

// emptiedSecrets returns the paths at which a value empties a secret of the deployed one. name is what the app calls the value.
func (s *Subject) emptiedSecrets(path value.Path, name string, deployed, desired value.Value) (emptied []value.Path) {
	if s.isEmptyText(desired) {
		isVariable := strings.Contains(string(path), "Environment")
		isNamedLikeSecret := isVariable && command.SuggestsSecret(name) && deployed.IsScalar()
		if (isNamedLikeSecret || deployed.HasSecret()) && !s.isEmptyText(deployed) {
			return []value.Path{path}
		}
		return nil
	}
	for i, item := range desired.Items() {
		emptied = append(emptied, s.emptiedSecrets(path.At(i), "", deployedItem(deployed.Items(), item, i), item)...)
	}
	for _, key := range desired.Fields().Keys() {
		called := key
		if key == "Value" && desired.Get("Name").IsScalar() { // a container's variable
			called = desired.Get("Name").Reveal()
		}
		emptied = append(emptied, s.emptiedSecrets(path.Child(key), called, deployed.Get(key), desired.Get(key))...)
	}
	return emptied
}

// isEmptyText reports whether a value is one of the emptyTexts, or the hash of one.
func (s *Subject) isEmptyText(v value.Value) bool {
	if v.Kind() == value.Hash {
		return slices.ContainsFunc(emptyTexts, func(text string) bool { return value.Equal(v, s.Sealer.Seal(value.Of(text).AsSensitive())) })
	}
	return v.Kind() == value.String && slices.Contains(emptyTexts, v.Reveal())
}

// deployedItem returns the deployed item that has the Name of a list's item, or its position if it has no name.
func deployedItem(deployed []value.Value, item value.Value, position int) value.Value {
	if name := item.Get("Name"); name.IsScalar() {
		position = slices.IndexFunc(deployed, func(old value.Value) bool { return value.Equal(old.Get("Name"), name) })
	}
	if position < 0 || position >= len(deployed) {
		return value.Value{}
	}
	return deployed[position]
}

package assembly

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// missingFor returns an error for each missing lookup that may have affected one of the stacks.
func (a *Assembly) missingFor(stacks []*Stack) (errs []error) {
	for _, l := range a.Missing {
		if slices.ContainsFunc(stacks, l.mayAffect) {
			errs = append(errs, l.refusal())
		}
	}
	return errs
}

// CheckLookups refuses a stack if a lookup is missing for the account that it is deployed to. Assembly.Check cannot do this for
// a stack that leaves its account to the caller.
func (s *Stack) CheckLookups(account string) error {
	for _, l := range s.Assembly.Missing {
		if l.Props.Account == account {
			return &RefusedError{[]error{l.refusal()}}
		}
	}
	return nil
}

// refusal says that the lookup's result is missing, and how to get the result.
func (l Lookup) refusal() error {
	hint := words.HintLookUpWithCDK
	if l.isSupported() {
		hint = words.HintLookUpWithPlan(command.Flags{}.Line(command.Plan))
	}
	return words.AssemblyMissing.With(l.Key, cmp.Or(l.hint, hint))
}

// mayAffect reports whether a stack may have been synthesized with the lookup's dummy value (S52). Any stack in the lookup's
// account may have requested it, and the app can pass the value to a stack in another account. If the manifest does not say
// enough to rule that out, every stack is affected.
func (l Lookup) mayAffect(s *Stack) bool {
	dummies := stringsIn(l.Props.DummyValue)
	isUndescribed := l.Props.Account == "" || len(dummies) == 0
	return isUndescribed || l.Props.Account == s.Account || s.mayContain(dummies)
}

// mayContain reports whether one of the strings occurs in the stack's templates, parameters or tags. It is true if a
// template cannot be read.
func (s *Stack) mayContain(wanted []string) bool {
	occursIn := func(text string) bool {
		return slices.ContainsFunc(wanted, func(w string) bool { return strings.Contains(text, w) })
	}
	texts := slices.Concat(slices.Collect(maps.Values(s.Parameters)), slices.Collect(maps.Values(s.Tags)))
	for _, file := range s.TemplateFiles() {
		var template any
		content, err := fileutil.ReadAtMost(file, maxFileSize)
		if err != nil || json.Unmarshal(content, &template) != nil {
			return true
		}
		texts = append(texts, string(content)) // It includes the keys, but its values are escaped.
		texts = append(texts, stringsIn(template)...)
	}
	return slices.ContainsFunc(texts, occursIn)
}

// stringsIn returns the non-empty strings in a JSON value, without the keys of objects.
func stringsIn(v any) (found []string) {
	switch v := v.(type) {
	case string:
		if v != "" {
			found = append(found, v)
		}
	case []any:
		for _, item := range v {
			found = append(found, stringsIn(item)...)
		}
	case map[string]any:
		for _, member := range v {
			found = append(found, stringsIn(member)...)
		}
	}
	return found
}

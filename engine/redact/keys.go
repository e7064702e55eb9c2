package redact

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A keyFinder finds the words of a plan's values that belong to a CDK app's keys. Its mask must know the new template,
// but not yet the deployed template, which can have a former key that no environment has any more.
type keyFinder struct {
	mask     *Mask
	withheld vocabulary // the words of the texts from which the new template withheld something

	current  []string // the words of the new template's keys
	replaced []string // the words of the strings that those keys replace
}

func findKeys(m *Mask, p *plan.Plan, withheld []string) (current, replaced []string) {
	if len(withheld) == 0 {
		return nil, nil
	}
	k := &keyFinder{mask: m}
	k.withheld.add(withheld...)
	for _, output := range p.Outputs {
		k.addKeys(k.hiddenWords(nil, output.Value))
	}
	for i := range p.Items {
		it := &p.Items[i]
		k.addKeys(k.hiddenWords(nil, value.OfMap(it.Desired)))
		for _, fields := range lists.GroupBy(it.Fields, func(f diff.Field) string { return f.Path.Top() }) {
			k.addProperty(fields)
		}
	}
	return k.current, k.replaced
}

// addKeys notes and returns those of some hidden words that the new template withheld.
func (k *keyFinder) addKeys(hidden []string) []string {
	keys := lists.Filter(hidden, k.withheld.contains)
	k.current = append(k.current, keys...)
	return keys
}

// addProperty treats every string that leaves a property as replaced, if the property gains a key. The two strings
// need not be in one field: a list item with a new key can be compared as one removal and one addition.
func (k *keyFinder) addProperty(fields []diff.Field) {
	var desired, observed, recorded []string
	for _, f := range fields {
		at := placeOf(f.Path)
		desired = append(desired, k.hiddenWords(at, f.Desired)...)
		observed = append(observed, k.hiddenWords(at, f.Observed)...)
		recorded = append(recorded, k.hiddenWords(at, f.Recorded)...)
	}
	keys := k.addKeys(desired)
	for _, former := range [][]string{observed, recorded} {
		if len(except(keys, former)) > 0 {
			k.replaced = append(k.replaced, except(former, desired)...)
		}
	}
}

// hiddenWords returns the words because of which the rule hides strings of a value.
func (k *keyFinder) hiddenWords(at place, v value.Value) (hidden []string) {
	h := hider{mask: k.mask}
	h.value(at, v)
	for _, text := range h.hidden {
		hidden = slices.AppendSeq(hidden, wordsOf(text))
	}
	return slices.DeleteFunc(hidden, k.mask.public.contains)
}

func except(all, unwanted []string) []string {
	return lists.Filter(all, func(word string) bool { return !slices.Contains(unwanted, word) })
}

package plan

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A Bundle has the plans of an app's stacks, in the order of their runs.
type Bundle []Entry

// Entry is one stack of a Bundle.
type Entry struct {
	Path string `json:"path"` // identifies the stack in flags and headings
	Plan *Plan  `json:"plan"`
	// After lists the paths of the stacks whose runs must finish first. Nil means all preceding entries. The fingerprint
	// omits After, because an older Reclaim version that ignores it runs the stacks one at a time, which is always safe.
	After []string `json:"after,omitzero"`
}

// Qualified returns STACK:ID, the form in which flags identify a resource when there are several stacks.
func Qualified(stack, id string) string { return stack + ":" + id }

func allQualified(stack string, ids []string) (qualified []string) {
	for _, id := range ids {
		qualified = append(qualified, Qualified(stack, id))
	}
	return qualified
}

// Qualify returns id prefixed with the entry's stack path, or id alone if the bundle has only one stack.
func (b Bundle) Qualify(e Entry, id string) string {
	if len(b) == 1 {
		return id
	}
	return Qualified(e.Path, id)
}

// Merged combines the items of all stacks into one plan, with IDs of the form STACK:ID. The result is for counting
// items and asking for approvals, and cannot be run. Its Stack is the first stack that is not local.
func (b Bundle) Merged() *Plan {
	if len(b) == 1 {
		return b[0].Plan
	}
	all := &Plan{}
	if slices.ContainsFunc(b, func(e Entry) bool { return e.Plan.whole != nil }) {
		all.whole = Bundle(lists.Map(b, func(e Entry) Entry { return Entry{Path: e.Path, Plan: e.Plan.unfiltered()} })).Merged()
	}
	for _, e := range b {
		all.Verb = e.Plan.Verb
		if all.Stack.Name == "" || all.Stack.Scope.IsLocal() {
			all.Stack = e.Plan.Stack
		}
		all.Guards = append(all.Guards, e.Plan.Guards...)
		all.Watch.Owed = cmp.Or(all.Watch.Owed, e.Plan.Watch.Owed)
		table := e.Plan.unfiltered().Names()
		qualify := func(id string) string { return Qualified(e.Path, id) }
		for _, it := range e.Plan.Items {
			it.Construct = "App/" + qualify(table.Typed(it.ID)) // so that flags accept the display name too
			it.ID = qualify(it.ID)
			it.DependsOn = allQualified(e.Path, it.DependsOn)
			it.After = allQualified(e.Path, it.After)
			it.DeletesFirst = slices.Clone(it.DeletesFirst)
			for i := range it.DeletesFirst {
				it.DeletesFirst[i].ID = qualify(it.DeletesFirst[i].ID)
			}
			it.Succeeds = lists.Map(it.Succeeds, func(old record.Ref) record.Ref { return record.Ref{ID: qualify(old.ID), Gen: old.Gen} })
			if it.Group != "" {
				it.Group = qualify(it.Group)
			}
			if it.IsPart() {
				it.Serves = qualify(it.Serves)
			}
			all.Items = append(all.Items, it)
		}
	}
	return all
}

// Fingerprint returns a hash of the plans, their stack paths and their order.
func (b Bundle) Fingerprint() string {
	h := sha256.New()
	for _, e := range b {
		fmt.Fprintf(h, "%q %s\n", e.Path, e.Plan.Fingerprint)
	}
	return fmt.Sprintf("%x", h.Sum(nil))
}

// bundleFile is the JSON form of a Bundle. It starts with the same members as a plan, so that a Reclaim version without
// bundles reports an unsupported format version.
type bundleFile[E any] struct {
	Schema      int    `json:"schema"`
	Fingerprint string `json:"fingerprint"`
	Stacks      []E    `json:"stacks"`
}

// EncodeBundle writes a bundle as JSON.
func EncodeBundle(b Bundle) ([]byte, error) {
	text, err := json.Marshal(bundleFile[Entry]{FormatVersion, b.Fingerprint(), b})
	if err != nil {
		return nil, fmt.Errorf("encode plan: %w", err)
	}
	return append(text, '\n'), nil
}

// DecodeBundle reads what EncodeBundle wrote, with the checks of Decode.
func DecodeBundle(text []byte) (Bundle, error) {
	var file bundleFile[struct {
		Path  string          `json:"path"`
		Plan  json.RawMessage `json:"plan"`
		After []string        `json:"after"`
	}]
	if err := json.Unmarshal(template.AsUTF8(text), &file); err != nil || len(file.Stacks) == 0 {
		return nil, words.NotAPlan.With()
	}
	if file.Schema > FormatVersion {
		return nil, words.PlanVersion.With(file.Schema, FormatVersion)
	}
	var b Bundle
	for _, e := range file.Stacks {
		p, err := Decode(e.Plan)
		if err != nil {
			return nil, err
		}
		b = append(b, Entry{Path: e.Path, Plan: p, After: e.After})
	}
	if b.Fingerprint() != file.Fingerprint {
		return nil, words.PlanDamaged.With(words.Short(file.Fingerprint))
	}
	return b, nil
}

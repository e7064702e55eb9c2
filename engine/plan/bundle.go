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
	Path string `json:"path"` // names the stack in flags and headings
	Plan *Plan  `json:"plan"`
	// After has the paths of the stacks whose runs must have ended first. Nil means all that come before it.
	// It is no part of the fingerprint, because a release that does not know it runs all stacks in turn, which is always right.
	After []string `json:"after,omitzero"`
}

// Qualified names something of one stack among several, as flags take it: STACK:ID.
func Qualified(stack, id string) string { return stack + ":" + id }

func allQualified(stack string, ids []string) (qualified []string) {
	for _, id := range ids {
		qualified = append(qualified, Qualified(stack, id))
	}
	return qualified
}

// Qualify is Qualified for an entry, unless that is the only one.
func (b Bundle) Qualify(e Entry, id string) string {
	if len(b) == 1 {
		return id
	}
	return Qualified(e.Path, id)
}

// Merged returns all items as one plan, with qualified IDs. It serves to count them and to ask for approvals, and cannot run.
// Its Stack is the first one in a cloud.
func (b Bundle) Merged() *Plan {
	if len(b) == 1 {
		return b[0].Plan
	}
	all := &Plan{}
	for _, e := range b {
		all.Verb = e.Plan.Verb
		if all.Stack.Name == "" || all.Stack.Scope.IsLocal() {
			all.Stack = e.Plan.Stack
		}
		all.Guards = append(all.Guards, e.Plan.Guards...)
		all.Watch.Owed = cmp.Or(all.Watch.Owed, e.Plan.Watch.Owed)
		table := e.Plan.Names()
		qualify := func(id string) string { return Qualified(e.Path, id) }
		for _, it := range e.Plan.Items {
			it.Construct = "App/" + qualify(table.Typed(it.ID)) // so its name, too, is one that flags take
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
			all.Items = append(all.Items, it)
		}
	}
	return all
}

// Fingerprint covers the plans, their paths and their order.
func (b Bundle) Fingerprint() string {
	h := sha256.New()
	for _, e := range b {
		fmt.Fprintf(h, "%q %s\n", e.Path, e.Plan.Fingerprint)
	}
	return fmt.Sprintf("%x", h.Sum(nil))
}

// bundleFile starts like a plan, so that a release without bundles names the version that it cannot read.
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

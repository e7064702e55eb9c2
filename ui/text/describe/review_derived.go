package describe

import (
	"slices"

	"reclaim/engine/support/lists"
)

// A derivation is one edit of a CDK app together with the changes that the CDK derives from it. The templates have
// those changes as edits of their own, so the plan does not list them as consequences.
type derivation struct {
	parts   []*Entry // the edited resource comes first
	name    string   // of the row; "" for that of the first part
	change  string
	renames []Rename
}

// derivations collects the derivations of a review. A resource is part of one at most.
type derivations struct {
	found []derivation
	parts map[*Entry]bool
}

func findDerivations(resources []*Entry) *derivations {
	d := &derivations{parts: map[*Entry]bool{}}
	stacks := lists.GroupBy(resources, func(e *Entry) *Stack { return e.Stack })
	for _, ofStack := range stacks {
		d.findOpenRenames(ofStack)
	}
	d.findAnsweredRenames(stacks)
	d.findIndexEdits(resources)
	return d
}

func (d *derivations) add(found derivation) {
	d.found = append(d.found, found)
	for _, e := range found.parts {
		d.parts[e] = true
	}
}

// mayTake reports whether a resource can become a part. A resource that is blocked or has a warning keeps its own row.
func (d *derivations) mayTake(e *Entry) bool {
	it := e.Item()
	return !d.parts[e] && it.CanRun() && it.Outlook == nil && !e.hasWarning()
}

// fold makes the row of a derivation. Like every fold, the row has the highest risk among its parts.
func (d derivation) fold() *Entry {
	lead := d.parts[0]
	row := newFold(OneEdit, "edit of "+lead.Key, slices.Clone(d.parts))
	row.Name = lead.Name
	row.Label = lead.Label
	row.Noun = lead.Noun
	if d.name != "" && d.name != lead.path() {
		row.Name = d.name
		row.Label = d.name
		row.Noun = constructNoun
	}
	row.Change = d.change
	row.edits = lead.edits
	row.Renames = d.renames
	for _, part := range d.parts {
		part.Causes = nil // The row is their cause.
	}
	return row
}

package note

import (
	"os"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps one project from overwriting another project's stack. For example, two repositories share a store,
// and each has a stack called api. A deploy of the second would delete the first one's resources. So each deploy
// records its repository and path, and checkSource marks a plan that "displaces" another source.

// checkSource records the plan's source, and marks the plan if the stack was deployed from a different project. last
// may be nil.
func checkSource(d *pass.Draft, p *plan.Plan, last *record.Run) {
	source := d.Request.Source
	p.Basis.Template = source.BesideStore
	p.Basis.Repository = source.Repository()
	hasOwner := last != nil && (last.Basis.Repository.Path != "" || last.Verb == record.VerbImport)
	known := hasOwner && source.Path != ""
	if !known || d.Request.Stored != nil || d.State.Empty() {
		return
	}
	was := last.Basis.Repository
	if !displaces(d, p, last) {
		switch {
		case slices.Contains(source.Names, was.Name):
			p.Basis.Repository.Name = was.Name
		case was.Name != "": // A deploy from an unpacked archive must not make the stack forget its repository.
			p.Basis.Repository = was
		}
		return
	}
	owner := last.Template
	if was.Name != "" {
		owner = words.InRepository.With(was.Path, was.Name).String()
	}
	p.Note(words.OtherTemplate.With(d.Stack.Name, owner))
	if !source.Accepted {
		p.Template.Displaces = owner
	}
}

// displaces reports whether a plan appears to come from a different project than the last deploy.
func displaces(d *pass.Draft, p *plan.Plan, last *record.Run) bool {
	source := d.Request.Source
	was := last.Basis.Repository
	bothNamed := was.Name != "" && len(source.Names) > 0
	neitherNamed := was.Name == "" && len(source.Names) == 0
	switch {
	case bothNamed && !slices.Contains(source.Names, was.Name):
		return true
	case sameFile(last.Template, p.Template.Path):
		return false
	case last.Verb == record.VerbImport: // The user's own template may differ from the imported one in path and content.
		return affectsMost(d, p, leavesStack)
	case was.Path != source.Path && (bothNamed || neitherNamed): // Paths in a git checkout and in a build artifact are not comparable.
		return affectsMost(d, p, leavesOrChanges)
	}
	// Without repository names, two projects can have the same path. A different file that removes most of the stack
	// therefore needs other evidence that it is the same project.
	return !bothNamed && affectsMost(d, p, leavesStack) && !source.IsCopyOf(last)
}

func leavesStack(it *plan.Item) bool { return it.Removal && it.MovesTo.ID == "" }

func leavesOrChanges(it *plan.Item) bool {
	return leavesStack(it) || (!it.Removal && it.Action != action.Noop)
}

// affectsMost reports whether most of the stack's recorded resources have an item for which affects is true.
func affectsMost(d *pass.Draft, p *plan.Plan, affects func(*plan.Item) bool) bool {
	affected := map[string]bool{}
	for _, it := range lists.Where(p.Items, affects) {
		olderVersion := it.Removal && d.InTemplate(it.ID)
		affected[it.ID] = affected[it.ID] || !olderVersion
	}
	return lists.Most(d.State.Records(), func(r *record.Record) bool { return affected[r.ID] })
}

// sameFile reports whether two paths refer to the same file, following links.
func sameFile(a, b string) bool {
	if a == b {
		return true
	}
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	return errX == nil && errY == nil && os.SameFile(x, y)
}

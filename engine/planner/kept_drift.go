package planner

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file adds to a plan the consequences of keeping outside changes (S66). For example,
// somebody has pointed a variable of the function Api at the queue Jobs, and the deploy keeps that value:
//   - If the template removes Jobs, its delete is blocked, because Api still uses it (blockDeletesOfKeptTargets).
//   - If the plan replaces Api, the value is lost, and the plan says so (explainKeptDrift).
//   - If the plan publishes a version of Api, the version copies the value, and the plan says so (notePublishedDrift).

// explainKeptDrift says which of an item's kept values a replacement loses, and which open access.
func explainKeptDrift(it *plan.Item, s *decide.Subject) {
	paths := it.KeptPaths()
	switch {
	case len(paths) == 0:
		return
	case it.Action == action.Replace:
		it.Also(words.KeptIsLost.With(plan.JoinPaths(paths)))
		it.Marks.LosesMembers = it.Marks.LosesMembers || !s.Provider.Schema().Revision
		for _, f := range lists.Where(it.Fields, (*diff.Field).MayBeKept) {
			f.LoseWithOld()
		}
		return
	case it.CanRun() && it.MayBeReplaced():
		it.Also(words.KeptMayBeLost.With(plan.JoinPaths(paths)))
	}
	var opening []value.Path
	for _, f := range lists.Where(it.Fields, (*diff.Field).MayBeKept) {
		f.OpensAccess = opensAccess(f, s)
		if f.OpensAccess {
			opening = append(opening, f.Path)
		}
	}
	if len(opening) > 0 {
		it.Also(words.KeptOpensAccess.With(plan.JoinPaths(opening)))
	}
}

// opensAccess reports whether a kept value opens access or drops a protection.
func opensAccess(kept *diff.Field, s *decide.Subject) bool {
	deployed := s.Record.Params
	live := diff.WithKeptDrift(deployed, []diff.Field{*kept})
	if kept.Kept == nil {
		live = withObserved(value.OfMap(deployed), "", kept).Fields()
	}
	changes := exposure.Compare(s.Provider.Schema().Exposure, exposure.Resource{ID: s.ID, Old: deployed, New: live})
	return slices.ContainsFunc(changes, exposure.Change.Opens)
}

// hideKeptVariables hashes the kept values that may be secrets, also those that a replacement loses (S32).
func (m *maker) hideKeptVariables() {
	for i := range m.plan.Items {
		for _, f := range lists.Where(m.plan.Items[i].Fields, func(f *diff.Field) bool { return f.MayBeSecret }) {
			f.ConcealRead(m.env.Sealer)
		}
	}
}

// notePublishedDrift lists the outside changes that a new publication, such as a function's version, copies.
func (m *maker) notePublishedDrift(publication *plan.Item) {
	if !createsObject(publication) {
		return
	}
	for _, id := range m.decisions.PartsBefore(publication.ID) {
		if paths := m.publishedDrift(publication, id); len(paths) > 0 {
			publication.Also(words.KeptIsPublished.With(id, plan.JoinPaths(paths)))
		}
	}
}

// publishedDrift returns the outside changes of one part that stay, and that a new publication copies.
func (m *maker) publishedDrift(publication *plan.Item, part string) (paths []value.Path) {
	source := m.items[part]
	if !source.KeepsDrift() {
		return nil
	}
	copies := m.schemaOf(publication.Type).Copies
	for _, f := range source.Fields {
		if (f.MayBeKept() || f.Outside) && copies.Includes(f.Path) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// A keptHolder is an item with a kept value.
type keptHolder struct {
	*plan.Item
	stack string // "" for the planned stack
}

// keptHolders returns the holders in the plans of other stacks. Only plans of this process have the values, because a
// saved plan hides them.
func keptHolders(own record.StackID, peers plan.Earlier) (holders []keptHolder) {
	for _, p := range lists.Filter(peers, func(p *plan.Plan) bool { return p.Stack != own && p.Stack.Scope == own.Scope }) {
		holders = append(holders, holdersAmong(p.Items, p.Stack.Name)...)
	}
	return holders
}

func holdersAmong(items []plan.Item, stack string) []keptHolder {
	holders := lists.Where(items, func(it *plan.Item) bool { return len(it.KeptDrift()) > 0 })
	return lists.Map(holders, func(it *plan.Item) keptHolder { return keptHolder{it, stack} })
}

// blockDeletesOfKeptTargets blocks the end of each object that a kept value refers to, in any stack of the command. No
// record has that dependency, because the template never had it.
//
// A superseded revision just stays, as when somebody has moved an alias back to it. A block would stop every release.
func (m *maker) blockDeletesOfKeptTargets() {
	holders := slices.Concat(holdersAmong(m.plan.Items, ""), keptHolders(m.stack, m.peers()))
	if len(holders) == 0 {
		return
	}
	schemas := state.SchemasOf(m.env.Cloud)
	endings := m.endingsOf(m.plan.Items)
	for _, e := range endings.All {
		it := endings.items[e.Record]
		at := slices.IndexFunc(holders, func(h keptHolder) bool { return h.referenceTo(e, schemas) != "" })
		if at < 0 {
			continue
		}
		path := holders[at].referenceTo(e, schemas)
		holder := holders[at].ID
		if holders[at].stack != "" {
			holder = plan.Qualified(holders[at].stack, holder)
		}
		undo := command.Shell(command.DriftUndo.Flag(), holder)
		if it.Removal && it.Superseded {
			it.Skip(words.KeptHoldsRevision.With(it.ID, holder, path, undo))
		} else {
			it.Block(verdict.StillUsed, words.KeptRefersToDeleted.With(holder, path, undo))
		}
	}
}

// referenceTo returns the path of a kept value with which somebody has pointed the holder at an object, or "".
func (h keptHolder) referenceTo(e state.Ending, schemas state.SchemaFunc) value.Path {
	schema, isKnown := schemas(h.Type)
	if !isKnown {
		return ""
	}
	for _, f := range h.KeptDrift() {
		if schema.Derived[f.Path.Top()] != nil { // A version has the hash of its function's code too.
			continue
		}
		live := f.Observed
		if f.Kept != nil { // Observed has only the hashes of variables that somebody added.
			live = f.Kept.Live
		}
		refersTo := func(v value.Value) bool { return e.IsReferredToAt(f.Path, v, schema, schemas) }
		// The number 3 means a version only in a property for versions, of a resource that belongs to the same function.
		isSibling := h.stack == "" && slices.ContainsFunc(e.Record.DependsOn, func(ref record.Ref) bool { return slices.Contains(h.DependsOn, ref.ID) })
		if isSibling && strings.Contains(string(f.Path), "Version") {
			refersTo = state.IdentifiersOf(e.Record).In
		}
		if refersTo(live) && !refersTo(f.Desired) {
			return f.Path
		}
	}
	return ""
}

// noteDrift stores the user's choices in a plan, and names the resources whose outside changes a deploy undoes.
func (m *maker) noteDrift() {
	p := m.plan
	p.Drift = plan.DriftChoices{Setting: cmp.Or(m.env.Drift, command.DriftKeep), DriftFlags: m.driftFlags.typed}
	if len(m.opts.Others) == 0 { // Every stack of an app gets every pattern.
		p.Note(m.driftFlags.idle...)
	}
	needsNote := func(it *plan.Item) bool { return it.Marks.StaysDeleted || it.IsSkippedRemoval() } // Unchanged items are not displayed.
	for _, it := range lists.Where(p.Items, needsNote) {
		p.Note(it.Why...)
	}
	if m.back != nil || m.opts.importing {
		return
	}
	undoing := lists.Where(p.Items, func(it *plan.Item) bool { return it.UndoesDrift() && !m.schemaOf(it.Type).Local })
	if len(p.Selected) > 0 {
		selected, _ := p.WithDependencies(p.Selected) // The caller reports unknown names.
		undoing = lists.Filter(undoing, func(it *plan.Item) bool { return selected[it.ID] })
	}
	if len(undoing) == 0 {
		return
	}
	p.Note(words.DriftIsUndone.With(plan.ListDrift(lists.Map(undoing, func(it *plan.Item) string { return it.ID }))))
}

package guard

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// HideKeptVariables hashes the kept values that may be secrets, also those that a replacement loses (S32).
func HideKeptVariables(d *pass.Draft) {
	for i := range d.Plan.Items {
		for _, f := range lists.Where(d.Plan.Items[i].Fields, func(f *diff.Field) bool { return f.MayBeSecret }) {
			f.ConcealRead(d.Env.Sealer)
		}
	}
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

// BlockDeletesOfKeptTargets blocks the end of each object that a kept value refers to, in any stack of the command. No
// record has that dependency, because the template never had it.
//
// A superseded revision just stays, as when somebody has moved an alias back to it. A block would stop every release.
func BlockDeletesOfKeptTargets(d *pass.Draft) {
	holders := slices.Concat(holdersAmong(d.Plan.Items, ""), keptHolders(d.Stack, d.Peers()))
	if len(holders) == 0 {
		return
	}
	schemas := state.SchemasOf(d.Env.Cloud)
	endings := endingsOf(d, d.Plan.Items)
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
			it.Skip(words.KeptStopsRevision.With(it.ID, holder, path, undo))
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

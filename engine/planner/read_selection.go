package planner

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// reading chooses the objects that a plan with --no-refresh or --only reads (S69). A plan without either flag has a nil
// reading, and reads every object.
//
//   - Every plan reads the removed resources, and those with an unfinished record.
//   - Every plan reads the edited resources, their dependents, and the resources that are about to get a new version. A
//     selected change may belong to one group with any of those, or need a name that one of them frees (S60, S61).
//   - With --only alone, the plan also reads the selected resources and their dependencies.
//   - A plan that ends an object is made again, and then reads every object (checkHasReadEnough).
type reading struct {
	selected map[string]bool // the IDs that are read even if they are not edited
}

// newReading returns nil for a plan that reads everything.
func newReading(g *template.Graph, o Options) *reading {
	if !o.NoRefresh && len(o.Selected) == 0 {
		return nil
	}
	r := &reading{selected: map[string]bool{}}
	if o.NoRefresh {
		return r
	}
	var add func(id string)
	add = func(id string) {
		if declared := g.Resource(id); declared != nil && !r.selected[id] {
			r.selected[id] = true
			policyNeeds, _ := g.PolicyNeeds(declared)
			for _, dependency := range slices.Concat(declared.DependsOn, policyNeeds) {
				add(dependency)
			}
		}
	}
	table := plan.TemplateNames(g)
	for _, name := range o.Selected {
		for _, id := range slices.Concat([]string{name}, table.Lookup(name), table.Under(name)) {
			add(id)
		}
	}
	return r
}

// checkHasReadEnough returns errMustReadAll if the selected part of a plan that has skipped reads deletes an object or
// closes a stream. Only a read of every resource shows whether somebody has pointed one at that object (S66).
// Superseded revisions do not count, because every release has some.
func (m *maker) checkHasReadEnough(ctx context.Context) error {
	if m.reading == nil {
		return nil
	}
	p := m.Plan
	endings, err := guard.ReadEndings(ctx, m.Unmoved, state.SchemasOf(m.Env.Cloud), p)
	if err != nil {
		return err
	}
	selected, _ := p.WithDependencies(p.Selected) // The caller reports unknown names.
	counts := func(e state.Ending) bool {
		it := endings.ItemEnding(e)
		return !it.Superseded && (len(p.Selected) == 0 || selected[it.ID])
	}
	if slices.ContainsFunc(endings.All, counts) {
		return errMustReadAll
	}
	return nil
}

// mustRead reports whether a resource needs a read. follows is set if one of its direct or indirect dependencies
// changes.
func (m *maker) mustRead(choice *reading, r *template.Resource, in decide.Input, follows bool) bool {
	mayChange := !in.Settled() || follows || in.Edited() || m.isAboutToBePublished(r)
	return choice.selected[r.ID] || mayChange || (m.Referenced[r.ID] && in.LacksOutputs())
}

// isAboutToBePublished reports whether the plan may publish a new version of a resource's code. The resource must then
// be read, or the version could publish an unnoticed hotfix.
func (m *maker) isAboutToBePublished(r *template.Resource) bool {
	if r.Schema.Witness.Name == "" {
		return false
	}
	return slices.ContainsFunc(m.Graph.Resources, func(version *template.Resource) bool {
		if !version.Schema.Captures || !slices.Contains(version.DependsOn, r.ID) {
			return false
		}
		recorded := m.State.Peek(version.ID)
		return recorded == nil || recorded.Uncertain() || m.State.IsProvisional(recorded) || len(m.Decisions.Differences(version.ID)) > 0
	})
}

// costsNoCall reports whether planning a resource needs no AWS call, so that skipping its read would save nothing.
func costsNoCall(r *template.Resource) bool { return r.Schema.Local || resource.IsCustom(r.Type) }

// skipsRead reports whether a reading plans a resource from its record, without reading AWS. choice may be nil.
func (m *maker) skipsRead(choice *reading, r *template.Resource, in decide.Input) bool {
	undoesDrift := m.DriftFlags.Modes[r.ID] == command.DriftUndo
	return choice != nil && !undoesDrift && !costsNoCall(r) && !m.mustRead(choice, r, in, m.followsChange(r))
}

// followsChange reports whether a direct or indirect dependency of a resource changes.
func (m *maker) followsChange(dependent *template.Resource) bool {
	return slices.ContainsFunc(dependent.DependsOn, func(id string) bool {
		_, changes := m.changing.Load(id)
		return changes
	})
}

// noteChange remembers that a resource or one of its dependencies changes, so that its dependents are read.
func (m *maker) noteChange(planned *template.Resource, it *plan.Item) {
	if it.Action != action.Noop || m.followsChange(planned) {
		m.changing.Store(planned.ID, true)
	}
}

// toleratesFailedRead reports whether a resource is planned from its record although its read has failed. That requires
// a denied read which --no-refresh would have skipped, in a deploy that keeps the resource's drift. Such a deploy would
// send nothing to the resource, whatever the read had shown (S69).
func (m *maker) toleratesFailedRead(r *template.Resource, in decide.Input, readErr error) bool {
	_, isWrongScope := errors.AsType[*resource.WrongScope](readErr)
	isDenied := readErr != nil && verdict.OfError(readErr) == verdict.Denied && !isWrongScope
	isDeploy := m.restoration == nil && !m.Request.Importing && !m.Request.Exporting
	keepsDrift := cmp.Or(m.DriftFlags.Modes[r.ID], m.Env.Drift).Keeps()
	return isDenied && isDeploy && keepsDrift && m.skipsRead(&reading{}, r, in)
}

// deniedItem plans a resource whose denied read is tolerated.
func (m *maker) deniedItem(in decide.Input, readErr error) plan.Item {
	it := m.unreadItem(in)
	it.Reason = verdict.Denied
	it.Explain(words.DeniedButUnedited.With(readErr))
	return it
}

// unreadItem plans a resource without a read.
func (m *maker) unreadItem(in decide.Input) plan.Item {
	it, s := in.Unread()
	m.publish(&it, s)
	return it
}

// likelyReads predicts from the records which resources the plan will read, so that they can be prefetched in parallel.
// A resource that it misses is read when it is planned.
func (m *maker) likelyReads(ctx context.Context) (likely []*template.Resource) {
	if m.reading == nil {
		return m.Graph.Resources
	}
	recorded := func(id, attribute string) (value.Value, bool) {
		return decide.RecordedAttribute(m.Env.Cloud, m.State.Current(id), attribute)
	}
	changing := map[string]bool{}
	for _, r := range m.Graph.Resources {
		follows := slices.ContainsFunc(r.DependsOn, func(id string) bool { return changing[id] })
		changing[r.ID] = follows
		if r.Schema.Local { // resolving it would read its files once more
			continue
		}
		in, err := m.input(ctx, r, recorded, nil)
		if err != nil { // the plan reports it
			continue
		}
		changing[r.ID] = follows || !in.Settled() || in.Edited()
		if m.mustRead(m.reading, r, in, follows) {
			likely = append(likely, r)
		}
	}
	return likely
}

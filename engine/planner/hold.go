package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides what a deploy holds back after a rollback (S24). For example, a release breaks the function Api, and
// the team rolls it back. The next merge only edits a topic, but its files still have the broken Api. The deploy updates
// the topic, and Api waits for an approval. Start at holdRolledBack.
//
// A changed value frees nothing, on purpose. An unrelated merge also makes new code, and generated names differ in every
// plan, so only git shows that the files lack the release.

// A Lineage relates the files of a plan to those of earlier deploys. Where git cannot tell, the answer is no.
type Lineage interface {
	// HasHad reports whether the files are those of a deploy, or have moved on from them.
	HasHad(ctx context.Context, deployed *record.Execution) bool
	// IsBetween reports whether the files have had one deploy, and are older than the commit of a later one.
	IsBetween(ctx context.Context, earlier, later *record.Execution) bool
	// HasReverted reports whether a later commit has restored every file that a release has edited.
	HasReverted(ctx context.Context, r *release.Reversal) bool
	// HasRevertedInputs is HasReverted for the stack's own template, code and settings.
	HasRevertedInputs(ctx context.Context, r *release.Reversal) bool
	// LacksRelease reports whether the stack's own files have no edit of some deploys that were rolled back.
	LacksRelease(ctx context.Context, r *release.Reversal, undone []record.Execution) bool
}

// holdRolledBack sets Plan.Holds in a plan of the user's files, and makes each held item need plan.GrantRedeploy. The
// items that depend on it then wait, as they do for any missing approval.
func (m *maker) holdRolledBack(ctx context.Context, p *plan.Plan) error {
	var holds []plan.Hold
	switch {
	case m.opts.Finishes != nil: // Only the unfinished command had the checkout.
		holds = lists.Filter(m.opts.Finishes.Plan.Holds, func(h plan.Hold) bool { return h.Release != "" })
	case m.opts.Lineage != nil:
		var err error
		holds, err = m.holdsOfRollbacks(ctx, p)
		if err != nil {
			return fmt.Errorf("read the rollbacks of %s: %w", m.stack, err)
		}
	default:
		return nil
	}
	for _, h := range m.opts.HeldElsewhere {
		h.IDs = idsWhere(p, (*plan.Item).CanRun)
		holds = append(holds, h)
	}
	p.Holds = append(holds, m.holdsByHand(p)...)
	for _, h := range p.Holds {
		held := lists.Where(p.Items, func(it *plan.Item) bool { return it.CanRun() && slices.Contains(h.IDs, it.ID) })
		for _, it := range held {
			it.Need(plan.GrantRedeploy)
		}
		if len(held) > 0 && !slices.Contains(p.Notes, h.Message().String()) {
			p.Note(h.Message())
		}
		if h.IsReverted {
			p.Note(words.HoldEnds.With(h.Name()))
		}
	}
	return nil
}

// A rejection is a release.Rejection with the logical IDs that its rollback has restored, and has not reached.
type rejection struct {
	*release.Rejection
	restored, left []string
	undone         []record.Execution // the runs of Rejection.Undone
}

// holdsOfRollbacks returns a hold for each rollback that stands. A hold that has ended still applies to the commits
// before its end, because a pipeline may repeat the job of the bad release after that of its revert.
func (m *maker) holdsOfRollbacks(ctx context.Context, p *plan.Plan) (holds []plan.Hold, _ error) {
	rejections, err := m.readRejections(ctx, p)
	if err != nil {
		return nil, err
	}
	for _, r := range rejections {
		held, err := m.heldBy(ctx, p, r)
		if err != nil {
			return nil, err
		}
		stands := r.EndedBy == nil && (r.Rejected.Stack == m.stack || len(held) > 0)
		isOldJob := r.EndedBy != nil && len(held) > 0 && m.opts.Lineage.IsBetween(ctx, r.Rejected, r.EndedBy)
		if !stands && !isOldJob {
			continue
		}
		h := r.Hold()
		h.IDs = held
		h.IsReverted = len(held) == 0 && m.showsNoRelease(p, r) && m.opts.Lineage.HasHad(ctx, r.Rejected)
		holds = append(holds, h)
	}
	return holds, nil
}

// heldBy returns the logical IDs of the items that a rollback holds. Files that lack the release may edit what the rollback
// has restored, as with other merges' code or a hotfix.
func (m *maker) heldBy(ctx context.Context, p *plan.Plan, r rejection) ([]string, error) {
	suspects := lists.Where(p.Items, func(it *plan.Item) bool { return m.bringsBack(it, r) })
	held := lists.Unique(lists.Map(suspects, func(it *plan.Item) string { return it.ID }))
	if len(held) == 0 || r.Span == nil || !m.opts.Lineage.LacksRelease(ctx, r.Span, r.undone) {
		return held, nil
	}
	plans, err := readUndonePlans(ctx, m.env.Store, r.undone)
	if err != nil {
		return nil, err
	}
	wasUndone := func(it *plan.Item) bool {
		return plans.haveItem(it.ID, func(_ *plan.Plan, undone *plan.Item) bool { return m.repeats(it, undone) })
	}
	if slices.ContainsFunc(suspects, wasUndone) { // Git does not see an outdated build, or a value from the environment.
		return held, nil
	}
	// A hotfix's commit may already have had the edits that its deploy left out, and that the release then sent.
	return lists.Filter(held, r.Span.To.MayHaveLeftOut), nil
}

// repeats reports whether an item creates or removes a resource as an earlier item did, or sends one of its edited values.
func (m *maker) repeats(it, earlier *plan.Item) bool {
	switch {
	case m.schemaOf(it.Type).Revision: // Every release creates and removes those.
		return false
	case it.Removal || earlier.Removal:
		return it.Removal == earlier.Removal
	case it.Action == action.Create || earlier.Action == action.Create:
		return it.Action == earlier.Action
	}
	isEdit := func(f diff.Field) bool { return f.Edited && f.Changes() }
	released := lists.Filter(earlier.Fields, isEdit)
	return slices.ContainsFunc(lists.Filter(it.Fields, isEdit), func(f diff.Field) bool {
		sent := m.env.Sealer.Seal(f.Desired)
		return slices.ContainsFunc(released, func(e diff.Field) bool { return e.Path == f.Path && value.Equal(e.Desired, sent) })
	})
}

// readRejections reads the rollbacks of the stack, and of the stacks from which the plan moves a resource.
func (m *maker) readRejections(ctx context.Context, p *plan.Plan) (rejections []rejection, _ error) {
	stacks := []record.StackID{m.stack}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return it.MovedFrom.Stack != "" }) {
		stacks = append(stacks, record.StackID{Name: it.MovedFrom.Stack, Scope: m.stack.Scope})
	}
	err := m.unmoved.Read(ctx, func(v record.View) error {
		for _, stack := range lists.Unique(stacks) {
			runs, err := v.Executions(stack)
			if err != nil {
				return err
			}
			found, err := release.Rejections(v, runs)
			if err != nil {
				return err
			}
			for _, r := range found {
				restored, left, err := r.Changes(v)
				if err != nil {
					return err
				}
				undone := lists.Filter(runs, func(run record.Execution) bool { return slices.Contains(r.Undone, run.ID) })
				rejections = append(rejections, rejection{r, restored, left, undone})
			}
		}
		return nil
	})
	return rejections, err
}

// bringsBack reports whether an item may put back something that a rollback has taken out of service.
func (m *maker) bringsBack(it *plan.Item, r rejection) bool {
	switch {
	case !it.CanRun():
		return false
	case it.Removal:
		isCleanUp := m.inTemplate(it.ID) || m.schemaOf(it.Type).Revision || it.DropsOnlyRecord() || r.hasMade(m.state.Generation(it.Ref()))
		return !isCleanUp && it.MovesTo.ID == "" && m.wasRestored(it, r)
	case createsObject(it) && slices.ContainsFunc(m.decisions.PartsOf(it.ID), func(id string) bool { return m.isLeftRoute(id, r) }):
		return true
	}
	return m.wasRestored(it, r) && m.sendsEdit(it)
}

// wasRestored reports whether the rollback has taken back an item's resource, perhaps under a former logical ID.
func (m *maker) wasRestored(it *plan.Item, r rejection) bool {
	addresses := []record.Address{m.address(it.ID), it.MovedFrom}
	if current := m.state.Peek(it.ID); current != nil {
		addresses = append(addresses, lists.Map(current.MovedFrom, func(d record.Departure) record.Address { return d.From })...)
	}
	return slices.ContainsFunc(addresses, func(a record.Address) bool {
		return a.Stack == r.Rejected.Stack.Name && slices.Contains(r.restored, a.ID)
	})
}

// sendsEdit is false for an update that only writes the record, only undoes drift, or only finishes the write of a rollback
// that was cut off. A rename is an edit even without a call, as for a type that has no tags.
func (m *maker) sendsEdit(it *plan.Item) bool {
	s := m.subjects[it.Ref()]
	if it.Action != action.Update || s == nil {
		return true
	}
	moves := s.Record.MovedFrom
	isRename := it.MovedFrom.ID != "" && len(moves) > 0 && !moves[len(moves)-1].Back
	if isRename && !m.schemaOf(it.Type).Revision {
		return true
	}
	if s.Record.Status == record.Updating && value.Equal(value.OfMap(s.Record.Pending), value.OfMap(m.env.Sealer.SealMap(s.Desired))) {
		return false
	}
	changed := lists.Filter(it.Fields, diff.Field.Changes)
	if len(changed) == 0 {
		return len(it.Calls) > 0
	}
	return slices.ContainsFunc(changed, func(f diff.Field) bool { return f.Edited || !it.Undoes(f) })
}

// hasMade reports whether the rejected release has created a record's object. The record may be nil.
func (r rejection) hasMade(made *record.Record) bool {
	return made != nil && made.Made() != nil && slices.Contains(r.Undone, made.Made().Maker())
}

// isLeftRoute reports whether a resource of the template is a route that the release has added, and that its rollback has
// not deleted. The API's next deployment would serve it again.
func (m *maker) isLeftRoute(id string, r rejection) bool {
	route := m.state.Peek(id)
	if !r.hasMade(route) || !slices.Contains(r.left, id) {
		return false
	}
	return slices.ContainsFunc(m.graph.Resources, func(deployment *template.Resource) bool { return deployment.Schema.Copies.Route == route.Type })
}

// showsNoRelease reports whether a plan that holds nothing proves that its files lack the release. A blocked resource may
// hide an edit, as may one that moves to another stack. An unchanged one may still have the values that an unfinished
// rollback was to restore.
func (m *maker) showsNoRelease(p *plan.Plan, r rejection) bool {
	mayHaveRelease := func(it *plan.Item) bool {
		switch {
		case it.Removal:
			return it.MovesTo.ID != "" && m.wasRestored(it, r)
		case it.Action == action.Blocked:
			return m.wasRestored(it, r)
		}
		isUnreached := r.Unfinished() != nil && slices.Contains(r.left, it.ID) && it.Action == action.Noop
		return isUnreached || m.isLeftRoute(it.ID, r)
	}
	return len(p.Selected) == 0 && !p.Any(mayHaveRelease)
}

// idsWhere returns the logical IDs of the items that match.
func idsWhere(p *plan.Plan, match func(*plan.Item) bool) []string {
	return lists.Unique(lists.Map(lists.Where(p.Items, match), func(it *plan.Item) string { return it.ID }))
}

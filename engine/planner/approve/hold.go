package approve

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
	"reclaim/engine/planner/pass"
	"reclaim/engine/planner/past"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides what a deploy holds back after a rollback (S24). For example, a release breaks the function Api, and
// the team rolls it back. The next merge only edits a topic, but its files still have the broken Api. The deploy updates
// the topic, and Api waits for an approval. Start at HoldRolledBack.
//
// A changed value frees nothing, on purpose. An unrelated merge also makes new code, and generated names differ in every
// plan, so only git shows that the files lack the release.

// HoldRolledBack sets Plan.Holds in a plan of the user's files, and makes each held item need plan.GrantRedeploy. The
// items that depend on it then wait, as they do for any missing approval.
func HoldRolledBack(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	var holds []plan.Hold
	switch {
	case d.Request.Finishes != nil: // Only the unfinished command had the checkout.
		holds = lists.Filter(d.Request.Finishes.Plan.Holds, func(h plan.Hold) bool { return h.Release != "" })
	case d.Request.Stored != nil && len(d.Request.Stored.Holds) > 0:
		holds = d.Request.Stored.Holds
	case d.Request.Lineage != nil:
		var err error
		holds, err = holdsOfRollbacks(ctx, d, p)
		if err != nil {
			return fmt.Errorf("read the rollbacks of %s: %w", d.Stack, err)
		}
	default:
		return nil
	}
	for _, h := range d.Request.HeldElsewhere {
		h.IDs = idsWhere(p, (*plan.Item).CanRun)
		holds = append(holds, h)
	}
	p.Holds = append(holds, holdsByHand(d, p)...)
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

// A takenBack is a release.Rejection with the logical IDs that its rollback has restored, and has not reached.
type takenBack struct {
	*release.Rejection
	restored, left []string
	undone         []record.Run // the runs of Rejection.Undone
}

// holdsOfRollbacks returns a hold for each rollback that stands. A hold that has ended still applies to the commits
// before its end, because a pipeline may repeat the job of the bad release after that of its revert.
func holdsOfRollbacks(ctx context.Context, d *pass.Draft, p *plan.Plan) (holds []plan.Hold, _ error) {
	rejections, err := readRejections(ctx, d, p)
	if err != nil {
		return nil, err
	}
	for _, r := range rejections {
		held, err := heldBy(ctx, d, p, r)
		if err != nil {
			return nil, err
		}
		stands := r.EndedBy == nil && (r.Rejected.Stack == d.Stack || len(held) > 0)
		isOldJob := r.EndedBy != nil && len(held) > 0 && d.Request.Lineage.IsBetween(ctx, r.Rejected, r.EndedBy)
		if !stands && !isOldJob {
			continue
		}
		h := r.Hold()
		h.IDs = held
		h.IsReverted = len(held) == 0 && showsNoRelease(d, p, r) && d.Request.Lineage.Supersedes(ctx, r.Rejected)
		h.IsBypassed = d.Request.Lineage.BranchesOffBefore(ctx, r.Rejected)
		holds = append(holds, h)
	}
	return holds, nil
}

// heldBy returns the logical IDs of the items that a rollback holds. Files that lack the release may edit what the rollback
// has restored, as with other merges' code or a hotfix.
func heldBy(ctx context.Context, d *pass.Draft, p *plan.Plan, r takenBack) ([]string, error) {
	suspects := lists.Where(p.Items, func(it *plan.Item) bool { return bringsBack(d, it, r) })
	creates := lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Create })
	if len(suspects)+len(creates) == 0 {
		return nil, nil
	}
	plans, err := past.Read(ctx, d.Env.Store, r.undone)
	if err != nil {
		return nil, err
	}
	renamed := lists.Filter(creates, func(it *plan.Item) bool { return mayBeRenamed(d, it, r, plans) })
	held := idsWhere(p, func(it *plan.Item) bool { return slices.Contains(suspects, it) || slices.Contains(renamed, it) })
	if len(held) == 0 || r.Span == nil || !d.Request.Lineage.LacksRelease(ctx, r.Span, r.undone) {
		return held, nil
	}
	wasUndone := func(it *plan.Item) bool {
		return plans.HaveItem(it.ID, func(_ *plan.Plan, undone *plan.Item) bool { return repeats(d, it, undone) })
	}
	if slices.ContainsFunc(suspects, wasUndone) { // Git does not see an outdated build, or a value from the environment.
		return held, nil
	}
	// A hotfix's commit may already have had the edits that its deploy left out, and that the release then sent.
	return lists.Filter(held, r.Span.To.MayHaveLeftOut), nil
}

// mayBeRenamed reports whether a create may be a rejected resource under another logical ID: the release has added or
// edited a resource of that type, and the template no longer has it. Every release renames revisions, so those do not count.
func mayBeRenamed(d *pass.Draft, create *plan.Item, r takenBack, undone past.Plans) bool {
	if r.Rejected.Stack != d.Stack || d.SchemaOf(create.Type).Revision {
		return false
	}
	isOfItsType := func(_ *plan.Plan, it *plan.Item) bool { return it.Type == create.Type && !it.Removal }
	isDropped := func(id string) bool { return !d.InTemplate(id) && undone.HaveItem(id, isOfItsType) }
	return slices.ContainsFunc(r.restored, isDropped) || slices.ContainsFunc(r.left, isDropped)
}

// repeats reports whether an item creates or removes a resource as an earlier item did, or sends one of its edited values.
func repeats(d *pass.Draft, it, earlier *plan.Item) bool {
	switch {
	case d.SchemaOf(it.Type).Revision: // Every release creates and removes those.
		return false
	case it.Removal || earlier.Removal:
		return it.Removal == earlier.Removal
	case it.Action == action.Create || earlier.Action == action.Create:
		return it.Action == earlier.Action
	}
	isEdit := func(f diff.Field) bool { return f.Edited && f.Changes() }
	released := lists.Filter(earlier.Fields, isEdit)
	return slices.ContainsFunc(lists.Filter(it.Fields, isEdit), func(f diff.Field) bool {
		sent := d.Env.Sealer.Seal(f.Desired)
		return slices.ContainsFunc(released, func(e diff.Field) bool { return e.Path == f.Path && value.Equal(e.Desired, sent) })
	})
}

// readRejections reads the rollbacks of the stack, and of the stacks from which the plan moves a resource.
func readRejections(ctx context.Context, d *pass.Draft, p *plan.Plan) (rejections []takenBack, _ error) {
	stacks := []record.StackID{d.Stack}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return it.MovedFrom.Stack != "" }) {
		stacks = append(stacks, record.StackID{Name: it.MovedFrom.Stack, Scope: d.Stack.Scope})
	}
	err := d.Unmoved.Read(ctx, func(v record.View) error {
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
				undone := lists.Filter(runs, func(run record.Run) bool { return slices.Contains(r.Undone, run.ID) })
				rejections = append(rejections, takenBack{r, restored, left, undone})
			}
		}
		return nil
	})
	return rejections, err
}

// bringsBack reports whether an item may put back something that a rollback has taken out of service.
func bringsBack(d *pass.Draft, it *plan.Item, r takenBack) bool {
	switch {
	case !it.CanRun():
		return false
	case it.Removal:
		isCleanUp := d.InTemplate(it.ID) || d.SchemaOf(it.Type).Revision || it.DropsOnlyRecord() || r.hasMade(d.State.Generation(it.Ref()))
		return !isCleanUp && it.MovesTo.ID == "" && wasRestored(d, it, r)
	case pass.CreatesObject(it) && slices.ContainsFunc(d.Decisions.PartsOf(it.ID), func(id string) bool { return isLeftRoute(d, id, r) }):
		return true
	}
	return wasRestored(d, it, r) && sendsEdit(d, it)
}

// wasRestored reports whether the rollback has taken back an item's resource, perhaps under a former logical ID.
func wasRestored(d *pass.Draft, it *plan.Item, r takenBack) bool {
	addresses := []record.Address{d.Address(it.ID), it.MovedFrom}
	if current := d.State.Peek(it.ID); current != nil {
		addresses = append(addresses, lists.Map(current.MovedFrom, func(left record.Departure) record.Address { return left.From })...)
	}
	return slices.ContainsFunc(addresses, func(a record.Address) bool {
		return a.Stack == r.Rejected.Stack.Name && slices.Contains(r.restored, a.ID)
	})
}

// sendsEdit is false for an update that only writes the record, only undoes drift, or only finishes the write of a rollback
// that was cut off. A rename is an edit even without a call, as for a type that has no tags.
func sendsEdit(d *pass.Draft, it *plan.Item) bool {
	s := d.Subjects[it.Ref()]
	if it.Action != action.Update || s == nil {
		return true
	}
	moves := s.Record.MovedFrom
	isRename := it.MovedFrom.ID != "" && len(moves) > 0 && !moves[len(moves)-1].Back
	if isRename && !d.SchemaOf(it.Type).Revision {
		return true
	}
	if s.Record.Status == record.Updating && value.Equal(value.OfMap(s.Record.Pending), value.OfMap(d.Env.Sealer.SealMap(s.Desired))) {
		return false
	}
	changed := lists.Filter(it.Fields, diff.Field.Changes)
	if len(changed) == 0 {
		return len(it.Calls) > 0
	}
	return slices.ContainsFunc(changed, func(f diff.Field) bool { return f.Edited || !it.Undoes(f) })
}

// hasMade reports whether the rejected release has created a record's object. The record may be nil.
func (r takenBack) hasMade(made *record.Record) bool {
	return made != nil && made.Made() != nil && slices.Contains(r.Undone, made.Made().Maker())
}

// isLeftRoute reports whether a resource of the template is a route that the release has added, and that its rollback has
// not deleted. The API's next deployment would serve it again.
func isLeftRoute(d *pass.Draft, id string, r takenBack) bool {
	route := d.State.Peek(id)
	if !r.hasMade(route) || !slices.Contains(r.left, id) {
		return false
	}
	return slices.ContainsFunc(d.Graph.Resources, func(deployment *template.Resource) bool { return deployment.Schema.Copies.Route == route.Type })
}

// showsNoRelease reports whether a plan that holds nothing proves that its files lack the release. A blocked resource may
// hide an edit, as may one that moves to another stack. An unchanged one may still have the values that an unfinished
// rollback was to restore.
func showsNoRelease(d *pass.Draft, p *plan.Plan, r takenBack) bool {
	mayHaveRelease := func(it *plan.Item) bool {
		switch {
		case it.Removal:
			return it.MovesTo.ID != "" && wasRestored(d, it, r)
		case it.Action == action.Blocked:
			return wasRestored(d, it, r)
		}
		isUnreached := r.Unfinished() != nil && slices.Contains(r.left, it.ID) && it.Action == action.Noop
		return isUnreached || isLeftRoute(d, it.ID, r)
	}
	return len(p.Selected) == 0 && !p.Any(mayHaveRelease)
}

// idsWhere returns the logical IDs of the items that match.
func idsWhere(p *plan.Plan, match func(*plan.Item) bool) []string {
	return lists.Unique(lists.Map(lists.Where(p.Items, match), func(it *plan.Item) string { return it.ID }))
}

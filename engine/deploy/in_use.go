package deploy

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A run ends nothing that a record still refers to (S95). The clean-up simply reads the records again (findKept). But
// some changes cannot wait for it. For example, a new StreamViewType closes a table's stream at once, and the event
// source mapping of another stack can only follow afterwards. Such a change starts only if the reader's change is
// approved and still to come (keepForReaders).

// keepForReaders returns the run without the changes that would leave a reader with a closed stream, or with an object
// that is deleted first. In a rollback, the dependents of such a change still go back.
func (d *deployment) keepForReaders(ctx context.Context) (*deployment, error) {
	schemas := state.SchemasOf(d.env.Cloud)
	endings := guard.EndingsOf(d.part, d.atStart.Records(), schemas)
	if !slices.ContainsFunc(endings.All, func(e state.Ending) bool { return e.IsImmediate }) {
		return d, nil
	}
	uses, err := state.ReadUsesOfEndings(record.LatestOfAll(ctx), d.env.Store, schemas, d.stack, endings.All)
	stranded := lists.Filter(uses, func(u state.Use) bool {
		if u.Reader == nil || !u.Ending.IsImmediate || !d.willRun(endings.ItemOf(u)) {
			return false
		}
		isOrderedByPlan := u.Reader.IsDependent && len(u.Ending.Attributes) == 0
		_, switches := d.changeOfReader(u)
		return !switches && !isOrderedByPlan
	})
	if len(stranded) == 0 {
		return d, err
	}
	r := d.req
	r.Approvals = slices.Clone(r.Approvals)
	r.skips = r.skips.clone()
	for _, u := range stranded {
		it := endings.ItemOf(u)
		r.skip(it, words.ReaderMustSwitch.With(u.WhyKept()[0]))
		r.skips.inPlace[it.ID] = it.Marks.MayKeepStream
	}
	return newDeployment(d.activeRun, r), nil
}

func (d *deployment) willRun(it *plan.Item) bool {
	return it.CanRun() && d.approved(it) && d.waiting[it] == ""
}

// changeOfReader returns the item of this command that ends a reader's use, or nil, and whether that item is still
// going to run.
func (d *deployment) changeOfReader(u state.Use) (_ *plan.Item, willRun bool) {
	if u.By == d.stack {
		it := guard.ChangeOfReader(d.part.Items, u.Reader)
		return it, it != nil && d.willRun(it)
	}
	if d.req.ChangeOfReader == nil {
		return nil, false
	}
	return d.req.ChangeOfReader(u)
}

// endingsAmong returns those of the leaving generations whose objects are deleted, unless --allow-unguarded names them.
// Unlike guard.EndingsOf, it includes what only the run knows, such as the old object of a replacement that no plan showed.
func (d *deployment) endingsAmong(leaving []*record.Record) (endings []state.Ending) {
	for _, r := range leaving {
		it := d.remover(r.Ref())
		if it == nil || it.Marks.IgnoresUses {
			continue
		}
		keepsObject := state.Keeps(it.PolicyReplace) || state.Keeps(r.UpdateReplacePolicy)
		if it.Removal {
			keepsObject = it.Action == action.Retain || it.DropsOnlyRecord()
		}
		if !keepsObject {
			endings = append(endings, state.Ending{Record: r})
		}
	}
	return endings
}

// goesWithCommand reports whether a use is only that of a reader which another stack is about to delete. That stack
// waits before its own clean-up, so the two stacks use each other's old objects, and one of them has to go first.
func (d *deployment) goesWithCommand(u state.Use) bool {
	if u.Reader == nil || u.By == d.stack || !d.others.hasAwaited || d.others.behind != "" {
		return false
	}
	it, willRun := d.changeOfReader(u)
	return willRun && (it.Removal || it.Action == action.Replace)
}

// isOrderedByCleanUp reports whether a use is that of a dependent in the same stack, for which the object's delete waits
// anyway. Such a use must not keep the object's other dependents: of two custom resources with one handler, either may
// be deleted alone.
func (d *deployment) isOrderedByCleanUp(u state.Use) bool {
	return u.Reader != nil && u.By == d.stack && slices.Contains(d.awaitedUsers(u.Ending.Record.Ref()), u.Reader.Ref)
}

// keptForUse ends the removal of a generation that a use keeps.
func (t *task) keptForUse(u state.Use) ending {
	d := t.deployment
	wasToSwitch := d.isInDeploy(u.By)
	if u.Reader != nil && d.others.behind == "" {
		change, _ := d.changeOfReader(u)
		wasToSwitch = change != nil
	}
	// A stage that AWS has left on its old deployment must not let the run succeed.
	hasMissedRelease := wasToSwitch && u.By == d.stack
	if u.CanBeIgnored() && d.isSuperseded(u.Ending.Record.Ref()) && !hasMissedRelease {
		return t.leaveRevision(u.WhyRevisionStays())
	}
	if wasToSwitch { // The reader's own result says why it has not moved on.
		return ends(event.Skipped, u.WhyKept())
	}
	return ends(event.Blocked, u.WhyKept())
}

func (d *deployment) isSuperseded(ref record.Ref) bool {
	it := d.remover(ref)
	return it != nil && it.Superseded
}

package repair

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// This file applies the answers that a user has given on the orphans screen, such as delete, reclaim or forget.
//
// Each answer holds only for what the user saw. For example, the user chooses to delete the API OldApi. Before the user
// confirms, another deploy puts OldApi back into the template. The clean-up then reports that answer as stale, and
// deletes nothing.
//
// Start at CleanUp, and then read cleaner.run. A tombstone is what the store keeps after dropping a record. To delete
// its resource, the clean-up first turns the tombstone into a record again.

// Answer is the action that the user chose for an orphan. A delete applies only to the resource in Removal, and only with
// the approvals listed there.
type Answer struct {
	*plan.CheckedOrphan
	To action.Kind
	// TakeLock is the run whose lock the user has agreed to take, or "". It is the same in all answers for a stack.
	TakeLock string
}

// CleanUp applies answers for orphans, and destroys the abandoned stacks. It checks each orphan again first. A stack that
// fails does not stop the others. Logical IDs repeat across stacks, so the result of each orphan goes to ctl.Sink, which
// must be set.
//
// The abandoned stacks run at once, so that they share one wait for their killed requests. The others take turns.
func (rp *Repair) CleanUp(ctx context.Context, answers []Answer, ctl prepare.Control, abandoned ...*Abandonment) (runner.Result, error) {
	cleaners := rp.cleanersFor(answers, abandoned, ctl)
	failures := make([]error, len(cleaners))
	var destroys sync.WaitGroup
	for i, cl := range cleaners {
		if cl.abandoned != nil {
			destroys.Go(func() { failures[i] = cl.runAndReport(ctx) })
		}
	}
	for i, cl := range cleaners {
		if cl.abandoned == nil {
			failures[i] = cl.runAndReport(ctx)
		}
	}
	destroys.Wait()
	var all runner.Result
	for _, cl := range cleaners {
		all.Outcome = deploy.Join(all.Outcome, deploy.Join(cl.outcomes...))
	}
	all.Items = nil
	return all, errors.Join(failures...)
}

// cleanersFor returns a cleaner for each stack. Their events name the stack, and reach ctl.Sink one at a time.
func (rp *Repair) cleanersFor(answers []Answer, abandoned []*Abandonment, ctl prepare.Control) []*cleaner {
	var emitting sync.Mutex
	stacks := slices.Concat(
		lists.Map(answers, func(c Answer) record.StackID { return c.Stack }),
		lists.Map(abandoned, func(a *Abandonment) record.StackID { return a.Stack }))
	return lists.Map(lists.Unique(stacks), func(id record.StackID) *cleaner {
		cl := &cleaner{Repair: rp, stack: id, ctl: ctl, approved: map[record.Ref]*plan.Item{}}
		cl.abandoned = cmp.Or(lists.Filter(abandoned, func(a *Abandonment) bool { return a.Stack == id })...)
		cl.answers = lists.Filter(answers, func(c Answer) bool {
			isPartOfDestroy := cl.abandoned != nil && c.To == action.Delete && c.Record != nil
			return c.Stack == id && !isPartOfDestroy
		})
		cl.ctl.Sink = event.SinkFunc(func(e event.Envelope) {
			emitting.Lock()
			defer emitting.Unlock()
			e.Stack = id
			ctl.Sink.Emit(e)
		})
		return cl
	})
}

// A cleaner applies the answers for one stack: first unfinished creates, then tombstones, then all deletes in one plan.
// If the stack is abandoned, its destroy comes last.
type cleaner struct {
	*Repair
	stack     record.StackID
	answers   []Answer
	abandoned *Abandonment // may be nil
	ctl       prepare.Control

	outcomes []deploy.Outcome
	deletes  []record.Ref              // includes what is let go
	letGo    []string                  // the logical IDs of the leftovers that the user lets go
	approved map[record.Ref]*plan.Item // the plan item that the user saw for each of deletes
}

// runAndReport is run, between events that list the stack's resources and their results.
func (cl *cleaner) runAndReport(ctx context.Context) error {
	began := event.Began{Stack: cl.stack}
	for _, c := range cl.answers {
		if c.To != action.Delete || c.Tombstone == nil {
			// The delete of a tombstone's resource is reported under its new generation.
			began.Items = append(began.Items, event.Item{ID: c.ID, Gen: c.Gen, Type: c.Type})
		}
	}
	cl.ctl.Sink.Emit(event.Envelope{At: cl.Now(), Event: began})
	err := cl.run(ctx, cl.stack)
	for _, it := range deploy.Join(cl.outcomes...).Items {
		cl.ctl.Sink.Emit(event.Envelope{At: cl.Now(), Event: event.Settled{ID: it.ID, Gen: it.Gen, Result: it.Result, Reason: it.Reason}})
	}
	if err != nil {
		return fmt.Errorf("%s: %w", cl.stack.Name, err)
	}
	return nil
}

func (cl *cleaner) run(ctx context.Context, id record.StackID) error {
	w, err := cl.Connect(ctx, id)
	if err != nil {
		return err
	}
	lockedRun, err := cl.lockToTake(ctx)
	if err != nil {
		return err
	}
	if err := cl.unlock(ctx, id, lockedRun); err != nil {
		return err
	}
	answers := cl.withoutChangedData(ctx, w)
	if err := cl.resolveRecords(ctx, id, answers); err != nil {
		return err
	}
	tombstones := slices.DeleteFunc(answers, func(c Answer) bool { return c.Tombstone == nil })
	letsGo := func(c Answer) bool { return c.To == action.Abandon }
	staying := lists.Filter(tombstones, letsGo)
	tombstones = slices.DeleteFunc(tombstones, letsGo)
	for _, group := range lists.GroupBy(tombstones, func(c Answer) [3]any { return [3]any{c.ID, c.Gen, c.To} }) {
		first := group[0]
		if cl.skips(ctx, first) {
			continue
		}
		switch r, err := cl.resolveTombstones(ctx, w, group); {
		case err != nil:
			cl.outcomes = append(cl.outcomes, notStarted(&first.Orphan, resultOf(err), workspace.ExitCode(err), err.Error()))
		case first.To == action.Delete && r.Exit == deploy.ExitDone:
			// The tombstone is a record again, possibly with a new generation.
			cl.deleteLater(first, r.Items[0].Gen)
		default:
			cl.outcomes = append(cl.outcomes, r.Outcome)
		}
	}
	for _, c := range staying {
		cl.leave(ctx, w, c)
	}
	if err := cl.deleteAsApproved(ctx, id); err != nil {
		return err
	}
	return cl.destroyAsReviewed(ctx)
}

// withoutChangedData counts again what each delete would lose. It returns the answers that still hold, and reports the
// others as stale, because an approval covers only the data that the review showed (S25).
func (cl *cleaner) withoutChangedData(ctx context.Context, w *workspace.Stack) (valid []Answer) {
	counts := make([]resource.DataCount, len(cl.answers))
	schedule.Each(ctx, len(cl.answers), cmp.Or(cl.Parallel, plan.DefaultParallel), func(i int) {
		c := cl.answers[i]
		counts[i] = c.Seen.Contents
		if own := c.Seen.OwnObject(); own != nil && c.To == action.Delete && !c.Removal.Disposable {
			counts[i] = w.Cloud.Count(ctx, c.Type, own.Key)
		}
	})
	for i, c := range cl.answers {
		why := words.ContainsOtherData.With()
		switch {
		case counts[i].IsWithin(c.Seen.Contents):
			valid = append(valid, c)
			continue
		case c.Seen.Contents.IsEmpty():
			why = plan.WhyNotEmpty(counts[i])
		}
		cl.outcomes = append(cl.outcomes, notStarted(&c.Orphan, event.Stale, deploy.ExitBlocked, why.String()))
	}
	return valid
}

// unlock takes the lock of a run, unless run is "". It fails if the stack is locked afterwards. The recovery reports no
// events, because they would list resources that the user has not answered for.
func (cl *cleaner) unlock(ctx context.Context, id record.StackID, run string) error {
	if run != "" && !cl.ctl.IsInterrupted(ctx) {
		_, err := cl.Recover(ctx, deploy.Unlocking(id, run), prepare.Control{Stop: cl.ctl.Stop})
		if err != nil {
			return err
		}
	}
	return cl.CheckUnlocked(ctx, id)
}

// skips reports whether the user has stopped the clean-up. If so, it adds a "skipped" outcome for the orphan.
func (cl *cleaner) skips(ctx context.Context, c Answer) bool {
	select {
	case <-ctx.Done():
	case <-cl.ctl.Stop:
	default:
		return false
	}
	cl.outcomes = append(cl.outcomes, notStarted(&c.Orphan, event.Skipped, deploy.ExitInterrupted, words.CleanUpStopped.With().String()))
	return true
}

// deleteLater queues a delete for deleteAsApproved.
func (cl *cleaner) deleteLater(c Answer, gen int) {
	ref := record.Ref{ID: c.ID, Gen: gen}
	if slices.Contains(cl.deletes, ref) { // It stays with data that is let go.
		return
	}
	cl.deletes = append(cl.deletes, ref)
	cl.approved[ref] = c.Removal
}

// resolveRecords handles the answers for orphans that still have a record. It resolves all unfinished creates in one
// recovery, and queues the other deletes for deleteAsApproved.
func (cl *cleaner) resolveRecords(ctx context.Context, id record.StackID, answers []Answer) error {
	current, err := cl.orphansOf(ctx, nil, id)
	if err != nil {
		return err
	}
	request := deploy.RecoverRequest{Stack: id}
	for _, c := range answers {
		letsGo := c.To == action.Abandon && c.LetGo != nil
		isSame := func(o Orphan) bool { return o.Record != nil && o.Record.Ref() == c.Record.Ref() }
		switch option, offered := c.Option(c.To, &c.Seen); {
		case c.Tombstone != nil, cl.skips(ctx, c):
		case offered:
			request.Decide = append(request.Decide, cl.Decision(c.Seen.Finding, option))
		case c.To != action.Delete && !letsGo:
			return words.AnswerNotOffered.With(c.ID)
		case !slices.ContainsFunc(current, isSame):
			cl.outcomes = append(cl.outcomes, notStarted(&c.Orphan, event.Stale, deploy.ExitBlocked, words.NoLongerOrphan.With().String()))
		case letsGo:
			cl.letGoLater(c)
		default:
			cl.deleteLater(c, c.Gen)
		}
	}
	if len(request.Decide) == 0 {
		return nil
	}
	return cl.add(cl.Recover(ctx, request, cl.ctl))
}

func (cl *cleaner) add(r runner.Result, err error) error {
	cl.outcomes = append(cl.outcomes, r.Outcome)
	return err
}

// resolveTombstones applies the user's answer to the tombstones of one generation, provided that AWS still shows what the user
// saw.
func (cl *cleaner) resolveTombstones(ctx context.Context, w *workspace.Stack, group []Answer) (runner.Result, error) {
	tombstones, err := cl.currentTombstones(ctx, group)
	if err != nil {
		return runner.Result{}, err
	}
	to := group[0].To
	sawNameTaken := slices.ContainsFunc(group, func(r Answer) bool { return r.Seen.State == verdict.OrphanAnother })
	switch c, err := cl.CheckTombstones(ctx, tombstones, to); {
	case err != nil:
		return runner.Result{}, err
	case to == action.Forget && (sawNameTaken || !c.nameIsTaken):
		return cl.forget(ctx, w, c.Drop, cl.ctl)
	case c.Found == nil || c.Found.Tombstone.Seq != group[0].Tombstone.Seq:
		return runner.Result{}, refuseAnswer(&tombstones[0], to)
	case to == action.Delete: // only the delete is reported
		return cl.Restore(ctx, c.Found, to, prepare.Control{Stop: cl.ctl.Stop})
	default:
		return cl.Restore(ctx, c.Found, to, cl.ctl)
	}
}

// currentTombstones reads the tombstones of a group's generation again. It fails if none of the tombstones that the
// user answered for remains. If the answer is to forget them, it also fails if any was added or removed (S17).
func (cl *cleaner) currentTombstones(ctx context.Context, group []Answer) (tombstones []Orphan, _ error) {
	first := group[0]
	all, err := cl.orphansOf(ctx, nil, first.Stack)
	if err != nil {
		return nil, err
	}
	answered := 0
	for _, o := range all {
		sameVersion := o.ID == first.ID && o.Gen == first.Gen
		if !sameVersion || o.Tombstone == nil || o.Tombstone.Unconfirmed() {
			continue
		}
		tombstones = append(tombstones, o)
		if slices.ContainsFunc(group, func(r Answer) bool { return r.Tombstone.Seq == o.Tombstone.Seq }) {
			answered++
		}
	}
	// Forgetting drops all tombstones of a generation, so that answer must cover exactly the current tombstones.
	coversAll := answered == len(tombstones) && answered == len(group)
	if answered == 0 || (first.To == action.Forget && !coversAll) {
		return nil, fmt.Errorf("the tombstones of %s changed after you answered: %w. Nothing was changed", first.ID, record.ErrConflict)
	}
	return tombstones, nil
}

// resultOf is the result of an orphan whose answer ended in an error.
func resultOf(err error) event.Result {
	switch code := workspace.ExitCode(err); {
	case code == deploy.ExitError, code == deploy.ExitStore:
		return event.Failed
	case errors.Is(err, record.ErrConflict):
		return event.Stale
	default:
		return event.Blocked
	}
}

// deleteAsApproved plans and runs the collected deletes. It approves a delete only if the physical resource and its
// record are still the ones that the user saw.
func (cl *cleaner) deleteAsApproved(ctx context.Context, id record.StackID) error {
	if len(cl.deletes) == 0 {
		return nil
	}
	c, err := cl.planRemoval(ctx, id)
	if err != nil {
		return err
	}
	var approvals []plan.ApprovedItem
	for _, it := range c.Plan.Items {
		// A newer revision means that a deploy has used the record since (S17). A tombstone has no revision.
		saw := cl.approved[record.Ref{ID: it.ID, Gen: it.Gen}]
		if saw == nil || saw.Physical != it.Physical {
			continue
		}
		given := saw.Needs
		if saw.LetsGo() && it.LetsGo() { // It may now stay with another answered leftover, and so need another approval.
			given = it.Needs
		}
		if saw.Rev == 0 || saw.Rev == it.Rev {
			approvals = append(approvals, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: given})
		}
	}
	return cl.runRemovals(ctx, c, approvals)
}

// runRemovals runs the approved part of a plan. If a resource that was reviewed as empty has got data since, its result
// says so, instead of naming the approval that it lacks.
func (cl *cleaner) runRemovals(ctx context.Context, c *prepare.Change, approvals []plan.ApprovedItem) error {
	r, err := cl.runner.RunAlone(ctx, c, approvals, cl.ctl)
	find := c.Plan.Finder()
	for i, result := range r.Items {
		saw := cl.approved[record.Ref{ID: result.ID, Gen: result.Gen}]
		now := find(result.ID, result.Gen)
		wasEmpty := saw != nil && saw.Marks.IsEmpty
		mayContainData := now != nil && now.Asks(plan.ApprovalDataLoss)
		if wasEmpty && mayContainData && !result.Result.Succeeded() {
			r.Items[i].Reason = words.ContainsOtherData.With().String()
		}
	}
	return cl.add(r, err)
}

package repair

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file joins the steps that several deploys of one stack had for the same resources, so that each gets few rows.
//
// For example, a function had 128 MB in the last good release. Two deploys set 256 and then 512 MB, and both failed at
// a later resource. A third deploy asked for 1024 MB, and AWS denied that call. The three steps become two:
//
//	live     memory 128 → 512
//	failed   memory 512 → 1024
//
// Start at joinSteps. It groups the steps by object, which is one physical resource. For each object it chooses the
// writes (creates and updates) and the removal to list. joinGenerations then combines the objects of one logical ID.

// A listedStep is a step with what its run's history says about it. The embedded step has three pairs of fields:
//   - planned is the action that the run set out to do, and Action the one to show. A planned delete shows as "forget"
//     if the run only dropped the record.
//   - item is the step's own plan item, and shown the item that its row prints. Joining changes shown: in the example,
//     the second deploy's item says 256 → 512, and its shown says 128 → 512.
//   - Gen is the generation of the step's object, and ItemGen that of its plan item. If generation 2 replaces 1, the
//     delete of the old object has Gen 1 and ItemGen 2.
type listedStep struct {
	*trackedStep
	object     objectHistory
	turn       int  // the position of its run among the stack's listed runs
	ofRollback bool // its run is a rollback
}

// listedSteps returns the steps of one run, with their states. turn is the run's position among the listed runs.
func (rp *Repair) listedSteps(h *stackHistory, turn int) []*listedStep {
	find := cmp.Or(h.plan, &plan.Plan{}).Finder()
	return lists.Map(h.steps(), func(s *trackedStep) *listedStep {
		s.Run = h.run.ID
		s.isRevision = rp.stackInfo.IsRevision(s.Type)
		for _, id := range cmp.Or(s.item, &plan.Item{}).DependsOn {
			if used := find(id, 0); used != nil && !used.Removal && rp.stackInfo.IsRevision(used.Type) {
				s.revisionsUsed = append(s.revisionsUsed, used.Ref())
			}
		}
		return &listedStep{trackedStep: s, object: h.objects[s.Ref()], turn: turn, ofRollback: h.run.Of != ""}
	})
}

func (s *listedStep) hasStarted() bool { return s.State.HasStarted() }

func (s *listedStep) isDone() bool { return s.State == StepDone }

// wasRefused reports whether the step has failed without AWS executing any of its calls.
func (s *listedStep) wasRefused() bool {
	return s.State == StepFailed && (s.NotChanged || !release.WritesIn(s.object.own).Changed(s.ID))
}

// isOfReplacement reports whether the step is shown as a part of a replacement.
func (s *listedStep) isOfReplacement() bool {
	return s.shown != nil && s.shown.Intended() == action.Replace
}

// A lifetime identifies an object. A generation alone does not, because a run can create it again after its delete.
type lifetime struct {
	ref record.Ref
	end uint64 // the journal entry that dropped the record, or 0
}

func (s *listedStep) lifetime() lifetime {
	entries := s.object.later // A write can drop a record too, such as that of its own refused create.
	if s.Action.IsRemoval() {
		entries = s.object.entries()
	}
	if at := slices.IndexFunc(entries, isDrop); at >= 0 {
		return lifetime{s.Ref(), entries[at].Seq}
	}
	return lifetime{ref: s.Ref()}
}

// A joinedObject has the steps of all runs for one object.
type joinedObject struct {
	lifetime
	all     []*listedStep // oldest first
	writes  []*listedStep // those to list; a finished one comes first
	removal *listedStep   // the one to list, or nil
	// successor is the finished replacement whose row includes the object's writes, or nil.
	successor *joinedObject
}

// A newestPlan describes the last run whose plan covers a whole template.
type newestPlan struct {
	turn       int
	selectsAll bool // it ran without --only
}

// joinSteps returns the steps to list for the runs of one stack. steps has those of all runs, oldest first.
func joinSteps(steps []*listedStep, histories []*stackHistory) (joined []*listedStep) {
	var newest newestPlan
	for turn, h := range histories {
		if h.plan != nil && h.plan.HasTemplate() {
			newest = newestPlan{turn, len(h.run.Only) == 0}
		}
	}
	objects := lists.Map(lists.GroupBy(steps, (*listedStep).lifetime), func(all []*listedStep) *joinedObject {
		o := &joinedObject{lifetime: all[0].lifetime(), all: all}
		o.removal = o.chooseRemoval(newest)
		o.writes = o.joinWrites(newest)
		return o
	})
	for _, generations := range lists.GroupBy(objects, func(o *joinedObject) string { return o.ref.ID }) {
		joined = append(joined, joinGenerations(generations)...)
	}
	clearUntouchedIfEmptied(lists.Map(joined, func(s *listedStep) *trackedStep { return s.trackedStep }))
	return joined
}

// chooseRemoval returns the newest removal that has started, or else the newest that is still planned, or nil.
func (o *joinedObject) chooseRemoval(newest newestPlan) *listedStep {
	removals := lists.Filter(o.all, func(s *listedStep) bool {
		// A later run that uses a replaced object again drops that object's record, without removing anything.
		wasOnlyDropped := s.ByLaterRun && s.Action == StepForget && !s.object.has(isWork)
		return s.Action.IsRemoval() && !wasOnlyDropped
	})
	if len(removals) == 0 {
		return nil
	}
	chosen := last(lists.Or(lists.Filter(removals, (*listedStep).hasStarted), removals))
	// An object that the release has both created and deleted needs no row.
	if chosen.isDone() {
		isCreate := func(s *listedStep) bool { return s.planned == StepCreate }
		leavesNothing := chosen.Action == StepDelete || chosen.planned == StepForget
		if leavesNothing && slices.ContainsFunc(o.all, isCreate) {
			return nil
		}
		return chosen
	}
	// A removal that the newest plan no longer has is listed only if its delete has begun.
	isUnderWay := chosen.record != nil && chosen.record.DeleteBegun()
	if last(removals).turn < newest.turn && !isUnderWay {
		return nil
	}
	return chosen
}

// joinWrites returns the creates and updates to list. The newest started step gives the state. A change that AWS
// never got is listed separately, so that it neither hides a live value nor looks live itself.
//
// For example, a log group's retention was 7 days in the last good release, and two deploys have followed:
//
//	first deploy   second deploy     rows
//	14, done       30, done          done 7 → 30
//	14, done       7, done           none
//	14, done       30, not started   done 7 → 14, and not started 14 → 30
//	14, done       30, refused       done 7 → 14, and failed 14 → 30
//	14, unknown    30, refused       failed 7 → 30
//	14, refused    14, not started   failed 7 → 14
//	14, refused    30, not started   not started 7 → 30
//	14, refused    7, so no step     none
func (o *joinedObject) joinWrites(newest newestPlan) (listed []*listedStep) {
	writes := lists.Filter(o.all, func(s *listedStep) bool { return !s.planned.IsRemoval() && !o.isRestoredBy(s) })
	isOutOfUse := last(o.all).RolledBack && o.end == 0 // Only its delete is left to list.
	if len(writes) == 0 || isOutOfUse {
		return nil
	}
	inheritCauses(writes)
	started := lists.Filter(writes, (*listedStep).hasStarted)
	// If the newest plan has no step for the object, it found nothing to do there, so the failures at the end are
	// outdated. A run with --only does not count for this.
	if needsNoChange := last(o.all).turn < newest.turn; needsNoChange && newest.selectsAll {
		started, _ = cutEnd(started, func(s *listedStep) bool { return s.State == StepFailed })
	}
	// The last write is still to come if it has not started, and no later plan has dropped it.
	lastWrite := last(writes)
	isPlanned := !lastWrite.hasStarted() && lastWrite.turn >= newest.turn && !lastWrite.ofRollback
	// Refused writes at the end changed nothing, so they are listed apart from a finished write before them.
	applied, refused := cutEnd(started, (*listedStep).wasRefused)
	if len(applied) > 0 && !last(applied).isDone() {
		// After an unfinished write, there is no live value to keep apart, so the refused writes join that write.
		applied = started
		refused = nil
	}
	listed = joinStarted(applied)
	switch {
	case len(refused) > 0 && (!isPlanned || lastWrite.repeats(last(refused))):
		return append(listed, last(refused)) // The refusal stands, unless another request is waiting.
	case !isPlanned:
		return listed
	case len(applied) > 0 && !last(applied).isDone() && lastWrite.repeats(last(applied)):
		return listed // The waiting write only retries the unfinished one, which has a row.
	}
	return append(listed, lastWrite)
}

// isRestoredBy reports whether a rollback's step has only undone a replacement that an earlier listed run had made.
func (o *joinedObject) isRestoredBy(s *listedStep) bool {
	wasReplaced := func(earlier *listedStep) bool { return earlier.turn < s.turn && earlier.Side == OldObject }
	return s.planned == StepRestore && s.isDone() && slices.ContainsFunc(o.all, wasReplaced)
}

// repeats reports whether the step asks for nothing else than an earlier step did.
func (s *listedStep) repeats(earlier *listedStep) bool {
	if s.item == nil || earlier.item == nil {
		return true
	}
	return slices.Equal(s.revisionsUsed, earlier.revisionsUsed) && !asksOtherwise(s.item, earlier.item)
}

// inheritCauses keeps a step in the row of its cause, such as a service in that of its task definition. A retry's plan
// does not name a cause that an earlier attempt has finished.
func inheritCauses(writes []*listedStep) {
	for i, s := range writes[1:] {
		earlier := writes[i]
		if s.item == nil || earlier.item == nil || earlier.isDone() {
			continue
		}
		if !hasCause(s.item) && !changesFurtherFields(s.item, earlier.item) {
			s.item.CausedBy = earlier.item.CausedBy
			s.item.FollowsAcross = earlier.item.FollowsAcross
		}
	}
}

// joinStarted joins the started writes of an object into one step, or into none if they have cancelled each other.
// A finished create and its unfinished update stay two steps, because no single state is true of both.
func joinStarted(started []*listedStep) []*listedStep {
	if len(started) == 0 {
		return nil
	}
	isOpenUpdate := func(s *listedStep) bool { return s.planned == StepUpdate && !s.isDone() }
	creation, updates := cutEnd(started, isOpenUpdate)
	// If a create (or take-over, or restore) is followed by unfinished updates, each part is joined alone. Neither part
	// meets this condition again, so the recursion is one level deep.
	if started[0].planned != StepUpdate && len(updates) > 0 {
		if !last(creation).isDone() { // A later run went on to update the object, so the create's state is outdated.
			return joinStarted(updates)
		}
		both := slices.Concat(joinStarted(creation), joinStarted(updates))
		both[0].shown = withoutChangesOf(both[0].shown, both[1].shown)
		return both
	}
	joined := started[0]
	isReverted := false
	for _, s := range started[1:] {
		s.shown, isReverted = joinItems(joined, s, s == last(started))
		s.Needless = s.Needless && joined.Needless
		s.NotChanged = s.NotChanged && joined.NotChanged
		s.Side = cmp.Or(joined.Side, s.Side)
		if s.Action == StepUpdate && !joined.Action.IsRemoval() {
			s.Action = joined.Action
		}
		joined = s
	}
	if isReverted && joined.Action == StepUpdate {
		return nil
	}
	return []*listedStep{joined}
}

// joinGenerations returns the steps to list for the objects of one resource. Successive replacements share the row of
// the newest one that has finished, and so do the deletes of the objects that they have replaced.
func joinGenerations(objects []*joinedObject) (listed []*listedStep) {
	slices.SortStableFunc(objects, func(x, y *joinedObject) int { return x.ref.Gen - y.ref.Gen })
	for _, old := range objects {
		if next := old.replacementAmong(objects); next != nil && next.writes[0].isDone() {
			old.mergeInto(next)
		}
	}
	for _, o := range objects {
		mayBeGone := o.removal != nil && o.removal.hasStarted() && !o.removal.wasRefused()
		if o.end != 0 || mayBeGone { // The object's values are no longer live.
			continue
		}
		for _, s := range o.writes {
			s.MovedAway = s.isDone() && s.object.record == nil
			listed = append(listed, s)
		}
	}
	for _, o := range lists.Filter(objects, func(o *joinedObject) bool { return o.removal != nil }) {
		if write := o.sharedWrite(objects); write != nil {
			o.removal.shown = write.shown
			o.removal.Side = OldObject
		}
		if o.removal.isOfReplacement() && o.removal.shown.Order == plan.DeleteFirst {
			listed = slices.Insert(listed, 0, o.removal)
		} else {
			listed = append(listed, o.removal)
		}
	}
	return listed
}

// replacementAmong returns the object with a listed write that the newest replacement of o was to create, or nil.
func (o *joinedObject) replacementAmong(objects []*joinedObject) *joinedObject {
	for _, s := range slices.Backward(o.all) {
		isNext := func(next *joinedObject) bool {
			return next.ref.Gen == s.ItemGen && len(next.writes) > 0 && next.writes[0].isOfReplacement()
		}
		if found := lists.Filter(objects, isNext); s.ItemGen > s.Gen && len(found) > 0 {
			return last(found)
		}
	}
	return nil
}

// mergeInto moves the object's writes into the row of its finished replacement, unless a rollback has undone that.
func (o *joinedObject) mergeInto(next *joinedObject) {
	if o.end == 0 && o.removal == nil {
		return
	}
	o.successor = next
	if len(o.writes) > 0 && o.writes[0].hasStarted() {
		next.writes[0].shown = joinReplacements(o.writes[0], next.writes[0])
	}
	o.writes = nil
}

// sharedWrite returns the listed write whose row includes the object's removal, or nil.
func (o *joinedObject) sharedWrite(objects []*joinedObject) *listedStep {
	next := cmp.Or(o.successor, o.replacementAmong(objects))
	for next != nil && next.successor != nil {
		next = next.successor
	}
	if next == nil || next.end != 0 {
		return nil
	}
	return next.writes[0]
}

func last[T any](list []T) T { return list[len(list)-1] }

// cutEnd splits off the steps at the end of a list that match.
func cutEnd(steps []*listedStep, matches func(*listedStep) bool) (rest, end []*listedStep) {
	at := len(steps)
	for at > 0 && matches(steps[at-1]) {
		at--
	}
	return steps[:at], steps[at:]
}

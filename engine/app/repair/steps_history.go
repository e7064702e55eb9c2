package repair

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// stackHistory is what the store has about one stack since a release began.
type stackHistory struct {
	stack record.StackID
	run   *record.Execution // nil if the release has not started the stack
	plan  *plan.Plan        // nil without a run, or if the plan was pruned
	names *names.Table

	ownRuns     map[string]bool // see runsSince
	releaseRuns map[string]bool // all runs of the release, which includes those that move records between stacks

	objects     map[record.Ref]objectHistory
	generations map[string][]int // of the objects, by logical ID
	written     []record.Ref     // the objects that have own entries, in the order of the journal
	records     []record.Record
	openMoves   []record.Move
	moveEntries map[record.Ref]bool // the addresses that the release's moves have written to
}

// objectHistory is what the store has about one generation of a resource.
type objectHistory struct {
	record    *record.Record    // may be nil
	tombstone *record.Tombstone // may be nil
	// own has the journal entries of the run and its recoveries, and later has those of later runs.
	own, later []record.Step
}

func readStackHistory(v record.View, stack stackinfo.ReleaseStack, of *record.Execution) (*stackHistory, error) {
	h := &stackHistory{stack: stack.ID, run: stack.Run}
	h.objects = map[record.Ref]objectHistory{}
	h.generations = map[string][]int{}
	h.moveEntries = map[record.Ref]bool{}
	h.releaseRuns = map[string]bool{}
	for i := range stack.Runs {
		if run := &stack.Runs[i]; stackinfo.IsSameRelease(run, of) && (run.Verb == of.Verb || run.Verb == record.VerbMove) {
			h.releaseRuns[run.ID] = true
		}
	}
	if len(h.releaseRuns) == 0 {
		return h, nil
	}
	var laterRuns map[string]bool
	var planErr error
	if h.run != nil {
		h.ownRuns, laterRuns = runsSince(stack.Runs, h.run)
		h.plan, planErr = plan.LoadUsable(v, h.run.Plan)
	}
	journalErr := stackinfo.EachStep(v, h.stack, func(entry *record.Step) { h.addEntry(*entry, laterRuns[entry.Execution]) })
	recordsErr := h.readRecords(v)
	return h, cmp.Or(planErr, journalErr, recordsErr)
}

// runsSince returns the IDs of a run's own runs, and of all later runs. Its own runs are the run itself, the recoveries
// that directly follow it, and the attempts with the same saved plan that directly precede it.
func runsSince(runs []record.Execution, run *record.Execution) (own, later map[string]bool) {
	own = map[string]bool{run.ID: true}
	later = map[string]bool{}
	at := slices.IndexFunc(runs, func(other record.Execution) bool { return other.ID == run.ID })
	first := at
	for i, earlier := range slices.Backward(runs[:at]) {
		if run.Plan != "" && earlier.Plan == run.Plan {
			first = i
		} else if earlier.Verb != record.VerbRecover {
			break
		}
	}
	for _, attempt := range runs[first:at] {
		own[attempt.ID] = true
	}
	for _, next := range runs[at+1:] {
		switch {
		case next.Refused:
		case next.Verb == record.VerbRecover && len(later) == 0:
			own[next.ID] = true
		default:
			later[next.ID] = true
		}
	}
	return own, later
}

func (h *stackHistory) addEntry(entry record.Step, isLater bool) {
	ref := record.Ref{ID: entry.ID, Gen: entry.Gen}
	switch {
	case entry.ID == "":
	case entry.Name == record.StepMove(entry.ID):
		h.moveEntries[ref] = h.moveEntries[ref] || h.releaseRuns[entry.Execution]
	case h.ownRuns[entry.Execution]:
		if len(h.objects[ref].own) == 0 {
			h.written = append(h.written, ref)
		}
		h.edit(ref, func(o *objectHistory) { o.own = append(o.own, entry) })
	case isLater:
		h.edit(ref, func(o *objectHistory) { o.later = append(o.later, entry) })
	}
}

func (h *stackHistory) readRecords(v record.View) error {
	records, recordsErr := record.UsableRecords(v, h.stack)
	tombstones, tombstonesErr := v.Tombstones(h.stack)
	h.records = records
	for i := range records {
		h.edit(records[i].Ref(), func(o *objectHistory) { o.record = &records[i] })
	}
	for i, t := range tombstones {
		h.edit(record.Ref{ID: t.ID, Gen: t.Gen}, func(o *objectHistory) { o.tombstone = &tombstones[i] })
	}
	h.openMoves = record.Moving(tombstones)
	h.names = record.Names(records)
	if h.plan != nil {
		h.names = h.plan.Names()
	}
	return cmp.Or(recordsErr, record.SkipDamaged(tombstonesErr))
}

func (h *stackHistory) edit(ref record.Ref, change func(*objectHistory)) {
	o, isKnown := h.objects[ref]
	if !isKnown {
		h.generations[ref.ID] = append(h.generations[ref.ID], ref.Gen)
	}
	change(&o)
	h.objects[ref] = o
}

// hasFinishedWrites reports whether the run has ended with all its creates and updates done.
func (h *stackHistory) hasFinishedWrites() bool { return !h.run.HasStoppedShort() || h.run.WentLive() }

// entries returns the journal entries since the run began.
func (o objectHistory) entries() []record.Step { return slices.Concat(o.own, o.later) }

// has reports whether one of the run's own entries matches.
func (o objectHistory) has(matches func(record.Step) bool) bool {
	return slices.ContainsFunc(o.own, matches)
}

// wasDropped reports whether the object's record was dropped since the run began.
func (o objectHistory) wasDropped() bool { return slices.ContainsFunc(o.entries(), isDrop) }

// lastCall returns the run's last entry about a call, or the zero entry.
func (o objectHistory) lastCall() record.Step {
	for _, entry := range slices.Backward(o.own) {
		if entry.IsCall() {
			return entry
		}
	}
	return record.Step{}
}

func isDrop(entry record.Step) bool { return entry.Name == record.StepDropped(entry.ID) }

func isPersist(entry record.Step) bool { return entry.Name == record.StepPersist(entry.ID) }

func isRetirement(entry record.Step) bool {
	return entry.Name == record.StepRetired(entry.ID, entry.Gen)
}

func isRejection(entry record.Step) bool {
	return entry.IsCall() && strings.HasSuffix(entry.Name, ":rejected")
}

// isWork reports whether an entry is about a request to AWS, or about the wait for its result.
func isWork(entry record.Step) bool {
	isRequest := entry.IsCreate() || entry.IsCall()
	return isRequest || entry.IsSettle() || entry.IsFollow()
}

package repair

import (
	"cmp"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file collects what the store has about one run: its plan, and each resource's journal entries, record and
// tombstone. The journal has an entry for each request and each result.
//
// Records show only the present, so the entries are split into the run's own and those of later runs. For example, a
// deploy creates a table's replacement and fails, and the next deploy deletes the old table. The first run's list must
// then say "deleted in a later run". Start at readStackHistory.

// stackHistory is what the store has about one stack since a release began.
type stackHistory struct {
	stack record.StackID
	run   *record.Run // nil if the release has not started the stack
	plan  *plan.Plan  // nil without a run, or if the plan was pruned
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

// A stackLog is what one read of the store has found about a stack. It serves the histories of several runs.
type stackLog struct {
	stack       record.StackID
	runs        []record.Run
	releaseRuns map[string]bool // see stackHistory
	entries     []record.Step   // of the runs that one of those histories may need
	records     []record.Record
	tombstones  []record.Tombstone
}

func readStackHistory(v record.View, stack stackinfo.ReleaseStack, of *record.Run) (*stackHistory, error) {
	releaseRuns := lists.Filter(stack.Runs, func(run record.Run) bool {
		return stackinfo.IsSameCommand(&run, of) && (run.Verb == of.Verb || run.Verb == record.VerbMove)
	})
	log, err := readStackLog(v, stack.ID, stack.Runs, releaseRuns)
	if err != nil {
		return nil, err
	}
	p, err := plan.LoadUsable(v, cmp.Or(stack.Run, &record.Run{}).Plan)
	return log.historyOf(stack.Run, p), err
}

// readStackLog reads what is needed to judge releaseRuns, which are some of a stack's runs.
func readStackLog(v record.View, stack record.StackID, runs, releaseRuns []record.Run) (*stackLog, error) {
	log := &stackLog{stack: stack, runs: runs, releaseRuns: map[string]bool{}}
	if len(releaseRuns) == 0 {
		return log, nil
	}
	for _, run := range releaseRuns {
		log.releaseRuns[run.ID] = true
	}
	own, later := runsSince(runs, &releaseRuns[0])
	journalErr := stackinfo.EachStep(v, stack, func(entry *record.Step) {
		if run := entry.RunID; own[run] || later[run] || log.releaseRuns[run] {
			log.entries = append(log.entries, *entry)
		}
	})
	var recordsErr, tombstonesErr error
	log.records, recordsErr = record.UsableRecords(v, stack)
	log.tombstones, tombstonesErr = v.Tombstones(stack)
	return log, cmp.Or(journalErr, recordsErr, record.SkipDamaged(tombstonesErr))
}

// historyOf returns the history since a run began. The run and its plan may be nil.
func (log *stackLog) historyOf(run *record.Run, p *plan.Plan) *stackHistory {
	h := &stackHistory{stack: log.stack, run: run, plan: p, releaseRuns: log.releaseRuns}
	h.objects = map[record.Ref]objectHistory{}
	h.generations = map[string][]int{}
	h.moveEntries = map[record.Ref]bool{}
	var laterRuns map[string]bool
	if run != nil {
		h.ownRuns, laterRuns = runsSince(log.runs, run)
	}
	for _, entry := range log.entries {
		h.addEntry(entry, laterRuns[entry.RunID])
	}
	h.addRecords(log.records, log.tombstones)
	return h
}

// runsSince returns the IDs of a run's own runs, and of all later runs. Its own runs are the run itself, the recoveries
// that directly follow it, and the attempts with the same saved plan that directly precede it.
func runsSince(runs []record.Run, run *record.Run) (own, later map[string]bool) {
	own = map[string]bool{run.ID: true}
	later = map[string]bool{}
	at := slices.IndexFunc(runs, func(other record.Run) bool { return other.ID == run.ID })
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
	case entry.Name == record.StepConfirmed(entry.ID) && !h.objects[ref].wasDropped():
		// The entry is about an object that an earlier run has deleted. A new object may have the same generation.
	case entry.Name == record.StepMove(entry.ID):
		h.moveEntries[ref] = h.moveEntries[ref] || h.releaseRuns[entry.RunID]
	case h.ownRuns[entry.RunID]:
		if len(h.objects[ref].own) == 0 {
			h.written = append(h.written, ref)
		}
		h.edit(ref, func(o *objectHistory) { o.own = append(o.own, entry) })
	case isLater:
		h.edit(ref, func(o *objectHistory) { o.later = append(o.later, entry) })
	}
}

func (h *stackHistory) addRecords(records []record.Record, tombstones []record.Tombstone) {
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

// isWork reports whether an entry is about a request to AWS, or about the wait for its result.
func isWork(entry record.Step) bool {
	isRequest := entry.IsCreate() || entry.IsCall()
	return isRequest || entry.IsSettle() || entry.IsFollow()
}

package state

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
)

// FateKind says what became of a resource's object.
type FateKind int

const (
	Unknown    FateKind = iota // The store has no trace of the object, which does not prove a delete.
	Here                       // The object's record still has this stack and logical ID.
	Moved                      // The object's record now has another stack or logical ID.
	Retained                   // A Retain policy kept the object, which has a tombstone.
	LetGo                      // The user stopped managing it. It has a tombstone, unless the record was forgotten.
	Deleted                    // The journal shows that the object was deleted.
	CannotTell                 // It moved to a stack that cannot be read, or its move is unfinished.
	HandedOver                 // It moved to another stack, which CloudFormation now manages.
)

// Fate is what became of the object that a stack had under a logical ID.
type Fate struct {
	Kind      FateKind
	Record    *record.Record    // set for Here and Moved; for HandedOver, only the address, type and key are set
	Tombstone *record.Tombstone // set for Retained and LetGo; the tombstone may belong to another stack
	Run       string            // the run that moved or dropped the record, if known
	// Undone is set if the plan undoes the departure: Run is one of the undone runs that were passed to ReadHistory, or
	// the object returns with its data; see Expect.
	Undone bool
	// Optional is set if the resource may be created anew although the departure is undone; see Offer.
	Optional bool
}

// History determines what happened to a resource, from the records, tombstones and moves of all stacks in a scope. A
// missing record does not prove a delete, so callers must check the history before they report an object as deleted or
// create it again (S72).
type History struct {
	stack  *Stack
	undone map[string]int // by run ID: the run's index among the undone runs, oldest first

	traces   map[string][]Fate      // by logical ID: the objects that were ever moved or dropped from that ID
	earlier  map[string]Fate        // by logical ID: its original object, if an undone run moved or dropped it, or see Expect
	lastStep map[string]record.Step // by logical ID; only loaded if undone or unread is set
	retained []*record.Tombstone    // the tombstones of retained objects, in all stacks
	trials   []*record.Tombstone    // see LeftByTrials
	unread   bool                   // some records or tombstones of another stack could not be read

	runs map[record.StackID][]record.Run // loaded only where needed to interpret a tombstone
}

// ReadHistory loads the tombstones, runs and journal steps that a History needs. undone lists the runs since an earlier
// deploy, oldest first. If undone is not empty, the history describes the objects of that deploy.
func ReadHistory(ctx context.Context, st record.Store, s *Stack, undone []string) (*History, error) {
	h := &History{stack: s, undone: map[string]int{}, traces: map[string][]Fate{}, earlier: map[string]Fate{}, unread: s.OthersBad}
	h.runs = map[record.StackID][]record.Run{}
	for i, run := range undone {
		h.undone[run] = i
	}
	if err := st.Read(ctx, h.read); err != nil {
		return nil, fmt.Errorf("read the history of %s: %w", s.ID, err)
	}
	return h, nil
}

func (h *History) read(v record.View) error {
	elsewhere, err := h.otherTombstones(v)
	if err != nil {
		return err
	}
	tombstones := slices.Clone(h.stack.Tombstones())
	if len(h.undone) > 0 || h.unread {
		if err := h.readJournal(v, tombstones); err != nil {
			return err
		}
	}
	for r := range h.stack.All {
		h.trace(Fate{Kind: Moved, Record: r}, r.CreatedBy, r.MovedFrom, r.DroppedFrom)
	}
	tombstones = append(elsewhere, tombstones...)
	for i := range tombstones {
		h.traceTombstone(&tombstones[i])
	}
	for _, fates := range h.traces {
		for _, fate := range fates {
			if fate.Kind != Retained {
				continue
			}
			if err := h.readRuns(v, fate.Tombstone.Stack); err != nil {
				return err
			}
		}
	}
	return h.readCFNTombstones(v, tombstones)
}

// readRuns loads and caches a stack's runs. It ignores damaged runs, because the stack's tombstones are valid without
// them, and one damaged stack must not stop the plans of others.
func (h *History) readRuns(v record.View, stack record.StackID) (err error) {
	if _, isRead := h.runs[stack]; !isRead {
		h.runs[stack], err = v.Runs(stack)
	}
	return record.SkipDamaged(err)
}

// KeptByTrial reports whether an object was retained by the run that ended its stack's trial.
func (h *History) KeptByTrial(f Fate) bool {
	return f.Kind == Retained && record.EndsTrial(h.runs[f.Tombstone.Stack], f.Tombstone.DroppedBy())
}

// runsSinceDrop returns the run that dropped the record of a retained object, followed by the stack's later runs. It
// returns nil if that run is not known.
func (h *History) runsSinceDrop(tombstone *record.Tombstone) []record.Run {
	runs := h.runs[tombstone.Stack]
	i := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == tombstone.DroppedBy() })
	if i < 0 {
		return nil
	}
	return runs[i:]
}

// KeptByDestroy reports whether an object was retained by a destroy of its stack, or before one.
func (h *History) KeptByDestroy(f Fate) bool {
	if f.Tombstone == nil {
		return false
	}
	runs := h.runsSinceDrop(f.Tombstone)
	if len(runs) == 0 {
		return len(h.stack.Records()) == 0
	}
	isDestroy := func(run record.Run) bool { return run.Verb == record.VerbDestroy && len(run.Only) == 0 }
	hasDestroyed := func(run record.Run) bool { return isDestroy(run) && !run.HasStoppedShort() }
	return isDestroy(runs[0]) || slices.ContainsFunc(runs, hasDestroyed)
}

// KeptByRollback reports whether an object was retained by a rollback, and its stack has not been destroyed since.
func (h *History) KeptByRollback(f Fate) bool {
	if f.Kind != Retained {
		return false
	}
	runs := h.runsSinceDrop(f.Tombstone)
	return len(runs) > 0 && runs[0].Verb == record.VerbRollback && !h.KeptByDestroy(f)
}

// NeverWentLive reports whether a rollback retained an object before any deploy with that object had completed.
func (h *History) NeverWentLive(f Fate) bool {
	if !h.KeptByRollback(f) {
		return false
	}
	runs := h.runs[f.Tombstone.Stack]
	before := runs[:len(runs)-len(h.runsSinceDrop(f.Tombstone))]
	created := slices.IndexFunc(before, func(run record.Run) bool { return run.ID == f.Tombstone.CreatedBy })
	wentLive := func(run record.Run) bool { return run.Verb == record.VerbDeploy && run.WentLive() }
	return created >= 0 && !slices.ContainsFunc(before[created:], wentLive)
}

// readCFNTombstones indexes the tombstones of objects that were exported to CloudFormation, or left to CloudFormation
// when a trial ended. Such tombstones are never dropped, so the stack's later runs determine whether they still apply.
func (h *History) readCFNTombstones(v record.View, tombstones []record.Tombstone) error {
	for i := range tombstones {
		tombstone := &tombstones[i]
		if tombstone.Why != record.WhyHandedOver {
			continue
		}
		if err := h.readRuns(v, tombstone.Stack); err != nil {
			return err
		}
		var isBack, isRedeployed bool
		for _, run := range h.runs[tombstone.Stack] {
			if run.Began.After(tombstone.At) {
				isBack = isBack || (run.EndsImport() && run.Verb == record.VerbLetGo) // Only a finished import counts.
				isRedeployed = isRedeployed || run.DeploysAll()
			}
		}
		if len(tombstone.Params) > 0 && !isRedeployed {
			h.trials = append(h.trials, tombstone)
		}
		if tombstone.Stack != h.stack.ID && len(tombstone.MovedFrom) > 0 && !isBack && !h.isRecorded(tombstone) {
			last := &record.Record{Stack: tombstone.Stack, ID: tombstone.ID, Type: tombstone.Type, Key: tombstone.Key}
			h.trace(Fate{Kind: HandedOver, Record: last}, tombstone.CreatedBy, tombstone.MovedFrom, nil)
		}
	}
	return nil
}

// LeftByTrials returns the tombstones, from all stacks in the scope, of objects that may still have values deployed by
// an ended trial. Records do not show those values, because an import records the values of CloudFormation's template.
func (h *History) LeftByTrials() []*record.Tombstone { return h.trials }

// otherTombstones returns the tombstones of the other stacks in the scope.
func (h *History) otherTombstones(v record.View) ([]record.Tombstone, error) {
	stacks, err := v.Stacks()
	var byStack [][]record.Tombstone
	for _, other := range stacks {
		if other.Scope != h.stack.ID.Scope || other == h.stack.ID {
			continue
		}
		theirs, err := v.Tombstones(other)
		h.unread = h.unread || err != nil
		byStack = append(byStack, theirs)
	}
	return slices.Concat(byStack...), err
}

// readJournal finds the last journal step of each resource. It also fills in DroppedFrom on tombstones written by
// earlier versions of Reclaim, which did not store which run dropped the record.
func (h *History) readJournal(v record.View, tombstones []record.Tombstone) error {
	steps, err := v.Steps(h.stack.ID, 0, 0)
	droppedBy := map[uint64]string{}
	h.lastStep = map[string]record.Step{}
	for _, step := range steps {
		if step.Name == record.StepDropped(step.ID) {
			droppedBy[step.Seq] = step.RunID
		}
		if step.Name != record.StepConfirmed(step.ID) {
			h.lastStep[step.ID] = step
		}
	}
	for i := range tombstones {
		if tombstone := &tombstones[i]; len(tombstone.DroppedFrom) == 0 {
			tombstone.DroppedFrom = []record.Departure{{From: tombstone.Address(), Gen: tombstone.Gen, RunID: droppedBy[tombstone.Seq]}}
		}
	}
	return err
}

func (h *History) traceTombstone(tombstone *record.Tombstone) {
	switch {
	case tombstone.Transit != nil && tombstone.Transit.Record != nil:
		r := tombstone.Transit.Record
		h.trace(Fate{Kind: CannotTell}, r.CreatedBy, r.MovedFrom, r.DroppedFrom)
	case len(tombstone.Key) == 0: // The create got no response, so there is no evidence of an object.
	case tombstone.Why == record.WhyRetained, tombstone.Why == record.WhyLetGo:
		if !h.isUndone(tombstone.DroppedBy()) && h.hasMovedOn(tombstone) { // The object's record is traced instead.
			return
		}
		fate := Fate{Kind: Retained, Tombstone: tombstone}
		if tombstone.Why == record.WhyLetGo {
			fate.Kind = LetGo
		}
		if fate.Kind == Retained && !h.isRecorded(tombstone) {
			h.retained = append(h.retained, tombstone)
		}
		// A tombstone is renamed along with its resource, so DroppedFrom may lack its current address.
		present := []record.Departure{{From: tombstone.Address(), RunID: tombstone.DroppedBy()}}
		h.trace(fate, tombstone.CreatedBy, tombstone.MovedFrom, slices.Concat(tombstone.DroppedFrom, present))
	}
}

// recordOf returns the record that manages a tombstone's object again, as after a take-over, or nil.
func (h *History) recordOf(tombstone *record.Tombstone) *record.Record {
	for r := range h.stack.All {
		if r.Type == tombstone.Type && r.Key.Equal(tombstone.Key) {
			return r
		}
	}
	return nil
}

func (h *History) isRecorded(tombstone *record.Tombstone) bool { return h.recordOf(tombstone) != nil }

// hasMovedOn reports whether a tombstone's object was recorded at its old address again, and then moved.
func (h *History) hasMovedOn(tombstone *record.Tombstone) bool {
	r := h.recordOf(tombstone)
	return r != nil && r.Address() != tombstone.LastAddress() && r.WasAt(tombstone.LastAddress())
}

// trace adds an object's fate to h.traces, under every logical ID that the object once had in this stack. moves and
// drops list the addresses that the object's record has left, and createdBy is the run that created the object.
//
// If the object existed before the undone runs, and one of those runs moved or dropped it, trace also adds the fate to
// h.earlier.
func (h *History) trace(fate Fate, createdBy string, moves, drops []record.Departure) {
	var first *record.Departure                     // the earliest departure among the undone runs
	for _, d := range slices.Concat(moves, drops) { // A run moves before it drops.
		if d.From.Stack != h.stack.ID.Name {
			continue
		}
		fate.Run = d.RunID
		h.traces[d.From.ID] = append(h.traces[d.From.ID], fate)
		if h.isUndone(d.RunID) && (first == nil || h.undone[d.RunID] < h.undone[first.RunID]) {
			first = &d
		}
	}
	if first == nil || h.isUndone(createdBy) {
		return
	}
	// An address holds one object at a time. If the undone runs moved or dropped several objects from one address, the
	// first of those objects belonged to the earlier deploy.
	other, taken := h.earlier[first.From.ID]
	if !taken || h.undone[first.RunID] < h.undone[other.Run] {
		fate.Run = first.RunID
		fate.Undone = true
		h.earlier[first.From.ID] = fate
	}
}

func (h *History) isUndone(run string) bool {
	_, undone := h.undone[run]
	return undone
}

// Retained returns the tombstones of retained objects that no record manages, from all stacks in the scope.
func (h *History) Retained() []*record.Tombstone { return h.retained }

// Assign associates a new logical ID with a retained object, so that Fate finds the object under that ID. runs are the
// runs of the tombstone's stack.
func (h *History) Assign(id string, tombstone *record.Tombstone, runs []record.Run) {
	h.traces[id] = append(h.traces[id], Fate{Kind: Retained, Tombstone: tombstone, Run: tombstone.DroppedBy()})
	h.runs[tombstone.Stack] = runs
}

// Expect makes Fate report a retained object as undone, so that a decision takes the object back as a rollback does. It
// does nothing if the logical ID has such a fate already.
func (h *History) Expect(tombstone *record.Tombstone) {
	if _, isTaken := h.earlier[tombstone.ID]; !isTaken {
		h.earlier[tombstone.ID] = Fate{Kind: Retained, Tombstone: tombstone, Run: tombstone.DroppedBy(), Undone: true}
	}
}

// Offer is like Expect, but a decision that cannot prove the object to be ours plans a create instead of blocking.
func (h *History) Offer(tombstone *record.Tombstone) {
	if _, isTaken := h.earlier[tombstone.ID]; !isTaken {
		h.earlier[tombstone.ID] = Fate{Kind: Retained, Tombstone: tombstone, Run: tombstone.DroppedBy(), Undone: true, Optional: true}
	}
}

// AnyType makes Fate match an object of any type.
const AnyType = ""

// Fate returns what happened to the object with a logical ID. It ignores former objects of another type.
func (h *History) Fate(id, typ string) Fate {
	here := h.stack.Peek(id)
	earlier, left := h.earlier[id]
	cameBack := earlier.Record != nil && earlier.Record.Address() == record.Address{Stack: h.stack.ID.Name, ID: id}
	if left && !cameBack && earlier.isOf(typ) {
		return earlier
	}
	if here != nil {
		return Fate{Kind: Here, Record: here}
	}
	// If weights are equal, the last fate wins, because it is the newest.
	var best Fate
	for _, fate := range h.traces[id] {
		if fate.isOf(typ) && h.weight(fate) >= h.weight(best) {
			best = fate
		}
	}
	logged := h.logged(id)
	if logged.Undone && best.Tombstone != nil { // The tombstone is not for the object that the undone runs removed.
		return logged
	}
	return cmp.Or(best, logged)
}

func (f Fate) isOf(typ string) bool {
	switch {
	case typ == AnyType:
		return true
	case f.Record != nil:
		return f.Record.Type == typ
	case f.Tombstone != nil:
		return f.Tombstone.Type == typ
	}
	return true
}

// weight ranks the fates of the objects that once had the same logical ID. Fate returns the fate with the highest
// weight, because that fate matters most when deciding whether to create the resource again.
func (h *History) weight(f Fate) int {
	switch {
	case f.Kind == CannotTell:
		return 4
	case f.Kind == HandedOver, f.Kind == Moved && f.Record.Stack != h.stack.ID:
		return 3
	case f.Tombstone != nil:
		return 2
	case f.Kind == Moved:
		return 1
	}
	return 0
}

// logged derives a resource's fate from its last journal step, for use when no record or tombstone explains it.
func (h *History) logged(id string) Fate {
	step, found := h.lastStep[id]
	if !found {
		return Fate{}
	}
	fate := Fate{Run: step.RunID, Undone: h.isUndone(step.RunID)}
	switch {
	case step.Deletes():
		fate.Kind = Deleted
	case step.Name == record.StepForget(id, step.Gen):
		fate.Kind = LetGo
	case step.Name == record.StepMove(id) && h.unread:
		fate.Kind = CannotTell
	default:
		return Fate{}
	}
	return fate
}

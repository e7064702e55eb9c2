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
	Unknown    FateKind = iota // The store knows nothing of it. That is no proof of a delete.
	Here                       // Its record is at this address.
	Moved                      // Its record is at another address.
	Retained                   // A policy has kept it, and it has a note.
	LetGo                      // A person gave it up. It has a note, unless the record was forgotten.
	Deleted                    // The journal has its delete.
	CannotTell                 // It has left for a stack that cannot be read, or its move is unfinished.
	HandedOver                 // It has moved to another stack, which CloudFormation has now.
)

// Fate is what became of the object that a stack had under a logical ID.
type Fate struct {
	Kind   FateKind
	Record *record.Record    // of Here and Moved; that of HandedOver has only the address, type and key
	Note   *record.Tombstone // of Retained and LetGo; it may belong to another stack
	Run    string            // the run with which it left the address, if that is known
	// Undone is set if that run is among those that the history was asked to look behind.
	Undone bool
}

// History answers "what became of it?" from the records, notes and moves of all stacks in a scope. A missing record alone says
// nothing, so whoever would call an object deleted, or create it again, asks here (S72).
type History struct {
	stack  *Stack
	undone map[string]int // the position of each run

	traces   map[string][]Fate      // by ID: the objects that have ever left it
	earlier  map[string]Fate        // by ID: the object that had it before the undone runs, if it has left since
	lastStep map[string]record.Step // by ID; only read where it matters
	retained []*record.Tombstone    // of all stacks
	trials   []*record.Tombstone    // see LeftByTrials
	unread   bool                   // another stack may have records or notes that are not known

	runs map[record.StackID][]record.Execution // only of the stacks whose notes need them
}

// ReadHistory reads what the stack's records do not tell. undone are the runs since an earlier deploy, oldest first. With them,
// the answers are about the objects of that deploy.
func ReadHistory(ctx context.Context, st record.Store, s *Stack, undone []string) (*History, error) {
	h := &History{stack: s, undone: map[string]int{}, traces: map[string][]Fate{}, earlier: map[string]Fate{}, unread: s.OthersBad}
	h.runs = map[record.StackID][]record.Execution{}
	for i, run := range undone {
		h.undone[run] = i
	}
	if err := st.Read(ctx, h.read); err != nil {
		return nil, fmt.Errorf("read the history of %s: %w", s.ID, err)
	}
	return h, nil
}

func (h *History) read(v record.View) error {
	elsewhere, err := h.otherNotes(v)
	if err != nil {
		return err
	}
	notes := slices.Clone(h.stack.Tombstones())
	if len(h.undone) > 0 || h.unread {
		if err := h.readJournal(v, notes); err != nil {
			return err
		}
	}
	for r := range h.stack.All {
		h.trace(Fate{Kind: Moved, Record: r}, r.CreatedBy, r.MovedFrom, r.DroppedFrom)
	}
	notes = append(elsewhere, notes...)
	for i := range notes {
		h.traceNote(&notes[i])
	}
	for _, fates := range h.traces {
		for _, fate := range fates {
			if fate.Kind != Retained {
				continue
			}
			if err := h.readRuns(v, fate.Note.Stack); err != nil {
				return err
			}
		}
	}
	return h.readHandovers(v, notes)
}

// readRuns reads a stack's runs once. Without them its notes still hold, so a damaged stack does not stop the plans of others.
func (h *History) readRuns(v record.View, stack record.StackID) (err error) {
	if _, isRead := h.runs[stack]; !isRead {
		h.runs[stack], err = v.Executions(stack)
	}
	return record.SkipDamaged(err)
}

// KeptByTrial reports whether an object was retained by the end of a trial, in whichever stack had it by then.
func (h *History) KeptByTrial(f Fate) bool {
	return f.Kind == Retained && record.EndsTrial(h.runs[f.Note.Stack], f.Note.DroppedBy())
}

// readHandovers takes in the notes of what was left to CloudFormation. Those are never dropped, so later runs say whether they hold.
func (h *History) readHandovers(v record.View, notes []record.Tombstone) error {
	for i := range notes {
		note := &notes[i]
		if note.Why != record.WhyHandedOver {
			continue
		}
		if err := h.readRuns(v, note.Stack); err != nil {
			return err
		}
		var isBack, isRedeployed bool
		for _, run := range h.runs[note.Stack] {
			if run.Began.After(note.At) {
				isBack = isBack || (run.EndsImport() && run.Verb == record.VerbLetGo) // The end of a trial leaves it there.
				isRedeployed = isRedeployed || run.DeploysAll()
			}
		}
		if len(note.Params) > 0 && !isRedeployed {
			h.trials = append(h.trials, note)
		}
		if note.Stack != h.stack.ID && len(note.MovedFrom) > 0 && !isBack && !h.isRecorded(note) {
			last := &record.Record{Stack: note.Stack, ID: note.ID, Type: note.Type, Key: note.Key}
			h.trace(Fate{Kind: HandedOver, Record: last}, note.CreatedBy, note.MovedFrom, nil)
		}
	}
	return nil
}

// LeftByTrials returns the notes of the objects that may still have what an ended trial has deployed, in all stacks of the scope.
// No record tells that, since an import records the values of CloudFormation's template.
func (h *History) LeftByTrials() []*record.Tombstone { return h.trials }

// otherNotes returns the notes of the other stacks in the scope.
func (h *History) otherNotes(v record.View) (notes []record.Tombstone, _ error) {
	stacks, err := v.Stacks()
	for _, other := range stacks {
		if other.Scope != h.stack.ID.Scope || other == h.stack.ID {
			continue
		}
		theirs, err := v.Tombstones(other)
		h.unread = h.unread || err != nil
		notes = append(notes, theirs...)
	}
	return notes, err
}

// readJournal finds the last step of each resource. It also dates the notes of earlier releases, which do not name their run.
func (h *History) readJournal(v record.View, notes []record.Tombstone) error {
	steps, err := v.Steps(h.stack.ID, 0, 0)
	droppedBy := map[uint64]string{}
	h.lastStep = map[string]record.Step{}
	for _, step := range steps {
		if step.Name == record.StepDropped(step.ID) {
			droppedBy[step.Seq] = step.Execution
		}
		if step.Name != record.StepConfirmed(step.ID) {
			h.lastStep[step.ID] = step
		}
	}
	for i := range notes {
		if note := &notes[i]; len(note.DroppedFrom) == 0 {
			note.DroppedFrom = []record.Departure{{From: note.Address(), Gen: note.Gen, Execution: droppedBy[note.Seq]}}
		}
	}
	return err
}

func (h *History) traceNote(note *record.Tombstone) {
	switch {
	case note.Transit != nil && note.Transit.Record != nil:
		r := note.Transit.Record
		h.trace(Fate{Kind: CannotTell}, r.CreatedBy, r.MovedFrom, r.DroppedFrom)
	case len(note.Key) == 0: // Its create was never answered, so nothing says that there is an object.
	case note.Why == record.WhyRetained, note.Why == record.WhyLetGo:
		if !h.isUndone(note.DroppedBy()) && h.hasMovedOn(note) { // Its record tells the rest.
			return
		}
		fate := Fate{Kind: Retained, Note: note}
		if note.Why == record.WhyLetGo {
			fate.Kind = LetGo
		}
		if fate.Kind == Retained && !h.isRecorded(note) {
			h.retained = append(h.retained, note)
		}
		// A note follows a rename of its resource, so its own address may be none of those that it has left.
		present := []record.Departure{{From: note.Address(), Execution: note.DroppedBy()}}
		h.trace(fate, note.CreatedBy, note.MovedFrom, slices.Concat(note.DroppedFrom, present))
	}
}

// recordOf returns the record that has a note's object again, as after a take-over, or nil.
func (h *History) recordOf(note *record.Tombstone) *record.Record {
	for r := range h.stack.All {
		if r.Type == note.Type && r.Key.Equal(note.Key) {
			return r
		}
	}
	return nil
}

func (h *History) isRecorded(note *record.Tombstone) bool { return h.recordOf(note) != nil }

// hasMovedOn reports whether a note's object has come back to its address, and has then moved to another.
func (h *History) hasMovedOn(note *record.Tombstone) bool {
	r := h.recordOf(note)
	return r != nil && r.Address() != note.LastAddress() && r.WasAt(note.LastAddress())
}

// trace files an object under each address of this stack that it has left.
func (h *History) trace(fate Fate, createdBy string, moves, drops []record.Departure) {
	var first *record.Departure                     // among the undone runs
	for _, d := range slices.Concat(moves, drops) { // A run moves before it drops.
		if d.From.Stack != h.stack.ID.Name {
			continue
		}
		fate.Run = d.Execution
		h.traces[d.From.ID] = append(h.traces[d.From.ID], fate)
		if h.isUndone(d.Execution) && (first == nil || h.undone[d.Execution] < h.undone[first.Execution]) {
			first = &d
		}
	}
	if first == nil || h.isUndone(createdBy) {
		return
	}
	// An address has one object at a time, so the first to leave it is the one that the earlier deploy had there.
	other, taken := h.earlier[first.From.ID]
	if !taken || h.undone[first.Execution] < h.undone[other.Run] {
		fate.Run = first.Execution
		fate.Undone = true
		h.earlier[first.From.ID] = fate
	}
}

func (h *History) isUndone(run string) bool {
	_, undone := h.undone[run]
	return undone
}

// Retained returns the notes of the objects that a policy has kept and no record has, in all stacks of the scope.
func (h *History) Retained() []*record.Tombstone { return h.retained }

// Assign makes a retained object the fate of a new resource that stands for it. runs are those of the note's stack.
func (h *History) Assign(id string, note *record.Tombstone, runs []record.Execution) {
	h.traces[id] = append(h.traces[id], Fate{Kind: Retained, Note: note, Run: note.DroppedBy()})
	h.runs[note.Stack] = runs
}

// AnyType asks about an object of whatever type.
const AnyType = ""

// Fate says what became of a resource. An object of another type does not count.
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
	// Among equals, the last in the list is the newest.
	var best Fate
	for _, fate := range h.traces[id] {
		if fate.isOf(typ) && h.weight(fate) >= h.weight(best) {
			best = fate
		}
	}
	logged := h.logged(id)
	if logged.Undone && best.Note != nil { // The note is of another object than the one that those runs removed.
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
	case f.Note != nil:
		return f.Note.Type == typ
	}
	return true
}

// weight orders several objects that have left one address by how much they matter to a create there.
func (h *History) weight(f Fate) int {
	switch {
	case f.Kind == CannotTell:
		return 4
	case f.Kind == HandedOver, f.Kind == Moved && f.Record.Stack != h.stack.ID:
		return 3
	case f.Note != nil:
		return 2
	case f.Kind == Moved:
		return 1
	}
	return 0
}

// logged returns what the journal says of a resource that has left no record and no note.
func (h *History) logged(id string) Fate {
	step, found := h.lastStep[id]
	if !found {
		return Fate{}
	}
	fate := Fate{Run: step.Execution, Undone: h.isUndone(step.Execution)}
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

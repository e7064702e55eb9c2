package repair

import (
	"context"
	"fmt"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
)

// This file reports how far an unfinished run has got, step by step. For example, a deploy replaces the table Sessions,
// and is killed while it updates a topic:
//
//	done          Sessions (new)   table created
//	unknown       Topic            topic may have been updated
//	not-started   Sessions (old)   table not deleted; it still has its items
//
// Start at StepStates. steps_history.go reads the store, steps_list.go lists the steps, and steps_judge.go gives each
// its state. steps_check.go and steps_fields.go then ask AWS about the failed and unknown steps. In these files, an
// object is one physical resource: one generation of a logical ID.

// A StepAction is what a step does to its object.
type StepAction string

// The actions of steps.
const (
	StepCreate   StepAction = "create"
	StepUpdate   StepAction = "update"
	StepDelete   StepAction = "delete"
	StepRetain   StepAction = "retain"
	StepMove     StepAction = "move"
	StepRestore  StepAction = "restore" // use a replaced or retained object again
	StepTakeOver StepAction = "adopt"
	StepForget   StepAction = "forget" // drop the record without a delete, for example because the object is gone
)

// IsRemoval reports whether the action takes the object out of its stack.
func (a StepAction) IsRemoval() bool { return a == StepDelete || a == StepRetain || a == StepForget }

// A StepState says how far a step has got.
type StepState string

// The states of steps.
const (
	StepNotStarted StepState = "not-started" // nothing was sent or recorded
	StepLeftOut    StepState = "left-out"    // the step was blocked or not selected
	StepRunning    StepState = "running"     // AWS is still working on the step
	StepDone       StepState = "done"        // the whole step has taken effect
	StepFailed     StepState = "failed"      // AWS refused the step or reported a failure; a part may be applied (S86)
	StepUnknown    StepState = "unknown"     // nothing proves another state
)

// HasStarted reports whether a step in this state may have changed something.
func (s StepState) HasStarted() bool { return s != StepNotStarted && s != StepLeftOut }

// A ReplacementSide tells the two objects of a replacement apart.
type ReplacementSide string

// The sides of a replacement.
const (
	NewObject ReplacementSide = "new"
	OldObject ReplacementSide = "old"
)

// A Step is one action on one object. It is not a record.Step, which is an entry of the journal.
type Step struct {
	Stack    record.StackID  `json:"stack"` // of a move, the destination
	ID       string          `json:"id"`
	Name     string          `json:"name,omitempty"` // the display name, if it differs from ID
	Type     string          `json:"type"`
	Gen      int             `json:"gen"`
	Physical string          `json:"physical,omitempty"`
	Action   StepAction      `json:"action"`
	Side     ReplacementSide `json:"replacement,omitempty"`
	From     record.Address  `json:"movedFrom,omitzero"`
	State    StepState       `json:"state"`
	Reason   string          `json:"reason,omitempty"`
	// NotChanged is set if the state is failed only because AWS was busy, and a stopping run did not retry. AWS has
	// executed none of the step's calls.
	NotChanged bool `json:"notChanged,omitempty"`
	// Unread is set if the state is unknown because AWS could not be read. Reason then has the error.
	Unread bool `json:"unread,omitempty"`
	// Fields has the properties that an unfinished update was changing. Their values never affect State (S88).
	Fields []StepField `json:"fields,omitempty"`
	// Exists says whether a read has found the object of an unfinished step. It is nil without a read, and if the read
	// has found another object under the same name.
	Exists *bool `json:"exists,omitempty"`
	// ReadError says why AWS could not be asked about an unfinished step.
	ReadError string `json:"readError,omitempty"`

	// RecheckAt is the end of the visibility delay if the read may be late, and otherwise zero.
	RecheckAt time.Time `json:"-"`
	// ItemGen is the generation of the plan item that the step belongs to, or 0 if no item has announced the step.
	ItemGen int `json:"-"`
	// Data names what an object of the type holds, such as "items". It is "" for a type without data.
	Data string `json:"-"`
	// Untouched is set if the plan found the object, and the store shows no change to it since.
	Untouched bool `json:"-"`
	// Needless is set if an update is done because the run found nothing to change.
	Needless bool `json:"-"`
	// WasWaiting is set with NotChanged if the run was killed while it waited to send a refused create again.
	WasWaiting bool `json:"-"`
	// RolledBack is set if the object is the new side of a replacement that a rollback has undone.
	RolledBack bool `json:"-"`
	// ByLaterRun is set if a later run has removed the object.
	ByLaterRun bool `json:"-"`
	// Call is the call whose result the store lacks, or nil.
	Call *record.InFlight `json:"-"`
	// Rev is the revision of the record that the state is based on, or 0.
	Rev uint64 `json:"-"`

	// The remaining fields are set only in a Listing.

	// Run is the ID of the run that gives the step its state. It is "" for a move.
	Run string `json:"-"`
	// Level is the index in Listing.Levels of the plans that describe the step.
	Level int `json:"-"`
	// RolloutUnfinished is set if the step has created a revision that may not be in service.
	RolloutUnfinished bool `json:"-"`
	// MovedAway is set if the object has got another address since the step, under which it may have changed again.
	MovedAway bool `json:"-"`
}

// Ref returns the generation that the step works on.
func (s *Step) Ref() record.Ref { return record.Ref{ID: s.ID, Gen: s.Gen} }

// Concerns reports whether the step is in a stack, or moves a resource out of that stack.
func (s *Step) Concerns(stack record.StackID) bool {
	return s.Stack == stack || (s.Stack.Scope == stack.Scope && s.From.Stack == stack.Name)
}

// trackedStep is a step with the data that its state is derived from.
type trackedStep struct {
	Step
	item *plan.Item // nil if no item has announced the step
	// record is nil if the record is gone, or if a later run has overwritten what the step left there.
	record *record.Record

	shown   *plan.Item // describes the step's changes: item, or item joined with those of earlier attempts
	planned StepAction // the action before judge has corrected it

	isRevision    bool         // set only in a Listing, as is revisionsUsed
	revisionsUsed []record.Ref // the revisions that the object uses once the step is done
}

// StepStates returns every step of a run's command, except those of the stacks that never started. It writes nothing
// (S37). The states come from the journal, the records and the tombstones. Events are never used, because a kill can
// lose the last events, and another machine has none.
//
// With check, StepStates asks AWS about the failed and unknown steps. A caller that has just gathered findings passes
// them as known, so that AWS is not asked twice.
func (rp *Repair) StepStates(ctx context.Context, run *record.Run, check bool, known ...recovery.Finding) ([]Step, error) {
	return rp.stepStatesWhere(ctx, run, check, known, func(*trackedStep) bool { return true })
}

// StepStatesIn is StepStates for one stack of the release. It includes the moves out of that stack.
func (rp *Repair) StepStatesIn(ctx context.Context, stack record.StackID, run *record.Run, check bool,
	known ...recovery.Finding) ([]Step, error) {
	return rp.stepStatesWhere(ctx, run, check, known, func(s *trackedStep) bool { return s.Concerns(stack) })
}

func (rp *Repair) stepStatesWhere(ctx context.Context, run *record.Run, check bool, known []recovery.Finding,
	isWanted func(*trackedStep) bool) ([]Step, error) {
	steps, err := rp.Read(ctx, func(v record.View) ([]*trackedStep, error) {
		return rp.storedSteps(v, run)
	})
	if err != nil {
		return nil, fmt.Errorf("read the steps of %s: %w", run.ID, err)
	}
	steps = lists.Filter(steps, isWanted)
	if check {
		rp.checkByStack(ctx, steps, known)
	}
	return lists.Map(steps, rp.withData), nil
}

// storedSteps returns the steps of a release, with the states that the store shows. Moves come first, as in a run.
func (rp *Repair) storedSteps(v record.View, run *record.Run) ([]*trackedStep, error) {
	stacks, err := rp.stackInfo.StacksOfRelease(v, run)
	if err != nil {
		return nil, err
	}
	var histories []*stackHistory
	var steps []*trackedStep
	isOvertaken := false
	for _, stack := range stacks {
		h, err := readStackHistory(v, stack, run)
		if err != nil {
			return nil, err
		}
		histories = append(histories, h)
		isOvertaken = isOvertaken || stack.Overtaken
		if h.run != nil {
			steps = append(steps, rp.stepsWithFields(h)...)
		}
	}
	for _, s := range steps {
		s.Untouched = s.Untouched && !isOvertaken
	}
	return append(moveSteps(histories), steps...), nil
}

// stepsWithFields returns the steps of one stack's run, with the properties that the unfinished updates were changing.
func (rp *Repair) stepsWithFields(h *stackHistory) []*trackedStep {
	steps := h.steps()
	for _, s := range steps {
		rp.addFields(s, h.objects[s.Ref()])
	}
	return steps
}

// addFields adds the properties that an unfinished update was changing, unless a later run has written to its object.
func (rp *Repair) addFields(s *trackedStep, o objectHistory) {
	if !s.isReadable() || len(o.later) > 0 {
		return
	}
	if schema, isKnown := rp.Types.Lookup(s.Type); isKnown {
		s.Fields = s.plannedFields(schema)
	}
}

// StepsNotStarted returns the steps of a plan that has got no run. Only the process that made such a plan knows it.
func (rp *Repair) StepsNotStarted(p *plan.Plan) []Step {
	h := &stackHistory{stack: p.Stack, plan: p, run: &record.Run{}}
	return lists.Map(append(moveSteps([]*stackHistory{h}), h.plannedSteps()...), rp.withData)
}

// withData returns the exported part of a step, with the name of the data that its type holds.
func (rp *Repair) withData(s *trackedStep) Step {
	step := s.Step
	schema, isKnown := rp.Types.Lookup(s.Type)
	if isKnown && schema.DataBearing && !schema.Revision {
		step.Data = schema.Data
	}
	return step
}

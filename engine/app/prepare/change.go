package prepare

import (
	"context"
	"maps"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
)

// TakeOvers are those that the request named, and those of a saved plan that the user approved when asked.
func (c *Change) TakeOvers(grants plan.Grants) map[string]string {
	approved := c.Plan.TakeOvers()
	maps.DeleteFunc(approved, func(id, _ string) bool { return !grants.Has(id, plan.GrantAdopt) })
	maps.Copy(approved, c.takeOver)
	return approved
}

// Bind opens the stack of a change that has only a saved plan.
func (pl *Planner) Bind(ctx context.Context, c *Change) (*Change, error) {
	switch {
	case c.Stack != nil:
		return c, nil
	case c.Plan.Verb == plan.VerbDeploy:
		return pl.reopen(ctx, c.Plan, Request{})
	case c.Plan.HasTemplate():
		return pl.reopenStored(ctx, c.Plan, Request{})
	}
	w, err := pl.Connect(ctx, c.Plan.Stack)
	return &Change{Plan: c.Plan, Stack: w}, err
}

// CheckStoreCurrent lets an old backup only take resources back: the missing runs may have created, retained or imported anything (S35).
func (c *Change) CheckStoreCurrent(ctx context.Context) error {
	changes := func(it *plan.Item) bool {
		return it.CanRun() && it.Action != action.Reclaim && it.Action != action.Adopt
	}
	onlyTakesBack := c.Plan.Verb == plan.VerbDeploy && !c.Plan.Any(changes)
	if c.Stack == nil || onlyTakesBack {
		return nil
	}
	st := c.Stack.Store
	stack := c.Plan.Stack
	if c.Plan.Any(DropsRecord) {
		err := st.Read(ctx, func(v record.View) error {
			exports, err := record.HasExports(v, c.Plan.Stack)
			if exports { // a missing run of any stack may have begun to import one
				stack = record.StackID{}
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return workspace.CheckNoRunMissing(ctx, st, stack)
}

// DropsRecord reports whether an item removes a record from the store, which calls for a backup first.
func DropsRecord(it *plan.Item) bool {
	switch it.Action {
	case action.Delete, action.Replace, action.Retain:
		return true
	}
	return it.Removal
}

// A Change is a plan, bound to the template and parameters it was made from. Other people's plans never affect it.
// &Change{Plan: saved} is valid too: its run then loads the template and checks that it is unchanged.
type Change struct {
	Plan        *plan.Plan
	OnlyOutputs bool // no resource changes, but an output or export does

	Stack    *workspace.Stack  // nil until Planner.Bind, if only the plan is known
	Target   *Target           // nil without a template
	stored   *StoredTarget     // set instead of Target if the plan is of a stored source
	params   map[string]string // includes secrets, which the plan lacks
	takeOver map[string]string
	Impacts  []planner.Impact // on other stacks
	// storedOutputs are those that the stack had when it was planned. They are nil for a saved plan.
	storedOutputs []record.Output
	runs          []record.Execution // that the stack had when the plan's template was bound
	Release       *record.Release    // that of its selection
	// movedAtStart are the answers of a saved plan that had already changed when the command began. The deploy uses the saved values.
	movedAtStart []resource.Answered

	// These serve the advice.
	Asked         command.Invocation // it has no verb if only the plan is known
	PlanSet       *PlanSet           // nil unless it is one of several stacks
	OrphanArgs    []string           // repeat the removal of one orphan
	Renamings     []Renaming         // of the stack itself
	ImporterStays error              // its refusal, if an importer would not follow
	OnlySaved     bool               // it may be deployed only from a saved plan
	wasDeployed   bool               // see WasDeployed
	LacksBucket   bool               // for its assets
	// PlanWith plans a variation of the same, and saves nothing. It is nil for a saved plan.
	PlanWith func(context.Context, Variation) (*plan.Plan, error)
}

// findImpacts notes what the change's plan does to the other stacks.
func (c *Change) findImpacts(ctx context.Context) (err error) {
	c.Impacts, err = planner.Impacts(ctx, record.WithRuns(c.Stack.Store, c.Stack.ID, c.runs), c.Plan)
	return err
}

// A Variation is what a suggested command would plan otherwise than the one that was typed.
type Variation struct {
	Moves    []string          // all values of --move
	TakeOver map[string]string // further take-overs
	Earlier  plan.Earlier      // the new plans of the stacks that go first; nil keeps the imported values
}

// WasDeployed reports whether an earlier command has carried out all of a saved plan, and nothing else has run in its stack since.
func (c *Change) WasDeployed() bool { return c.wasDeployed }

func wasDeployed(p *plan.Plan, runs []record.Execution) bool {
	for _, e := range slices.Backward(runs) {
		if !stackinfo.IsRunOf(&e, p) {
			return false
		}
		if e.Complete() && !e.CleanUpLeft && !e.OutputsFailed {
			return true
		}
	}
	return false
}

// WereDeployed reports whether some changes are saved plans whose work an earlier command has done.
func WereDeployed(changes []*Change) bool {
	isOpen := func(c *Change) bool { return !c.wasDeployed && !c.Plan.Unchanged() }
	return slices.ContainsFunc(changes, (*Change).WasDeployed) && !slices.ContainsFunc(changes, isOpen)
}

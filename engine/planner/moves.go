package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file applies moves before a deploy is planned. A move gives an existing resource another logical ID or stack, as
// with --move Orders=Sales or a moved: entry in reclaim.yaml. Package move chooses the moves. The planner then works on
// a preview of the store in which the record of Orders is already called Sales, so it plans no create and no delete.
// Start at chooseMoves.

// chooseMoves selects the moves to apply. The rest of the plan is made as if they were already done.
func (m *maker) chooseMoves(ctx context.Context) error {
	neighbours, err := m.neighbours(ctx)
	if err != nil {
		return err
	}
	stacks, err := m.movableStacks(ctx, neighbours)
	if err != nil {
		return err
	}
	m.Runs = stacks[0].Runs
	request := m.Request.Move
	if m.Request.Stored != nil {
		m.since = runsAfter(m.Runs, m.Request.Stored.AsOf)
		request.Back = m.reverseMoves()
	}
	if request.None { // --move none accepts the current IDs where a move cannot be reversed.
		m.Stuck = nil
	}
	m.Moves, err = move.Choose(ctx, m.moveEnv(), request, stacks, neighbours.OtherStacks)
	if err != nil {
		return err
	}
	for _, mv := range m.Moves.Moves {
		if mv.To.Stack != m.Stack.Name {
			m.Departures = append(m.Departures, departure(m.State.Current(mv.From.ID), mv.To))
		}
	}
	return m.assumeMoved(ctx, m.Moves.Moves)
}

// Neighbours are the other stacks of an app, to and from which a resource may move.
type Neighbours struct {
	Own         move.Stack   // the planned stack; only Path and Stage are set
	Stacks      []move.Stack // those in the same scope, without their records; one that cannot be read has no graph
	OtherStacks []string     // the names of the app's remaining stacks
}

// A NeighbourQuery specifies which Neighbours to load, and how.
type NeighbourQuery struct {
	Also []string // stacks to include even if they are no longer in the app
	// Expand expands the macros in the neighbours' templates. This requires a call to CloudFormation, but such
	// templates cannot be read otherwise.
	Expand bool
}

func (m *maker) moveEnv() move.Env { return move.Env{Cloud: m.Env.Cloud, Sealer: m.Env.Sealer} }

// runsAfter returns the IDs of the runs that came after the given run.
func runsAfter(runs []record.Run, id string) []string {
	return pass.RunIDs(runs[slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == id })+1:])
}

// movableStacks returns this stack followed by its neighbours, each with its stored records and runs.
func (m *maker) movableStacks(ctx context.Context, neighbours Neighbours) ([]move.Stack, error) {
	own := neighbours.Own
	own.ID = m.Stack
	own.Graph = m.Graph
	own.Records = m.State.Records()
	stacks := []move.Stack{own}
	for _, s := range neighbours.Stacks {
		s.Records = lists.Filter(m.State.Others, func(r record.Record) bool { return r.Stack == s.ID })
		stacks = append(stacks, s)
	}
	return stacks, m.Env.Store.Read(ctx, func(v record.View) error {
		for i := range stacks {
			if err := m.readPast(v, &stacks[i]); err != nil {
				return fmt.Errorf("read the earlier runs of %s: %w", stacks[i].ID.Name, err)
			}
		}
		return nil
	})
}

// readPast loads a stack's runs. It also loads the tombstones and moved IDs if --move specifies a pair, or if the stack
// was exported to CloudFormation or has ended a trial.
func (m *maker) readPast(v record.View, s *move.Stack) (err error) {
	s.Runs, err = v.Runs(s.ID)
	hadTrial := len(record.TrialDestroys(s.Runs)) > 0
	needsMore := m.moveIsTyped() || record.CustodyOf(s.Runs).Holder == record.HandedOver || hadTrial
	if err != nil || !needsMore {
		return err
	}
	journal, journalErr := v.Steps(s.ID, 0, 0)
	for _, step := range journal {
		if step.Name == record.StepMove(step.ID) {
			s.MovedIDs = append(s.MovedIDs, step.ID)
		}
	}
	s.Tombstones, err = v.Tombstones(s.ID)
	return cmp.Or(journalErr, err)
}

// departure returns the item for a resource that moves to another stack. Its action is Retain, because this stack gives
// up the record without changing the object.
func departure(r *record.Record, to record.Address) plan.Item {
	it := plan.Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status, Physical: r.Physical, Key: r.Key,
		Construct: r.Construct, Removal: true, MovesTo: to}
	it.Act(action.Retain, plan.ApprovalChange, words.MovesOut.With(to))
	return it
}

// moveIsTyped reports whether any requested pair comes from --move rather than from reclaim.yaml.
func (m *maker) moveIsTyped() bool {
	return slices.ContainsFunc(m.Request.Move.Pairs, func(p move.Pair) bool { return !p.FromProject })
}

// neighbours loads the app's other templates, but only if a resource may have moved. Most plans skip this work.
func (m *maker) neighbours(ctx context.Context) (Neighbours, error) {
	loses := slices.ContainsFunc(m.State.Records(), func(r record.Record) bool {
		p, known := m.Env.Cloud.Provider(r.Type)
		movable := known && move.KeepsItsObject(p.Schema())
		return !m.InTemplate(r.ID) && (movable || r.MovedIn() || len(m.Request.Move.Pairs) > 0)
	})
	typesElsewhere := map[string]bool{}
	for i := range m.State.Others {
		typesElsewhere[m.State.Others[i].Type] = true
	}
	mayGain := slices.ContainsFunc(m.Graph.Resources, func(r *template.Resource) bool {
		return typesElsewhere[r.Type] && m.State.Current(r.ID) == nil && move.KeepsItsObject(r.Schema)
	})
	namesNew := len(m.Request.Move.Pairs) > 0 && slices.ContainsFunc(m.Graph.Resources, func(r *template.Resource) bool { return m.State.Peek(r.ID) == nil })
	mayMove := m.moveIsTyped() || loses || mayGain || namesNew
	if m.opts.Neighbours == nil || !mayMove {
		return Neighbours{}, nil
	}
	return m.opts.Neighbours(ctx, NeighbourQuery{Also: m.holdersOfWanted(), Expand: m.moveIsTyped() || !m.swapsOnlyRevisions()})
}

// swapsOnlyRevisions reports whether the template adds and removes only revisions, as in a release that changes only
// code.
func (m *maker) swapsOnlyRevisions() bool {
	dropsOther := slices.ContainsFunc(m.State.Records(), func(r record.Record) bool {
		p, known := m.Env.Cloud.Provider(r.Type)
		isRevision := known && p.Schema().Revision
		return !m.InTemplate(r.ID) && !isRevision
	})
	addsOther := slices.ContainsFunc(m.Graph.Resources, func(r *template.Resource) bool { return m.State.Peek(r.ID) == nil && !r.Schema.Revision })
	return !dropsOther && !addsOther
}

// holdersOfWanted lists the stacks that hold a resource which moved out of this stack and which the template declares
// again.
func (m *maker) holdersOfWanted() (stacks []string) {
	for i := range m.State.Others {
		r := &m.State.Others[i]
		wantedBack := func(was record.Departure) bool { return was.From.Stack == m.Stack.Name && m.InTemplate(was.From.ID) }
		if slices.ContainsFunc(r.MovedFrom, wantedBack) {
			stacks = append(stacks, r.Stack.Name)
		}
	}
	return stacks
}

// assumeMoved switches the planner to a preview of the store in which the moves are already done.
func (m *maker) assumeMoved(ctx context.Context, moves []record.Move) error {
	if len(moves) == 0 {
		return nil
	}
	preview, err := move.Preview(ctx, m.Env.Store, m.Stack.Scope, moves)
	if err != nil {
		return fmt.Errorf("read the records that move: %w", err)
	}
	records, err := state.Read(ctx, preview, m.Stack, m.Env.Now())
	if err != nil {
		return err
	}
	m.Env.Store = preview
	m.use(records)
	return nil
}

// recheckCreates refuses a saved plan if another run has since created one of its resources and that resource has
// moved. The logical ID is free again, so the run would not see the plan as stale, and would create a duplicate (S17).
func recheckCreates(ctx context.Context, env decide.Env, p *plan.Plan) error {
	creates := lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Create })
	if len(creates) == 0 {
		return nil
	}
	records, err := state.Read(ctx, env.Store, p.Stack, env.Now())
	if err != nil {
		return err
	}
	history, err := state.ReadHistory(ctx, env.Store, records, nil)
	if err != nil {
		return err
	}
	for _, it := range creates {
		if fate := history.Fate(it.ID, it.Type); fate.Kind == state.Moved && fate.Record.AckedAt.After(p.MadeAt) {
			return words.PlanOlderThanMove.With(it.ID, fate.Record.Address().In(p.Stack.Name)).AsRefusal()
		}
	}
	return nil
}

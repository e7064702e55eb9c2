package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Neighbours are the other stacks of an app, to and from which a resource may move.
type Neighbours struct {
	Own       move.Stack   // only Path and Stage
	Stacks    []move.Stack // those in the same scope, without their records
	Elsewhere []string     // the names of the others
}

// chooseMoves decides about moves. The rest of the plan is made as if they were done.
func (m *maker) chooseMoves(ctx context.Context) error {
	neighbours, err := m.neighbours(ctx)
	if err != nil {
		return err
	}
	own := neighbours.Own
	own.ID = m.stack
	own.Graph = m.graph
	own.Records = m.state.Records()
	stacks := []move.Stack{own}
	for _, s := range neighbours.Stacks {
		s.Records = lists.Filter(m.state.Others, func(r record.Record) bool { return r.Stack == s.ID })
		stacks = append(stacks, s)
	}
	if m.moveIsTyped() {
		if err := m.readJustMoved(ctx, stacks); err != nil {
			return err
		}
	}
	m.moves, err = move.Choose(ctx, move.Env{Cloud: m.env.Cloud, Sealer: m.env.Sealer}, m.opts.Move, stacks, neighbours.Elsewhere)
	if err != nil {
		return err
	}
	for _, mv := range m.moves.Moves {
		if mv.To.Stack != m.stack.Name {
			m.departures = append(m.departures, departure(m.state.Current(mv.From.ID), mv.To))
		}
	}
	return m.assumeMoved(ctx, m.moves.Moves)
}

// departure is the item of a resource that goes to another stack. Like a retained one, it leaves this stack and is not touched.
func departure(r *record.Record, to record.Address) plan.Item {
	it := plan.Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status, Physical: r.Physical, Key: r.Key,
		Construct: r.Construct, Removal: true, MovesTo: to}
	it.Act(action.Retain, plan.GrantChange, words.MovesOut.With(to))
	return it
}

// moveIsTyped reports whether the command line names a move, and not only reclaim.yaml.
func (m *maker) moveIsTyped() bool {
	return slices.ContainsFunc(m.opts.Move.Pairs, func(p move.Pair) bool { return !p.Standing })
}

// readJustMoved fills in each stack's JustMoved.
func (m *maker) readJustMoved(ctx context.Context, stacks []move.Stack) error {
	return m.env.Store.Read(ctx, func(v record.View) error {
		for i := range stacks {
			s := &stacks[i]
			runs, runErr := v.Executions(s.ID)
			journal, journalErr := v.Steps(s.ID, 0, 0)
			if err := cmp.Or(runErr, journalErr); err != nil {
				return fmt.Errorf("read the earlier moves of %s: %w", s.ID.Name, err)
			}
			s.JustMoved = record.JustMoved(runs, journal)
		}
		return nil
	})
}

// neighbours loads other templates only if something can have moved, which in most plans nothing has.
func (m *maker) neighbours(ctx context.Context) (Neighbours, error) {
	loses := slices.ContainsFunc(m.state.Records(), func(r record.Record) bool {
		p, known := m.env.Cloud.Provider(r.Type)
		return !m.inTemplate(r.ID) && known && move.KeepsItsObject(p.Schema())
	})
	typesElsewhere := map[string]bool{}
	for i := range m.state.Others {
		typesElsewhere[m.state.Others[i].Type] = true
	}
	mayGain := slices.ContainsFunc(m.graph.Resources, func(r *template.Resource) bool {
		return typesElsewhere[r.Type] && m.state.Current(r.ID) == nil && move.KeepsItsObject(r.Schema)
	})
	mayMove := m.moveIsTyped() || loses || mayGain
	if m.opts.Neighbours == nil || !mayMove {
		return Neighbours{}, nil
	}
	return m.opts.Neighbours(ctx)
}

// assumeMoved makes the plan go by the records as they will be after the moves.
func (m *maker) assumeMoved(ctx context.Context, moves []record.Move) error {
	if len(moves) == 0 {
		return nil
	}
	preview, err := move.Preview(ctx, m.env.Store, m.stack.Scope, moves)
	if err != nil {
		return fmt.Errorf("read the records that move: %w", err)
	}
	records, err := state.Read(ctx, preview, m.stack, m.env.Now())
	if err != nil {
		return err
	}
	m.env.Store = preview
	m.use(records)
	return nil
}

// noteMoves puts the chosen moves into the plan.
func (m *maker) noteMoves(p *plan.Plan) {
	p.Moves = m.moves.Moves
	p.NothingElseMoved = m.opts.Move.None
	for _, note := range m.moves.Notes {
		p.Note(note)
	}
	for i := range p.Items {
		it := &p.Items[i]
		r := m.state.Peek(it.ID)
		if r == nil || !r.TagsBehind || it.Removal {
			continue
		}
		it.MovedFrom = r.LastAddress()
		if it.Action == action.Replace {
			it.Also(words.MovedAndReplaced.With(it.MovedFrom.In(m.stack.Name)))
		}
	}
}

// maxSuggestions limits how many of several fits one item lists.
const maxSuggestions = 5

// suggestMoves marks the removals and the new resources that look like one resource.
func (m *maker) suggestMoves(items []plan.Item) {
	byAddress := make(map[record.Address]*plan.Item, len(items))
	for i := range items {
		if it := &items[i]; !it.Removal || (!m.inTemplate(it.ID) && m.state.IsCurrent(it.Ref())) {
			byAddress[m.address(it.ID)] = it
		}
	}
	for _, match := range m.moves.Matches {
		var ours []*plan.Item
		for _, from := range match.Old {
			if it := byAddress[from]; it != nil {
				m.suggest(it, match, []record.Address{from}, match.New)
				ours = append(ours, it)
			}
		}
		for _, to := range match.New {
			if it := byAddress[to]; it != nil {
				m.suggest(it, match, match.Old, []record.Address{to})
				ours = append(ours, it)
			}
		}
		if slices.ContainsFunc(match.Old, m.hasData) {
			m.protectData(match, ours)
		}
	}
	if !m.opts.Move.None {
		m.hintAtMoves(items)
		m.blockMovedAway(byAddress)
	}
}

func (m *maker) address(id string) record.Address { return record.Address{Stack: m.stack.Name, ID: id} }

// suggest gives an item the moves between two lists of addresses, of which one has only the item's own.
func (m *maker) suggest(it *plan.Item, match move.Match, olds, news []record.Address) {
	var flags []string
	for _, from := range olds[:min(len(olds), maxSuggestions)] {
		for _, to := range news[:min(len(news), maxSuggestions)] {
			mv := record.Move{From: from, To: to}
			it.LooksMoved = append(it.LooksMoved, plan.Suggestion{Move: mv, Typed: m.moves.Typed(mv), Certain: match.Certain()})
			flags = append(flags, m.moveFlag(mv))
		}
	}
	switch {
	case it.Why.Has(words.KeepByMoving):
		// The explanation already suggests this move.
	case !match.Certain():
		it.Also(words.SeveralFitMove.With(strings.Join(flags, " or ")))
	case it.Removal:
		it.Also(words.MaybeRenamedTo.With(news[0].In(m.stack.Name), flags[0]))
	default:
		it.Also(words.MaybeRenamedFrom.With(olds[0].In(m.stack.Name), flags[0]))
	}
	if from := olds[0]; match.Certain() && !it.Removal && from.Stack == m.stack.Name {
		it.Follows = []string{from.ID}
	}
}

func (m *maker) moveFlag(mv record.Move) string {
	return command.Shell("--move", m.moves.Typed(mv).String())
}

// hasData reports whether deleting a resource of this stack or another would lose data.
func (m *maker) hasData(at record.Address) bool {
	for r := range m.state.All {
		if r.Address() == at {
			p, _ := m.env.Cloud.Provider(r.Type) // Only known types are matched.
			return p.Schema().DataBearing && !state.Keeps(r.DeletionPolicy)
		}
	}
	return false
}

// protectData keeps a deploy from putting an empty resource in the place of one that may only have moved. After that nothing would
// look moved any more, and the next plan would offer to delete the data.
//
// Within a stack, the create waits until the delete is approved (S61). Two stacks have no run in common, so there the user must say.
func (m *maker) protectData(match move.Match, ours []*plan.Item) {
	withinStack := len(ours) == len(match.Old)+len(match.New)
	for _, it := range ours {
		emptyOne := it.Action == action.Create && !match.SameKey
		wantedElsewhere := it.Action == action.Delete && match.SameKey
		switch {
		case withinStack && it.CanRun() && it.Group == "":
			it.Group = ours[0].ID
		case !withinStack && (emptyOne || wantedElsewhere):
			it.Block(verdict.ClaimedTwice, words.NotAMove.With(), it.Why[len(it.Why)-1])
		}
	}
}

// hintAtMoves names the flag for a rename with an edit, which nothing can detect. It does so only where data is at stake.
func (m *maker) hintAtMoves(items []plan.Item) {
	unexplained := func(it *plan.Item) bool { return len(it.LooksMoved) == 0 }
	added := map[string][]string{} // by type
	for i := range items {
		if it := &items[i]; it.Action == action.Create && it.Status == "" && unexplained(it) {
			added[it.Type] = append(added[it.Type], it.ID)
		}
	}
	for i := range items {
		it := &items[i]
		losesData := it.Action == action.Delete && !m.inTemplate(it.ID) && slices.Contains(it.Needs, plan.GrantDataLoss)
		ids := added[it.Type]
		oneSuccessor := len(ids) == 1 && !resource.IsCustom(it.Type)
		if losesData && unexplained(it) && oneSuccessor {
			it.Also(words.MoveIfRenamed.With(ids[0], m.moveFlag(record.Move{From: m.address(it.ID), To: m.address(ids[0])})))
		}
	}
}

// blockMovedAway blocks the create of a resource that has gone to another stack, as the template of an old checkout would ask for.
func (m *maker) blockMovedAway(items map[record.Address]*plan.Item) {
	for i := range m.state.Others {
		r := &m.state.Others[i]
		for _, d := range r.MovedFrom {
			it := items[d.From]
			if it == nil || it.Type != r.Type || m.state.Current(it.ID) != nil {
				continue
			}
			back := command.Shell("--move", record.Move{From: r.Address(), To: d.From}.String())
			it.Block(verdict.ClaimedTwice, words.MovedAway.With(r.Address(), d.Execution, back))
		}
	}
}

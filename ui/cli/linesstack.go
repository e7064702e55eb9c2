package cli

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen"
)

// stacksInLines is the first screen: every stack of the store.
func (s *session) stacksInLines(ctx context.Context) ([]door, error) {
	st, err := s.openStore(false, false)
	if err != nil {
		return nil, err
	}
	defer st.Close()
	sums, err := s.summaries(ctx, st)
	if err != nil {
		return nil, err
	}
	s.rep.text = "Stacks of the store " + st.Dir() + ": " + fmt.Sprint(len(sums)) + ".\n"
	var doors []door
	for i := range sums {
		doors = append(doors, door{stackLine(&sums[i]), s.behind(s.stackInLines(sums[i].ID))})
	}
	if len(doors) == 0 {
		s.rep.text += s.page().Status(nil)
	}
	return append(doors, door{"types of resources", s.behind(s.typesInLines)}, door{"read the store again", stay}), nil
}

// behind opens a screen behind another.
func (s *session) behind(page func(context.Context) ([]door, error)) func(context.Context) error {
	return func(ctx context.Context) error { return s.screen(ctx, deeper, page) }
}

// stay leads nowhere: the page is asked for again.
func stay(context.Context) error { return nil }

// stackLine is a stack, and what is the matter with it.
func stackLine(sum *text.Stack) string {
	line := "stack " + sum.ID.String()
	if n := len(sum.Uncertain); n > 0 {
		line += fmt.Sprintf(", %d uncertain", n)
	}
	if n := len(sum.Bad); n > 0 {
		line += fmt.Sprintf(", %d unreadable", n)
	}
	if sum.Hold != nil {
		line += ", held by " + sum.Hold.Execution + ", process " + sum.Hold.Liveness()
	}
	return line
}

// stackInLines is the screen of one stack: what the store knows of it.
func (s *session) stackInLines(id record.StackID) func(context.Context) ([]door, error) {
	word := id.String()
	return func(ctx context.Context) ([]door, error) {
		doors := []door{
			{"plan: review the last one, and deploy it", s.behind(s.planInLines(id))},
			{"recover: step through what is uncertain", func(ctx context.Context) error {
				return s.recover(ctx, &recoverOptions{parallel: plan.DefaultParallel}, word)
			}},
			{"orphans: what nobody looks after", s.behind(s.orphansInLines(word))},
			{"history: what was run, and how it ended", s.behind(s.historyInLines(word))},
			{"records, each in full", s.behind(s.recordsInLines(id))},
		}
		if held, err := s.held(ctx, id); err != nil {
			return nil, err
		} else if held {
			doors = append(doors, door{"watch: follow the run that holds the stack, to its end", func(ctx context.Context) error { return s.follow(ctx, word) }})
		}
		return doors, s.status(ctx, []string{word})
	}
}

// held reports whether an execution holds the stack.
func (s *session) held(ctx context.Context, id record.StackID) (bool, error) {
	st, err := s.openStore(false, false)
	if err != nil {
		return false, err
	}
	defer st.Close()
	h, err := read(ctx, st, func(v record.View) (*record.Hold, error) { return holdIn(v, id) })
	return h != nil, err
}

// planInLines is the screen of a stack's last plan.
func (s *session) planInLines(id record.StackID) func(context.Context) ([]door, error) {
	return func(ctx context.Context) ([]door, error) {
		st, err := s.openStore(false, false)
		if err != nil {
			return nil, err
		}
		defer st.Close()
		b, err := s.backend(st)
		if err != nil {
			return nil, err
		}
		p, by, err := screen.LastPlanned(ctx, b, id)
		if err != nil {
			return nil, err
		}
		verb := plan.VerbDeploy
		look := door{"look at the cloud, and make a new plan; nothing is changed", func(ctx context.Context) error { return s.replan(ctx, id, verb, p) }}
		if p == nil {
			s.rep.text = "No plan is kept of " + id.String() + ".\n"
			return []door{look}, nil
		}
		verb = p.Verb
		s.rep.text = s.page().Plan(p, nil)
		doors := []door{look, {"one resource in full", func(ctx context.Context) error { return s.itemInFull(ctx, p) }}}
		if by != nil {
			s.rep.text += "\nThis plan was run by execution " + by.ID + ". To go on, make a new one.\n"
			return doors, nil
		}
		return append(doors, door{string(verb) + ": approve, and carry it out", func(ctx context.Context) error { return s.carryPlan(ctx, p) }}), nil
	}
}

// carryPlan asks for the approvals of a plan and carries it out.
func (s *session) carryPlan(ctx context.Context, p *plan.Plan) error {
	switch p.Verb {
	case plan.VerbDestroy:
		return s.destroy(ctx, &destroyOptions{parallel: plan.DefaultParallel}, p.Stack.String())
	case plan.VerbRollback:
		return s.rollback(ctx, &rollbackOptions{parallel: plan.DefaultParallel}, p.Of)
	default:
		o := deployOptions{plan: p.Fingerprint, onFailure: "stop"}
		o.parallel = plan.DefaultParallel
		return s.deploy(ctx, &o, nil)
	}
}

// itemInFull asks for the ID of a resource and prints everything that the plan says of it.
func (s *session) itemInFull(ctx context.Context, p *plan.Plan) error {
	id, err := s.asker().line(ctx, "Logical ID: ")
	if err != nil {
		return err
	}
	part := *p
	part.Notes, part.Outputs = nil, nil
	part.Items = slices.DeleteFunc(slices.Clone(p.Items), func(it plan.Item) bool { return it.ID != id })
	if len(part.Items) == 0 {
		return fmt.Errorf("the plan has no resource %s", id)
	}
	pg := s.page()
	pg.All = true
	s.rep.text = pg.Plan(&part, nil)
	return nil
}

// replan looks at the cloud and keeps a new plan of the stack.
func (s *session) replan(ctx context.Context, id record.StackID, verb plan.Verb, shown *plan.Plan) error {
	st, err := s.openStore(false, true)
	if err != nil {
		return err
	}
	defer st.Close()
	b, err := s.backend(st)
	if err != nil {
		return err
	}
	_, err = b.Replan(ctx, id, verb, shown)
	return err
}

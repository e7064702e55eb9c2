package cli

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/text"
)

// summarize says of one stack what the store at dir alone knows. It needs no network.
func (s *session) summarize(v record.View, dir string, id record.StackID) (text.Stack, error) {
	sum := text.Stack{ID: id, Counts: map[record.Status]int{}}
	list, unusable, err := v.Records(id)
	if err != nil {
		return sum, err
	}
	hold, held, err := v.Hold(id)
	if err != nil {
		return sum, err
	}
	if held {
		sum.Hold = s.holdOf(hold)
		if sum.Progress, err = s.progress(dir, hold.Execution); err != nil {
			return sum, err
		}
	}
	sum.Bad = unusable
	for i := range list {
		r := &list[i]
		sum.Counts[r.Status]++
		switch {
		case r.Uncertain() && underWay(r, sum.Hold):
			sum.UnderWay++
		case r.Refused():
			sum.Refused = append(sum.Refused, r.ID)
		case r.Uncertain():
			sum.Uncertain = append(sum.Uncertain, r.ID)
		}
	}
	tombs, err := v.Tombstones(id)
	if err != nil {
		return sum, err
	}
	sum.Tombs = len(tombs)
	if err := s.lastExecution(v, &sum); err != nil {
		return sum, err
	}
	sum.Next = s.nextOf(v, &sum)
	return sum, nil
}

// underWay reports whether a living run is creating or adopting the record's object.
func underWay(r *record.Record, h *text.Hold) bool {
	if h == nil || h.Alive != resource.Yes {
		return false
	}
	if last := r.Intent.Last(); last != nil && r.Status == record.Creating {
		return last.Execution == h.Execution
	}
	return r.CreatedBy == h.Execution
}

// lastExecution fills in the last run, the last template that any run or hold names, and the words that plan it again.
func (s *session) lastExecution(v record.View, sum *text.Stack) error {
	runs, err := v.Executions(sum.ID)
	if err != nil {
		return err
	}
	last := func(template, plan string) { // a recovery names the template alone
		if template != "" && (plan != "" || template != sum.Template) {
			sum.Template, sum.Made = template, plan
		}
	}
	slices.SortStableFunc(runs, func(a, b record.Execution) int { return a.Began.Compare(b.Began) })
	for i := range runs {
		sum.Last = &runs[i]
		last(runs[i].Template, runs[i].Plan)
		switch r := runs[i]; {
		case r.Plan == "": // a recovery, or another run that carries out no plan
		case r.Ended.IsZero(), r.Verb == string(plan.VerbDestroy) && len(r.Only) == 0 && r.Exit != deploy.ExitDone && len(sum.Counts) > 0:
			sum.GoesOn = deploy.GoesOn(r, stackArg(v, sum.ID))
		default:
			sum.GoesOn = nil
		}
	}
	if sum.Hold != nil {
		last(sum.Hold.Template, sum.Hold.Plan)
	}
	if sum.Template == "" { // nothing ran: what was planned goes on
		if p, err := lastPlanOf(v, sum.ID); err == nil && p != nil && p.Verb == plan.VerbDeploy { // state check tells of one that cannot be read
			sum.Again = append([]string{"plan"}, s.again(p)...)
		}
		return nil
	}
	sum.Again, err = s.againOf(v, sum.ID, sum.Template, sum.Made)
	return err
}

// nextOf is what an operator would run next.
func (s *session) nextOf(v record.View, sum *text.Stack) []string {
	word := stackArg(v, sum.ID)
	switch {
	case len(sum.Bad) > 0: // every run would refuse
		return []string{s.line("state", "check")}
	case sum.Hold != nil:
		return s.afterHeld(word, sum.Hold)
	case len(sum.Uncertain) > 0:
		return []string{s.line("recover", word)}
	case sum.GoesOn != nil:
		return []string{s.line(sum.GoesOn...)}
	case sum.Again != nil:
		return []string{s.line(sum.Again...)}
	default:
		return nil
	}
}

// summaries is summarize of every stack, in the order of their names.
func (s *session) summaries(ctx context.Context, st Store) ([]text.Stack, error) {
	dir := st.Dir()
	return read(ctx, st, func(v record.View) ([]text.Stack, error) {
		ids, err := v.Stacks()
		if err != nil {
			return nil, err
		}
		slices.SortFunc(ids, func(a, b record.StackID) int { return cmp.Compare(a.String(), b.String()) })
		var out []text.Stack
		for _, id := range ids {
			sum, err := s.summarize(v, dir, id)
			if err != nil {
				return nil, err
			}
			out = append(out, sum)
		}
		return out, nil
	})
}

package tui

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// What a rollback leaves of a release: in the stacks that it has planned, and in those that it has not reached.

// A remnant is what the rollback of one stack does not take back.
type remnant struct {
	stack  record.StackID
	path   string
	names  []string
	isHeld bool           // some of it stays for another reason than a missing tick
	advice command.Advice // once the rollback has ended
}

// remnants returns what the ticks of a rollback would leave. A deploy has none.
func (s *planScreen) remnants() (all []remnant) {
	for _, st := range s.stacks {
		omitted := st.itemsWhere(st.omits)
		names := lists.Unique(lists.Map(omitted, st.nameOf))
		if st.plan.LeavesUpdates {
			names = append(names, "the updates")
		}
		if st.plan.Verb != plan.VerbRollback || len(names) == 0 {
			continue
		}
		isHeld := slices.ContainsFunc(omitted, func(it *plan.Item) bool { return !it.CanRun() || st.ticked[it] })
		all = append(all, remnant{stack: st.stack, path: st.path(), names: names, isHeld: isHeld || st.plan.LeavesUpdates})
	}
	return all
}

// stacksAhead returns the runs by which other stacks still have the release, in the order in which to take them back.
// An ID is "" if the store knows that the run cannot go back.
func (r *runScreen) stacksAhead() []record.Execution {
	s := r.series
	if s == nil || s.live || r.verb != string(plan.VerbRollback) {
		return nil
	}
	ahead := s.onward().left
	for _, st := range r.home.stacks {
		isOfApp := st.Last != nil && st.Last.Release != nil && st.Last.Release.Has(r.stack)
		isListed := s.hasStack(st.ID) || slices.ContainsFunc(ahead, func(e record.Execution) bool { return e.Stack == st.ID })
		if st.KeepsUndoneRelease() && isOfApp && !isListed {
			ahead = append(ahead, record.Execution{Stack: st.ID, ID: st.UndoneReleaseRun()})
		}
	}
	return ahead
}

// leavesRelease reports whether the run is a rollback after which some of the release is still live.
func (r *runScreen) leavesRelease() bool {
	if r.series == nil {
		return r.plan != nil && r.plan.Plan.LeavesUpdates
	}
	return len(r.series.onward().remnants) > 0 || len(r.stacksAhead()) > 0
}

// remnantText names what a rollback has left, and the commands that go on from there.
func (r *runScreen) remnantText() (text widget.Text) {
	if r.series == nil || r.series.live {
		return nil
	}
	var advice command.Advice
	for _, rest := range r.series.onward().remnants {
		lead := "Not rolled back"
		if rest.stack != r.stack || r.series.hasResult() {
			lead += " in " + rest.path
		}
		text.Say(theme.Warn, lead+": "+some(rest.names)+".")
		advice.Join(rest.advice)
	}
	if ahead := r.stacksAhead(); len(ahead) > 0 {
		text.Say(theme.Warn, "The release is still in "+some(lists.Map(ahead, func(e record.Execution) string { return e.Stack.Name }))+".")
	}
	for _, line := range lists.Unique(advice.Next) {
		text.Fact("loses:", advice.Loses[line])
		text.Fact("next:", line)
	}
	return text
}

// wayAhead returns the way back through the stacks that still have the release, as far as they can go back.
func (r *runScreen) wayAhead() wayBack {
	if r.series == nil {
		return wayBack{}
	}
	w := r.series.onward()
	w.left = lists.Filter(r.stacksAhead(), func(e record.Execution) bool { return e.ID != "" })
	return w
}

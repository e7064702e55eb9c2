package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// The history of a stack, a stage or an app reads like a git log. It has a row for each command, and marks the live one:
//
//	 ← 42aed866  back to "Give Shorten more memory"                      just now  dev
//	 ✗ 682710ec  Fail fast on slow lookups  rolled back, held              5m ago  ci
//	>● 42aed866  Give Shorten more memory  live                            2h ago  ci
//	 ✓ 0b1f77a3  Add the link shortener                                    1d ago  ci
//
// A wide list also says what each has changed. In an app, adjacent attempts of one release share a row.

// A logLine is a row of the history.
type logLine struct {
	mark, state                   widget.Span
	commit, name, what, when, who string
	role                          theme.Role // of the name
}

func (s *historyScreen) arrange() {
	lines := lists.Map(s.releases, s.lineOf)
	var widths struct{ commit, name, when, who int }
	for _, l := range lines {
		widths.commit = max(widths.commit, widget.Width(l.commit))
		widths.name = max(widths.name, widget.Width(words.Join("  ", l.name, l.state.Text)))
		widths.when = max(widths.when, widget.Width(l.when))
		widths.who = max(widths.who, widget.Width(l.who))
	}
	draw := func(l logLine, width int) widget.Line {
		const longestName, leastWhat, narrow = 60, 24, 64
		left := line(plain(" "), l.mark, dim(fmt.Sprintf(" %-*s  ", widths.commit, l.commit)))
		right := dim(fmt.Sprintf("%*s  %-*s", widths.when, l.when, widths.who, l.who))
		if width < narrow {
			left, right = line(plain(" "), l.mark, plain(" ")), dim(l.when)
		}
		room := max(width-1-left.Width()-2-widget.Width(right.Text), 1)
		column := min(widths.name, longestName)
		if room-column-2 < leastWhat {
			column = room
		}
		state := widget.T(l.state.Role, widget.Cut(labelled("  ", l.state.Text), column*2/3))
		name := widget.T(l.role, widget.Cut(l.name, column-widget.Width(state.Text)))
		left = left.With(name, state, plain(strings.Repeat(" ", max(column-widget.Width(name.Text+state.Text), 0))))
		if column < room {
			left = left.With(dim("  " + widget.Cut(l.what, room-column-2)))
		}
		return widget.Spread(left, right, width-1)
	}
	rows := make([]widget.Row, len(lines))
	for i, l := range lines {
		r := s.releases[i]
		rows[i] = widget.Row{Key: r.Runs[0].ID, Name: l.name, Text: words.Join(" ", l.commit, l.state.Text, l.what, l.who), Data: r,
			Urgent: !r.Succeeded(), Draw: func(width int) widget.Line { return draw(l, width) },
			Values: func() string {
				return words.Join(" ", r.RunIDs(), r.Ending, r.Worst.Template, r.Runs[0].Basis.Git.Commit, r.Cause(),
					strings.Join(lists.Map(r.Attempts, s.attemptLine), " "))
			}}
	}
	s.list.Set(rows)
}

func (s *historyScreen) lineOf(r *describe.Release) logLine {
	const longestUser = 8
	first := &r.Runs[0]
	l := logLine{mark: dim(widget.Done), commit: cmp.Or(first.Basis.Git.Short(), first.ID), name: first.Basis.Git.Title(),
		what: cmp.Or(r.Cause(), r.What()), when: s.ago(first.Began), who: widget.Cut(first.Owner.User, longestUser)}
	switch {
	case first.Verb == record.VerbRollback && r.Reversal != nil:
		l.mark, l.name = plain("←"), "back to "+cmp.Or(quoted(r.Reversal.To.Basis.Git.Title()), s.releaseName(r.Reversal.To))
		l.commit = cmp.Or(r.Reversal.To.Basis.Git.Short(), r.Reversal.To.ID)
	case first.Verb != record.VerbDeploy:
		l.name = describe.Verb(first)
	case l.name == "": // Outside git, its edits name a release.
		l.name, l.what = cmp.Or(r.What(), "no changes"), r.Cause()
	}
	live, undone := s.whereLive(r), s.howUndone(r)
	switch {
	case r.Lock != nil && r.Lock.Alive == resource.Yes:
		l.mark, l.state = info(widget.Spinning), info(r.Ending)
	case r.Worst.Bad != nil:
		l.mark, l.state = bad(widget.Failed), bad("bad")
	case describe.Failed(r.Worst):
		l.mark, l.state = bad(widget.Failed), bad(r.Ending)
	case first.Of != "" && describe.Partial(r.Worst):
		l.state = plain("in part")
	case r.Worst.Ended.IsZero(), r.Worst.Exit == deploy.ExitUncertain:
		l.mark, l.state = warn(widget.MayBeDone), warn(r.Ending)
	case !r.Succeeded(): // A later run may have done the rest, so it does not need the user.
		l.mark, l.state = plain(widget.NotStarted), plain(r.Ending)
	case undone != "":
		l.mark, l.state, l.role = plain(widget.Failed), plain(""), theme.Dim
	case live != "":
		l.mark, l.state, l.role = good(widget.Chosen), good(""), theme.Strong
	default:
		l.state = dim("")
	}
	if first.Verb != record.VerbRollback { // The name says what has run.
		l.state.Text = strings.TrimPrefix(l.state.Text, describe.Verb(first)+" ")
	}
	if strings.HasPrefix(l.state.Text, live) { // as in "live, clean-up failed"
		live = ""
	}
	var attempts string
	if len(r.Attempts) > 0 {
		attempts = words.Count(len(r.Attempts)+1, "attempt")
	}
	l.state.Text = words.Join(", ", l.state.Text, live, undone, attempts)
	return l
}

// isOf reports whether a run belongs to a release or to one of its attempts. The run may be nil.
func isOf(r *describe.Release, run *record.Run) bool {
	if run == nil {
		return false
	}
	isOwn := r.Runs[0].CommandID() == run.CommandID() && r.Runs[0].Verb == run.Verb
	return isOwn || slices.ContainsFunc(r.Attempts, func(attempt *describe.Release) bool { return isOf(attempt, run) })
}

// whereLive is "live" if all stacks run a release, and "" if none does.
func (s *historyScreen) whereLive(r *describe.Release) string {
	deployed := lists.Filter(s.listed(), func(st *stack) bool { return st.Running.Deploy != nil })
	running := lists.Filter(deployed, func(st *stack) bool { return s.isRunning(st, r) })
	switch {
	case len(running) == 0:
		return ""
	case slices.ContainsFunc(running, func(st *stack) bool { return st.Running.IsMixed }):
		return "live in part"
	case len(running) == len(deployed):
		return "live"
	}
	place := func(st *stack) string { // A stage stands for its stacks if all of them run the release.
		isBehind := func(other *stack) bool {
			return other.Place.Stage == st.Place.Stage && !slices.Contains(running, other)
		}
		if slices.ContainsFunc(deployed, isBehind) {
			return stackName(st)
		}
		return cmp.Or(st.Place.Stage, stackName(st))
	}
	return "live in " + words.Some(lists.Unique(lists.Map(running, place)), 2)
}

// isRunning reports whether a stack runs a release. If the deploy that has found the stack unchanged has no row, the
// stack's own deploy stands for it.
func (s *historyScreen) isRunning(st *stack, r *describe.Release) bool {
	hasDeploy := func(other *describe.Release) bool { return isOf(other, st.Running.Deploy) }
	if hasDeploy(r) {
		return true
	}
	return isOf(r, st.Running.Own) && !slices.ContainsFunc(s.releases, hasDeploy)
}

// rollbackOf returns the newest command that has rolled a deploy back, or nil.
func (s *historyScreen) rollbackOf(r *describe.Release) *describe.Release {
	if r.Runs[0].Verb != record.VerbDeploy {
		return nil
	}
	later := s.releases[:slices.Index(s.releases, r)]
	if i := slices.IndexFunc(later, func(back *describe.Release) bool { return undoes(back, r) }); i >= 0 {
		return later[i]
	}
	return nil
}

// undoes reports whether a command is a rollback of an earlier deploy, or returns one of that deploy's stacks to before it.
func undoes(back, deployed *describe.Release) bool {
	first := &back.Runs[0]
	if first.Verb != record.VerbRollback || first.Refused {
		return false
	}
	isNamed := slices.ContainsFunc(deployed.Runs, func(run record.Run) bool { return run.ID == first.Of })
	if isNamed || back.Reversal == nil {
		return isNamed
	}
	sharesStack := slices.ContainsFunc(deployed.Runs, func(run record.Run) bool {
		return slices.ContainsFunc(back.Runs, func(other record.Run) bool { return other.Stack == run.Stack })
	})
	return sharesStack && back.Reversal.To.Began.Before(deployed.Runs[0].Began) && !isOf(deployed, back.Reversal.To)
}

// howUndone says whether a deploy was rolled back, and whether it is held. It may be "".
func (s *historyScreen) howUndone(r *describe.Release) (undone string) {
	switch back := s.rollbackOf(r); {
	case back == nil:
	case back.Succeeded():
		undone = "rolled back"
	default:
		undone = describe.RolledBackInPart
	}
	if slices.ContainsFunc(holdsIn(s.listed()...), func(h plan.Hold) bool { return slices.Contains(h.Commands, r.Runs[0].CommandID()) }) {
		return words.Join(", ", undone, "held")
	}
	return undone
}

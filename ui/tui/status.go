package tui

import (
	"cmp"
	"context"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/tui/theme"
)

// StackRows returns the rows that the first screen has for some stacks, in their order, for "reclaim status". It reads
// nothing. A stack that has something to recover suggests only the command that opens its recovery screen.
func StackRows(ctx context.Context, a *app.App, statuses []stackinfo.Status) []text.StackRow {
	m := &model{ctx: ctx, app: a}
	m.home = &stacksScreen{view: view{model: m}}
	m.home.take(statuses)
	return lists.Map(statuses, func(status stackinfo.Status) text.StackRow {
		st := m.home.lookup(status.ID)
		shown := m.home.stackRow(st, false)
		row := text.StackRow{Sign: shown.Mark, Name: st.word, State: m.summary(st), Down: outageOf(st),
			IsDanger: shown.State == theme.Bad, Advice: st.Advice}
		if run := st.Running.Since; st.state() == deployed && run != nil {
			git := st.Running.Git()
			row.State = words.Join(": ", "deployed "+m.ago(cmp.Or(run.Ended, run.Began)), words.Join(" ", git.Short(), git.Subject))
		}
		row.State = words.Join("; ", heldIn(st), row.State)
		if st.state() == running {
			row.Sign = ""
		} else {
			row.Cause = deniedCaller.ReplaceAllString(st.cause(), "")
		}
		row.IsQuiet = st.state() >= deployed
		if CanRecover(&status) && st.state() != rolledBack {
			row.Advice = command.Advice{Next: []string{a.Line("recover", a.ShortName(ctx, st.ID))}}
		}
		if st.HasBadRelease() {
			row.State = strings.TrimPrefix(shown.Text, row.Down+"; ")
			row.IsQuiet = false
			row.Advice = st.Advice
		}
		return row
	})
}

// CanRecover reports whether the recovery screen has something to offer for a stack.
func CanRecover(status *stackinfo.Status) bool {
	return (&stack{Status: *status}).whyNoRecovery() == ""
}

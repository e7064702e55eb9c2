package tui

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// This file writes the shell commands that would do the same as the ticks and answers of the orphans screen.

func (s *orphansScreen) commandLine() string {
	hasCommand := func(t *topic) bool { return t.orphan.Tombstone == nil || t.chosen.Option.Choice != action.Abandon }
	lines := lists.Map(lists.Filter(s.ownAnswers(), hasCommand), func(t *topic) string {
		o := t.orphan
		to := t.chosen.Option.Choice
		stack := s.home.lookup(o.Stack).word
		args := []string{"orphans", "resolve", stack, o.Names.Typed(o.ID), string(to), "--gen", strconv.Itoa(o.Gen), "--yes"}
		if d, ok := o.Decision(to, &o.Seen); ok {
			args = []string{"recover", stack, "--decide", decision(d, o.Names)}
		} else if to == action.Delete {
			args = append(args, o.Removal.FlagsBeyond(nil)...)
		} else if to == action.Abandon {
			only := strings.Join(lists.Map(o.LetGo, itemID), ",")
			args = slices.Concat([]string{"destroy", stack, "--only", only, "--yes"}, o.LetGo[0].FlagsBeyond(nil))
		}
		return s.app.Line(append(args, prepare.ScopeArgs(o.Stack.Scope)...)...)
	})
	for _, st := range s.tickedPreviews() {
		takeLock := command.Optional("--take-lock", st.fence().RunID)
		lines = append(lines, s.app.Line(slices.Concat([]string{"destroy", st.word}, takeLock, prepare.ScopeArgs(st.ID.Scope))...))
	}
	if len(lines) == 0 {
		return s.app.Line("orphans", "--check")
	}
	return strings.Join(append(s.unlockCommands(), strings.Join(slices.Compact(lines), " && ")), " ; ")
}

// unlockCommands take the locks that the answers need. Their exit code says that resources are still uncertain.
func (s *orphansScreen) unlockCommands() (lines []string) {
	for _, own := range lists.GroupBy(s.ownAnswers(), stackOfOrphan) {
		o := own[0].orphan
		if st := s.home.lookup(o.Stack); st.canUnlock() {
			later := decision(record.Decision{ID: o.ID, Choice: action.Later}, o.Names)
			args := []string{"recover", st.word, "--take-lock", st.Lock.RunID, "--decide", later}
			lines = append(lines, s.app.Line(append(args, prepare.ScopeArgs(o.Stack.Scope)...)...))
		}
	}
	return lines
}

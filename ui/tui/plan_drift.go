package tui

import (
	"cmp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file has the plan's rows of drift that stays, and the key K, which switches a resource between keeping and
// undoing its drift. For example, somebody has scaled the ECS service Web from 2 tasks to 8, so the list has:
//
//	 DRIFT THAT STAYS 1                                               K undoes it
//	>    =  Web  desired count stays 8 (template: 2)
//
// K plans again with --undo-drift, and the row becomes "desired count 8 → 2, drift". Start at driftKey.

func (s *planScreen) driftKey() widget.Key {
	drifted, mode := s.driftedUnderCursor()
	off := s.waiting()
	switch {
	case s.whole.Verb() != plan.VerbDeploy:
		off = "Only a deploy can keep or undo an outside change."
	case mode == "" && s.focused().item().UndoesDrift():
		off = "This outside change cannot be kept, because the deploy must send the template's value."
	case mode == "":
		off = "This row has no outside change to keep or undo."
	}
	key := widget.Key{Names: "K", Word: string(mode) + " drift", Help: "keep or undo its drift", Effect: widget.Chooses, Off: off,
		Do: func() { s.switchDrift(drifted, mode) }}
	if off == "" && drifted[0].Item().IsBlockedAsDeleted() {
		key.Word = createAgain
	}
	return key.InFooterIf(off == "")
}

// createAgain is what K does with a resource that somebody has deleted.
const createAgain = "create again"

// keptRowsOnTop is how many rows of kept drift stand above the ordinary changes, so that a small screen shows both.
const keptRowsOnTop = 3

// aroundKeptRows puts the rows of kept drift above the ordinary rows, and any that do not fit there below them.
func (s *planScreen) aroundKeptRows(ordinary []widget.Row) []widget.Row {
	heading := describe.DriftStays.Title()
	lead := "DRIFT STAYS"
	var hint string
	if s.whole.Verb() == plan.VerbDeploy {
		lead += " (K undoes)"
		hint = "K undoes it"
	}
	kept := lists.Map(s.whole.KeptDrift(), func(k describe.KeptDrift) widget.Row { // They have no ticks, because nothing is sent.
		return widget.Row{Key: k.Of.Key + " kept", Role: keptRole(&k), Mark: "     ", Place: s.whole.Where(k.Of), Name: k.Of.Name,
			Lead: lead, Text: k.Summary, Wraps: k.OpensAccess(), Data: &k}
	})
	onTop := len(kept)
	if slices.ContainsFunc(ordinary, isChangeRow) {
		onTop = min(onTop, keptRowsOnTop)
	}
	above, below := kept[:onTop], kept[onTop:]
	return slices.Concat(group(theme.Warn, heading, len(kept), hint, above), ordinary,
		group(theme.Warn, "MORE "+heading, len(below), hint, below))
}

func keptRole(k *describe.KeptDrift) theme.Role {
	if k.OpensAccess() {
		return theme.Bad
	}
	return theme.Warn
}

// isChangeRow reports whether a row has a resource that changes or is blocked.
func isChangeRow(row widget.Row) bool {
	r, isResource := row.Data.(*planRow)
	return isResource && !r.Class.IsIdle()
}

func (s *stackPlan) keptDetail(k *describe.KeptDrift) widget.Detail {
	d := widget.Detail{Title: s.itemTitle(k.Of.Item()), Body: diffText(k.Lines(false), 0)}
	d.Lead.Say(keptRole(k), k.Warning)
	return d
}

// keptNames lists the resources of some rows of kept drift.
func (s *planScreen) keptNames(kept []describe.KeptDrift) string {
	return some(lists.Map(kept, func(k describe.KeptDrift) string { return s.whole.Qualified(k.Of.Stack, k.Of.Name) }))
}

// openedByDriftWarning is the confirmation's warning about kept drift that opens access.
func (s *planScreen) openedByDriftWarning() (out widget.Text) {
	if opening := lists.Filter(s.whole.KeptDrift(), describe.KeptDrift.OpensAccess); len(opening) > 0 {
		out.Say(theme.Bad, "The drift of "+s.keptNames(opening)+" opens access, and stays.")
	}
	return out
}

// keptText is the diff of the outside changes that an item keeps.
func (s *stackPlan) keptText(it *plan.Item, all bool) widget.Text {
	return diffText(describe.KeptDriftOf(s.outline.Entry(it)).Lines(all), 0)
}

// undoneDriftText has the plan's note about undone drift, for the pane of a row that undoes any.
func (s *planScreen) undoneDriftText(row *describe.Entry) (out widget.Text) {
	undoing := lists.Filter(row.All(), func(e *describe.Entry) bool {
		return e.Item().UndoesDrift() && e.Stack.Plan.HasNote(words.DriftIsUndone)
	})
	if len(undoing) == 0 {
		return nil
	}
	names := some(lists.Map(undoing, func(e *describe.Entry) string { return s.whole.Qualified(e.Stack, e.Name) }))
	out.Say(theme.Plain, words.DriftIsUndone.With(names).String())
	return out
}

// otherDriftMode returns the mode to which K switches an item, or "" if both modes would do the same.
func otherDriftMode(it *plan.Item) command.DriftMode {
	restores := func(f diff.Field) bool { return it.Undoes(f) && (f.RestoresUnedited() || f.Verdict == diff.Unknown) }
	switch {
	case len(it.KeptDrift()) > 0, it.IsBlockedAsDeleted():
		return command.DriftUndo
	case !it.KeepsDrift() && (it.RecreatesDeleted() || slices.ContainsFunc(it.Fields, restores)):
		return command.DriftKeep
	}
	return ""
}

// driftedUnderCursor returns the resources of the current row that K switches, and their next mode.
func (s *planScreen) driftedUnderCursor() ([]*describe.Entry, command.DriftMode) {
	if kept := current[*describe.KeptDrift](&s.view); kept != nil {
		return []*describe.Entry{kept.Of}, command.DriftUndo
	}
	row := current[*planRow](&s.view)
	if row == nil {
		return nil, ""
	}
	modeOf := func(e *describe.Entry) command.DriftMode { return otherDriftMode(e.Item()) }
	mode := cmp.Or(lists.Map(row.Resources(), modeOf)...)
	return lists.Filter(row.Resources(), func(e *describe.Entry) bool { return modeOf(e) == mode }), mode
}

// switchDrift plans again with --keep-drift or --undo-drift for some resources.
func (s *planScreen) switchDrift(resources []*describe.Entry, mode command.DriftMode) {
	names := lists.Map(resources, func(e *describe.Entry) string {
		return s.planSet.Qualify(s.stackOf[e.Stack].step, e.Stack.Names.Typed(e.Item().ID))
	})
	flags := command.DriftFlags{KeepDrift: names}
	if mode == command.DriftUndo {
		flags = command.DriftFlags{UndoDrift: names}
	}
	s.switched = resources
	s.replanWith(command.Once{DriftFlags: flags})
}

// followSwitch keeps the cursor on the resource that K has moved to another heading, and says what the key did.
func (s *planScreen) followSwitch() {
	if len(s.switched) == 0 {
		return
	}
	before := s.switched[0]
	names := some(lists.Map(s.switched, func(e *describe.Entry) string { return e.Name }))
	s.switched = nil
	for _, st := range s.stacks {
		it := st.plan.Item(before.Item().ID, 0)
		if st.stack != before.Stack.Plan.Stack || it == nil {
			continue
		}
		isKeptRow := func(r *widget.Row) bool {
			kept, is := r.Data.(*describe.KeptDrift)
			return is && kept.Of.Item() == it
		}
		if !s.list.Seek(1, isKeptRow) {
			st.goTo(it)
		}
		switch {
		case otherDriftMode(it) == command.DriftUndo:
			s.tell("Keeps the drift of " + names + ", for this deploy only.")
		case before.Item().IsBlockedAsDeleted():
			s.tell("Creates " + names + " again, without any data.")
		case otherDriftMode(before.Item()) == command.DriftUndo:
			s.tell("Undoes the drift of " + names + ", for this deploy only.")
		case it.UndoesDrift():
			s.tell("The drift of " + names + " cannot be kept.")
		}
	}
}

package stackinfo

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// A Span is a release.Span, with what the list of an unfinished release must know about each stack.
type Span struct {
	Attempt int          // see release.Span; 0 unless the command is a deploy
	Others  []record.Run // see release.Span
	Later   *record.Run  // see release.Span
	Before  *record.Run  // the newest deploy whose commit was live before the span, or nil
	Stacks  []SpannedStack
}

// A SpannedStack is a stack that has runs in a Span.
type SpannedStack struct {
	release.StackSpan
	// Planned has the span's runs that may have applied a plan, oldest first. It includes the command's own run, even
	// if that was refused.
	Planned []*record.Run
	// Rollback is the automatic rollback of the last of Planned, or nil.
	Rollback *AutomaticRollback
	// Overtaken is set if a run after the span, other than Rollback, may have changed the stack.
	Overtaken bool
}

// SpanOf returns the runs to list for a command. For a deploy, these are all runs since the last good release. For any
// other command, and if a stored run is damaged, they are the command's own runs.
func (si *Reader) SpanOf(v record.View, run *record.Run) (Span, error) {
	members, err := si.membersOf(v, run)
	if err != nil {
		return Span{}, err
	}
	var found release.Span
	if run.Verb == record.VerbDeploy {
		found, err = release.SpanOf(v, run)
	}
	if err := record.SkipDamaged(err); err != nil {
		return Span{}, err
	}
	sightings, err := release.ReadSightings(v, run.Stack)
	if err != nil {
		return Span{}, err
	}
	span := Span{Attempt: found.Attempt, Others: found.Others, Later: found.Later}
	for _, st := range lists.Or(found.Stacks, lists.Map(members, member.ownSpan)) {
		if st.From == st.To {
			continue
		}
		spanned, err := readSpanned(v, st, run)
		if err != nil {
			return Span{}, err
		}
		span.Stacks = append(span.Stacks, spanned)
		at := liveBefore(st.Runs, st.From)
		if at < 0 {
			continue
		}
		before := sightings.LastMatch(&st.Runs[at], st.Runs)
		if span.Before == nil || before.Began.After(span.Before.Began) {
			span.Before = before
		}
	}
	return span, nil
}

// ownSpan returns a span with only the member's run, if it has one.
func (m member) ownSpan() release.StackSpan {
	st := release.StackSpan{Stack: m.Stack, Path: m.Path, Runs: m.runs}
	if m.run != nil {
		st.From = m.at
		st.To = m.at + 1
	}
	return st
}

func readSpanned(v record.View, st release.StackSpan, of *record.Run) (spanned SpannedStack, err error) {
	spanned.StackSpan = st
	spanned.Planned = lists.Where(st.Listed(), func(run *record.Run) bool {
		isOwn := run.Verb == of.Verb && IsSameCommand(run, of)
		return isOwn || mayHaveChangedStack(*run)
	})
	var rollback *record.Run
	for i := st.To; i < len(st.Runs); i++ {
		later := &st.Runs[i]
		if slices.ContainsFunc(spanned.Planned, later.IsAutomaticRollbackOf) {
			rollback = later
		} else if mayHaveChangedStack(*later) {
			spanned.Overtaken = true
		}
	}
	spanned.Rollback, err = member{rollback: rollback}.readRollback(v)
	return spanned, err
}

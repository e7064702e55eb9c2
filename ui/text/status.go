package text

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/redact"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file prints the long form of "reclaim status". Page.stack omits each line that has no text. After a killed deploy, a stack's
// lines include:
//
//	orders-prod@123456789012/eu-west-1
//	  DOWN       Partner (role) deleted, not created again; used by Hook
//	  last       deploy e-9c41 began 1h ago, no end recorded
//	  records    4 created, 1 creating
//	  uncertain  OrdersRole
//	  next       reclaim recover orders-prod --take-lock e-9c41
//
// A trial is an import that has left CloudFormation's stack in place (--keep-stack).

// Stacks is Status for a whole store. It only names the stacks that were destroyed.
func (pg Page) Stacks(stacks []stackinfo.Status) string {
	stacks = redact.Apply(pg.Mask, stacks)
	standing := lists.Filter(stacks, func(s stackinfo.Status) bool { return !s.Destroyed })
	if len(standing) == len(stacks) {
		return pg.Status(stacks)
	}
	w := pg.open()
	var destroyed, givenBack []string
	for _, s := range stacks {
		switch {
		case s.Destroyed && s.TrialEnded:
			givenBack = append(givenBack, s.ID.Name)
		case s.Destroyed:
			destroyed = append(destroyed, s.ID.Name)
		}
	}
	if len(destroyed) > 0 {
		w.para(0, faint, "Destroyed, with only their history left: "+words.Some(destroyed, 10))
	}
	if len(givenBack) > 0 {
		w.para(0, faint, "Left to CloudFormation after a trial: "+words.Some(givenBack, 10))
	}
	return strings.Join(append(lists.Map(standing, pg.stack), w.String()), "\n")
}

// Status shows each stack's lock, its uncertain resources and what to run next.
func (pg Page) Status(stacks []stackinfo.Status) string {
	stacks = redact.Apply(pg.Mask, stacks)
	return cmp.Or(strings.Join(lists.Map(stacks, pg.stack), "\n"), noStacks)
}

const noStacks = "No stacks yet; plan FILE makes one.\n"

func (pg Page) stack(s stackinfo.Status) string {
	w := pg.open()
	w.line(bold, s.ID.String())
	f := w.labelledLines(2, 11)
	if s.HasBadRelease() {
		f.toned(bad, "release", describe.BadStillLive)
	}
	addCondition(f, s.Condition)
	f.add("commit", runningCommit(s.Running))
	if s.Lock != nil {
		f.toned(warn, "lock", LockLine(s.Lock))
		w.signsOfLife(*s.Lock)
	} else {
		f.add("lock", "none")
	}
	if left := s.CallsEndBy.Sub(w.Now); left > 0 {
		f.add("wait", describe.WaitForCalls(left))
	}
	if p := s.Progress; p != nil {
		progress := howFar(p)
		if !p.At.IsZero() {
			progress += "; last event " + words.Age(w.Now, p.At)
		}
		f.add("progress", progress)
		if p.Draining != "" {
			f.toned(warn, "stopping", describe.Stopping(event.Draining{Why: p.Draining}).Full)
		}
		f.add("under way", underWay(p, w.Now))
	}
	f.add("last", pg.lastRun(s.Last))
	if s.Last != nil {
		f.toned(bad, "cause", describe.Cause(event.Cause(s.Last.Problems)))
	}
	for _, h := range holdsOf(s) {
		f.toned(warn, "held", w.heldRelease(h))
		for _, detail := range h.Details() {
			f.add("", w.Mask.Text(detail.String()))
		}
	}
	f.toned(warn, "release", unfinishedRelease(&s))
	f.toned(warn, "destroy", unfinishedDestroy(&s))
	count := func(status record.Status) string {
		word := describe.Status(status)
		if status == record.Updating && s.Uncompared == s.Counts[status] { // none of them is being written
			word = describe.Uncompared
		}
		return fmt.Sprint(s.Counts[status], " ", word)
	}
	f.add("records", cmp.Or(strings.Join(lists.Map(slices.Sorted(maps.Keys(s.Counts)), count), ", "), "none"))
	f.toned(bad, "uncertain", strings.Join(s.Names.OfEach(s.Uncertain), ", "))
	if len(s.Incomplete) > 0 {
		f.toned(bad, "half made", strings.Join(s.Names.OfEach(s.Incomplete), ", ")+": the create failed; a plan shows why")
	}
	if len(s.Refused) > 0 {
		f.toned(warn, "refused", strings.Join(s.Names.OfEach(s.Refused), ", ")+": not created; the next deploy tries again")
	}
	switch {
	case s.LettingGo:
		f.toned(warn, "import", "unfinished: CloudFormation may have deleted this stack or an importer already")
	case s.HalfImported && s.Resume == nil:
		f.toned(warn, "import", "on trial: CloudFormation still manages this stack too")
	case s.HalfImported:
		f.toned(warn, "import", "unfinished: CloudFormation still manages this stack too")
	case s.TrialEnded:
		f.add("import", "left to CloudFormation after a trial")
	}
	if s.Exporting {
		f.toned(warn, "export", "unfinished: no other command can change this stack")
	}
	if s.HandedOver {
		f.add("export", string(record.WhyHandedOver))
	}
	switch {
	case s.Unlisted:
		f.toned(warn, "app", "no longer has this stack")
	case s.Removed:
		f.toned(warn, "app", "no longer has this stack (a CDK app may have it in another context)")
	}
	if s.Unconfirmed > 0 && !s.HandedOver {
		f.add("deleted", words.Count(s.Unconfirmed, "resource")+"; the next run checks that AWS has finished")
	}
	if s.Tombstones > 0 {
		f.add("orphans", words.Count(s.Tombstones, "tombstone"))
	}
	for _, b := range s.Unreadable {
		f.toned(bad, "unusable", b.Key+": "+b.Reason)
	}
	w.nextCommands(f, "", s.Advice)
	return w.String()
}

// addCondition says what is down. c may be nil.
func addCondition(f labelledLines, c *stackinfo.Condition) {
	if c == nil {
		return
	}
	if len(c.Split) > 0 {
		f.column = len(describe.MayBeDown + "  ")
	}
	writer := describe.ConditionWriter{Width: f.w.width() - f.indent - f.column}
	for _, l := range writer.Lines(c) {
		if l.IsDown {
			f.toned(bad, l.Label, l.Text)
		} else {
			f.toned(warn, l.Label, l.Text)
		}
	}
}

// runningCommit names the commit that a stack runs, or is "".
func runningCommit(r release.Running) string {
	commit := words.Join(" ", r.Git().Short(), describe.CommitStory(r.Git()))
	if commit != "" && r.IsMixed {
		return commit + ", mixed with a later run"
	}
	return commit
}

// unfinishedRelease names the stacks that a release never started, or is "".
func unfinishedRelease(s *stackinfo.Status) string {
	if len(s.Pending) == 0 {
		return ""
	}
	return "unfinished: " + describe.NeverStarted(s.Pending)
}

// unfinishedDestroy says how far an open destroy has got in a stack, or is "".
func unfinishedDestroy(s *stackinfo.Status) string {
	hasBegun := s.Unfinished != nil && s.Unfinished.Verb == record.VerbDestroy && !s.Unfinished.Refused
	switch {
	case hasBegun && !s.Lock.Runs(s.Unfinished):
		return "unfinished: " + words.Count(s.Resources(), "resource") + " left"
	case s.NotReached && s.Interrupted.Verb == record.VerbDestroy:
		return "unfinished: not started in this stack"
	}
	return ""
}

func (pg Page) lastRun(run *record.Run) string {
	switch {
	case run == nil:
		return "never run"
	case run.Ended.IsZero():
		return fmt.Sprintf("%s %s began %s, no end recorded", describe.Verb(run), run.ID, words.Age(pg.Now, run.Began))
	default:
		return fmt.Sprintf("%s %s ended %s: %s", describe.Verb(run), run.ID, words.Age(pg.Now, run.Ended), resultOf(run))
	}
}

package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// On the orphans screen, a deploy without a recorded end has a row for its stack, above its unfinished creates. One
// decision about the stack usually settles all of them, such as to destroy the preview pr-11:
//
//	 UNFINISHED DEPLOYS 3
//	>[ ]! pr-11    stack      2d   deploy died; 2 creating records
//	 [ ]    Files  bucket     2d   exists, yours; empty
//	        Jobs   queue      2d   not created
//	 [ ]  pr-12    stack      24h  locked by ci; it may still be running

// unendedDeploys returns the stacks that get such a row, the longest silent first.
func (s *orphansScreen) unendedDeploys() []*stack {
	stacks := lists.Filter(s.home.stacksOf(s.stage), func(st *stack) bool { return st.Unended != nil && !s.isDestroying(st.ID) })
	slices.SortFunc(stacks, func(a, b *stack) int { return a.Unended.CompareSilence(b.Unended) })
	return stacks
}

// deploysNow returns a text that changes whenever a stack gains or loses its row, or the lock of such a stack changes.
func (s *orphansScreen) deploysNow() string {
	states := lists.Map(s.unendedDeploys(), func(st *stack) string { return fmt.Sprint(st.Unended.Run.ID, st.fence()) })
	slices.Sort(states)
	return fmt.Sprint(states)
}

// isDestroying reports whether a destroy of ours is running in a stack. The screen hides such a stack at once, so that
// the user can start the next destroy while this one waits.
func (s *orphansScreen) isDestroying(id record.StackID) bool {
	run := s.runOf(id)
	return run != nil && run.verb == record.VerbDestroy
}

// groupByDeploy decides which stacks have a row, and which topics are listed below those rows.
func (s *orphansScreen) groupByDeploy() {
	s.deploys = s.unendedDeploys()
	s.topics = lists.Filter(s.topics, func(t *topic) bool { return !s.isDestroying(t.orphan.Stack) })
	for _, t := range s.topics {
		t.belowStack = t.group == unfinished && s.home.lookup(t.orphan.Stack).Unended != nil
	}
}

func (s *orphansScreen) deployRows() (rows []widget.Row) {
	for _, st := range s.deploys {
		own := lists.Filter(s.topics, func(t *topic) bool { return t.belowStack && t.orphan.Stack == st.ID })
		creates := s.rowsBelowStack(own)
		rows = append(rows, s.deployRow(st, own, creates))
		rows = append(rows, creates...)
	}
	return group(theme.Strong, "UNFINISHED DEPLOYS", len(s.deploys), "", rows)
}

func (s *orphansScreen) deployRow(st *stack, own []*topic, creates []widget.Row) widget.Row {
	records := lists.Map(own, func(t *topic) *recovery.Orphan { return &t.orphan.Orphan })
	row := widget.Row{
		Key:    st.ID.String(),
		Role:   theme.Warn,
		Mark:   widget.NeedsYou,
		Name:   st.word,
		Type:   "stack",
		Cells:  s.age(st.Unended.LastActive),
		Text:   words.Join("; ", "deploy died", describe.CountCreatingRecords(records)),
		Urgent: true,
		Values: s.termsOfStack(st, creates),
		Data:   st,
	}
	switch {
	case st.mayBeRunning():
		row.Mark = ""
		row.Text = "locked by " + st.Lock.Owner.User + "; it may still be running"
	case st.Live != nil && (st.Condition == nil || st.Condition.HasChanged()):
		row.Text += "; the release is not done"
	case st.Live != nil:
		row.Text += "; " + cmp.Or(describe.Commit(st.Live).Row, "the stack") + " is in service"
	}
	switch {
	case s.isPreviewTicked(st):
		row.Mark = tickedBox
		row.State = theme.Bad
		row.Change = theme.Deleted
		row.Urgent = false
	case st.Unended.MayAbandon:
		row.Mark = emptyBox + row.Mark
	}
	return row
}

// selectedDeploy returns the stack whose row is under the cursor, or nil.
func (s *orphansScreen) selectedDeploy() *stack { return current[*stack](&s.view) }

// needy counts what needs the user. A deploy counts once, however many creates it has left.
func (s *orphansScreen) needy() string {
	open := lists.Filter(s.deploys, func(st *stack) bool { return !st.mayBeRunning() && !s.isPreviewTicked(st) })
	return needYou(s.unanswered() + len(open))
}

func (s *orphansScreen) mayBeRunning() string {
	return counted("%d may be running", len(lists.Filter(s.deploys, (*stack).mayBeRunning)))
}

// stackKeyColumn is where the effect of a key begins in the detail of a stack.
const stackKeyColumn = 7

func (s *orphansScreen) deployDetail(st *stack) widget.Detail {
	d := widget.Detail{Title: st.ID.Name + "   " + where(st.ID)}
	d.Lead.Say(theme.Plain, s.whatDeployLeft(st))
	if st.mayBeRunning() {
		d.Body = s.lockOwnerText(st)
	}
	d.Choices.Pair(key("enter"), stackKeyColumn, plain("continue or roll back"))
	if st.Unended.MayAbandon {
		d.Choices.Pair(key("space"), stackKeyColumn, plain("tick the stack, to destroy it in the clean-up"))
		d.Choices.Pair(key("X"), stackKeyColumn, plain("destroy it alone: shows the plan first"))
		if others := s.otherStacksOf(st.Unended.Run); others != "" {
			d.Lead.Say(theme.Plain, "A destroy leaves the release's other stacks: "+others+".")
		}
	}
	return d
}

// whatDeployLeft says when the deploy was last active, and what the stack has from it and from before.
func (s *orphansScreen) whatDeployLeft(st *stack) string {
	d := st.Unended
	fate := "died " + s.ago(d.LastActive)
	if st.mayBeRunning() {
		fate = "may be running"
	}
	if !d.WasLive && d.Older == 0 {
		return fmt.Sprintf("Its first deploy %s, with %s created and %d uncertain.\nThis stack has nothing older.",
			fate, words.Count(d.Created, "resource"), d.Uncertain)
	}
	sentences := []string{"A release " + fate + "."}
	if d.Older > 0 {
		sentences = append(sentences, "This stack has "+words.Count(d.Older, "resource")+" from earlier deploys.")
	}
	if d.Older > 0 && d.MayAbandon {
		sentences = append(sentences, "The stack was declared throwaway.")
	}
	return strings.Join(sentences, " ")
}

// otherStacksOf names the other stacks of a run's release that have resources, or is "".
func (s *orphansScreen) otherStacksOf(run *record.Run) string {
	others := lists.Filter(cmp.Or(run.Release, &record.Command{}).Stacks, func(m record.Member) bool {
		return m.Stack != run.Stack && len(s.home.lookup(m.Stack).Counts) > 0
	})
	return some(lists.Map(others, func(m record.Member) string { return m.Stack.Name }))
}

const mayBeInUse = "This stack may be in use. Press enter to continue or roll back its deploy."

// deployKeys act on a stack's row. They do not wait for the check of the orphans, because each opens a screen that
// reads AWS itself.
func (s *orphansScreen) deployKeys(st *stack) widget.Keys {
	destroy := widget.Key{Names: "X", Word: "destroy…", Help: "destroy: shows the plan", Effect: widget.Acts,
		Do: func() { s.openDestroy(st.ID) }}
	return widget.Keys{
		{Names: "enter", Word: "open…", Help: "open the unfinished deploy", Do: func() { s.openRecovery(st.ID, "") }},
		destroy.OffIf(!st.Unended.MayAbandon, mayBeInUse),
	}
}

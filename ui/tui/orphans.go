package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// Answers that send nothing.
const (
	toLeave recovery.Resolution = "leave it"
	toLater recovery.Resolution = "later"
)

// orphansScreen collects answers for what no stack manages.
type orphansScreen struct {
	view
	orphans  []*orphan
	checked  time.Time
	waited   time.Time // when a countdown last caused a refresh
	outdated bool      // a recovery was opened from here
	unfolded bool
	answered int
}

// orphan is one orphan, what a check found, and the user's answer.
type orphan struct {
	text.Orphan
	siblings []*orphan  // all notes of this version of the resource, which can only be dropped together
	removal  *plan.Item // what deleting a record would do; nil for a note
	replaced bool       // the stack has another resource under this ID
	users    []string   // live resources that still depend on it
	answer   recovery.Resolution
}

func (o *orphan) ref() string { return refKey(o.Stack, o.ID, o.Gen) }

func (o *orphan) key() string {
	return fmt.Sprint(o.ref(), "/", cmp.Or(o.Tombstone, &record.Tombstone{}).Seq)
}

func (o *orphan) seen() *recovery.Sighting { return cmp.Or(o.Seen, &recovery.Sighting{}) }
func (o *orphan) physical() string         { return cmp.Or(o.seen().Physical, o.Physical) }
func (o *orphan) decided() bool            { return o.answer != "" && o.answer != toLeave && o.answer != toLater }

// grounds are the facts that an answer is bound to (S17).
func (o *orphan) grounds() string {
	return fmt.Sprintln(o.seen().State, o.physical(), cmp.Or(o.Record, &record.Record{}).Rev, len(o.siblings),
		cmp.Or(o.seen().Finding, &recovery.Finding{}).Facts, cmp.Or(o.removal, &plan.Item{}).Needs)
}

func (o *orphan) allows(to recovery.Resolution) bool {
	refuses := func(x *orphan) bool { return x.Seen == nil || !slices.Contains(x.Resolutions(x.Seen), to) }
	switch {
	case to == toLeave || to == toLater:
		return true
	case to == recovery.ToDelete && o.Tombstone == nil:
		return o.removal != nil && o.removal.CanRun() && len(o.users) == 0
	case to == recovery.ToReclaim && o.Tombstone != nil && o.replaced:
		return false
	case to == recovery.ToForget:
		return !slices.ContainsFunc(o.siblings, refuses)
	}
	return !refuses(o)
}

var orphanGroups = []string{"YOURS, LEFT OVER", "UNCERTAIN", "PROBABLY NOT YOURS", "CANNOT TELL YET", "NOTHING THERE"}

// group is an index into orphanGroups.
func (o *orphan) group() int {
	switch state := o.seen().State; {
	case o.Kind == recovery.OrphanUnfinished:
		return 1
	case o.copied():
		return 2
	case o.deleted():
		return 4
	case state == recovery.SightFound:
		return 0
	case state == recovery.SightAnother && !o.seen().Unproven:
		return 2
	case state == recovery.SightAbsent || state == recovery.SightClaimed:
		return 4
	}
	return 3
}

func (m *model) openOrphans() {
	s := &orphansScreen{view: m.newView(record.StackID{}), waited: m.now()}
	m.open(s)
	load(&s.view, "reading the store", s.read, func(list *app.OrphanList) {
		s.orphans = newOrphans(list)
		s.arrange()
		s.refresh()
	})
}

func (s *orphansScreen) read(ctx context.Context) (*app.OrphanList, error) {
	list, err := s.app.Orphans(ctx, app.OrphanQuery{})
	if errors.Is(err, record.ErrNoStore) {
		return &app.OrphanList{}, nil
	}
	return list, err
}

func newOrphans(list *app.OrphanList) []*orphan {
	all := collect(list.Orphans, func(o text.Orphan) *orphan { return &orphan{Orphan: o} })
	for _, same := range partition(all, func(o *orphan) string { return fmt.Sprint(o.ref(), o.Tombstone == nil) }) {
		for _, o := range same {
			o.siblings = same
		}
	}
	return all
}

func byStack(orphans []*orphan) [][]*orphan {
	return partition(orphans, func(o *orphan) record.StackID { return o.Stack })
}

// check asks AWS about every orphan, and plans the removal of each record to learn what it would cost.
func (s *orphansScreen) check(ctx context.Context) ([]*orphan, error) {
	list, err := s.read(ctx)
	if err == nil {
		err = s.app.CheckOrphans(ctx, list, nil)
	}
	if err != nil {
		return nil, err
	}
	all := newOrphans(list)
	for _, same := range byStack(all) {
		state, err := s.app.State(ctx, same[0].Stack)
		if err != nil {
			return nil, err
		}
		relate(same, state.Records)
	}
	for _, records := range byStack(filter(all, func(o *orphan) bool { return o.Record != nil })) {
		c, err := s.app.PlanRemoval(ctx, records[0].Stack, collect(records, func(o *orphan) record.Ref { return o.Record.Ref() })...)
		for _, o := range records {
			if err != nil {
				o.removal = &plan.Item{Action: plan.Blocked, Detail: err.Error()}
			} else {
				o.removal = c.Plan.Item(o.ID, o.Gen)
			}
		}
	}
	return all, nil
}

func (s *orphansScreen) refresh() {
	load(&s.view, "checking AWS", s.check, func(all []*orphan) {
		s.uncover()
		before := map[string]*orphan{}
		for _, o := range s.checkedOrphans {
			before[o.key()] = o
		}
		var dropped []string
		for _, o := range all {
			if old := before[o.key()]; old != nil && old.grounds() == o.grounds() && o.allows(old.answer) {
				o.answer = old.answer
			} else if old != nil && old.decided() {
				dropped = append(dropped, o.ID)
			}
		}
		s.orphans, s.checkedOrphans, s.checked = all, all, s.now()
		if s.arrange(); len(dropped) > 0 {
			s.tell("Changed since you answered, so answer again: %s.", some(dropped))
		}
	})
}

func (s *orphansScreen) tick() {
	if s.outdated && !s.attended() || s.countdownEnded(&s.waited, collect(s.orphans, func(o *orphan) time.Time { return o.seen().Until })) {
		s.outdated = false
		s.refresh()
	}
}

func (s *orphansScreen) searchChanged() { s.arrange() }

func (s *orphansScreen) arrange() {
	var rows []widget.Row
	for i, title := range orphanGroups {
		members := filter(s.orphans, func(o *orphan) bool { return o.group() == i })
		rows = append(rows, group(theme.Strong, title, len(members), "", collect(partition(members, s.foldKey), orphanRow))...)
	}
	s.list.Set(rows)
	s.command, s.answered = s.sameAs(), len(filter(s.orphans, func(o *orphan) bool { return o.answer != "" }))
}

// foldKey is equal for orphans that share a row: notes of one stack and type whose resources are gone.
func (s *orphansScreen) foldKey(o *orphan) string {
	if s.unfolded || s.sought+s.list.Filter() != "" || o.seen().State != recovery.SightAbsent || !o.allows(recovery.ToForget) {
		return o.key()
	}
	return fmt.Sprint(o.Stack, o.Type, o.answer)
}

func orphanID(o *orphan) string { return o.ID }

func orphanRow(same []*orphan) widget.Row {
	o := same[0]
	row := widget.Row{Key: o.key(), Mark: "?", Name: pick(len(same) > 1, words.Nouns(len(same), o.Type), o.ID), Type: words.Noun(o.Type),
		Text: o.said().Row, Note: "what to do?", Urgent: o.answer == "", Data: same,
		Values: func() string {
			return fmt.Sprintf("stack:%s status:%s seen:%s %s %s %s", o.Stack, o.Status, o.seen().State, typeTerms(o.Type), o.physical(), o.said().Full)
		}}
	if o.answer != "" {
		row.Mark, row.Note, row.Role = pick(o.decided(), "✓", "."), o.answerName(o.answer), pick(o.answer == recovery.ToDelete, theme.Bad, theme.Plain)
	}
	return row
}

// chosen is the first orphan of the row under the cursor, or an empty one.
func (s *orphansScreen) chosen() *orphan {
	if row := current[[]*orphan](&s.view); row != nil {
		return row[0]
	}
	return &orphan{}
}

func (s *orphansScreen) subject() record.StackID { return s.chosen().Stack }

func (s *orphansScreen) copies() []clip {
	return []clip{{"name", s.chosen().ID}, {"ID", s.chosen().physical()}}
}

func (s *orphansScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Orphans: what no stack manages", Place: place("orphans", plain("of all stacks")),
		Count: fmt.Sprintf("%d of %d answered", s.answered, len(s.orphans)), Status: dim(when(!s.checked.IsZero(), "checked "+s.ago(s.checked)))}
	d, o, row := &f.Detail, s.chosen(), current[[]*orphan](&s.view)
	if row == nil {
		d.Lead.Say(theme.Plain, when(len(s.orphans) == 0 && s.busy == "", "No orphans. Every resource belongs to a stack."))
		return f
	}
	d.Title, d.Choices = pick(len(row) > 1, s.list.Current().Name, title(o.ID, o.Type, o.physical())), choiceText(s.choices())
	d.Lead.Say(theme.Plain, o.said().Full)
	d.Lead.Say(theme.Warn, s.home.lookup(o.Stack).whyLocked())
	d.Facts.Fact("names", when(len(row) > 1, some(collect(row, orphanID))))
	d.Facts.Fact("stack", o.Stack.Name+", "+where(o.Stack))
	d.Facts.Fact("since", s.clock(o.Since))
	if o.removal != nil && !o.removal.CanRun() && o.Kind != recovery.OrphanUnfinished {
		d.Facts.Fact("no delete", o.removal.Detail)
	}
	return f
}

func (s *orphansScreen) keys() widget.Keys {
	o := s.chosen()
	unanswered := cmp.Or(s.waiting(), when(o.answer == "", "This row has no answer yet."))
	return slices.Concat(choiceKeys(s.choices(), s.waiting()), widget.Keys{
		{Names: "tab", Word: when(s.answered < len(s.orphans), "next"), Help: "next open one", Do: s.next},
		{Names: "D s", Word: when(len(s.orphans) > 0, "clean up…"), Help: "clean up as answered",
			Effect: widget.Acts, Off: s.waiting(), Do: s.askCleanUp},
		{Names: "B", Word: "all like it", Help: "same for all like it", Effect: widget.Chooses, Off: unanswered, Do: s.answerAlike},
		{Names: "U", Help: "take the answer back", Effect: widget.Chooses, Off: unanswered, Do: func() { s.setAnswer(current[[]*orphan](&s.view), "") }},
		{Names: "enter", Word: when(o.Kind == recovery.OrphanUnfinished, "recover"), Help: "open the row", Do: s.enter},
		s.refreshKey(s.refresh),
		{Names: "a o", Off: s.waiting(), Do: s.refresh},
		{Names: "x", Help: "show what is folded", Do: s.unfold},
	})
}

func (s *orphansScreen) unfold() {
	s.unfolded = !s.unfolded
	s.arrange()
}

func (s *orphansScreen) enter() {
	switch o := s.chosen(); {
	case len(current[[]*orphan](&s.view)) > 1:
		s.unfold()
	case o.Kind == recovery.OrphanUnfinished:
		s.outdated = true
		s.openRecovery(o.Stack, o.ID)
	default:
		s.zoom(s)
	}
}

// relate notes what the live records of a stack have to do with its orphans.
func relate(orphans []*orphan, records []record.Record) {
	orphaned, current, users := map[record.Ref]bool{}, map[string]bool{}, map[record.Ref][]string{}
	for _, o := range orphans {
		orphaned[record.Ref{ID: o.ID, Gen: o.Gen}] = o.Record != nil
	}
	for i := range records {
		r := &records[i]
		current[r.ID] = current[r.ID] || r.Current()
		for _, ref := range r.DependsOn {
			if orphaned[ref] && !orphaned[r.Ref()] {
				users[ref] = append(users[ref], r.ID)
			}
		}
	}
	for _, o := range orphans {
		o.replaced, o.users = current[o.ID], users[record.Ref{ID: o.ID, Gen: o.Gen}]
		o.answer = pick(o.deleted(), toLater, "")
	}
}

// copied reports a candidate that the user did not choose. Its tags prove nothing, since they were copied.
func (o *orphan) copied() bool {
	return o.Tombstone != nil && o.Tombstone.Why == record.WhyNotChosen && o.seen().State == recovery.SightFound
}

// deleted reports a note that only watches for a late create of something that was deleted on purpose.
func (o *orphan) deleted() bool {
	state := o.seen().State
	return o.Tombstone != nil && strings.HasPrefix(o.Tombstone.Why, "deleted") && (state == recovery.SightEarly || state == recovery.SightAbsent)
}

func (o *orphan) said() describe.Text {
	switch {
	case o.copied():
		return describe.Text{Row: "probably a copy", Full: "Probably somebody's copy: " + o.Tombstone.Who + " chose another one as " + o.ID + "."}
	case o.deleted():
		return describe.Text{Row: "deleted", Full: o.Tombstone.Who + " deleted it. Nothing to do: this note only watches for a late create."}
	case len(o.users) > 0:
		return describe.Text{Row: "still used by " + some(o.users), Full: "Still used by " + some(o.users) + ". Deploy the stack first."}
	}
	return describe.Orphan(&o.Orphan.Orphan, o.Seen)
}

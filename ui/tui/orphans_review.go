package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file has the one review that applies all ticks and answers of the orphans screen. Start at askCleanUp.
//
//	UNLOCKS, BUT MAY STILL BE RUNNING 1
//	 *  pr-201          ci on runner-7, last active 60d ago
//	LOSES DATA 1
//	 -  pr-101  Carts   table: about 1,204 items
//	DELETES WHAT IS THROWAWAY OR EMPTY 22
//	 -  pr-201          21 resources
//	 -  pr-101          1 empty: ReportLogs
//	To clean up, type Carts unlock 1
//
// The typed phrase names each loss of data (S25), and counts the locks whose runs are not known to be dead (S33).

// A plannedPreview is a ticked preview with its destroy, or with the reason why it has none.
type plannedPreview struct {
	*stack
	destroy *repair.Abandonment
	err     error
}

// askCleanUp plans the destroys of the ticked previews, and opens the review.
func (s *orphansScreen) askCleanUp() {
	previews := s.tickedPreviews()
	if len(previews) == 0 {
		s.review(nil)
		return
	}
	ticks := lists.Map(previews, s.ticksInPreview)
	load(&s.view, "planning the destroys", func(ctx context.Context) ([]plannedPreview, error) {
		planned := make([]plannedPreview, len(previews))
		schedule.Each(ctx, len(previews), plan.DefaultParallel, func(i int) {
			destroy, err := s.app.Repair.PlanAbandonment(ctx, previews[i].Unended, ticks[i])
			planned[i] = plannedPreview{previews[i], destroy, err}
		})
		return planned, ctx.Err()
	}, func(planned []plannedPreview) {
		if s.idle() {
			s.review(planned)
		}
	})
}

func (s *orphansScreen) review(planned []plannedPreview) {
	answered := s.ownAnswers()
	previews := lists.Filter(planned, func(p plannedPreview) bool { return p.err == nil })
	if len(answered)+len(previews) == 0 {
		s.tell(whyNothingToCleanUp(planned))
		return
	}
	answers := lists.Map(answered, func(t *topic) repair.Answer {
		lockedRun := s.home.lookup(t.orphan.Stack).fence().Execution
		return repair.Answer{CheckedOrphan: t.orphan, To: t.chosen.Option.Choice, TakeLock: lockedRun}
	})
	destroys := lists.Map(previews, func(p plannedPreview) *repair.Abandonment { return p.destroy })
	q, run := s.emptyQuestion(answered, cleanUpTitle(len(answered), len(previews)), func(ctx context.Context, ctl prepare.Control) (runner.Result, error) {
		return s.app.Repair.CleanUp(ctx, answers, ctl, destroys...)
	})
	stacks := lists.Map(previews, func(p plannedPreview) *stack { return p.stack })
	for _, id := range lists.Unique(lists.Map(answered, stackOfOrphan)) {
		if !slices.Contains(lists.Map(stacks, stackID), id) {
			stacks = append(stacks, s.home.lookup(id))
		}
	}
	if len(stacks) > 1 {
		run.several = "orphans"
	}
	for _, p := range previews {
		for _, it := range p.destroy.Leaves {
			run.leftOut[refKey(p.ID, it.ID, it.Gen)] = true
		}
	}

	deletions := s.deletionsOf(answered, previews)
	q.dangers = deletions.text()
	q.destructive = len(q.dangers) > 0
	if !q.destructive {
		q.rest.Say(theme.Plain, nothingIsDeleted)
	}
	for _, section := range []string{reclaims, letsGo, forgets} {
		q.rest = append(q.rest, answersIn(section, answered, func(t *topic) string { return "stack " + s.home.lookup(t.orphan.Stack).word })...)
	}
	q.rest = append(q.rest, staysListed(planned)...)
	q.refusal = func() string { return cmp.Or(lists.Map(answered, s.whyLocked)...) }
	s.guardUnlocks(q, stacks)
	q.typed = words.Join(" ", deletions.phrase(), q.typed)
	if locked := lists.Filter(stacks[len(previews):], (*stack).canUnlock); len(locked) > 0 {
		q.verb = "unlock " + some(lists.Map(locked, stackName)) + ", then " + q.verb
	}
	q.where = someScopes(lists.Map(stacks, func(st *stack) string { return whereExactly(st.ID) }))
	staying := lists.Filter(s.topics, func(t *topic) bool { return t.keeper() != nil })
	q.body.Labelled("also let go", some(lists.Map(staying, topicName)))
	q.body.Labelled("first", "checks each resource again, and skips any that has changed")
	s.confirm(q)
}

func whyNothingToCleanUp(failed []plannedPreview) string {
	if len(failed) > 0 {
		return capital(failed[0].err.Error())
	}
	return "Nothing is ticked or answered yet. Press space, or the number of an answer."
}

func cleanUpTitle(orphans, previews int) string {
	var parts []string
	if orphans > 0 {
		parts = append(parts, words.Count(orphans, "orphan"))
	}
	if previews > 0 {
		parts = append(parts, words.Count(previews, "stack"))
	}
	return "Clean up " + words.Join(" and ", parts...) + "?"
}

// guardUnlocks is guardLocks, except that "unlock N" replaces the hosts' names for stacks that may be abandoned. Such a
// stack has nothing in service that a half-finished deploy could break.
func (s *orphansScreen) guardUnlocks(q *question, stacks []*stack) {
	mayAbandon := func(st *stack) bool { return st.Unended != nil && st.Unended.MayAbandon }
	previews := lists.Filter(stacks, mayAbandon)
	s.guardLocks(q, slices.DeleteFunc(slices.Clone(stacks), mayAbandon))
	otherRefusal := q.refusal
	q.refusal = func() string { return cmp.Or(otherRefusal(), cmp.Or(lists.Map(previews, s.whyLockIsStale)...)) }

	unproven := lists.Filter(previews, (*stack).mayBeRunning)
	var warning widget.Text
	titled(&warning, theme.Warn, "UNLOCKS, BUT MAY STILL BE RUNNING", len(unproven), entryText(lists.Map(unproven, func(st *stack) listedEntry {
		return listedEntry{role: theme.Warn, sign: "*", name: st.word, what: describe.Who(st.Lock.Owner) + ", last active " + s.lastSign(st)}
	})))
	q.dangers = slices.Concat(warning, q.dangers)
	q.typed = words.Join(" ", q.typed, counted("unlock %d", len(unproven)))
}

// A deletion is one delete of a review.
type deletion struct {
	listedEntry
	item           *plan.Item
	needsName      bool // in the review's phrase
	isOfPreview    bool
	mayServeOthers bool // see plan.CheckedOrphan.MayServeOthers
}

type deletions []deletion

func (s *orphansScreen) deletionsOf(answered []*topic, previews []plannedPreview) (all deletions) {
	for _, p := range previews {
		own := s.topicsOf(p.ID)
		for _, it := range lists.Filter(p.destroy.Runs, func(it *plan.Item) bool { return it.Asks(plan.GrantDelete) }) {
			d := deletion{listedEntry: listedEntry{theme.Bad, "-", p.word, it.ID, cost(it)}, item: it}
			for _, t := range lists.Filter(own, func(t *topic) bool { return isTicked(t) && t.task == refKey(p.ID, it.ID, it.Gen) }) {
				d = s.deletionOf(t, it)
			}
			d.isOfPreview = true
			all = append(all, d)
		}
	}
	for _, t := range lists.Filter(answered, isTicked) {
		all = append(all, s.deletionOf(t, t.orphan.Removal))
	}
	return all
}

func (s *orphansScreen) deletionOf(t *topic, it *plan.Item) deletion {
	d := deletion{listedEntry: listedEntry{theme.Bad, "-", s.home.lookup(t.orphan.Stack).word, t.name, t.chosen.Full}, item: it}
	if t.chosen.typed != "" { // The user has typed its name already, below this warning.
		d.mayServeOthers = true
		return d
	}
	d.needsName = it.Consent(plan.OnOrphanScreen) >= plan.OwnName
	// A count says nothing about a further loss, such as that of a retained child.
	if holds := t.orphan.Seen.Holds; d.needsName && holds.State != "" && !holds.IsEmpty() && len(it.Lost) <= 1 {
		d.what = describe.Noun(t.typ) + ": " + describe.Holding(holds, s.now())
	}
	return d
}

func (d deletion) losesData() bool {
	return d.item.Asks(plan.GrantDataLoss) && d.item.Consent(plan.OnOrphanScreen) > plan.BulkTick
}

// isHarmless reports whether the review only counts the delete.
func (d deletion) isHarmless() bool {
	isWorthless := d.isOfPreview || d.item.Marks.IsEmpty || d.item.Disposable
	return isWorthless && d.item.Consent(plan.OnOrphanScreen) <= plan.BulkTick && !d.mayServeOthers
}

// text lists the deletes, the losses of data first.
func (all deletions) text() (out widget.Text) {
	entryOf := func(d deletion) listedEntry { return d.listedEntry }
	losses := lists.Map(lists.Filter(all, deletion.losesData), entryOf)
	others := lists.Map(lists.Filter(all, func(d deletion) bool { return !d.losesData() && !d.isHarmless() }), entryOf)
	harmless := lists.Filter(all, deletion.isHarmless)
	counts := lists.Map(lists.GroupBy(harmless, func(d deletion) string { return d.place }), countOfHarmless)

	place, name := entryColumns(slices.Concat(losses, others))
	titled(&out, theme.Bad, "LOSES DATA", len(losses), alignedText(losses, place, name))
	titled(&out, theme.Bad, deletes, len(others), alignedText(others, place, name))
	titled(&out, theme.Strong, "DELETES WHAT IS THROWAWAY OR EMPTY", len(harmless), entryText(counts))
	return out
}

// countOfHarmless sums up the harmless deletes of one stack.
func countOfHarmless(own []deletion) listedEntry {
	sum := listedEntry{sign: "-", name: own[0].place}
	names := some(lists.Map(own, func(d deletion) string { return d.name }))
	withData := len(lists.Filter(own, func(d deletion) bool { return d.item.Asks(plan.GrantDataLoss) }))
	switch {
	case slices.ContainsFunc(own, func(d deletion) bool { return d.isOfPreview }):
		sum.what = words.Count(len(own), "resource") + counted(", %d with throwaway data", withData)
	case slices.ContainsFunc(own, func(d deletion) bool { return !d.item.Marks.IsEmpty }):
		sum.what = fmt.Sprint(len(own), " throwaway or empty: ", names)
	default:
		sum.what = fmt.Sprint(len(own), " empty: ", names)
	}
	return sum
}

// phrase returns the names that the user must type. A name that several resources have gets their stacks too.
func (all deletions) phrase() string {
	named := lists.Filter(all, func(d deletion) bool { return d.needsName })
	var typed []string
	for _, shared := range describe.SharedLosses(lists.Map(named, func(d deletion) *plan.Item { return d.item })) {
		typed = append(typed, describe.SharedWord(len(shared), shared[0].Type))
		named = slices.DeleteFunc(named, func(d deletion) bool { return slices.Contains(shared, d.item) })
	}
	for _, d := range named {
		name := describe.NameToType(d.name, d.item.ID)
		if slices.ContainsFunc(named, func(other deletion) bool { return other.name == d.name && other.place != d.place }) {
			name = d.place + "/" + name
		}
		typed = append(typed, name)
	}
	return words.Join(" ", typed...)
}

// staysListed says what the previews leave for a second pass.
func staysListed(previews []plannedPreview) (out widget.Text) {
	var entries []listedEntry
	count := 0
	for _, p := range previews {
		if p.err != nil {
			entries = append(entries, listedEntry{role: theme.Warn, sign: "!", name: p.word, what: p.err.Error()})
			count++
			continue
		}
		retained := lists.Filter(p.destroy.Runs, func(it *plan.Item) bool { return it.Action == action.Retain })
		if staying := slices.Concat(p.destroy.Leaves, retained); len(staying) > 0 {
			entries = append(entries, listedEntry{sign: ".", name: p.word, what: some(p.destroy.Names.OfEach(lists.Map(staying, itemID)))})
			count += len(staying)
		}
	}
	titled(&out, theme.Strong, "STAYS ON THE LIST", count, entryText(entries))
	return out
}

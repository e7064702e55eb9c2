package move

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file applies the pairs passed with --move. Each pair is applied, was applied earlier, or causes an error. It is
// never ignored, because the user would take "no changes" to mean "moved" (S67). revisions.go has the one exception.

// addTyped adds the moves for one --move pair. A pair without stack names applies within each stack that has both
// resources. If there is no such stack, the pair must identify exactly one move between stacks.
func (c *chooser) addTyped(p Pair) error {
	news := c.find(p.New, (*namedStack).declared)
	inside, between := c.pairUp(c.find(p.Old, (*namedStack).recorded), news)
	switch {
	case len(inside) > 0:
		return c.acceptTyped(p, inside)
	case len(between) == 1 && p.Old.Stack != "":
		return c.acceptTyped(p, between)
	case c.isDone(p, news): // The command was repeated (S63), so ignore the same name in other stacks.
		return nil
	case len(between) > 1:
		return words.MoveWhichStack.With(p)
	case len(between) == 1:
		return c.acceptTyped(p, between)
	case slices.ContainsFunc(news, func(to record.Address) bool { return c.isForEveryRelease(p, to) }): // No revision is deployed, or several are.
		return nil
	}
	return c.explainUnmatched(p, news)
}

func (c *chooser) acceptTyped(p Pair, moves []record.Move) error {
	for _, m := range moves {
		switch {
		case m.From == m.To && c.isForEveryRelease(p, m.To):
		case m.From == m.To && len(c.records.newest(m.To).MovedFrom) == 0:
			return words.MoveToItself.With(p)
		case m.From != m.To && !c.isRepeated(m):
			c.accept(p, m)
		}
	}
	return nil
}

// isDone reports whether a pair was already applied: a record at one of its targets has moved there from its source.
// news lists the targets in readable templates. In the other stacks, isDone finds the targets among the records.
func (c *chooser) isDone(p Pair, news []record.Address) bool {
	for _, s := range c.stacks {
		if s.Graph != nil || !s.isCalled(p.New.Stack) {
			continue
		}
		for _, id := range s.recorded().Lookup(p.New.Resource) {
			news = append(slices.Clip(news), s.address(id))
		}
	}
	return slices.ContainsFunc(news, func(at record.Address) bool {
		r := c.records.newest(at)
		return r != nil && slices.ContainsFunc(r.Arrivals(), func(d record.Departure) bool { return c.means(p.Old, d.From, d.Construct) })
	})
}

// mayBeDone reports whether the journal suggests that a pair was applied, although no record shows it. This happens if
// a run moved the resource, deleted it in order to replace it, and was then killed.
func (c *chooser) mayBeDone(p Pair, news []record.Address) bool {
	sourceMoved := slices.ContainsFunc(c.stacks, func(s *namedStack) bool {
		return slices.ContainsFunc(s.MovedIDs, func(id string) bool { return c.means(p.Old, s.address(id), "") })
	})
	return sourceMoved && slices.ContainsFunc(news, func(at record.Address) bool {
		r := c.records.newest(at)
		hasNoPast := r == nil || len(r.MovedFrom) == 0
		return hasNoPast && slices.Contains(c.stack(at.Stack).MovedIDs, at.ID)
	})
}

// means reports whether a name from a pair matches an address that no longer has a record.
func (c *chooser) means(name Name, at record.Address, construct string) bool {
	inStack := name.Stack == "" || name.Stack == at.Stack ||
		slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.ID.Name == at.Stack && s.Path == name.Stack })
	return inStack && names.New(maps.All(map[string]string{at.ID: construct})).Lookup(name.Resource) != nil
}

// NoTargetError means that no template declares the target of a requested move.
type NoTargetError struct{ words.Message }

// Unwrap returns the underlying message.
func (e NoTargetError) Unwrap() error { return e.Message }

// explainUnmatched returns the error for a pair that matches nothing, or nil if the journal suggests that it was
// already applied.
func (c *chooser) explainUnmatched(p Pair, news []record.Address) error {
	if err := c.checkStacks(p); err != nil {
		return err
	}
	if len(news) == 0 {
		hint := template.DidYouMean(p.New.Resource, c.named(p.New.Stack)[0].declared().All())
		return NoTargetError{words.MoveNoTarget.With(p, p.New.Resource, hint)}
	}
	for _, s := range c.named(p.Old.Stack) {
		for _, tombstone := range slices.Backward(s.Tombstones) {
			if tombstone.Why == record.WhyRetained && c.means(p.Old, tombstone.Address(), tombstone.Construct) {
				return c.explainRetained(p, &tombstone, news[0])
			}
		}
	}
	if c.mayBeDone(p, news) {
		return nil
	}
	return words.MoveNoRecord.With(p, p.Old.Resource, template.DidYouMean(p.Old.Resource, c.named(p.Old.Stack)[0].recorded().All()))
}

// checkStacks refuses a pair that names a stack whose template is not known.
func (c *chooser) checkStacks(p Pair) error {
	for _, name := range []Name{p.Old, p.New} {
		if len(c.named(name.Stack)) == 0 {
			return words.MoveNoStack.With(p, name.Stack)
		}
	}
	return nil
}

// explainRetained returns the error for a move whose source was already retained. The error says how to manage the
// retained object again.
func (c *chooser) explainRetained(p Pair, tombstone *record.Tombstone, to record.Address) error {
	if c.records[to] != nil {
		return words.MoveTooLate.With(p, p.Old.Resource, cmp.Or(tombstone.DroppedBy(), "RUN"), p.New.Resource).AsRefusal()
	}
	target := c.stack(to.Stack)
	physical := target.Graph.Resource(to.ID).Schema.Physical(tombstone.Key)
	return words.MoveOfRetained.With(p, p.Old.Resource, plan.ApprovalLine(plan.ApprovalAdopt, target.declared().Typed(to.ID), physical)).AsRefusal()
}

// addWholeStack handles a pair of the form OLD:*=NEW:*. It adds a move for each record of the source stack whose
// logical ID the target stack's template declares.
func (c *chooser) addWholeStack(p Pair) error {
	if own := c.own(); p.FromProject && own.isCalled(p.New.Stack) {
		for _, r := range own.Graph.Resources {
			c.blockIfOutOfReach(p, Name{Stack: p.Old.Stack, Resource: r.ID}, own.address(r.ID))
		}
	}
	if err := c.checkStacks(p); err != nil {
		return c.explainWholeStack(p, err)
	}
	source := c.named(p.Old.Stack)[0]
	target := c.named(p.New.Stack)[0]
	before := len(c.moves)
	for _, r := range target.Graph.Resources {
		from := source.address(r.ID)
		if c.records[from] == nil {
			continue
		}
		if m := c.records.pinned(from, target.address(r.ID)); !c.isRepeated(m) {
			c.moves = append(c.moves, m)
		}
	}
	if len(c.moves) > before {
		return nil
	}
	return c.explainWholeStack(p, words.MoveNothing.With(p, p.New.Stack, p.Old.Stack))
}

// explainWholeStack returns the error why, unless the stack has already moved or the pair is a moved: entry whose
// source stack has no records.
func (c *chooser) explainWholeStack(p Pair, why error) error {
	cameFromSource := func(r record.Record) bool {
		return slices.ContainsFunc(r.Arrivals(), func(d record.Departure) bool {
			return c.means(Name{Stack: p.Old.Stack, Resource: d.From.ID}, d.From, "")
		})
	}
	done := slices.ContainsFunc(c.stacks, func(s *namedStack) bool {
		return s.isCalled(p.New.Stack) && slices.ContainsFunc(s.Records, cameFromSource)
	})
	hasSource := slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.isCalled(p.Old.Stack) && len(s.Records) > 0 })
	if done || (p.FromProject && !hasSource) {
		return nil
	}
	return why
}

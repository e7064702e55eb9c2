package move

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// An entry under moved: in reclaim.yaml is there for every environment and every later deploy, so one whose source has no record
// is mostly silent. One whose source has a record never lapses without a word, because the plan would remove what it should keep (S67).

// openEntry is an entry that concerns a resource of the planned stack, and is not carried out.
type openEntry struct {
	Doubt
	source record.Address
}

// missedEntry is an entry whose source has no record, and whose target is still to be created.
type missedEntry struct {
	pair   Pair
	target record.Address
}

// addEntry adds the moves of an entry.
func (c *chooser) addEntry(p Pair) {
	olds := c.find(p.Old, (*namedStack).recorded)
	last, news := c.followChain(p)
	inside, between := c.pairUp(olds, news)
	goesOn := slices.IndexFunc(olds, func(old record.Address) bool { return c.next[last.within(old.Stack).New] != Pair{} })
	switch {
	case len(inside) > 0:
		c.acceptEntry(p, inside)
	case p.Old.Stack == "" && goesOn >= 0: // A later entry names the stack that this one leaves open.
		c.addEntry(p.within(olds[goesOn].Stack))
		return
	case len(between) > 0 && p.Old.Stack != "": // Without stacks, an entry must not pair one environment's resource with another's.
		c.acceptEntry(p, between)
	case len(olds) == 0:
		c.noteWithoutSource(p, news)
	}
	if own := c.own(); !slices.ContainsFunc(news, func(at record.Address) bool { return p.Old.Stack != "" || at.Stack == own.ID.Name }) {
		c.noteWithoutTarget(p, last.New, olds)
	}
}

// followChain finds the new resource of an entry. Entries may form a chain, for an environment that has missed a rename.
// It also returns the last entry that it has followed.
func (c *chooser) followChain(p Pair) (Pair, []record.Address) {
	for range len(c.next) {
		later, goesOn := c.entryFrom(p.New)
		if !goesOn || c.declares(p.New) {
			break
		}
		p = later
	}
	return p, c.find(p.New, (*namedStack).declared)
}

// entryFrom returns the entry that moves a resource. One that names no stack is for every stack.
func (c *chooser) entryFrom(source Name) (Pair, bool) {
	if p, found := c.next[source]; found {
		return p, true
	}
	p, found := c.next[Name{Resource: source.Resource}]
	return p.within(source.Stack), found
}

// within limits a pair to one stack.
func (p Pair) within(stack string) Pair {
	p.Old.Stack = stack
	p.New.Stack = stack
	return p
}

// declares reports whether a template has a resource of that name. It remembers the answer, since each entry of a chain asks again.
func (c *chooser) declares(name Name) bool {
	found, known := c.declared[name]
	if !known {
		found = c.find(name, (*namedStack).declared) != nil
		c.declared[name] = found
	}
	return found
}

func (c *chooser) acceptEntry(p Pair, moves []record.Move) {
	for _, m := range moves {
		switch {
		case m.From == m.To, c.isRepeated(m):
		case c.stillWanted(m.From) && !c.makesRoom(m): // A new environment has both IDs, and nothing to move.
			if c.records[m.To] == nil && m.Involves(c.own().ID.Name) {
				c.unapplied = append(c.unapplied, m)
			}
		case c.records[m.To] != nil && !c.leaves(m.To): // Both were deployed before the entry was written.
			c.leaveOpen(m.From, Doubt{Why: words.EntryTaken.With(p, p.New.Resource)})
		default:
			c.moves = append(c.moves, m)
		}
	}
}

// makesRoom reports whether a move frees its ID for another entry, whose source is deployed and leaves the template.
// No new environment has that source.
func (c *chooser) makesRoom(m record.Move) bool {
	if c.records[m.To] != nil || m.BetweenStacks() {
		return false
	}
	for _, p := range c.next {
		if !slices.Contains(c.find(p.New, (*namedStack).declared), m.From) {
			continue
		}
		leaves := func(at record.Address) bool { return at.Stack == m.From.Stack && !c.stillWanted(at) }
		if slices.ContainsFunc(c.find(p.Old, (*namedStack).recorded), leaves) {
			return true
		}
	}
	return false
}

// explainUnapplied mentions the entries whose source the template still has. If its users switch to the target, the environment
// has probably missed the release with the rename, and the target is blocked.
func (c *chooser) explainUnapplied(switches []Switch, nothingMoved bool) (notes words.Facts) {
	for _, m := range c.unapplied {
		flag := command.Shell("--move", m.String())
		usersSwitch := slices.ContainsFunc(switches, func(s Switch) bool { return s.Old == m.From && slices.Contains(s.New, m.To) })
		switch {
		case c.leaves(m.From):
		case usersSwitch && !nothingMoved && !m.BetweenStacks():
			c.open = append(c.open, openEntry{Doubt: Doubt{ID: m.To.ID, Why: words.EntryWouldEmpty.With(m.From.ID, flag), Blocks: true}})
		default:
			notes = append(notes, words.MoveNotApplied.With(m.From.ID, flag))
		}
	}
	return notes
}

// leaveOpen notes an entry that is not carried out, if the planned stack is about to remove its source.
func (c *chooser) leaveOpen(source record.Address, d Doubt) {
	if source.Stack == c.own().ID.Name && !c.stillWanted(source) {
		d.ID = source.ID
		c.open = append(c.open, openEntry{Doubt: d, source: source})
	}
}

// noteWithoutTarget handles an entry that leads nowhere. That is no error, since a later release may have dropped the resource.
func (c *chooser) noteWithoutTarget(p Pair, target Name, olds []record.Address) {
	stacks := c.named(target.Stack)
	for _, source := range olds {
		if len(stacks) == 0 {
			c.leaveOpen(source, Doubt{Why: words.EntryUnchecked.With(p, target.Stack), Blocks: true})
			continue
		}
		hint := template.DidYouMean(target.Resource, stacks[0].declared().All())
		c.leaveOpen(source, Doubt{Why: words.MoveNoStandingTarget.With(p, target.Resource, hint)})
	}
}

// noteWithoutSource handles an entry whose source is not among the records of the stacks that can be read.
func (c *chooser) noteWithoutSource(p Pair, news []record.Address) {
	unreadSource := slices.ContainsFunc(c.stacks, func(s *namedStack) bool {
		return s.Graph == nil && p.Old.Stack != "" && s.isCalled(p.Old.Stack) && s.recorded().Lookup(p.Old.Resource) != nil
	})
	for _, target := range news {
		switch {
		case c.records[target] != nil:
		case !unreadSource:
			c.missed = append(c.missed, missedEntry{pair: p, target: target})
		case target.Stack == c.own().ID.Name:
			c.open = append(c.open, openEntry{Doubt: Doubt{ID: target.ID, Why: words.EntryUnchecked.With(p, p.Old.Stack), Blocks: true}})
		}
	}
}

// doubts returns the open entries whose source no other move takes, and what may be wanted back by a stack that cannot be read.
func (c *chooser) doubts() (doubts []Doubt) {
	for _, entry := range c.open {
		if !c.leaves(entry.source) {
			doubts = append(doubts, entry.Doubt)
		}
	}
	own := c.own()
	for i := range own.Records {
		r := &own.Records[i]
		for _, was := range r.MovedFrom {
			unreadable := slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.Graph == nil && s.ID.Name == was.From.Stack })
			if unreadable && !c.stillWanted(r.Address()) && !c.leaves(r.Address()) {
				doubts = append(doubts, Doubt{ID: r.ID, Why: words.CameFromStack.With(was.From)})
			}
		}
	}
	return doubts
}

// withMissedEntries detects moves, and adds those that a misspelt entry may have meant: its target is to be created, while a resource
// of that type leaves the app.
func (c *chooser) withMissedEntries(ctx context.Context, d *detector) []Match {
	matches := d.detect(ctx)
	for _, entry := range c.missed {
		if d.current[entry.target] != nil { // Another move brings it.
			continue
		}
		if i := slices.IndexFunc(matches, func(m Match) bool { return slices.Contains(m.New, entry.target) }); i >= 0 {
			matches[i].Entry = entry.pair.String()
			continue
		}
		stack := c.stack(entry.target.Stack)
		explained := endsOf(matches)
		match := Match{New: []record.Address{entry.target}, Evidence: MissedEntry, Entry: entry.pair.String()}
		for _, old := range d.removed {
			sameType := d.current[old.at].Type == stack.Graph.Resource(entry.target.ID).Type
			if sameType && old.stage == stack.Stage && !explained[old.at] {
				match.Old = append(match.Old, old.at)
			}
		}
		if len(match.Old) > 0 {
			matches = append(matches, match)
		}
	}
	return matches
}

// CheckTargets names the entries that lead to no resource of the stacks, although they are meant for one of them.
// It needs no records, and so no store.
func CheckTargets(entries []Pair, stacks []Stack) (problems words.Facts) {
	c := newChooser(stacks, Request{Pairs: entries})
	for _, p := range entries {
		last, news := c.followChain(p)
		targets := c.named(last.New.Stack)
		switch {
		case len(news) > 0:
		case len(targets) == 0 && !slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.isCalled(last.New.Stack) }):
			problems = append(problems, words.EntryNoStack.With(p, last.New.Stack))
		case len(targets) > 0 && !p.isWholeStack():
			hint := template.DidYouMean(last.New.Resource, targets[0].declared().All())
			problems = append(problems, words.MoveNoStandingTarget.With(p, last.New.Resource, hint))
		}
	}
	return problems
}

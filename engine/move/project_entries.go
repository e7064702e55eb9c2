package move

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file applies the entries under moved: in reclaim.yaml. An entry applies to every environment and every later
// deploy, so it is usually ignored if its source has no record. If the source has a record, skipping the entry must be
// reported, because the plan would remove a resource that the user wants to keep (S67).

// openEntry is a moved: entry that concerns a resource of the planned stack but cannot be applied.
type openEntry struct {
	UnresolvedMove
	source record.Address
}

// missedEntry is an entry whose source has no record, and whose target is still to be created.
type missedEntry struct {
	pair   Pair
	target record.Address
}

// addEntry adds the moves for one moved: entry. place is the entry's index in c.pairs.
func (c *chooser) addEntry(p Pair, place int) {
	olds := c.find(p.Old, (*namedStack).recorded)
	last, news := c.followChain(p, place)
	inside, between := c.pairUp(olds, news)
	goesOn := slices.IndexFunc(olds, func(old record.Address) bool { return len(c.entriesFrom[last.within(old.Stack).New]) > 0 })
	switch {
	case len(inside) > 0:
		c.acceptEntry(p, inside)
	case p.Old.Stack == "" && goesOn >= 0: // This entry has no stack name, but the next in its chain does.
		c.addEntry(p.within(olds[goesOn].Stack), place)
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

// followChain follows entries such as A=B and B=C to a declared resource, for an environment that missed a rename. It
// returns the last entry followed and the addresses of its target.
func (c *chooser) followChain(p Pair, place int) (Pair, []record.Address) {
	for range c.pairs {
		next, goesOn := c.nextEntry(p.New, place)
		if !goesOn || c.declares(p.New) {
			break
		}
		stack := p.New.Stack
		place = next
		p = c.pairs[next]
		if p.Old.Stack == "" {
			p = p.within(stack)
		}
	}
	return p, c.find(p.New, (*namedStack).declared)
}

// nextEntry returns the index of the entry that moves source. A logical ID can be reused and moved again, so it prefers
// the first such entry after the given index. An entry without a stack name applies to every stack.
func (c *chooser) nextEntry(source Name, after int) (place int, found bool) {
	places := c.entriesFrom[c.byStackName(source)]
	if source.Stack != "" {
		places = slices.Concat(places, c.entriesFrom[Name{Resource: source.Resource}])
		slices.Sort(places)
	}
	if len(places) == 0 {
		return 0, false
	}
	later := slices.IndexFunc(places, func(place int) bool { return place > after })
	return places[max(later, 0)], true
}

// within limits a pair to one stack.
func (p Pair) within(stack string) Pair {
	p.Old.Stack = stack
	p.New.Stack = stack
	return p
}

// declares reports whether a template has a resource of that name. It caches the result, because every entry of a chain
// repeats the lookup.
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
		case m.From == m.To, c.isRepeated(m), c.hasArrived(m):
		case c.leaves(m.From): // The entry is for a later resource with this ID, which this environment has never had.
		case c.stillWanted(m.From) && !c.makesRoom(m): // Both IDs are declared, so this may be a new environment.
			c.unapplied = append(c.unapplied, m)
		case c.records[m.To] != nil && !c.leaves(m.To): // Both were deployed before the entry was written.
			c.unapplied = append(c.unapplied, m)
			c.leaveOpen(m.From, UnresolvedMove{Why: words.EntryTaken.With(p, p.New.Resource)})
		default:
			c.accept(p, m)
		}
	}
}

// hasArrived reports whether the record at a move's target came from its source. Any record now at the source is then a
// newer resource that reuses the ID.
func (c *chooser) hasArrived(m record.Move) bool {
	there := c.records.newest(m.To)
	return there != nil && !c.leaves(m.To) && slices.ContainsFunc(there.Arrivals(), func(d record.Departure) bool { return d.From == m.From })
}

// makesRoom reports whether m frees its source ID for another entry, whose own source is deployed but no longer
// declared. That cannot happen in a new environment, which never deployed that source.
func (c *chooser) makesRoom(m record.Move) bool {
	if c.records[m.To] != nil || m.BetweenStacks() {
		return false
	}
	for _, p := range c.pairs {
		if !p.FromProject || !slices.Contains(c.find(p.New, (*namedStack).declared), m.From) {
			continue
		}
		leaves := func(at record.Address) bool { return at.Stack == m.From.Stack && !c.stillWanted(at) }
		if slices.ContainsFunc(c.find(p.Old, (*namedStack).recorded), leaves) {
			return true
		}
	}
	return false
}

// noteUnapplied adds the skipped entries to choice, with a plan note for each whose target has yet to be created.
func (c *chooser) noteUnapplied(choice *Choice) {
	for _, m := range c.unapplied {
		if c.leaves(m.From) || slices.Contains(choice.Unapplied, m) {
			continue
		}
		choice.Unapplied = append(choice.Unapplied, m)
		if c.records[m.To] == nil && m.Involves(c.own().ID.Name) {
			choice.Notes = append(choice.Notes, words.MoveNotApplied.With(m.From.ID, command.Shell("--move", m.String())))
		}
	}
}

// leaveOpen remembers an entry that cannot be applied, if the planned stack is about to remove the entry's source.
func (c *chooser) leaveOpen(source record.Address, d UnresolvedMove) {
	if source.Stack == c.own().ID.Name && !c.stillWanted(source) {
		d.ID = source.ID
		c.open = append(c.open, openEntry{UnresolvedMove: d, source: source})
	}
}

// noteWithoutTarget handles an entry whose target is in no template. This is not an error, because a later release may
// have removed the resource. If both names are the same, as for a function's version, the target cannot be misspelt.
func (c *chooser) noteWithoutTarget(p Pair, target Name, olds []record.Address) {
	if p.Old == target {
		return
	}
	stacks := c.named(target.Stack)
	for _, source := range olds {
		if len(stacks) == 0 {
			c.leaveOpen(source, UnresolvedMove{Why: words.EntryUnchecked.With(p, target.Stack), Blocks: true})
			continue
		}
		hint := template.DidYouMean(target.Resource, stacks[0].declared().All())
		c.leaveOpen(source, UnresolvedMove{Why: words.MoveNoStandingTarget.With(p, target.Resource, hint)})
	}
}

// noteWithoutSource handles an entry whose source is not among the records of the stacks that can be read.
func (c *chooser) noteWithoutSource(p Pair, news []record.Address) {
	for _, target := range news {
		if c.records[target] == nil && c.whyOutOfReach(p, p.Old).IsZero() {
			c.missed = append(c.missed, missedEntry{pair: p, target: target})
		}
		c.blockIfOutOfReach(p, p.Old, target)
	}
}

// blockIfOutOfReach keeps the planned stack from creating an entry's target, if its source exists and cannot be moved.
func (c *chooser) blockIfOutOfReach(p Pair, source Name, target record.Address) {
	isToBeCreated := c.records[target] == nil && target.Stack == c.own().ID.Name
	if why := c.whyOutOfReach(p, source); isToBeCreated && !why.IsZero() {
		c.open = append(c.open, openEntry{UnresolvedMove: UnresolvedMove{ID: target.ID, Why: why, Blocks: true}})
	}
}

func (c *chooser) whyOutOfReach(p Pair, source Name) words.Message {
	isExported := func(tombstone record.Tombstone) bool {
		return tombstone.Why == record.WhyHandedOver && c.means(source, tombstone.Address(), tombstone.Construct)
	}
	for _, s := range c.stacks {
		switch {
		case source.Stack == "" || !s.isCalled(source.Stack):
		case s.Graph == nil && source.idsIn(s.recorded()) != nil:
			return words.EntryUnchecked.With(p, source.Stack)
		case record.CustodyOf(s.Runs).Holder == record.HandedOver && slices.ContainsFunc(s.Tombstones, isExported):
			return words.CFNExportEntrySource.With(p, source.Stack)
		}
	}
	return words.Message{}
}

// unresolvedMoves returns the resources of open entries whose source no other move uses. It also returns removed resources that
// came from a stack whose template is unreadable, because that stack may declare them again.
func (c *chooser) unresolvedMoves() (unresolved []UnresolvedMove) {
	for _, entry := range c.open {
		if !c.leaves(entry.source) {
			unresolved = append(unresolved, entry.UnresolvedMove)
		}
	}
	own := c.own()
	for i := range own.Records {
		r := &own.Records[i]
		for _, was := range r.MovedFrom {
			unreadable := slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.Graph == nil && s.ID.Name == was.From.Stack })
			if unreadable && !c.stillWanted(r.Address()) && !c.leaves(r.Address()) {
				unresolved = append(unresolved, UnresolvedMove{ID: r.ID, Why: words.CameFromStack.With(was.From)})
			}
		}
	}
	return unresolved
}

// withMissedEntries detects moves, and adds matches for moved: entries whose source may be misspelt. That is suspected
// if the entry's target is about to be created while a resource of the same type is removed.
func (c *chooser) withMissedEntries(ctx context.Context, d *detector) []Match {
	matches := d.detect(ctx)
	for _, entry := range c.missed {
		if d.current[entry.target] != nil { // Another move already fills the target.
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

// CheckTargets reports the moved: entries whose target stack or resource does not exist. It uses only the templates,
// and needs no store.
func CheckTargets(entries []Pair, stacks []Stack) (problems words.Messages) {
	c := newChooser(stacks, Request{Pairs: entries})
	for place, p := range entries {
		last, news := c.followChain(p, place)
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

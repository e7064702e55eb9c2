package move

import (
	"context"
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Choice is the result of Choose: the moves to apply for one stack, and the moves to suggest.
type Choice struct {
	Moves    []record.Move // the moves to apply
	Matches  []Match       // resources that still appear to have moved after Moves
	Switches []Switch      // stateful resources whose dependents switch to another resource after Moves
	// Unapplied are the moves listed under moved: in reclaim.yaml that are skipped although their source has a record.
	Unapplied []record.Move
	// Tentative are moves of revisions, such as Lambda versions, that are skipped until Request.Confirmed lists them.
	Tentative  []record.Move
	Unresolved []UnresolvedMove
	Notes      words.Messages

	chooser *chooser
}

// UnresolvedMove is a resource of the stack that may be part of a move which cannot be applied.
type UnresolvedMove struct {
	ID  string
	Why words.Message
	// Blocks is set if the resource's plan item must be blocked, because the move's other stack cannot be read or was
	// exported to CloudFormation. Otherwise the user may still approve the removal by name.
	Blocks bool
}

// Typed returns a move as a user would type it, with display names instead of generated logical IDs.
func (c Choice) Typed(m record.Move) record.Move {
	if c.chooser == nil { // nothing can have moved
		return m
	}
	return c.chooser.typed(m)
}

// Declared returns the resource names in a stack's template, or nil if the template was not read.
func (c Choice) Declared(stack string) *names.Table {
	if c.chooser == nil || len(c.chooser.named(stack)) == 0 {
		return nil
	}
	return c.chooser.stack(stack).declared()
}

// IsOfFormerStack reports whether a move's source stack is no longer in the app. The user must request such a move
// explicitly.
func (c Choice) IsOfFormerStack(m record.Move) bool {
	return c.chooser != nil && c.chooser.stack(m.From.Stack).Left
}

// Choose decides which moves the deploy of stacks[0] applies. The other stacks belong to the same app and scope.
// elsewhere lists the app's remaining stacks, and pairs that concern only those are ignored.
func Choose(ctx context.Context, env Env, r Request, stacks []Stack, elsewhere []string) (Choice, error) {
	c := newChooser(stacks, r)
	for place, p := range r.Pairs {
		if c.isForOthers(p, place, elsewhere) {
			continue
		}
		if err := c.add(p, place); err != nil {
			return Choice{}, err
		}
	}
	//seed:reverse-moves
	c.addUnlessTaken(r.Back)
	c.addUnlessTaken(r.Implied)
	if !r.None {
		c.addGeneratedParts()
	}
	after := c.stacksAfterMoves()
	matches := c.findMatches(ctx, env, after)
	for !r.None && c.acceptParts(matches) { // Moving one child of a construct can make others match.
		after = c.stacksAfterMoves()
		matches = c.findMatches(ctx, env, after)
	}
	if r.Detected {
		matches = c.withGeneratedParts(c.acceptDetected(matches, r.Pairs))
		after = c.stacksAfterMoves()
	}
	choice := Choice{Switches: findSwitches(env, after, matches), chooser: c}
	c.noteUnapplied(&choice)
	c.noteTentative(&choice)
	choice.noteImplied(c.moves)
	if !r.None {
		choice.Matches = matches
	}
	choice.Moves = lists.Filter(c.moves, func(m record.Move) bool { return m.Involves(c.own().ID.Name) })
	//seed:hold-unchecked-move
	choice.Unresolved = c.unresolvedMoves()
	return choice, c.check(choice.Moves)
}

// findMatches detects the resources that appear to have moved. The stacks' records must already reflect the chosen
// moves.
func (c *chooser) findMatches(ctx context.Context, env Env, stacks []Stack) []Match {
	if !slices.ContainsFunc(stacks, Stack.losesResource) {
		return nil
	}
	return c.withoutTrialOrphans(withRivals(env, stacks, c.withMissedEntries(ctx, newDetector(env, stacks))))
}

// Reverse returns the Choice for a rollback, which applies only the given reverse moves and suggests none.
func Reverse(env Env, s Stack, back []record.Move) Choice {
	s.Records = recordsAfter(s.Records, back)
	choice := Choice{Moves: back, Switches: findSwitches(env, []Stack{s}, nil)}
	choice.noteImplied(back)
	return choice
}

// chooser holds the state of one call to Choose.
type chooser struct {
	stacks      []*namedStack
	records     index
	pairs       []Pair
	entriesFrom map[Name][]int // by source: the indexes in pairs of the moved: entries; see byStackName
	declared    map[Name]bool  // see declares
	moves       []record.Move
	open        []openEntry
	missed      []missedEntry
	unapplied   []record.Move // see Choice
	tentative   []record.Move // see Choice
	confirmed   []record.Move // see Request
}

func newChooser(stacks []Stack, r Request) *chooser {
	c := &chooser{records: index{}, pairs: r.Pairs, confirmed: r.Confirmed, entriesFrom: map[Name][]int{}, declared: map[Name]bool{}}
	mayMove := len(r.Pairs)+len(r.Back)+len(r.Implied) > 0
	for _, s := range stacks {
		c.stacks = append(c.stacks, &namedStack{Stack: s})
		mayMove = mayMove || s.Graph == nil || s.losesResource()
	}
	if mayMove { // Indexing a large stack is slow, so skip it if nothing can move.
		for _, s := range stacks {
			c.records.add(s.Records)
		}
	}
	for place, p := range r.Pairs {
		if p.FromProject {
			source := c.byStackName(p.Old)
			c.entriesFrom[source] = append(c.entriesFrom[source], place)
		}
	}
	return c
}

// byStackName replaces a CDK stack path in name with the deployed stack name, because entries may use either form.
func (c *chooser) byStackName(name Name) Name {
	if i := slices.IndexFunc(c.stacks, func(s *namedStack) bool { return s.Path != "" && s.Path == name.Stack }); i >= 0 {
		name.Stack = c.stacks[i].ID.Name
	}
	return name
}

func (c *chooser) own() *namedStack { return c.stacks[0] }

// isForOthers reports whether a pair concerns only stacks whose templates this plan has not loaded. The plans of those
// stacks handle the pair. For a chain of moved: entries, the final target must be in such a stack too.
func (c *chooser) isForOthers(p Pair, place int, elsewhere []string) bool {
	isOther := func(name string) bool {
		unreadable := slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.Graph == nil && s.isCalled(name) })
		return name != "" && (unreadable || slices.Contains(elsewhere, name))
	}
	isBetweenOthers := isOther(p.Old.Stack) && isOther(p.New.Stack)
	if !isBetweenOthers || !p.FromProject {
		return isBetweenOthers
	}
	last, _ := c.followChain(p, place)
	return isOther(last.New.Stack)
}

func (c *chooser) typed(m record.Move) record.Move {
	m.From.ID = c.stack(m.From.Stack).recorded().Typed(m.From.ID)
	m.To.ID = c.stack(m.To.Stack).declared().Typed(m.To.ID)
	return m
}

// stacksAfterMoves returns the stacks with readable templates, with their records as they will be after the chosen
// moves.
func (c *chooser) stacksAfterMoves() []Stack {
	stacks := lists.Map(c.named(""), func(s *namedStack) Stack { return s.Stack })
	if len(c.moves) == 0 {
		return stacks
	}
	var all []record.Record
	for _, s := range stacks {
		all = append(all, s.Records...)
	}
	all = recordsAfter(all, c.moves)
	for i := range stacks {
		stacks[i].Records = lists.Filter(all, func(r record.Record) bool { return r.Stack == stacks[i].ID })
	}
	return stacks
}

// add adds the moves that a pair requests. place is the pair's index in c.pairs.
func (c *chooser) add(p Pair, place int) error {
	switch {
	case p.isWholeStack():
		return c.addWholeStack(p)
	case p.FromProject:
		c.addEntry(p, place)
		return nil
	}
	return c.addTyped(p)
}

// pairUp returns a move from each old address to each new address, split into moves within and between stacks.
func (c *chooser) pairUp(olds, news []record.Address) (inside, between []record.Move) {
	for _, from := range olds {
		for _, to := range news {
			if m := c.records.pinned(from, to); m.BetweenStacks() {
				between = append(between, m)
			} else {
				inside = append(inside, m)
			}
		}
	}
	return inside, between
}

// addUnlessTaken adds each move, unless an already chosen move has the same source or target.
func (c *chooser) addUnlessTaken(moves []record.Move) {
	asked := slices.Clone(c.moves)
	for _, m := range moves {
		if !slices.ContainsFunc(asked, func(other record.Move) bool { return other.From == m.From || other.To == m.To }) {
			c.moves = append(c.moves, m)
		}
	}
}

// acceptDetected implements --move detected. It adds a move for each match that is one-to-one and not guessed, and
// returns the other matches. A stack that is no longer in the app may be another environment, so nothing moves out of
// such a stack unless a pair names it.
func (c *chooser) acceptDetected(matches []Match, pairs []Pair) (rest []Match) {
	mayGiveUp := func(stack string) bool {
		return !c.stack(stack).Left || slices.ContainsFunc(pairs, func(p Pair) bool { return p.Old.Stack == stack })
	}
	for _, m := range matches {
		if m.Certain() && !m.Evidence.Guessed() && mayGiveUp(m.Old[0].Stack) {
			c.moves = append(c.moves, c.records.pinned(m.Old[0], m.New[0]))
		} else {
			rest = append(rest, m)
		}
	}
	return rest
}

// leaves reports whether a chosen move frees an address.
func (c *chooser) leaves(at record.Address) bool {
	_, leaves := destination(c.moves, at)
	return leaves
}

// stillWanted reports whether a template still declares a resource at the address.
func (c *chooser) stillWanted(at record.Address) bool {
	return c.stack(at.Stack).Graph.Resource(at.ID) != nil
}

// isRepeated reports whether a move is already chosen, or was applied earlier and its source ID has been reused.
// Applying it again would undo a swap of two resources.
func (c *chooser) isRepeated(m record.Move) bool {
	if slices.Contains(c.moves, m) {
		return true
	}
	there := c.records.newest(m.To)
	if there == nil || !c.stillWanted(m.From) {
		return false
	}
	arrivals := there.Arrivals()
	return len(arrivals) > 0 && arrivals[len(arrivals)-1].From == m.From
}

// find returns the addresses that match a name, skipping any stack in which the name is ambiguous. among selects
// whether to search the recorded or the declared names.
func (c *chooser) find(name Name, among func(*namedStack) *names.Table) (found []record.Address) {
	for _, s := range c.named(name.Stack) {
		if ids := name.idsIn(among(s)); len(ids) == 1 {
			found = append(found, s.address(ids[0]))
		}
	}
	return found
}

// named returns the stacks that have the given name and a readable template. An empty name matches every stack.
func (c *chooser) named(name string) []*namedStack {
	return lists.Filter(c.stacks, func(s *namedStack) bool { return s.Graph != nil && s.isCalled(name) })
}

func (c *chooser) stack(name string) *namedStack {
	return c.stacks[slices.IndexFunc(c.stacks, func(s *namedStack) bool { return s.ID.Name == name })]
}

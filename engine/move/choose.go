package move

import (
	"context"
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Choice is the answer to a Request, for one stack.
type Choice struct {
	Moves    []record.Move // to carry out
	Matches  []Match       // what still looks moved after them
	Switches []Switch      // the data whose users go to another resource after them
	// Unapplied are the moves of entries under moved: whose source has a record, and stays where it is.
	Unapplied []record.Move
	// Tentative are the moves of revisions that are left out, unless Request.Confirmed has them.
	Tentative []record.Move
	Doubts    []Doubt
	Notes     words.Messages

	chooser *chooser
}

// Doubt is a resource of the stack that may belong to a move which cannot be carried out.
type Doubt struct {
	ID  string
	Why words.Message
	// Blocks is set if the move could not even be checked. Otherwise a person may still approve the removal by name.
	Blocks bool
}

// Typed returns a move as a user would type it, with names in place of generated logical IDs.
func (c Choice) Typed(m record.Move) record.Move {
	if c.chooser == nil { // nothing can have moved
		return m
	}
	return c.chooser.typed(m)
}

// Declared returns the names in the template of one of the stacks, or nil if it was not read.
func (c Choice) Declared(stack string) *names.Table {
	if c.chooser == nil || len(c.chooser.named(stack)) == 0 {
		return nil
	}
	return c.chooser.stack(stack).declared()
}

// IsOfFormerStack reports whether a move takes from a stack that has left the app. Such a move must be named.
func (c Choice) IsOfFormerStack(m record.Move) bool {
	return c.chooser != nil && c.chooser.stack(m.From.Stack).Left
}

// Choose decides which moves a stack's deploy carries out. The first of the stacks is that one, and the others are of its app and scope.
// elsewhere names the rest of the app's stacks: a pair that is meant for one of them is passed over.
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
	after := c.stacksAfterMoves()
	matches := c.findMatches(ctx, env, after)
	for !r.None && c.acceptParts(matches) { // A part's move can show that further parts match.
		after = c.stacksAfterMoves()
		matches = c.findMatches(ctx, env, after)
	}
	if r.Detected {
		matches = c.acceptDetected(matches, r.Pairs)
		after = c.stacksAfterMoves()
	}
	choice := Choice{Switches: findSwitches(env, after, matches), chooser: c}
	c.noteUnapplied(&choice)
	c.noteTentative(&choice)
	c.noteImplied(&choice)
	if !r.None {
		choice.Matches = matches
	}
	choice.Moves = lists.Filter(c.moves, func(m record.Move) bool { return m.Involves(c.own().ID.Name) })
	//seed:hold-unchecked-move
	choice.Doubts = c.doubts()
	return choice, c.check(choice.Moves)
}

// findMatches returns what seems moved in some stacks, whose records are those after the chosen moves.
func (c *chooser) findMatches(ctx context.Context, env Env, stacks []Stack) []Match {
	if !slices.ContainsFunc(stacks, Stack.losesResource) {
		return nil
	}
	return c.withoutTrialOrphans(withRivals(env, stacks, c.withMissedEntries(ctx, newDetector(env, stacks))))
}

// Reverse is Choose for a rollback, which makes only the moves back and suggests none.
func Reverse(env Env, s Stack, back []record.Move) Choice {
	s.Records = recordsAfter(s.Records, back)
	return Choice{Moves: back, Switches: findSwitches(env, []Stack{s}, nil)}
}

// chooser collects the moves of one Choose.
type chooser struct {
	stacks      []*namedStack
	records     index
	pairs       []Pair
	entriesFrom map[Name][]int // the places of the entries among the pairs, by their source; see byStackName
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
	if mayMove { // The index of a large stack is not cheap.
		for _, s := range stacks {
			c.records.add(s.Records)
		}
	}
	for place, p := range r.Pairs {
		if p.Standing {
			source := c.byStackName(p.Old)
			c.entriesFrom[source] = append(c.entriesFrom[source], place)
		}
	}
	return c
}

// byStackName spells a name with its stack's name in the account, since one entry may have that where the next has the path.
func (c *chooser) byStackName(name Name) Name {
	if i := slices.IndexFunc(c.stacks, func(s *namedStack) bool { return s.Path != "" && s.Path == name.Stack }); i >= 0 {
		name.Stack = c.stacks[i].ID.Name
	}
	return name
}

func (c *chooser) own() *namedStack { return c.stacks[0] }

// isForOthers reports whether a pair names only stacks that this plan knows nothing about. Their own plans see to it.
// Later entries may take an entry's resource further, so the end of its chain counts too.
func (c *chooser) isForOthers(p Pair, place int, elsewhere []string) bool {
	isOther := func(name string) bool {
		unreadable := slices.ContainsFunc(c.stacks, func(s *namedStack) bool { return s.Graph == nil && s.isCalled(name) })
		return name != "" && (unreadable || slices.Contains(elsewhere, name))
	}
	isBetweenOthers := isOther(p.Old.Stack) && isOther(p.New.Stack)
	if !isBetweenOthers || !p.Standing {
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

// stacksAfterMoves leaves out the stacks that cannot be read.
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

// add adds the moves that a pair stands for.
func (c *chooser) add(p Pair, place int) error {
	switch {
	case p.isWholeStack():
		return c.addWholeStack(p)
	case p.Standing:
		c.addEntry(p, place)
		return nil
	}
	return c.addTyped(p)
}

// pairUp returns the moves from some addresses to others, apart by whether they stay within a stack.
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

// addUnlessTaken adds those moves whose addresses no chosen move has.
func (c *chooser) addUnlessTaken(moves []record.Move) {
	asked := slices.Clone(c.moves)
	for _, m := range moves {
		if !slices.ContainsFunc(asked, func(other record.Move) bool { return other.From == m.From || other.To == m.To }) {
			c.moves = append(c.moves, m)
		}
	}
}

// acceptDetected adds the moves that are certain, and returns the other matches.
// A stack that has left the app may be another environment, so it gives up nothing unless a pair names it.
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

// stillWanted reports whether a template has an address.
func (c *chooser) stillWanted(at record.Address) bool {
	return c.stack(at.Stack).Graph.Resource(at.ID) != nil
}

// isRepeated reports whether a move is chosen already, or was done and its source has been used again. Moving once more would
// swap two resources back.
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

// find returns the resources that a name can mean, one in each stack at most.
func (c *chooser) find(name Name, among func(*namedStack) *names.Table) (found []record.Address) {
	for _, s := range c.named(name.Stack) {
		if ids := among(s).Lookup(name.Resource); len(ids) == 1 {
			found = append(found, s.address(ids[0]))
		}
	}
	return found
}

// named returns the stacks of a name whose templates can be read. No name means all.
func (c *chooser) named(name string) []*namedStack {
	return lists.Filter(c.stacks, func(s *namedStack) bool { return s.Graph != nil && s.isCalled(name) })
}

func (c *chooser) stack(name string) *namedStack {
	return c.stacks[slices.IndexFunc(c.stacks, func(s *namedStack) bool { return s.ID.Name == name })]
}

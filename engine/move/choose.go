package move

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Choice is the answer to a Request, for one stack.
type Choice struct {
	Moves   []record.Move // to carry out
	Matches []Match       // what still looks moved after them
	Notes   words.Facts

	chooser *chooser
}

// Typed returns a move as a user would type it, with names in place of generated logical IDs.
func (c Choice) Typed(m record.Move) record.Move {
	if c.chooser == nil { // nothing can have moved
		return m
	}
	return c.chooser.typed(m)
}

// Choose decides which moves a stack's deploy carries out. The first of the stacks is that one, and the others are of its app and scope.
// elsewhere names the rest of the app's stacks: a pair that is meant for one of them is passed over.
func Choose(ctx context.Context, env Env, r Request, stacks []Stack, elsewhere []string) (Choice, error) {
	if len(r.Pairs) == 0 && !slices.ContainsFunc(stacks, Stack.losesResource) {
		return Choice{}, nil
	}
	c := newChooser(stacks, r.Pairs)
	for _, p := range r.Pairs {
		if slices.Contains(elsewhere, p.Old.Stack) && slices.Contains(elsewhere, p.New.Stack) {
			continue
		}
		if err := c.add(p); err != nil {
			return Choice{}, err
		}
	}
	var matches []Match
	if after := c.stacksAfterMoves(); !r.None && slices.ContainsFunc(after, Stack.losesResource) {
		matches = newDetector(env, after).detect(ctx)
	}
	own := stacks[0].ID.Name
	choice := Choice{Notes: c.notes, chooser: c}
	for _, m := range matches {
		if r.Detected && m.Certain() {
			c.moves = append(c.moves, c.records.pinned(m.Old[0], m.New[0]))
		} else {
			choice.Matches = append(choice.Matches, m)
		}
	}
	choice.Moves = lists.Filter(c.moves, func(m record.Move) bool { return m.Involves(own) })
	return choice, c.check(choice.Moves)
}

// losesResource reports whether a recorded resource is not in the stack's template. Otherwise nothing can have moved from it.
func (s Stack) losesResource() bool {
	return slices.ContainsFunc(s.Records, func(r record.Record) bool { return s.Graph.Resource(r.ID) == nil })
}

// chooser collects the moves of one Choose.
type chooser struct {
	stacks  []*namedStack
	records index
	pairs   []Pair
	moves   []record.Move
	notes   words.Facts
}

func newChooser(stacks []Stack, pairs []Pair) *chooser {
	c := &chooser{records: make(index, len(stacks[0].Records)), pairs: pairs}
	for _, s := range stacks {
		c.records.add(s.Records)
		c.stacks = append(c.stacks, &namedStack{Stack: s})
	}
	return c
}

func (c *chooser) typed(m record.Move) record.Move {
	m.From.ID = c.stack(m.From.Stack).recorded().Typed(m.From.ID)
	m.To.ID = c.stack(m.To.Stack).declared().Typed(m.To.ID)
	return m
}

func (c *chooser) stacksAfterMoves() []Stack {
	stacks := lists.Map(c.stacks, func(s *namedStack) Stack { return s.Stack })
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

// add adds the moves that a pair stands for. Without a stack's name that is one in each stack that has both resources,
// or else the only one between two stacks.
func (c *chooser) add(p Pair) error {
	olds := c.find(p.Old, (*namedStack).recorded)
	news := c.targets(p)
	var inside, between []record.Move
	for _, from := range olds {
		for _, to := range news {
			if m := c.records.pinned(from, to); m.BetweenStacks() {
				between = append(between, m)
			} else {
				inside = append(inside, m)
			}
		}
	}
	switch {
	case len(inside) > 0:
		return c.accept(p, inside)
	case p.Standing && len(news) == 0:
		c.noteMissingTarget(p, olds)
		return nil
	case p.Standing && p.Old.Stack == "": // a standing entry must not pair one environment's resource with another's
		return nil
	case len(between) > 1:
		return words.MoveWhichStack.With(p)
	case len(between) == 1:
		return c.accept(p, between)
	case p.Standing:
		return nil
	}
	return c.explainUnmatched(p, news)
}

// noteMissingTarget warns of an entry of reclaim.yaml that leads nowhere, if the plan therefore removes what the entry should keep.
// It is no error, since a later release may have dropped the resource.
func (c *chooser) noteMissingTarget(p Pair, olds []record.Address) {
	own := c.stacks[0]
	removed := slices.ContainsFunc(olds, func(at record.Address) bool {
		return at.Stack == own.ID.Name && own.Graph.Resource(at.ID) == nil
	})
	targets := c.named(p.New.Stack)
	if !removed || len(targets) == 0 {
		return
	}
	hint := template.DidYouMean(p.New.Resource, targets[0].declared().All())
	c.notes = append(c.notes, words.MoveNoStandingTarget.With(p, p.New.Resource, hint))
}

// targets finds the new resource of a pair. Entries of reclaim.yaml may form a chain, for an environment that has missed a rename.
func (c *chooser) targets(p Pair) []record.Address {
	found := c.find(p.New, (*namedStack).declared)
	for range c.pairs {
		next := slices.IndexFunc(c.pairs, func(later Pair) bool { return later.Standing && later.Old == p.New })
		if found != nil || !p.Standing || next < 0 {
			break
		}
		p = c.pairs[next]
		found = c.find(p.New, (*namedStack).declared)
	}
	return found
}

// accept adds those of a pair's moves that are still to be made.
func (c *chooser) accept(p Pair, moves []record.Move) error {
	for _, m := range moves {
		stillWanted := c.stack(m.From.Stack).Graph.Resource(m.From.ID) != nil
		switch {
		case m.From == m.To && !p.Standing && len(c.records.newest(m.To).MovedFrom) == 0:
			return words.MoveToItself.With(p)
		case m.From == m.To, slices.Contains(c.moves, m):
		// It is done, or named twice.
		case stillWanted && c.records.arrived(m):
		// It is done, and the old ID has been used again. Moving once more would swap two resources back.
		case p.Standing && stillWanted:
			// A new environment has both IDs, and nothing to move.
			if c.records[m.To] == nil && m.Involves(c.stacks[0].ID.Name) {
				c.notes = append(c.notes, words.MoveNotApplied.With(m.From.ID, command.Shell("--move", m.String())))
			}
		case p.Standing && c.records[m.To] != nil && !c.leaves(m.To):
		// Both were deployed before the entry was written.
		default:
			c.moves = append(c.moves, m)
		}
	}
	return nil
}

// leaves reports whether a chosen move frees an address.
func (c *chooser) leaves(at record.Address) bool {
	_, leaves := destination(c.moves, at)
	return leaves
}

// explainUnmatched says why a pair stands for no move. It returns nil for a move that is done, so that a command line can be
// repeated (S63).
func (c *chooser) explainUnmatched(p Pair, news []record.Address) error {
	for _, name := range []Name{p.Old, p.New} {
		if len(c.named(name.Stack)) == 0 {
			return words.MoveNoStack.With(p, name.Stack)
		}
	}
	if len(news) == 0 {
		return words.MoveNoTarget.With(p, p.New.Resource, template.DidYouMean(p.New.Resource, c.named(p.New.Stack)[0].declared().All()))
	}
	if slices.ContainsFunc(news, c.mayHaveArrived) {
		return nil
	}
	return words.MoveNoRecord.With(p, p.Old.Resource, template.DidYouMean(p.Old.Resource, c.named(p.Old.Stack)[0].recorded().All()))
}

// mayHaveArrived reports whether a move to an address can be done already. That may have left no record, if the run went on to
// delete the resource ahead of its replacement, and was killed.
func (c *chooser) mayHaveArrived(at record.Address) bool {
	return c.records[at] != nil || slices.Contains(c.stack(at.Stack).JustMoved, at.ID)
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

// named returns the stacks of a name. No name means all.
func (c *chooser) named(name string) []*namedStack {
	return lists.Filter(c.stacks, func(s *namedStack) bool { return name == "" || name == s.ID.Name || name == s.Path })
}

func (c *chooser) stack(name string) *namedStack {
	return c.stacks[slices.IndexFunc(c.stacks, func(s *namedStack) bool { return s.ID.Name == name })]
}

// check refuses the moves that do not fit the records or the templates.
func (c *chooser) check(moves []record.Move) error {
	if err := c.records.check(moves, c.typed); err != nil {
		return err
	}
	for _, m := range moves {
		was := c.records.newest(m.From).Type
		is := c.stack(m.To.Stack).Graph.Resource(m.To.ID).Type
		if was != is {
			return words.MoveOtherType.With(c.typed(m), was, is)
		}
		if !m.BetweenStacks() {
			continue
		}
		if err := c.checkLeaving(m); err != nil {
			return err
		}
	}
	return nil
}

// namedStack is a stack with the names of its resources.
type namedStack struct {
	Stack
	recordNames, templateNames *names.Table
}

func (s *namedStack) recorded() *names.Table {
	if s.recordNames == nil {
		s.recordNames = record.Names(s.Records)
	}
	return s.recordNames
}

func (s *namedStack) declared() *names.Table {
	if s.templateNames == nil {
		s.templateNames = plan.TemplateNames(s.Graph)
	}
	return s.templateNames
}

// checkLeaving refuses to take a resource from a stack that still needs it.
//
// Records of one stack cannot depend on another's. Only an import keeps the new stack from deleting what the old one uses (S62).
func (c *chooser) checkLeaving(m record.Move) error {
	source := c.stack(m.From.Stack)
	if source.Graph.Resource(m.From.ID) != nil {
		return words.MoveStillWanted.With(m, m.From.Stack, m.From.ID).AsRefusal()
	}
	if importsFrom(&source.Stack, &c.stack(m.To.Stack).Stack) {
		return nil
	}
	leaving := c.records.newest(m.From)
	for _, user := range state.New(source.Records, nil).Users(leaving.Ref()) {
		id := user.ID
		if by, moves := destination(c.moves, source.address(id)); moves && by.To.Stack == m.From.Stack {
			id = by.To.ID
		}
		if r := source.Graph.Resource(id); r != nil && mentions(r.Sketch(plan.NewKnown().Facts), leaving) {
			return words.MoveStillUsed.With(m, id, m.From.Stack, m.To.Stack).AsRefusal()
		}
	}
	return nil
}

// importsFrom reports whether one template imports what another exports.
func importsFrom(importer, exporter *Stack) bool {
	lookups := slices.Clone(importer.Graph.Lookups)
	for _, a := range importer.Graph.Answers {
		lookups = append(lookups, a.Lookup)
	}
	outputs, _ := exporter.Graph.ResolveOutputs(plan.NewKnown().Facts) // its own plan reports an error
	for _, o := range outputs {
		if slices.Contains(lookups, resource.Lookup{Kind: resource.LookupExport, Name: o.Export}) {
			return true
		}
	}
	return false
}

// mentions reports whether params have the name or ARN of a record's object in plain text.
func mentions(params value.Map, r *record.Record) bool {
	arn := r.Output.Text("Arn")
	return slices.ContainsFunc(state.Scalars(value.OfMap(params)), func(text string) bool {
		return text == r.Physical || (arn != "" && strings.Contains(text, arn))
	})
}

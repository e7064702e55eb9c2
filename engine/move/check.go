package move

import (
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// check returns an error if a move conflicts with the records or the templates.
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

// checkLeaving refuses a move to another stack if the source stack still declares the resource. It also refuses the
// move if the source stack still uses the resource, but reads no output of the target stack.
//
// Records cannot depend on records in another stack, so only an import keeps the target stack from deleting a resource
// that the source stack uses (S62).
func (c *chooser) checkLeaving(m record.Move) error {
	source := c.stack(m.From.Stack)
	if source.Graph.Resource(m.From.ID) != nil {
		return words.MoveStillWanted.With(m, m.From.Stack, m.From.ID).AsRefusal()
	}
	if len(source.importsFrom(&c.stack(m.To.Stack).Stack, nil)) > 0 {
		return nil
	}
	leaving := c.records.newest(m.From)
	for _, user := range state.New(source.Records, nil).Dependents(leaving.Ref()) {
		id := user.ID
		if by, moves := destination(c.moves, source.address(id)); moves && by.To.Stack == m.From.Stack {
			id = by.To.ID
		}
		if r := source.Graph.Resource(id); r != nil && state.Mentions(value.OfMap(r.Sketch(plan.NewKnown().Attribute)), leaving) {
			return words.MoveStillUsed.With(m, id, m.From.Stack, m.To.Stack).AsRefusal()
		}
	}
	return nil
}

package move

import (
	"path"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file moves what SAM generates together with its origin. SAM names each such part after that origin, so renaming the
// function Fn to Report turns FnRole into ReportRole, and the schedule FnNight into ReportNight. The user wrote neither ID.
// Properties are not compared, because SAM puts the logical ID into them too, as in the ID of a rule's target (S67).

// addGeneratedParts adds a move for each resource that SAM has generated from a renamed one.
func (c *chooser) addGeneratedParts() {
	for _, s := range c.named("") {
		if !s.losesResource() {
			continue
		}
		for _, r := range s.Graph.Resources {
			origin := r.SAMOrigin()
			if origin == "" || !KeepsItsObject(r.Schema) {
				continue
			}
			from := c.formerAddress(s.address(origin))
			if from.Stack != s.ID.Name {
				continue
			}
			from.ID += strings.TrimPrefix(r.ID, origin)
			old := c.records.newest(from)
			hadPart := old != nil && old.Type == r.Type && hasObject(old)
			if !hadPart || c.stillWanted(from) {
				continue
			}
			if part := c.records.pinned(from, s.address(r.ID)); c.isFree(part) {
				c.moves = append(c.moves, part)
			}
		}
	}
}

// formerAddress returns the source of the chosen move to an address, or else of the last applied one, whose run may have
// stopped before it reached the parts. It is the zero Address if there is neither.
func (c *chooser) formerAddress(at record.Address) record.Address {
	if i := slices.IndexFunc(c.moves, func(m record.Move) bool { return m.To == at }); i >= 0 {
		return c.moves[i].From
	}
	there := c.records.newest(at)
	if there == nil || len(there.Arrivals()) == 0 {
		return record.Address{}
	}
	arrivals := there.Arrivals()
	from := arrivals[len(arrivals)-1].From
	if c.records[from] != nil { // Another resource has that ID now, and the parts are its own.
		return record.Address{}
	}
	return from
}

// withGeneratedParts calls addGeneratedParts, and returns the matches that the added moves leave open.
func (c *chooser) withGeneratedParts(matches []Match) (open []Match) {
	before := len(c.moves)
	c.addGeneratedParts()
	for _, m := range matches {
		for _, part := range c.moves[before:] {
			m.Old = lists.Without(m.Old, part.From)
			m.New = lists.Without(m.New, part.To)
		}
		if len(m.Old) > 0 && len(m.New) > 0 {
			open = append(open, m)
		}
	}
	return open
}

// idlessOf returns a signature of a resource's params without its logical ID at the start of any text. SAM calls the first
// policy of FnRole FnRolePolicy0, so neither that role nor its function would otherwise seem renamed.
func idlessOf(id string, schema *resource.Schema, sealed value.Map) string {
	withoutID := func(v value.Value) value.Value {
		text, isText := v.Str()
		if !isText {
			return v
		}
		return value.Of(strings.TrimPrefix(text, path.Base(id)))
	}
	return unhashedOf(schema, value.OfMap(sealed).Rewrite(withoutID).Fields())
}

// WholeOf returns the move that would include m as one of its generated parts. It is the zero Move if there is none.
func (c Choice) WholeOf(m record.Move) record.Move {
	if c.chooser == nil || m.BetweenStacks() {
		return record.Move{}
	}
	s := c.chooser.stack(m.To.Stack)
	r := s.Graph.Resource(m.To.ID)
	isMovablePart := r != nil && r.SAMOrigin() != "" && KeepsItsObject(r.Schema)
	if !isMovablePart || c.chooser.stillWanted(m.From) {
		return record.Move{}
	}
	from, hasSameSuffix := strings.CutSuffix(m.From.ID, strings.TrimPrefix(r.ID, r.SAMOrigin()))
	if !hasSameSuffix {
		return record.Move{}
	}
	return record.Move{From: s.address(from), To: s.address(r.SAMOrigin())}
}

package inspect

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

// createFailed reports whether the next deploy creates the stack's resources again.
func (in *Inspection) createFailed() bool {
	return slices.Contains([]string{"CREATE_FAILED", "ROLLBACK_COMPLETE", "ROLLBACK_FAILED"}, in.top().Status)
}

// checkName reports whether an object has the name that the template fixes for a resource that is still to be created.
func (c *checker) checkName(ctx context.Context, r *Resource, id string) bool {
	declared := c.declaration(id)
	if declared == nil || !c.createFailed() || !c.fixesName(id) {
		return false
	}
	r.Type = declared.Type
	occupant, err := c.Occupant(ctx, declared.Type, declared.Sketch(c.attributes))
	r.Physical = occupant
	switch {
	case err != nil:
		r.State = Unchecked
		r.Remarks = append(r.Remarks, unreadable(err))
	case occupant != "":
		r.State = InTheWay
		r.say(words.InspectInTheWay, r.Physical)
	}
	return r.State != ""
}

// fixesName reports whether the template names a resource that CloudFormation would otherwise name.
func (c *checker) fixesName(id string) bool {
	r := c.declaration(id)
	return hasName(r) && r.Sketch(c.attributes)[r.Schema.Name.Param].IsSet()
}

// hasName reports whether a resource, which may be nil, is of a type whose objects have names.
func hasName(r *template.Resource) bool { return r != nil && r.Schema != nil && r.Schema.Name != nil }

// leftovers returns the stack's candidates for orphans, and says of a failed create's whether they block the next one.
func (c *checker) leftovers() []Orphan {
	candidates := c.stack.candidates()
	for i := range candidates {
		o := &candidates[i]
		o.Name = c.names.Of(o.ID)
		id := strings.TrimPrefix(o.ID, c.stack.Path)
		switch {
		case !c.createFailed() || c.declaration(id) == nil:
		case c.fixesName(id):
			o.Collides = true
			o.Remarks = append(o.Remarks, remark(words.InspectCollides))
		case hasName(c.declaration(id)):
			o.Remarks = append(o.Remarks, remark(words.InspectOnlyCosts))
		}
	}
	return candidates
}

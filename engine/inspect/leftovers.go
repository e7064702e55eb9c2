package inspect

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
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
	from, ok := reader(c.env, c.Scope, declared.Type)
	if !ok {
		return false
	}
	params := declared.Sketch(c.facts)
	name := params[declared.Schema.Name.Param]
	r.Type = declared.Type
	r.Physical = ""
	var read resource.ReadResult
	if key, keyed := declared.Schema.KeyOf(params, ""); keyed {
		read = from.Read(ctx, key)
	} else if place := declared.Schema.Place(params); place[declared.Schema.Name.Param] != "" && !name.HasUnknown() {
		read = from.Find(ctx, resource.Query{Key: place, Like: params})
	}
	switch {
	case read.Err != nil:
		r.uncheck(words.InspectUnreadable, read.Err)
	case len(read.Found) > 0:
		r.State = InTheWay
		r.Physical = declared.Schema.Physical(read.Found[0].Key)
		r.say(words.InspectInTheWay, r.Physical)
	}
	return r.State != ""
}

// fixesName reports whether the template names a resource that CloudFormation would otherwise name.
func (c *checker) fixesName(id string) bool {
	r := c.declaration(id)
	return r != nil && r.Schema.Name != nil && r.Sketch(c.facts)[r.Schema.Name.Param].IsSet()
}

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
		case c.declaration(id).Schema.Name != nil:
			o.Remarks = append(o.Remarks, remark(words.InspectOnlyCosts))
		}
	}
	return candidates
}

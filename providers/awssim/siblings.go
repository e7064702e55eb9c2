package awssim

import (
	"slices"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// Some lists include objects of another type, such as a security group's rules. Writing the list without them deletes them.

// shown is a read's model of an object, with what its siblings add.
func (s *Server) shown(c *call, t *registry.Type, r *Resource) map[string]any {
	out := models.Shown(t, r.Model)
	for _, g := range models.Of(t.Name).Gather {
		for _, sibling := range s.siblings(c, g, r) {
			list, _ := out[g.List].([]any)
			out[g.List] = append(list, member(t, g, sibling))
		}
	}
	showStackTags(t, r, out)
	handler := handlerOf(t.Name)
	if handler.read != nil {
		handler.read(s, c, r, out)
	}
	if s.cfg.used() && handler.forms != nil {
		handler.forms(r, out)
	}
	if s.cfg.used() {
		models.AsRecorded(t, out, s.place(c))
	}
	return out
}

func (s *Server) siblings(c *call, g models.Sibling, r *Resource) []*Resource {
	return filter(s.resources(c, g.Type), func(o *Resource) bool { return models.Text(o.Model, g.Key) == r.ID })
}

// member is a sibling as an item of the list.
func member(t *registry.Type, g models.Sibling, sibling *Resource) map[string]any {
	out := map[string]any{}
	for name := range t.Root.Field(g.List, "*").Fields {
		if v := sibling.Model[name]; v != nil {
			out[name] = v
		}
	}
	return out
}

// separate takes the siblings' members out of a list that was written, and deletes those that are missing from it.
func (s *Server) separate(c *call, t *registry.Type, r *Resource, after map[string]any) {
	for _, g := range models.Of(t.Name).Gather {
		list, _ := after[g.List].([]any)
		for _, sibling := range s.siblings(c, g, r) {
			text := string(mustJSON(member(t, g, sibling)))
			at := slices.IndexFunc(list, func(e any) bool { return string(mustJSON(e)) == text })
			if at < 0 {
				sibling.GoneAt = c.now
				continue
			}
			list = slices.Delete(slices.Clone(list), at, at+1)
		}
		if after[g.List] != nil {
			after[g.List] = list
		}
	}
}

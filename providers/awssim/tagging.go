package awssim

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

func taggingOperations() []operation {
	return []operation{
		{"GetResources", nil, (*Server).getResources},
		{"TagResources", nil, (*Server).tagResources},
		{"UntagResources", nil, (*Server).untagResources},
	}
}

// taggedObjects returns the tags of the caller's objects by ARN. As at AWS, roles are not among them.
func (s *Server) taggedObjects(c *call) map[string]map[string]any {
	out := map[string]map[string]any{}
	visible := func(b Birth, account, region string) bool {
		return c.sees(b) && account == c.account && region == c.region
	}
	add := func(b Birth, account, region, arn string, tags map[string]string) {
		if visible(b, account, region) {
			out[arn] = map[string]any{}
			for k, v := range tags {
				out[arn][k] = v
			}
		}
	}
	for _, f := range s.state.Functions {
		add(f.Birth, f.Account, f.Region, f.arn(), f.Tags)
	}
	for _, t := range s.state.Tables {
		add(t.Birth, t.Account, t.Region, t.arn(), t.Tags)
	}
	for _, r := range s.state.Rules {
		add(r.Birth, r.Account, r.Region, r.arn(), r.Tags)
	}
	for _, g := range s.state.LogGroups {
		add(g.Birth, g.Account, g.Region, g.arn(), g.Tags)
	}
	for _, r := range s.state.Resources {
		if !r.exists(c.now) || !visible(r.Birth, r.Account, cmp.Or(r.Region, c.region)) {
			continue
		}
		arn := cmp.Or(models.Text(r.Model, "Arn"), r.ID)
		if !strings.HasPrefix(arn, "arn:") {
			typ := strings.Split(strings.ToLower(r.Type), "::")
			arn = "arn:aws:" + typ[1] + ":" + r.Region + ":" + r.Account + ":" + typ[2] + "/" + r.ID
		}
		out[arn] = tagsOf(r)
	}
	return out
}

// passesTagFilter reports whether the tags have the filter's key, with one of its values if it lists any.
func passesTagFilter(tags, tagFilter map[string]any) bool {
	text, has := tags[models.Text(tagFilter, "Key")].(string)
	if !has {
		return false
	}
	values := texts(tagFilter["Values"])
	return len(values) == 0 || slices.Contains(values, text)
}

func (s *Server) getResources(c *call) (any, *failure) {
	limit := c.integer("ResourcesPerPage", 50, 1, 100)
	if f := c.violations(); f != nil {
		return nil, f
	}
	filters, _ := c.params["TagFilters"].([]any)
	all := s.taggedObjects(c)
	arns := filter(sortedKeys(all), func(arn string) bool {
		for _, tagFilter := range filters {
			if !passesTagFilter(all[arn], asObject(tagFilter)) {
				return false
			}
		}
		return len(all[arn]) > 0
	})
	arns, next, ok := page(arns, itself, c.str("PaginationToken"), limit)
	if !ok {
		return nil, reject("InvalidParameterException", "Invalid pagination token.")
	}
	list := []any{}
	for _, arn := range arns {
		list = append(list, map[string]any{"ResourceARN": arn, "Tags": tagList(all[arn], "Key", "Value")})
	}
	return map[string]any{"ResourceTagMappingList": list, "PaginationToken": next}, nil
}

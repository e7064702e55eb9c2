package awssim

import (
	"fmt"
	"maps"
	"strings"
)

func tagsXML(tags map[string]string) *members[tagXML] {
	out := &members[tagXML]{}
	for _, k := range sortedKeys(tags) {
		out.Member = append(out.Member, tagXML{k, tags[k]})
	}
	return out
}

// tagList reads IAM's list of tags, in the order sent.
func (c *call) tagList(name string) []tagXML {
	if !c.has(name) {
		return nil
	}
	items, ok := c.params[name].([]any)
	if !ok && c.params[name] != "" {
		c.breaks(name, c.params[name], "Member must be a list")
	}
	c.atMost(name, len(items), maxRoleTags, "tags")
	var out []tagXML
	for i, item := range items {
		m, _ := item.(map[string]any)
		k, hasKey := m["Key"].(string)
		v, hasValue := m["Value"].(string)
		at := fmt.Sprintf("%s.%d.member", name, i+1)
		if !hasKey {
			c.missing(at + ".key")
		} else {
			c.check(at+".key", k, tagKeyShape)
		}
		if !hasValue {
			c.missing(at + ".value")
		} else {
			c.check(at+".value", v, tagValueShape)
		}
		out = append(out, tagXML{k, v})
	}
	return out
}

// mergeTags adds tags. IAM ignores case in tag keys.
func (c *call) mergeTags(has map[string]string, add []tagXML, limit int) (map[string]string, *failure) {
	out := maps.Clone(has)
	if out == nil {
		out = map[string]string{}
	}
	added := map[string]bool{}
	for _, t := range add {
		lower := strings.ToLower(t.Key)
		if added[lower] {
			return nil, reject("InvalidInput", "Duplicate tag keys found. Please note that Tag keys are case insensitive.")
		}
		added[lower] = true
		if reserved(t.Key) && !c.stranger {
			return nil, reject("InvalidInput", "Tag keys that start with aws: are reserved.")
		}
		maps.DeleteFunc(out, func(k, _ string) bool { return strings.EqualFold(k, t.Key) })
		out[t.Key] = t.Value
	}
	if countTags(out) > limit {
		return nil, quota("TagsPerRole", limit)
	}
	return out, nil
}

func (s *Server) tagRole(c *call) (any, *failure) {
	c.require("Tags")
	tags := c.tagList("Tags")
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	merged, f := c.mergeTags(r.Tags, tags, maxRoleTags)
	if f != nil {
		return nil, f
	}
	r.Tags = merged
	return nil, nil
}

func (s *Server) untagRole(c *call) (any, *failure) {
	c.require("TagKeys")
	keys := c.list("TagKeys", tagKeyShape)
	c.atMost("TagKeys", len(keys), maxRoleTags, "keys")
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	for _, key := range keys {
		if reserved(key) && !c.stranger {
			return nil, reject("InvalidInput", "Tag keys that start with aws: are reserved.")
		}
	}
	for _, key := range keys {
		maps.DeleteFunc(r.Tags, func(k, _ string) bool { return strings.EqualFold(k, key) })
	}
	return nil, nil
}

func (s *Server) listRoleTags(c *call) (any, *failure) {
	marker, limit := c.pageArgs()
	r, f := s.role(c)
	if f != nil {
		return nil, f
	}
	keys, end, f := pageIAM(sortedKeys(r.Tags), itself, marker, limit)
	if f != nil {
		return nil, f
	}
	out := struct {
		Tags members[tagXML]
		paging
	}{paging: end}
	for _, k := range keys {
		out.Tags.Member = append(out.Tags.Member, tagXML{k, r.Tags[k]})
	}
	return out, nil
}

package awssim

import "strings"

// checkGroupTags refuses reserved keys from callers, and more tags in all than a group may have.
func (c *call) checkGroupTags(add map[string]string, arn string, total int) *failure {
	for _, k := range sortedKeys(add) {
		if reserved(k) && !c.stranger {
			return badParameter("Tag keys that start with aws: are reserved: %s", k)
		}
	}
	if total > maxGroupTags {
		f := reject("TooManyTagsException", "A resource can have at most %d tags.", maxGroupTags)
		f.Fields = map[string]string{"resourceName": arn}
		return f
	}
	return nil
}

// taggedGroup finds the group that a resourceArn names. The ARN has no :* here; the model's pattern does not allow one.
// The older tagging operations take the group's name instead.
func (s *Server) taggedGroup(c *call) (*LogGroup, *failure) {
	if c.has("logGroupName") {
		return s.group(c, c.need("logGroupName", groupNameShape))
	}
	arn := c.need("resourceArn", tagARNShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	if !strings.HasPrefix(arn, "arn:aws:logs:") {
		return nil, badParameter("The resource ARN %s is not valid.", arn)
	}
	return s.group(c, c.nameFromARN(arn))
}

func (s *Server) tagLogGroup(c *call) (any, *failure) {
	c.require("tags")
	tags := c.tagMap("tags", tagKeyShape, tagValueShape)
	if c.has("tags") && len(tags) == 0 {
		c.breaks("tags", "{}", "Member must have length greater than or equal to 1")
	}
	g, f := s.taggedGroup(c)
	if f != nil {
		return nil, f
	}
	all := merged(g.Tags, tags)
	if f := c.checkGroupTags(tags, g.arn(), countTags(all)); f != nil {
		return nil, f
	}
	g.Tags = all
	return nil, nil
}

func (s *Server) untagLogGroup(c *call) (any, *failure) {
	member := "tagKeys"
	if c.has("logGroupName") {
		member = "tags"
	}
	c.require(member)
	keys := c.list(member, tagKeyShape)
	c.atMost(member, len(keys), maxGroupTags, "keys")
	g, f := s.taggedGroup(c)
	if f != nil {
		return nil, f
	}
	return nil, c.untag(g.Tags, keys, badParameter)
}

func (s *Server) listLogGroupTags(c *call, g *LogGroup) (any, *failure) {
	return map[string]any{"tags": g.Tags}, nil
}

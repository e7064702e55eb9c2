package resource

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
)

// Ownership tags (S4).
const (
	TagStore    = "reclaim:store"
	TagStack    = "reclaim:stack"
	TagResource = "reclaim:resource"
	TagNonce    = "reclaim:nonce"
)

// TagValueOf returns the value of TagResource for a logical ID. With the names of its nested stacks, an ID can be longer
// than AWS allows a tag's value to be. A hash then replaces the ID's middle.
func TagValueOf(id string) string {
	const longest, kept = 256, 100
	if len(id) <= longest {
		return id
	}
	sum := sha256.Sum256([]byte(id))
	return fmt.Sprintf("%s.%x.%s", id[:kept], sum[:16], id[len(id)-kept:])
}

// TagCloudFormation is the tag in which CloudFormation names an object's stack.
const TagCloudFormation = "aws:cloudformation:stack-id"

// Tags are an object's reclaim:* and aws:* tags, which show who owns the object. They are not part of its params.
type Tags map[string]string

// IsMark reports whether a tag name is an ownership or system tag, which never takes part in a diff.
func IsMark(name string) bool {
	return strings.HasPrefix(name, "reclaim:") || strings.HasPrefix(name, "aws:")
}

// SplitTags separates the user's tags from ownership and system tags.
func SplitTags(all map[string]string) (own map[string]string, marks Tags) {
	own = map[string]string{}
	marks = Tags{}
	for k, v := range all {
		if IsMark(k) {
			marks[k] = v
		} else {
			own[k] = v
		}
	}
	return own, marks
}

// Foreign returns the aws:* tags, such as CloudFormation's, as sorted name=value strings.
func (t Tags) Foreign() []string {
	var out []string
	for k, v := range t {
		if strings.HasPrefix(k, "aws:") {
			out = append(out, k+"="+v)
		}
	}
	slices.Sort(out)
	return out
}

// TagStyle says how a type carries tags, if at all.
type TagStyle string

const (
	NoTags  TagStyle = ""
	TagList TagStyle = "list" // [{Key, Value}]
	TagMap  TagStyle = "map"  // {name: value}
	// NonceOnly types have no tags, but their ID contains the nonce. Observation.Owner then has only the nonce, and
	// adopting such an object cannot mark it.
	NonceOnly TagStyle = "nonce"
)

// Taggable reports whether objects can carry our nonce.
func (s *Schema) Taggable() bool { return s.Tags != NoTags }

// HasTags reports whether objects have real tags, and so can name their store, stack and resource too.
func (s *Schema) HasTags() bool { return s.Tags == TagList || s.Tags == TagMap }

// Untagged reports whether a read showed no tags at all, as it may while an object is new (S12).
func (s *Schema) Untagged(o *Observation) bool {
	own := o.Params[s.TagParam]
	return s.HasTags() && len(o.Owner)+len(own.Items())+len(own.Fields()) == 0
}

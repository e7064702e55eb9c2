package params

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/value"
)

// The limits of a stack's tags, from the Tag shape in CloudFormation's API model.
const (
	maxTagKey   = 128
	maxTagValue = 256
)

// ParseTags reads the values of --tags. An empty one adds no tag.
func ParseTags(args []string) (map[string]string, error) {
	tags := map[string]string{}
	for _, arg := range args {
		pairs, ok := Pairs(arg)
		if !ok {
			return nil, fmt.Errorf("--tags %s: expected KEY=VALUE", arg)
		}
		maps.Copy(tags, pairs)
	}
	if err := CheckTags(tags); err != nil {
		return nil, fmt.Errorf("--tags: %w", err)
	}
	return tags, nil
}

// TagsOf reads the tags in another tool's file.
func TagsOf(v value.Value) (map[string]string, error) {
	if v.IsNil() {
		return map[string]string{}, nil
	}
	tags, err := Assignments(v)
	if err != nil {
		return nil, err
	}
	return tags, CheckTags(tags)
}

// CheckTags refuses tags that a stack cannot have.
func CheckTags(tags map[string]string) error {
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		prefix, _, prefixed := strings.Cut(strings.ToLower(key), ":")
		switch {
		case key == "" || utf8.RuneCountInString(key) > maxTagKey:
			return fmt.Errorf("a tag's key must have 1 to %d characters", maxTagKey)
		case utf8.RuneCountInString(tags[key]) > maxTagValue:
			return fmt.Errorf("the value of the tag %s is longer than %d characters", key, maxTagValue)
		case prefixed && (prefix == "aws" || prefix == "reclaim"):
			return fmt.Errorf("the tag %s has the reserved prefix %q. Choose another key", key, prefix+":")
		}
	}
	return nil
}

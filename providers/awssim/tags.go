package awssim

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"reclaim/providers/awssim/models"
)

// Tags of a resource are a list of Key and Value, or a map, as its type has them.

// tagsOf returns the tags as a map.
func tagsOf(r *Resource) map[string]any {
	switch tags := r.Model["Tags"].(type) {
	case map[string]any:
		return tags
	case []any:
		return tagPairs(tags)
	}
	return map[string]any{}
}

// tagPairs reads a list of Key and Value, in either spelling.
func tagPairs(v any) map[string]any {
	out := map[string]any{}
	list, _ := v.([]any)
	for _, e := range list {
		tag, _ := e.(map[string]any)
		if key := models.Text(tag, "Key") + models.Text(tag, "key"); key != "" {
			out[key] = models.Text(tag, "Value") + models.Text(tag, "value")
		}
	}
	return out
}

// tagList writes tags as a list with the given names, in the order of their keys.
func tagList(tags map[string]any, key, value string) []any {
	out := []any{}
	for _, k := range sortedKeys(tags) {
		out = append(out, map[string]any{key: k, value: tags[k]})
	}
	return out
}

// retag adds tags and removes others.
func retag(r *Resource, add map[string]any, remove []string) {
	tags := map[string]any{}
	for k, v := range tagsOf(r) {
		tags[k] = v
	}
	for k, v := range add {
		tags[k] = v
	}
	for _, k := range remove {
		delete(tags, k)
	}
	_, asMap := r.Model["Tags"].(map[string]any)
	switch {
	case len(tags) == 0:
		delete(r.Model, "Tags")
	case asMap || slices.Contains([]string{"AWS::SSM::Parameter"}, r.Type):
		r.Model["Tags"] = tags
	default:
		r.Model["Tags"] = tagList(tags, "Key", "Value")
	}
}

func unixText(t time.Time) string { return strconv.FormatInt(t.Unix(), 10) }

// number is a whole number of a model, 0 for anything else.
func number(v any) int {
	n, _ := strconv.Atoi(fmt.Sprint(v)) //nolint:errcheck // anything else
	return n
}

// texts are the strings of a list.
func texts(v any) []string {
	list, _ := v.([]any)
	out := []string{}
	for _, e := range list {
		if s, ok := e.(string); ok {
			out = append(out, s)
		}
	}
	return out
}

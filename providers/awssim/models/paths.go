package models

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
)

// Keys returns an object's keys in order.
func Keys[V any](object map[string]V) []string { return slices.Sorted(maps.Keys(object)) }

// Get returns the value at a path without "*", or nil if there is none.
func Get(model map[string]any, path string) any {
	var at any = model
	for key := range strings.SplitSeq(path, "/") {
		object, ok := at.(map[string]any)
		if !ok {
			return nil
		}
		at = object[key]
	}
	return at
}

// Text returns the text at a path, or "" if there is none.
func Text(model map[string]any, path string) string {
	if v := Get(model, path); v != nil {
		return text(v)
	}
	return ""
}

// Copy returns a deep copy.
func Copy(model map[string]any) map[string]any {
	return clone(model).(map[string]any)
}

func clone(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for k, e := range v {
			out[k] = clone(e)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, e := range v {
			out[i] = clone(e)
		}
		return out
	}
	return v
}

// each calls do with every object that holds the last key of a path, or could hold it.
func each(at any, path []string, do func(object map[string]any, key string)) {
	switch v := at.(type) {
	case []any:
		if path[0] == "*" && len(path) > 1 {
			for _, item := range v {
				each(item, path[1:], do)
			}
		}
	case map[string]any:
		switch {
		case len(path) == 1 && path[0] != "*":
			do(v, path[0])
		case len(path) == 1:
		case path[0] == "*":
			for _, key := range Keys(v) {
				each(v[key], path[1:], do)
			}
		default:
			each(v[path[0]], path[1:], do)
		}
	}
}

// remove deletes the values at a path.
func remove(model map[string]any, path string) {
	each(model, strings.Split(path, "/"), func(object map[string]any, key string) { delete(object, key) })
}

// nothing is what [at] returns for a path without a value.
const nothing = "null"

// at returns all values at a path as one comparable string.
func at(model map[string]any, path string) string {
	var found []any
	each(model, strings.Split(path, "/"), func(object map[string]any, key string) {
		if v, ok := object[key]; ok {
			found = append(found, v)
		}
	})
	return encode(found)
}

// Decode reads a model, its numbers as they were written.
func Decode(raw string) (map[string]any, error) {
	d := json.NewDecoder(strings.NewReader(raw))
	d.UseNumber()
	var model map[string]any
	if err := d.Decode(&model); err != nil {
		return nil, err
	}
	if model == nil || strings.TrimSpace(raw[d.InputOffset():]) != "" {
		return nil, errors.New("not one JSON object")
	}
	return model, nil
}

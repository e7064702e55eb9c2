package models

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"reclaim/providers/aws/registry"
)

// recordedText has what AWS's real answers add to a model. Its header explains the format and names the source.
//
//go:embed recorded.txt
var recordedText string

// addition is one line of recorded.txt.
type addition struct {
	always bool // an object has it in an empty account too
	when   Pair // the property and value that the model needs for it; zero for any model
	path   string
	how    string
	value  string
}

var additions = sync.OnceValue(func() map[string][]addition {
	out := map[string][]addition{}
	for typeName, line := range linesByType(recordedText) {
		var a addition
		line, a.always = strings.CutPrefix(line, "always ")
		if rest, conditional := strings.CutPrefix(line, "if "); conditional {
			var condition string
			condition, line, _ = strings.Cut(rest, " ")
			a.when.Name, a.when.Value, _ = strings.Cut(condition, "=")
		}
		a.path, line, _ = strings.Cut(line, " ")
		a.how, a.value, _ = strings.Cut(line, " ")
		out[typeName] = append(out[typeName], a)
	}
	return out
})

// AsRecorded gives a read the defaults and the spelling that AWS's real answers have.
func AsRecorded(t *registry.Type, shown map[string]any, p Place) {
	addAll(additions()[t.Name], t, shown, p)
}

// fillRecorded gives a model those of the recorded defaults that it has in every account.
func fillRecorded(t *registry.Type, model map[string]any, p Place) {
	addAll(slices.DeleteFunc(slices.Clone(additions()[t.Name]), func(a addition) bool { return !a.always }), t, model, p)
}

func addAll(all []addition, t *registry.Type, shown map[string]any, p Place) {
	for _, a := range all {
		if a.when.Name != "" && Text(shown, a.when.Name) != a.when.Value {
			continue
		}
		parts := strings.Split(a.path, "/")
		each(shown, parts, func(object map[string]any, key string) {
			if v := a.apply(t.Root.Field(parts...), object, key, p); v != nil {
				object[key] = v
			}
		})
	}
}

// apply returns the new value of a member, or nil if it stays as it is.
func (a addition) apply(property *registry.Property, object map[string]any, key string, p Place) any {
	old := object[key]
	switch a.how {
	case "?":
		if text, complete := fillIn(a.value, object, p); old == nil && complete {
			return literal(property, text)
		}
	case ":", "newer":
		return literal(property, a.value)
	case "text":
		if old != nil {
			return text(old)
		}
	case "pairs":
		for pair := range strings.FieldsSeq(a.value) {
			name, value, _ := strings.Cut(pair, "=")
			old = withItem(old, "Key", map[string]any{"Key": name, "Value": value})
		}
		return old
	case "named":
		words := strings.Fields(a.value)
		for _, name := range words[1:] {
			item := literal(nil, words[0]).(map[string]any)
			item["Name"] = name
			old = withItem(old, "Name", item)
		}
		return old
	default:
		panic(fmt.Sprintf("models: recorded.txt: %s: %q is no kind of addition", a.path, a.how)) // a test applies every line
	}
	return nil
}

var references = regexp.MustCompile(`\{(region|account|[A-Z]\w*)\}`)

// fillIn replaces the references in a form. It reports false if the object lacks one of them.
func fillIn(form string, object map[string]any, p Place) (text string, complete bool) {
	complete = true
	text = references.ReplaceAllStringFunc(form, func(reference string) string {
		switch name := strings.Trim(reference, "{}"); name {
		case "region":
			return p.Region
		case "account":
			return p.Account
		default:
			complete = complete && object[name] != nil
			return Text(object, name)
		}
	})
	return text, complete
}

// withItem adds an item to a list, unless one has the same key.
func withItem(list any, key string, item map[string]any) []any {
	items, _ := list.([]any)
	taken := slices.ContainsFunc(items, func(other any) bool {
		object, _ := other.(map[string]any)
		return object[key] == item[key]
	})
	if taken {
		return items
	}
	return append(items, item)
}

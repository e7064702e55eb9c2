//go:build long

package edits

import (
	"slices"
	"strconv"
	"strings"
)

// tour returns the story in which one property takes each of its values. Every reference goes to a new resource.
func tour(k *kind, p property) story {
	var t template
	numbers := 0
	var add func(k *kind) resource
	set := func(r resource, p property, value string) {
		value = r.fill(value)
		for _, name := range slices.Compact(references(value)) {
			used := kindNamed(name)
			var id string
			if present := t.ofKind(used); used.single && len(present) > 0 {
				id = present[0].id
			} else {
				id = add(used).id
			}
			value = strings.ReplaceAll(value, "<"+name+">", "<"+id+">")
		}
		r.settings[p.name] = value
	}
	add = func(k *kind) resource {
		numbers++
		r := resource{id: k.name + strconv.Itoa(numbers), number: numbers, kind: k, settings: map[string]string{}}
		for _, p := range k.properties {
			if p.is(required) {
				set(r, p, p.values[0])
			}
		}
		t = append(t, r)
		return r
	}
	r := add(k)
	s := story{{template: t.clone()}}
	for _, value := range p.values {
		set(r, p, value)
		if t.String() != s[len(s)-1].template.String() {
			s = append(s, step{template: t.clone()})
		}
	}
	return append(s, s[0]).edited(template.published)
}

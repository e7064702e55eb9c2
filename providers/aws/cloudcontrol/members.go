package cloudcontrol

import (
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/wire"
)

// CodePipeline refuses an update with "Value '[]' at 'pipeline.triggers.1.member.gitConfiguration.pullRequest' failed to
// satisfy constraint". This file finds the members of a patched model that such a message names: here Triggers, its
// GitConfiguration, and innermost that object's PullRequest.

// member is a member of an object in a patched model.
type member struct {
	path value.Path
	// names is the path without the indexes of lists. It means the same in the template and in every read, although
	// each may order a list differently.
	names   value.Path
	field   *resource.Field // nil if our schema lacks the member
	value   value.Value
	isNamed bool // by the message
}

// members returns the members of the patched model that a patch may change, each before its own members. It leaves
// out tags, and does not look inside maps, documents and shared lists. message may be nil.
func (b *patch) members(message []string) []member {
	root := member{field: &resource.Field{Type: resource.TObject, Fields: b.p.schema.Params}, value: b.model, isNamed: true}
	isTags := func(m member) bool { return m.path.Top() == b.p.schema.TagParam }
	return slices.DeleteFunc(root.descendants(message), isTags)
}

func (m member) descendants(message []string) (all []member) {
	if m.field == nil || m.field.Shared {
		return nil
	}
	for i, v := range m.value.Items() {
		item := member{path: m.path.At(i), names: m.names, field: m.field.Elem, value: v, isNamed: m.isNamed}
		all = append(all, item.descendants(message)...)
	}
	if m.field.Type != resource.TObject {
		return all
	}
	for _, name := range m.value.Fields().Keys() {
		child := member{
			path:    m.path.Child(name),
			names:   m.names.Child(name),
			field:   m.field.Lookup(name),
			value:   m.value.Get(name),
			isNamed: mentions(message, name, m.isNamed),
		}
		if wire.Set(child.value) && (child.field == nil || !fixed(child.field)) {
			all = append(append(all, child), child.descendants(message)...)
		}
	}
	return all
}

// innermost returns the members that contain none of the others.
func innermost(members []member) []member {
	return lists.Filter(members, func(m member) bool {
		return !slices.ContainsFunc(members, func(other member) bool { return other.names != m.names && other.names.Within(m.names) })
	})
}

// isDeclared reports whether the template may have set a member. In a list, any declared item counts, because no index
// says which item of a read it is. But an empty list is not one that the template has filled.
func (b *patch) isDeclared(m member) bool {
	isEmptyInItem := m.path != m.names && m.value.Kind() == value.List && wire.Empty(m.value)
	return slices.ContainsFunc(value.OfMap(b.c.Declared).AllAt(m.names), func(declared value.Value) bool {
		return !isEmptyInItem || len(declared.Items()) == 0
	})
}

// sdkSuffix matches what a handler's SDK appends to a service's message: "(Service: Rds, Status Code: 400, Request ID: …)".
var sdkSuffix = lazy.Regexp(`(?s)\((Service: |request ).*`)

// wordsOf splits the service's own part of a message into words.
func wordsOf(message string) []string {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.FieldsFunc(sdkSuffix().ReplaceAllString(message, ""), isSeparator)
}

// mentions reports whether consecutive words spell a property's name, as "storage throughput" spells StorageThroughput.
// A name of one word, such as Enabled, is common in any message. It must match exactly, unless inContext says that the
// property is a top-level one, or that the message also names its parent.
func mentions(message []string, name string, inContext bool) bool {
	if isOneWord := strings.LastIndexFunc(name, unicode.IsUpper) < 1; isOneWord && !inContext {
		return slices.Contains(message, name)
	}
	for start := range message {
		spelled := ""
		for i := start; i < len(message) && len(spelled) < len(name); i++ {
			spelled += message[i]
		}
		if strings.EqualFold(spelled, name) {
			return true
		}
	}
	return false
}

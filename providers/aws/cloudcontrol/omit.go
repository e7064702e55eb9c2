package cloudcontrol

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
	"reclaim/providers/aws/wire"
)

// The tables of this package know only the rejections that somebody has reported. For the others, users list paths under omit: in
// reclaim.yaml. This file removes those paths, and finds the ones to suggest.

// dropOmitted removes the paths that the user has listed, unless the patch has removed them already.
func (b *patch) dropOmitted() {
	for _, path := range b.c.Omit {
		if wire.Set(b.model.At(path)) {
			b.omit(path)
			b.omitted = append(b.omitted, path)
		}
	}
}

// omit takes a value out of the patched model. If a step only repeats that write-only value, the step is withdrawn.
func (b *patch) omit(path value.Path) {
	repeats := func(s step) bool { return s.Op == "add" && pathOfPointer(s.Path) == path }
	if wire.Set(value.OfMap(b.c.Observed.Params).At(path)) || !slices.ContainsFunc(b.steps, repeats) {
		b.leaveOut(path)
		return
	}
	b.steps = slices.DeleteFunc(b.steps, repeats)
	b.params = slices.DeleteFunc(b.params, func(param string) bool { return param == string(path) })
	b.model = b.model.WithAt(path, value.Value{})
}

// explain adds to the error of an update what the patch may have to do with it.
func (b *patch) explain(err error) error {
	e, ok := errors.AsType[*resource.Error](err)
	if !ok || e.Err == nil {
		return err
	}
	explained := *e
	failedInHandler := e.Kind == resource.Uncertain && e.Refusal != ""
	switch {
	case e.Kind == resource.NeedsReplacement && len(b.omitted) > 0: // An omission must never cost the user the object.
		explained.Kind = resource.Rejected
		explained.Final = true
		explained.Err = words.OmitNotUpdatable.With(strings.TrimSuffix(e.Err.Error(), "."), joinPaths(b.omitted))
	case e.Kind == resource.Rejected || failedInHandler:
		root := &resource.Field{Type: resource.TObject, Fields: b.p.schema.Params}
		explained.Undeclared = b.undeclaredIn(wordsOf(e.Err.Error()), "", root)
	default:
		return err
	}
	return &explained
}

func joinPaths(paths []value.Path) string {
	names := make([]string, len(paths))
	for i, path := range paths {
		names[i] = string(path)
	}
	return strings.Join(names, ", ")
}

// undeclaredIn returns the members below a path that a message mentions, and that the patched model has only from the read.
func (b *patch) undeclaredIn(message []string, path value.Path, f *resource.Field) (found []value.Path) {
	for i := range f.Fields {
		member := &f.Fields[i]
		memberPath := path.Child(member.Name)
		isTags := string(memberPath) == b.p.schema.TagParam
		if fixed(member) || isTags || !wire.Set(b.model.At(memberPath)) {
			continue
		}
		if value.OfMap(b.c.Declared).At(memberPath).IsNil() && mentions(message, member.Name, path == "") {
			found = append(found, memberPath)
		} else if member.Type == resource.TObject {
			found = append(found, b.undeclaredIn(message, memberPath, member)...)
		}
	}
	return found
}

// sdkSuffix matches what a handler's SDK appends to a service's message: "(Service: Rds, Status Code: 400, Request ID: …)".
var sdkSuffix = lazy.Regexp(`(?s)\((Service: |request ).*`)

// wordsOf splits the service's own part of a message into words.
func wordsOf(message string) []string {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.FieldsFunc(sdkSuffix().ReplaceAllString(message, ""), isSeparator)
}

// mentions reports whether consecutive words spell a property's name, as "storage throughput" spells StorageThroughput.
// A nested name of one word, such as Enabled, must match exactly, because such words are common in any message.
func mentions(message []string, name string, topLevel bool) bool {
	if isOneWord := !strings.ContainsFunc(name[1:], unicode.IsUpper); isOneWord && !topLevel {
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

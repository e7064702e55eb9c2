package cloudcontrol

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

// changeKind is a way in which somebody changes a resource outside Reclaim.
type changeKind string

const (
	otherValue       changeKind = "value"
	removedKey       changeKind = "removed key"
	otherCase        changeKind = "case"
	otherOrder       changeKind = "order"
	otherAlternative changeKind = "alternative"
)

// outsideChange changes one part of a response that AWS returned exactly as it was declared.
type outsideChange struct {
	kind     changeKind
	path     []string          // in the response
	fields   []*resource.Field // the schema's fields along the path, as far as the schema describes it
	inPolicy bool
	old, new any // new is nil if the part is removed
}

func (o outsideChange) field() *resource.Field { return o.fields[len(o.fields)-1] }

// driftExceptions names each reason for which a change may be no drift.
var driftExceptions = []struct {
	name    string
	applies func(outsideChange) bool
}{
	{"the order of the list is not known to matter", func(o outsideChange) bool {
		return o.kind == otherOrder && !o.field().Ordered
	}},
	{"IAM ignores the case of a policy's actions", func(o outsideChange) bool {
		return o.inPolicy && o.kind == otherCase && slices.Contains(o.path, "Action")
	}},
	{"no update can change the property, and a guess must not replace the resource", func(o outsideChange) bool {
		return o.kind != otherValue && slices.ContainsFunc(o.fields, fixed)
	}},
	{"a read may omit a secret or write-only property", func(o outsideChange) bool {
		isHidden := func(f *resource.Field) bool { return f.WriteOnly || f.Sensitive }
		return o.kind == removedKey && slices.ContainsFunc(o.fields, isHidden)
	}},
	{"the removed value is the known default", func(o outsideChange) bool {
		return o.kind == removedKey && o.field().Default.IsSet() && o.field().Default.Reveal() == text(o.old)
	}},
}

// With a real response as the echo, the same response is no drift, and every change of it is drift.
func TestAnswersDriftOnlyWhenTheyChange(t *testing.T) {
	tried := map[changeKind]int{}
	excused := map[string]int{}
	for i, a := range readAnswers(t, *answersFile) {
		if _, known := registry.Lookup(a.Type); !known {
			continue
		}
		c, err := newComparison(a)
		if err != nil { // TestAnswersAreComparedByWhatTheyMean reports it.
			continue
		}
		in := c.deployed(t)
		if hasDrift(in) {
			t.Errorf("%d %s: FALSE DRIFT in the unchanged response", i+1, a.Type)
			continue
		}
		for _, o := range c.outsideChanges(in.Desired) {
			tried[o.kind]++
			in.Observed = c.observe(t, withPart(a.Live, o.path, o.new).(map[string]any))
			if hasDrift(in) {
				continue
			}
			if name := exceptionFor(o); name != "" {
				excused[name]++
				continue
			}
			t.Errorf("%d %s: NO DRIFT: %s of %s, which was %.80s", i+1, a.Type, o.kind, o.path, text(o.old))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(excused)) {
		t.Logf("%d are no drift, because %s", excused[name], name)
	}
	for _, kind := range []changeKind{otherValue, removedKey, otherCase, otherOrder, otherAlternative} {
		t.Logf("%d changes of the kind %q", tried[kind], kind)
	}
	if len(tried) == 0 {
		t.Error("no answer has a value to change")
	}
}

func exceptionFor(o outsideChange) string {
	for _, exception := range driftExceptions {
		if exception.applies(o) {
			return exception.name
		}
	}
	return ""
}

func hasDrift(in diff.Input) bool {
	return slices.ContainsFunc(diff.Compare(in).Fields, func(f diff.Field) bool {
		return f.Changes() || f.Outside || f.Verdict == diff.Invalid
	})
}

// deployed returns the comparison of a resource whose create was followed by the recorded response.
func (c *comparison) deployed(t *testing.T) diff.Input {
	t.Helper()
	in := diff.Input{Schema: c.schema, Desired: c.resolved(), Sealer: newSealer(t), Deployed: true, Own: diff.OwnsAll}
	in.Recorded = in.Sealer.SealMap(in.Desired)
	in.Observed = c.observe(t, c.a.Live)
	in.Output = in.Observed.Output
	in.Echo = diff.FirstEcho(in)
	in.Own = diff.OwnsNothing
	return in
}

// outsideChanges returns the changes of each declared part of the response.
func (c *comparison) outsideChanges(declared value.Map) (changes []outsideChange) {
	for _, name := range declared.Keys() {
		if f := c.schema.Param(name); f != nil {
			top := outsideChange{path: []string{name}, fields: []*resource.Field{f}, old: c.a.Live[name]}
			changes = append(changes, top.changesWithin(declared[name].Plain())...)
		}
	}
	return changes
}

// changesWithin returns the changes of the part at o's path, and of the parts in it.
func (o outsideChange) changesWithin(declared any) (changes []outsideChange) {
	if o.old == nil || declared == nil {
		return nil
	}
	add := func(kind changeKind, new any) {
		if text(new) != text(o.old) {
			changed := o
			changed.kind = kind
			changed.new = new
			changes = append(changes, changed)
		}
	}
	isExact := text(declared) == text(o.old)
	if isExact {
		add(removedKey, nil)
	}
	switch old := o.old.(type) {
	case map[string]any:
		o.inPolicy = o.inPolicy || (old["Statement"] != nil && o.field().Lookup("Statement") == nil)
		if other := alternativeTo(o.field(), old); isExact && other != nil {
			add(otherAlternative, other)
		}
		for _, name := range slices.Sorted(maps.Keys(old)) {
			changes = append(changes, o.part(name, o.field().Lookup(name)).changesWithin(get(declared, []string{name}))...)
		}
	case []any:
		reversed := slices.Clone(old)
		slices.Reverse(reversed)
		add(otherOrder, reversed)
		items, _ := declared.([]any)
		for _, item := range items {
			i := slices.IndexFunc(old, func(live any) bool { return covers(nil, value.Of(item), value.Of(live)) })
			if i < 0 && len(old) == len(items) {
				i = mostAlike(old, item)
			}
			if i >= 0 {
				changes = append(changes, o.part(strconv.Itoa(i), o.field().Elem).changesWithin(item)...)
			}
		}
	default:
		if isExact {
			add(otherValue, change(old, nil))
			add(otherCase, inOtherCase(old))
		}
	}
	return changes
}

// mostAlike returns the position of the item that has most members in common with a declared one.
func mostAlike(items []any, declared any) (best int) {
	for i := range items {
		if alike(items[i], declared) > alike(items[best], declared) {
			best = i
		}
	}
	return best
}

// part returns the place of a member or an item. f is nil if the schema does not describe that part.
func (o outsideChange) part(step string, f *resource.Field) outsideChange {
	o.path = append(slices.Clip(o.path), step)
	o.old = get(o.old, []string{step})
	if f != nil {
		o.fields = append(slices.Clip(o.fields), f)
	}
	return o
}

// alternativeTo returns another choice for an object such as {Block: {}}, or nil for any other object.
func alternativeTo(f *resource.Field, object map[string]any) any {
	if len(object) != 1 || len(leaves(object)) > 0 {
		return nil
	}
	for _, member := range f.Fields {
		if object[member.Name] == nil && (member.Type == resource.TObject || member.Type == resource.TJSON) {
			return map[string]any{member.Name: map[string]any{}}
		}
	}
	return nil
}

func inOtherCase(v any) any {
	s, isString := v.(string)
	switch {
	case !isString:
		return v
	case s == strings.ToUpper(s):
		return strings.ToLower(s)
	}
	return strings.ToUpper(s)
}

// withPart returns v with another part at a path, or without that part if part is nil.
func withPart(v any, path []string, part any) any {
	if len(path) == 0 {
		return part
	}
	inner := withPart(get(v, path[:1]), path[1:], part)
	if object, isObject := v.(map[string]any); isObject {
		object = maps.Clone(object)
		object[path[0]] = inner
		if inner == nil {
			delete(object, path[0])
		}
		return object
	}
	items := []any{}
	for i, item := range v.([]any) {
		if strconv.Itoa(i) == path[0] {
			item = inner
		}
		if item != nil {
			items = append(items, item)
		}
	}
	return items
}

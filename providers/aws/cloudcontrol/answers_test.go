package cloudcontrol

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"flag"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

var answersFile = flag.String("answers", "testdata/answers.jsonl", "resources as declared and as AWS answers them, one a line, plain or in gzip")

// unresolved stands in an answers file for a declared value that was not known.
var unresolved = regexp.MustCompile(`__\w*unresolved__`)

// answer is a resource as a template declared it, and as a read returned it.
type answer struct {
	Type           string
	ID             string // what Ref gives
	Declared, Live map[string]any
	Differs        []string // paths that truly differ, with points: "Rules.1.State"
}

// How often a comparison without an echo may be wrong. With an echo, only driftExceptions are allowed.
const (
	falseDifferences = 0.02 // of the resources
	missedChanges    = 0.02 // of the values
)

// Real responses differ from their declarations only where expected, and a change to any one value is detected.
func TestAnswersAreComparedByWhatTheyMean(t *testing.T) {
	answers := readAnswers(t, *answersFile)
	var skipped, refused, wrong, missed, values, unseen int
	for i, a := range answers {
		if _, ok := registry.Lookup(a.Type); !ok {
			skipped++
			continue
		}
		c, err := newComparison(a)
		if err != nil {
			refused++
			t.Logf("%d %s: REFUSED: %v", i+1, a.Type, err)
			continue
		}
		found := c.differences(t, a.Live)
		for _, want := range a.Differs {
			if !slices.ContainsFunc(found, func(f diff.Field) bool { return overlaps(withoutItems(string(f.Path)), withoutItems(want)) }) {
				missed++
				t.Logf("%d %s: MISSED: %s", i+1, a.Type, want)
			}
		}
		surplus := slices.DeleteFunc(slices.Clone(found), func(f diff.Field) bool {
			return slices.ContainsFunc(a.Differs, func(want string) bool { return overlaps(withoutItems(string(f.Path)), withoutItems(want)) })
		})
		if len(surplus) > 0 {
			wrong++
		}
		for _, f := range surplus {
			t.Logf("%d %s: FALSE: %s %s: declared %.300s, answered %.300s (%s)", i+1, a.Type, f.Verdict, f.Path, f.Desired, f.Observed, f.Reason)
		}
		for _, m := range mutations(a) {
			values++
			if !c.finds(t, m, found) {
				unseen++
				t.Logf("%d %s: UNSEEN: %s", i+1, a.Type, m.path)
			}
		}
	}
	t.Logf("%d resources, %d of unknown types: %d refused, %d with a false difference (%.1f %%), %d "+
		"true ones missed; %d values changed: %d not seen (%.1f %%)",
		len(answers), skipped, refused, wrong, percent(wrong, len(answers)-skipped), missed, values, unseen, percent(unseen, values))
	if refused > 0 || missed > 0 || float64(wrong) > falseDifferences*float64(len(answers)) || float64(unseen) > missedChanges*float64(values) {
		t.Errorf("want none refused, none missed, at most %.0f %% with a false difference and %.0f %% not seen",
			100*falseDifferences, 100*missedChanges)
	}
}

func percent(n, of int) float64 { return 100 * float64(n) / float64(max(of, 1)) }

func readAnswers(t *testing.T, path string) []answer {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var r io.Reader = bytes.NewReader(text)
	if z, err := gzip.NewReader(bytes.NewReader(text)); err == nil {
		r = z
	}
	var out []answer
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, 64<<20)
	for lines.Scan() {
		var a answer
		if err := json.Unmarshal(lines.Bytes(), &a); err != nil {
			t.Fatalf("%s, line %d: %v", path, len(out)+1, err)
		}
		out = append(out, a)
	}
	return out
}

// comparison is a declared resource that was read as a template is.
type comparison struct {
	a       answer
	typ     *registry.Type
	schema  *resource.Schema
	desired value.Map
}

func newComparison(a answer) (*comparison, error) {
	typ, _ := registry.Lookup(a.Type)
	schema := schemaOf(typ)
	schema.Check = nil // what cannot be deployed can still be compared
	optional(schema.Params, a.Declared)
	unknown := &resource.Schema{Type: "Test::Unknown", Identity: resource.Assigned, Key: []string{"Id"},
		Ref: "Id", Outputs: []resource.Output{{Name: "Id"}}}
	src, err := json.Marshal(map[string]any{"Resources": map[string]any{
		"Unknown": map[string]any{"Type": unknown.Type}, "It": map[string]any{"Type": a.Type, "Properties": hide(a.Declared)}}})
	if err != nil {
		return nil, err
	}
	tpl, err := template.Parse("answer", src)
	if err != nil {
		return nil, err
	}
	g, err := tpl.Bind(template.Binding{Stack: "stack", Scope: resource.Scope{Partition: "aws", Account: "111111111111", Region: "us-east-1"},
		Schemas: func(name string) (*resource.Schema, bool) {
			if name == unknown.Type {
				return unknown, true
			}
			return schema, true
		}})
	if err != nil {
		return nil, err
	}
	desired, err := g.Resource("It").Resolve(func(string, string) (value.Value, bool) { return value.Value{}, false })
	return &comparison{a, typ, schema, desired}, err
}

// optional lets a declaration lack required properties: some recordings hold only the part that they are about.
func optional(fields []resource.Field, declared map[string]any) {
	for i := range fields {
		fields[i].Required = false
		if inner, ok := declared[fields[i].Name].(map[string]any); ok {
			optional(fields[i].Fields, inner)
		}
	}
}

// hide puts a reference to a resource that is not made yet where a value was not known.
func hide(v any) any {
	switch v := v.(type) {
	case string:
		if unresolved.MatchString(v) {
			return map[string]any{"Ref": "Unknown"}
		}
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = hide(v[i])
		}
		return out
	case map[string]any:
		out := map[string]any{}
		for k, e := range v {
			out[k] = hide(e)
		}
		return out
	}
	return v
}

// resolved returns the declared params. A param with an unknown part is taken from the response.
func (c *comparison) resolved() value.Map {
	declared := value.Map{}
	for name, v := range c.desired {
		if v.HasUnknown() {
			v = value.Of(c.a.Live[name])
		}
		if !v.IsNil() {
			declared[name] = v
		}
	}
	return declared
}

func newSealer(t *testing.T) value.Sealer {
	t.Helper()
	sealer, err := value.NewSealer(bytes.Repeat([]byte("k"), 32))
	if err != nil {
		t.Fatal(err)
	}
	return sealer
}

// differences compares a response with what was declared and written.
func (c *comparison) differences(t *testing.T, live map[string]any) []diff.Field {
	t.Helper()
	sealer := newSealer(t)
	o := c.observe(t, live)
	r := diff.Compare(diff.Input{Schema: c.schema, Desired: c.desired, Recorded: sealer.SealMap(c.desired), Observed: o, Sealer: sealer})
	return slices.DeleteFunc(r.Fields, func(f diff.Field) bool {
		return f.By == diff.ByCloud || f.Verdict == diff.Match || f.Verdict == diff.Unverified || f.Verdict == diff.Unknown
	})
}

// identifier is what the service calls the object.
func (c *comparison) identifier() string {
	parts := make([]string, len(c.schema.Key))
	for i, name := range c.schema.Key {
		if parts[i] = c.a.ID; len(parts) == 1 {
			break
		}
		for _, from := range []map[string]any{c.a.Live, c.a.Declared} {
			if text, ok := from[name].(string); ok && text != "" {
				parts[i] = text
			}
		}
		parts[i] = strings.ReplaceAll(parts[i], "|", "/")
	}
	return strings.Join(parts, "|")
}

// mutation is a response with one value changed.
type mutation struct {
	path []string
	live map[string]any
}

func (c *comparison) finds(t *testing.T, m mutation, before []diff.Field) bool {
	after := c.differences(t, m.live)
	return slices.ContainsFunc(after, func(f diff.Field) bool {
		return strings.HasPrefix(string(f.Path), m.path[0]) && (len(after) > len(before) || !slices.ContainsFunc(before, func(b diff.Field) bool {
			return b.Path == f.Path && value.Equal(b.Observed, f.Observed)
		}))
	})
}

// mutations changes each value that was declared and came back, one at a time.
func mutations(a answer) []mutation {
	var out []mutation
	for _, path := range leaves(a.Declared) {
		v := get(a.Declared, path)
		if text, ok := v.(string); ok && unresolved.MatchString(text) {
			continue
		}
		at := find(a.Live, a.Declared, path)
		if at == nil {
			continue
		}
		out = append(out, mutation{at, change(a.Live, at).(map[string]any)})
	}
	return out
}

// leaves are the paths of all scalars.
func leaves(v any) [][]string {
	var out [][]string
	below := func(step string, v any) {
		for _, path := range leaves(v) {
			out = append(out, append([]string{step}, path...))
		}
	}
	switch v := v.(type) {
	case map[string]any:
		for _, k := range slices.Sorted(maps.Keys(v)) {
			below(k, v[k])
		}
	case []any:
		for i := range v {
			below(strconv.Itoa(i), v[i])
		}
	case nil:
	default:
		out = [][]string{{}}
	}
	return out
}

func get(v any, path []string) any {
	for _, step := range path {
		switch in := v.(type) {
		case map[string]any:
			v = in[step]
		case []any:
			i, err := strconv.Atoi(step)
			if err != nil || i >= len(in) {
				return nil
			}
			v = in[i]
		default:
			return nil
		}
	}
	return v
}

// find looks for a declared value in a response: at its path, or in the item of a list that is most like the declared one, since lists
// come in another order.
func find(live, declared map[string]any, path []string) []string {
	v, best := text(get(declared, path)), -1
	var found []string
	for _, at := range leaves(live) {
		if generic(at) != generic(path) || text(get(live, at)) != v {
			continue
		}
		if n := alike(get(live, at[:len(at)-1]), get(declared, path[:len(path)-1])); n > best || n == best && slices.Equal(at, path) {
			best, found = n, at
		}
	}
	return found
}

// alike counts the members that two objects have in common.
func alike(a, b any) int {
	n := 0
	x, _ := a.(map[string]any)
	y, _ := b.(map[string]any)
	for k := range y {
		if text(x[k]) == text(y[k]) {
			n++
		}
	}
	return n
}

func generic(path []string) string {
	var out []string
	for _, step := range path {
		if _, err := strconv.Atoi(step); err != nil {
			out = append(out, step)
		}
	}
	return strings.Join(out, ".")
}

func text(v any) string {
	b, _ := json.Marshal(v)
	return strings.Trim(string(b), `"`)
}

// change returns v with another value at the path.
func change(v any, path []string) any {
	if len(path) == 0 {
		switch v := v.(type) {
		case bool:
			return !v
		case float64:
			return v + 1
		case string:
			switch _, err := strconv.Atoi(v); {
			case v == "true" || v == "false":
				return strconv.FormatBool(v == "false")
			case err == nil:
				return v + "1"
			}
			return v + "-changed"
		}
		return "changed"
	}
	switch in := v.(type) {
	case map[string]any:
		out := maps.Clone(in)
		out[path[0]] = change(in[path[0]], path[1:])
		return out
	case []any:
		out := slices.Clone(in)
		i, _ := strconv.Atoi(path[0])
		out[i] = change(in[i], path[1:])
		return out
	}
	return v
}

// withoutItems is a path without the items of lists: "Rules[0].State" and "Rules.0.State" are both Rules.State.
func withoutItems(path string) string {
	var b strings.Builder
	depth := 0
	for _, r := range path {
		switch {
		case r == '[':
			depth++
		case r == ']':
			depth--
		case depth == 0:
			b.WriteRune(r)
		}
	}
	return generic(strings.Split(b.String(), "."))
}

func overlaps(a, b string) bool {
	return a == b || strings.HasPrefix(a, b+".") || strings.HasPrefix(b, a+".")
}

package delta

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/value"
)

// outline writes one line for each node that differs, and counts the equal ones.
func outline(nodes []Node, indent string) (out []string) {
	equal := 0
	flush := func() {
		if equal > 0 {
			out, equal = append(out, fmt.Sprintf("%s= %d", indent, equal)), 0
		}
	}
	for _, n := range nodes {
		if n.Op == Same {
			equal++
			continue
		}
		if n.Item {
			flush()
		}
		line := indent + [...]string{Changed: "~", Added: "+", Gone: "-", Follows: "?"}[n.Op] + " " + n.Name
		if len(n.Kids) == 0 {
			line += " " + leaf(n)
		}
		out = append(append(out, line), outline(n.Kids, indent+"  ")...)
	}
	flush()
	return out
}

// betweenP compares two values of a property P.
func betweenP(old, new value.Value) []Node { return Earlier(nil).between(Node{Name: "P"}, old, new) }

func leaf(n Node) string {
	marked := func(list []Piece) (text string) {
		for _, p := range list {
			if p.Changed {
				p.Text = "<" + p.Text + ">"
			}
			text += p.Text
		}
		return text
	}
	old, _ := n.Old.Str()
	new, _ := n.New.Str()
	if was, is := Pieces(old, new); len(was) > 1 || len(is) > 1 {
		return marked(was) + " -> " + marked(is)
	}
	return n.Old.String() + " -> " + n.New.String()
}

func policyOf(statements ...any) map[string]any {
	return map[string]any{"Version": "2012-10-17", "Statement": statements}
}

func TestBetweenFindsTheDifferences(t *testing.T) {
	type m = map[string]any
	table := func(actions any) m {
		return m{"Sid": "table", "Effect": "Allow", "Action": actions, "Resource": "*"}
	}
	for why, c := range map[string]struct {
		old, new any
		want     []string
	}{
		"equal members are counted": {m{"A": 1, "B": 2, "C": 3}, m{"A": 1, "B": 2, "C": 4},
			[]string{"~ P", "  ~ C 3 -> 4", "  = 2"}},
		"added and removed members": {m{"A": "x", "B": "y"}, m{"B": "y", "C": []any{"z"}},
			[]string{"~ P", "  - A \"x\" -> -", "  + C", "    +  - -> \"z\"", "  = 1"}},
		"named items are matched by name": {
			[]any{m{"Name": "a", "V": 1}, m{"Name": "b", "V": 2}}, []any{m{"Name": "b", "V": 3}, m{"Name": "a", "V": 1}},
			[]string{"~ P", "  ~ b", "    ~ V 2 -> 3", "    = 1", "  = 1"}},
		"unnamed items keep their order": {[]any{"a", "b", "c"}, []any{"b", "c", "d"},
			[]string{"~ P", "  -  \"a\" -> -", "  = 2", "  +  - -> \"d\""}},
		"the order of actions is ignored": {policyOf(table([]any{"s3:Put", "s3:Get"})), policyOf(table([]any{"s3:Get", "s3:Put", "s3:List"})),
			[]string{"~ P", "  ~ Statement", "    ~ ", "      ~ Action", "        = 1", "        +  - -> \"s3:List\"", "        = 1",
				"      = 3", "  = 1"}},
		"a single statement equals a list of one": {m{"Statement": table("s3:Get")}, policyOf(table([]any{"s3:Get"})),
			[]string{"~ P", "  + Version - -> \"2012-10-17\"", "  = 1"}},
		"JSON text is compared by member": {`{"a":1,"b":[1,2]}`, "{ \"b\": [1, 3],\n \"a\": 1 }",
			[]string{"~ P", "  ~ b", "    = 1", "    -  2 -> -", "    +  - -> 3", "  = 1"}},
		"the changed part of a long text is marked": {"arn:aws:iam::123456789012:role/orders", "arn:aws:iam::123456789012:role/shared-lambda",
			[]string{"~ P arn:aws:iam::123456789012:role/<orders> -> arn:aws:iam::123456789012:role/<shared-lambda>"}},
		"texts with nothing in common are shown whole": {"go1.x", "provided.al2023", []string{"~ P \"go1.x\" -> \"provided.al2023\""}},
		"an object in the place of a text":             {"x", m{"A": 1}, []string{"- P \"x\" -> -", "+ P", "  + A - -> 1"}},
		"an unknown value names its source": {m{"Role": "old"}, m{"Role": value.Wait("Role.Arn")},
			[]string{"~ P", "  ~ Role \"old\" -> (known after Role.Arn)"}},
		"a new value": {nil, m{"A": value.Wait("X.Arn"), "B": 1},
			[]string{"+ P", "  + A - -> (known after X.Arn)", "  + B - -> 1"}},
		"a number and its text are the same": {m{"A": "10", "B": true}, m{"A": 10, "B": "true"}, []string{"= 1"}},
		"a sensitive value is hidden": {m{"A": value.Of("hunter2").AsSensitive()}, m{"A": value.Of("hunter3").AsSensitive()},
			[]string{"~ P", "  ~ A (sensitive) -> (sensitive)"}},
		"a sensitive object's members are hidden": {value.Of(m{"K": "a"}).AsSensitive(), value.Of(m{"K": "b"}).AsSensitive(),
			[]string{"~ P (sensitive) -> (sensitive)"}},
		"a sensitive name is not used as a label": {
			[]any{m{"Name": value.Of("a").AsSensitive(), "V": 1}}, []any{m{"Name": value.Of("a").AsSensitive(), "V": 2}},
			[]string{"~ P", "  ~ ", "    ~ V 1 -> 2", "    = 1"}},
		"a text that only looks like JSON": {"{{name}} a", "{{name}} b", []string{"~ P {{name}} <a> -> {{name}} <b>"}},
	} {
		t.Run(why, func(t *testing.T) {
			if d := cmp.Diff(c.want, outline(betweenP(value.Of(c.old), value.Of(c.new)), "")); d != "" {
				t.Error(d)
			}
		})
	}
}

func anyValue(depth int) *rapid.Generator[value.Value] {
	leaf := rapid.Custom(func(t *rapid.T) value.Value {
		return value.Of(rapid.SampledFrom([]string{"a", "b", "c d", "e"}).Draw(t, "text"))
	})
	if depth == 0 {
		return leaf
	}
	return rapid.OneOf(leaf,
		rapid.Custom(func(t *rapid.T) value.Value {
			return value.ListOf(rapid.SliceOfN(anyValue(depth-1), 1, 4).Draw(t, "list")...)
		}),
		rapid.Custom(func(t *rapid.T) value.Value {
			return value.OfMap(rapid.MapOfN(rapid.SampledFrom([]string{"A", "B", "Name", "D"}), anyValue(depth-1), 1, 3).Draw(t, "map"))
		}))
}

// sideOf rebuilds one side from the nodes.
func sideOf(n Node, other Op) (value.Value, bool) {
	if n.Op == other {
		return value.Value{}, false
	}
	if len(n.Kids) == 0 {
		if other == Added {
			return n.Old, true
		}
		return n.New, true
	}
	var list []value.Value
	m := value.Map{}
	for _, k := range n.Kids {
		v, ok := sideOf(k, other)
		switch {
		case !ok:
		case k.Item:
			list = append(list, v)
		default:
			m[k.Name] = v
		}
	}
	if n.Kids[0].Item {
		return value.ListOf(list...), true
	}
	return value.OfMap(m), true
}

// Both sides can be rebuilt from the delta, except for the order of named items.
func TestBothSidesCanBeRebuilt(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		old, new := anyValue(3).Draw(t, "old"), anyValue(3).Draw(t, "new")
		for _, side := range []struct {
			other Op
			want  value.Value
		}{{Added, old}, {Gone, new}} {
			var got value.Value
			for _, n := range Earlier(nil).Between(old, new) {
				if v, ok := sideOf(n, side.other); ok {
					got = v
				}
			}
			if a, b := sorted(got), sorted(side.want); a != b {
				t.Fatalf("got %s, want %s", a, b)
			}
		}
	})
}

func sortedStrings(s []string) []string { slices.Sort(s); return s }

// sorted formats a value with sorted lists, and unwraps lists of one.
func sorted(v value.Value) string {
	if items := v.Items(); len(items) == 1 {
		return sorted(items[0])
	} else if items != nil {
		var parts []string
		for _, e := range items {
			parts = append(parts, sorted(e))
		}
		return "[" + strings.Join(sortedStrings(parts), ",") + "]"
	}
	if m := v.Fields(); m != nil {
		var parts []string
		for _, k := range m.Keys() {
			parts = append(parts, k+":"+sorted(m[k]))
		}
		return "{" + strings.Join(parts, ",") + "}"
	}
	return v.String()
}

func TestLargeUnrelatedDocumentsShowEveryItem(t *testing.T) {
	a, b := make([]string, 20_000), make([]string, 20_000)
	for i := range a {
		a[i], b[i] = fmt.Sprint("a", i), fmt.Sprint("b", i)
	}
	rows := outline(betweenP(value.Of(a), value.Of(b)), "")
	if len(rows) != 40_001 {
		t.Errorf("%d rows", len(rows))
	}
}

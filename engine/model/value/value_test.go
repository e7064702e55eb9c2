package value

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
)

func marshal(t interface{ Fatal(...any) }, v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func keyed(t interface{ Fatal(...any) }, key string) Sealer {
	s, err := NewSealer([]byte(strings.Repeat(key, 32)))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// alike also equates Unknowns that wait for the same resources.
func alike(a, b Value) bool {
	if a.Kind() != b.Kind() || a.Sensitive() != b.Sensitive() {
		return false
	}
	switch a.Kind() {
	case Unknown:
		return slices.Equal(a.Waits(), b.Waits())
	case List:
		return slices.EqualFunc(a.Items(), b.Items(), alike)
	case Object:
		return slices.Equal(a.Fields().Keys(), b.Fields().Keys()) &&
			!slices.ContainsFunc(a.Fields().Keys(), func(k string) bool { return !alike(a.Get(k), b.Get(k)) })
	}
	return a.Reveal() == b.Reveal()
}

func TestEqualIsReflexiveAndSymmetric(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		a, b := anyValues().Draw(t, "a"), anyValues().Draw(t, "b")
		if Equal(a, a) == a.HasUnknown() {
			t.Fatalf("%v equals itself: %v; an unknown equals nothing, everything else itself", a, Equal(a, a))
		}
		if Equal(a, b) != Equal(b, a) {
			t.Fatalf("%v and %v are equal in one order only", a, b)
		}
		if !a.HasUnknown() && !Equal(a, a.AsSensitive()) {
			t.Fatalf("%v does not equal itself marked sensitive", a)
		}
	})
}

func TestWalkVisitsEverythingOnceInOrder(t *testing.T) {
	v := OfMap(Map{"b": ListOf(Of(1), Wait("R.Arn")), "a": Of("x").AsSensitive(), "c d": OfMap(Map{"e": Of(nil)}).AsSensitive()})
	var got []string
	v.Walk("P", func(p Path, e Value) bool { got = append(got, string(p)+" "+e.Kind().String()); return true })
	want := []string{"P object", "P.a string", "P.b list", "P.b[0] number", "P.b[1] unknown", `P["c d"] object`, `P["c d"].e null`}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	got = nil
	v.Walk("", func(p Path, _ Value) bool { got = append(got, string(p)); return p == "" })
	if d := cmp.Diff([]string{"", "a", "b", `["c d"]`}, got); d != "" {
		t.Errorf("returning false must skip the children (-want +got):\n%s", d)
	}
}

func TestContainersReportUnknownAndSensitiveParts(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		v := anyValues().Draw(t, "value")
		var unknown, sensitive bool
		waits := map[string]bool{}
		v.Walk("", func(_ Path, e Value) bool {
			unknown, sensitive = unknown || e.Kind() == Unknown, sensitive || e.Sensitive()
			if e.Kind() == Unknown {
				for _, w := range e.Waits() {
					waits[w] = true
				}
			}
			return true
		})
		if v.HasUnknown() != unknown || v.HasSensitive() != sensitive || v.HasHash() {
			t.Fatalf("unknown %v, sensitive %v, hash %v of %v", v.HasUnknown(), v.HasSensitive(), v.HasHash(), v)
		}
		if got := v.Waits(); len(got) != len(waits) || !slices.IsSorted(got) {
			t.Fatalf("waits for %q, want %v sorted", got, waits)
		}
		if !slices.Equal(v.Waits(), v.AsSensitive().Waits()) || v.HasUnknown() != v.AsSensitive().HasUnknown() {
			t.Fatalf("marked sensitive, %v waits for %q", v, v.AsSensitive().Waits())
		}
		v.AsSensitive().Walk("", func(p Path, e Value) bool {
			if !e.Sensitive() {
				t.Fatalf("%s is not sensitive though the whole is", p)
			}
			return true
		})
	})
}

func TestAnAbsentValueCannotBeSensitive(t *testing.T) {
	if v := (Value{}).AsSensitive(); v.Sensitive() || v.IsSet() || keyed(t, "k").Seal(v).IsSet() {
		t.Errorf("absent became %v", v)
	}
}

func TestMapsAreCopiedOnChange(t *testing.T) {
	m := Map{"a": Of(1), "b": Of(2)}
	if d := cmp.Diff(Map{"a": Of(3), "b": Of(2)}, m.With("a", Of(3))); d != "" {
		t.Errorf("with (-want +got):\n%s", d)
	}
	if d := cmp.Diff(Map{"b": Of(2)}, m.With("a", Value{})); d != "" {
		t.Errorf("with absent (-want +got):\n%s", d)
	}
	if d := cmp.Diff(Map{"b": Of(2)}, m.Without("a", "x")); d != "" {
		t.Errorf("without (-want +got):\n%s", d)
	}
	if d := cmp.Diff(Map{"a": Of(1), "b": Of(2)}, m); d != "" {
		t.Errorf("the first map changed (-want +got):\n%s", d)
	}
	if m.Text("a") != "1" || m.Text("x") != "" || (Map{"s": Of("x").AsSensitive()}).Text("s") != "" {
		t.Error("Text must return only plain values that are set")
	}
}

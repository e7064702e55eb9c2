package diff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func sealer(t testing.TB) value.Sealer {
	t.Helper()
	s, err := value.NewSealer([]byte("0123456789abcdef0123456789abcdef"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// obj reads a JSON object; {"$unknown": […]} is an unknown and "secret:x" a sensitive string x.
func obj(t testing.TB, text string) value.Map {
	t.Helper()
	if text == "" {
		return nil
	}
	var v value.Value
	if err := v.UnmarshalJSON([]byte(text)); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return reveal(v).Fields()
}

func reveal(v value.Value) value.Value {
	switch v.Kind() {
	case value.String:
		if s, ok := strings.CutPrefix(v.Reveal(), "secret:"); ok {
			return value.Of(s).AsSensitive()
		}
	case value.List:
		l := make([]value.Value, len(v.Items()))
		for i, e := range v.Items() {
			l[i] = reveal(e)
		}
		return value.ListOf(l...)
	case value.Object:
		m := value.Map{}
		for k, e := range v.Fields() {
			m[k] = reveal(e)
		}
		return value.OfMap(m)
	}
	return v
}

// formatField writes a Field on one line: path verdict [by cloud] [folded] [immutable] (reason).
func formatField(f Field) string {
	s := fmt.Sprintf("%s %s", f.Path, f.Verdict)
	if f.By == ByCloud {
		s += " by cloud"
	}
	if f.Folded {
		s += " folded"
	}
	if f.Immutable {
		s += " immutable"
	}
	switch {
	case f.Code == "":
	case f.Reason == f.Code.With().String(), f.Code == words.FieldChanged:
		s += " (" + strings.TrimPrefix(string(f.Code), "field.") + ")"
	default: // its arguments matter
		s += " (" + f.Reason + ")"
	}
	return s
}

// because is what formatField gives for a reason with arguments.
func because(field string, reason words.Message) string { return field + " (" + reason.String() + ")" }

type compareCase struct {
	schema                               *resource.Schema
	desired, recorded, sending, observed string
	gaps                                 map[value.Path]resource.Gap
	noKey                                bool
	want                                 []string
}

func check(t *testing.T, cases map[string]compareCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := sealer(t)
			in := Input{Schema: c.schema, Desired: obj(t, c.desired), Recorded: s.SealMap(obj(t, c.recorded)),
				Sending: s.SealMap(obj(t, c.sending)), Sealer: s,
				Observed: &resource.Observation{Params: obj(t, c.observed), Gaps: c.gaps}}
			if c.noKey {
				in.Sealer = value.Sealer{}
			}
			var got []string
			for _, f := range Compare(in).Fields {
				got = append(got, formatField(f))
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("-want +got\n%s", d)
			}
		})
	}
}

package record

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// encode checks that Append matches json.Marshal.
func encode(t rapid.TB, r Record) string {
	t.Helper()
	want, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	const before = `{"before":1}`
	for _, room := range []int{0, 1, len(want) / 2, len(want) - 3, len(want), 2 * len(want)} {
		got, err := r.Append(append(make([]byte, 0, len(before)+max(0, room)), before...))
		if got = bytes.TrimPrefix(got, []byte(before)); err != nil || string(got) != string(want) {
			t.Fatalf("Append with room for %d gives\n%s, %v; want\n%s", room, got, err, want)
		}
	}
	return string(want)
}

func TestAppendMatchesJSONMarshal(t *testing.T) {
	empty := Record{Intent: &Intent{Preflight: Preflight{Identity: &resource.Identity{}}}, InFlight: &InFlight{}, Former: []Intent{{}, {}},
		DependsOn: []Ref{{}}, Output: value.Map{"": value.Value{}}}
	nothing := Record{Key: resource.Key{}, Output: value.Map{}, Params: value.Map{}, Former: []Intent{}, DependsOn: []Ref{},
		Intent: &Intent{Params: value.Map{}, Attempts: []Attempt{}, Preflight: Preflight{Existing: []string{}}}}
	elsewhere := Record{UpdatedAt: time.Date(2031, 2, 3, 4, 5, 6, 7, time.FixedZone("", 3600)),
		Identity: resource.Identity{CreatedAt: time.Unix(9, 0)}}
	for _, r := range []Record{filled(t), {}, empty, nothing, elsewhere} {
		encode(t, r)
	}
	if _, err := (&Record{UpdatedAt: time.Date(10000, 1, 1, 0, 0, 0, 0, time.UTC)}).Append(nil); err == nil {
		t.Error("a year that JSON cannot represent was accepted")
	}
}

func TestStepAppendMatchesJSONMarshal(t *testing.T) {
	var full Step
	fill(t, reflect.ValueOf(&full).Elem(), "Step")
	for _, s := range []Step{full, {}} {
		want, err := json.Marshal(s)
		got, gotErr := s.Append(make([]byte, 0, 4096))
		if err != nil || gotErr != nil || string(got) != string(want) {
			t.Errorf("Append gives\n%s, %v; want\n%s, %v", got, gotErr, want, err)
		}
	}
}

// Encoding a time needs extra room briefly, so any buffer capacity must work.
func TestAppendWorksWithAnyCapacity(t *testing.T) {
	r := Record{ID: "A", UpdatedAt: time.Date(2031, 2, 3, 4, 5, 6, 40_000_000, time.UTC)}
	want := encode(t, r)
	for room := range len(want) + 20 {
		if got, err := r.Append(make([]byte, 0, room)); err != nil || string(got) != want {
			t.Errorf("in room for %d, Append gives\n%s, %v; want\n%s", room, got, err, want)
		}
	}
}

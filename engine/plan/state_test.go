package plan

import (
	"testing"
	"time"

	"reclaim/engine/model/record"
)

// Setting the clock back does not extend a window.
func TestFutureTimesAreClampedToNow(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	s := State{Records: []record.Record{{TouchedAt: now.Add(time.Hour), InFlight: &record.InFlight{SentAt: now.Add(time.Hour)}},
		{TouchedAt: now.Add(-time.Hour)}}}
	s.ClampTimes(now)
	if r := s.Records; !r[0].TouchedAt.Equal(now) || !r[0].InFlight.SentAt.Equal(now) || !r[1].TouchedAt.Equal(now.Add(-time.Hour)) {
		t.Errorf("got %v, %v and %v", r[0].TouchedAt, r[0].InFlight.SentAt, r[1].TouchedAt)
	}
}

func TestTheIndexFindsTheCurrentAndHighestGeneration(t *testing.T) {
	s := State{Records: []record.Record{
		{ID: "A", Gen: 1, Status: record.Retired}, {ID: "A", Gen: 2, Status: record.Created}, {ID: "A", Gen: 3, Status: record.Creating},
		{ID: "B", Gen: 3, Status: record.Retired}, {ID: "B", Gen: 4, Status: record.Retired},
	}, Tombs: []record.Tombstone{{ID: "B", Gen: 6}, {ID: "C", Gen: 2}}}
	ix := s.Index()
	if c := ix.Current("A"); c == nil || c.Gen != 3 || ix.Last("A") != 3 {
		t.Errorf("A: %+v, last %d", c, ix.Last("A"))
	}
	if c := ix.Current("B"); c == nil || c.Gen != 4 || ix.Last("B") != 6 { // S23: its replacement was given up
		t.Errorf("B: %+v, last %d", c, ix.Last("B"))
	}
	for id, want := range map[string]int{"C": 2, "D": 0} {
		if ix.Current(id) != nil || ix.Last(id) != want {
			t.Errorf("%s: %+v, last %d; want none, %d", id, ix.Current(id), ix.Last(id), want)
		}
	}
}

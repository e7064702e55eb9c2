package state

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// Setting the clock back does not extend a window.
func TestFutureTimesAreClampedToNow(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	r := []record.Record{{TouchedAt: now.Add(time.Hour), InFlight: &record.InFlight{SentAt: now.Add(time.Hour)}},
		{TouchedAt: now.Add(-time.Hour)}}
	clampTimes(r, nil, now)
	if !r[0].TouchedAt.Equal(now) || !r[0].InFlight.SentAt.Equal(now) || !r[1].TouchedAt.Equal(now.Add(-time.Hour)) {
		t.Errorf("got %v, %v and %v", r[0].TouchedAt, r[0].InFlight.SentAt, r[1].TouchedAt)
	}
}

func TestAStackFindsTheCurrentAndHighestGeneration(t *testing.T) {
	s := New([]record.Record{
		{ID: "A", Gen: 1, Status: record.Retired}, {ID: "A", Gen: 2, Status: record.Created}, {ID: "A", Gen: 3, Status: record.Creating},
		{ID: "B", Gen: 3, Status: record.Retired}, {ID: "B", Gen: 4, Status: record.Retired},
	}, []record.Tombstone{{ID: "B", Gen: 6}, {ID: "C", Gen: 2}})
	if c := s.Current("A"); c == nil || c.Gen != 3 || s.LastGen("A") != 3 {
		t.Errorf("A: %+v, last %d", c, s.LastGen("A"))
	}
	if c := s.Current("B"); c == nil || c.Gen != 4 || s.LastGen("B") != 6 { // S23: its replacement was given up
		t.Errorf("B: %+v, last %d", c, s.LastGen("B"))
	}
	for id, want := range map[string]int{"C": 2, "D": 0} {
		if s.Current(id) != nil || s.LastGen(id) != want {
			t.Errorf("%s: %+v, last %d; want none, %d", id, s.Current(id), s.LastGen(id), want)
		}
	}
}

func TestReplacedHasEveryLeavingGenerationButTheCurrent(t *testing.T) {
	s := New([]record.Record{
		{ID: "A", Gen: 1, Status: record.Retired},
		{ID: "A", Gen: 2, Status: record.Deleting},
		{ID: "A", Gen: 3, Status: record.Deleting, RolledBack: true},
	}, nil)
	got := lists.Map(s.Replaced("A"), func(r record.Record) int { return r.Gen })
	if !slices.Equal(got, []int{3, 1}) {
		t.Errorf("generations %v, want 3 and 1", got)
	}
}

func TestUsersFollowCommits(t *testing.T) {
	old, next := record.Ref{ID: "Table", Gen: 1}, record.Ref{ID: "Table", Gen: 2}
	s := New([]record.Record{{ID: "Handler", Gen: 1, DependsOn: []record.Ref{old}}, {ID: "Table", Gen: 1}, {ID: "Table", Gen: 2}}, nil)
	before := s.Snapshot()
	handler := s.Current("Handler")
	handler.DependsOn[0] = next
	if len(s.Dependents(old)) != 1 {
		t.Error("a change of a copy reached the stack before its commit")
	}
	s.Put(handler)
	if len(s.Dependents(old)) != 0 || len(s.Dependents(next)) != 1 || len(before.Dependents(old)) != 1 {
		t.Errorf("users of old %v, of next %v, in the snapshot %v", s.Dependents(old), s.Dependents(next), before.Dependents(old))
	}
	s.Drop(next)
	if len(s.Dependents(old)) != 1 {
		t.Error("a reference to a dropped generation may mean the old one")
	}
}

func TestAnObjectIsNotNamedByItsAccount(t *testing.T) {
	rule := &record.Record{Physical: "sgr-1", Output: value.Map{"SourceSecurityGroupOwnerId": value.Of("123456789012")}}
	rule.Stack.Scope.Account = "123456789012"
	if Mentions(value.Of("arn:aws:iam::123456789012:role/worker"), rule) || !Mentions(value.Of("sgr-1"), rule) {
		t.Error("a rule must be named by its ID, and by nothing that every ARN has")
	}
}

func TestANumberAloneNamesNoVersion(t *testing.T) {
	const arn = "arn:aws:lambda:eu-west-1:123456789012:function:fn:1"
	version := &record.Record{Physical: arn, Output: value.Map{"Version": value.Of("1")}}
	for _, c := range []struct {
		user, of, number string
		want             bool
	}{
		{"alias", "fn", "1", true},
		{"permission", arn, "", true},
		{"shifted", "fn", "2", false},
		{"group", "lt-1", "1", false},
		{"fn", "fn", "1", false},
	} {
		user := &record.Record{Physical: c.user, Params: value.Map{"Of": value.Of(c.of), "Number": value.Of(c.number)}}
		if got := usesObject(user, version); got != c.want {
			t.Errorf("%s uses the version: got %v, want %v", c.user, got, c.want)
		}
	}
}

package recovery

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestGatherReadsAtTheKey(t *testing.T) {
	r, rec := newRig(t, "Named taggable", candidate(classes["Named taggable"], "X1", ourTags, ourNonce))
	f := judged(t, r, rec)
	if f.Row != "2" || len(r.finds) != 0 {
		t.Errorf("row %s, searches %v", f.Row, r.finds)
	}
	want := []record.Look{{Call: "GetThing", At: hourLater, Result: words.CheckPresent.With("orders").String()}}
	if d := cmp.Diff(want, f.Looks); d != "" {
		t.Errorf("looks: %s", d)
	}
}

// A chosen name can be read, so its absence needs no decision.
func TestAbsentByName(t *testing.T) {
	r, rec := newRig(t, "Upsert taggable")
	if f := judged(t, r, rec); f.Row != "12" || !f.Auto || f.Default != action.Retry {
		t.Errorf("row %s, default %s", f.Row, f.Default)
	}
}

// After a lost answer, tags find the object. A name alone would not.
func TestAssignedIsFoundByNonce(t *testing.T) {
	s := classes["Assigned taggable"]
	r, rec := newRig(t, "Assigned taggable", candidate(s, "a1b2c3", ourTags, ourNonce), candidate(s, "d4e5f6"))
	f := judged(t, r, rec)
	if f.Row != "2" || len(f.Candidates) != 1 || f.Candidates[0].Physical != "a1b2c3" || len(f.SameName) != 1 {
		t.Errorf("row %s, candidates %+v, namesakes %+v", f.Row, f.Candidates, f.SameName)
	}
	if _, retry := f.Option(action.Retry, ""); retry {
		t.Error("a second create is offered")
	}
}

// S15, S18: the nonces of earlier intents and tombstones are searched too.
func TestEveryNonceIsSearched(t *testing.T) {
	r, rec := newRig(t, "Assigned taggable")
	rec.Former = []record.Intent{{Nonce: "former"}}
	r.view.tombstones = []record.Tombstone{{ID: "Orders", Type: rec.Type, Nonces: []string{"buried", "former"}},
		{ID: "Else", Type: rec.Type, Nonces: []string{"not mine"}}}
	f := judged(t, r, rec)
	var nonces []string
	for _, q := range r.finds {
		nonces = append(nonces, q.Nonce)
	}
	if d := cmp.Diff([]string{nonce, "former", "buried"}, nonces); d != "" {
		t.Error(d)
	}
	if q := r.finds[0]; q.Stack != stack.String() || q.Resource != "Orders" || !value.Equal(value.OfMap(q.Like), value.OfMap(params())) {
		t.Errorf("first query %+v", q)
	}
	if len(f.Looks) != len(nonces) {
		t.Fatalf("want one entry for each search, got %v", f.Looks)
	}
	for i, asked := range []string{"5f0e…a1, tags, settings", "former", "buried"} {
		if l := f.Looks[i]; l.Call != "search" || !strings.HasPrefix(l.Result, "nothing") || !strings.HasSuffix(l.Result, asked) {
			t.Errorf("search %d is reported as %+v, want no result for %s", i, l, asked)
		}
	}
}

// A denied read does not prove absence.
func TestDeniedRead(t *testing.T) {
	for class := range classes {
		r, rec := newRig(t, class)
		r.err = &resource.Error{Kind: resource.AccessDenied, Op: "GetThing"}
		f := judged(t, r, rec)
		if f.Row != "0" || f.Auto || len(f.Looks) == 0 || f.Looks[0].Result != "access denied" {
			t.Errorf("%s: row %s, looks %v", class, f.Row, f.Looks)
		}
	}
}

// S2
func TestAbsenceInAnotherScopeProvesNothing(t *testing.T) {
	elsewhere := resource.Scope{Partition: "aws", Account: "123456789012", Region: "us-east-1"}
	calls := 0
	for name, verify := range map[string]func() (resource.Scope, error){
		"from the start": func() (resource.Scope, error) { return elsewhere, nil },
		"since the refresh": func() (resource.Scope, error) {
			calls++
			return map[bool]resource.Scope{true: scope, false: elsewhere}[calls == 1], nil
		},
		"unknown": func() (resource.Scope, error) { return resource.Scope{}, &resource.Error{Kind: resource.Expired} },
	} {
		t.Run(name, func(t *testing.T) {
			r, rec := newRig(t, "Named taggable")
			r.verify = verify
			if f := judged(t, r, rec); f.Row != "0" {
				t.Errorf("row %s: absence counted", f.Row)
			}
		})
	}
}

func TestAnotherMachine(t *testing.T) {
	s := *classes["Named untaggable"]
	s.Local, s.Key = true, []string{"Machine", "Name"}
	rec := evidence(t, &s).Record
	rec.Intent.Key = resource.Key{"Machine": "machine-2", "Name": "orders"}
	r := &rig{schema: &s, verify: func() (resource.Scope, error) { return resource.Scope{}, errors.New("a local type needs no cloud") }}
	if f := judged(t, r, rec); f.Row != "0" || len(r.reads) != 0 {
		t.Errorf("row %s, reads %v", f.Row, r.reads)
	}
	rec.Intent.Key["Machine"] = "machine-1"
	if f := judged(t, r, rec); f.Row != "12" {
		t.Errorf("on its own machine: row %s", f.Row)
	}
}

// Another record's object is never taken.
func TestClaimedByAnother(t *testing.T) {
	s := classes["Named taggable"]
	r, rec := newRig(t, "Named taggable", candidate(s, "X1"))
	r.view.records = append(r.view.records,
		record.Record{Stack: record.StackID{Name: "y", Scope: scope}, ID: "Theirs", Gen: 1, Status: record.Created,
			Claim: s.Claim(scope, resource.Key{"Name": "orders"})})
	if f := judged(t, r, rec); f.Row != "a" {
		t.Errorf("row %s", f.Row)
	}
	r.view.records[1].Stack, r.view.records[1].ID = stack, "Orders" // a record does not conflict with itself
	if f := judged(t, r, rec); f.Row != "7" {
		t.Errorf("claimed by itself: row %s", f.Row)
	}
}

// S13
func TestIdenticalCreatesMatchOneObject(t *testing.T) {
	r, _ := newRig(t, "Assigned untaggable", candidate(classes["Assigned untaggable"], "X1"))
	r.view.records[0].Intent.Params = params().With("Parent", value.Of("api-1"))
	duplicate := r.view.records[0]
	rec := r.view.records[0]
	r.there[0].Params = rec.Intent.Params
	duplicate.ID = "Twin"
	r.view.records = append(r.view.records, duplicate)
	if f := judged(t, r, rec); f.Row != "6" {
		t.Errorf("row %s", f.Row)
	}
	i := *duplicate.Intent
	i.Params = i.Params.With("Parent", value.Of("api-2"))
	r.view.records[1].Intent = &i
	if f := judged(t, r, rec); f.Row != "5" {
		t.Errorf("under another parent: row %s", f.Row)
	}
}

func TestRetiredGenerationIsKnown(t *testing.T) {
	r, rec := newRig(t, "Named taggable", candidate(classes["Named taggable"], "X1", ourTags))
	r.view.records = append(r.view.records, record.Record{Stack: stack, ID: "Orders", Gen: 1, Status: record.Deleting,
		Identity: resource.Identity{UniqueID: "X1"}, TouchedAt: hourLater})
	if f := judged(t, r, rec); f.Row != "d" || !f.Auto {
		t.Errorf("row %s", f.Row)
	}
}

// S34: an answer saved after the lock was lost locates the object. Its tags prove ownership.
func TestStrayAcknowledgement(t *testing.T) {
	s := classes["Assigned taggable"]
	r, rec := newRig(t, "Assigned taggable", candidate(s, "X7", ourTags, ourNonce))
	r.view.evidence = []record.Evidence{{ID: "Orders", Gen: 2, Key: resource.Key{"Id": "X7"}, Identity: resource.Identity{UniqueID: "X7"},
		RunID: "e-1", Source: "stale holder"}}
	find := r.gatherer(t)
	cloud := find.Cloud.(fakeCloud)
	orphanFinder := cloud.provider.(fakeFinder)
	orphanFinder.find = func(resource.Query) ([]resource.Candidate, error) { return nil, nil } // the index lags
	find.Cloud = fakeCloud{provider: orphanFinder}
	e, err := find.Gather(t.Context(), rec, true)
	if err != nil {
		t.Fatal(err)
	}
	f := Judge(e)
	if f.Row != "2" || !slices.ContainsFunc(f.Lines, func(l Line) bool { return l.Source == "stale holder" && l.Side == For }) {
		t.Errorf("row %s, lines %+v", f.Row, f.Lines)
	}
}

// S15
func TestEnteredIDIsJudged(t *testing.T) {
	s := classes["Assigned taggable"]
	r, rec := newRig(t, "Assigned taggable", candidate(s, "X1"), candidate(s, "X2", otherStore))
	for id, want := range map[string]string{"X1": "7", "X2": "b", "X3": "14"} {
		e, err := r.gatherer(t).Enter(t.Context(), rec, id)
		if err != nil {
			t.Fatal(err)
		}
		if f := Judge(e); f.Row != want {
			t.Errorf("%s: row %s, want %s", id, f.Row, want)
		}
	}
	if _, err := r.gatherer(t).Enter(t.Context(), rec, "a|b"); err == nil {
		t.Error("an invalid ID was accepted")
	}
}

// S37: without a check, the cloud is not called.
func TestWithoutARead(t *testing.T) {
	r, rec := newRig(t, "Named taggable", candidate(classes["Named taggable"], "X1", ourNonce))
	r.verify = func() (resource.Scope, error) { t.Error("the cloud was asked"); return scope, nil }
	e, err := r.gatherer(t).Gather(t.Context(), rec, false)
	if err != nil {
		t.Fatal(err)
	}
	if f := Judge(e); f.Row != "0" || len(r.reads) != 0 || f.Class != resource.Named {
		t.Errorf("row %s, reads %v, class %q", f.Row, r.reads, f.Class)
	}
	g := r.gatherer(t)
	g.Cloud = nil
	if e, err = g.Gather(t.Context(), rec, true); err != nil || Judge(e).Row != "0" {
		t.Errorf("without a cloud: %v", err)
	}
}

// The journal gives the order, not the clock.
func TestSurveyInJournalOrder(t *testing.T) {
	r, rec := newRig(t, "Upsert taggable")
	second, done, acked := rec, rec, rec
	second.ID, second.Seq = "Second", 90
	done.ID, done.Status = "Done", record.Created
	acked.ID, acked.Status, acked.Seq = "Acked", record.Acknowledged, 200
	r.view.records = []record.Record{rec, second, done, acked}
	r.view.steps = []record.Step{{Seq: 12, ID: "Second", Gen: 2, Name: record.StepCreating("Second", 2)}}
	list, err := r.gatherer(t).Survey(t.Context(), stack, true)
	if err != nil {
		t.Fatal(err)
	}
	var ids []string
	for _, f := range list {
		ids = append(ids, f.ID)
	}
	if d := cmp.Diff([]string{"Second", "Orders", "Acked"}, ids); d != "" {
		t.Error(d)
	}
	if m := list[0].Timeline[0]; m.Seq != 12 {
		t.Errorf("want the intent's journal number, got %+v", m)
	}
}

func TestStoreThatCannotBeRead(t *testing.T) {
	r, rec := newRig(t, "Named taggable")
	r.store = record.ErrLocked
	if _, err := r.gatherer(t).Gather(t.Context(), rec, true); !errors.Is(err, record.ErrLocked) {
		t.Errorf("gather: %v", err)
	}
	if _, err := r.gatherer(t).Survey(t.Context(), stack, true); !errors.Is(err, record.ErrLocked) {
		t.Errorf("survey: %v", err)
	}
}

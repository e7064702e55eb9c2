package recovery

import (
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// S4
func TestAncestorsTagsWithTheRecordedIDAreOurs(t *testing.T) {
	e := evidence(t, classes["Named taggable"], one(ourTags, tags(resource.TagStore, "store-0")), recordedID)
	if f := Judge(e); f.Row != "4" {
		t.Errorf("row %s: %s", f.Row, f.Summary)
	}
}

func TestUnknownType(t *testing.T) {
	e := evidence(t, classes["Named taggable"], one(ourNonce))
	e.Schema = nil
	if f := Judge(e); f.Row != "0" || f.Auto {
		t.Errorf("row %s", f.Row)
	}
}

// Any field of a record may be empty in any status.
func TestEmptyRecord(t *testing.T) {
	for class, s := range classes {
		for _, status := range []record.Status{"", record.Creating, record.Adopting, record.Acknowledged} {
			f := Judge(Evidence{Schema: s, Record: record.Record{Status: status}, Looked: true, Candidates: []resource.Candidate{{}}})
			if f.Row == "" || f.Auto && f.Row != "1" {
				t.Errorf("%s %q: row %s auto %v", class, status, f.Row, f.Auto)
			}
		}
	}
}

func TestObjectsOfTheSameNameAreListed(t *testing.T) {
	f := Judge(evidence(t, classes["Assigned taggable"], one(), two(ourNonce)))
	if len(f.Candidates) != 1 || f.Candidates[0].Physical != "X2" || len(f.SameName) != 1 || f.SameName[0].Physical != "X1" {
		t.Errorf("candidates %+v, namesakes %+v", f.Candidates, f.SameName)
	}
}

// Among objects with the same nonce, the newer ones are copies.
func TestTheOldestCandidateComesFirst(t *testing.T) {
	late := func(c *resource.Candidate) { c.CreatedAt = c.CreatedAt.Add(time.Minute) }
	f := Judge(evidence(t, classes["Assigned taggable"], one(ourTags, ourNonce, late), two(ourTags, ourNonce)))
	if len(f.Candidates) != 2 || f.Candidates[0].Physical != "X2" {
		t.Errorf("candidates %+v", f.Candidates)
	}
}

func TestOfTwoEquallyOldCandidatesTheBetterFitIsFirst(t *testing.T) {
	differs := func(c *resource.Candidate) { c.Params = nil }
	f := Judge(evidence(t, classes["Assigned taggable"], one(ourNonce, differs), two(ourNonce)))
	if len(f.Candidates) != 2 || f.Candidates[0].Physical != "X2" {
		t.Errorf("candidates %+v", f.Candidates)
	}
}

package recovery

import (
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// S2, S12, S21: a nonce or unique ID proves ownership. Absence counts only in the verified scope, after the window.
func TestResultsOfAnOrphanCheck(t *testing.T) {
	elsewhere := func() (resource.Scope, error) { s := scope; s.Account = "999999999999"; return s, nil }
	tomb := func(changes ...func(*record.Tombstone)) *record.Tombstone {
		t := &record.Tombstone{Stack: stack, ID: "Orders", Gen: 1, Nonces: []string{"former", nonce}, Place: resource.Key{"Parent": "p"}, At: t0}
		for _, f := range changes {
			f(t)
		}
		return t
	}
	byKey := func(k resource.Key, id string) func(*record.Tombstone) {
		return func(t *record.Tombstone) { t.Key, t.Identity = k, resource.Identity{UniqueID: id} }
	}
	name, assigned := resource.Key{"Name": "orders"}, classes["Assigned taggable"]
	named := classes["Named taggable"]
	for why, c := range map[string]struct {
		class  string
		there  []resource.Candidate
		tomb   *record.Tombstone
		rig    func(*rig)
		want   verdict.Kind
		object string
	}{
		"its nonce under an unrecorded ID": {"Assigned taggable", []resource.Candidate{candidate(assigned, "a1", ourNonce)}, tomb(), nil,
			verdict.OrphanFound, "a1"},
		"another's nonce": {"Assigned taggable", []resource.Candidate{candidate(assigned, "a1", tags(resource.TagNonce, "other"))}, tomb(), nil,
			verdict.OrphanAbsent, ""},
		"a copy with the same tags": {"Assigned taggable",
			[]resource.Candidate{candidate(assigned, "a1", ourNonce), candidate(assigned, "a2", ourNonce)}, tomb(), nil, verdict.OrphanSeveral, ""},
		"no key and no nonce":      {"Assigned taggable", nil, tomb(func(t *record.Tombstone) { t.Nonces = nil }), nil, verdict.Unknown, ""},
		"untaggable without a key": {"Assigned untaggable", nil, tomb(), nil, verdict.Unknown, ""},
		"at its name, with its nonce": {"Named taggable", []resource.Candidate{candidate(named, "X1", ourNonce)}, tomb(byKey(name, "")), nil,
			verdict.OrphanFound, "orders"},
		"at its name, with its unique ID": {"Named taggable", []resource.Candidate{candidate(named, "X1")}, tomb(byKey(name, "X1")), nil,
			verdict.OrphanFound, "orders"},
		"at its name, a successor": {"Named taggable", []resource.Candidate{candidate(named, "X2")}, tomb(byKey(name, "X1")), nil,
			verdict.OrphanAnother, ""},
		"at its name, a successor that has a copy of its tags": {"Named taggable", []resource.Candidate{candidate(named, "X2", ourNonce)},
			tomb(byKey(name, "X1"), func(t *record.Tombstone) { t.Nonce = nonce }), nil, verdict.OrphanAnother, ""},
		"at its name, a late object of an earlier attempt": {"Named taggable",
			[]resource.Candidate{candidate(named, "X2", tags(resource.TagNonce, "former"))},
			tomb(byKey(name, "X1"), func(t *record.Tombstone) { t.Nonce = nonce }), nil, verdict.OrphanFound, "orders"},
		"at its name, with unreadable tags": {"Named taggable", []resource.Candidate{candidate(named, "", ownerless)}, tomb(byKey(name, "")),
			nil, verdict.OrphanAnother, ""},
		"nothing at its name": {"Named taggable", nil, tomb(byKey(name, "X1")), nil, verdict.OrphanAbsent, ""},
		"nothing, inside the window": {"Named taggable", nil,
			tomb(byKey(name, "X1"), func(t *record.Tombstone) { t.At = hourLater.Add(-time.Second) }), nil, verdict.NotVisible, ""},
		"the read was denied": {"Named taggable", nil, tomb(byKey(name, "X1")),
			func(r *rig) { r.err = &resource.Error{Kind: resource.AccessDenied} }, verdict.Unknown, ""},
		"the credentials lead to another account": {"Named taggable", nil, tomb(byKey(name, "X1")), func(r *rig) { r.verify = elsewhere },
			verdict.Unknown, ""},
		"a type that this version does not know": {"Named taggable", nil, tomb(func(t *record.Tombstone) { t.Type = "T::Newer" }), nil,
			verdict.Unknown, ""},
		"a record of the same resource has it again": {"Named taggable", []resource.Candidate{candidate(named, "X1", ourNonce)},
			tomb(byKey(name, "")), func(r *rig) {
				r.view.records = []record.Record{{Stack: stack, ID: "Orders", Gen: 2, Claim: r.schema.Claim(scope, name)}}
			}, verdict.OrphanClaimed, ""},
	} {
		r := &rig{schema: classes[c.class], there: c.there}
		if c.tomb.Type == "" {
			c.tomb.Type = r.schema.Type
		}
		if c.rig != nil {
			c.rig(r)
		}
		s, err := r.gatherer(t).CheckOrphan(t.Context(), &Orphan{Stack: stack, ID: "Orders", Gen: 1, Type: c.tomb.Type, Tombstone: c.tomb})
		if err != nil || s.State != c.want || s.Summary == "" || (s.Object != nil) != (c.want == verdict.OrphanFound) || c.object != "" &&
			s.Physical != c.object {
			t.Errorf("%s: %v, got %+v; want %s %s", why, err, s, c.want, c.object)
		}
	}
}

// S18: a search that lacks the name, the parent or a list finds nothing, whatever exists.
func TestATombstoneIsGoneOnlyIfItCouldBeSearchedFor(t *testing.T) {
	natural, child := func(s *resource.Schema) { s.Natural = []string{"Name"} }, func(s *resource.Schema) { s.Parent = []string{"Name"} }
	for why, c := range map[string]struct {
		change func(*resource.Schema)
		place  resource.Key
		want   verdict.Kind
	}{
		"with its name":             {natural, resource.Key{"Name": "orders"}, verdict.OrphanAbsent},
		"an older note, no name":    {natural, nil, verdict.Unknown},
		"with its parent":           {child, resource.Key{"Name": "orders"}, verdict.OrphanAbsent},
		"an older note, no parent":  {child, nil, verdict.Unknown},
		"the service lists nothing": {func(s *resource.Schema) { s.Unlisted = true }, nil, verdict.Unknown},
	} {
		schema := *classes["Assigned taggable"]
		schema.Parent = nil
		c.change(&schema)
		orphan := OrphanOf(&record.Tombstone{Stack: stack, ID: "Orders", Type: schema.Type, Nonces: []string{nonce}, Place: c.place, At: t0})
		if s, err := (&rig{schema: &schema}).gatherer(t).CheckOrphan(t.Context(), &orphan); err != nil || s.State != c.want {
			t.Errorf("%s: %v, got %+v; want %s", why, err, s, c.want)
		}
	}
}

// The verdict table also judges unfinished creates in the orphan list.
func TestCheckingAnUnfinishedCreateGivesItsVerdict(t *testing.T) {
	s := classes["Named taggable"]
	for why, c := range map[string]struct {
		there []resource.Candidate
		want  verdict.Kind
	}{
		"ours":     {[]resource.Candidate{candidate(s, "X1", ourTags, ourNonce)}, verdict.OrphanFound},
		"foreign":  {[]resource.Candidate{candidate(s, "X1", otherStore)}, verdict.OrphanAnother},
		"not made": {nil, verdict.OrphanAbsent},
	} {
		r, rec := newRig(t, "Named taggable", c.there...)
		got, err := r.gatherer(t).CheckOrphan(t.Context(), &Orphan{Stack: stack, ID: rec.ID, Gen: rec.Gen, Type: rec.Type, Record: &rec})
		if err != nil || got.State != c.want || got.Verdict == "" || len(got.Looks) == 0 {
			t.Errorf("%s: %v, %+v", why, err, got)
		}
	}
}

func TestARetainedObjectIsUnprovenOnlyWithoutEvidenceAgainstIt(t *testing.T) {
	for _, c := range []struct {
		class   string
		why     record.DropReason
		was, is string
		nonce   string
		tags    resource.Tags
		want    bool
	}{
		{"Named untaggable", record.WhyRetained, "", "", "", nil, true},
		{"Named untaggable", record.WhyRetained, "X1", "X2", "", nil, false},
		{"Named untaggable", "abandoned", "", "", "", nil, false},
		{"Named taggable", record.WhyRetained, "", "", "", resource.Tags{}, true},
		{"Named taggable", record.WhyRetained, "", "", "n-1", resource.Tags{}, false},
		{"Named taggable", record.WhyRetained, "", "", "", resource.Tags{resource.TagStore: "another"}, false},
		{"Named taggable", record.WhyRetained, "", "", "", resource.Tags{resource.TagNonce: "n-2"}, false},
	} {
		schema := classes[c.class]
		there := candidate(schema, c.is)
		there.Owner = c.tags
		tombstone := &record.Tombstone{Stack: stack, ID: "Orders", Type: schema.Type, Why: c.why, Key: there.Key, Nonce: c.nonce}
		tombstone.Identity.UniqueID = c.was
		r := &rig{schema: schema, there: []resource.Candidate{there}}
		s, err := r.gatherer(t).CheckOrphan(t.Context(), &Orphan{Stack: stack, ID: "Orders", Type: schema.Type, Tombstone: tombstone})
		if err != nil || s.State != verdict.OrphanAnother || s.Unproven != c.want {
			t.Errorf("%+v: %v, got %+v", c, err, s)
		}
	}
}

func TestAnUnfinishedDeleteIsNotExpectedToAppear(t *testing.T) {
	schema := classes["Named taggable"]
	rec := &record.Record{Stack: stack, ID: "Orders", Type: schema.Type, Status: record.Deleting, Key: resource.Key{"Name": "orders"},
		TouchedAt: hourLater}
	s, err := (&rig{schema: schema}).gatherer(t).CheckOrphan(t.Context(), &Orphan{Stack: stack, ID: rec.ID, Record: rec})
	if err != nil || s.State != verdict.NotVisible || s.Summary != words.OrphanDeleteSent.With(words.Clock(s.Until)).String() {
		t.Errorf("%v, got %+v", err, s)
	}
}

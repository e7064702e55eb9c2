package decide

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/state"
)

// Look is the result of reading one resource. It is never merged with the template or the record.
type Look struct {
	Obs      *resource.Observation   // the object at the key or natural key; nil if absent or not read
	Ours     []resource.Candidate    // objects with our tags, for an unrecorded resource whose ID the service assigns
	Equal    *resource.Observation   // the desired object of a type whose resources share theirs, whoever has it
	Existing []string                // all that the search listed: by unique ID, or else by physical ID
	Others   []resource.Candidate    // candidates without our key or tags: same-named objects or siblings
	Partial  *resource.PartialSearch // set if the search may have missed objects
	Err      error                   // why the read failed; never NotFound
	Unplaced bool                    // nothing was read, because the record has no key
	At       time.Time               // the service's clock
	Machine  string
	Source   string
}

// At reads the object at key.
func At(ctx context.Context, cloud resource.Cloud, p resource.Provider, scope resource.Scope, key resource.Key) Look {
	a := resource.Reader{Cloud: cloud, Provider: p, Scope: scope}.Read(ctx, key)
	l := Look{Machine: cloud.Machine(), Source: a.Call, At: a.At, Err: a.Err}
	if len(a.Found) > 0 {
		l.Obs = &a.Found[0].Observation
	}
	return l
}

// Search finds objects whose ID the service assigns, by natural key and by our tags. It also lists what already exists (S5).
func Search(ctx context.Context, cloud resource.Cloud, p resource.Provider, scope resource.Scope, q resource.Query) Look {
	a := resource.Reader{Cloud: cloud, Provider: p, Scope: scope}.Find(ctx, q)
	l := Look{Machine: cloud.Machine(), Source: a.Call, At: a.At, Err: a.Err, Partial: a.Partial}
	for _, key := range a.Unread {
		l.Existing = append(l.Existing, p.Schema().Physical(key))
	}
	for _, c := range a.Found {
		l.Existing = append(l.Existing, cmp.Or(c.Identity.UniqueID, p.Schema().Physical(c.Key)))
		switch {
		case c.ByKey:
			l.Obs = &c.Observation
		case c.ByTags:
			l.Ours = append(l.Ours, c)
		default:
			l.Others = append(l.Others, c)
		}
	}
	return l
}

// Preflight returns the summary of this read that is stored in the record of the create that follows it (S5).
func (l Look) Preflight() record.Preflight {
	if l.Partial != nil {
		return record.Preflight{Existing: l.Existing, Source: l.Source}
	}
	return record.Preflight{At: l.At, Absent: l.Obs == nil, Existing: l.Existing, Source: l.Source}
}

// IsAbsent reports whether the read has succeeded, and found no object at the key.
func (l Look) IsAbsent() bool { return l.Err == nil && l.Obs == nil }

// Object returns the object that was found by its tags or at its key, or nil if there are none or several.
func (l Look) Object() *resource.Observation {
	switch len(l.Ours) {
	case 0:
		return l.Obs
	case 1:
		return &l.Ours[0].Observation
	}
	return nil
}

// Physicals lists the candidates' physical IDs for a message.
func Physicals(schema *resource.Schema, list []resource.Candidate) string {
	var out []string
	for _, c := range list {
		out = append(out, schema.Physical(c.Key))
	}
	return strings.Join(out, ", ")
}

// KeysOf returns the candidates' keys.
func KeysOf(found []resource.Candidate) (keys []resource.Key) {
	for _, c := range found {
		keys = append(keys, c.Key)
	}
	return keys
}

// NewestRevision returns the listed object whose physical ID ends in the highest number, or "" if none ends in one.
func (l Look) NewestRevision() (newest string) {
	highest := 0
	for _, physical := range l.Existing {
		number, err := strconv.Atoi(state.OwnName(physical))
		if err == nil && number > highest {
			highest = number
			newest = physical
		}
	}
	return newest
}

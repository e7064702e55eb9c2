package plan

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/look"
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// Look is the result of reading one resource. It is never merged with the template or the record.
type Look struct {
	Obs      *resource.Observation // the object at the key or natural key; nil if absent or not read
	Ours     []resource.Candidate  // objects with our tags, for an unrecorded resource whose ID the service assigns
	Existing []string              // unique IDs of all candidates that the search found
	Others   []resource.Candidate  // candidates with neither our key nor our tags: namesakes or siblings
	Err      error                 // why the read failed; never NotFound
	Unplaced bool                  // nothing was read, because the record has no key
	At       time.Time             // the service's clock
	Machine  string
	Source   string
}

// At reads the object at key.
func At(ctx context.Context, cloud resource.Cloud, p resource.Provider, scope resource.Scope, key resource.Key) Look {
	a := look.From{Cloud: cloud, Provider: p, Scope: scope}.Read(ctx, key)
	l := Look{Machine: cloud.Machine(), Source: a.Call, At: a.At, Err: a.Err}
	if len(a.Found) > 0 {
		l.Obs = &a.Found[0].Observation
	}
	return l
}

// Search finds objects whose ID the service assigns, by natural key and by our tags. It also lists what already exists (S5).
func Search(ctx context.Context, cloud resource.Cloud, p resource.Provider, scope resource.Scope, q resource.Query) Look {
	a := look.From{Cloud: cloud, Provider: p, Scope: scope}.Find(ctx, q)
	l := Look{Machine: cloud.Machine(), Source: a.Call, At: a.At, Err: a.Err}
	for _, c := range a.Found {
		if c.Identity.UniqueID != "" {
			l.Existing = append(l.Existing, c.Identity.UniqueID)
		}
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

// facts hashes what a decision depends on: existence, identity and compared fields, but no times or counters (S17).
func facts(it *Item, l Look) string {
	if it.Finding != nil {
		return it.Finding.Facts
	}
	b := appendTexts(make([]byte, 0, 1024), strconv.FormatBool(l.Err != nil), strconv.FormatBool(l.Obs != nil))
	if l.Obs != nil {
		b = appendObject(b, l.Obs, it.Fields)
	}
	for _, c := range l.Ours {
		b = appendTexts(b, c.Identity.UniqueID)
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// appendTexts prefixes each text with its length, so that different lists never give the same bytes.
func appendTexts(b []byte, texts ...string) []byte {
	for _, t := range texts {
		b = append(append(strconv.AppendInt(b, int64(len(t)), 10), ':'), t...)
	}
	return b
}

// appendObject appends an object's identity, owner and template-set fields, in a fixed order.
func appendObject(b []byte, o *resource.Observation, fields []diff.Field) []byte {
	identity := ""
	if !o.Identity.IsZero() {
		identity = identityWords(o.Identity)
	}
	b = appendTexts(b, identity, strconv.FormatBool(o.Owner != nil), strconv.Itoa(len(o.Owner)))
	for _, name := range slices.Sorted(maps.Keys(o.Owner)) {
		b = appendTexts(b, name, o.Owner[name])
	}
	seen := make([]string, 0, len(fields))
	for i := range fields {
		if f := &fields[i]; f.By == diff.ByConfig {
			digest := value.Digest(f.Observed)
			seen = append(seen, string(f.Path)+"="+string(digest[:]))
		}
	}
	slices.Sort(seen)
	return appendTexts(appendTexts(b, strconv.Itoa(len(seen))), seen...)
}

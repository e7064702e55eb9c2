package recovery

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// Sighting is the result of checking for an orphan's object.
type Sighting struct {
	State    verdict.Kind  `json:"state"`
	Physical string        `json:"physical,omitempty"`
	Summary  string        `json:"summary"`
	Verdict  verdict.Kind  `json:"verdict,omitempty"` // of an unfinished create
	Until    time.Time     `json:"until,omitzero"`    // when absence counts, local clock
	Looks    []record.Look `json:"looks"`
	// Unproven qualifies verdict.OrphanAnother: the object was retained, and nothing speaks for or against its being the same one.
	Unproven bool `json:"unproven,omitempty"`
	// Duplicate qualifies verdict.OrphanFound: a request that got no answer made the object, beside the one that was recorded.
	Duplicate bool `json:"duplicate,omitempty"`

	// Object is the one that was found; nil otherwise.
	Object *resource.Candidate `json:"-"`
	// Finding is set for an unfinished create, so that a decision can bind to it (S17).
	Finding *Finding `json:"-"`
}

// Sight searches for an orphan's object by its key and all its nonces. An error means that the store could not be read.
func (g *Gatherer) Sight(ctx context.Context, o *Orphan) (Sighting, error) {
	if o.Record != nil && g.needsVerdict(o.Record) {
		e, err := g.Gather(ctx, *o.Record, true)
		if err != nil {
			return Sighting{}, err
		}
		return sightOf(Judge(e)), nil
	}
	e, err := g.gather(ctx, o.sought(), true, "")
	if err != nil {
		return Sighting{}, err
	}
	s := sight(&e)
	if s.State == verdict.OrphanAnother && o.Tombstone != nil && o.Tombstone.Why == record.WhyRetained && unprovable(&e) {
		s.Unproven, s.Summary = true, words.OrphanUnproven.With(s.Physical).String()
	}
	if s.State == verdict.OrphanAnother && o.Tombstone != nil && o.Tombstone.Lost() { // no clean-up may drop the note that blocks a second one
		s.State, s.Summary = verdict.Unknown, words.OrphanLostSeen.With(s.Physical).String()
	}
	if s.State == verdict.NotVisible && o.Tombstone != nil && o.Tombstone.Deleted() {
		s.Summary = words.OrphanDeletedEarly.With(words.Clock(s.Until)).String()
	}
	if s.State == verdict.NotVisible && o.Record != nil && o.Record.Status == record.Deleting {
		s.Summary = words.OrphanDeleteSent.With(words.Clock(s.Until)).String()
	}
	if s.Object == nil {
		return s, nil
	}
	if o.Tombstone != nil && o.Tombstone.Why == record.WhyNotChosen {
		s.Summary = words.OrphanCopy.With(s.Physical, o.Tombstone.Who).String()
	}
	if o.Tombstone != nil && duplicates(o.Tombstone, s.Object) {
		s.Duplicate, s.Summary = true, words.OrphanDuplicate.With(s.Physical).String()
	}
	by, err := record.ClaimantIn(ctx, g.Store, e.Schema.Claim(o.Stack.Scope, s.Object.Key))
	if err != nil {
		return Sighting{}, fmt.Errorf("read who claims what was found for %s: %w", o.ID, err)
	}
	if by != nil && (o.Record == nil || by.Stack != o.Stack || by.ID != o.ID || by.Gen != o.Gen) {
		s.State, s.Object, s.Duplicate = verdict.OrphanClaimed, nil, false
		s.Summary = words.OrphanUsedAgain.With(s.Physical, by.ID, by.Stack.Name).String()
	}
	return s, nil
}

// sought returns the orphan's record, or one rebuilt from its tombstone.
func (o *Orphan) sought() Evidence {
	if o.Record != nil {
		return Evidence{Record: *o.Record}
	}
	t := o.Tombstone
	r := record.Record{Stack: t.Stack, ID: t.ID, Type: t.Type, Gen: t.Gen, Status: record.Retired,
		Key: t.Key, Identity: t.Identity, Nonce: t.Nonce, TouchedAt: t.At}
	for _, n := range t.Nonces {
		r.Former = append(r.Former, record.Intent{Nonce: n})
	}
	return Evidence{Record: r, Place: t.Place}
}

// sightOf converts a finding to a sighting.
func sightOf(f Finding) Sighting {
	s := Sighting{Physical: f.Physical, Summary: f.Summary, Verdict: f.Verdict, Until: f.Until,
		Looks: append([]record.Look{}, f.Looks...), Finding: &f}
	switch f.Verdict {
	case verdict.Ours, verdict.Presumed, verdict.OtherAttempt, verdict.HalfMade, verdict.Adopting:
		s.State = verdict.OrphanFound
	case verdict.Ambiguous:
		s.State = verdict.OrphanSeveral
	case verdict.Foreign, verdict.Unproven, verdict.Changed, verdict.Deleting:
		s.State = verdict.OrphanAnother
	case verdict.NotVisible:
		s.State = verdict.NotVisible
	case verdict.NotCreated, verdict.Gone:
		s.State = verdict.OrphanAbsent
	default:
		s.State = verdict.Unknown
	}
	return s
}

// sight judges the search result for an acknowledged or abandoned object.
func sight(e *Evidence) Sighting {
	r := &e.Record
	s := Sighting{State: verdict.Unknown, Looks: append([]record.Look{}, e.Looks...)}
	switch {
	case e.Schema == nil:
		s.Summary = words.TypeUnknown.With(r.Type).String()
		return s
	case resource.IsCustom(r.Type):
		s.Summary = words.CustomUnreadable.With().String()
		return s
	case e.Wrong != "":
		s.Summary = words.WrongPlace.With(e.Wrong).String()
		return s
	case e.LookErr != nil:
		s.Summary = words.CheckFailed.With(e.LookErr).String()
		return s
	}
	var proven, others []*resource.Candidate
	for i := range e.Candidates {
		c := &e.Candidates[i]
		switch atKey := len(r.Key) > 0 && c.Key.Equal(r.Key); {
		case isSought(e, c):
			proven = append(proven, c)
		case atKey, c.ByKey && len(e.Place) > 0:
			others = append(others, c)
		}
	}
	return s.conclude(e, proven, others)
}

func (s Sighting) conclude(e *Evidence, proven, others []*resource.Candidate) Sighting {
	visible := slices.MaxFunc([]time.Time{e.Record.TouchedAt, e.Record.AckedAt}, time.Time.Compare).Add(crash.Scale(e.Schema.Window))
	switch {
	case len(proven) == 1:
		s.State, s.Object, s.Physical = verdict.OrphanFound, proven[0], e.Schema.Physical(proven[0].Key)
		s.Summary = words.OrphanFound.With(s.Physical).String()
	case len(proven) > 1:
		s.State, s.Summary = verdict.OrphanSeveral, words.OrphanSeveral.With(len(proven)).String()
	case len(others) > 0:
		s.State, s.Physical = verdict.OrphanAnother, e.Schema.Physical(others[0].Key)
		s.Summary = words.NameTaken.With(s.Physical).String()
	case !searchable(e) && e.Schema.Taggable() && len(e.Record.Nonces()) > 0:
		s.Summary = words.OrphanUnplaced.With(strings.Join(e.Record.Nonces(), " or ")).String()
	case !searchable(e):
		s.Summary = words.OrphanUnsearchable.With().String()
	case e.Now.Before(visible):
		s.State, s.Until = verdict.NotVisible, visible
		s.Summary = words.OrphanEarly.With(words.Clock(visible)).String()
	default:
		s.State, s.Summary = verdict.OrphanAbsent, words.OrphanGone.With().String()
	}
	return s
}

// isSought reports whether a nonce or identity proves the object to be the orphan's. A type with neither must match its recorded params.
func isSought(e *Evidence, c *resource.Candidate) bool {
	r := &e.Record
	n := c.Owner[resource.TagNonce]
	marked := n != "" && slices.Contains(r.Nonces(), n)
	if same, known := r.Identity.Same(c.Identity); known {
		// The acknowledged nonce on another object is a copied tag. Any other nonce may be from an earlier attempt.
		return same || marked && n != r.Nonce
	}
	if marked {
		return true
	}
	if e.Schema.Taggable() || len(r.Params) == 0 || !c.Key.Equal(r.Key) {
		return false
	}
	equal, _ := diff.EqualParams(e.Schema, r.Params, c.Params, c.Gaps, e.Sealer)
	return equal
}

// unprovable reports that neither tags nor an identity could tell the object at the key from a later one.
func unprovable(e *Evidence) bool {
	return !e.Schema.Taggable() && !slices.ContainsFunc(e.Candidates, func(c resource.Candidate) bool {
		_, known := e.Record.Identity.Same(c.Identity)
		return known && c.Key.Equal(e.Record.Key)
	})
}

// searchable reports whether finding nothing is evidence. A search by nonce finds nothing without a list, or without the name or parent.
func searchable(e *Evidence) bool {
	s := e.Schema
	unknown := func(part string) bool { return s.Param(part) != nil && e.Place[part] == "" }
	placed := !s.Unlisted && !slices.ContainsFunc(slices.Concat(s.Key, s.Natural, s.Parent), unknown)
	byNonce := placed && s.Taggable() && !s.KeyByParams() && len(e.Record.Nonces()) > 0
	return s.Complete(e.Record.Key) || (byNonce && e.searchedAll())
}

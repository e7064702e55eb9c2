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

// OrphanCheck is the result of checking for an orphan's object.
type OrphanCheck struct {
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
	// Contents is the count of the data in an object that is ours. The caller fills it in.
	Contents resource.DataCount `json:"holds,omitzero"`

	// Whose qualifies verdict.OrphanAnother with the words that a recovery has for the same evidence, such as "maybe yours".
	Whose string `json:"-"`
	// Object is the one that was found; nil otherwise.
	Object *resource.Candidate `json:"-"`
	// NotEmpty says why AWS would refuse to delete a tombstone's object, such as a bucket with objects. The caller fills it in.
	NotEmpty words.Messages `json:"-"`
	// Refusal is NotEmpty for a user who has asked for the delete. Only that user is told how to destroy the contents.
	Refusal words.Messages `json:"-"`
	// Finding is set for an unfinished create, so that a decision can bind to it (S17).
	Finding *Finding `json:"-"`

	namesake *resource.Candidate // of verdict.OrphanAnother: what has the orphan's name
}

// OwnObject returns the read of the orphan's object if the check has found it, and otherwise nil.
func (s *OrphanCheck) OwnObject() *resource.Observation {
	switch {
	case s.Finding != nil:
		return s.Finding.Object()
	case s.Object != nil:
		return &s.Object.Observation
	}
	return nil
}

// FoundNothing reports whether a search that could have found the object has not. The object may still appear.
func (s *OrphanCheck) FoundNothing() bool {
	return s.State == verdict.OrphanAbsent || s.State == verdict.NotVisible
}

// CheckOrphan searches for an orphan's object by its key and all its nonces. An error means that the store could not be read.
func (g *Gatherer) CheckOrphan(ctx context.Context, o *Orphan) (OrphanCheck, error) {
	if o.Record != nil && g.needsVerdict(o.Record) {
		e, err := g.Gather(ctx, *o.Record, true)
		if err != nil {
			return OrphanCheck{}, err
		}
		return checkOfFinding(Judge(e)), nil
	}
	e, err := g.gather(ctx, o.sought(), true, "")
	if err != nil {
		return OrphanCheck{}, err
	}
	check := judgeSearch(&e)
	if o.Tombstone != nil {
		check.qualifyByTombstone(o.Tombstone, &e)
	} else if check.State == verdict.NotVisible && o.Record.Status == record.Deleting {
		check.Summary = words.OrphanDeleteSent.With(words.Clock(check.Until)).String()
	}
	seen := check.Object
	if o.Tombstone != nil && check.State == verdict.OrphanAnother && !check.Unproven { // It may be the successor that Reclaim has made.
		seen = check.namesake
	}
	if seen == nil {
		return check, nil
	}
	claimant, err := record.ClaimantIn(ctx, g.Store, e.Schema.Claim(o.Stack.Scope, seen.Key))
	if err != nil {
		return OrphanCheck{}, fmt.Errorf("read who claims what was found for %s: %w", o.ID, err)
	}
	if claimant == nil || o.is(claimant) {
		return check, nil
	}
	// The object is in use again, so it is not the orphan's to keep or delete.
	return OrphanCheck{
		State:    verdict.OrphanClaimed,
		Physical: check.Physical,
		Summary:  words.OrphanUsedAgain.With(check.Physical, claimant.ID, claimant.Stack.Name).String(),
		Looks:    check.Looks,
	}, nil
}

// is reports whether the orphan is this very record.
func (o *Orphan) is(r *record.Record) bool {
	sameVersion := r.Stack == o.Stack && r.ID == o.ID && r.Gen == o.Gen
	return o.Record != nil && sameVersion
}

// qualifyByTombstone adjusts the state and summary of a check according to why the record was dropped.
func (s *OrphanCheck) qualifyByTombstone(t *record.Tombstone, e *Evidence) {
	switch s.State {
	case verdict.OrphanAnother:
		switch {
		case t.Lost():
			// "Another object" would let a clean-up drop this tombstone, which is all that blocks a second create (S59).
			s.State = verdict.Unknown
			s.Summary = words.OrphanLostSeen.With(s.Physical).String()
		case t.Why == record.WhyRetained && unprovable(e):
			s.Unproven = true
			s.Summary = words.OrphanUnproven.With(s.Physical).String()
		case t.Judged.IsOf(s.Physical, s.namesake.Identity):
			s.Whose = t.Judged.Whose
		default:
			s.Whose = unprovenOwner(speaksAgainst(t, s.namesake)).With(s.Physical).Row()
		}
	case verdict.NotVisible:
		if t.Deleted() {
			s.Summary = words.OrphanDeletedEarly.With(words.Clock(s.Until)).String()
		}
	case verdict.OrphanFound:
		switch {
		case duplicates(t, s.Object):
			s.Duplicate = true
			s.Summary = words.OrphanDuplicate.With(s.Physical).String()
		case t.Why == record.WhyNotChosen:
			s.Summary = words.OrphanCopy.With(s.Physical, t.Who).String()
		}
	}
}

// speaksAgainst reports whether there is evidence against the object that has a tombstone's name. There is none only if
// the tombstone's create got no response, and the object has no tags that could name another owner.
func speaksAgainst(t *record.Tombstone, namesake *resource.Candidate) bool {
	wasNeverSeen := t.Why == record.WhyNotFound || (t.Why == record.WhyLetGo && t.Identity.IsZero() && len(t.Params) == 0)
	return !wasNeverSeen || len(namesake.Owner)+len(tagsOf(namesake.Params)) > 0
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

// checkOfFinding presents the finding about an unfinished create as the check of an orphan.
func checkOfFinding(f Finding) OrphanCheck {
	s := OrphanCheck{Physical: f.Physical, Summary: f.Summary, Verdict: f.Verdict, Until: f.Until,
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

// judgeSearch judges the search result for an acknowledged or abandoned object.
func judgeSearch(e *Evidence) OrphanCheck {
	r := &e.Record
	s := OrphanCheck{State: verdict.Unknown, Looks: append([]record.Look{}, e.Looks...)}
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

// conclude judges a successful search. proven holds the orphan's objects, and others holds other objects that were
// found in their place.
func (s OrphanCheck) conclude(e *Evidence, proven, others []*resource.Candidate) OrphanCheck {
	visible := slices.MaxFunc([]time.Time{e.Record.TouchedAt, e.Record.AckedAt}, time.Time.Compare).Add(crash.Scale(e.Schema.Window))
	switch {
	case len(proven) == 1:
		s.State = verdict.OrphanFound
		s.Object = proven[0]
		s.Physical = e.Schema.Physical(proven[0].Key)
		s.Summary = words.OrphanFound.With(s.Physical).String()
	case len(proven) > 1:
		s.State = verdict.OrphanSeveral
		s.Summary = words.OrphanSeveral.With(len(proven)).String()
	case len(others) > 0:
		s.State = verdict.OrphanAnother
		s.namesake = others[0]
		s.Physical = e.Schema.Physical(others[0].Key)
		s.Summary = words.NameTaken.With(s.Physical).String()
	case !searchable(e) && e.Schema.Taggable() && len(e.Record.Nonces()) > 0:
		s.Summary = words.OrphanUnplaced.With(strings.Join(e.Record.Nonces(), " or ")).String()
	case !searchable(e):
		s.Summary = words.OrphanUnsearchable.With().String()
	case e.Now.Before(visible):
		s.State = verdict.NotVisible
		s.Until = visible
		s.Summary = words.OrphanEarly.With(words.Clock(visible)).String()
	default:
		s.State = verdict.OrphanAbsent
		s.Summary = words.OrphanGone.With().String()
	}
	return s
}

// isSought reports whether an object is the orphan's, which allows the user to delete it as such. A unique ID decides
// if there is one, and otherwise one of our nonces does. An object of a type with neither must be at the recorded key
// and have the recorded params. So must an imported object, which never had a nonce, and it must also have our store's
// tag. A record that was rebuilt from a tombstone has no params.
func isSought(e *Evidence, c *resource.Candidate) bool {
	r := &e.Record
	n := c.Owner[resource.TagNonce]
	marked := n != "" && slices.Contains(r.Nonces(), n)
	if same, known := r.Identity.Same(c.Identity); known {
		// We know which object got the record's own nonce, so on any other that tag is a copy. The nonce of an earlier request is
		// different: that request may have run late, and made a second object.
		return same || (marked && n != r.Nonce)
	}
	if marked {
		return true
	}
	store := c.Owner[resource.TagStore]
	inherited := n == "" && slices.Contains(e.Ancestors, store) // An object that an ancestor has recreated has a nonce (S4).
	isImportedHere := r.Nonce == "" && (store == e.StoreID || inherited)
	tagsFit := !e.Schema.Taggable() || isImportedHere
	if !tagsFit || len(r.Params) == 0 || !c.Key.Equal(r.Key) {
		return false
	}
	equal, _ := diff.EqualParams(e.Schema, r.Params, c.Params, c.Gaps, e.Sealer)
	return equal
}

// unprovable reports whether neither tags nor an identity can tell the object at the key from a later one. An imported
// object never had a nonce, and may never have received our tags, so only another owner's tags are evidence against it.
func unprovable(e *Evidence) bool {
	mayBeOurs := slices.ContainsFunc(e.Candidates, func(c resource.Candidate) bool {
		store := c.Owner[resource.TagStore]
		isUntagged := store == "" && c.Owner[resource.TagNonce] == ""
		return c.Key.Equal(e.Record.Key) && (isUntagged || store == e.StoreID || slices.Contains(e.Ancestors, store))
	})
	tagsFit := !e.Schema.Taggable() || (e.Record.Nonce == "" && mayBeOurs)
	return tagsFit && !slices.ContainsFunc(e.Candidates, func(c resource.Candidate) bool {
		_, known := e.Record.Identity.Same(c.Identity)
		return known && c.Key.Equal(e.Record.Key)
	})
}

// searchable reports whether finding nothing proves that the object is gone, which allows its tombstone to be dropped.
// A read at a complete key is proof. A search by nonce is proof only if the type can be listed, the search was
// complete, and we know where to look. For example, a function's permissions cannot be listed without the function's
// name.
func searchable(e *Evidence) bool {
	s := e.Schema
	unknown := func(part string) bool { return s.Param(part) != nil && e.Place[part] == "" }
	placed := !s.Unlisted && !slices.ContainsFunc(slices.Concat(s.Key, s.Natural, s.Parent), unknown)
	hasNonces := s.Taggable() && len(e.Record.Nonces()) > 0
	byNonce := placed && hasNonces && !s.KeyByParams()
	return s.Complete(e.Record.Key) || (byNonce && e.SearchedAll())
}

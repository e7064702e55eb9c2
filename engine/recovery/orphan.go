package recovery

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// OrphanKind says why a record or tombstone is an orphan.
type OrphanKind string

const (
	OrphanUnfinished OrphanKind = "unfinished" // an interrupted create or adoption
	OrphanDeleting   OrphanKind = "deleting"   // an interrupted delete
	OrphanReplaced   OrphanKind = "replaced"   // a replaced generation that was not deleted
	OrphanUnnamed    OrphanKind = "unnamed"    // the template no longer names it
	OrphanLeft       OrphanKind = "left"       // a destroy ended and left it
	OrphanTombstone  OrphanKind = "tombstone"  // given up; its object may be there, or may still come
)

// OrphanKinds returns all kinds.
func OrphanKinds() []OrphanKind {
	return []OrphanKind{OrphanUnfinished, OrphanDeleting, OrphanReplaced, OrphanUnnamed, OrphanLeft, OrphanTombstone}
}

// Orphan is a record that no template names, an interrupted one, or a tombstone.
type Orphan struct {
	Stack    record.StackID `json:"stack"`
	ID       string         `json:"id"`
	Type     string         `json:"type"`
	Gen      int            `json:"gen"`
	Status   string         `json:"status"` // of the record; "tombstone"
	Kind     OrphanKind     `json:"kind"`
	Why      string         `json:"why"`
	Physical string         `json:"physical,omitempty"` // empty for a tombstone, whose key needs the schema
	Since    time.Time      `json:"since"`              // the last write, local clock
	Naming
	// StaysWith is the logical ID of the data that a retained resource belongs with, as a key does with its table.
	StaysWith string `json:"staysWith,omitempty"`

	// StackLeft says of a tombstone that its stack was left to CloudFormation, so there is none for its object to join.
	StackLeft bool `json:"-"`
	// Superseded says that the stack has another resource under this logical ID, so the orphan cannot be reclaimed.
	Superseded bool `json:"-"`
	// AddedInTrial says of a tombstone that the end of a trial has kept its object, whatever its policy.
	AddedInTrial bool `json:"-"`

	// Exactly one of these is set.
	Record    *record.Record    `json:"-"`
	Tombstone *record.Tombstone `json:"-"`
}

// Refused reports whether the orphan is only the record of a create that the service refused.
func (o *Orphan) Refused() bool { return o.Record != nil && o.Record.Refused() }

// IsCreatingRecord reports whether the orphan is the record of a create that may have run, and that has not finished.
func (o *Orphan) IsCreatingRecord() bool {
	return o.Kind == OrphanUnfinished && o.Record != nil && o.Record.Status == record.Creating && !o.Refused()
}

// IsUnfinishedIn reports whether the orphan is an unfinished create or take-over of a stack.
func (o *Orphan) IsUnfinishedIn(stack record.StackID) bool {
	return o.Kind == OrphanUnfinished && o.Stack == stack
}

// Named has the logical IDs of a stack's template.
type Named struct {
	IDs    map[string]bool
	Source string // "run e-7f3a91c2 of orders.yaml, deployed 2 h ago"
	// IDOf returns the logical ID under which the template has an object, or "". It may be nil.
	IDOf func(typ string, key resource.Key) string
}

// renamed reports whether the template has an object under another logical ID. Deleting it would lose its data (S3).
func (n *Named) renamed(id, typ string, key resource.Key) bool {
	return n != nil && n.IDOf != nil && cmp.Or(n.IDOf(typ, key), id) != id
}

// Orphans lists a stack's orphans from the store alone, sorted by ID and generation. named is nil if the template is
// unknown. While the lock's run is alive, the stack's records are not orphans.
func Orphans(v record.View, stack record.StackID, named *Named, alive func(record.Lock) resource.Tri) ([]Orphan, error) {
	records, _, err := v.Records(stack)
	if err != nil {
		return nil, err
	}
	tombs, err := v.Tombstones(stack)
	if err != nil {
		return nil, err
	}
	runs, err := v.Runs(stack)
	if err != nil {
		return nil, err
	}
	lock, held, err := v.Lock(stack)
	if err != nil {
		return nil, err
	}
	f := orphanFinder{named: named, running: held && alive(lock) == resource.Yes}
	if !held {
		f.findOpenDestroy(runs)
	}
	versions := map[string][]*record.Record{}
	for i := range records {
		versions[records[i].ID] = append(versions[records[i].ID], &records[i])
	}
	var out []Orphan
	for i := range records {
		if o, ok := f.orphan(&records[i], versions[records[i].ID]); ok {
			out = append(out, o)
		}
	}
	stackLeft := record.CustodyOf(runs).IsLeftToCloudFormation()
	trialDestroys := record.TrialDestroys(runs)
	tombs = OrphanTombstones(tombs, records)
	for i := range tombs {
		t := &tombs[i]
		if onlyRetained(t) && named.renamed(t.ID, t.Type, t.Key) {
			continue
		}
		o := OrphanOf(t)
		o.StackLeft = stackLeft
		switch {
		case t.Disowned || disownedByEarlierRelease(t):
			o.Why = t.Note
		case t.Why == record.WhyRetained && slices.Contains(trialDestroys, t.DroppedBy()):
			o.AddedInTrial = true
			o.Why = words.OrphanAddedInTrial.With().String()
		}
		out = append(out, o)
	}
	slices.SortStableFunc(out, func(a, b Orphan) int { return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Gen, b.Gen)) })
	return out, nil
}

// OrphanTombstones returns the tombstones whose objects none of the stack's records manages.
func OrphanTombstones(all []record.Tombstone, records []record.Record) []record.Tombstone {
	tombstones, _ := record.SplitTombstones(withoutRepeats(slices.Clone(all)))
	return slices.DeleteFunc(tombstones, func(t record.Tombstone) bool {
		if t.Why == record.WhyOldDefaultID { // The handler may have returned to that ID.
			return slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == t.ID && r.Key.Equal(t.Key) })
		}
		if t.Why == record.WhyOtherCheckout { // The next deploy from that checkout uses it again.
			return slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == t.ID })
		}
		return slices.ContainsFunc(records, func(r record.Record) bool { return TakenOverBy(&t, &r) })
	})
}

// onlyRetained reports whether a tombstone stands for one retained object, and for no earlier request that may still
// create another.
func onlyRetained(t *record.Tombstone) bool { return t.Why == record.WhyRetained && len(t.Nonces) <= 1 }

// TakenOverBy reports whether a tombstone stands only for a retained object that the record r now manages.
func TakenOverBy(t *record.Tombstone, r *record.Record) bool {
	hasSameName := r.Type == t.Type && r.Key.Equal(t.Key)
	isSameObject := hasSameName && !r.Identity.Differs(t.Identity)
	isManaged := isSameObject && !r.Uncertain()
	return isManaged && onlyRetained(t)
}

// WithoutTakenOver drops the entries of a list whose object is now managed by a record of any stack, or has since been
// exported to CloudFormation. tombstoneOf returns an entry's tombstone, or nil.
func WithoutTakenOver[T any](v record.View, lookup func(typ string) (*resource.Schema, bool), list []T,
	tombstoneOf func(*T) *record.Tombstone) (rest []T, _ error) {
	readHandovers := sync.OnceValues(func() (Handovers, error) { return ReadHandovers(v) })
	isTakenOver := func(t *record.Tombstone) (bool, error) {
		if t == nil || !onlyRetained(t) {
			return false, nil
		}
		schema, known := lookup(t.Type)
		if !known {
			return false, nil
		}
		claimant, claimed, claimErr := v.Claimant(schema.Claim(t.Stack.Scope, t.Key))
		if claimErr == nil && claimed && TakenOverBy(t, &claimant) {
			return true, nil
		}
		handovers, err := readHandovers()
		return handovers.ExporterOf(t, t.Key) != "", cmp.Or(err, record.SkipDamaged(claimErr))
	}
	for i := range list {
		takenOver, err := isTakenOver(tombstoneOf(&list[i]))
		if err != nil {
			return nil, err
		}
		if !takenOver {
			rest = append(rest, list[i])
		}
	}
	return rest, nil
}

// withoutRepeats keeps only the newest tombstone of an object that was retained, taken over, and then retained again or exported.
func withoutRepeats(tombs []record.Tombstone) []record.Tombstone {
	object := func(t record.Tombstone) string { return fmt.Sprintln(t.Type, t.Key, t.Identity) }
	newest := map[string]uint64{}
	for _, t := range tombs {
		if t.Why == record.WhyRetained || t.Why == record.WhyHandedOver {
			newest[object(t)] = max(newest[object(t)], t.Seq)
		}
	}
	return slices.DeleteFunc(tombs, func(t record.Tombstone) bool { return onlyRetained(&t) && t.Seq < newest[object(t)] })
}

// unfinished has the reason for each uncertain status.
var unfinished = map[record.Status]words.Code{
	record.Creating: words.OrphanUncertain,
	record.Adopting: words.OrphanHalfTakenOver,
}

// orphanFinder classifies the records of one stack.
type orphanFinder struct {
	named   *Named
	running bool // a run is under way

	destroy  *record.Run // the stack's open destroy, or nil
	restores []string    // the runs that have reclaimed a tombstone since
	hasMoved bool        // a move between stacks has run since
}

// findOpenDestroy sets f.destroy if the newest open request is a destroy. It skips refused runs, because a destroy that
// never began must not make orphans of resources that are in service.
func (f *orphanFinder) findOpenDestroy(runs []record.Run) {
	hasBegun := func(run *record.Run) bool { return run.IsRequest() && !run.Refused }
	newest := cmp.Or(lists.Filter(record.OpenRuns(runs), hasBegun)...)
	if newest == nil || newest.Verb != record.VerbDestroy {
		return
	}
	f.destroy = newest
	for _, run := range slices.Backward(runs) {
		if run.ID == newest.ID {
			break
		}
		if run.Verb == record.VerbRestore {
			f.restores = append(f.restores, run.ID)
		}
		f.hasMoved = f.hasMoved || run.Verb == record.VerbMove
	}
}

// isLeft reports whether an open destroy has left a record. The user wants a resource that was reclaimed or moved into
// the stack since.
func (f *orphanFinder) isLeft(r *record.Record) bool {
	isWanted := slices.Contains(f.restores, r.CreatedBy) || (f.hasMoved && r.MovedIn())
	return f.destroy != nil && !isWanted
}

// orphan returns a record as an orphan, or false if it is not one. versions holds all records of its logical ID.
func (f *orphanFinder) orphan(r *record.Record, versions []*record.Record) (Orphan, bool) {
	o := Orphan{Stack: r.Stack, ID: r.ID, Type: r.Type, Gen: r.Gen, Status: string(r.Status), Physical: r.Physical, Since: r.UpdatedAt, Record: r}
	if f.running {
		return o, false
	}
	// The earlier generation stays current until its replacement exists.
	replaced := slices.ContainsFunc(versions, func(other *record.Record) bool {
		return other.Gen > r.Gen && !other.Uncertain() && !other.RolledBack
	})
	switch {
	case r.Refused():
		o.Kind = OrphanUnfinished
		o.Why = words.OrphanRefused.With().String()
	case r.Uncertain():
		o.Kind = OrphanUnfinished
		o.Why = unfinished[r.Status].With().String()
	case r.Status == record.Deleting && r.DeleteRefused:
		o.Kind = OrphanDeleting
		o.Why = words.OrphanDeleteRefused.With().String()
	case r.Status == record.Deleting:
		o.Kind = OrphanDeleting
		o.Why = words.OrphanHalfDeleted.With().String()
	case r.ToDelete:
		o.Kind = OrphanDeleting
		o.Why = words.OrphanNotDeleted.With().String()
	case replaced:
		o.Kind = OrphanReplaced
		o.Why = words.OrphanReplaced.With().String()
	case r.RolledBack && r.Status == record.Retired:
		o.Kind = OrphanReplaced
		o.Why = words.OrphanRolledBack.With().String()
	case f.isLeft(r):
		o.Kind = OrphanLeft
		o.Why = words.OrphanLeft.With(f.destroy.ID).String()
	case f.named != nil && !f.named.IDs[r.ID]:
		o.Kind = OrphanUnnamed
		o.Why = words.OrphanUnused.With(f.named.Source).String()
	default:
		return o, false
	}
	interrupted := r.Uncertain() || r.Status == record.Deleting
	return o, interrupted || !f.named.renamed(r.ID, r.Type, r.Key)
}

// whyDropped says how a record became a tombstone.
func whyDropped(t *record.Tombstone) string {
	switch {
	case t.Why == record.WhyLate:
		return words.OrphanLate.With().String()
	case t.Why == record.WhyNotFound:
		return words.OrphanGivenUp.With().String()
	case t.Why == record.WhyStoreLost:
		return words.OrphanRebuilt.With().String()
	case t.Why == record.WhyAfterRestore:
		return words.OrphanLater.With().String()
	case t.Why == record.WhyOldDefaultID:
		return words.CustomOldDefaultID.With().String()
	case t.Why == record.WhyCleanUpFailed:
		return words.CustomCleanUpOrphan.With(t.Note).String()
	case t.Why == record.WhyLeftByExport:
		return t.Note
	case t.Why == record.WhyRetained:
		return words.OrphanRetained.With().String()
	case t.Note == record.NoteUnanswered:
		return words.OrphanWatched.With().String()
	}
	why := words.Messages{words.OrphanDropped.With(cmp.Or(t.Who, "somebody"), words.WhyDropped(t.Why))}
	if t.Note != "" {
		why = append(why, words.OrphanNote.With(t.Note))
	}
	return why.String()
}

// OrphanOf returns a tombstone as an orphan.
func OrphanOf(t *record.Tombstone) Orphan {
	return Orphan{Stack: t.Stack, ID: t.ID, Type: t.Type, Gen: t.Gen, Status: "tombstone", Kind: OrphanTombstone, Tombstone: t,
		Why: whyDropped(t), Since: t.At}
}

// UnconfirmedDeletes lists the deletes that no read has confirmed, and whose names no record has taken since (S21).
func UnconfirmedDeletes(v record.View, stack record.StackID, lookup func(typ string) (*resource.Schema, bool)) (out []Orphan, _ error) {
	tombstones, err := v.Tombstones(stack)
	for _, tombstone := range tombstones {
		if schema, known := lookup(tombstone.Type); known && tombstone.Unconfirmed() {
			_, taken, err := v.Claimant(schema.Claim(stack.Scope, tombstone.Key))
			if err := record.SkipDamaged(err); err != nil { // With a damaged claim, the delete stays listed.
				return nil, err
			}
			if !taken {
				out = append(out, OrphanOf(&tombstone))
			}
		}
	}
	return out, err
}

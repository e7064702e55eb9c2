package plan

import (
	"cmp"
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// CheckedOrphan is an orphan together with the information that the user needs to decide what to do with it.
type CheckedOrphan struct {
	recovery.Orphan
	Seen    recovery.OrphanCheck
	Removal *Item         // what deleting it would do
	Users   []string      // live resources that still depend on it
	Allowed []action.Kind // the actions that the user may choose
	// LetGo has the items that letting go of a leftover with data would retain, including its own. It is nil for any
	// other orphan.
	LetGo []*Item
}

// Name returns the orphan's name or ID in AWS.
func (o *CheckedOrphan) Name() string { return cmp.Or(o.Seen.Physical, o.Physical) }

// InputHash returns a string that summarizes the orphan's state. If the string changes, the user's earlier choice no
// longer applies, because an approval covers only what the user saw (S17).
func (o *CheckedOrphan) InputHash() string {
	return fmt.Sprintln(o.Seen.State, o.Name(), cmp.Or(o.Record, &record.Record{}).Rev,
		cmp.Or(o.Seen.Finding, &recovery.Finding{}).InputHash, cmp.Or(o.Removal, &Item{}).Needs)
}

// StaysOnPurpose reports whether the check has found a tombstone's object, and a policy has retained that object or a
// person has let it go.
func (o *CheckedOrphan) StaysOnPurpose() bool {
	t := o.Tombstone
	if t == nil || o.Seen.State != verdict.OrphanFound {
		return false
	}
	return t.Why == record.WhyRetained || t.Why == record.WhyLetGo || t.LetGo == o.Name()
}

// mayBeLeft reports whether the answer to let an orphan go can be noted in its tombstone. A late request has no stored one.
func (o *CheckedOrphan) mayBeLeft() bool {
	isStored := o.Tombstone != nil && o.Tombstone.Why != record.WhyLate
	return isStored && o.Seen.State == verdict.OrphanFound && !o.StaysOnPurpose()
}

func (o *CheckedOrphan) ref() record.Ref { return record.Ref{ID: o.ID, Gen: o.Gen} }

// UsersOfOrphans returns the IDs of the resources that depend on each of a stack's orphans. Other orphans do not count,
// because they can be deleted first.
func UsersOfOrphans[O any](orphans map[record.Ref]O, records []record.Record) map[record.Ref][]string {
	users := map[record.Ref][]string{}
	for i := range records {
		r := &records[i]
		if _, isOrphan := orphans[r.Ref()]; isOrphan {
			continue
		}
		for _, ref := range r.DependsOn {
			if _, isOrphan := orphans[ref]; isOrphan {
				users[ref] = append(users[ref], r.ID)
			}
		}
	}
	return users
}

// AllowAnswers fills in each orphan's dependent resources (Users) and the actions that the user may choose (Allowed).
// It excludes actions that conflict with the rest of the stack, such as deleting an orphan that still has dependents.
func AllowAnswers(orphans []*CheckedOrphan, records []record.Record) {
	orphaned := map[record.Ref]*CheckedOrphan{}
	tombstoneStays := map[record.Ref]bool{}
	recorded := map[string]bool{}
	for _, o := range orphans {
		o.Allowed = append(o.Resolutions(&o.Seen), action.Noop, action.Later)
		if o.Record != nil {
			orphaned[o.ref()] = o
		} else if !slices.Contains(o.Allowed, action.Forget) {
			tombstoneStays[o.ref()] = true
		}
	}
	for i := range records {
		recorded[records[i].ID] = true
	}
	for ref, users := range UsersOfOrphans(orphaned, records) {
		orphaned[ref].Users = users
	}
	for _, o := range orphans {
		refused := map[action.Kind]bool{
			action.Delete:  o.Removal == nil || !o.Removal.CanRun() || len(o.Users) > 0,
			action.Reclaim: o.Tombstone != nil && recorded[o.ID],
			action.Forget:  tombstoneStays[o.ref()], // A generation's tombstones are forgotten together.
		}
		if (o.LetGo != nil && len(o.Users) == 0) || o.mayBeLeft() {
			o.Allowed = append(o.Allowed, action.Abandon)
			refused[action.Noop] = true // Both would have the same name, and "later" leaves the orphan alone too.
		}
		o.Allowed = slices.DeleteFunc(o.Allowed, func(to action.Kind) bool { return refused[to] })
	}
}

// WhyNotEmpty refuses the delete of an object that was reviewed as empty, given its latest count.
func WhyNotEmpty(holds resource.DataCount) words.Message {
	if holds.State == resource.ContentsUnknown {
		return words.NotCountedAgain.With(holds.Why)
	}
	return words.NoLongerEmpty.With()
}

// DeleteConsent returns what approves the orphan's delete on the orphan screen. It is Never if no delete is offered.
func (o *CheckedOrphan) DeleteConsent() Consent {
	switch {
	case !slices.Contains(o.Allowed, action.Delete):
		return Never
	case o.MayServeOthers():
		return OwnName
	case o.isWorthless():
		return o.Removal.Consent(OnOrphanScreen)
	}
	return max(OwnTick, o.Removal.Consent(OnOrphanScreen))
}

// isWorthless reports whether nobody can miss the orphan. A type without data proves nothing: partners may admit a
// retained address, and an empty bucket may redirect a domain.
func (o *CheckedOrphan) isWorthless() bool {
	isUnfinished := o.Kind == recovery.OrphanUnfinished || o.Kind == recovery.OrphanDeleting
	isEmpty := o.Removal.Marks.IsEmpty && !o.Seen.Contents.MayBeWebsite
	return isUnfinished || isEmpty || o.Removal.Disposable || o.Removal.IsOrdinary()
}

// MayServeOthers reports whether the orphan's resource may be somebody else's, or needed by a resource that stays. Its
// delete then needs its name, however empty it is.
func (o *CheckedOrphan) MayServeOthers() bool {
	if o.Tombstone == nil {
		return o.Removal != nil && o.Removal.Asks(ApprovalPresumed)
	}
	mayBeCopy := o.Tombstone.Why == record.WhyNotChosen
	mayServeCloudFormation := o.StackLeft || o.AddedInTrial
	return mayBeCopy || mayServeCloudFormation || o.StaysWith != "" || o.IsOldDefaultID()
}

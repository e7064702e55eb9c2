package repair

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// The user decides about data, so its key and its policy need no decision of their own (S25); see state.Group.

// markGroups sets StaysWith on each of a stack's orphans that is a member of a group, and holds no app data itself.
func (rp *Repair) markGroups(v record.View, id record.StackID, orphans []recovery.Orphan) error {
	mayBeMember := func(o recovery.Orphan) bool {
		return o.Tombstone != nil && o.Tombstone.Why == record.WhyRetained && !rp.IsRetainedVersion(&o)
	}
	if !slices.ContainsFunc(orphans, mayBeMember) {
		return nil
	}
	records, _, err := v.Records(id)
	if err != nil {
		return err
	}
	tombstones, err := v.Tombstones(id)
	if err != nil {
		return err
	}
	staysWith := map[uint64]string{} // by the tombstone's Seq
	for _, group := range slices.Backward(state.New(records, tombstones).Groups(rp.Types.Lookup)) {
		for _, member := range group.Members {
			if schema, _ := rp.Types.Lookup(member.Type); !schema.HoldsAppData() {
				staysWith[member.Seq] = group.Data.ID
			}
		}
	}
	for i := range orphans {
		if o := &orphans[i]; mayBeMember(*o) && !o.AddedInTrial && staysWith[o.Tombstone.Seq] != "" {
			o.StaysWith = staysWith[o.Tombstone.Seq]
			o.Why = words.OrphanStaysWithData.With(o.StaysWith).String()
		}
	}
	return nil
}

// IsKeptWithData reports whether an orphan stays with some data, and exists or has not been checked.
func (o Orphan) IsKeptWithData() bool {
	if o.StaysWith == "" {
		return false
	}
	return o.Seen == nil || o.Seen.State == "" || o.Seen.State == verdict.OrphanFound || o.Seen.Unproven
}

// dropAdviceIfKeptWithData removes a check's advice from an orphan that stays with some data. A policy has no tags, so
// the check would otherwise advise deleting the policy manually.
func (o *Orphan) dropAdviceIfKeptWithData() {
	if !o.IsKeptWithData() {
		return
	}
	o.Next = nil
	if o.Seen != nil && o.Seen.Unproven {
		o.Seen.Summary = words.OrphanExists.With(o.Seen.Physical).String()
	}
}

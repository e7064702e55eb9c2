package repair

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file keeps the resources that retained data needs from being offered for deletion (S93).
//
// For example, the template drops the bucket Files, its KMS key and its bucket policy, and all three are retained.
// Without the key, the bucket's objects would be unreadable. The user is therefore asked only about the bucket, and the
// other two are "kept with data". The bucket and those members are a state.Group.

// markGroups sets StaysWith on each of a stack's orphans that is a member or a former key of a group, and holds
// no app data itself.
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
	type reason struct {
		data string
		why  words.Code
	}
	reasons := map[uint64]reason{} // by the tombstone's Seq
	for _, group := range slices.Backward(state.New(records, tombstones).Groups(rp.Types.Lookup)) {
		for _, key := range group.FormerKeys {
			reasons[key.Seq] = reason{group.Data.ID, words.OrphanFormerKey}
		}
		for _, member := range group.Members {
			if schema, _ := rp.Types.Lookup(member.Type); !schema.ContainsAppData() {
				reasons[member.Seq] = reason{group.Data.ID, words.OrphanStaysWithData}
			}
		}
	}
	for i := range orphans {
		o := &orphans[i]
		if !mayBeMember(*o) || o.AddedInTrial {
			continue
		}
		if r, stays := reasons[o.Tombstone.Seq]; stays {
			o.StaysWith = r.data
			o.Why = r.why.With(r.data).String()
		}
	}
	return nil
}

// IsKeptWithData reports whether an orphan stays with some data, and exists or has not been checked.
func (o Orphan) IsKeptWithData() bool {
	if o.StaysWith == "" {
		return false
	}
	isUnchecked := o.Seen == nil || o.Seen.State == ""
	return isUnchecked || o.Seen.State == verdict.OrphanFound || o.Seen.Unproven
}

// dropAdviceIfKeptWithData removes a check's advice from an orphan that stays with some data. A policy has no tags, so
// the check would otherwise advise deleting the policy manually.
func (o *Orphan) dropAdviceIfKeptWithData() {
	if !o.IsKeptWithData() {
		return
	}
	o.Next = nil
	o.DeleteLoses = ""
	o.isDeletable = false
	if o.Seen != nil && o.Seen.Unproven {
		o.Seen.Summary = words.OrphanExists.With(o.Seen.Physical).String()
	}
}

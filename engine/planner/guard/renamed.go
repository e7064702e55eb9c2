package guard

import (
	"slices"
	"strconv"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// This file handles a new logical ID for the same physical name (S3). For example, the user renames a queue from Old to
// New, and keeps "QueueName: jobs". Removing Old would delete the very queue that New declares. So the removal is
// blocked, and both items suggest --move Old=New. Advice to choose another name would create an empty queue.

// BlockRenamed blocks the removal of an object that the template now declares under another logical ID, unless the new
// item deletes it first.
func BlockRenamed(d *pass.Draft) {
	items := d.Plan.Items
	wanted := sync.OnceValue(func() map[string][]*plan.Item { return wantedByClaim(d, items) })
	for i := range items {
		it := &items[i]
		p, ok := d.Env.Cloud.Provider(it.Type)
		containsKey := len(it.Key) > 0 && !it.FreesKey()
		removes := it.Removal && it.Action != action.Blocked
		isUnshared := ok && p.Schema().Sharing == nil // Two IDs may have a shared object at once (S81).
		if !isUnshared || !removes || !containsKey {
			continue
		}
		same := wanted()[p.Schema().Claim(d.Stack.Scope, it.Key)]
		j := slices.IndexFunc(same, func(o *plan.Item) bool { return o.ID != it.ID && !slices.Contains(o.DeletesFirst, it.Ref()) })
		if j < 0 {
			continue
		}
		BlockRename(d, it, same[j])
	}
}

// BlockRename blocks the removal, and explains on both items how to keep the object.
func BlockRename(d *pass.Draft, from, to *plan.Item) {
	keep := KeepRenamed(d, from, to)
	from.Block(verdict.ClaimedTwice, words.Renamed.With(from.Physical, to.ID, from.ID), words.RemoveRenamed.With(to.ID), keep)
	if to.Action == action.Blocked && (to.Reason == verdict.ClaimedTwice || to.Reason == verdict.StillUsed) {
		to.Explain(words.RenamedFrom.With(from.Physical, from.ID), keep)
	}
}

// KeepRenamed returns advice on keeping an object under its new logical ID. It suggests a move, which detection misses
// if the name comes from a take-over or a read. If a move is impossible, as when the type changes, it suggests
// forgetting the record and taking the object over.
func KeepRenamed(d *pass.Draft, from, to *plan.Item) words.Message {
	mayMove := from.Type == to.Type && !d.InTemplate(from.ID) && d.State.Current(to.ID) == nil
	if mayMove && !d.RestoresTemplate() && !d.Request.Move.None {
		mv := record.Move{From: d.Address(from.ID), To: d.Address(to.ID)}
		d.Moves.Matches = slices.DeleteFunc(d.Moves.Matches, func(other move.Match) bool {
			return slices.Contains(other.Old, mv.From) || slices.Contains(other.New, mv.To)
		})
		d.Moves.Matches = append(d.Moves.Matches, move.Match{Old: []record.Address{mv.From}, New: []record.Address{mv.To}, Evidence: move.SameKey})
		return words.KeepByMoving.With(movecheck.MoveFlag(&d.Moves, mv))
	}
	forget := d.Env.Flags.Line("state", "forget", d.Stack.String(), from.ID, "--gen", strconv.Itoa(from.Gen))
	return words.KeepRenamed.With(forget, plan.ApprovalLine(plan.ApprovalAdopt, to.ID, from.Physical))
}

// wantedByClaim indexes the template's items whose key is known.
func wantedByClaim(d *pass.Draft, items []plan.Item) map[string][]*plan.Item {
	out := map[string][]*plan.Item{}
	for i := range items {
		it := &items[i]
		if p, ok := d.Env.Cloud.Provider(it.Type); ok && !it.Removal && len(it.Key) > 0 {
			claim := p.Schema().Claim(d.Stack.Scope, it.Key)
			out[claim] = append(out[claim], it)
		}
	}
	return out
}

package planner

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
	"reclaim/engine/words"
)

// This file handles a new logical ID for the same physical name (S3). For example, the user renames a queue from Old to
// New, and keeps "QueueName: jobs". Removing Old would delete the very queue that New declares. So the removal is
// blocked, and both items suggest --move Old=New. Advice to choose another name would create an empty queue.

// blockRenamed blocks the removal of an object that the template now declares under another logical ID, unless the new
// item deletes it first.
func (m *maker) blockRenamed() {
	items := m.plan.Items
	wanted := sync.OnceValue(func() map[string][]*plan.Item { return m.wantedByClaim(items) })
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		holdsKey := len(it.Key) > 0 && !it.FreesKey()
		removes := it.Removal && it.Action != action.Blocked
		isUnshared := ok && p.Schema().Sharing == nil // Two IDs may have a shared object at once (S81).
		if !isUnshared || !removes || !holdsKey {
			continue
		}
		same := wanted()[p.Schema().Claim(m.stack.Scope, it.Key)]
		j := slices.IndexFunc(same, func(o *plan.Item) bool { return o.ID != it.ID && !slices.Contains(o.DeletesFirst, it.Ref()) })
		if j < 0 {
			continue
		}
		m.blockRename(it, same[j])
	}
}

// blockRename blocks the removal, and explains on both items how to keep the object.
func (m *maker) blockRename(from, to *plan.Item) {
	keep := m.keepRenamed(from, to)
	from.Block(verdict.ClaimedTwice, words.Renamed.With(from.Physical, to.ID, from.ID), words.RemoveRenamed.With(to.ID), keep)
	if to.Action == action.Blocked && (to.Reason == verdict.ClaimedTwice || to.Reason == verdict.StillUsed) {
		to.Explain(words.RenamedFrom.With(from.Physical, from.ID), keep)
	}
}

// keepRenamed returns advice on keeping an object under its new logical ID. It suggests a move, which detection misses
// if the name comes from a take-over or a read. If a move is impossible, as when the type changes, it suggests
// forgetting the record and taking the object over.
func (m *maker) keepRenamed(from, to *plan.Item) words.Message {
	mayMove := from.Type == to.Type && !m.inTemplate(from.ID) && m.state.Current(to.ID) == nil
	if mayMove && m.back == nil && !m.opts.Move.None {
		mv := record.Move{From: m.address(from.ID), To: m.address(to.ID)}
		m.moves.Matches = slices.DeleteFunc(m.moves.Matches, func(other move.Match) bool {
			return slices.Contains(other.Old, mv.From) || slices.Contains(other.New, mv.To)
		})
		m.moves.Matches = append(m.moves.Matches, move.Match{Old: []record.Address{mv.From}, New: []record.Address{mv.To}, Evidence: move.SameKey})
		return words.KeepByMoving.With(movecheck.MoveFlag(&m.moves, mv))
	}
	forget := m.env.Flags.Line("state", "forget", m.stack.String(), from.ID, "--gen", strconv.Itoa(from.Gen))
	return words.KeepRenamed.With(forget, plan.ApprovalLine(plan.GrantAdopt, to.ID, from.Physical))
}

// wantedByClaim indexes the template's items whose key is known.
func (m *maker) wantedByClaim(items []plan.Item) map[string][]*plan.Item {
	out := map[string][]*plan.Item{}
	for i := range items {
		it := &items[i]
		if p, ok := m.env.Cloud.Provider(it.Type); ok && !it.Removal && len(it.Key) > 0 {
			claim := p.Schema().Claim(m.stack.Scope, it.Key)
			out[claim] = append(out[claim], it)
		}
	}
	return out
}

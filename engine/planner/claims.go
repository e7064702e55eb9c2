package planner

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// This file blocks a create whose name is taken. For example, two queues in one template, or in two stacks, both have
// "QueueName: jobs". Each record holds a "claim" on its object: a string made from the type, the scope and the key. Two
// records with one claim would manage, and could delete, the same queue.

// blockClaimed blocks a create if its physical key is already claimed by another record, or by another item of this
// plan.
func (m *maker) blockClaimed(ctx context.Context) error {
	items := m.plan.Items
	first := make(map[string]int, len(items)) // by claim: the index of the first item that has it
	err := m.env.Store.Read(ctx, func(v record.View) error {
		clear(first)
		for i := range items {
			it := &items[i]
			p, ok := m.env.Cloud.Provider(it.Type)
			leaves := it.Action == action.Delete || it.Action == action.Retain
			if !ok || leaves || it.Action == action.Blocked {
				continue
			}
			if p.Schema().Sharing != nil { // Several items may share this key. Conflicts with other stacks are already blocked.
				continue
			}
			claim := claimOf(p.Schema(), m.stack.Scope, it.Key, it.Desired)
			if claim == "" || it.FreesKey() {
				continue
			}
			if j, twice := first[claim]; twice {
				it.Collide(&items[j])
				continue
			}
			first[claim] = i
			if !it.TakesKey() {
				continue
			}
			r, claimed, err := v.Claimant(claim)
			if err != nil {
				return err
			}
			freed := r.Stack == m.stack && (r.ID == it.ID || slices.Contains(it.DeletesFirst, r.Ref()))
			if claimed && !freed {
				it.BlockClaimedBy(p.Schema(), &r, m.stack)
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("check claims: %w", err)
	}
	return nil
}

// blockNamesOfOtherStacks blocks a create or a replacement whose unique name is taken by another stack's object, because AWS would
// refuse it. Claims do not reveal this conflict if AWS assigns the key. planEarlyDeletes handles conflicts within one
// stack.
func (m *maker) blockNamesOfOtherStacks() {
	holders := sync.OnceValue(m.othersByUniqueName)
	for i := range m.plan.Items {
		it := &m.plan.Items[i]
		params := it.Desired
		if s := m.subjects[it.Ref()]; s != nil && it.Action == action.Replace {
			params = m.env.Sealer.SealMap(s.Desired)
		} else if it.Action != action.Create {
			continue
		}
		schema := m.schemaOf(it.Type)
		if name := schema.UniqueName(params); name != "" && holders()[name] != nil {
			it.BlockClaimedBy(schema, holders()[name], m.stack)
		}
	}
}

// othersByUniqueName indexes the records of other stacks by resource.Schema.UniqueName. It includes only the objects
// that will still exist when this stack is deployed.
func (m *maker) othersByUniqueName() map[string]*record.Record {
	holders := map[string]*record.Record{}
	for i := range m.state.Others {
		r := &m.state.Others[i]
		p, known := m.env.Cloud.Provider(r.Type)
		hasObject := len(r.Key) > 0 && !r.Refused() && !r.DeleteBegun()
		if known && hasObject && !m.env.Earlier.Deletes(r) {
			holders[p.Schema().UniqueName(state.SentParams(r))] = r
		}
	}
	return holders
}

// claimOf returns the claim for key, or for the natural key in params if AWS has not assigned an ID yet. It returns ""
// if neither is known.
func claimOf(schema *resource.Schema, scope resource.Scope, key resource.Key, params value.Map) string {
	if len(key) > 0 {
		return schema.Claim(scope, key)
	}
	return schema.ClaimNatural(scope, schema.Place(params))
}

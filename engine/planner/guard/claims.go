package guard

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
)

// This file blocks a create whose name is taken. For example, two queues in one template, or in two stacks, both have
// "QueueName: jobs". Each record holds a "claim" on its object: a string made from the type, the scope and the key. Two
// records with one claim would manage, and could delete, the same queue.

// BlockClaimed blocks a create if its physical key is already claimed by another record, or by another item of this
// plan.
func BlockClaimed(ctx context.Context, d *pass.Draft) error {
	items := d.Plan.Items
	first := make(map[string]int, len(items)) // by claim: the index of the first item that has it
	err := d.Env.Store.Read(ctx, func(v record.View) error {
		clear(first)
		for i := range items {
			it := &items[i]
			p, ok := d.Env.Cloud.Provider(it.Type)
			leaves := it.Action == action.Delete || it.Action == action.Retain
			if !ok || leaves || it.Action == action.Blocked {
				continue
			}
			if p.Schema().Sharing != nil { // Several items may share this key. Conflicts with other stacks are already blocked.
				continue
			}
			claim := claimOf(p.Schema(), d.Stack.Scope, it.Key, it.Desired)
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
			freed := r.Stack == d.Stack && (r.ID == it.ID || slices.Contains(it.DeletesFirst, r.Ref()))
			if claimed && !freed {
				it.BlockClaimedBy(p.Schema(), &r, d.Stack)
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("check claims: %w", err)
	}
	return nil
}

// BlockNamesOfOtherStacks blocks a create or a replacement whose unique name is taken by another stack's object, because AWS would
// refuse it. Claims do not reveal this conflict if AWS assigns the key. order.PlanEarlyDeletes handles conflicts within one
// stack.
func BlockNamesOfOtherStacks(d *pass.Draft) {
	holders := sync.OnceValue(func() map[string]*record.Record { return othersByUniqueName(d) })
	for i := range d.Plan.Items {
		it := &d.Plan.Items[i]
		params := it.Desired
		if s := d.Subjects[it.Ref()]; s != nil && it.Action == action.Replace {
			params = d.Env.Sealer.SealMap(s.Desired)
		} else if it.Action != action.Create {
			continue
		}
		schema := d.SchemaOf(it.Type)
		if name := schema.UniqueName(params); name != "" && holders()[name] != nil {
			it.BlockClaimedBy(schema, holders()[name], d.Stack)
		}
	}
}

// othersByUniqueName indexes the records of other stacks by resource.Schema.UniqueName. It includes only the objects
// that will still exist when this stack is deployed.
func othersByUniqueName(d *pass.Draft) map[string]*record.Record {
	holders := map[string]*record.Record{}
	for i := range d.State.Others {
		r := &d.State.Others[i]
		p, known := d.Env.Cloud.Provider(r.Type)
		hasObject := len(r.Key) > 0 && !r.Refused() && !r.DeleteBegun()
		if known && hasObject && !d.Env.Earlier.Deletes(r) {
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

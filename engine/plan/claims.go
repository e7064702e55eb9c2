package plan

import (
	"cmp"
	"context"
	"fmt"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// blockClaimed blocks creates of a physical key that another live record, or another item of this plan, has.
func (m *maker) blockClaimed(ctx context.Context, items []Item) error {
	first := make(map[string]int, len(items))
	err := m.env.Store.Read(ctx, func(v record.View) error {
		clear(first)
		for i := range items {
			it := &items[i]
			p, ok := m.env.Cloud.Provider(it.Type)
			if !ok || it.Action == action.Blocked || it.Action == action.Delete || it.Action == action.Retain {
				continue
			}
			claim := claimOf(p.Schema(), m.stack.Scope, it.Key, it.Desired)
			if claim == "" || it.freesKey() {
				continue
			}
			if j, twice := first[claim]; twice {
				it.collide(&items[j])
				continue
			}
			first[claim] = i
			if !it.takesKey() {
				continue
			}
			r, claimed, err := v.Claimant(claim)
			if err != nil {
				return err
			}
			if claimed && !(r.Stack == m.stack && r.ID == it.ID) {
				it.blockClaimedBy(&r, m.stack)
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("check claims: %w", err)
	}
	return nil
}

// blockClaimedBy blocks an item whose object belongs to another record.
func (it *Item) blockClaimedBy(by *record.Record, stack record.StackID) {
	it.block(verdict.ClaimedTwice, words.InStack.With(cmp.Or(it.Physical, by.Physical), by.ID, by.Stack.Name))
	if by.Stack != stack {
		it.also(words.MeantThatStack.With(command.Shell("--stack", by.Stack.Name)))
	}
}

// claimOf returns a key as a claim, or the natural key of params if there is no ID yet. It is "" while neither is known.
func claimOf(schema *resource.Schema, scope resource.Scope, key resource.Key, params value.Map) string {
	if len(key) > 0 {
		return schema.Claim(scope, key)
	}
	return schema.ClaimNatural(scope, schema.Place(params))
}

// collide resolves two items with one key: it blocks the newcomer, or both if neither has priority.
func (it *Item) collide(other *Item) {
	mine, theirs := it.takesKey() || !other.takesKey(), other.takesKey() || !it.takesKey()
	if mine {
		it.block(verdict.ClaimedTwice, words.NamedTwice.With(it.ID, other.ID))
	}
	if theirs {
		other.block(verdict.ClaimedTwice, words.NamedTwice.With(other.ID, it.ID))
	}
}

// freesKey reports whether the item is a replaced generation that seems to be gone, so that its key may soon be free.
func (it *Item) freesKey() bool {
	return it.Removal && it.Action == action.Wait && it.Finding == nil && (it.Status == record.Retired || it.Status == record.Deleting)
}

// takesKey reports whether the item would take a key that it does not have.
func (it *Item) takesKey() bool {
	return it.Action == action.Create || it.Action == action.Adopt || it.Action == action.Replace && it.Order == CreateFirst
}

package plan

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/action"
	"reclaim/engine/command"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/verdict"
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
			claim := m.claim(p.Schema(), it)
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

// claim returns the item's key as a claim, or its natural key if it has no ID yet. It is "" while neither is known.
func (m *maker) claim(schema *resource.Schema, it *Item) string {
	if len(it.Key) > 0 {
		return schema.Claim(m.stack.Scope, it.Key)
	}
	return schema.ClaimNatural(m.stack.Scope, schema.Place(it.Desired))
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

// blockRenamed blocks the delete of an object that the template now has under another logical ID. That would destroy the renamed
// resource. The new ID gets the same advice, because another name would give it an empty resource.
func (m *maker) blockRenamed(items []Item) {
	wanted := sync.OnceValue(func() map[string][]*Item { return m.wantedByClaim(items) })
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		if !ok || !it.Removal || it.Action != action.Delete && it.Action != action.Retain || len(it.Key) == 0 {
			continue
		}
		same := wanted()[p.Schema().Claim(m.stack.Scope, it.Key)]
		j := slices.IndexFunc(same, func(o *Item) bool { return o.ID != it.ID })
		if j < 0 {
			continue
		}
		renamed, forget := same[j], m.env.Flags.Line("state", "forget", m.stack.String(), it.ID)
		if it.Action == action.Delete {
			it.block(verdict.ClaimedTwice, words.Renamed.With(it.Physical, renamed.ID, it.ID, forget))
		}
		if renamed.Why.Has(words.InStack) {
			renamed.explain(words.RenamedFrom.With(it.Physical, it.ID, forget, approvalLine(GrantAdopt, renamed.ID, it.Physical)))
		}
	}
}

// wantedByClaim indexes the template's items whose key is known.
func (m *maker) wantedByClaim(items []Item) map[string][]*Item {
	out := map[string][]*Item{}
	for i := range items {
		it := &items[i]
		if p, ok := m.env.Cloud.Provider(it.Type); ok && !it.Removal && len(it.Key) > 0 {
			claim := p.Schema().Claim(m.stack.Scope, it.Key)
			out[claim] = append(out[claim], it)
		}
	}
	return out
}

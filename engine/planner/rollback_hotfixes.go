package planner

import (
	"cmp"
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a stored template from silently taking back a hotfix (S24). A rollback normally restores or leaves
// what a partial deploy wrote. It cannot if that deploy's template is gone, or if the deploy came after the release and
// edited one of the release's resources. Such a resource needs an approval by name.

// guardHotfixes requires approval for each change that takes back what a partial deploy wrote.
func (m *maker) guardHotfixes() {
	if m.opts.Stored == nil {
		return
	}
	contested := m.opts.Stored.Hotfixes
	if m.back != nil {
		contested = m.back.Hotfixes.Contested
	}
	// A revision follows its function, and a superseded one serves nobody.
	takesBack := func(it *plan.Item) bool { return it.CanRun() && !it.OnlyFollows() && !m.schemaOf(it.Type).Captures }
	for _, it := range lists.Where(m.plan.Items, takesBack) {
		if writer := cmp.Or(contested[it.ID], m.opts.Stored.LostLayerOf(it.ID)); writer != nil {
			it.Overwrites = &plan.Overwrite{Run: writer.ID, User: writer.Owner.User, At: writer.Began, Lacks: plan.LacksDeploy}
			it.Need(plan.GrantOverwrite)
		}
	}
}

// mayTakeBackHotfix reports whether guardHotfixes would guard an edit of a resource in a rollback.
func (m *maker) mayTakeBackHotfix(id string) bool {
	return m.back.Hotfixes.Contested[id] != nil || m.opts.Stored.LostLayerOf(id) != nil
}

// noteKeptHotfixes adds a plan note for each later partial deploy whose resources the rollback leaves.
func (m *maker) noteKeptHotfixes() {
	kept := m.back.Hotfixes.Kept
	for _, ids := range lists.GroupBy(lists.SortedKeys(kept), func(id string) string { return kept[id].ID }) {
		m.plan.Note(words.RollbackKeepsHotfix.With(strings.Join(m.plan.Names().OfEach(ids), ", "), release.Label(kept[ids[0]])))
	}
}

package approve

import (
	"cmp"

	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// This file keeps a stored template from silently taking back a hotfix (S24). A rollback normally restores or leaves
// what a partial deploy wrote. It cannot if that deploy's template is gone, or if the deploy came after the release and
// edited one of the release's resources. Such a resource needs an approval by name.

// GuardHotfixes requires approval for each change that takes back what a partial deploy wrote.
func GuardHotfixes(d *pass.Draft) {
	if d.Request.Stored == nil {
		return
	}
	contested := d.Request.Stored.Hotfixes
	if d.RestoresTemplate() {
		contested = d.Rollback.Hotfixes.Contested
	}
	// A revision follows its function, and a superseded one serves nobody.
	takesBack := func(it *plan.Item) bool { return it.CanRun() && !it.OnlyFollows() && !d.SchemaOf(it.Type).Captures }
	for _, it := range lists.Where(d.Plan.Items, takesBack) {
		if writer := cmp.Or(contested[it.ID], d.Request.Stored.LostLayerOf(it.ID)); writer != nil {
			it.Overwrites = &plan.Overwrite{Run: writer.ID, User: writer.Owner.User, At: writer.Began, Lacks: plan.LacksDeploy}
			it.Need(plan.GrantOverwrite)
		}
	}
}

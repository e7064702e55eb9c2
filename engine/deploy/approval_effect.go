package deploy

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// One flag can approve different effects. For example, a Custom::LogRetention with RemovalPolicy: destroy is switched
// from the log group /old to /new. The plan shows that /new gets a shorter retention, and the user passes
// --allow-data-loss. The run then finds that removing the old generation would also delete /old. The flag was not meant
// for that, so the run stops there.

// permitEffect ends a task that would use an approval for a different effect than its plan showed (S25).
func (t *task) permitEffect(it *plan.Item) ending {
	if t.mode == recovering {
		return proceed
	}
	shown := t.planned
	if t.mode == removingReplaced { // The replacement's item has shown this delete.
		shown = t.deployment.remover(record.Ref{ID: it.ID})
	}
	var flags []string
	for _, approval := range shown.Unshown(it) {
		if slices.Contains(t.approvals, approval) { // One that is missing is asked for as usual, and the next plan shows why.
			flags = append(flags, it.FlagsFor(approval)...)
		}
	}
	switch {
	case len(flags) == 0:
		return proceed
	case it.Action == action.Replace && len(t.refusedInPlace) > 0: // The next plan would show the same update.
		return ends(event.Blocked, words.RunOtherEffectReplaces.With(command.Shell(flags...)))
	}
	return ends(event.Stale, words.RunOtherEffect.With(command.Shell(flags...)))
}

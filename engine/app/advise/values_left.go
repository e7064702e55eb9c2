package advise

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// addWayPastValues suggests what to do about the release's values that a rollback has left live in some resources. The
// same rollback would get no further, unless AWS refuses only for now, or an automatic one has withheld an earlier value.
func (a *Adviser) addWayPastValues(ctx context.Context, advice *command.Suggestions, p *plan.Plan, o deploy.Outcome) {
	if len(o.ValuesLeft) == 0 {
		return
	}
	names := workspace.ShortList(p.Names().OfEach(o.ValuesLeft))
	rollback := stackinfo.Undoing(p.RolledBackRun).Suggest()
	ends := lists.Map(o.Items, func(it deploy.ItemResult) time.Time { return it.Left.Until })
	until := slices.MaxFunc(append(ends, time.Time{}), time.Time.Compare)
	switch {
	case !until.IsZero():
		advice.Add(stackinfo.Remarked(rollback, words.AfterWaiting, words.Clock(until)))
	case p.Any(func(it *plan.Item) bool { return it.RestoredBy != "" && slices.Contains(o.ValuesLeft, it.ID) }):
		advice.Add(stackinfo.Remarked(rollback, words.RestoresValues, names))
	default: // A failed read only omits advice.
		advice.Add(optional.Value(workspace.Read(ctx, a.Workspace, func(v record.View) (command.Suggestions, error) {
			planning := a.stackInfo.PlanOfUndoneApp(v, plan.Bundle{{Plan: p}})
			return command.Suggestions{stackinfo.Remarked(planning, words.AfterSettingValue, names)}, nil
		}))...)
	}
}

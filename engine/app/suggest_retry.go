package app

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// retryArgs continue after a run that ended early.
func (sg Suggester) retryArgs(c *Change, only []string) []string {
	switch p := c.Plan; {
	case len(p.Only) > 0 && c.args != nil:
		return c.args
	case len(p.Only) > 0:
		return []string{"orphans", "--check", "--stack", p.Stack.String()}
	case p.Verb == plan.VerbDeploy:
		return sg.planArgs(p)
	default:
		return append(sg.verbArgs(p), command.Each("--only", only)...)
	}
}

// refineRetry rewrites the retry command after a run: it drops flags that are done and adds missing approvals.
func (sg Suggester) refineRetry(ctx context.Context, c *Change, o *deploy.Outcome, r *deploy.Request, part *plan.Plan) {
	i := slices.Index(o.Next, sg.app.Line(r.NextArgs...))
	if i < 0 || o.Rollback != nil {
		return
	}
	if len(part.Only) > 0 {
		o.Next[i] = cmp.Or(sg.commandToFreeOrphans(ctx, part.Stack, o), o.Next[i])
		return
	}
	left := remaining(part, o)
	if moves, looksMoved := sg.moveCommands(c, sg.withOpenSuggestions(ctx, left)); looksMoved { // the missing approvals would delete it
		o.Next = slices.Replace(o.Next, i, i+1, moves...)
		return
	}
	if recreate := sg.recreateCommands(left); recreate != nil {
		if !left.HasChanges() { // the same rollback would do nothing
			o.Next = slices.Replace(o.Next, i, i+1, recreate...)
			return
		}
		o.Next = slices.Insert(o.Next, i+1, recreate...)
	}
	if part.LeavesUpdates && len(r.Only) == 0 {
		withoutApprovals := sg.app.Line(deploy.RollbackArgs(part.RolledBackRun, true)...)
		o.Next = slices.DeleteFunc(o.Next, func(line string) bool { return line == withoutApprovals })
		o.Next[i] = sg.wholeRollbackCommand(left)
		return
	}
	args := sg.retryArgs(&Change{Plan: remaining(r.Plan, o)}, stillNamed(r.Only, left))
	if deploy.GrantsOf(r.Approvals).MissingFlags(left) == "" && !sg.app.Throwaway {
		o.Next[i] = sg.app.Line(args...)
		return
	}
	if part.Verb == plan.VerbDeploy {
		args = slices.Concat([]string{"deploy"}, args[1:], command.Each("--only", stillNamed(r.Only, left)))
	}
	o.Next[i] = sg.lineAllowing(args, left)
}

// commandToFreeOrphans is "" unless a clean-up has left only what is still in use. Nothing but a deploy moves those users on.
func (sg Suggester) commandToFreeOrphans(ctx context.Context, stack record.StackID, o *deploy.Outcome) string {
	refused := func(it deploy.ItemResult) bool { return it.Result == event.Blocked || it.Result == event.Stale }
	onlySkipped := slices.Equal(o.Exits, []int{deploy.ExitBlocked}) && !slices.ContainsFunc(o.Items, refused)
	if !onlySkipped {
		return ""
	}
	status, err := sg.app.Status(ctx, stack)
	if err != nil || status.PlanArgs == nil {
		return ""
	}
	return sg.app.Line(status.PlanArgs...)
}

// stillNamed drops the --only IDs that are done, since a deleted one would be refused. It never returns none, which would mean all.
func stillNamed(only []string, left *plan.Plan) []string {
	if open := lists.Filter(only, func(id string) bool { return left.Item(id, 0) != nil }); open != nil {
		return open
	}
	return only
}

// DestroyCommand returns the command for a part of a destroy plan, with all the approvals that it needs.
func (sg Suggester) DestroyCommand(part *plan.Plan, only []string) string {
	return sg.lineAllowing(sg.retryArgs(&Change{Plan: part}, only), part)
}

// remaining returns the part of a plan that a run has not done. A replacement is done only when its old version is gone too (S63).
func remaining(p *plan.Plan, o *deploy.Outcome) *plan.Plan {
	done := map[record.Ref]bool{}
	oldStays := map[string]bool{}
	for _, it := range o.Items {
		finished := it.Result == event.Done || it.Result == event.Kept
		done[record.Ref{ID: it.ID, Gen: it.Gen}] = finished
		if it.Action == action.Delete && !finished {
			oldStays[it.ID] = true
		}
	}
	left := p.Filter(func(it *plan.Item) bool { return !done[it.Ref()] || (it.Action == action.Replace && oldStays[it.ID]) })
	// These were for that run only.
	left.Template.Reset = nil
	left.Selected = nil
	left.Moves = nil
	return left
}

// forgetCommands offer a way out of failed deletes that may never succeed.
func (sg Suggester) forgetCommands(stack record.StackID, items []deploy.ItemResult) []string {
	var lines []string
	for _, it := range items {
		if it.Action == action.Delete && it.Result == event.Failed && len(lines) < maxListed {
			forget := sg.app.Line("state", "forget", stack.String(), it.ID, "--gen", strconv.Itoa(it.Gen))
			lines = append(lines, words.ForgetIfUndeletable.With(forget).String())
		}
	}
	return lines
}

package stackinfo

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
)

// HasLeftList reports whether reclaim.yaml listed a stack at its last deploy or plan, and no longer does. isObsolete is
// set if the stack also has resources, and no listed stack appears to be its renamed successor or to need one of those
// resources.
func (si *Reader) HasLeftList(ctx context.Context, v record.View, id record.StackID) (hasLeft, isObsolete bool, _ error) {
	file := optional.Value(si.Project()) // A broken file lists no stacks, and must not stop a status.
	if len(file.Stacks) == 0 || file.Stacks[id.Name].Name != "" {
		return false, false, nil
	}
	last, err := lastDeployedOrPlanned(v, id)
	wasListed := last != nil && last.Basis.CDK.Stack == "" && slices.Contains(last.Basis.AppStacks, id.Name)
	if !wasListed {
		return false, false, err
	}
	isNeeded := false
	for _, name := range file.Names() {
		s := StackOfProject(file, name, file.Stacks[name].Template)
		// Another reclaim.yaml may lie in a folder below this one, and have no stack in common with it.
		isSameApp := slices.Contains(last.Basis.AppStacks, s.Name) && s.HasLeft(ctx, last)
		hasLeft = hasLeft || isSameApp
		isNeeded = isNeeded || s.mayNeed(ctx, v, id)
	}
	records, err := record.UsableRecords(v, id)
	return hasLeft, hasLeft && len(records) > 0 && !isNeeded, record.SkipDamaged(err)
}

// lastDeployedOrPlanned returns a stack's last deploy, or nil. For a stack without runs, it builds a substitute from
// the last plan.
func lastDeployedOrPlanned(v record.View, id record.StackID) (*record.Run, error) {
	runs, err := v.Runs(id)
	if err := record.SkipDamaged(err); err != nil {
		return nil, err
	}
	if len(runs) > 0 {
		return record.LastDeploy(runs), nil
	}
	p, err := plan.LastUsable(v, id)
	if p == nil {
		return nil, err
	}
	return &record.Run{Stack: id, Template: p.Template.Path, Basis: p.Basis}, nil
}

// markUnlisted marks a stack that was removed from reclaim.yaml, and suggests destroying the stack if it is obsolete.
func (si *Reader) markUnlisted(v record.View, s *Status) error {
	hasLeft, isObsolete, err := si.HasLeftList(context.Background(), v, s.ID)
	s.Removed = s.Removed || hasLeft
	s.Unlisted = hasLeft
	if isObsolete {
		s.destroy = new(command.Words(command.Destroy, workspace.ShortName(v, s.ID)))
	}
	return err
}

// markRemoved marks a stack that was removed from its CDK app, and suggests destroying the stack unless the app still
// needs it.
func (s *Status) markRemoved(v record.View, runs []record.Run, apps assembly.Cache) (err error) {
	for _, r := range runs {
		if r.Template == s.Template && r.Plan != "" {
			s.Removed = r.Basis.CDK.Stack != "" && apps.Removed(r.Template, r.Basis.CDK.Stack)
		}
	}
	if dir, plansRewriteIt := assembly.AppAbove(s.Template); s.Removed && plansRewriteIt {
		// The last plan may have synthesized another branch, so check the last deploy instead.
		s.Replan = new(command.PlanOf(fileutil.Relative(dir), "")) // A plan that names the stack would not find it.
		s.Removed, err = deployedWithout(v, s.ID.Name, assembly.Root(s.Template))
	}
	if s.Removed && len(s.Counts) > 0 && !StillNeeded(context.Background(), v, s.ID, apps[assembly.Root(s.Template)]) {
		// The removal is only inferred, so the command does not override termination protection.
		s.destroy = new(command.Words(command.Destroy, workspace.ShortName(v, s.ID)))
	}
	return err
}

// deployedWithout reports whether the CDK app lacked the named stack at the newest deploy from the assembly in dir.
func deployedWithout(v record.View, stack, dir string) (bool, error) {
	newest := &record.Run{}
	ids, err := v.Stacks()
	if err := record.SkipDamaged(err); err != nil {
		return false, err
	}
	for _, id := range ids {
		runs, err := v.Runs(id)
		if err := record.SkipDamaged(err); err != nil {
			return false, err
		}
		last := record.LastWithParameters(runs)
		if last != nil && assembly.Root(last.Template) == dir && last.Began.After(newest.Began) {
			newest = last
		}
	}
	return len(newest.Basis.AppStacks) > 0 && !slices.Contains(newest.Basis.AppStacks, stack), nil
}

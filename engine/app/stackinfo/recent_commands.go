package stackinfo

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// recentCommands is how many of the user's deploy commands tell which stacks the user usually works on.
const recentCommands = 10

// A RecentCommand stands for the user's recent deploy commands that had the same stacks.
type RecentCommand struct {
	Stacks []record.StackID
	Times  int
	// Plan plans what the last of those commands has deployed. It is nil for a single stack, and if the request cannot
	// be repeated in this shell.
	Plan *command.Invocation
}

// RecentCommands groups this user's last deploy commands from this folder by their stacks. The most frequent comes
// first. Of two that are equally frequent, the one that was used last comes second, because a release ends a day's work.
func (si *Reader) RecentCommands(ctx context.Context) ([]RecentCommand, error) {
	isOwn := si.ownDeployFilter()
	return si.Read(ctx, func(v record.View) (recent []RecentCommand, _ error) {
		ids, err := v.Stacks()
		if err != nil {
			return nil, err
		}
		var own []*record.Run
		for _, id := range ids {
			runs, err := v.Runs(id)
			if record.SkipDamaged(err) != nil {
				return nil, err
			}
			own = append(own, lists.Where(runs, isOwn)...)
		}
		slices.SortStableFunc(own, func(a, b *record.Run) int { return b.Began.Compare(a.Began) })
		commands := lists.GroupBy(own, (*record.Run).CommandID)
		for _, runs := range commands[:min(len(commands), recentCommands)] {
			stacks := stacksOfCommand(runs[0])
			i := slices.IndexFunc(recent, func(c RecentCommand) bool { return slices.Equal(c.Stacks, stacks) })
			if i >= 0 {
				recent[i].Times++
				continue
			}
			recent = append(recent, RecentCommand{Stacks: stacks, Times: 1, Plan: si.planOfCommand(v, runs[0], stacks)})
		}
		slices.Reverse(recent)
		slices.SortStableFunc(recent, func(a, b RecentCommand) int { return cmp.Compare(b.Times, a.Times) })
		return recent, nil
	})
}

// ownDeployFilter returns a function that reports whether this user has deployed files of this folder in a run. Below a
// reclaim.yaml, the folder is that of the file.
func (si *Reader) ownDeployFilter() func(*record.Run) bool {
	self := si.Owner()
	workTree := si.WorkTree()
	folder := optional.Value(si.Getwd())
	if file := optional.Value(si.Project()); file.Path != "" {
		folder = filepath.Dir(file.Path)
	}
	return func(run *record.Run) bool {
		isOfUser := run.Owner.SystemUser() == self.SystemUser() && (si.TeamStore() == nil || run.Owner.SharesHost(self))
		isOfWorkTree := cmp.Or(run.Basis.Checkout.WorkTree, workTree) == workTree
		return deploysFiles(run) && isOfUser && isOfWorkTree && fileutil.IsInside(folder, run.Template)
	}
}

// stacksOfCommand returns the stacks that a run's command has selected, by name.
func stacksOfCommand(run *record.Run) []record.StackID {
	stacks := []record.StackID{run.Stack}
	if run.Release != nil {
		stacks = append(stacks, lists.Map(run.Release.Stacks, func(m record.Member) record.StackID { return m.Stack })...)
	}
	slices.SortFunc(stacks, func(a, b record.StackID) int { return cmp.Compare(a.String(), b.String()) })
	return slices.Compact(stacks)
}

// planOfCommand returns RecentCommand.Plan. It keeps only the flags that say what is planned.
func (si *Reader) planOfCommand(v record.View, run *record.Run, stacks []record.StackID) *command.Invocation {
	if len(stacks) == 1 || run.Request == nil || len(run.Request.Targets) == 0 {
		return nil
	}
	stored := si.invocationOfRun(v, run)
	if stored.Region != "" { // In this shell's Region, the same names are other stacks.
		return nil
	}
	inv := &command.Invocation{Verb: command.Plan, Targets: stored.Targets, Inputs: stored.Inputs}
	inv.Parameters = lists.Filter(inv.Parameters, func(arg string) bool { return !command.IsSecret(arg) })
	return inv
}

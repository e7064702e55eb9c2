package stackinfo

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/command"
)

// An Interruption says how far an unfinished release has got in each of its stacks.
type Interruption struct {
	Run          *record.Execution // the run by which the release was found
	Before       *record.Execution // the newest run that was live in one of its stacks when it began, or nil
	Stacks       []InterruptedStack
	NeverStarted []record.Member
	// Overtaken is set if a later run may have changed one of its stacks.
	Overtaken bool
	// Checkout is the commit that a deploy would use now. It is nil if this checkout lacks the templates, and empty without git.
	Checkout *record.Git
	// Destroy repeats the command if that was the destroy of an app. Otherwise it is nil.
	Destroy *command.Invocation
}

// An InterruptedStack is a stack that an unfinished release has started.
type InterruptedStack struct {
	Path     string
	Plan     *plan.Plan // nil if the store no longer keeps it
	Timeline *runevents.Timeline
	InFlight map[record.Ref]*record.InFlight // the run's calls whose outcome is not known
}

// IsCheckedOut reports whether a deploy would certainly use the same source as the release did.
func (in *Interruption) IsCheckedOut() bool {
	git := in.Run.Basis.Git
	wasCleanCommit := git.Commit != "" && !git.Dirty
	return wasCleanCommit && in.Checkout != nil && *in.Checkout == git
}

// Interruption describes the release of a run, such as Status.Interrupted. It reads the store and the checkout.
func (si *Reader) Interruption(ctx context.Context, run *record.Execution) (*Interruption, error) {
	in := &Interruption{Run: run}
	members, err := workspace.Read(ctx, si.Workspace, func(v record.View) ([]member, error) {
		if run.Verb == record.VerbDestroy && run.Request != nil {
			in.Destroy = new(si.invocationOfRun(v, run))
		}
		return si.membersOf(v, run)
	})
	if err != nil {
		return nil, err
	}
	isAutomaticRollback := run.Of != "" && !run.Release.IsRollback() // The pending stacks are those of its deploy.
	source := &plan.Plan{Basis: run.Basis, Template: plan.TemplateRef{Path: run.Template}}
	for _, m := range members {
		if m.run == nil {
			if m.Pending && !isAutomaticRollback {
				in.NeverStarted = append(in.NeverStarted, m.Member)
			}
			continue
		}
		stack, err := si.interruptedStack(ctx, m)
		if err != nil {
			return nil, err
		}
		in.Stacks = append(in.Stacks, stack)
		in.addHistory(m)
		if m.Stack == run.Stack && stack.Plan != nil {
			source = withItsApp(si.InThisCheckout(stack.Plan))
		}
	}
	if !si.isOfOtherCheckout(source) {
		in.Checkout = checkoutOf(ctx, sourceFile(source))
	}
	return in, nil
}

// addHistory notes what has run in a stack before and after the release.
func (in *Interruption) addHistory(m member) {
	if m.run.ID == in.Run.ID { // The run may have ended since the caller read it.
		in.Run = m.run
	}
	in.Overtaken = in.Overtaken || slices.ContainsFunc(m.runs[m.at+1:], mayHaveChangedStack)
	at := liveBefore(m.runs, m.at)
	if at >= 0 && (in.Before == nil || m.runs[at].Began.After(in.Before.Began)) {
		in.Before = &m.runs[at]
	}
}

// sourceFile returns a file that a new plan of p's stack needs. A CDK app writes its templates again.
func sourceFile(p *plan.Plan) string {
	if app := AppOf(p); app != nil && assembly.IsApp(app.Dir) {
		return filepath.Join(app.Dir, project.CDKFile)
	}
	return p.Template.Path
}

// checkoutOf returns the commit that a file is checked out at, or nil if the file cannot be found.
func checkoutOf(ctx context.Context, file string) *record.Git {
	_, err := os.Stat(file)
	if err != nil {
		return nil
	}
	commit, dirty := project.Commit(ctx, file)
	return &record.Git{Commit: commit, Dirty: dirty}
}

// interruptedStack reads a run's timeline, and corrects it by the store. A kill can lose the last events, another
// machine has none at all, and a recovery may have resolved a task since.
func (si *Reader) interruptedStack(ctx context.Context, m member) (InterruptedStack, error) {
	past, pastErr := si.Past(ctx, *m.run)
	state, stateErr := si.Records(ctx, m.Stack)
	if err := cmp.Or(pastErr, stateErr); err != nil {
		return InterruptedStack{}, err
	}
	stack := InterruptedStack{Path: m.Path, Plan: past.Plan, Timeline: past.Timeline()}
	stack.Timeline.CorrectByStore(m.run, past.Steps, state.Records)
	stack.InFlight = map[record.Ref]*record.InFlight{}
	for i := range state.Records {
		if r := &state.Records[i]; r.InFlight != nil && r.InFlight.Execution == m.run.ID {
			stack.InFlight[r.Ref()] = r.InFlight
		}
	}
	return stack, nil
}

package stackinfo

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// An Interruption describes an unfinished release: the stacks that it has started, and how it can be continued.
type Interruption struct {
	Run          *record.Run // the run by which the release was found; never an automatic rollback
	Stacks       []InterruptedStack
	NeverStarted []record.Member // the stacks that wait for the release
	// Checkout is the commit that a deploy would use now. It is nil if this checkout lacks the templates, and empty without git.
	Checkout *record.Git
	// Destroy repeats the command if that was the destroy of an app. Otherwise it is nil.
	Destroy   *command.Invocation
	Condition *Condition // of all those stacks
	// CanFinish is set if "deploy --finish" would accept the release. SuggestsFinish is set if that is the best way on.
	CanFinish, SuggestsFinish bool
}

// An InterruptedStack is a stack that an unfinished release has started.
type InterruptedStack struct {
	Path     string
	Plan     *plan.Plan // nil if the store no longer keeps it
	Run      *record.Run
	Rollback *AutomaticRollback // may be nil
	Template string             // the file of Plan in this checkout, or ""
	// Overtaken is set if a later run, other than Rollback, may have changed the stack.
	Overtaken bool
	IsOpen    bool // Run has stopped short, and its work has not ended
	isLocked  bool // by Run
}

// Runs returns the stack's runs in the release, oldest first.
func (st InterruptedStack) Runs() []*record.Run {
	if st.Rollback == nil {
		return []*record.Run{st.Run}
	}
	return []*record.Run{st.Run, st.Rollback.Run}
}

// Interruption describes the release of a run, such as Status.Interrupted. It reads the store and the checkout.
func (si *Reader) Interruption(ctx context.Context, run *record.Run) (*Interruption, error) {
	in := &Interruption{}
	var work *release.OpenWork
	members, err := si.Read(ctx, func(v record.View) ([]member, error) {
		runs, err := v.Runs(run.Stack)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		run = cmp.Or(record.UndoneAutomaticallyBy(run, runs), run)
		if run.Verb == record.VerbDestroy && run.Request != nil {
			in.Destroy = new(si.invocationOfRun(v, run))
		}
		work, err = release.ReadOpenWork(v, run.Stack, run.Basis.AppStacks)
		if err != nil {
			return nil, err
		}
		return si.membersOf(v, run)
	})
	if err != nil {
		return nil, err
	}
	in.Run = run
	source := &plan.Plan{Basis: run.Basis, Template: plan.TemplateRef{Path: run.Template}}
	for _, m := range members {
		if m.run == nil {
			if slices.Contains(work.WaitingFor(run), m.Stack) {
				in.NeverStarted = append(in.NeverStarted, m.Member)
			}
			continue
		}
		st, err := si.Read(ctx, m.readInterrupted)
		if err != nil {
			return nil, err
		}
		st.IsOpen = work.IsOpen(m.run)
		if st.Plan != nil {
			here := si.InThisCheckout(st.Plan)
			st.Template = here.Template.Path
			if m.Stack == run.Stack {
				source = withItsApp(here)
			}
		}
		in.Stacks = append(in.Stacks, st)
		if m.run.ID == run.ID { // The run may have ended since the caller read it.
			in.Run = m.run
		}
	}
	if !si.isOfOtherCheckout(source) {
		in.Checkout = checkoutOf(ctx, sourceFile(source))
	}
	si.addFinishing(ctx, in, members)
	in.Condition, err = si.Read(ctx, func(v record.View) (*Condition, error) { return si.conditionOfRelease(v, in) })
	return in, err
}

// readInterrupted describes a member that has a run.
func (m member) readInterrupted(v record.View) (InterruptedStack, error) {
	p, planErr := plan.LoadUsable(v, m.run.Plan)
	rollback, rollbackErr := m.readRollback(v)
	st := InterruptedStack{Path: m.Path, Plan: p, Run: m.run, Rollback: rollback, isLocked: m.lock != nil}
	st.Overtaken = slices.ContainsFunc(m.runs[m.at+1:], func(later record.Run) bool {
		return mayHaveChangedStack(later) && !later.IsAutomaticRollbackOf(m.run)
	})
	return st, cmp.Or(planErr, rollbackErr)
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

// A ReleaseStack is one stack of a release, with all its runs.
type ReleaseStack struct {
	ID        record.StackID
	Runs      []record.Run
	Run       *record.Run // its run in the release, or nil
	Overtaken bool        // a later run may have changed the stack
}

// StacksOfRelease returns the stacks of a run's release.
func (si *Reader) StacksOfRelease(v record.View, run *record.Run) ([]ReleaseStack, error) {
	members, err := si.membersOf(v, run)
	return lists.Map(members, func(m member) ReleaseStack {
		return ReleaseStack{ID: m.Stack, Runs: m.runs, Run: m.run, Overtaken: m.isOvertaken()}
	}), err
}

func (m member) isOvertaken() bool {
	return m.run != nil && slices.ContainsFunc(m.runs[m.at+1:], mayHaveChangedStack)
}

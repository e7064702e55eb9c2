package app

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The guards of CloudFormation's stack end with it, so an import stores them as the stack's own (S80).

// carryGuards gives an import the guards of CloudFormation's stacks. Its lines include those that an earlier import has stored, since
// the user may have turned them off in CloudFormation to let this one finish.
func (a *App) carryGuards(ctx context.Context, im *Import, stacks []*cfn.Stack) {
	im.Guards = cfn.Guards(stacks)
	im.workspace.guards = record.GivenGuards{Guards: im.Guards}
	runs, _ := a.runs(ctx, im.Stack) // alreadyImported has read them
	if all := record.StoredGuards(runs).And(im.Guards...); len(all) > 0 {
		im.GuardLines = project.GuardLines(im.Stack.Name, all)
	}
	if slices.ContainsFunc(stacks, func(s *cfn.Stack) bool { return s.Policy != nil }) {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasPolicy.With().String())
	}
	if len(stacks[0].Triggers) > 0 {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasAlarms.With().String())
	}
}

// checkLastStep sets im.Stranded if CloudFormation's stack must stay. Consent to lose a policy that cannot be read names the stack.
func (a *App) checkLastStep(im *Import, stacks []*cfn.Stack, allowed []string) error {
	unread := lists.Filter(stacks, func(s *cfn.Stack) bool { return s.PolicyErr != nil })
	forResources := lists.Filter(allowed, func(name string) bool {
		_, isResource := stacks[0].Resources[name]
		return name != im.Stack.Name || isResource
	})
	if err := a.checkInit(im, stacks, forResources); err != nil {
		return err
	}
	if len(unread) > 0 {
		flags := []string{plan.GrantUnguarded.Flag(), im.Stack.Name}
		im.consentFlags = append(im.consentFlags, flags...)
		im.consentLoses = words.Join(", ", im.consentLoses, "the stack policy of "+unread[0].Name)
		if !slices.Contains(allowed, im.Stack.Name) {
			im.Stranded = cmp.Or[error](im.Stranded, words.ImportPolicyUnread.With(unread[0].Name, unread[0].PolicyErr, command.Shell(flags...)).AsRefusal())
		}
	}
	if stacks[0].Protected {
		im.Stranded = cmp.Or[error](im.Stranded, words.ImportProtected.With(stacks[0].Name).AsRefusal())
		im.unprotect = command.Shell(slices.Concat([]string{"aws", "cloudformation", "update-termination-protection",
			"--no-enable-termination-protection", "--stack-name", stacks[0].Name, "--region", im.Stack.Scope.Region},
			command.Optional("--profile", a.Profile))...)
	}
	return nil
}

// checkLastStepOfRecorded is checkLastStep where an earlier import has recorded the resources. The stack may be changing, or gone.
func (a *App) checkLastStepOfRecorded(ctx context.Context, im *Import, r ImportRequest) error {
	stacks, err := cfn.ReadRemaining(ctx, im.service, r.Stack)
	if err != nil || len(stacks) == 0 {
		return err
	}
	a.carryGuards(ctx, im, stacks)
	return a.checkLastStep(im, stacks, r.AllowUnguarded)
}

// AdviseOnLettingGo returns the commands that finish an import whose resources are recorded.
func (a *App) AdviseOnLettingGo(im *Import) (advice command.Advice) {
	if im.unprotect != "" {
		advice.Add(im.unprotect)
	}
	args := append([]string{"import", "--from-cloudformation", im.Stack.Name}, im.consentFlags...)
	advice.AddLosing(a.Line(args...), im.consentLoses)
	return advice
}

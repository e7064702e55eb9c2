package handover

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/serverless"
	"reclaim/engine/inspect"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// An import's last step deletes the CloudFormation stack. This file finds the obstacles to that step. They appear in the
// review, but do not prevent a trial.

// blockLastStep adds a reason why CloudFormation's stack must stay.
func (im *Import) blockLastStep(why words.Message) {
	im.LastStepObstacles = append(im.LastStepObstacles, why.AsRefusal())
	im.Stays = append(im.Stays, inspect.Remark{Code: why.Code, Text: why.String()})
}

// checkLastStep finds all reasons why the CloudFormation stack cannot be deleted. The user approves the loss of an
// unreadable stack policy by passing the stack's name to --allow-unguarded.
func (ho *Handover) checkLastStep(ctx context.Context, set *ImportSet, im *Import) error {
	top := im.stacks[0]
	allowed := im.flags.AllowUnguarded
	forResources := lists.Filter(allowed, func(name string) bool {
		_, isResource := top.Resources[name]
		return name != im.Stack.Name || isResource
	})
	if err := ho.checkInit(im, im.stacks, forResources); err != nil {
		return err
	}
	if unread := lists.Filter(im.stacks, func(s *cfn.Stack) bool { return s.PolicyErr != nil }); len(unread) > 0 {
		im.consent = append(im.consent, im.Stack.Name)
		im.consentLoses = words.Join(", ", im.consentLoses, "the stack policy of "+unread[0].Name)
		if !slices.Contains(allowed, im.Stack.Name) {
			im.blockLastStep(words.ImportPolicyUnread.With(unread[0].Name, unread[0].PolicyErr, command.Shell(plan.ApprovalUnguarded.Flag(), im.Stack.Name)))
		}
	}
	if top.Protected {
		im.blockLastStep(words.ImportProtected.With(top.Name))
	}
	// CloudFormation does not know which services read a stack's outputs while they are packaged, so this only warns.
	_, isServerless := top.Outputs[serverless.MarkerOutput]
	if isServerless && !set.request.KeepStack {
		ho.TellOnce(words.ImportEndsServerlessReads.With(top.Name))
	}
	if err := set.checkExports(ctx, im); err != nil {
		return err
	}
	return ho.checkReaders(ctx, set, im)
}

// checkReaders prevents deleting a CloudFormation stack whose outputs are read by a stack that stays on trial. Without
// those outputs, the later update that sets Retain on the reading stack would fail.
func (ho *Handover) checkReaders(ctx context.Context, set *ImportSet, im *Import) error {
	importers, err := ho.stackInfo.TrialImporters(ctx, im.Stack)
	if err != nil {
		return err
	}
	for _, name := range importers {
		reader := record.StackID{Name: name, Scope: im.Stack.Scope}
		answers, err := ho.answersInCloudFormation(ctx, reader)
		if err != nil {
			return err
		}
		goesFirst := slices.ContainsFunc(set.Stacks, func(other *Import) bool { return other.Stack == reader })
		if !goesFirst && readsOutputOf(answers, reader, im.Stack) {
			im.blockLastStep(words.ImportOutputRead.With(name))
			indirect := optional.Value(ho.stackInfo.TrialImporters(ctx, reader)) // They are only named in the advice.
			im.importers = lists.Unique(slices.Concat(im.importers, indirect, []string{name}))
		}
	}
	return nil
}

// answersInCloudFormation returns the external values, such as other stacks' outputs, that a stack's template read when
// the stack was imported. It returns nil if the stack is not on trial.
func (ho *Handover) answersInCloudFormation(ctx context.Context, id record.StackID) ([]resource.Answered, error) {
	runs, err := ho.Runs(ctx, id)
	if run := record.CustodyOf(runs).Trial(); run != nil {
		return run.Basis.Answers, err
	}
	return nil, err
}

// readsOutputOf reports whether reader's lookups include a Fn::GetStackOutput of stack. CloudFormation does not list such
// readers.
func readsOutputOf(answers []resource.Answered, reader, stack record.StackID) bool {
	return slices.ContainsFunc(answers, func(a resource.Answered) bool {
		return a.Kind == resource.LookupOutput && producerOf(a, reader) == stack
	})
}

// checkExports prevents deleting a CloudFormation stack if a stack outside this import uses one of its exported outputs.
func (set *ImportSet) checkExports(ctx context.Context, im *Import) error {
	goesFirst := func(name string) bool {
		return slices.ContainsFunc(set.Stacks, func(other *Import) bool { return other != im && other.has(name, im.Stack.Scope) })
	}
	var outside []string
	for _, s := range im.stacks {
		for _, export := range s.Exports {
			users := slices.DeleteFunc(slices.Clone(s.Importers[export]), goesFirst)
			if len(users) > 0 {
				im.blockLastStep(words.ImportExportUsed.With(export, strings.Join(users, ", ")))
			}
			outside = append(outside, users...)
		}
	}
	all, err := withTheirImporters(ctx, im.service, outside)
	im.importers = slices.DeleteFunc(all, goesFirst)
	return err
}

// withTheirImporters returns the root stacks of the named stacks and of all their direct and indirect importers.
// Importers come first, which is the order in which CloudFormation can delete them.
func withTheirImporters(ctx context.Context, service cfn.Service, names []string) (_ []string, failure error) {
	tops := func(names []string) (tops []string) {
		for _, name := range names {
			s, err := service.Describe(ctx, name)
			failure = cmp.Or(failure, err)
			if s != nil {
				tops = append(tops, cfn.NameOf(cmp.Or(s.RootID, s.ParentID, s.Name)))
			}
		}
		return tops
	}
	order := lists.Postorder(tops(names), func(name string) (importers []string) {
		stacks, err := cfn.ReadRemaining(ctx, service, name)
		failure = cmp.Or(failure, err)
		for _, s := range stacks {
			for _, export := range s.Exports {
				importers = append(importers, tops(s.Importers[export])...)
			}
		}
		return importers
	})
	return order, failure
}

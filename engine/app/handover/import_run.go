package handover

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
)

// ImportResults has the combined result of each stack's runs. A stack that never started has no entry.
type ImportResults map[*Import]*runner.Result

// Succeeded reports whether every run succeeded.
func (results ImportResults) Succeeded() bool {
	for _, r := range results {
		if r.Exit != deploy.ExitDone {
			return false
		}
	}
	return true
}

// Import records the resources of all stacks, exporters first. Then, if set.LetsGo, it deletes the CloudFormation stacks,
// importers first (S50). It stops at the first unsuccessful run, and repeating the command resumes there. controlOf
// receives the label for a run's progress lines, or "".
func (ho *Handover) Import(ctx context.Context, set *ImportSet, controlOf func(label string) prepare.Control) (ImportResults, error) {
	results := ImportResults{}
	recordStack := func(ctx context.Context, env deploy.Env, im *Import) (deploy.Outcome, error) {
		ho.linkToOwnTemplate(ctx, im)
		im.survey.Plan.Basis.ImportedWith = set.namesBeside(im)
		im.survey.Plan.Basis.ImportFlags = append(set.flagsFrom(im), set.ignoringArgs()...)
		return deploy.Import(ctx, env, im.survey, ho.Parallel)
	}
	letGo := func(ctx context.Context, env deploy.Env, im *Import) (deploy.Outcome, error) {
		return deploy.LetGo(ctx, env, deploy.LastStep{
			Stack:        im.Stack,
			Service:      im.service,
			Guards:       im.Guards,
			ImportedWith: set.namesBeside(im),
			FollowsTrial: im.survey == nil && !im.Gone,
		})
	}
	var writesDenied error
	for _, im := range set.Stacks {
		if im.survey == nil {
			continue
		}
		label := ""
		if len(set.Stacks) > 1 {
			label = im.Path
		}
		r, err := runner.Execute(ctx, ho.runner, im.opened, controlOf(label), recordStack, im)
		writesDenied = cmp.Or(writesDenied, r.WritesDenied)
		if !results.add(im, r, err) {
			return results, err
		}
	}
	if !set.LetsGo() {
		return results, nil
	}
	if writesDenied != nil {
		return results, writesDenied
	}
	for _, im := range slices.Backward(set.Open()) {
		r, err := runner.Execute(ctx, ho.runner, im.opened, controlOf(""), letGo, im) // Its only item is the stack.
		if !results.add(im, r, err) {
			return results, err
		}
	}
	return results, nil
}

// namesBeside returns the names of the set's other unfinished stacks, for the command that resumes a killed import. It
// includes only stacks in the same account and Region, because stack names cannot select another.
func (set *ImportSet) namesBeside(im *Import) (names []string) {
	for _, other := range set.Open() {
		if other != im && other.Stack.Scope == im.Stack.Scope {
			names = append(names, other.Stack.Name)
		}
	}
	return names
}

// flagsFrom returns the flags that im and the later stacks need when a killed import is resumed. Values are prefixed with
// stack names, because the resuming command does not use the app's paths.
func (set *ImportSet) flagsFrom(im *Import) (args []string) {
	namesSeveral := len(set.namesBeside(im)) > 0
	for _, next := range set.Stacks[slices.Index(set.Stacks, im):] {
		if next.survey == nil || next.Stack.Scope != im.Stack.Scope {
			continue
		}
		prefix := ""
		if namesSeveral {
			prefix = next.Stack.Name + ":"
		}
		args = append(args, set.recordingArgs(next.flags, prefix)...)
	}
	return args
}

// add merges a run's result into the stack's earlier result, and reports whether the run succeeded.
func (results ImportResults) add(im *Import, r runner.Result, err error) bool {
	if err != nil {
		return false
	}
	var earlier deploy.Outcome
	if before := results[im]; before != nil {
		earlier = before.Outcome
	}
	if r.Exit != deploy.ExitStore { // Drop the advice for this stack, because AdviseOnImport covers the whole set.
		r.Advice = command.Advice{}
	}
	r.Outcome = deploy.Join(earlier, r.Outcome)
	results[im] = &r
	return r.Exit == deploy.ExitDone
}

// linkToOwnTemplate records the path of the user's source instead of the saved template's path, so that later suggestions
// name that source. The stored template text is still CloudFormation's.
func (ho *Handover) linkToOwnTemplate(ctx context.Context, im *Import) {
	p := im.survey.Plan
	saved := p.Template.Path
	listed := im.opened.Project.Entry(im.Stack.Name)
	if listed.Template != "" && im.member.Request.CDK == nil {
		p.Template.Path = listed.Template
	} else if s := ho.stackOfNearbyApp(ctx, im); s != nil {
		_, hasApp := assembly.AppAbove(s.Assembly.Dir)
		p.Template.Path = s.Template
		p.Basis.CDK = record.CDK{Stack: s.Name, Rerun: hasApp && len(s.Assembly.Context) == 0}
	}
	source := prepare.SourceOf(ctx, ho.Workspace, im.opened, p.Template.Path)
	p.Basis.Template = source.BesideStore
	if p.Template.Path != saved {
		p.Basis.Repository = source.Repository()
	}
}

// stackOfNearbyApp finds the stack in the CDK app that the user named, or else in the current folder's app, or returns
// nil. Errors are ignored, because the import does not need that app.
func (ho *Handover) stackOfNearbyApp(ctx context.Context, im *Import) *assembly.Stack {
	if s := im.member.Request.CDK; s != nil || !assembly.IsApp(".") {
		return s
	}
	settings, err := ho.SettingsOf(fileutil.WorkingDir())
	if err != nil {
		return nil
	}
	all, err := assembly.Read(settings.OutputDir())
	if err != nil {
		all, err = ho.selector.Synthesize(ctx, ".", command.Inputs{}, prepare.Use{NamesOnly: true})
	}
	if err != nil {
		return nil
	}
	return prepare.StackIn(all, im.Stack)
}

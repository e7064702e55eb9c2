package handover

import (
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

// ImportResults has what the runs of each stack have done. It lacks the stacks that nothing was started for.
type ImportResults map[*Import]*runner.Result

// Succeeded reports whether every run has ended well.
func (results ImportResults) Succeeded() bool {
	for _, r := range results {
		if r.Exit != deploy.ExitDone {
			return false
		}
	}
	return true
}

// Import records all stacks, exporters first. Only then does it delete CloudFormation's stacks, importers first, if the set lets go
// (S50). It stops at the first run that does not end well. The same command goes on from there.
// controlOf gets the name that a run needs before its items in the lines of progress, or "".
func (ho *Handover) Import(ctx context.Context, set *ImportSet, controlOf func(label string) prepare.Control) (ImportResults, error) {
	results := ImportResults{}
	recordStack := func(ctx context.Context, env deploy.Env, im *Import) (deploy.Outcome, error) {
		ho.linkToOwnTemplate(ctx, im)
		im.survey.Plan.Basis.ImportedWith = set.namesBeside(im)
		im.survey.Plan.Basis.ImportFlags = append(set.flagsFrom(im), set.ignoringArgs()...)
		return deploy.Import(ctx, env, im.survey, ho.Parallel)
	}
	letGo := func(ctx context.Context, env deploy.Env, im *Import) (deploy.Outcome, error) {
		return deploy.LetGo(ctx, env, im.Stack, im.service, im.Guards, set.namesBeside(im))
	}
	for _, im := range set.Stacks {
		if im.survey == nil {
			continue
		}
		label := ""
		if len(set.Stacks) > 1 {
			label = im.Path
		}
		r, err := runner.Execute(ctx, ho.runner, im.opened, controlOf(label), recordStack, im)
		if !results.add(im, r, err) {
			return results, err
		}
	}
	if !set.LetsGo() {
		return results, nil
	}
	for _, im := range slices.Backward(set.Open()) {
		r, err := runner.Execute(ctx, ho.runner, im.opened, controlOf(""), letGo, im) // Its only item is the stack.
		if !results.add(im, r, err) {
			return results, err
		}
	}
	return results, nil
}

// namesBeside names the other open stacks that go on with one after a kill. A command with names reaches only one scope.
func (set *ImportSet) namesBeside(im *Import) (names []string) {
	for _, other := range set.Open() {
		if other != im && other.Stack.Scope == im.Stack.Scope {
			names = append(names, other.Stack.Name)
		}
	}
	return names
}

// flagsFrom returns the flags that a stack and those after it need after a kill. That command goes by names, not by an app's paths.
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
		args = append(args, next.flags.recordingArgs(prefix)...)
	}
	return args
}

// add joins a run to the stack's earlier one, and reports whether it has ended well.
func (results ImportResults) add(im *Import, r runner.Result, err error) bool {
	if err != nil {
		return false
	}
	var earlier deploy.Outcome
	if before := results[im]; before != nil {
		earlier = before.Outcome
	}
	if r.Exit != deploy.ExitStore { // Any other advice is for this stack alone, and the set has its own.
		r.Advice = command.Advice{}
	}
	r.Outcome = deploy.Join(earlier, r.Outcome)
	results[im] = &r
	return r.Exit == deploy.ExitDone
}

// linkToOwnTemplate makes an import's run name the user's own source in place of the saved file, so that all later advice does.
// What the run stores as its template is still CloudFormation's.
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
	source := ho.selector.SourceOf(ctx, im.opened, p.Template.Path)
	p.Basis.Template = source.BesideStore
	if p.Template.Path != saved {
		p.Basis.Repository = source.Repository()
	}
}

// stackOfNearbyApp finds a stack in the CDK app that was named, or else in that of the current folder. It is nil if it is in neither.
// An app that cannot be run or read is none of the import's business.
func (ho *Handover) stackOfNearbyApp(ctx context.Context, im *Import) *assembly.Stack {
	if s := im.member.Request.CDK; s != nil || !assembly.IsApp(".") {
		return s
	}
	settings, err := ho.SettingsOf(fileutil.Absolute("."))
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

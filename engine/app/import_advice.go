package app

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// AdviseOnImport returns the commands that go on after a set's runs. results is nil if it was only reviewed.
func (a *App) AdviseOnImport(ctx context.Context, set *ImportSet, results ImportResults) command.Advice {
	var advice command.Suggestions
	r := set.request
	isRecorded := func(im *Import) bool { return im.survey == nil || results[im] != nil }
	allRecorded := len(lists.Filter(set.Stacks, isRecorded)) == len(set.Stacks)
	onTrial := lists.Filter(set.Stacks, func(im *Import) bool { return a.halfImported(ctx, im.Stack) })
	switch {
	case len(set.readable()) < len(set.Stacks):
		a.addAllowingDrift(&advice, set)
	case results == nil && !allRecorded: // Protection must not be lifted yet, or the store would never have it.
		advice.Add(a.importAgain(set, true))
	case !allRecorded, !results.Succeeded() && set.records():
		advice.Add(a.importAgain(set, r.KeepStack))
	case len(onTrial) == 0:
		advice.Add(a.plansAfterImport(ctx, set)...)
	case set.StaysOnTrial():
		advice.Add(a.plansAfterImport(ctx, set)...)
		a.addFinishing(&advice, set)
		ids := lists.Map(onTrial, func(im *Import) record.StackID { return im.Stack })
		a.offerEndOfTrial(ctx, &advice, ids, a.endOfTrial(ctx, set, ids))
	default:
		a.addFinishing(&advice, set)
	}
	return a.advice(advice...)
}

// addAllowingDrift has one command for all stacks, if only drift has them refused. Any other error has its own next step.
func (a *App) addAllowingDrift(advice *command.Suggestions, set *ImportSet) {
	allowing := *set
	for _, im := range lists.Filter(set.Stacks, func(im *Import) bool { return im.Err != nil }) {
		if im.Plan == nil {
			return
		}
		drifted := lists.Map(im.survey.DriftToAllow(), im.qualify)
		if len(drifted) == 0 {
			return
		}
		allowing.request.AllowDrift = slices.Concat(allowing.request.AllowDrift, drifted)
	}
	keepStack := set.request.KeepStack || set.request.DryRun
	advice.Add(remarked(a.importAgain(&allowing, keepStack), words.ImportAcceptsDrift))
}

// addFinishingTrials is the way on for plans that have nothing left but what their trials block.
func (a *App) addFinishingTrials(ctx context.Context, advice *command.Suggestions, p prospect) {
	var finished []record.StackID
	for _, part := range p.plans() {
		if !part.Any(isBlockedByTrial) || slices.Contains(finished, part.Stack) {
			continue
		}
		if !a.halfImported(ctx, part.Stack) { // The plan was saved, and the import has been finished since.
			advice.Add(p.inv.As(command.Plan).Suggest())
			return
		}
		advice.Add(remarked(command.Verbatim(a.finishImportCommand(ctx, part.Stack)), words.TrialFinishUnblocks))
		finished = append(finished, a.withTrialImporters(ctx, part.Stack)...)
	}
}

// addTrialParameters offers the plan that keeps the parameters of an ended trial, where this one would undo them.
func (a *App) addTrialParameters(advice *command.Suggestions, p prospect) {
	var values []string
	for _, part := range p.parts {
		for _, assignment := range part.Plan.TrialParameters {
			values = append(values, p.parts.Qualify(part, assignment))
		}
	}
	if len(values) > 0 && p.inv.Verb == command.Deploy {
		p.inv.Parameters = slices.Concat(p.inv.Parameters, values)
		advice.Add(remarked(p.inv.As(command.Plan).Suggest(), words.TrialKeepsParameters))
	}
}

func isBlockedByTrial(it *plan.Item) bool { return slices.ContainsFunc(it.Why, isTrialsBlock) }

func isTrialsBlock(why words.Fact) bool {
	return why.Code == words.StillInCloudFormation || why.Code == words.OtherMembersOnTrial
}

// importArgs name a set's stacks as the user did.
func (set *ImportSet) importArgs() []string {
	return slices.Concat([]string{"import", "--from-cloudformation"}, set.request.Targets, set.contextArgs(), set.ignoringArgs())
}

func (set *ImportSet) ignoringArgs() []string {
	if !set.request.IgnoreCloudFormation {
		return nil
	}
	return []string{"--ignore-cloudformation"}
}

func (set *ImportSet) contextArgs() []string {
	conceals := func(text string) bool {
		return slices.ContainsFunc(set.Stacks, func(im *Import) bool { return im.Plan != nil && im.survey.Graph.Conceals(text) })
	}
	return command.Each("--context", printableContext(set.request.Context, conceals))
}

// recordingArgs repeat the flags that recording needs, with a prefix before each value.
// The parameters are NoEcho ones, so none shows its value (S32).
func (f ImportFlags) recordingArgs(prefix string) []string {
	parameters := lists.Map(f.Parameters, func(arg string) string {
		if strings.Contains(command.NameOf(arg), params.FilePrefix) {
			return arg
		}
		return command.Secret(command.NameOf(arg))
	})
	each := func(flag string, values []string) []string {
		return command.Each(flag, lists.Map(values, func(v string) string { return prefix + v }))
	}
	return slices.Concat(each("--parameters", parameters), each("--attribute", f.Attributes), each("--allow-drift", f.AllowDrift))
}

// importAgain repeats a request with all that recording needs.
func (a *App) importAgain(set *ImportSet, keepStack bool) command.Suggestion {
	r := set.request
	args := slices.Concat(set.importArgs(), command.Optional("--out", r.Folder), r.recordingArgs(""))
	if keepStack {
		return command.Words(append(args, "--keep-stack")...)
	}
	return command.Words(append(args, command.Each(plan.GrantUnguarded.Flag(), r.AllowUnguarded)...)...)
}

// addFinishing adds the commands that finish an import whose resources are recorded, in their order.
func (a *App) addFinishing(advice *command.Suggestions, set *ImportSet) {
	args := append(set.importArgs(), command.Optional("--out", set.request.Folder)...) // The last step reads the saved templates.
	var loses string
	for _, im := range slices.Backward(set.Stacks) {
		others := slices.DeleteFunc(slices.Clone(im.importers), func(name string) bool { return name == im.Stack.Name })
		if len(others) > 0 {
			first := command.Words(a.inRegion(im.Stack.Scope, slices.Concat([]string{"import", "--from-cloudformation"}, others))...)
			advice.Add(remarked(first, words.ImportOfImporters))
		}
		if len(im.stacks) > 0 && im.stacks[0].Protected {
			advice.Add(remarked(command.Verbatim(a.unprotectCommand(im)), words.OnlyToFinish).Losing(im.unprotectingLoses()))
		}
		args = append(args, command.Each(plan.GrantUnguarded.Flag(), im.consent)...)
		loses = words.Join(", ", loses, im.consentLoses)
	}
	line := command.Words(args...)
	if set.StaysOnTrial() { // Nobody has asked to finish yet.
		line = remarked(line, words.TrialFinishes)
	}
	advice.Add(line.Losing(loses))
}

func (im *Import) unprotectingLoses() string {
	if !im.LosesProtection {
		return ""
	}
	return "the protection of " + im.Stack.Name + ", unless reclaim.yaml has protect: true"
}

func (a *App) unprotectCommand(im *Import) string {
	listed, _ := a.listed(im.Stack.Name) // Opening the stack has read the file.
	profile := cmp.Or(a.Profile, listed.Profile, a.routeOf(im.Stack.Name, listed).profile)
	return command.Shell(slices.Concat([]string{"aws", "cloudformation", "update-termination-protection",
		"--no-enable-termination-protection", "--stack-name", im.Stack.Name, "--region", im.Stack.Scope.Region},
		command.Optional("--profile", profile))...)
}

// inRegion adds the flag to a command's arguments that a stack outside the shell's region needs.
func (a *App) inRegion(scope resource.Scope, args []string) []string {
	return append(args, command.Optional("--region", a.regionToName(scope))...)
}

// endOfTrial names the app only if that has nothing but stacks on trial, since a destroy would delete the resources of any other.
func (a *App) endOfTrial(ctx context.Context, set *ImportSet, onTrial []record.StackID) string {
	ids := a.withTrialImporters(ctx, onTrial...)
	isWholeApp := set.namesApp && set.isWhole
	allAreOnTrial := len(onTrial) == len(set.Stacks)
	hasOutsideImporter := len(ids) != len(onTrial)
	if isWholeApp && allAreOnTrial && !hasOutsideImporter {
		return a.Line(slices.Concat([]string{command.Destroy}, set.request.Targets, set.contextArgs())...)
	}
	return a.destroyEach(ctx, ids)
}

// addEndingTrials offers to destroy only the stacks on trial, where a destroy would also delete the resources of others.
func (a *App) addEndingTrials(ctx context.Context, advice *command.Suggestions, p prospect) {
	if p.begun || len(p.inv.Only) > 0 {
		return
	}
	var onTrial []record.StackID
	for _, part := range lists.Filter(p.plans(), (*plan.Plan).DestroysStack) {
		if a.halfImported(ctx, part.Stack) {
			onTrial = append(onTrial, part.Stack)
		}
	}
	isMixed := len(onTrial) > 0 && len(onTrial) < len(p.parts)
	if isMixed {
		destroys := a.destroyEach(ctx, a.withTrialImporters(ctx, onTrial...))
		a.offerEndOfTrial(ctx, advice, onTrial, destroys)
	}
}

// offerEndOfTrial adds the line that ends the trials of some stacks, or says why a part of it would be refused.
func (a *App) offerEndOfTrial(ctx context.Context, advice *command.Suggestions, ids []record.StackID, line string) {
	obstacles := a.trialObstacles(ctx, ids...)
	for _, obstacle := range obstacles {
		a.notify(obstacle)
	}
	if len(obstacles) == 0 {
		advice.Add(remarked(command.Verbatim(line), words.TrialEndsAlone))
	}
}

// wayOutOfTrial is for a user who wants to export a stack that is on trial.
func (a *App) wayOutOfTrial(ctx context.Context, id record.StackID) words.Fact {
	obstacles := a.trialObstacles(ctx, id)
	if len(obstacles) > 0 {
		return words.TrialUnfinishedHeld.With(a.finishImportCommand(ctx, id), obstacles)
	}
	return words.LeaveOnTrial.With(a.finishImportCommand(ctx, id), a.destroyEach(ctx, a.withTrialImporters(ctx, id)))
}

// withTrialImporters returns some stacks and those on trial that import from them, in the order in which their trials can end.
func (a *App) withTrialImporters(ctx context.Context, ids ...record.StackID) []record.StackID {
	return lists.Postorder(ids, func(id record.StackID) []record.StackID {
		return lists.Map(a.trialImporters(ctx, id), func(name string) record.StackID { return record.StackID{Name: name, Scope: id.Scope} })
	})
}

func (a *App) destroyEach(ctx context.Context, ids []record.StackID) string {
	return strings.Join(lists.Map(ids, func(id record.StackID) string { return a.Line(command.Destroy, a.ShortName(ctx, id)) }), " && ")
}

// plansAfterImport plan the app if one was named, and otherwise each stack by the source that its import has found.
func (a *App) plansAfterImport(ctx context.Context, set *ImportSet) (lines command.Suggestions) {
	if set.namesApp {
		return command.Suggestions{a.planOfImportedApp(ctx, set)}
	}
	for _, im := range set.Stacks {
		status, _ := a.Status(ctx, im.Stack) // The import counts even if this read fails.
		planning := cmp.Or(status.presentPlan, status.Replan)
		if planning == nil {
			continue
		}
		inv := *planning
		if len(inv.Targets) > 0 {
			inv.Targets = slices.Concat([]string{fileutil.Relative(inv.Targets[0])}, inv.Targets[1:])
		}
		inv.Parameters = lists.Unique(slices.Concat(inv.Parameters, a.secretsOfImport(ctx, im)))
		lines.Add(inv.Suggest())
	}
	return lines
}

// preferSAMProject points a plan at the template of the samconfig.toml in this folder, if the stack has only been imported, and that
// file names it. The import's run cannot name that template, because samconfig.toml is passed over for one that has a stack already.
func (a *App) preferSAMProject(p *plan.Plan, last *record.Execution) {
	listed, _ := a.listed(p.Stack.Name) // The plan reports a broken file.
	path := samconfig.In(fileutil.Absolute("."))
	hasOwnSource := last.Verb != record.VerbImport || last.Basis.CDK.Stack != "" || listed.Template != ""
	if hasOwnSource || path == "" {
		return
	}
	c, err := samconfig.Read(path, samconfig.DefaultEnv)
	if err == nil && c.Stack == p.Stack.Name && project.IsSource(c.DefaultTemplate()) {
		p.Template = plan.TemplateRef{Path: c.DefaultTemplate(), ConfigEnv: c.Env}
	}
}

func (a *App) planOfImportedApp(ctx context.Context, set *ImportSet) command.Suggestion {
	args := slices.Concat([]string{command.Plan}, set.request.Targets, set.contextArgs())
	selected := Paths(set.Selection.Members)
	needsOthers := func(m *Member) bool {
		return m.request.cdk != nil && slices.ContainsFunc(m.needs, func(path string) bool { return !slices.Contains(selected, path) })
	}
	if slices.ContainsFunc(set.Selection.Members, needsOthers) { // CloudFormation may still have those alone, which would refuse the plan.
		args = append(args, "--exclusively")
	}
	for _, im := range set.Stacks {
		args = append(args, command.Each("--parameters", lists.Map(a.secretsOfImport(ctx, im), im.qualify))...)
	}
	return command.Words(args...)
}

// secretsOfImport has a placeholder for each parameter of which the import, or a deploy on trial, has stored only a hash.
func (a *App) secretsOfImport(ctx context.Context, im *Import) []string {
	runs, _ := a.runs(ctx, im.Stack) // The import counts even if this read fails.
	return a.secretsToGive(runs)
}

// secretsToGive has a placeholder for each secret parameter that the next plan of a stack needs on its command line.
func (a *App) secretsToGive(runs []record.Execution) (args []string) {
	last := record.LastWithParameters(runs)
	if last == nil {
		return nil
	}
	listed, _ := a.listed(last.Stack.Name) // The plan reports a broken file.
	for _, name := range last.Basis.Parameters.Keys() {
		_, isListed := listed.Parameters[name]
		isLacking := last.Basis.Parameters[name].HasSensitive() && last.Basis.Encrypted[name] == nil
		isInEnvironment := last.Verb != record.VerbImport && a.Getenv(params.Variable(name)) != ""
		if isLacking && !isListed && !isInEnvironment {
			args = append(args, command.Secret(name))
		}
	}
	return args
}

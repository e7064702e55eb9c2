package handover

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/decide"
	"reclaim/engine/input/params"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// AdviseOnImport returns the commands to suggest after an import. results is nil if the import was only reviewed.
func (ho *Handover) AdviseOnImport(ctx context.Context, set *ImportSet, results ImportResults) command.Advice {
	var advice command.Suggestions
	r := set.request
	isRecorded := func(im *Import) bool { return im.survey == nil || results[im] != nil }
	allRecorded := len(lists.Filter(set.Stacks, isRecorded)) == len(set.Stacks)
	onTrial := lists.Filter(set.Stacks, func(im *Import) bool { return optional.Value(ho.stackInfo.HalfImported(ctx, im.Stack)) })
	switch {
	case len(set.readable()) < len(set.Stacks):
		ho.addAllowingDrift(&advice, set)
	case results == nil && !allRecorded:
		// Record first: if the user disabled termination protection now, it would never be stored.
		advice.Add(ho.importAgain(set, true))
	case !allRecorded, !results.Succeeded() && set.records():
		advice.Add(ho.importAgain(set, r.KeepStack))
	case len(onTrial) == 0:
		advice.Add(ho.plansAfterImport(ctx, set)...)
	case set.StaysOnTrial():
		advice.Add(ho.plansAfterImport(ctx, set)...)
		ho.addFinishing(&advice, set)
		ids := lists.Map(onTrial, func(im *Import) record.StackID { return im.Stack })
		ho.adviser.OfferEndOfTrial(ctx, &advice, ids, ho.endOfTrial(ctx, set, ids))
	default:
		ho.addFinishing(&advice, set)
	}
	return ho.Advice(advice...)
}

// addAllowingDrift suggests one import command with --allow-drift for all stacks, if drift is the only reason for the
// refusal. Other errors carry their own advice.
func (ho *Handover) addAllowingDrift(advice *command.Suggestions, set *ImportSet) {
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
	advice.Add(stackinfo.Remarked(ho.importAgain(&allowing, keepStack), words.ImportAcceptsDrift))
}

// importArgs returns the start of an import command, with the stacks named as the user typed them.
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
	return command.Each("--context", stackinfo.PrintableContext(set.request.Context, conceals))
}

// recordingArgs returns the flags that are needed to record the resources, with prefix before each value. Parameter
// values are replaced by placeholders, because the parameters are NoEcho. So are secret attributes (S32).
func (set *ImportSet) recordingArgs(f ImportFlags, prefix string) []string {
	parameters := lists.Map(f.Parameters, func(arg string) string {
		if strings.Contains(command.NameOf(arg), params.FilePrefix) {
			return arg
		}
		return command.Secret(command.NameOf(arg))
	})
	attributes := lists.Map(f.Attributes, func(arg string) string {
		name, text, _ := strings.Cut(arg, "=")
		sealsIt := func(im *Import) bool { return im.survey != nil && im.survey.HasSecretAttribute(text) }
		if decide.IsSecretAttribute(name, text) || slices.ContainsFunc(set.Stacks, sealsIt) {
			return command.Secret(name)
		}
		return arg
	})
	each := func(flag string, values []string) []string {
		return command.Each(flag, lists.Map(values, func(v string) string { return prefix + v }))
	}
	return slices.Concat(each("--parameters", parameters), each("--attribute", attributes), each("--allow-drift", f.AllowDrift))
}

// importAgain returns the command that repeats an import, with all flags that are needed to record the resources.
func (ho *Handover) importAgain(set *ImportSet, keepStack bool) command.Suggestion {
	r := set.request
	args := slices.Concat(set.importArgs(), command.Optional("--out", r.Folder), set.recordingArgs(r.ImportFlags, ""))
	if keepStack {
		return command.Words(append(args, "--keep-stack")...)
	}
	return command.Words(append(args, command.Each(plan.ApprovalUnguarded.Flag(), r.AllowUnguarded)...)...)
}

// addFinishing adds the commands that finish an import whose resources are recorded, in their order.
func (ho *Handover) addFinishing(advice *command.Suggestions, set *ImportSet) {
	args := append(set.importArgs(), command.Optional("--out", set.request.Folder)...) // The last step reads the saved templates.
	var loses string
	for _, im := range slices.Backward(set.Stacks) {
		others := slices.DeleteFunc(slices.Clone(im.importers), func(name string) bool { return name == im.Stack.Name })
		if len(others) > 0 {
			first := command.Words(ho.InRegion(im.Stack.Scope, slices.Concat([]string{"import", "--from-cloudformation"}, others))...)
			advice.Add(stackinfo.Remarked(first, words.ImportOfImporters))
		}
		if len(im.stacks) > 0 && im.stacks[0].Protected {
			advice.Add(stackinfo.Remarked(command.Verbatim(ho.unprotectCommand(im)), words.OnlyToFinish).Losing(im.unprotectingLoses()))
		}
		args = append(args, command.Each(plan.ApprovalUnguarded.Flag(), im.consent)...)
		loses = words.Join(", ", loses, im.consentLoses)
	}
	line := command.Words(args...)
	if set.StaysOnTrial() { // Nobody has asked to finish yet.
		line = stackinfo.Remarked(line, words.TrialFinishes)
	}
	advice.Add(line.Losing(loses))
}

func (im *Import) unprotectingLoses() string {
	if !im.LosesProtection {
		return ""
	}
	return "the protection of " + im.Stack.Name + ", unless reclaim.yaml has protect: true"
}

func (ho *Handover) unprotectCommand(im *Import) string {
	listed := im.opened.Project.Entry(im.Stack.Name)
	profile := cmp.Or(ho.Profile, listed.Profile, ho.RouteOf(im.Stack.Name, listed).Profile)
	return command.Shell(slices.Concat([]string{"aws", "cloudformation", "update-termination-protection",
		"--no-enable-termination-protection", "--stack-name", im.Stack.Name, "--region", im.Stack.Scope.Region},
		command.Optional("--profile", profile))...)
}

// endOfTrial returns the destroy command that ends the trials. The command names the app only if all its stacks are on
// trial, because destroying any other stack would delete real resources.
func (ho *Handover) endOfTrial(ctx context.Context, set *ImportSet, onTrial []record.StackID) string {
	ids := ho.adviser.WithTrialImporters(ctx, onTrial...)
	isWholeApp := set.namesApp && set.isWhole
	allAreOnTrial := len(onTrial) == len(set.Stacks)
	hasOutsideImporter := len(ids) != len(onTrial)
	if isWholeApp && allAreOnTrial && !hasOutsideImporter {
		return ho.Line(slices.Concat([]string{command.Destroy}, set.request.Targets, set.contextArgs())...)
	}
	return ho.adviser.DestroyEach(ctx, ids)
}

// trialExportRefusal returns the message that tells a user who tries to export a stack on trial how to finish or end the
// trial.
func (ho *Handover) trialExportRefusal(ctx context.Context, id record.StackID) words.Message {
	obstacles := ho.stackInfo.TrialObstacles(ctx, id)
	if len(obstacles) > 0 {
		return words.TrialUnfinishedBlocks.With(ho.stackInfo.FinishImportCommand(ctx, id), obstacles)
	}
	return words.CFNExportOnTrial.With(ho.stackInfo.FinishImportCommand(ctx, id), ho.adviser.DestroyEach(ctx, ho.adviser.WithTrialImporters(ctx, id)))
}

// plansAfterImport suggests planning the app, if the user named one. Otherwise it suggests planning each stack from the
// source that the import found.
func (ho *Handover) plansAfterImport(ctx context.Context, set *ImportSet) (lines command.Suggestions) {
	if set.namesApp {
		return command.Suggestions{ho.planOfImportedApp(ctx, set)}
	}
	for _, im := range set.Stacks {
		status := optional.Value(ho.stackInfo.Status(ctx, im.Stack)) // A failed read only omits advice.
		planning := cmp.Or(status.PresentPlan, status.Replan)
		if planning == nil {
			continue
		}
		inv := *planning
		if len(inv.Targets) > 0 {
			inv.Targets = slices.Concat([]string{fileutil.Relative(inv.Targets[0])}, inv.Targets[1:])
		}
		inv.Parameters = lists.Unique(slices.Concat(inv.Parameters, ho.secretsOfImport(ctx, im)))
		lines.Add(inv.Suggest())
	}
	return lines
}

func (ho *Handover) planOfImportedApp(ctx context.Context, set *ImportSet) command.Suggestion {
	args := slices.Concat([]string{command.Plan}, set.request.Targets, set.contextArgs())
	selected := prepare.Paths(set.Selection.Members)
	needsOthers := func(m *prepare.Member) bool {
		return m.Request.CDK != nil && slices.ContainsFunc(m.Needs, func(path string) bool { return !slices.Contains(selected, path) })
	}
	if slices.ContainsFunc(set.Selection.Members, needsOthers) {
		// Those dependencies may not be imported yet, and planning them would be refused.
		args = append(args, "--exclusively")
	}
	for _, im := range set.Stacks {
		args = append(args, command.Each("--parameters", lists.Map(ho.secretsOfImport(ctx, im), im.qualify))...)
	}
	return command.Words(args...)
}

// secretsOfImport returns a --parameters placeholder for each secret of which the store has only a hash.
func (ho *Handover) secretsOfImport(ctx context.Context, im *Import) []string {
	runs := optional.Value(ho.Runs(ctx, im.Stack)) // A failed read only omits advice.
	return ho.stackInfo.SecretsToGive(runs)
}

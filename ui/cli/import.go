package cli

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

var importCommand = spec{
	use:   "import --from-cloudformation STACK|APP [STACK...]",
	short: "Import stacks from CloudFormation",
	long: `Saves each stack's template as a file and finds its resources. After you
confirm, Reclaim records and tags the resources, and checks that a deploy would
change nothing. It then sets every resource to Retain and deletes the
CloudFormation stack. The stack's tags are kept. Reclaim continues to enforce
its termination protection, stack policy and rollback alarms, as guards.

--keep-stack starts a trial, which keeps the CloudFormation stacks. Import again
to finish, or end the trial with "reclaim destroy", which then deletes nothing.

Pass stack names in any order, the folder of a CDK app (such as . or ./infra),
or reclaim.yaml. If an ID or a parameter exists in several of the stacks, write
it as STACK:ID in flags. The CloudFormation stacks are deleted only if the app
passes the checks of "reclaim validate".

No resource is deleted. If an import is interrupted, run it again.`,
	example: `  reclaim import --from-cloudformation shop --dry-run
  reclaim import --from-cloudformation . --keep-stack
  reclaim import --from-cloudformation shop --yes --scope 123456789012/eu-west-1`,
	flags: runFlags + "from-cloudformation context out parameters attribute allow-drift allow-unguarded dry-run keep-stack ignore-cloudformation",
	flagHelp: flagHelp{
		"out":                   "save the templates in `FOLDER` (default: the current folder)",
		"parameters":            "NoEcho parameters: `NAME=VALUE`, or file://FILE",
		"allow-unguarded":       "delete the CloudFormation stack even though cfn-init on `ID` (or a type or pattern) reads from it; pass the stack's name if its stack policy cannot be read",
		"yes":                   "do not ask for confirmation",
		"ignore-cloudformation": "continue even if a pipeline of the CDK app deploys the stack",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).importStacks,
}

func (s *session) importStacks(ctx context.Context) error {
	request, err := s.importRequest()
	if err != nil {
		return err
	}
	s.app.ReadOnly = request.DryRun
	set, err := s.app.Handover.PlanImport(ctx, request)
	if err != nil {
		return err
	}
	s.rep.text = s.page().Import(set)
	err = cmp.Or(lists.Map(set.Scopes(), s.checkScope)...)
	runs := err == nil && set.HasWork() && !request.DryRun
	if runs {
		err = s.approveImport(ctx, set)
	}
	switch {
	case err != nil:
		s.reportImport(set, nil, command.Advice{})
		return err
	case !runs:
		s.reportImport(set, nil, s.app.Handover.AdviseOnImport(ctx, set, nil))
		return nil
	}
	return s.runImport(ctx, set)
}

func (s *session) importRequest() (r handover.ImportRequest, _ error) {
	o := &s.opt
	if o.cloudFormation == "" {
		return r, errors.New("import takes --from-cloudformation STACK. To take over one resource: " +
			s.app.Line("deploy", "FILE", "--take-over", "ID=PHYSICAL"))
	}
	more, parameters := splitParameters(s.args, o.Parameters, func(arg string) bool { return strings.Contains(arg, "=") })
	lacksValue := func(arg string) bool { return !strings.ContainsAny(arg, "=:") }
	if len(more) > 0 && slices.ContainsFunc(parameters, lacksValue) {
		return r, errors.New("--parameters takes NAME=VALUE") // or the value, perhaps a secret, would be shown as a stack's name
	}
	r = handover.ImportRequest{Targets: slices.Concat([]string{o.cloudFormation}, more), Context: o.Context, Folder: o.out,
		DryRun: o.dryRun, KeepStack: o.keepStack, IgnoreCloudFormation: o.IgnoreCloudFormation}
	r.ImportFlags = handover.ImportFlags{Parameters: parameters, Attributes: o.attributes, AllowDrift: o.allowDrift, AllowUnguarded: o.Unguarded}
	return r, nil
}

// approveImport asks once for all stacks. The answer for a single one is its name.
func (s *session) approveImport(ctx context.Context, set *handover.ImportSet) error {
	scopes := set.Scopes()
	if len(scopes) > 1 && s.app.Scope == "" && !s.interactive() {
		return noTerminal("--yes --scope " + strings.Join(lists.Map(scopes, resource.Scope.String), ","))
	}
	names := lists.Map(set.Open(), func(im *handover.Import) string { return im.Stack.Name })
	question := "Take " + workspace.ShortList(names) + " over from CloudFormation?"
	if !set.LetsGo() {
		question = "Take " + workspace.ShortList(names) + " on trial? CloudFormation deletes nothing."
	}
	answer := "yes"
	if len(names) == 1 {
		answer = names[0]
	}
	return s.requireYes(ctx, scopes[0], question, answer)
}

func (s *session) runImport(ctx context.Context, set *handover.ImportSet) error {
	output, err := s.openRunOutput()
	if err != nil {
		return err
	}
	stop := s.interrupt.graceful()
	results, err := s.app.Handover.Import(ctx, set, func(label string) prepare.Control { return prepare.Control{Sink: output.sink(label), Stop: stop} })
	s.interrupt.reset()
	closeErr := output.close()
	var advice command.Advice
	if err == nil { // An error has its own next step.
		advice = s.app.Handover.AdviseOnImport(ctx, set, results)
	}
	s.reportImport(set, results, advice)
	s.fail(closeErr)
	return err
}

// reportImport makes the reply of each stack: how its runs have ended, or else its review.
func (s *session) reportImport(set *handover.ImportSet, results handover.ImportResults, advice command.Advice) {
	sel := newSelection(set.Selection)
	sel.result.Advice = advice
	for _, im := range set.Stacks {
		s.forStack(sel, func() error { return s.replyWithImport(im, results[im], len(set.Stacks) > 1) })
	}
	s.endStacks(sel)
	if only := set.Stacks[0]; !sel.OfApp {
		only.Advice = advice
		if r := results[only]; r != nil {
			r.Join(advice)
		}
	}
	trialHasBegun := set.StaysOnTrial() && len(results) > 0 && results.Succeeded()
	if trialHasBegun && len(advice.Next) > 0 {
		s.rep.text += s.page().Trial()
	}
	s.rep.text += s.page().Advice(advice)
}

func (s *session) replyWithImport(im *handover.Import, r *runner.Result, needsHeading bool) error {
	if !im.Stack.IsZero() {
		s.rep.stack = im.Stack.String()
	}
	if im.Err == nil || im.Plan != nil {
		s.rep.result = im
	}
	if r != nil && needsHeading {
		s.rep.text += s.page().StackHeading(im.Path)
	}
	if r != nil {
		s.reportResult(s.page(), r)
	}
	failures := im.LastStepObstacles
	if s.opt.dryRun {
		failures = im.InvalidSources
	}
	if !s.opt.keepStack {
		for _, why := range failures {
			s.fail(why)
		}
	}
	return im.Err
}

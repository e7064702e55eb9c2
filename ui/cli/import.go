package cli

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/words"
)

var importCommand = spec{
	use:   "import --from-cloudformation STACK",
	short: "Take over a CloudFormation stack",
	long: `Saves the stack's template as a file and finds its resources. After your review
it records and tags them, and checks that a deploy would change nothing. Then it
sets every resource to Retain and deletes CloudFormation's stack. That stack's
termination protection, stack policy and rollback alarms become its guards here.

No resource is deleted. If an import is cut off, run it again.`,
	example: `  reclaim import --from-cloudformation shop --dry-run
  reclaim import --from-cloudformation shop
  reclaim import --from-cloudformation shop --yes --scope 123456789012/eu-west-1`,
	flags: runFlags + "from-cloudformation out parameters attribute allow-drift allow-unguarded dry-run keep-stack",
	flagHelp: flagHelp{
		"out":             "save the template in `FOLDER` (default: this one)",
		"parameters":      "NoEcho parameters: `NAME=VALUE`, or file://FILE",
		"allow-unguarded": "delete the stack although cfn-init on `ID`, a type or a pattern reads from it; or, given its name, although its policy cannot be read",
		"yes":             "do not ask",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).importStack,
}

func (s *session) importStack(ctx context.Context) error {
	o := &s.opt
	if o.cloudFormation == "" || len(s.args) > 0 {
		return errors.New("import takes --from-cloudformation STACK. To take over one resource: " +
			s.app.Line("deploy", "FILE", "--take-over", "ID=PHYSICAL"))
	}
	attributes, err := app.Assignments("--attribute", o.attributes)
	if err != nil {
		return err
	}
	im, err := s.app.PlanImport(ctx, app.ImportRequest{Stack: o.cloudFormation, Folder: o.out, Parameters: o.Parameters,
		Attributes: attributes, AllowDrift: o.allowDrift, AllowUnguarded: o.Unguarded})
	if err != nil {
		return err
	}
	s.rep.stack = im.Stack.String()
	s.rep.result = im
	s.rep.text = s.page().Import(im, !o.keepStack && im.Refusal == nil && im.Stranded == nil)
	if err := cmp.Or(s.checkScope(im.Stack.Scope), im.Refusal); err != nil {
		return err
	}
	nothingLeft := o.keepStack && im.Plan == nil // the resources are recorded already, and the stack is to stay
	if im.Stranded != nil && (o.dryRun || o.keepStack) {
		s.flushText()
		s.note("%s", im.Stranded)
	}
	if o.dryRun || nothingLeft {
		return nil
	}
	if im.Stranded != nil && im.Plan == nil {
		return words.ImportStaysNext.With(im.Stranded, strings.Join(s.app.AdviseOnLettingGo(im).Next, " && ")).AsRefusal()
	}
	if err := s.requireYes(ctx, im.Stack.Scope, "Take "+im.Stack.Name+" over from CloudFormation?", im.Stack.Name); err != nil {
		return err
	}
	r, err := s.execute(func(ctl app.Control) (app.Result, error) { return s.app.Import(ctx, im, o.keepStack, ctl) })
	if err != nil || o.keepStack || r.Exit != deploy.ExitDone {
		return err
	}
	return im.Stranded
}

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/ui/app"
)

type importOptions struct {
	app.ImportRequest
	attributes             []string
	yes, dryRun, keepStack bool
	events                 string
}

func (s *session) importCommand() *cobra.Command {
	var o importOptions
	c := &cobra.Command{
		Use:   "import --from-cloudformation STACK",
		Short: "Take over a CloudFormation stack",
		Long: `Saves the stack's template as a file and finds its resources. After your review
it records and tags them, and checks that a deploy would change nothing. Then it
sets every resource to Retain and deletes CloudFormation's stack.

No resource is deleted. If an import is cut off, run it again.`,
		Example: `  reclaim import --from-cloudformation shop --dry-run
  reclaim import --from-cloudformation shop
  reclaim import --from-cloudformation shop --yes --scope 123456789012/eu-west-1`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.importStack(ctx, &o, args) }),
	}
	f := c.Flags()
	f.StringVar(&o.Stack, "from-cloudformation", "", "name or ID of the `STACK`")
	f.StringVar(&o.Folder, "out", "", "save the template in `FOLDER` (default: this one)")
	f.StringArrayVar(&o.Parameters, "parameters", nil, "NoEcho parameters: `NAME=VALUE`, or file://FILE with JSON")
	f.StringArrayVar(&o.attributes, "attribute", nil, "a custom resource's attribute: `ID.NAME=VALUE`")
	f.StringSliceVar(&o.AllowDrift, "allow-drift", nil, "take `ID` over although the next deploy updates it")
	f.BoolVar(&o.dryRun, "dry-run", false, "only save the template and show the review")
	f.BoolVar(&o.keepStack, "keep-stack", false, "leave CloudFormation's stack until the next import")
	f.BoolVarP(&o.yes, "yes", "y", false, "do not ask")
	f.StringVar(&s.app.Scope, "scope", "", "fail unless calls go to `ACCOUNT/REGION`; required without a terminal")
	f.StringVar(&o.events, "events", "", "write events to `FILE` as NDJSON")
	s.parallelFlag(f)
	return c
}

func (s *session) importStack(ctx context.Context, o *importOptions, args []string) (err error) {
	if args, o.Parameters = splitParameters(args, o.Parameters); o.Stack == "" || len(args) > 0 {
		return errors.New("import takes --from-cloudformation STACK. To take over one resource: " +
			s.app.Line("deploy", "FILE", "--take-over", "ID=PHYSICAL"))
	}
	if o.Attributes, err = idValues("--attribute", o.attributes); err != nil {
		return err
	}
	im, err := s.app.PlanImport(ctx, o.ImportRequest)
	if err != nil {
		return err
	}
	s.rep.stack, s.rep.result = im.Stack.String(), im
	s.rep.text = s.page().Import(im.Stack, im.Plan, im.Files, !o.keepStack && im.Refusal == nil)
	if err := cmp.Or(s.checkScope(im.Stack.Scope), im.Refusal); err != nil || o.dryRun || o.keepStack && im.Plan == nil {
		return err
	}
	if err = s.checkUnattended(o.yes, im.Stack.Scope, ""); err == nil && !o.yes {
		err = s.require(ctx, fmt.Sprintf("Take %s over from CloudFormation?", im.Stack.Name), im.Stack.Name, errNotApproved)
	}
	if err == nil {
		_, err = s.execute(o.events, func(ctl app.Control) (app.Result, error) { return s.app.Import(ctx, im, o.keepStack, ctl) })
	}
	return err
}

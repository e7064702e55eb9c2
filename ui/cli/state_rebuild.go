package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/ui/app"
)

type rebuildOptions struct {
	sourceFlags
	from, allow string
}

type rebuiltJSON struct {
	deploy.Outcome
	Survey *plan.Survey `json:"survey"`
}

func (s *session) stateRebuildCommand() *cobra.Command {
	var o rebuildOptions
	c := &cobra.Command{
		Use:   "rebuild [FILE|STACK]",
		Short: "Rebuild a lost store from the tags in AWS",
		Long: `Finds the template's resources by their tags, lists them, asks for the stack's
name and records them. It changes nothing in AWS. Run it once for each stack.

Give the template and parameters of the last deploy: tags do not say what
depends on what, or what to retain. History cannot be rebuilt.`,
		ValidArgsFunction: s.completeTarget,
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.stateRebuild(ctx, &o, args) }),
	}
	f := c.Flags()
	o.add(f)
	o.contextFlag(f)
	s.transformFlag(f)
	f.StringVar(&o.from, "from", "", "use only the tags of the store with this `ID`")
	f.StringVar(&o.allow, "allow-rebuild", "", "allow rebuilding `STACK`; required without a terminal")
	return c
}

func (s *session) stateRebuild(ctx context.Context, o *rebuildOptions, args []string) error {
	request, err := s.oneStackRequest(ctx, &o.sourceFlags, args)
	if err != nil {
		return err
	}
	r, err := s.app.PrepareRebuild(ctx, request, o.from)
	if err != nil {
		return err
	}
	s.rep.stack, s.rep.result, s.rep.text = r.Stack.String(), rebuiltJSON{Survey: r.Survey}, s.page().Survey(r.Survey)
	switch name := r.Stack.Name; {
	case o.allow == "" && !s.interactive():
		err = noTerminal(command.Shell("--allow-rebuild", name))
	case o.allow == "":
		err = s.require(ctx, "Record these resources?", name, errNotApproved)
	case o.allow != name:
		err = fmt.Errorf("--allow-rebuild names %s, not %s. Nothing was changed", o.allow, name)
	}
	if err != nil {
		return err
	}
	result, err := s.execute("", func(ctl app.Control) (app.Result, error) { return s.app.Rebuild(ctx, r, ctl) })
	s.rep.result = rebuiltJSON{result.Outcome, r.Survey}
	return err
}

// oneStackRequest takes a template, or a CDK app and one of its stacks.
func (s *session) oneStackRequest(ctx context.Context, o *sourceFlags, args []string) (app.PlanRequest, error) {
	r, isCDK := s.cdkRequest(o, args)
	if !isCDK {
		return o.request(args)
	}
	r.Exclusively = true
	stacks, requests, err := s.cdkRequests(ctx, o, r)
	if err != nil {
		return app.PlanRequest{}, err
	}
	if len(stacks) != 1 {
		return app.PlanRequest{}, fmt.Errorf("name one stack: %s", app.ShortList(slices.Sorted(maps.Keys(requests))))
	}
	return requests[stacks[0].Path], nil
}

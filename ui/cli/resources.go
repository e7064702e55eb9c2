package cli

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
)

var resourcesCommand = spec{
	use:   "resources [STACK] [NAME]",
	short: "Show what is deployed",
	long: `Lists a stack's resources from the store, without a template or credentials.
With the NAME of a resource or a construct, it shows properties, outputs,
dependents and history.

--check also reads AWS, and marks resources that have drifted. It changes
nothing. For an exit code, use "reclaim drift --detailed-exitcode".` + inferredHelp,
	example: `  reclaim resources orders
  reclaim resources orders Api/Handler
  reclaim resources orders --check`,
	flags:     "check all parallel",
	flagHelp:  flagHelp{"check": "compare each resource with AWS", "all": "show each resource in full, including values set outside Reclaim"},
	completes: "STACK ID",
	run:       onInferredStacks((*session).resourcesOf),
}

type deployedJSON struct {
	*stackinfo.Deployed
	Resources []linkedResourceJSON `json:"resources"`
}

type linkedResourceJSON struct {
	stackinfo.Resource
	ConsoleLink string `json:"consoleLink,omitempty"`
}

func (s *session) resourcesOf(ctx context.Context, stacks []record.StackID) error {
	switch {
	case len(stacks) == 1:
		return s.resources(ctx, stacks[0])
	case len(s.args) > 1: // A resource's NAME needs one stack, so this lists the candidates.
		return onInferredStack((*session).resources)(s, ctx)
	}
	return s.readEach(ctx, newSelection(prepare.RecordedSelection(stacks)), (*session).resources)
}

func (s *session) resources(ctx context.Context, id record.StackID) error {
	read := s.app.StackInfo.Deployed
	if s.opt.check {
		read = s.app.Repair.Checked
	}
	d, err := read(ctx, id)
	if err != nil {
		return err
	}
	if len(s.args) > 1 {
		if err := s.narrowResources(d, s.arg(1)); err != nil {
			return err
		}
	}
	s.app.MaskHistories(ctx, id)
	inFull := len(s.args) > 1 || s.opt.all
	if inFull || s.json {
		histories, err := s.app.StackInfo.Histories(ctx, id)
		if err != nil {
			return err
		}
		for i := range d.Resources {
			d.Resources[i].History = histories[d.Resources[i].ID]
		}
	}
	d.Outputs = orEmpty(d.Outputs)
	d.Unreadable = orEmpty(d.Unreadable)
	withLink := func(r stackinfo.Resource) linkedResourceJSON {
		return linkedResourceJSON{r, describe.ConsoleLink(r.Record)}
	}
	s.rep.result = deployedJSON{d, orEmpty(lists.Map(d.Resources, withLink))}
	if inFull {
		s.rep.text = s.page().Resources(d)
	} else {
		s.rep.text = s.page().Deployed(d)
	}
	return nil
}

// narrowResources keeps the resources that a name means, and those inside its construct.
func (s *session) narrowResources(d *stackinfo.Deployed, name string) error {
	ids := slices.Concat(d.Names.Lookup(name), d.Names.Under(name))
	if len(ids) == 0 {
		if hint := template.DidYouMean(name, d.Names.All()); hint != "" {
			return fmt.Errorf("%s has no resource %s%s", d.Stack.Name, name, hint)
		}
		return fmt.Errorf("%s has no resource %q. Next: %s", d.Stack.Name, name, s.app.Line("resources", s.arg(0)))
	}
	d.Resources = slices.DeleteFunc(d.Resources, func(r stackinfo.Resource) bool { return !slices.Contains(ids, r.ID) })
	return nil
}

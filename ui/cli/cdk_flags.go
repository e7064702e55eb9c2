package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"reclaim/ui/app"
)

// cdkHelp ends the help of the commands that take a CDK app.
const cdkHelp = `

For a CDK app, name its folder or cdk.out, then stacks such as Api or 'Prod/*'.
Beside a cdk.json you can leave the folder out. With several stacks, write
STACK:ID in flags where an ID or a parameter is in more than one.`

func (o *sourceFlags) contextFlag(f *pflag.FlagSet) {
	f.StringArrayVarP(&o.context, "context", "c", nil, "pass `KEY=VALUE` to the CDK app")
}

func (s *session) addTemplateFlags(f *pflag.FlagSet, o *sourceFlags) {
	o.contextFlag(f)
	f.BoolVarP(&o.exclusively, "exclusively", "e", false, "leave out the CDK stacks that the named ones depend on")
	s.transformFlag(f)
}

// cdkRequest reports whether the arguments mean a CDK app. If so, it moves the parameters among them into o.
func (s *session) cdkRequest(o *sourceFlags, args []string) (app.CDKRequest, bool) {
	var names []string
	parameters := slices.Clone(o.parameters)
	for _, arg := range args {
		if len(o.parameters) > 0 && strings.ContainsAny(arg, "=:") {
			parameters = append(parameters, arg)
		} else {
			names = append(names, arg)
		}
	}
	if o.stack != "" {
		names = append(names, o.stack)
	}
	dir, stacks, ok := s.app.FindCDK(names)
	if !ok || o.file != "" || slices.Contains(names, "") {
		return app.CDKRequest{}, false
	}
	o.parameters = parameters
	return app.CDKRequest{Dir: dir, Stacks: stacks, Exclusively: o.exclusively, Context: o.context}, true
}

// cdkRequests selects an app's stacks and makes a request for each, by its path.
func (s *session) cdkRequests(ctx context.Context, o *sourceFlags, r app.CDKRequest) ([]app.CDKStack, map[string]app.PlanRequest, error) {
	if slices.ContainsFunc(o.parameters, func(p string) bool { return !strings.ContainsAny(p, "=:") }) {
		return nil, nil, errors.New("--parameters takes NAME=VALUE") // or the value, perhaps a secret, would be shown as a stack's name
	}
	stacks, err := s.app.CDKStacks(ctx, r)
	if err != nil {
		return nil, nil, err
	}
	split := &splitter{stacks: stacks, err: app.CheckCDK(stacks)}
	parameters, reset := split.parameters("--parameters", o.parameters), split.parameters("--reset-parameter", o.reset)
	takeOvers := split.ids("--take-over", o.takeOver, s.hasResource(ctx))
	requests := map[string]app.PlanRequest{}
	for _, stack := range stacks {
		takeOver, err := idValues("--take-over", takeOvers[stack.Path])
		split.err = cmp.Or(split.err, err)
		requests[stack.Path] = app.PlanRequest{CDK: &stack, Parameters: parameters[stack.Path], Reset: reset[stack.Path], TakeOver: takeOver}
	}
	return stacks, requests, split.err
}

// splitRunFlags gives each stack the approvals that name its resources. It leaves out the stacks that --only excludes.
func (s *session) splitRunFlags(ctx context.Context, o *runFlags, stacks []app.CDKStack) (map[string]*runFlags, error) {
	split, has := &splitter{stacks: stacks}, s.hasResource(ctx)
	replaces, deletes := split.ids("--allow-replace", o.replaces, has), split.ids("--allow-delete", o.deletes, has)
	losses, yours := split.ids("--allow-data-loss", o.losses, has), split.ids("--allow-probably-yours", o.probablyYours, has)
	decide, only := split.ids("--decide", o.decide, has), split.ids("--only", o.Only, has)
	out := map[string]*runFlags{}
	for _, stack := range stacks {
		own, at := *o, stack.Path
		own.replaces, own.deletes, own.losses, own.probablyYours, own.decide = replaces[at], deletes[at], losses[at], yours[at], decide[at]
		if own.Only = only[at]; len(own.Only) > 0 || len(o.Only) == 0 {
			out[at] = &own
		}
	}
	return out, split.err
}

func (s *session) hasResource(ctx context.Context) func(app.CDKStack, string) bool {
	return func(stack app.CDKStack, id string) bool { return id == "*" || s.app.HasResource(ctx, stack, id) }
}

// A splitter sorts flag values of the form [STACK:]NAME[=VALUE] by stack. Its errors never quote a VALUE, which may be a secret.
type splitter struct {
	stacks []app.CDKStack
	err    error
}

// parameters go to every stack that declares them.
func (s *splitter) parameters(flag string, values []string) map[string][]string {
	out := map[string][]string{}
	for _, v := range values {
		stacks, v := s.owners(flag, v, app.CDKStack.Takes)
		for _, stack := range stacks {
			out[stack.Path] = append(out[stack.Path], v)
		}
	}
	return out
}

// ids go to exactly one stack. Stages share their logical IDs, and an approval for Dev must not count for Prod (S25).
func (s *splitter) ids(flag string, values []string, has func(app.CDKStack, string) bool) map[string][]string {
	out := map[string][]string{}
	for _, v := range values {
		stacks, v := s.owners(flag, v, func(stack app.CDKStack, v string) bool { return has(stack, nameOf(v)) })
		if len(stacks) > 1 && v != "*" {
			s.err = cmp.Or(s.err, fmt.Errorf("%s %s fits several stacks: %s. Write STACK:%[2]s", flag, v, stackList(stacks)))
		}
		for _, stack := range stacks {
			out[stack.Path] = append(out[stack.Path], v)
		}
	}
	return out
}

// owners returns the stacks that a value is for, and the value without its STACK.
func (s *splitter) owners(flag, v string, has func(app.CDKStack, string) bool) ([]app.CDKStack, string) {
	for _, stack := range s.stacks {
		if rest, ok := strings.CutPrefix(v, stack.Path+":"); ok {
			return []app.CDKStack{stack}, rest
		}
	}
	if len(s.stacks) == 1 {
		return s.stacks, v
	}
	stacks := slices.DeleteFunc(slices.Clone(s.stacks), func(stack app.CDKStack) bool { return !has(stack, v) })
	if len(stacks) == 0 {
		s.err = cmp.Or(s.err, errors.New(flag+" "+nameOf(v)+" fits none of the stacks: "+stackList(s.stacks)))
	}
	return stacks, v
}

func nameOf(assignment string) string {
	name, _, _ := strings.Cut(assignment, "=")
	return name
}

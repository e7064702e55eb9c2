package cli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// cdkHelp ends the help of the commands that take a CDK app.
const cdkHelp = `

For a CDK app, name its folder or cdk.out, then stacks such as Api or 'Prod/*'.
Beside a cdk.json you can leave the folder out. With several stacks, write
STACK:ID in flags where an ID or a parameter is in more than one.`

// stacksJSON is the result of a command on a CDK app: one reply for each stack that it reached.
type stacksJSON struct {
	Stacks []replyJSON `json:"stacks"`
}

// A cdkApp is the selected stacks of a CDK app. The maps are by their paths.
type cdkApp struct {
	stacks  []assembly.Stack
	options map[string]*options
	scopes  map[string]resource.Scope // only of stacks that will be changed
}

// cdkUse says how much of an app a command needs.
type cdkUse struct {
	offline, exclusively bool
	namesOnly            bool // the assembly's errors do not matter
}

// findCDK selects the stacks that the arguments name. It returns nil if they mean no CDK app.
func (s *session) findCDK(ctx context.Context, use cdkUse) (*cdkApp, error) {
	o, assigns := s.opt, func(arg string) bool { return strings.ContainsAny(arg, "=:") }
	var names []string
	if names, o.parameters = splitParameters(s.args, o.parameters, assigns); o.stack != "" {
		names = append(names, o.stack)
	}
	file, _ := s.app.Project() // planning reports its problems
	dir, patterns, ok := file.FindCDK(names)
	if !ok || o.file != "" || o.plan != "" || slices.Contains(names, "") {
		return nil, nil
	}
	if slices.Contains(lists.Map(o.parameters, assigns), false) {
		return nil, errors.New("--parameters takes NAME=VALUE") // or the value, perhaps a secret, would be shown as a stack's name
	}
	stacks, err := s.app.CDKStacks(ctx, app.CDKRequest{Dir: dir, Stacks: patterns, Exclusively: o.exclusively || use.exclusively,
		Context: o.context, Offline: use.offline, NamesOnly: use.namesOnly})
	if err != nil {
		return nil, err
	}
	a := &cdkApp{stacks, map[string]*options{}, map[string]resource.Scope{}}
	return a, a.split(o, func(stack assembly.Stack, v string) bool { return v == "*" || s.app.HasResource(ctx, stack, nameOf(v)) })
}

// perStack returns the flags whose values have the form [STACK:]NAME[=VALUE].
func (o *options) perStack() map[string]*[]string {
	return map[string]*[]string{
		"--parameters": &o.parameters, "--reset-parameter": &o.reset, "--only": &o.Only, "--take-over": &o.takeOver, "--decide": &o.decide,
		"--allow-replace": &o.replaces, "--allow-delete": &o.deletes, "--allow-data-loss": &o.losses, "--allow-probably-yours": &o.probablyYours,
	}
}

// split gives each stack the flag values that are meant for it, and drops the stacks that --only excludes.
func (a *cdkApp) split(o options, hasResource func(assembly.Stack, string) bool) error {
	for _, stack := range a.stacks {
		own := o
		own.cdk, a.options[stack.Path] = &stack, &own
		for _, values := range own.perStack() {
			*values = nil
		}
	}
	given := o.perStack()
	for _, flag := range slices.Sorted(maps.Keys(given)) {
		for _, v := range *given[flag] {
			owners, v, err := a.owners(flag, v, hasResource)
			if err != nil {
				return err
			}
			for _, stack := range owners {
				values := a.options[stack.Path].perStack()[flag]
				*values = append(*values, v)
			}
		}
	}
	a.stacks = slices.DeleteFunc(a.stacks, func(stack assembly.Stack) bool { return len(o.Only) > 0 && a.options[stack.Path].Only == nil })
	return nil
}

// owners returns the stacks that a value is for, and the value without its STACK. A parameter goes to every stack that declares it.
// An ID goes to exactly one: stages share their logical IDs, and an approval for Dev must not count for Prod (S25).
func (a *cdkApp) owners(flag, v string, has func(assembly.Stack, string) bool) ([]assembly.Stack, string, error) {
	for _, stack := range a.stacks {
		if rest, named := strings.CutPrefix(v, stack.Path+":"); named || len(a.stacks) == 1 {
			return []assembly.Stack{stack}, rest, nil
		}
	}
	parameter := flag == "--parameters" || flag == "--reset-parameter"
	if parameter {
		has = assembly.Stack.Takes
	}
	owners := lists.Filter(a.stacks, func(stack assembly.Stack) bool { return has(stack, v) })
	switch {
	case len(owners) == 0: // its VALUE may be a secret
		return nil, "", fmt.Errorf("%s %s fits none of the stacks: %s", flag, nameOf(v), stackList(a.stacks))
	case len(owners) > 1 && !parameter && v != "*":
		return nil, "", fmt.Errorf("%s %s fits several stacks: %s. Write STACK:%[2]s", flag, v, stackList(owners))
	}
	return owners, v, nil
}

func nameOf(assignment string) string {
	name, _, _ := strings.Cut(assignment, "=")
	return name
}

func stackList(stacks []assembly.Stack) string {
	return app.ShortList(lists.Map(stacks, func(stack assembly.Stack) string { return stack.Path }))
}

// eachStack runs a command for each stack with its own options, and merges the replies. Without an app it just runs the command.
// If the stacks are being changed, one that fails ends it.
func (s *session) eachStack(ctx context.Context, a *cdkApp, run step) error {
	if a == nil {
		return run(ctx)
	}
	if err := s.checkScopes(a); err != nil {
		return err
	}
	var all reply
	result := stacksJSON{[]replyJSON{}}
	for todo := a.stacks; len(todo) > 0; {
		scope, changing := a.scopes[todo[0].Path]
		if s.rep, s.opt = (reply{}), *a.options[todo[0].Path]; s.app.Scope != "" {
			s.app.Scope = scope.String()
		}
		err := run(ctx)
		if reordered, ok := assembly.ImporterFirst(todo, err); ok {
			s.note("%s goes before %s, because it stops using one of its exports", reordered[0].Path, todo[0].Path)
			todo = reordered
			continue
		}
		s.fail(err)
		exit := deploy.FirstExit([]int{s.rep.exitCode(), s.interrupt.Code()})
		result.Stacks = append(result.Stacks, s.rep.toJSON(commandName(s.cmd)))
		all.codes, all.problems = append(all.codes, exit), append(all.problems, s.rep.problems...)
		if todo = todo[1:]; len(todo) > 0 && strings.Count(s.rep.text, "\n") > 1 {
			s.rep.text += "\n"
		}
		s.flushText()
		if len(todo) > 0 && exit != 0 && (changing || s.interrupt.Code() != 0) {
			all.problem(Problem{Exit: exit, Message: "not started: " + stackList(todo)})
			break
		}
	}
	if all.result = result; len(a.stacks) == 1 {
		all.stack = s.rep.stack
	}
	s.rep = all
	return nil
}

// checkScopes checks --scope for all stacks before the first is changed. For an app, the flag may list several scopes.
func (s *session) checkScopes(a *cdkApp) error {
	var needed []string
	typed, covered := s.app.Scope, true
	for _, stack := range a.stacks {
		scope := a.scopes[stack.Path]
		covered = covered && slices.ContainsFunc(strings.Split(typed, ","), func(one string) bool { return project.ScopeMatches(one, scope) })
		if !slices.Contains(needed, scope.String()) {
			needed = append(needed, scope.String())
		}
	}
	switch list := strings.Join(needed, ","); {
	case typed != "" && !covered:
		return fmt.Errorf("--scope says %s, but the stacks go to %s. Nothing was changed", typed, list)
	case typed == "" && s.opt.yes && !s.interactive() && len(needed) > 1:
		return noTerminal("--scope " + list)
	}
	return nil
}

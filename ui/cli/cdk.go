package cli

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/app"
)

// stacksJSON is the result of a command on a CDK app: one reply for each stack that it reached.
type stacksJSON struct {
	Stacks []replyJSON `json:"stacks"`
}

// eachStack runs a command for each stack in turn and merges the replies. Unless keepGoing, a stack that fails ends the command.
func (s *session) eachStack(stacks []app.CDKStack, keepGoing bool, run func(*app.CDKStack) error) {
	var all reply
	result := stacksJSON{[]replyJSON{}}
	for todo := stacks; len(todo) > 0; {
		s.rep = reply{}
		err := run(&todo[0])
		if reordered, ok := app.ImporterFirst(todo, err); ok {
			s.note("%s goes before %s, because it stops using one of its exports", reordered[0].Path, todo[0].Path)
			todo = reordered
			continue
		}
		if err != nil {
			s.fail(err)
		}
		exit := deploy.FirstExit([]int{s.rep.exitCode(), s.interrupt.Code()})
		result.Stacks = append(result.Stacks, s.rep.toJSON(s.command))
		all.codes, all.problems = append(all.codes, exit), append(all.problems, s.rep.problems...)
		if todo = todo[1:]; len(todo) > 0 && strings.Count(s.rep.text, "\n") > 1 {
			s.rep.text += "\n"
		}
		s.flushText()
		if len(todo) > 0 && exit != 0 && (!keepGoing || s.interrupt.Code() != 0) {
			all.problem(Problem{Exit: exit, Message: "not started: " + stackList(todo)})
			break
		}
	}
	if all.result = result; len(stacks) == 1 {
		all.stack = s.rep.stack
	}
	s.rep = all
}

func stackList(stacks []app.CDKStack) string {
	var paths []string
	for _, stack := range stacks {
		paths = append(paths, stack.Path)
	}
	return app.ShortList(paths)
}

func (s *session) validateCDK(ctx context.Context, o *sourceFlags, r app.CDKRequest) error {
	r.Offline = true
	stacks, requests, err := s.cdkRequests(ctx, o, r)
	if err == nil {
		s.eachStack(stacks, true, func(stack *app.CDKStack) error { return s.validateStack(ctx, requests[stack.Path]) })
	}
	return err
}

// planCDK plans each stack with the exports that the plans before it will leave.
func (s *session) planCDK(ctx context.Context, o *planOptions, r app.CDKRequest) error {
	stacks, requests, err := s.cdkRequests(ctx, &o.sourceFlags, r)
	if err != nil {
		return err
	}
	flags, err := s.splitRunFlags(ctx, &runFlags{ApplyRequest: app.ApplyRequest{Only: o.only}}, stacks)
	if err != nil {
		return err
	}
	stacks = slices.DeleteFunc(stacks, func(stack app.CDKStack) bool { return flags[stack.Path] == nil })
	var earlier plan.Earlier
	s.eachStack(stacks, true, func(stack *app.CDKStack) error {
		request, own := requests[stack.Path], *o
		if ext := filepath.Ext(o.out); o.out != "" && len(stacks) > 1 {
			own.out = strings.TrimSuffix(o.out, ext) + "." + strings.ReplaceAll(stack.Path, "/", ".") + ext
		}
		request.Earlier, request.Only = earlier, flags[stack.Path].Only
		err := s.planStack(ctx, &own, request)
		if made, ok := s.rep.result.(planJSON); ok {
			earlier = append(earlier, made.Plan)
		}
		return err
	})
	return nil
}

// deployCDK checks all stacks, then plans and deploys one after the other.
func (s *session) deployCDK(ctx context.Context, o *deployOptions, r app.CDKRequest) error {
	stacks, requests, err := s.cdkRequests(ctx, &o.sourceFlags, r)
	if err != nil {
		return err
	}
	flags, err := s.splitRunFlags(ctx, &o.runFlags, stacks)
	if err != nil {
		return err
	}
	stacks = slices.DeleteFunc(stacks, func(stack app.CDKStack) bool { return flags[stack.Path] == nil })
	scopes := map[string]resource.Scope{}
	for _, stack := range stacks {
		if scopes[stack.Path], err = s.app.Preflight(ctx, requests[stack.Path]); err != nil {
			return err
		}
	}
	return s.changeStacks(stacks, scopes, o.yes, func(stack *app.CDKStack) error {
		own := *o
		own.runFlags = *flags[stack.Path]
		return s.deployStack(ctx, &own, requests[stack.Path])
	})
}

// destroyTakesCDK extends the destroy command to the stacks of a CDK app. One recorded stack still needs no app.
func (s *session) destroyTakesCDK(c *cobra.Command, o *runFlags) {
	var source sourceFlags
	source.contextFlag(c.Flags())
	c.Flags().BoolVar(&s.app.IgnoreProtection, "ignore-protection", false, "also destroy CDK stacks that have termination protection")
	checkOne, destroyOne := c.Args, c.RunE
	c.Long, c.Args = c.Long+cdkHelp, cobra.ArbitraryArgs
	c.RunE = s.writes(func(ctx context.Context, args []string) error {
		r, ok := s.cdkRequest(&source, args)
		if ok && len(args) == 1 {
			ids, _ := s.app.StackIDs(ctx) // either path reports a missing store
			name, _, _ := strings.Cut(args[0], "@")
			ok = !slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == name })
		}
		if ok && len(args) > 0 {
			return s.destroyCDK(ctx, o, r, func(own *runFlags, id record.StackID) error {
				*o = *own
				return destroyOne(c, []string{id.String()})
			})
		}
		if err := checkOne(c, c.Flags().Args()); err != nil {
			return err
		}
		return destroyOne(c, c.Flags().Args())
	})
}

// destroyCDK takes only names and order from the assembly, so its errors do not matter. It never adds stacks to the selection.
func (s *session) destroyCDK(ctx context.Context, o *runFlags, r app.CDKRequest, destroy func(*runFlags, record.StackID) error) error {
	r.Exclusively = true
	selected, err := s.app.CDKStacks(ctx, r)
	if err != nil {
		return err
	}
	flags, err := s.splitRunFlags(ctx, o, selected)
	if err != nil {
		return err
	}
	var stacks []app.CDKStack
	scopes := map[string]resource.Scope{}
	for _, stack := range slices.Backward(selected) {
		id, recorded, err := s.app.Recorded(ctx, stack)
		if err != nil {
			return err
		}
		if !recorded {
			s.note("%s is not in the store", id)
		} else if flags[stack.Path] != nil {
			stacks, scopes[stack.Path] = append(stacks, stack), id.Scope
			if err := s.app.CheckUnprotected(ctx, id); err != nil {
				return err
			}
		}
	}
	if len(stacks) == 0 {
		return fmt.Errorf("there is nothing to destroy in this account and region. Next: %s", s.app.Line("status"))
	}
	return s.changeStacks(stacks, scopes, o.yes, func(stack *app.CDKStack) error {
		return destroy(flags[stack.Path], record.StackID{Name: stack.Name, Scope: scopes[stack.Path]})
	})
}

// changeStacks checks --scope for all stacks before it changes the first. For an app, the flag may list several scopes.
func (s *session) changeStacks(stacks []app.CDKStack, scopes map[string]resource.Scope, yes bool, run func(*app.CDKStack) error) error {
	var needed []string
	typed, covered := s.app.Scope, true
	for _, stack := range stacks {
		scope := scopes[stack.Path]
		covered = covered && slices.ContainsFunc(strings.Split(typed, ","), func(one string) bool { return app.ScopeMatches(one, scope) })
		if !slices.Contains(needed, scope.String()) {
			needed = append(needed, scope.String())
		}
	}
	switch list := strings.Join(needed, ","); {
	case typed != "" && !covered:
		return fmt.Errorf("--scope says %s, but the stacks go to %s. Nothing was changed", typed, list)
	case typed == "" && yes && !s.interactive() && len(needed) > 1:
		return noTerminal("--scope " + list)
	}
	s.eachStack(stacks, false, func(stack *app.CDKStack) error {
		if typed != "" {
			s.app.Scope = scopes[stack.Path].String()
		}
		return run(stack)
	})
	return nil
}

var errNoCDK = errors.New("--context and --exclusively are for CDK apps")

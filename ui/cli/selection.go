package cli

import (
	"context"
	"fmt"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/support/command"
)

// appHelp ends the help of the commands that take several stacks.
const appHelp = `

For a CDK app, pass its folder or cdk.out, then stacks such as Api or 'Prod/*'.
If the current folder has a cdk.json, you can omit the folder. Pass
"reclaim.yaml" to select all stacks in that file. If an ID or a parameter exists
in several of the stacks, write it as STACK:ID in flags.`

// stacksJSON is the result of a command on an app: one reply for each stack that it reached.
type stacksJSON struct {
	Stacks         []replyJSON `json:"stacks"`
	command.Advice             // for the app as a whole
}

// A selection is the stacks that a command works on, with the replies so far.
type selection struct {
	*prepare.Selection

	merged reply
	result stacksJSON

	caveats     int            // of all stacks and rounds so far
	keptIndexes map[string]int // by stack path: how many of those its next round makes outdated
}

func newSelection(stacks *prepare.Selection) *selection {
	return &selection{Selection: stacks, result: stacksJSON{Stacks: []replyJSON{}}, keptIndexes: map[string]int{}}
}

// selectStacks finds the stacks that the command line names.
func (s *session) selectStacks(ctx context.Context, verb string, use prepare.Use) (*selection, error) {
	inv, err := s.appInvocation(verb)
	if err != nil {
		return nil, err
	}
	use.OneTemplate = use.OneTemplate || s.opt.file != ""
	stacks, err := s.app.Selector.Select(ctx, inv, use)
	if err != nil {
		return nil, err
	}
	if !stacks.OfApp && !stacks.Members[0].ID.IsZero() {
		s.rep.stack = stacks.Members[0].ID.String()
	}
	return newSelection(stacks), nil
}

func stackList(members []*prepare.Member) string { return workspace.ShortList(prepare.Paths(members)) }

// forStack runs a command for one stack, and returns that stack's exit code. A single template's reply is the command's own.
// That of an app's stack is printed and kept, and becomes a part of the command's with endStacks.
func (s *session) forStack(sel *selection, run func() error) int {
	if sel.OfApp {
		s.flushText()
		s.rep = reply{}
	}
	s.fail(run())
	exit := deploy.FirstExit([]int{s.rep.exitCode(), s.interrupt.Code()})
	if !sel.OfApp {
		return exit
	}
	sel.result.Stacks = append(sel.result.Stacks, s.rep.toJSON(commandName(s.cmd)))
	sel.merged.codes = append(sel.merged.codes, exit)
	sel.merged.problems = append(sel.merged.problems, s.rep.problems...)
	if len(sel.Members) == 1 {
		sel.merged.stack = s.rep.stack
	}
	if len(sel.result.Stacks) < len(sel.Members) && strings.Count(s.rep.text, "\n") > 1 {
		s.rep.text += "\n"
	}
	s.flushText()
	s.rep = reply{}
	return exit
}

// endStacks makes the stacks' replies the command's, if there are any.
func (s *session) endStacks(sel *selection) {
	if len(sel.result.Stacks) > 0 {
		s.flushText()
		s.rep = sel.merged
		s.rep.result = sel.result
		sel.merged = reply{}
		sel.result = stacksJSON{}
	}
}

// eachStack runs a command that changes no resource for each stack.
func (s *session) eachStack(sel *selection, run func(*prepare.Member) error) error {
	defer s.endStacks(sel)
	for i, m := range sel.Members {
		s.forStack(sel, func() error { return run(m) })
		if code := s.interrupt.Code(); code != 0 && i+1 < len(sel.Members) {
			return notStarted(code, sel.Members[i+1:])
		}
	}
	return nil
}

func notStarted(exit int, members []*prepare.Member) error {
	return workspace.WithExit(exit, fmt.Errorf("not started: %s", stackList(members)))
}

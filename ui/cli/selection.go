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
	"reclaim/engine/input/asset"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// appHelp ends the help of the commands that take several stacks.
const appHelp = `

For a CDK app, name its folder or cdk.out, then stacks such as Api or 'Prod/*'.
Beside a cdk.json you can leave the folder out. "reclaim.yaml" stands for all
stacks in that file. With several stacks, write STACK:ID in flags where an ID
or a parameter is in more than one.`

// stacksJSON is the result of a command on an app: one reply for each stack that it reached.
type stacksJSON struct {
	Stacks         []replyJSON `json:"stacks"`
	command.Advice             // for the app as a whole
}

// A selection is the stacks of an app that a command works on, with the flags and the reply of each.
type selection struct {
	*app.Selection
	options map[*app.Member]options

	merged reply
	result stacksJSON
}

// appUse says how much of an app a command needs.
type appUse struct {
	offline, exclusively bool
	namesOnly            bool // the assembly's errors do not matter
	saved                bool // a plan file will do
}

// selectRequest reads the command line as naming stacks of an app. ok is false if it means one template.
func (s *session) selectRequest(use appUse) (r app.SelectRequest, ok bool, err error) {
	o := s.opt
	assigns := func(arg string) bool { return strings.ContainsAny(arg, "=:") }
	r = app.SelectRequest{Stack: o.Stack, Exclusively: o.Exclusively, Alone: use.exclusively, Context: o.Context, Tags: o.Tags,
		Unattended: o.yes, Offline: use.offline, NamesOnly: use.namesOnly, Reset: o.Reset, Only: o.Only}
	r.Args, r.Parameters = splitParameters(s.args, o.Parameters, assigns)
	if len(r.Args) == 0 && o.SavedPlan != "" {
		r.Args = []string{o.SavedPlan}
	}
	saved := len(r.Args) == 1 && asset.IsBundleFile(r.Args[0])
	namesOnePlan := o.SavedPlan != "" && !saved
	refusesSaved := saved && !use.saved
	namesOneTemplate := o.file != "" || namesOnePlan
	if namesOneTemplate || refusesSaved || !s.app.NamesApp(r) {
		return r, false, nil
	}
	if o.ConfigEnv != "" {
		return r, false, app.ErrConfigOfApp
	}
	if slices.Contains(lists.Map(r.Parameters, assigns), false) {
		return r, false, errors.New("--parameters takes NAME=VALUE") // or the value, perhaps a secret, would be shown as a stack's name
	}
	r.Moves = o.Moves
	r.TakeOver, err = idValues("--take-over", o.takeOver)
	return r, err == nil, err
}

// findApp selects the stacks that the arguments name. It returns nil if they mean one template.
func (s *session) findApp(ctx context.Context, use appUse) (*selection, error) {
	if s.opt.AsOf != "" && s.opt.SavedPlan == "" { // the run names its stack
		return nil, nil
	}
	r, ok, err := s.selectRequest(use)
	if !ok {
		return nil, err
	}
	return s.selectApp(ctx, r)
}

func (s *session) selectApp(ctx context.Context, r app.SelectRequest) (*selection, error) {
	selected, err := s.app.Select(ctx, r)
	if err != nil {
		return nil, err
	}
	return s.shareFlags(ctx, selected)
}

// shareFlags gives each selected stack the approvals that are meant for it.
func (s *session) shareFlags(ctx context.Context, selected *app.Selection) (*selection, error) {
	byFlag := map[string]map[*app.Member][]string{}
	given := s.opt.approvals()
	for _, flag := range slices.Sorted(maps.Keys(given)) {
		shares, err := s.app.ByStack(ctx, selected, flag, *given[flag])
		if err != nil {
			return nil, err
		}
		byFlag[flag] = shares
	}
	sel := &selection{Selection: selected, options: map[*app.Member]options{}, result: stacksJSON{Stacks: []replyJSON{}}}
	for _, m := range selected.Members {
		own := s.opt
		own.member = m
		own.Only = m.Only
		for flag, values := range own.approvals() {
			*values = byFlag[flag][m]
		}
		sel.options[m] = own
	}
	return sel, nil
}

// approvals returns the flags whose values have the form [STACK:]ID[=VALUE].
func (c *consent) approvals() map[string]*[]string {
	return map[string]*[]string{
		"--take-over": &c.takeOver, "--decide": &c.decide, "--allow-replace": &c.replaces, "--allow-delete": &c.deletes,
		"--allow-data-loss": &c.losses, "--allow-probably-yours": &c.probablyYours,
	}
}

func stackList(members []*app.Member) string { return app.ShortList(app.Paths(members)) }

// withFlagsOf does something with one stack's share of the flags.
func (s *session) withFlagsOf(sel *selection, m *app.Member, do func() error) error {
	all := s.opt
	defer func() { s.opt = all }()
	s.opt = sel.options[m]
	return do()
}

// forStack runs a command for one stack, prints its text and keeps its reply. It returns the stack's exit code.
// The replies become the command's with endStacks.
func (s *session) forStack(sel *selection, m *app.Member, run func() error) int {
	s.flushText()
	s.rep = reply{}
	s.fail(s.withFlagsOf(sel, m, run))
	exit := deploy.FirstExit([]int{s.rep.exitCode(), s.interrupt.Code()})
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

// eachStack runs a command that changes no resource for each stack. Without an app it just runs the command.
func (s *session) eachStack(ctx context.Context, sel *selection, run step) error {
	if sel == nil {
		return run(ctx)
	}
	defer s.endStacks(sel)
	for i, m := range sel.Members {
		s.forStack(sel, m, func() error { return run(ctx) })
		if code := s.interrupt.Code(); code != 0 && i+1 < len(sel.Members) {
			return notStarted(code, sel.Members[i+1:])
		}
	}
	return nil
}

func notStarted(exit int, members []*app.Member) error {
	return app.WithExit(exit, fmt.Errorf("not started: %s", stackList(members)))
}

func nameOf(assignment string) string {
	name, _, _ := strings.Cut(assignment, "=")
	return name
}

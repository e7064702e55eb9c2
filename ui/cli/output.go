package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

var outputCommand = spec{
	use:   "output [STACK] [NAME]",
	short: "Show a stack's outputs",
	long: `Shows the outputs of the last deploy. With NAME it prints only that value, for
scripts. It reads only the store, which never has values derived from NoEcho
values. A secret from a custom resource, such as a client secret, needs NAME.` + inferredHelp + deployedAppHelp,
	flags:       "context",
	anyArgs:     true,
	needsLatest: true,
	completes:   "STACK OUTPUT",
	run:         (*session).output,
}

type outputsJSON struct {
	Run     string            `json:"execution"`
	Outputs []outputValueJSON `json:"outputs"`
	Since   []string          `json:"since"`
}

type outputValueJSON struct {
	record.Output
	Known bool   `json:"known"`
	Why   string `json:"why,omitempty"` // why there is no value
}

// output also takes the name of an output without its stack, if there is only one stack.
func (s *session) output(ctx context.Context) error {
	if _, notStack := s.app.FindStack(ctx, s.arg(0)); notStack != nil && len(s.args) == 1 {
		only, _ := s.app.StackInfo.InferStack(ctx, "") // if there is none, the argument is reported as an unknown stack
		if s.hasOutput(ctx, only, s.arg(0)) {
			s.args = []string{only.String(), s.arg(0)}
		}
	}
	if len(s.args) == 2 {
		s.args[0] = s.stackWithOutput(ctx, s.arg(0), s.arg(1))
	}
	return onStackOrApp(2, (*session).stackOutput)(s, ctx)
}

// stackWithOutput returns the one stack of a stage or pattern that has an output. Otherwise it returns typed.
func (s *session) stackWithOutput(ctx context.Context, typed, name string) string {
	stacks := lists.Filter(optional.Value(s.app.FindStacks(ctx, typed)), func(id record.StackID) bool { return s.hasOutput(ctx, id, name) })
	if len(stacks) != 1 {
		return typed
	}
	return stacks[0].String()
}

func (s *session) hasOutput(ctx context.Context, id record.StackID, name string) bool {
	outputs, err := s.app.StackInfo.Outputs(ctx, id)
	return err == nil && slices.ContainsFunc(outputs.Run.Outputs, func(o record.Output) bool { return o.Name == name })
}

func (s *session) stackOutput(ctx context.Context, id record.StackID) error {
	outputs, err := s.app.StackInfo.Outputs(ctx, id)
	if err != nil {
		return err
	}
	j := outputsJSON{Run: outputs.Run.ID, Outputs: []outputValueJSON{}}
	j.Since = lists.Map(outputs.Since, func(run record.Run) string { return run.Verb + " " + run.ID })
	for _, o := range outputs.Run.Outputs {
		if o.Name == s.arg(1) {
			o, err = s.app.StackInfo.DecryptOutput(ctx, id, o)
			if err != nil {
				return err
			}
		}
		why := text.WhyNotKnown(o)
		j.Outputs = append(j.Outputs, outputValueJSON{o, why == "", why})
	}
	if len(j.Since) > 0 {
		later := lists.Map(outputs.Since, func(run record.Run) string { return describe.Verb(&run) + " " + run.ID })
		s.note("these are the outputs of %s; later runs: %s", j.Run, strings.Join(later, ", "))
	}
	if len(s.args) == 2 {
		return s.oneOutput(j.Outputs, s.args[1])
	}
	s.rep.result = j
	s.rep.text = s.page().Outputs(outputs.Run)
	return nil
}

// oneOutput escapes control characters for a terminal. A script gets the exact value.
func (s *session) oneOutput(outputs []outputValueJSON, name string) error {
	names := lists.Map(outputs, func(o outputValueJSON) string { return o.Name })
	i := slices.Index(names, name)
	if i < 0 {
		return fmt.Errorf("no output %s; the stack has %s%s", name, cmp.Or(workspace.ShortList(names), "none"), template.DidYouMean(name, names))
	}
	o := &outputs[i]
	s.rep.result = o
	if !o.Known {
		return fmt.Errorf("output %s has no value to show: %s", name, o.Why)
	}
	line, ok := o.Value.Str()
	if !ok {
		line = o.Value.String()
	}
	if s.Terminal.Out {
		line = clean.Clean(line)
	}
	s.rep.text = line + "\n"
	return nil
}

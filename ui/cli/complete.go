package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/command"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
)

// A completer returns shell completions, given the earlier arguments. It changes nothing and ignores errors.
type completer func(ctx context.Context, args []string) []string

func (s *session) complete(with completer, directive cobra.ShellCompDirective) cobra.CompletionFunc {
	return func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		s.app.Notify = nil // the shell would show it in the middle of the line
		s.app.Offline = true
		found := slices.DeleteFunc(with(c.Context(), args), func(w string) bool { return !strings.HasPrefix(w, typed) })
		slices.Sort(found)
		return slices.Compact(found), directive
	}
}

// completeArgs takes one completer per argument.
func (s *session) completeArgs(each ...completer) cobra.CompletionFunc {
	return s.complete(func(ctx context.Context, args []string) []string {
		if len(args) >= len(each) {
			return nil
		}
		return each[len(args)](ctx, args)
	}, cobra.ShellCompDirectiveNoFileComp)
}

func (s *session) completeFlags(c *cobra.Command) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if complete := s.flagCompletion(f.Name); complete != nil {
			_ = c.RegisterFlagCompletionFunc(f.Name, complete) // fails only if it already has one
		}
	})
}

func (s *session) flagCompletion(flag string) cobra.CompletionFunc {
	var with completer
	directive := cobra.ShellCompDirectiveNoFileComp
	switch flag {
	case "stack", "throwaway":
		with = s.stackNames
	case "take-lock":
		with = s.lockOwners
	case "only", "take-over", "allow-delete", "allow-replace", "allow-data-loss", "allow-probably-yours":
		with = s.plannedIDs
	case "decide":
		with = s.resourceIDs
	case "on-failure":
		with = fixed("stop", "rollback")
	case "format":
		with = fixed("mermaid", "dot")
	case "status":
		with = fixed(orphanStatuses()...)
	case "theme":
		with, directive = fixed("auto", "dark", "light", "none"), cobra.ShellCompDirectiveDefault
	case "plan":
		with, directive = s.plans(plan.VerbDeploy), cobra.ShellCompDirectiveDefault
	case "type":
		return s.completeType
	default:
		return nil
	}
	return s.complete(with, directive)
}

func fixed(choices ...string) completer {
	return func(context.Context, []string) []string { return slices.Clone(choices) }
}

func both(a, b completer) completer {
	return func(ctx context.Context, args []string) []string { return append(a(ctx, args), b(ctx, args)...) }
}

// suggest appends a completion. It skips words that need quoting, since a shell could run them.
func suggest(list []string, word, description string) []string {
	if command.Quote(word) != word {
		return list
	}
	return append(list, word+"\t"+clean.Clean(description))
}

// knownStacks returns the stack that the first argument names, or else all stacks.
func (s *session) knownStacks(ctx context.Context, args []string) []record.StackID {
	if id, err := s.app.FindStack(ctx, arg(args, 0)); err == nil {
		return []record.StackID{id}
	}
	ids, _ := s.app.StackIDs(ctx)
	return ids
}

func (s *session) stackNames(ctx context.Context, _ []string) (out []string) {
	for _, id := range s.knownStacks(ctx, nil) {
		out = suggest(out, s.app.ShortName(ctx, id), id.Scope.String())
	}
	return out
}

func (s *session) lockOwners(ctx context.Context, _ []string) (out []string) {
	locks, _ := s.app.Locks(ctx, "")
	for _, lock := range locks {
		out = suggest(out, lock.Execution, lock.Verb+" of "+lock.Stack.String())
	}
	return out
}

func (s *session) runs(ctx context.Context, args []string) (out []string) {
	for _, id := range s.knownStacks(ctx, args) {
		h, _ := s.app.History(ctx, id)
		for _, run := range h.Runs {
			out = suggest(out, run.ID, run.Verb+" of "+id.String())
		}
	}
	return out
}

func (s *session) outputNames(ctx context.Context, args []string) (out []string) {
	for _, id := range s.knownStacks(ctx, args) {
		if outputs, err := s.app.Outputs(ctx, id); err == nil {
			for _, o := range outputs.Run.Outputs {
				out = suggest(out, o.Name, "")
			}
		}
	}
	return out
}

func (s *session) resourceIDs(ctx context.Context, args []string) (out []string) {
	for _, id := range s.knownStacks(ctx, args) {
		state, _ := s.app.State(ctx, id)
		for _, r := range state.Records {
			out = suggest(out, r.ID, r.Type+" of "+id.String())
		}
		for _, bad := range state.Unreadable {
			out = suggest(out, bad.ID, "cannot be read")
		}
		for _, note := range state.Notes {
			out = suggest(out, note.ID, "note: "+words.WhyDropped(note.Why))
		}
	}
	return out
}

func (s *session) lastPlans(ctx context.Context, args []string) (plans []*plan.Plan) {
	for _, id := range s.knownStacks(ctx, args) {
		if p, _ := s.app.LastPlan(ctx, id); p != nil {
			plans = append(plans, p)
		}
	}
	return plans
}

// plans completes the fingerprints of plans with a verb, or of all plans for "".
func (s *session) plans(verb plan.Verb) completer {
	return func(ctx context.Context, args []string) (out []string) {
		for _, p := range s.lastPlans(ctx, args) {
			if verb == "" || p.Verb == verb {
				out = suggest(out, text.Short(p.Fingerprint), fmt.Sprintf("%s of %s, %s", p.Verb, p.Stack, text.Stamp(p.MadeAt)))
			}
		}
		return out
	}
}

func (s *session) plannedIDs(ctx context.Context, args []string) (out []string) {
	for _, p := range s.lastPlans(ctx, args) {
		for _, it := range p.Items {
			if it.CanRun() {
				out = suggest(out, it.ID, string(it.Action)+" "+it.Type)
			}
		}
	}
	return out
}

// completeTarget offers the stacks in reclaim.yaml, and files.
func (s *session) completeTarget(_ *cobra.Command, args []string, typed string) (out []string, _ cobra.ShellCompDirective) {
	templates, _ := s.app.ConfiguredStacks()
	for _, name := range slices.Sorted(maps.Keys(templates)) {
		if len(args) == 0 && strings.HasPrefix(name, typed) {
			out = suggest(out, name, templates[name])
		}
	}
	return out, cobra.ShellCompDirectiveDefault
}

// maxTypeCompletions is the most types to offer. Above that, the services are offered first.
const maxTypeCompletions = 60

func (s *session) completeType(_ *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	var names, services []string
	for _, name := range s.Types.Names() {
		if len(args) == 0 && strings.HasPrefix(strings.ToLower(name), strings.ToLower(typed)) {
			names, services = append(names, name), append(services, name[:strings.LastIndex(name, "::")+2])
		}
	}
	if services = slices.Compact(services); len(names) > maxTypeCompletions && len(services) > 1 {
		return services, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/record"
	"reclaim/engine/template"
)

// Mistakes on the command line: each is told with what was probably meant, or with how the command is called.

// usage is an error in how a command was called.
func usage(format string, args ...any) error { return fmt.Errorf(format, args...) }

// nearest ends an error about a name that is not there with the known one that is nearest to it, if one is near.
func nearest(typed string, known []string) string {
	if near := template.Nearest(typed, known); near != "" {
		return ". Did you mean " + near + "?"
	}
	return ""
}

// callOf is how a command is called: its name, and what it takes.
func callOf(c *cobra.Command) string {
	_, takes, _ := strings.Cut(c.Use, " ")
	return strings.TrimSpace(c.CommandPath() + " " + takes)
}

// takes checks the arguments of a command by number, against those that its Use names: [THIS] may be left out.
func (s *session) takes(c *cobra.Command, args []string) error {
	names := strings.Fields(c.Use)[1:]
	if len(args) > len(names) {
		return usage("unexpected argument %q. Usage: %s", args[len(names)], callOf(c))
	}
	names = slices.DeleteFunc(names, func(n string) bool { return strings.HasPrefix(n, "[") })
	if len(args) >= len(names) {
		return nil
	}
	return usage("%s is missing%s. Usage: %s", names[len(args)], s.stacksToName(c.Context(), names[len(args)]), callOf(c))
}

// namedAtOnce is how many names an error lists.
const namedAtOnce = 10

// stacksToName lists the stacks of the store where one of them is what is missing.
func (s *session) stacksToName(ctx context.Context, missing string) string {
	if missing != "STACK" {
		return ""
	}
	st, err := s.openStore(false, false)
	if err != nil {
		return ""
	}
	defer st.Close()
	names, err := read(ctx, st, func(v record.View) ([]string, error) {
		ids, err := v.Stacks()
		var out []string
		for _, id := range ids {
			out = append(out, stackArg(v, id))
		}
		return out, err
	})
	if err != nil || len(names) == 0 {
		return ""
	}
	return "; the store holds " + some(names)
}

// some lists names, a bounded number of them.
func some(names []string) string {
	if n := len(names) - namedAtOnce; n > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:namedAtOnce], ", "), n)
	}
	return strings.Join(names, ", ")
}

// groups is the RunE of a command that only holds others.
func groups(c *cobra.Command, _ []string) error {
	return usage("%s wants a subcommand: %s", c.CommandPath(), strings.Join(below(c), ", "))
}

// below are the names of the commands that a command holds.
func below(c *cobra.Command) []string {
	var names []string
	for _, sub := range c.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return names
}

// elsewhere are words that other tools have for ours: commands with all their words, and flags.
var elsewhere = map[string]string{
	"apply": "deploy", "delete": "destroy", "rm": "destroy", "state rm": "state forget",
	"auto-approve": "yes", "parameter-overrides": "parameters", "var": "parameters", "target": "only",
}

// onlyCommands refuses a word that names no command of those that are held.
func onlyCommands(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	typed := strings.TrimPrefix(c.CommandPath()+" "+args[0], c.Root().Name()+" ")
	advice := nearest(args[0], below(c))
	if ours := elsewhere[typed]; ours != "" {
		advice = ". Did you mean " + ours + "?"
	}
	if advice == "" {
		advice = ". See: " + c.CommandPath() + " --help"
	}
	return usage("unknown command %q%s", typed, advice)
}

// wrongFlag is an error of the flags of a command, with the flag that was probably meant.
func wrongFlag(c *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok {
		return err
	}
	var names []string
	c.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	name, _, _ := strings.Cut(cmp.Or(unknown.GetSpecifiedShortnames(), unknown.GetSpecifiedName()), "=") // -var is one of several letters
	near := elsewhere[name]
	if !slices.Contains(names, near) {
		near = template.Nearest(name, names)
	}
	if near != "" {
		return usage("%w. Did you mean --%s?", err, near)
	}
	return usage("%w. See: %s --help", err, c.CommandPath())
}

// missingValue refuses a flag that took the next flag for its value.
func missingValue(c *cobra.Command, args []string) error {
	for i := 0; i+1 < len(args) && args[i] != "--"; i++ {
		name, long := strings.CutPrefix(args[i], "--")
		f, next := c.Flags().Lookup(name), args[i+1]
		if long && f != nil && f.Changed && f.NoOptDefVal == "" && strings.HasPrefix(next, "-") {
			next, _, _ = strings.Cut(next, "=") // the rest may be a secret
			return usage("--%s needs a value, and %s looks like a flag. If it is the value, write --%s=%s", name, next, name, next)
		}
	}
	return nil
}

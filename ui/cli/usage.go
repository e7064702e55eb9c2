package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/template"
	"reclaim/ui/app"
)

// checkArgs checks the number of arguments against the command's Use, where [NAME] is optional.
func (s *session) checkArgs(c *cobra.Command, args []string) error {
	args = withStackFlag(c, args)
	names := strings.Fields(c.Use)[1:]
	usage := strings.Join(append([]string{c.CommandPath()}, names...), " ")
	if len(args) > len(names) {
		return fmt.Errorf("unexpected argument %q. Usage: %s", args[len(names)], usage)
	}
	required := slices.DeleteFunc(names, func(n string) bool { return strings.HasPrefix(n, "[") })
	if len(args) >= len(required) {
		return nil
	}
	missing, hint := required[len(args)], ""
	if missing == "STACK" {
		hint = s.stackHint(c.Context())
	}
	return fmt.Errorf("%s is missing%s. Usage: %s", missing, hint, usage)
}

func (s *session) stackHint(ctx context.Context) string {
	var names []string
	for _, id := range s.knownStacks(ctx, nil) {
		names = append(names, s.app.ShortName(ctx, id))
	}
	if len(names) == 0 {
		return ""
	}
	return "; the store has " + app.ShortList(names)
}

func needsSubcommand(c *cobra.Command, _ []string) error {
	return fmt.Errorf("%s needs a subcommand: %s", c.CommandPath(), strings.Join(subcommands(c), ", "))
}

func subcommands(c *cobra.Command) (names []string) {
	for _, sub := range c.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return names
}

// commandOrFile tells "reclaim FILE" from a mistyped command.
func commandOrFile(c *cobra.Command, args []string) error {
	if info, err := os.Stat(arg(args, 0)); err == nil && !info.IsDir() || strings.ContainsAny(arg(args, 0), "./") {
		return nil
	}
	return unknownCommand(c, args)
}

// unknownCommand refuses any argument, since cobra has already matched the subcommands.
func unknownCommand(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	typed := strings.TrimSpace(commandName(c) + " " + args[0])
	if hint := commandHints[typed]; hint != "" {
		return fmt.Errorf("unknown command %q. %s", typed, hint)
	}
	return fmt.Errorf("unknown command %q%s", typed, cmp.Or(app.DidYouMean(args[0], subcommands(c)), ". See: "+c.CommandPath()+" --help"))
}

// unknownFlag adds a suggestion to the parser's error.
func unknownFlag(c *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok {
		return err
	}
	if c.HasSubCommands() && c.Args != nil { // a mistyped command makes all its flags unknown
		if err := c.Args(c, c.Flags().Args()); err != nil {
			return err
		}
	}
	name, _, _ := strings.Cut(cmp.Or(unknown.GetSpecifiedShortnames(), unknown.GetSpecifiedName()), "=")
	if hint := flagHints[name]; hint != "" {
		return fmt.Errorf("%w. %s", err, hint)
	}
	var names []string
	c.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	if near := template.Nearest(name, names); near != "" {
		return fmt.Errorf("%w. Did you mean --%s?", err, near)
	}
	return fmt.Errorf("%w. See: %s --help", err, c.CommandPath())
}

// missingValue refuses a flag that swallowed the next flag as its value.
func missingValue(c *cobra.Command, args []string) error {
	for i := 0; i+1 < len(args) && args[i] != "--"; i++ {
		name, long := strings.CutPrefix(args[i], "--")
		f, next := c.Flags().Lookup(name), args[i+1]
		if long && f != nil && f.Changed && f.NoOptDefVal == "" && strings.HasPrefix(next, "-") {
			next, _, _ = strings.Cut(next, "=") // the rest may be a secret
			return fmt.Errorf("--%s needs a value, but %s is a flag. If it is the value, write --%s=%s", name, next, name, next)
		}
	}
	return nil
}

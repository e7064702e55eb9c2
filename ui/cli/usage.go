package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// checkArgs checks the number of arguments against the command's usage line.
func (s *session) checkArgs(c *cobra.Command) error {
	names := strings.Fields(c.Use)[1:]
	usage := strings.Join(append([]string{c.CommandPath()}, names...), " ")
	required := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name[0] == '[' })
	switch n := len(s.args); {
	case c.HasSubCommands():
		return unknownCommand(c, s.args)
	case n > len(names):
		return fmt.Errorf("unexpected argument %q. Usage: %s", s.args[len(names)], usage)
	case n >= len(required):
		return nil
	case required[n] == "STACK":
		if ids, _ := s.app.StackIDs(c.Context()); len(ids) > 0 {
			known := lists.Map(ids, func(id record.StackID) string { return s.app.ShortName(c.Context(), id) })
			return fmt.Errorf("STACK is missing; the store has %s. Usage: %s", workspace.ShortList(known), usage)
		}
	}
	return fmt.Errorf("%s is missing. Usage: %s", required[len(s.args)], usage)
}

// meansFile tells "reclaim FILE" from a mistyped command.
func meansFile(arg string) bool {
	info, err := os.Stat(arg)
	isFile := err == nil && !info.IsDir()
	return isFile || strings.ContainsAny(arg, "./")
}

// unknownCommand refuses an argument that cobra has not matched with a subcommand. The root accepts a file, and the folder of a CDK app
// unless its name resembles a command.
func unknownCommand(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if !c.HasParent() && meansFile(args[0]) {
		return nil
	}
	typed := strings.TrimSpace(commandName(c) + " " + args[0])
	advice := template.DidYouMean(args[0], subcommands(c))
	if hint := hintFor(commandHints, typed); hint != "" {
		advice = ". " + hint
	}
	isApp := !c.HasParent() && assembly.IsApp(args[0])
	switch {
	case isApp && advice == "":
		return nil
	case isApp: // Opening the folder would run the app's code, although the user may have meant a command.
		return fmt.Errorf("unknown command %q%s\n  To open the CDK app in that folder, write ./%s", typed, advice, typed)
	}
	return fmt.Errorf("unknown command %q%s", typed, cmp.Or(advice, ". See: "+c.CommandPath()+" --help"))
}

// unknownFlag adds a suggestion to the parser's error.
func (s *session) unknownFlag(c *cobra.Command, err error) error {
	if missing, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		placeholder, _ := pflag.UnquoteUsage(missing.GetFlag())
		return fmt.Errorf("%w %s", err, placeholder)
	}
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
	err = fmt.Errorf("%w. %s", err, flagHint(c, name))
	for _, word := range s.typed { // all at once, so that a pasted command line takes one try
		if word == "--" {
			break
		}
		other, long := strings.CutPrefix(command.NameOf(word), "--")
		if long && other != name && c.Flags().Lookup(other) == nil {
			err = fmt.Errorf("%w\n  also --%s. %s", err, other, flagHint(c, other))
		}
	}
	return err
}

func flagHint(c *cobra.Command, name string) string {
	var names []string
	c.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	if near := template.Nearest(name, names); near != "" && hintFor(flagHints, name) == "" {
		return "Did you mean --" + near + "?"
	}
	return cmp.Or(hintFor(flagHints, name), "See: "+c.CommandPath()+" --help")
}

// checkFlagValues refuses the values that an unset shell variable leaves behind.
func (s *session) checkFlagValues(c *cobra.Command, _ []string) error {
	return cmp.Or(s.missingValue(c), s.emptyValue(c))
}

// emptyValue refuses an empty value, which would otherwise count as no flag. For example, deploy --plan "$PLAN" would
// deploy the checkout. It parses the arguments again without setting anything, because a list drops its empty values.
func (s *session) emptyValue(c *cobra.Command) error {
	if c.DisableFlagParsing {
		return nil
	}
	again := pflag.NewFlagSet("", pflag.ContinueOnError)
	again.SetNormalizeFunc(resolveFlagAlias)
	again.AddFlagSet(c.Flags())
	return again.ParseAll(s.typed, func(f *pflag.Flag, typed string) error {
		if f.Value.Type() == "stringSlice" {
			typed = strings.ReplaceAll(typed, ",", "")
		}
		if strings.TrimSpace(typed) == "" && !mayBeEmpty(f.Name) {
			return fmt.Errorf("--%s is empty. Pass a value, or omit the flag", f.Name)
		}
		return nil
	})
}

// mayBeEmpty reports whether a flag's empty value has a safe meaning. It approves nothing, removes the stack's tags, gives
// no reason, or matches every log event.
func mayBeEmpty(flag string) bool {
	return strings.HasPrefix(flag, "allow") || slices.Contains([]string{"tags", "why", "filter-pattern", "filter"}, flag)
}

// missingValue refuses a flag that swallowed the next flag as its value.
func (s *session) missingValue(c *cobra.Command) error {
	args := s.typed
	for i := 0; i+1 < len(args) && args[i] != "--"; i++ {
		name, long := strings.CutPrefix(args[i], "--")
		f := c.Flags().Lookup(name)
		if !long || f == nil {
			continue
		}
		tookValue := f.Changed && f.NoOptDefVal == ""
		if next := args[i+1]; tookValue && strings.HasPrefix(next, "-") {
			next, _, _ = strings.Cut(next, "=") // the rest may be a secret
			return fmt.Errorf("--%s needs a value, but %s is a flag. If it is the value, write --%s=%s", name, next, name, next)
		}
	}
	return nil
}

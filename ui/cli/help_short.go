package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// A shortHelp is what -h prints for a command whose full help does not fit on one screen. --help prints everything.
type shortHelp struct {
	intro, examples string
	commands        []commandList
	flags           string // the names of the everyday flags, in the order in which they are listed
}

// A commandList is a heading with the names of its commands.
type commandList struct{ heading, names string }

// shortHelps has the short help of each command that has one, by the command's name. The root command has no name.
var shortHelps = map[string]shortHelp{
	"": {
		intro:    rootIntro,
		examples: rootExamples,
		commands: []commandList{
			{"Everyday commands", "plan deploy watch status output logs drift history destroy"},
			{"After a failed or killed deploy", "recover rollback orphans"},
			{"For stacks in CloudFormation", "review inspect import"},
		},
		flags: "profile region json",
	},
	"deploy": {
		intro: `Shows the plan, asks for missing approvals, and applies the plan. Without a
terminal, pass --yes and --scope. --yes approves creates and updates. Deletes,
replacements and data loss each need their own flag.`,
		examples: `  reclaim deploy orders.yaml --parameters Stage=prod
  reclaim deploy cdk.out 'Prod/*'
  reclaim deploy ci.plan --yes --scope 123456789012/eu-west-1`,
		flags: "parameters context stack yes scope allow-delete allow-replace allow-data-loss move " +
			"on-failure resume profile region",
	},
	"plan": {
		intro: `Compares a template or a CDK app with AWS, and shows what a deploy would change.
A plan does not change any resource.`,
		examples: `  reclaim plan orders.yaml --parameters Stage=prod
  reclaim plan cdk.out 'Prod/*'
  reclaim plan orders.yaml --out ci.plan --markdown --detailed-exitcode`,
		flags: "parameters context stack out all markdown detailed-exitcode move no-refresh profile region",
	},
}

// helpText returns a command's short help if the user typed -h, and otherwise its full help.
func helpText(c *cobra.Command, typed []string, width int) string {
	short, hasShort := shortHelps[commandName(c)]
	wantsShort := slices.Contains(typed, "-h") && !slices.Contains(typed, "--help")
	if hasShort && wantsShort {
		return short.text(c, width)
	}
	return fullHelp(c, width)
}

func (h shortHelp) text(c *cobra.Command, width int) string {
	sections := []string{h.intro, "Usage:\n  " + usageLine(c), "Examples:\n" + h.examples}
	for _, list := range h.commands {
		sections = append(sections, list.text(c))
	}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.AddFlagSet(c.LocalFlags())
	flags.AddFlagSet(c.InheritedFlags())
	sections = append(sections, "Common flags:\n"+usagesOf(flags, strings.Fields(h.flags), width))

	rest := "flags"
	if c.HasAvailableSubCommands() {
		rest = "commands, flags and exit codes"
	}
	sections = append(sections, fmt.Sprintf("Run \"%s --help\" for all %s.\n", c.CommandPath(), rest))
	return strings.Join(sections, "\n\n")
}

func usageLine(c *cobra.Command) string {
	if c.HasAvailableSubCommands() {
		return c.CommandPath() + " [COMMAND] [flags]"
	}
	return c.UseLine()
}

func (l commandList) text(parent *cobra.Command) string {
	lines := []string{l.heading + ":"}
	for name := range strings.FieldsSeq(l.names) {
		for _, c := range parent.Commands() {
			if c.Name() == name {
				lines = append(lines, fmt.Sprintf("  %-10s %s", name, c.Short))
			}
		}
	}
	return strings.Join(lines, "\n")
}

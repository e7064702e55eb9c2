package cli

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// A flagGroup is a heading of a help text, and the names of its flags, separated by spaces.
type flagGroup struct{ heading, flags string }

// rootFlagGroups sort the flags of "reclaim --help", which has too few planning flags for several headings.
var rootFlagGroups = []flagGroup{{"Planning options", "tags config-env no-refresh ignore-cloudformation"}}

// flagGroups sort the flags of a long help text. A flag that none names is a daily one, and stands first.
var flagGroups = []flagGroup{
	{"Approvals", "allow-delete allow-replace allow-data-loss allow-revisions allow-unguarded all-or-nothing allow-overwrite " +
		"end-hold allow-probably-yours ignore-protection"},
	{"Renamed and existing resources", "move take-over decide ignore-cloudformation"},
	{"Failures and rollback", "on-failure undo-updates as-of finish resume take-lock strict promote-from"},
	{"More planning options", "plan exclusively tags config-env reset-parameter transform throwaway"},
	{"Changes made outside Reclaim", "keep-drift undo-drift"},
	{"Speed and progress", "no-refresh no-wait full-wait parallel timeout events"},
}

// mostUngrouped is how many flags a reader takes in as one list.
const mostUngrouped = 12

// fullHelp returns what --help prints. If a command has examples, only the first paragraph of its description precedes
// them, because the other paragraphs describe special cases.
func fullHelp(c *cobra.Command, width int) string {
	description := strings.TrimSpace(cmp.Or(c.Long, c.Short))
	usage := arrangeFlags(c, c.UsageString(), width)
	intro, details, hasDetails := strings.Cut(description, "\n\n")
	if hasDetails && c.HasExample() {
		description = intro
		usage = strings.Replace(usage, c.Example, c.Example+"\n\n"+details, 1)
	}
	if !c.HasParent() {
		usage += "\n" + exitHelp + "\n"
	}
	return description + "\n\n" + usage
}

// arrangeFlags groups the lists of flags in a help text, and fits them to the terminal. A usage template could too, but would link in
// every method of the SDK.
func arrangeFlags(c *cobra.Command, help string, width int) string {
	local, inherited := c.LocalFlags(), c.InheritedFlags()
	groups := flagGroups
	if !c.HasParent() {
		groups = rootFlagGroups
	}
	help = strings.Replace(help, trimmed(local.FlagUsages()), groupedUsages(local, groups, width), 1)
	return strings.Replace(help, "Global Flags:\n"+trimmed(inherited.FlagUsages()), globalFlagNames(inherited, width), 1)
}

// globalFlagNames lists the flags that every command has, without the descriptions that the main help gives.
func globalFlagNames(flags *pflag.FlagSet, width int) string {
	lines := []string{`Global flags (see "reclaim --help"):`}
	line := " "
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		name := " --" + f.Name
		if len(line)+len(name) > width {
			lines = append(lines, line)
			line = " "
		}
		line += name
	})
	return strings.Join(append(lines, line), "\n")
}

func groupedUsages(all *pflag.FlagSet, groups []flagGroup, width int) string {
	var daily []string
	all.VisitAll(func(f *pflag.Flag) { daily = append(daily, f.Name) })
	if len(daily) <= mostUngrouped {
		return usagesOf(all, daily, width)
	}
	var sections strings.Builder
	for _, group := range groups {
		names := strings.Fields(group.flags)
		daily = slices.DeleteFunc(daily, func(name string) bool { return slices.Contains(names, name) })
		if usages := usagesOf(all, names, width); usages != "" {
			sections.WriteString("\n\n" + group.heading + ":\n" + usages)
		}
	}
	return usagesOf(all, daily, width) + sections.String()
}

// usagesOf lists those of the named flags that a command has, in the order of the names.
func usagesOf(all *pflag.FlagSet, names []string, width int) string {
	some := pflag.NewFlagSet("", pflag.ContinueOnError)
	some.SortFlags = false
	for _, name := range names {
		if f := all.Lookup(name); f != nil {
			some.AddFlag(withoutBoolValues(*f))
		}
	}
	return trimmed(some.FlagUsagesWrapped(width))
}

// withoutBoolValues returns a flag that pflag lists as "--yes", and not as "--yes[=true|false]".
func withoutBoolValues(f pflag.Flag) *pflag.Flag {
	if f.Value.Type() == "bool" {
		f.Value = struct{ pflag.Value }{f.Value} // This hides its method IsBoolFlag.
	}
	return &f
}

func trimmed(usages string) string { return strings.TrimRight(usages, " \n") }

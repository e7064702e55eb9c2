package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// flagAliases are other tools' names for flags. They are accepted but not shown in the help.
var flagAliases = map[string]string{
	"auto-approve":         "yes",
	"no-confirm-changeset": "yes",
	"no-prompts":           "yes",
	"parallelism":          "parallel",
	"parameter-overrides":  "parameters",
	"stack-name":           "stack",
	"target":               "only",
	"template":             "template-file",
	"template-body":        "template-file",
	"var":                  "parameters",
}

func resolveFlagAlias(_ *pflag.FlagSet, name string) pflag.NormalizedName {
	return pflag.NormalizedName(cmp.Or(flagAliases[name], name))
}

// hiddenAs renames a command. Unlike a cobra alias it stays out of the help, and --json reports the name that was typed.
func hiddenAs(use string, sp spec) spec {
	sp.use = use
	sp.hidden = true
	return sp
}

var singleDashFlag = lazy.Regexp(`^-[a-z][a-z-]{2,}(=|$)`)

// doubleDashes accepts terraform's long flags with one dash.
func doubleDashes(args []string) []string {
	args = append([]string{}, args...)
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		if singleDashFlag().MatchString(args[i]) {
			args[i] = "-" + args[i]
		}
	}
	return args
}

// repeatTagsFlag lets one --tags take several values, as in sam and the aws CLI. The parser would leave them among the arguments,
// where they could not be told from further values of --parameters.
func repeatTagsFlag(args []string) (out []string) {
	afterTag := false
	for i, arg := range args {
		if arg == "--" {
			return append(out, args[i:]...)
		}
		further := afterTag && strings.Contains(arg, "=") && !strings.HasPrefix(arg, "-")
		if further {
			out = append(out, "--tags")
		}
		out = append(out, arg)
		isFirstValue := strings.HasPrefix(arg, "--tags=") || (i > 0 && args[i-1] == "--tags")
		afterTag = isFirstValue || further
	}
	return out
}

const samPairForm = `([A-Za-z0-9]+)=("(?:\\.|[^"\\])*"|'[^']*'|[^\s"']*)`

var (
	nextSAMKey = lazy.Regexp(`\s+(ParameterKey=\w+,)`)
	samPair    = lazy.Regexp(samPairForm)
	samPairs   = lazy.Regexp(fmt.Sprintf(`^\s*%s(\s+%[1]s)+\s*$`, samPairForm))
)

// splitSAMPairs accepts several parameters in one argument, as sam does. Plain "A=1 B=2" counts only with sam's own flag:
// after --parameters it has always been one value.
func (s *session) splitSAMPairs(arg string) []string {
	samFlag := slices.ContainsFunc(s.typed, func(word string) bool { return command.NameOf(word) == "--parameter-overrides" })
	switch {
	case strings.HasPrefix(arg, "ParameterKey="):
		return strings.Split(nextSAMKey().ReplaceAllString(arg, "\x00$1"), "\x00") // no argument has a NUL
	case samFlag && samPairs().MatchString(arg):
		return lists.Map(samPair().FindAllString(arg, -1), func(pair string) string {
			return samPair().ReplaceAllString(pair, "ParameterKey=$1,ParameterValue=$2") // this form loses its quotes
		})
	}
	return []string{arg}
}

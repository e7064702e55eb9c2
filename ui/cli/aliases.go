package cli

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"reclaim/engine/action"
)

// flagAliases are accepted but not shown in the help.
var flagAliases = map[string]string{
	// Earlier versions.
	"adopt":          "take-over",
	"allow-presumed": "allow-probably-yours",
	"look":           "check",
	"take-hold":      "take-lock",
	"tombstone":      "note",
	"window":         "visibility-delay",
	// Other tools.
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

// flagHints answer flags of other tools that have no exact match.
var flagHints = map[string]string{
	"raw":                        "For one bare value, give its NAME after the STACK",
	"capabilities":               "Leave it out: the plan shows IAM changes",
	"all":                        "Leave it out: a command on a CDK app takes all stacks unless you name some",
	"app":                        "Name the folder instead, such as cdk.out",
	"resolve-s3":                 "Leave it out: Reclaim keeps a bucket for local code",
	"destroy":                    "Use the destroy command",
	"disable-rollback":           "Leave it out: only --on-failure rollback rolls back",
	"dry-run":                    "Use the plan command",
	"force":                      "Use --yes, and --allow-* for deletes and replacements",
	"skip-preview":               "Leave it out: --yes deploys without asking",
	"tags":                       "Set Tags on the resources in the template",
	"f":                          "Use --yes, or --template-file for a file",
	"s":                          "Use --stack",
	"guided":                     "Leave it out: deploy shows the plan and asks",
	"s3-bucket":                  "Leave it out: Reclaim keeps a bucket for local code",
	"input":                      "Leave it out: Reclaim asks only on a terminal",
	"no-execute-changeset":       "Use the plan command",
	"no-fail-on-empty-changeset": "Leave it out: a deploy without changes exits 0",
	"output":                     "Use --json",
	"refresh-only":               "Use the drift command",
	"require-approval":           "Use --yes, and --allow-* for deletes and replacements",
	"var-file":                   "Use --parameters file://FILE",
}

// commandHints answer commands of other tools that have no exact match.
var commandHints = map[string]string{
	"bootstrap":       "CDK stacks with assets need: cdk bootstrap. Other stacks need no setup",
	"package":         "Leave it out: deploy uploads local code",
	"synth":           "In a folder with cdk.json, validate and plan run the app",
	"cancel":          "Press Ctrl-C in the running deploy. If it is dead, use the recover command",
	"create-stack":    "Did you mean deploy?",
	"delete":          "Did you mean destroy?",
	"delete-stack":    "Did you mean destroy?",
	"describe-stacks": "Did you mean status?",
	"down":            "Did you mean destroy?",
	"init":            "No setup is needed. Start with the plan command",
	"list":            "Did you mean status?",
	"ls":              "Did you mean status?",
	"rm":              "Did you mean destroy?",
	"state mv":        "To rename a resource, change its logical ID, run state forget STACK OLD, and deploy with --take-over NEW=PHYSICAL",
	"state pull":      "Did you mean state export?",
	"state push":      "Did you mean state import?",
	"state rm":        "Did you mean state forget?",
	"unlock":          "Did you mean lock clear?",
	"update-stack":    "Did you mean deploy?",
}

// choiceAliases let --decide and "orphans resolve" take the words that the screens use.
var choiceAliases = map[string]action.Kind{
	"keep": action.Reclaim, "take-over": action.Adopt, "let-go": action.Abandon, "check": action.Recheck,
}

func resolveFlagAlias(_ *pflag.FlagSet, name string) pflag.NormalizedName {
	return pflag.NormalizedName(cmp.Or(flagAliases[name], name))
}

// hiddenAs renames a command. Unlike a cobra alias it stays out of the help, and --json reports the name that was typed.
func hiddenAs(use string, sp spec) spec {
	sp.use, sp.hidden = use, true
	return sp
}

var singleDashFlag = regexp.MustCompile(`^-[a-z][a-z-]{2,}(=|$)`)

// doubleDashes accepts terraform's long flags with one dash.
func doubleDashes(args []string) []string {
	args = append([]string{}, args...)
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		if singleDashFlag.MatchString(args[i]) {
			args[i] = "-" + args[i]
		}
	}
	return args
}

var nextSAMPair = regexp.MustCompile(`\s+(ParameterKey=\w+,)`)

// splitSAMPairs accepts several of ParameterKey=NAME,ParameterValue=VALUE in one argument, as sam does.
func splitSAMPairs(arg string) []string {
	if !strings.HasPrefix(arg, "ParameterKey=") {
		return []string{arg}
	}
	return strings.Split(nextSAMPair.ReplaceAllString(arg, "\x00$1"), "\x00") // no argument has a NUL
}

package cli

import (
	"strings"

	"github.com/spf13/cobra"
)

// flagHints answer flags of other tools that have no exact match.
var flagHints = map[string]string{
	"all":                        "A command on a CDK app takes all stacks by itself. For those in reclaim.yaml, run it once each",
	"app":                        "Name the folder instead, such as cdk.out",
	"capabilities":               "Leave it out: the plan shows IAM changes",
	"chdir":                      "Change to the folder first, or name the template and --store",
	"config":                     "Use --parameters NAME=VALUE",
	"config-env":                 "List each environment as a stack in reclaim.yaml",
	"config-file":                "Reclaim reads the nearest reclaim.yaml",
	"destroy":                    "Use the destroy command",
	"disable-rollback":           "Leave it out: only --on-failure rollback rolls back",
	"dry-run":                    "Use the plan command",
	"endpoint-url":               "Set AWS_ENDPOINT_URL",
	"f":                          "Use --yes, or --template-file for a file",
	"fail":                       "Use --detailed-exitcode",
	"force":                      "Use --yes, and --allow-* for deletes and replacements",
	"guided":                     "Leave it out: deploy shows the plan and asks",
	"input":                      "Leave it out: Reclaim asks only on a terminal",
	"lint":                       "Leave it out: validate always checks every property",
	"lock":                       "Leave it out: a plan takes no lock, and a change always does",
	"lock-timeout":               "Retry on exit code 5; status STACK --follow waits for the running deploy",
	"no-execute-changeset":       "Use the plan command",
	"no-fail-on-empty-changeset": "Leave it out: a deploy without changes exits 0",
	"output":                     "Use --json",
	"outputs-file":               "After the deploy, run output STACK --json",
	"query":                      "Use --json and jq",
	"raw":                        "For one bare value, give its NAME after the STACK",
	"refresh-only":               "Use the drift command",
	"replace":                    "To recreate a resource, run destroy STACK --only ID, then deploy",
	"require-approval":           "Use --yes, and --allow-* for deletes and replacements",
	"resolve-s3":                 "Leave it out: Reclaim keeps a bucket for local code",
	"role-arn":                   "Use --profile, with a profile that assumes the role",
	"s":                          "Use --stack",
	"s3-bucket":                  "Leave it out: Reclaim keeps a bucket for local code",
	"scope":                      "Leave it out: only commands that change resources take it",
	"skip-preview":               "Leave it out: --yes deploys without asking",
	"tags":                       "Set Tags on the resources in the template",
	"var-file":                   `Use --parameters file://FILE, with JSON such as {"Name": "value"}`,
	"yes":                        "Leave it out: this command does not take it",
}

// commandHints answer commands of other tools that have no exact match.
var commandHints = map[string]string{
	"bootstrap":             "CDK stacks with assets need: cdk bootstrap. Other stacks need no setup",
	"build":                 "Reclaim builds no code. Run your build, then deploy its template",
	"cancel":                "Press Ctrl-C in the running deploy. If it is dead, use the recover command",
	"cloudformation":        "Leave that word out",
	"config":                "Use --parameters NAME=VALUE, or list parameters in reclaim.yaml",
	"create-change-set":     "Use plan --out FILE",
	"create-stack":          "Did you mean deploy?",
	"delete":                "Did you mean destroy?",
	"delete-stack":          "Did you mean destroy?",
	"describe-change-set":   "Did you mean show?",
	"describe-stack-events": "Did you mean history?",
	"describe-stacks":       "Did you mean status?",
	"detect-stack-drift":    "Did you mean drift?",
	"down":                  "Did you mean destroy?",
	"execute-change-set":    "Use deploy with the plan's FILE",
	"init":                  "No setup is needed. Start with the plan command",
	"list":                  "Did you mean status?",
	"ls":                    "Did you mean status?",
	"package":               "Leave it out: deploy uploads local code",
	"rm":                    "Did you mean destroy?",
	"stack":                 "Use status, output or history. --stack NAME starts a new stack",
	"state mv":              "To rename a resource, change its logical ID, run state forget STACK OLD, and deploy with --take-over NEW=PHYSICAL",
	"state pull":            "Did you mean state export?",
	"state push":            "Did you mean state import?",
	"state rm":              "Did you mean state forget?",
	"synth":                 "In a folder with cdk.json, validate and plan run the app",
	"taint":                 "To recreate a resource, run destroy STACK --only ID, then deploy",
	"unlock":                "Did you mean lock clear?",
	"update-stack":          "Did you mean deploy?",
	"validate-template":     "Did you mean validate?",
	"workspace":             "Give each environment its own --stack NAME",
}

// otherHints answers the foreign flags after the first, so that a pasted command line takes one try.
func otherHints(c *cobra.Command, args []string, first string) (hints string) {
	for _, arg := range args {
		name, long := strings.CutPrefix(nameOf(arg), "--")
		if hint := flagHints[name]; long && hint != "" && name != first && c.Flags().Lookup(name) == nil {
			hints += "\n  also --" + name + ". " + hint
		}
	}
	return hints
}

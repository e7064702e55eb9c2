package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

// released lists commands and flags that users' scripts rely on. Only add to it.
const released = `--json --no-color --plain --profile=x --region=x --store=x --theme=x --version --visibility-delay=2m
deploy --take-over=x --allow-data-loss=x --allow-delete=x --allow-probably-yours=x --allow-replace=x --decide=x --events=x --on-failure=x --only=x
deploy --parallel=2 --parameters=x --plan=x --reset-parameter=x --scope=x --stack=x --strict --yes
destroy --allow-data-loss=x --allow-delete=x --allow-probably-yours=x --events=x --only=x --parallel=2 --scope=x --yes
drift --all --detailed-exitcode --parallel=2
history --all
output
plan --take-over=x --all --detailed-exitcode --markdown --out=x --parallel=2 --parameters=x --reset-parameter=x --stack=x
show --all --stack=x
status --follow
validate --parameters=x --stack=x
lock
lock clear --force
lock show
orphans --age=2m --file=x --check --parallel=2 --parameters=x --stack=x --status=x --type=x
orphans resolve --allow-data-loss=x --allow-delete=x --allow-probably-yours=x --file=x --gen=2 --parallel=2 --parameters=x --scope=x --yes
recover --allow-data-loss=x --decide=x --events=x --parallel=2 --scope=x --take-lock=x --yes
rollback --allow-data-loss=x --allow-delete=x --events=x --only=x --parallel=2 --scope=x --yes
completion
completion bash --no-descriptions
completion fish --no-descriptions
completion powershell --no-descriptions
completion zsh --no-descriptions
demo
help
man --dir=x
sim --listen=x --state=x
state
state backup
state check
state export --out=x
state forget --allow-forget=x --gen=2 --note --why=x
state import
state list
state show --stack=x
types
version
`

func TestEveryReleasedCommandAndFlagStillParses(t *testing.T) {
	for line := range strings.Lines(released) {
		_, root := tree()
		root.InitDefaultVersionFlag()
		name, _, _ := strings.Cut(line, "--")
		c, rest, err := root.Find(strings.Fields(line))
		if err != nil || commandName(c) != strings.TrimSpace(name) {
			t.Errorf("%s: found %q, %v", line, commandName(c), err)
		} else if err := c.ParseFlags(rest); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestEveryAliasIsTheSameFlag(t *testing.T) {
	_, root := tree()
	for alias, name := range flagAliases {
		if !slices.ContainsFunc(visibleCommands(root), func(c *cobra.Command) bool { return c.Flag(alias) != nil && c.Flag(alias).Name == name }) {
			t.Errorf("no command takes --%s as --%s", alias, name)
		}
	}
}

package cli

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"reclaim/engine/support/command"
)

var verbs = []string{command.Plan, command.Deploy, command.Destroy, command.Rollback, command.Export}

// neverRepeated are the flags that a suggested command must not take over from the typed one: consent, which comes from the plan or
// is for one run, and what only concerns the output. --template-file is repeated as an argument.
var neverRepeated = strings.Fields(`yes scope resume take-lock decide allow-delete allow-replace allow-revisions allow-data-loss
	allow-probably-yours allow-overwrite allow-unguarded allow-gap allow-recreate end-hold dry-run events all markdown detailed-exitcode
	template-file`)

func TestTheInvocationHasEveryFlagOfItsVerbs(t *testing.T) {
	_, root := tree()
	for _, verb := range verbs {
		c, _, _ := root.Find([]string{verb})
		kept := command.FlagsOf(verb)
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden && !slices.Contains(kept, f.Name) && !slices.Contains(neverRepeated, f.Name) {
				t.Errorf("%s --%s is not in the table of command.Invocation, so next: would drop it", verb, f.Name)
			}
		})
	}
}

func TestAnInvocationIsReadBackFromItsWords(t *testing.T) {
	all := command.Invocation{Targets: []string{"cdk.out", "Api"}}
	all.Inputs = command.Inputs{Stack: "s", Exclusively: true, Context: []string{"a=1,2"}, AsOf: "e-1", SavedPlan: "p", Parameters: []string{"A=1,2"},
		Tags: []string{"t=1"}, ConfigEnv: "prod", Transform: true, IgnoreCloudFormation: true, IgnoreProtection: true, Throwaway: "pr-*", NoRefresh: true,
		ToCloudFormation: true, Cancel: true}
	all.Once = command.Once{Reset: []string{"B"}, TakeOver: []string{"Logs=/a"}, Only: []string{"C", "D"}, Moves: []string{"E=F"}}
	all.Run = command.Run{OnFailure: "rollback", UndoUpdates: new(false), AllOrNothing: new(false), Strict: true, NoWait: true, FullWait: true, Parallel: 3}
	for _, verb := range verbs {
		s, root := tree()
		words := all.As(verb).Args()
		c, rest, _ := root.Find(words)
		if err := c.ParseFlags(rest); err != nil {
			t.Fatalf("%q: %v", words, err)
		}
		read := s.opt.As(verb)
		read.Targets = c.Flags().Args()
		if !reflect.DeepEqual(read.Args(), words) {
			t.Errorf("%q is read as %q", words, read.Args())
		}
	}
}

func TestALongHelpHasItsDailyFlagsFirst(t *testing.T) {
	_, root := tree()
	c, _, _ := root.Find([]string{command.Deploy})
	daily, rest, _ := strings.Cut(arrangeFlags(c, c.UsageString(), 80), "\nApprovals:\n")
	_, daily, _ = strings.Cut(daily, "\nFlags:\n")
	if !strings.Contains(daily, "--parameters") || strings.Contains(daily, "--strict") || !strings.Contains(rest, "--strict") {
		t.Errorf("the first flags are:\n%s", daily)
	}
}

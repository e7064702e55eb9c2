package handover

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/cfnexport"
	"reclaim/engine/input/assembly"
	"reclaim/engine/support/command"
)

// S82, S83
func TestAnExportIsSuggestedOnlyIfItWouldGetPastItsObstacles(t *testing.T) {
	const export = "reclaim export shop --to-cloudformation"
	gap := cfnexport.Obstacle{ID: "Policy", Flag: []string{cfnexport.GapFlag, "Policy"}}
	noFlag := cfnexport.Obstacle{ID: "Jobs"}
	for why, c := range map[string]struct {
		edit func(*Export)
		want []string
	}{
		"nothing is in the way":  {func(*Export) {}, []string{export}},
		"a flag gets past it":    {func(e *Export) { e.Obstacles = []cfnexport.Obstacle{gap} }, []string{export + " --allow-gap Policy"}},
		"a flag is not enough":   {func(e *Export) { e.Obstacles = []cfnexport.Obstacle{gap, noFlag} }, nil},
		"a run has needed a gap": {func(e *Export) { e.neededGap = "Policy" }, []string{export + " --allow-gap Policy"}},
		"a deploy gets past it": {func(e *Export) {
			e.Obstacles = []cfnexport.Obstacle{noFlag}
			e.remedy = command.Suggestions{command.Words("deploy", "shop")}
		}, []string{"reclaim deploy shop", export}},
		"consent and secrets name their stack in an app": {func(e *Export) {
			e.FlagPrefix = "data:"
			e.Member.Request.Overwrites = []string{"Table"}
			e.request.CFNExport.Secrets = []string{"Password"}
		}, []string{export + " --parameters 'data:Password=…' --allow-overwrite data:Table"}},
	} {
		asked := command.Invocation{Verb: command.Export, Targets: []string{"shop"}}
		asked.ToCloudFormation = true
		asked.Parameters = []string{"Password=hunter22"}
		e := &Export{Route: &cfnexport.Route{}, Member: &prepare.Member{}}
		c.edit(e)
		got := command.Flags{}.Advice(adviseOnExports(&prepare.Selection{Asked: asked}, []*Export{e})).Next
		if !slices.Equal(got, c.want) {
			t.Errorf("%s:\n got %q\nwant %q", why, got, c.want)
		}
	}
}

// S32
func TestTheAdviceOnAnExportShowsNoSecretContext(t *testing.T) {
	s := &prepare.Selection{Asked: command.Invocation{Verb: command.Export, Targets: []string{"Shop"}}}
	s.Asked.Context = []string{"stage=prod", "dbPassword=hunter22"}
	member := &prepare.Member{Path: "Shop", Request: prepare.Request{CDK: &assembly.Stack{}}}
	exports := []*Export{{Route: &cfnexport.Route{}, Member: member}}
	env := workspace.Env{Getenv: func(string) string { return "" }, Getwd: func() (string, error) { return t.TempDir(), nil }}
	ho := &Handover{Workspace: &workspace.Workspace{Env: env}}
	for _, advice := range []command.Advice{ho.AdviseOnExports(s, exports), ho.SuggestVerification(s, exports)} {
		if next := strings.Join(advice.Next, "\n"); strings.Contains(next, "hunter22") || !strings.Contains(next, "stage=prod") {
			t.Errorf("it suggests %s", next)
		}
	}
}

package prepare

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// savedMember has a parameter and a resource in common with all others, and one of each to itself.
func savedMember(path, parameter, id string) *Member {
	p := &plan.Plan{Items: []plan.Item{{ID: "Logs"}, {ID: id}}}
	p.Template.Parameters = value.Map{"Stage": value.Of(""), parameter: value.Of("")}
	return &Member{Path: path, Name: path, Saved: p}
}

// S25
func TestHowFlagsAreSharedAmongStacks(t *testing.T) {
	parameters := func(values ...string) command.Invocation {
		return command.Invocation{Inputs: command.Inputs{Parameters: values}}
	}
	deletes := func(values ...string) command.Invocation {
		return command.Invocation{Allow: command.Allow{Deletes: values}}
	}
	dir := t.TempDir()
	ws := &workspace.Workspace{Env: workspace.Env{
		Getenv:   func(string) string { return "" },
		Getwd:    func() (string, error) { return dir, nil },
		Discover: func(string) (string, bool) { return "", false },
	}}
	for why, c := range map[string]struct {
		asked   command.Invocation
		want    string
		refusal words.Code
	}{
		"a parameter goes to each that declares it": {asked: parameters("Stage=prod", "Size=2"), want: "api[Stage=prod] data[Stage=prod Size=2]"},
		"or to the stack that it names":             {asked: parameters("api:Stage=prod"), want: "api[Stage=prod] data[]"},
		"none declares it":                          {asked: parameters("Pasword=hunter22"), refusal: words.FlagFitsNone},
		"an approval finds its stack":               {asked: deletes("Table"), want: "api[] data[Table]"},
		"it never counts for two":                   {asked: deletes("Logs"), refusal: words.FlagFitsSeveral},
		"unless each is named":                      {asked: deletes("api:Logs", "data:Logs"), want: "api[Logs] data[Logs]"},
		"a pattern goes to all":                     {asked: deletes("AWS::IAM::*"), want: "api[AWS::IAM::*] data[AWS::IAM::*]"},
		"or to the stack that it starts with":       {asked: deletes("data:*"), want: "api[] data[*]"},
		"a typo is no approval":                     {asked: deletes("Tabel"), refusal: words.FlagFitsNone},
		"--only leaves the other stacks out":        {asked: command.Invocation{Once: command.Once{Only: []string{"Table"}}}, want: "data[Table]"},
		"a move may concern any": {asked: command.Invocation{Once: command.Once{Moves: []string{"A=B"}}},
			want: "api[A=B] data[A=B]"},
	} {
		s := &Selection{Asked: c.asked, Members: []*Member{savedMember("api", "Memory", "Handler"), savedMember("data", "Size", "Table")}}
		err := NewSelector(ws, stackinfo.New(ws)).distributeFlags(t.Context(), s)
		if err != nil {
			if got, _ := errors.AsType[words.Message](err); got.IsZero() || got.Code != c.refusal || strings.Contains(err.Error(), "hunter22") {
				t.Errorf("%s: got %v, want the code %q and no value", why, err, c.refusal)
			}
			continue
		}
		shares := lists.Map(s.Members, func(m *Member) string {
			return fmt.Sprintf("%s%s", m.Path, slices.Concat(m.Request.Parameters, m.Request.Deletes, m.Request.Only, m.Request.Moves))
		})
		if got := strings.Join(shares, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

package workspace

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
)

func TestPrintedCommandsCanBePasted(t *testing.T) {
	for word, want := range map[string]string{
		"orders-prod@123/eu-west-1+sim": "orders-prod@123/eu-west-1+sim",
		"my file.yaml":                  "'my file.yaml'",
		"it's":                          `'it'\''s'`,
		"$(rm -rf)":                     "'$(rm -rf)'",
		"":                              "''",
		"*":                             "'*'",
	} {
		if got := command.Quote(word); got != want {
			t.Errorf("%q: got %s, want %s", word, got, want)
		}
	}
	ws := &Workspace{Options: Options{StorePath: "/a b", Region: "eu-west-1"}}
	ws.Getwd = func() (string, error) { return t.TempDir(), nil }
	want := "reclaim recover orders --store '/a b' --region eu-west-1"
	if got := ws.Line("recover", "orders"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestACommandNamesARegionOnceAndOnlyWhereTheShellHasAnother(t *testing.T) {
	eu := resource.Scope{Region: "eu-west-1"}
	const plain, named = "reclaim inspect shop", "reclaim inspect shop --region eu-west-1"
	for why, c := range map[string]struct {
		shell map[string]string
		flag  string
		want  string
	}{
		"the shell has it":              {shell: map[string]string{"AWS_REGION": "eu-west-1"}, want: plain},
		"the shell has it as a default": {shell: map[string]string{"AWS_DEFAULT_REGION": "eu-west-1"}, want: plain},
		"the shell has another":         {shell: map[string]string{"AWS_REGION": "us-east-1", "AWS_DEFAULT_REGION": "eu-west-1"}, want: named},
		"the shell has none":            {want: named},
		"the user has typed it":         {flag: "eu-west-1", want: named},
	} {
		ws := &Workspace{Options: Options{Region: c.flag}, Env: Env{Getenv: func(name string) string { return c.shell[name] }}}
		ws.Getwd = func() (string, error) { return t.TempDir(), nil }
		if got := ws.Line(ws.InRegion(eu, []string{"inspect", "shop"})...); got != c.want {
			t.Errorf("%s: got %s, want %s", why, got, c.want)
		}
	}
}

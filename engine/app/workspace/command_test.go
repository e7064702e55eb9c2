package workspace

import (
	"testing"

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
	want := "reclaim recover orders --store '/a b' --region eu-west-1"
	if got := ws.Line("recover", "orders"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

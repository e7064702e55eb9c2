package e2e

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// reads lists calls that must not change the store (S37).
var reads = map[string][][]string{
	"validate": {{"checkout.yaml"}}, "types": {{}, {"LogGroup"}}, "version": {{}}, "completion bash": {{}}, "completion zsh": {{}},
	"completion fish": {{}}, "completion powershell": {{}}, "help": {{"deploy"}}, "man": {{}, {"lock", "show"}},
	"status": {{}, {"checkout"}}, "show": {{}}, "lock show": {{}, {"checkout"}}, "state list": {{}, {"checkout"}}, "state show": {{"CheckoutRole"}},
	"history": {{"checkout"}}, "output": {{"checkout"}}, "drift": {{"checkout"}}, "logs": {{"checkout"}},
	"resources":   {{"checkout"}, {"checkout", "--check"}, {"checkout", "CheckoutRole"}},
	"state check": {{}}, "state export": {{}}, "inspect": {{}, {"--orphans"}}, "review": {{"checkout.yaml", "other", "--fail-on", "loss"}},
	"recover": {{"checkout"}}, // read-only without a terminal or decisions
}

// failAfterCrash exit with an error while resources are uncertain, or no deploy has finished.
var failAfterCrash = []string{"recover", "drift", "output"}

// changing lists the other commands.
var changing = []string{"plan", "deploy", "watch", "destroy", "export", "rollback", "lock clear", "sim", "demo", "orphans resolve", "state backup", "state forget",
	"state encrypt", "state decrypt", "state import", "state evidence", "state rebuild", "graph", "policy", "init", "import", "store init", "store move", "store restore", "store upgrade"}

// A new command must be added to one of the lists.
func TestReadingCommandsLeaveTheStoreAsItIs(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.crash()
	w.exits(3, "plan", "checkout.yaml") // so that there is a plan to show
	for _, command := range w.commands("") {
		calls, reading := reads[command]
		if reading == slices.Contains(changing, command) {
			t.Errorf("command %q is in both lists or in none: does it read or change?", command)
		}
		for _, args := range calls {
			for _, form := range [][]string{nil, {"--json"}, {"--plain", "--no-color"}} {
				before := w.checksums(".reclaim")
				all := slices.Concat(strings.Fields(command), args, form)
				if r := w.run(all...); r.code != 0 && !slices.Contains(failAfterCrash, command) {
					t.Errorf("%v: exit %d\n%s", all, r.code, r.stderr)
				}
				if after := w.checksums(".reclaim"); after != before {
					t.Errorf("%v changed the store:\n%s\nwas\n%s", all, after, before)
				}
			}
		}
	}
	if before := w.checksums(".reclaim"); before != "" {
		w.exits(3, "plan", "checkout.yaml", "--parameters", "OutDir=elsewhere")
		if w.checksums(".reclaim") == before {
			t.Error("a plan was made and the sums are the same: they see nothing")
		}
	}
}

var commandLine = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*) {2,}`)

// commands lists the commands below a command that can be run, from the program's own help.
func (w *world) commands(above string) []string {
	w.t.Helper()
	help := w.exits(0, append(strings.Fields(above), "--help")...).stdout
	_, list, _ := strings.Cut(help, "\nUsage:\n")
	list, _, _ = strings.Cut(list, "\nFlags:\n")
	if !strings.Contains(list, " [command]\n") {
		return []string{above}
	}
	var out []string
	for _, m := range commandLine.FindAllStringSubmatch(list, -1) {
		out = append(out, w.commands(strings.TrimSpace(above+" "+m[1]))...)
	}
	if len(out) == 0 {
		w.t.Fatalf("no commands in the help of %q:\n%s", above, help)
	}
	return out
}

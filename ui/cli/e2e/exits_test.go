package e2e

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"reclaim/engine/deploy"
)

// Some script must reach every exit code in the help.
func TestEveryExitCodeIsReached(t *testing.T) {
	var all strings.Builder
	for _, f := range scriptsIn(t, everydayScripts, fullScripts, processScripts) {
		b, err := os.ReadFile(f)
		must(t, err)
		all.Write(b)
	}
	help, err := exec.Command(builtProgram(t), "--help").Output()
	must(t, err)
	_, list, found := strings.Cut(string(help), "Exit codes:")
	list, _, end := strings.Cut(list, "If several apply")
	if !found || !end {
		t.Fatalf("--help lists no exit codes:\n%s", help)
	}
	var named []string
	for _, code := range regexp.MustCompile(`\b[0-9]+\b`).FindAllString(list, -1) {
		named = append(named, code)
		if reached := regexp.MustCompile(`(?m)^(exits|interrupts|loses-store) ` + code + ` `); code != "0" && !reached.MatchString(all.String()) {
			t.Errorf("exit code %s: no script reaches it", code)
		}
	}
	for _, code := range []int{deploy.ExitDone, deploy.ExitError, deploy.ExitChanges, deploy.ExitUncertain, deploy.ExitBlocked, deploy.ExitLocked,
		deploy.ExitStore, deploy.ExitInterrupted, 143} {
		if !slices.Contains(named, strconv.Itoa(code)) {
			t.Errorf("--help does not name exit code %d:\n%s", code, help)
		}
	}
}

func TestTextAndJSONEndWithTheSameCode(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.crash()
	lock := w.status().Lock.RunID
	for _, args := range [][]string{
		{"status"}, {"state", "list"}, {"lock", "show"}, {"plan", "checkout.yaml"}, {"plan", "checkout.yaml", "--detailed-exitcode"},
		{"show"}, {"recover", "checkout"}, {"deploy", "checkout.yaml", "--yes", "--scope", scope}, {"destroy", "checkout", "--yes", "--scope", scope},
		{"recover", "checkout", "--take-lock", lock, "--decide", "CheckoutApi=retry", "--scope", scope},
		{"status", "nonsense"}, {"version"}, {"types", "LogGroup"},
		{"drift", "checkout"}, {"drift", "checkout", "--detailed-exitcode"}, {"history", "checkout"},
		{"history", "checkout", lock}, {"history", "nonsense"},
		{"output", "checkout"}, {"rollback", lock}, {"rollback", "e-none"},
		{"validate", "checkout.yaml"}, {"validate", "absent.yaml"}, {"lock", "clear", "e-none"},
	} {
		text, json := w.run(args...), w.run(append(args, "--json")...)
		json.decode(t, nil)
		if text.code != json.code {
			t.Errorf("%v exits %d as text and %d as JSON\n%s%s", args, text.code, json.code, text.stdout, text.stderr)
		}
		if text.code != 0 && text.stdout == "" && text.stderr == "" {
			t.Errorf("%v exits %d and says nothing", args, text.code)
		}
	}
}

//go:build crash

package crashtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// retainedLogs has a retained log group, and a role whose description names it. Another class replaces the group.
func retainedLogs(id, class string, days int) string {
	return fmt.Sprintf(`Resources:
  %s:
    Type: AWS::Logs::LogGroup
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties: {LogGroupClass: %s, RetentionInDays: %d}
  Role: {Type: AWS::IAM::Role, Properties: {Description: !Ref %[1]s, AssumeRolePolicyDocument: %[4]s}}
`, id, class, days, trustsEC2)
}

// S73
func TestTakingARetainedObjectBackIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	for name, bad := range map[string]string{
		"renamed":  retainedLogs("Trail", "STANDARD", 14),
		"replaced": retainedLogs("Audit", "INFREQUENT_ACCESS", 7),
	} {
		for _, store := range []string{"local", "team"} {
			t.Run(name+" "+store, func(t *testing.T) {
				t.Parallel()
				w := newSimWorld(t)
				if store == "team" {
					w.shareStore()
				}
				w.killTakeBack(retainedLogs("Audit", "STANDARD", 7), bad)
			})
		}
	}
}

func (w *simWorld) killTakeBack(good, bad string) {
	approving := func(args ...string) []string {
		return slices.Concat(args, w.consent(), []string{"--allow-replace", "Audit"})
	}
	w.writeStacks(good, onlyLogs)
	w.exits(0, approving("deploy", "orders")...)
	var first string
	for _, role := range w.sim.State().Roles {
		if role.Name != stranger {
			first = *role.Description
		}
	}
	w.writeStacks(bad, onlyLogs)
	w.exits(0, approving("deploy", "orders")...)
	w.writeStacks(good, onlyLogs)

	command := approving("rollback", w.lastDeploy(), "--undo-updates")
	w.killAtPoints("", command, func(point string) {
		w.t.Log("killed at", point)
		if lock := w.lockOf("orders"); lock != "" {
			w.exits(0, append([]string{"recover", "orders", "--take-lock", lock}, w.consent()...)...)
		}
		w.exits(0, command...)
		w.exits(0, "plan", "orders", "--detailed-exitcode")
		w.exits(0, "state", "check")
		w.wantTakenBack(first)
	})
}

// wantTakenBack checks that the role names the first log group again, and that only the second one is an orphan.
func (w *simWorld) wantTakenBack(first string) {
	w.t.Helper()
	cloud := w.sim.State()
	for _, role := range cloud.Roles {
		if role.Name != stranger && *role.Description != first {
			w.t.Fatalf("the role names %s, want %s", *role.Description, first)
		}
	}
	if orphans := string(w.exits(0, "orphans").Result); strings.Contains(orphans, first) || !strings.Contains(orphans, "orders-") {
		w.t.Fatalf("the orphans are %s", orphans)
	}
	w.wantStrangersUntouched()
}

//go:build crash

package crashtest

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

const (
	twoStacks = "stacks: {orders: {template: orders.yaml}, data: {template: data.yaml}}"
	// onlyLogs is a stack that keeps something when the rest has moved.
	onlyLogs = "Resources:\n  Logs: {Type: AWS::Logs::LogGroup}\n"
	// withRole adds a role with a generated name, and a child without tags.
	withRole = onlyLogs + `  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: ` + trustsEC2 + `}}
  Read:
    Type: AWS::IAM::RolePolicy
    Properties: {RoleName: !Ref Role, PolicyName: read, PolicyDocument: {Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "*"}]}}
`
)

// moveScenario is a deploy that moves the role and its policy out of the stack orders, or within it.
type moveScenario struct {
	orders, data string // the templates after the edit
	to           record.Address
}

var moveScenarios = map[string]moveScenario{
	"within a stack": {strings.NewReplacer("  Role:", "  Worker:", "!Ref Role", "!Ref Worker").Replace(withRole), onlyLogs,
		record.Address{Stack: "orders", ID: "Worker"}},
	"between stacks": {onlyLogs, withRole, record.Address{Stack: "data", ID: "Role"}},
}

// S67, S68
func TestAMoveIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	for name, sc := range moveScenarios {
		for _, store := range []string{"local", "team"} {
			t.Run(name+" "+store, func(t *testing.T) {
				t.Parallel()
				w := newSimWorld(t)
				if store == "team" {
					w.team = "file://" + w.path("shared")
					w.exits(0, "store", "init", "--yes")
				}
				w.killMove(sc)
			})
		}
	}
}

// prepareMove deploys both stacks and edits them. It returns the command that moves, and what the cloud has.
func (w *simWorld) prepareMove(sc moveScenario) (command []string, before []object) {
	w.t.Helper()
	w.writeStacks(withRole, onlyLogs)
	w.exits(0, append([]string{"deploy", "reclaim.yaml"}, w.consent()...)...)
	w.writeStacks(sc.orders, sc.data)
	return append([]string{"deploy", sc.to.Stack, "--move", "detected"}, w.consent()...), w.cloud.objects(w.t)
}

func (w *simWorld) killMove(sc moveScenario) {
	command, before := w.prepareMove(sc)
	kills := 0
	w.otherWaysOn = 1
	w.killAtPoints("", command, func(point string) {
		w.t.Log("killed at", point)
		kills++
		// The two stacks take turns in being recovered first, and the second is left to --resume.
		if first := []string{"orders", "data"}[kills%2]; w.lockOf(first) != "" {
			w.exits(0, slices.Concat([]string{"recover", first, "--take-lock", w.lockOf(first)}, w.consent())...)
		}
		w.exits(0, append(command, "--resume")...)
		w.exits(0, "plan", "reclaim.yaml", "--detailed-exitcode")
		w.exits(0, "state", "check")
		w.wantMoved(sc.to, before)
	})
}

// S68: once the locks are gone, only the notes keep a deploy from creating a second role, or from deleting what the first one needs.
func TestAStackIsNotPlannedInTheMiddleOfAMove(t *testing.T) {
	t.Parallel()
	w := newSimWorld(t)
	sc := moveScenarios["between stacks"]
	command, before := w.prepareMove(sc)
	w.killAt("after-commit@-#2", command)
	for _, name := range []string{"orders", "data"} {
		w.exits(0, "lock", "clear", w.lockOf(name))
	}
	for _, name := range []string{"orders", "data"} {
		for _, verb := range []string{"deploy", "destroy"} {
			if a := w.exits(4, append([]string{verb, name}, w.consent()...)...); !strings.Contains(a.text, "reclaim recover "+name) {
				t.Error(a.text)
			}
		}
	}
	w.exits(3, "recover", "orders")
	w.exits(0, append([]string{"recover", "orders"}, w.consent()...)...)
	w.exits(0, append([]string{"deploy", "data"}, w.consent()...)...)
	w.wantMoved(sc.to, before)
}

func (w *world) writeStacks(orders, data string) {
	w.t.Helper()
	for name, text := range map[string]string{"reclaim.yaml": twoStacks, "orders.yaml": orders, "data.yaml": data} {
		must(w.t, os.WriteFile(w.path("stack/"+name), []byte(text), 0o644))
	}
}

// lockOf returns the run that has a stack's lock, or "".
func (w *world) lockOf(name string) string {
	w.t.Helper()
	var stacks []struct {
		Lock record.Lock `json:"hold"`
	}
	if a := w.reclaim(nil, "status", name); json.Unmarshal(a.Result, &stacks) != nil || len(stacks) != 1 {
		w.t.Fatal(a.text)
	}
	return stacks[0].Lock.RunID
}

// wantMoved checks that the cloud has the same objects as before, that the role's tags name its new address, and that no lock is left.
func (w *simWorld) wantMoved(to record.Address, before []object) {
	w.t.Helper()
	if after := w.cloud.objects(w.t); !slices.Equal(before, after) || len(w.sent("DeleteRolePolicy")) > 0 {
		w.t.Fatalf("the cloud had %v, and now has %v", before, after)
	}
	for _, role := range w.sim.State().Roles {
		moved := role.Tags[resource.TagResource] == to.ID && strings.HasPrefix(role.Tags[resource.TagStack], to.Stack+"@")
		if role.Name != stranger && !moved {
			w.t.Fatalf("the role has the tags %v", role.Tags)
		}
	}
	if locks := w.lockOf("orders") + w.lockOf("data"); locks != "" {
		w.t.Fatalf("a lock is left: %s", locks)
	}
	w.wantStrangersUntouched()
}

package deploy_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/providers/awssim"
)

// namedRole has an inline policy, whose removal is a call between the role's read and its delete.
var namedRole = strings.Replace(role, "    Properties:\n", "    Properties:\n      RoleName: orders\n", 1)

// replaceRole is what somebody does who deletes namedRole, and creates a role of their own with its name.
var replaceRole = []awssim.Action{
	{Op: "DeleteRole", Params: map[string]any{"RoleName": "orders"}},
	{Op: "CreateRole", Params: map[string]any{"RoleName": "orders", "AssumeRolePolicyDocument": trustPolicy("ec2.amazonaws.com")}},
}

func (w *world) wantStrangersRole() {
	w.t.Helper()
	if roles := w.sim.State().Roles; len(roles) != 1 || roles[0].MadeBy != 0 {
		w.t.Errorf("the cloud has the roles %+v, want the stranger's", roles)
	}
}

// S20
func TestADeleteReadsAgainUnlessItsReadIsLessThanASecondOld(t *testing.T) {
	for name, jump := range map[string]time.Duration{"a second passes": time.Second, "the clock is set back": -time.Minute} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(namedRole)))
			w.hook().answered = func(_, call string, err error) error {
				if call == "DeleteRolePolicy" {
					for _, a := range replaceRole {
						must(t, w.sim.Do(a))
					}
					w.clock.tick(jump)
				}
				return err
			}
			w.destroy()
			w.wantStrangersRole()
		})
	}
}

// S20: the first pause is shorter than a second.
func TestARetriedDeleteReadsAgain(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(namedRole)))
	w.sim.AddFault(awssim.Fault{Operation: "DeleteRole", Kind: awssim.Throttled, Then: replaceRole})
	w.destroy()
	w.wantStrangersRole()
}

// S20
func TestADeleteOfDataAlwaysReadsAgain(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	w.elapse()
	w.hook().changing = func(string, string) error {
		for _, op := range []string{"DeleteLogGroup", "CreateLogGroup"} {
			must(t, w.sim.Do(awssim.Action{Service: "logs", Op: op, Params: map[string]any{"logGroupName": "/orders/app"}}))
		}
		return nil
	}
	w.destroy()
	if sent := w.requests("DeleteLogGroup"); sent != 0 {
		t.Errorf("%d deletes were sent to the stranger's log group", sent)
	}
}

// S20
func TestADeleteByUniqueIDNeedsNoSecondReadHoweverOldTheFirst(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(api)))
	w.elapse()
	w.hook().reading = func(key resource.Key) resource.Key {
		w.clock.tick(time.Minute)
		return key
	}
	before := w.requests("GetApi")
	o := w.destroy()
	w.exits(deploy.ExitDone, o)
	if reads := w.requests("GetApi") - before; reads != 3 || result(o, "Api") != event.Done {
		t.Errorf("%d reads, want the plan's, the run's and one that confirms the delete; %s", reads, problems(o))
	}
}

package deploy_test

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/providers/awssim"
)

const address = "  Address: {Type: AWS::EC2::EIP}\n"

// S21
func TestADeleteThatIsAnsweredWithNotFoundIsSentAgainWhileItsObjectShows(t *testing.T) {
	for _, c := range []struct{ resource, operation, code string }{
		{address, "ReleaseAddress", "InvalidNetworkInterfaceID.NotFound"},
		{role, "DeleteRole", "NoSuchEntity"},
		{logs, "DeleteLogGroup", "ResourceNotFoundException"},
	} {
		t.Run(c.operation, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(c.resource)))
			w.sim.AddFault(awssim.Fault{Operation: c.operation, Kind: awssim.Refused, Code: c.code, Status: 400, Times: 3})
			w.exits(deploy.ExitDone, w.destroy())
			if sent, run := w.requests(c.operation), w.executed(c.operation); sent != 4 || run != 1 {
				t.Errorf("it was sent %d times and carried out %d times, want 4 and 1", sent, run)
			}
		})
	}
}

func TestADeleteThatNeverFindsItsObjectFailsWithTheAnswer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	w.sim.AddFault(awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.Refused, Code: "ResourceNotFoundException", Status: 400, Times: -1})
	o := w.destroy()
	if _, recorded := w.records()["Logs"]; !recorded || !strings.Contains(reason(o, "Logs"), "ResourceNotFoundException") {
		t.Errorf("recorded: %v; %s", recorded, problems(o))
	}
}

// S20
func TestADeleteIsNotSentAgainToAStrangersObject(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	w.elapse()
	name := map[string]any{"logGroupName": "/orders/app"}
	w.sim.AddFault(awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.Refused, Code: "ResourceNotFoundException", Status: 400,
		Then: []awssim.Action{{Service: "logs", Op: "DeleteLogGroup", Params: name}, {Service: "logs", Op: "CreateLogGroup", Params: name}}})
	w.destroy()
	if left := len(w.sim.State().LogGroups); left != 1 {
		t.Errorf("%d log groups are left, want the stranger's", left)
	}
}

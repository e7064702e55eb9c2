package deploy_test

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

// S10, S21
func TestOnlyADeleteThatMayHaveRunIsWaitedFor(t *testing.T) {
	denied := awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.Denied}
	lost := awssim.Fault{Operation: "DeleteLogGroup", Kind: awssim.NotExecutedUnanswered}
	for name, c := range map[string]struct {
		tries []awssim.Fault
		want  action.Kind
	}{
		"denied twice":            {[]awssim.Fault{denied, denied}, action.Update},
		"denied, then unanswered": {[]awssim.Fault{denied, lost}, action.Wait},
		"unanswered, then denied": {[]awssim.Fault{lost, denied}, action.Wait},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(logs)))
			for _, fault := range c.tries {
				w.elapse()
				fault.Times = 1
				w.sim.AddFault(fault)
				w.destroy()
			}
			if it := w.plan(w.graph(stack(logs))).Item("Logs", 0); it.Status != record.Deleting || it.Action != c.want {
				t.Errorf("%s is planned as %s: %s", it.Status, it.Action, it.Detail)
			}
		})
	}
}

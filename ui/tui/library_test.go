package tui

import (
	"context"
	"encoding/json"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// release checks out a release of the CDK app in testdata/library.
func (w *world) release(r library.Release) { library.Checkout(w, w.dir, r) }

// deployLibrary lets a colleague deploy the app's first release. It takes an hour, so that no picture depends on how fast it was.
func (w *world) deployLibrary() {
	w.Helper()
	library.Bootstrap(w, w.cloud)
	w.deployRelease(library.First)
}

func (w *world) deployRelease(r library.Release) {
	w.Helper()
	w.release(r)
	over := time.After(time.Hour)
	a := w.as("ops")
	change, err := rig.Plan(w.Context(), a, rig.Request{Target: library.Assembly, Stack: library.Stack})
	w.must(err)
	w.apply(w.Context(), a, change)()
	<-over
}

// resourceNamed returns a deployed resource of the app.
func (w *world) resourceNamed(name string) stackinfo.Resource {
	w.Helper()
	a := w.as("ops")
	id, err := a.FindStack(w.Context(), library.Stack)
	w.must(err)
	deployed, err := a.StackInfo.Deployed(w.Context(), id)
	w.must(err)
	for _, r := range deployed.Resources {
		if r.Name == name {
			return r
		}
	}
	w.Fatalf("%s is not deployed", name)
	return stackinfo.Resource{}
}

// tamper changes the app behind Reclaim's back: it opens a port, and gives a function more time and a secret.
func (w *world) tamper() {
	w.Helper()
	rule := map[string]any{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": "0.0.0.0/0"}
	patch, err := json.Marshal([]any{map[string]any{"op": "add", "path": "/SecurityGroupIngress/-", "value": rule}})
	w.must(err)
	firewall := w.resourceNamed("CatalogFirewall")
	w.byHand("UpdateResource", map[string]any{"TypeName": firewall.Type, "Identifier": firewall.Physical, "PatchDocument": string(patch)}, nil)
	w.byHand("UpdateFunctionConfiguration", map[string]any{
		"FunctionName": w.resourceNamed("Reserve").Physical,
		"Timeout":      600,
		"Environment":  map[string]any{"Variables": map[string]any{"WAITLIST": "trial", "TOKEN": "hunter2"}},
	}, nil)
	time.Sleep(time.Hour)
}

// openLibrary opens the plan of the release that is checked out.
func (w *world) openLibrary() *user {
	return w.openWith(new(command.PlanOf(library.Assembly, library.Stack)))
}

// crashLibrary kills the first deploy of some of the app's resources while their creates are under way. The role's never reaches AWS,
// and somebody then makes the log group by hand.
func (w *world) crashLibrary() {
	library.Bootstrap(w, w.cloud)
	w.release(library.First)
	a := w.as("ci")
	only := []string{"Loans", "Notices", "Overdue/Role", "Search/Logs"}
	change, err := rig.Plan(w.Context(), a, rig.Request{Target: library.Assembly, Stack: library.Stack, Only: only})
	w.must(err)
	logs := change.Plan.Item(change.Plan.Names().Lookup("Search/Logs")[0], 0)
	w.cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.AnsweredLate, Delay: time.Hour,
		Then: []awssim.Action{{Op: "CreateLogGroup", Params: named(logs.Name), Tags: auditTeam}}})
	w.fault(awssim.NotExecutedUnanswered, "CreateRole", 1)
	w.killRun(func(ctx context.Context) func() { return w.apply(ctx, a, change) }, "CreateTable", "CreateTopic")
	time.Sleep(12 * time.Minute)
}

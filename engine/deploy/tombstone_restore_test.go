package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/recovery"
)

// S23: only the delete that names a retained object overrides its policy.
func TestAnUnfinishedDeleteOfARetainedOrphanKeepsItsPolicy(t *testing.T) {
	w := newWorld(t)
	text := stack("  Api: {Type: AWS::ApiGatewayV2::Api, DeletionPolicy: Retain, Properties: {Name: a, ProtocolType: HTTP}}\n")
	restore := func() {
		w.exits(0, w.destroy())
		w.elapse()
		if len(w.sim.State().Apis) != 1 {
			t.Fatal("a destroy deleted the retained API")
		}
		o, err := deploy.Restore(t.Context(), w.env(), deploy.RestoreRequest{Tombstone: w.state().Tombstones()[0], ToDelete: true})
		must(t, err)
		w.exits(0, o)
	}
	removal := func() *plan.Plan {
		p, err := planner.MakeRemoval(t.Context(), w.planEnv(), w.stack, record.Ref{ID: "Api", Gen: 1})
		must(t, err)
		return p
	}
	w.deploy(text)
	restore()
	w.exits(deploy.ExitBlocked, w.run(deploy.Request{Plan: removal()})) // declined
	if it := w.plan(w.graph(stack(logs))).Item("Api", 1); it.Action != action.Retain {
		t.Errorf("a deploy would %s it", it.Action)
	}
	must(t, w.store.Read(t.Context(), func(v record.View) error {
		orphans, err := recovery.Orphans(v, w.stack, nil, nil)
		if len(orphans) != 1 {
			t.Errorf("orphans: %+v", orphans)
		}
		return err
	}))

	restore()
	w.exits(0, w.deploy(text))
	if it := removal().Item("Api", 1); it.Action != action.Retain {
		t.Errorf("after a deploy has used it again, a removal would %s it", it.Action)
	}

	restore()
	if w.exits(0, w.run(approved(removal(), nil))); len(w.sim.State().Apis) != 0 {
		t.Error("the approved delete left it")
	}
}

package workspace

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// S54
func TestARunnerWithTheSameHostNameIsNotTakenForDead(t *testing.T) {
	ws := &Workspace{Env: Env{
		Owner: func() record.Owner { return record.Owner{Host: "runner", BootID: "this"} },
		Alive: func(record.Owner) resource.Tri { return resource.No },
	}}
	other := record.Owner{Host: "runner", BootID: "other"}
	if ws.IsAlive(other) != resource.No {
		t.Error("with a local store, another boot means a restart")
	}
	ws.team.Store(struct{ Store }{})
	if ws.IsAlive(other) != resource.Perhaps || ws.IsAlive(ws.Owner()) != resource.No {
		t.Error("with a team store, only this boot's processes are known")
	}
}

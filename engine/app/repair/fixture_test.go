package repair

import (
	"context"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

var shop = record.StackID{Name: "shop", Scope: resource.Scope{Account: "1", Region: "eu-west-1"}}

// runsStore has nothing but some runs.
type runsStore struct {
	workspace.Store
	view runsView
}

func (s runsStore) Read(_ context.Context, f func(record.View) error) error { return f(s.view) }

type runsView struct {
	record.View
	runs []record.Run
}

func (v runsView) Runs(record.StackID) ([]record.Run, error) { return v.runs, nil }

// repairOf has no reclaim.yaml. Its shell is set to the region of shop.
func repairOf(runs ...record.Run) *Repair {
	st := runsStore{view: runsView{runs: runs}}
	ws := &workspace.Workspace{Env: workspace.Env{
		Getenv:    func(name string) string { return map[string]string{"AWS_REGION": shop.Scope.Region}[name] },
		Getwd:     func() (string, error) { return "/shop", nil },
		Discover:  func(string) (string, bool) { return "/shop/.reclaim", true },
		OpenStore: func(string, workspace.StoreOptions) (workspace.Store, error) { return st, nil },
	}}
	return &Repair{Workspace: ws, stackInfo: stackinfo.New(ws)}
}

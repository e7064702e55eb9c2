package prepare

import (
	"errors"
	"path/filepath"
	"testing"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
)

func TestAnInvalidTemplateDoesNotMigrateTheStore(t *testing.T) {
	dir := t.TempDir()
	errMigrated := errors.New("migrated")
	var opened []workspace.StoreOptions
	ws := &workspace.Workspace{Env: workspace.Env{
		Getwd: func() (string, error) { return dir, nil }, Getenv: func(string) string { return "" },
		Discover: func(string) (string, bool) { return filepath.Join(dir, ".reclaim"), true }, MachineID: func() string { return "m1" },
		OpenStore: func(_ string, o workspace.StoreOptions) (workspace.Store, error) {
			opened = append(opened, o)
			if o.AsItIs {
				return nil, record.ErrOlder
			}
			return nil, errMigrated
		}}}
	_, err := NewSelector(ws, stackinfo.New(ws)).Binder.OpenTemplate(t.Context(), &Target{File: filepath.Join(dir, "none.yaml"), Name: "none"})
	if err == nil || len(opened) != 1 || !opened[0].AsItIs || opened[0].ReadOnly || opened[0].Create {
		t.Fatalf("the store was opened %+v, %v", opened, err)
	}
	if _, err := ws.Store(); !errors.Is(err, errMigrated) {
		t.Errorf("got %v, want the store reopened and migrated", err)
	}
}

//go:build long

package library

import (
	"testing"
	"testing/synctest"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

func TestMain(m *testing.M) { rig.Main(m) }

func TestEachReleaseDeploys(t *testing.T) {
	for _, c := range []struct {
		release Release
		edited  string
		action  action.Kind
	}{
		{Mixed, "Catalog", action.Replace},
		{NewImage, "Search/Task", action.Replace},
		{NewRoute, "Api/Default/renewals/POST", action.Create},
		{NewLayer, "LendingRules", action.Replace},
		{NewCode, "Lend", action.Update},
		{NewKey, "Loans", action.Replace},
	} {
		t.Run(string(c.release), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := New(t)
				w.Deploy(First, Stack)
				w.Deploy(First, Reports)
				edit := w.Deploy(c.release, Stack).Plan
				names := edit.Names()
				if !edit.Any(func(it *plan.Item) bool { return names.Of(it.ID) == c.edited && it.Action == c.action }) {
					t.Errorf("the plan did not %s %s", c.action, c.edited)
				}
				if next := w.Plan(c.release, Stack).Plan; !next.Unchanged() {
					t.Errorf("the next plan has changes: %v", next.Counts())
				}
			})
		})
	}
}

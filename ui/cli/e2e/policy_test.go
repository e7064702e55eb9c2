package e2e

import (
	"slices"
	"testing"
)

// The stacks' own actions are tried in engine/enginetest/stacks.
func TestThePrintedPoliciesAreEnoughForATeamStore(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("reclaim.yaml", "store: s3://team/prod\n")
	w.file("app.yaml", teamTemplate)
	w.exits(0, "store", "init", "--yes")
	planner := w.exits(0, "policy", "app.yaml", "--plan-only").stdout
	deployer := w.exits(0, "policy", "app.yaml").stdout
	allowed := func(policy string, args ...string) {
		t.Helper()
		w.Restrict(policy)
		w.exits(0, args...)
		if lacking := w.Lacking(); len(lacking) > 0 {
			t.Errorf("%v lacked %q", args, lacking)
		}
	}

	allowed(deployer, slices.Concat([]string{"deploy", "app.yaml"}, consent)...)
	w.file("app.yaml", teamTemplate+"      Description: edited\n")
	allowed(planner, "plan", "app.yaml", "--out", "ci.plan")
	allowed(planner, "drift", "app")
	allowed(deployer, slices.Concat([]string{"deploy", "ci.plan"}, consent)...)
	allowed(deployer, slices.Concat([]string{"destroy", "app", "--allow-delete", "Role"}, consent)...)

	w.Restrict(planner)
	if r := w.run(slices.Concat([]string{"deploy", "app.yaml"}, consent)...); r.code == 0 || len(w.State().Roles) > 0 {
		t.Errorf("the planner's policy let a deploy through:\n%s", r.stdout)
	}
}

package cli

import (
	"maps"
	"slices"

	"reclaim/engine/plan"
)

// noteUnused says which approvals on the command line the plan has no use for. They are no error: a pipeline repeats its flags.
func (s *session) noteUnused(p *plan.Plan, given grants) {
	used := grants{}
	for i := range p.Items {
		it := &p.Items[i]
		for _, g := range it.Needs {
			used.give(it.ID, g)
		}
		if it.MayBeReplaced() {
			used.give(it.ID, plan.GrantReplace)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(given)) {
		for _, f := range []struct {
			flag  string
			grant plan.Grant
		}{{"--adopt", plan.GrantAdopt}, {"--allow-replace", plan.GrantReplace}, {"--allow-delete", plan.GrantDelete}, {"--decide", plan.GrantReclaim}} {
			if given[id][f.grant] && !used[id][f.grant] {
				s.note("%s %s has no effect: this plan does not %s it", f.flag, id, f.grant)
			}
		}
	}
}

package runner

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestOnlyThePlansOwnResourcesCanBeAllowed(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Old", Action: action.Delete, Gen: 1, Needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}, Physical: "old"},
		{ID: "New", Action: action.Create, Gen: 1, Needs: []plan.Approval{plan.ApprovalChange}},
		{ID: "Swap", Action: action.Replace, Gen: 2, Needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}},
		{ID: "Found", Action: action.Reclaim, Gen: 1, Needs: []plan.Approval{plan.ApprovalReclaim}, Physical: "found-1"},
		{ID: "Stuck", Action: action.Blocked, Gen: 1},
	}}
	for why, c := range map[string]struct {
		allow   command.Allow
		covers  []string
		missing []string
		err     string
	}{
		"nothing": {missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first",
			"--decide Found=reclaim:found-1"}},
		"all deletes, never their data": {allow: command.Allow{Deletes: []string{"*"}},
			missing: []string{"--allow-data-loss Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"the delete and its data": {allow: command.Allow{Deletes: []string{"Old"}, Losses: []string{"Old"}}, covers: []string{"Old"},
			missing: []string{"--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"replace alone is not delete-first": {allow: command.Allow{Replaces: []string{"Swap"}}, missing: []string{"--allow-data-loss Old",
			"--allow-delete Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"delete-first gives replace too": {allow: command.Allow{Replaces: []string{"Swap=delete-first"}}, covers: []string{"Swap"},
			missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--decide Found=reclaim:found-1"}},
		"a reclaim by its physical ID": {allow: command.Allow{Decide: []string{"Found=reclaim:found-1"}}, covers: []string{"Found"},
			missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first"}},
		"a reclaim of another object":      {allow: command.Allow{Decide: []string{"Found=reclaim:found-2"}}, err: "found-2"},
		"an unknown ID":                    {allow: command.Allow{Deletes: []string{"Odl"}}, err: "Odl"},
		"a wildcard for data loss":         {allow: command.Allow{Losses: []string{"*"}}, err: "--allow-data-loss"},
		"a choice that only recover takes": {allow: command.Allow{Decide: []string{"Found=abandon"}}, err: "recover"},
		"an unknown replacement order":     {allow: command.Allow{Replaces: []string{"Swap=later"}}, err: "ID=delete-first"},
		"an empty ID":                      {allow: command.Allow{Replaces: []string{"=x"}}, err: "=x"},
	} {
		given, err := approvalsByName(p, command.Invocation{Allow: c.allow})
		if c.err != "" || err != nil {
			if err == nil || c.err == "" || !strings.Contains(err.Error(), c.err) {
				t.Errorf("%s: error %v, want %q", why, err, c.err)
			}
			continue
		}
		given.Allow(p, allowanceOf(c.allow))
		var covers []string
		for i := range p.Items {
			if it := &p.Items[i]; it.CanRun() && len(it.Needs) > 0 && given.Covers(it) {
				covers = append(covers, it.ID)
			}
		}
		want := [][]string{c.covers, slices.Sorted(strings.FieldsSeq(strings.Join(c.missing, " ")))}
		got := [][]string{covers, slices.Sorted(strings.FieldsSeq(given.MissingFlags(p)))}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s (-want +got): %s", why, d)
		}
		for _, a := range given.Items(p) {
			if a.ID == "Stuck" {
				t.Errorf("%s: a blocked item is approved", why)
			}
		}
	}
}

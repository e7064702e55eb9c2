package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

func TestOnlyThePlansOwnResourcesCanBeAllowed(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Old", Action: action.Delete, Gen: 1, Needs: []plan.Grant{plan.GrantDelete, plan.GrantDataLoss}, Physical: "old"},
		{ID: "New", Action: action.Create, Gen: 1, Needs: []plan.Grant{plan.GrantChange}},
		{ID: "Swap", Action: action.Replace, Gen: 2, Needs: []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst}},
		{ID: "Found", Action: action.Reclaim, Gen: 1, Needs: []plan.Grant{plan.GrantReclaim}, Physical: "found-1"},
		{ID: "Stuck", Action: action.Blocked, Gen: 1},
	}}
	for why, c := range map[string]struct {
		consent consent
		covers  []string
		missing []string
		err     string
	}{
		"nothing": {missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first",
			"--decide Found=reclaim:found-1"}},
		"all deletes, never their data": {consent: consent{deletes: []string{"*"}},
			missing: []string{"--allow-data-loss Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"the delete and its data": {consent: consent{deletes: []string{"Old"}, losses: []string{"Old"}}, covers: []string{"Old"},
			missing: []string{"--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"replace alone is not delete-first": {consent: consent{replaces: []string{"Swap"}}, missing: []string{"--allow-data-loss Old",
			"--allow-delete Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"delete-first gives replace too": {consent: consent{replaces: []string{"Swap=delete-first"}}, covers: []string{"Swap"},
			missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--decide Found=reclaim:found-1"}},
		"a reclaim by its physical ID": {consent: consent{decide: []string{"Found=reclaim:found-1"}}, covers: []string{"Found"},
			missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first"}},
		"a reclaim of another object":      {consent: consent{decide: []string{"Found=reclaim:found-2"}}, err: "found-2"},
		"an unknown ID":                    {consent: consent{deletes: []string{"Odl"}}, err: "Odl"},
		"a wildcard for data loss":         {consent: consent{losses: []string{"*"}}, err: "--allow-data-loss"},
		"a choice that only recover takes": {consent: consent{decide: []string{"Found=abandon"}}, err: "recover"},
		"an unknown replacement order":     {consent: consent{replaces: []string{"Swap=later"}}, err: "ID=delete-first"},
		"an empty ID":                      {consent: consent{replaces: []string{"=x"}}, err: "=x"},
	} {
		g, err := c.consent.grants(p)
		if c.err != "" || err != nil {
			if err == nil || c.err == "" || !strings.Contains(err.Error(), c.err) {
				t.Errorf("%s: error %v, want %q", why, err, c.err)
			}
			continue
		}
		var covers []string
		for i := range p.Items {
			if it := &p.Items[i]; it.CanRun() && len(it.Needs) > 0 && g.Covers(it) {
				covers = append(covers, it.ID)
			}
		}
		want := [][]string{c.covers, slices.Sorted(strings.FieldsSeq(strings.Join(c.missing, " ")))}
		got := [][]string{covers, slices.Sorted(strings.FieldsSeq(g.MissingFlags(p)))}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s (-want +got): %s", why, d)
		}
		for _, a := range g.Approvals(p) {
			if a.ID == "Stuck" {
				t.Errorf("%s: a blocked item is approved", why)
			}
		}
	}
}

func TestTheEndpointOfAScopeIsOptional(t *testing.T) {
	sc := resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: "sim-1"}
	local := resource.Scope{Partition: resource.LocalPartition, Account: "m1"}
	for why, c := range map[string]struct {
		flag string
		sc   resource.Scope
		ok   bool
	}{
		"in full":               {"123456789012/eu-west-1+sim-1", sc, true},
		"without the endpoint":  {"123456789012/eu-west-1", sc, true},
		"another endpoint":      {"123456789012/eu-west-1+sim-2", sc, false},
		"another region":        {"123456789012/eu-west-2", sc, false},
		"none, in a cloud":      {"", sc, false},
		"none, on this machine": {"", local, true},
		"another machine":       {"local/m2", local, false},
		"the account alone":     {"123456789012", sc, false},
	} {
		s, _ := testSession("", 80)
		s.app.Scope = c.flag
		if err := s.checkUnattended(true, c.sc, ""); (err == nil) != c.ok {
			t.Errorf("%s: %v", why, err)
		}
	}
}

package workspace

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

func TestAShellOnAWSMeansNoSimulatedStack(t *testing.T) {
	ws := &Workspace{Env: Env{Getenv: func(name string) string { return map[string]string{"RECLAIM_SIM": "sim-1"}[name] }}}
	for endpoint, want := range map[string]bool{"": true, "sim-1": false} {
		if got := ws.InThisCloud(record.StackID{Name: "app", Scope: resource.Scope{Endpoint: endpoint}}); got != want {
			t.Errorf("endpoint %q is in this cloud: %t", endpoint, got)
		}
	}
}

// sameName has the stacks that were ever deployed. Those that are not destroyed have a record.
type sameName struct {
	record.View
	live, destroyed []record.StackID
}

func (v sameName) Runs(id record.StackID) ([]record.Run, error) {
	if slices.Contains(v.live, id) || slices.Contains(v.destroyed, id) {
		return []record.Run{{}}, nil
	}
	return nil, nil
}

func (v sameName) Records(id record.StackID) ([]record.Record, []record.BadRecord, error) {
	if slices.Contains(v.live, id) {
		return []record.Record{{}}, nil, nil
	}
	return nil, nil, nil
}

func (sameName) Tombstones(record.StackID) ([]record.Tombstone, error) { return nil, nil }
func (sameName) Lock(record.StackID) (record.Lock, bool, error)        { return record.Lock{}, false, nil }

// S1
func TestWhichOfSeveralStacksANameMeans(t *testing.T) {
	type ids = []record.StackID
	eu := record.StackID{Name: "shop", Scope: resource.Scope{Account: "1", Region: "eu-west-1"}}
	us := record.StackID{Name: "shop", Scope: resource.Scope{Account: "1", Region: "us-east-1"}}
	sim := record.StackID{Name: "shop", Scope: resource.Scope{Account: "2", Region: "eu-west-1", Endpoint: "sim-1"}}
	for why, c := range map[string]struct {
		store sameName // The others are only planned.
		flags Options
		want  ids
	}{
		"two live ones need a choice":          {store: sameName{live: ids{eu, us}}, want: ids{eu, us}},
		"a live one before a destroyed one":    {store: sameName{live: ids{us}, destroyed: ids{eu}}, want: ids{us}},
		"a destroyed one before a planned one": {store: sameName{destroyed: ids{us}}, want: ids{us}},
		"the real one before a simulated one":  {store: sameName{live: ids{eu, sim}}, want: ids{eu}},
		"only the simulated one is deployed":   {store: sameName{live: ids{sim}}, want: ids{sim}},
		"--region comes before all that":       {store: sameName{live: ids{eu}}, flags: Options{Region: "us-east-1"}, want: ids{us}},
		"so does --scope":                      {store: sameName{live: ids{eu}}, flags: Options{Scope: "2/eu-west-1"}, want: ids{sim}},
		"a flag that fits none chooses none":   {store: sameName{live: ids{eu}}, flags: Options{Region: "sa-east-1"}, want: ids{eu, us, sim}},
	} {
		ws := &Workspace{Options: c.flags, Env: Env{Getenv: func(string) string { return "" }}}
		if got, err := ws.narrowOffline(c.store, ids{eu, us, sim}); !slices.Equal(got, c.want) || err != nil {
			t.Errorf("%s: got %v, %v; want %v", why, got, err, c.want)
		}
	}
}

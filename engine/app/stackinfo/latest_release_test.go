package stackinfo

import (
	"cmp"
	"testing"
	"time"

	"reclaim/engine/model/record"
)

func TestTheLatestReleaseOfAStack(t *testing.T) {
	api, web := record.StackID{Name: "api"}, record.StackID{Name: "web"}
	at := time.Unix(0, 0)
	run := func(id, verb string, stack record.StackID, command *record.Command) record.Run {
		at = at.Add(time.Minute)
		return record.Run{ID: id, Verb: verb, Stack: stack, Began: at, Release: command}
	}
	command := func(webAs record.Member) *record.Command {
		webAs.Stack = web
		return &record.Command{ID: "both", Stacks: []record.Member{{Stack: api, Pending: true}, webAs}}
	}
	const deploy, rollback = record.VerbDeploy, record.VerbRollback
	first := run("first", deploy, web, nil)
	both := command(record.Member{Pending: true})
	refused := run("refused", deploy, web, nil)
	refused.Refused = true
	for name, c := range map[string]struct {
		runs             []record.Run // after first
		stage            string       // of web
		deploy, rollback string       // of web
	}{
		"another stack's deploy": {runs: []record.Run{run("a", deploy, api, nil)}, deploy: "first"},
		"a refused deploy":       {runs: []record.Run{refused}, deploy: "first"},
		"found unchanged":        {runs: []record.Run{run("a", deploy, api, command(record.Member{}))}, deploy: "a"},
		"not reached":            {runs: []record.Run{run("a", deploy, api, both)}, deploy: "first"},
		"unticked":               {runs: []record.Run{run("a", deploy, api, command(record.Member{HasChanges: true}))}, deploy: "first"},
		"deployed second":        {runs: []record.Run{run("a", deploy, api, both), run("w", deploy, web, both)}, deploy: "a"},
		"deployed second, in another stage": {
			runs: []record.Run{run("a", deploy, api, both), run("w", deploy, web, both)}, stage: "Prod", deploy: "w"},
		"unchanged, in another stage": {
			runs: []record.Run{run("a", deploy, api, command(record.Member{Stage: "Prod"}))}, stage: "Prod", deploy: "first"},
		"unchanged, and then deployed": {
			runs: []record.Run{run("a", deploy, api, command(record.Member{})), run("w", deploy, web, nil)}, deploy: "w"},
		"rolled back twice": {
			runs: []record.Run{run("w", deploy, web, nil), run("r1", rollback, web, nil), run("r2", rollback, web, nil)}, deploy: "w", rollback: "r1"},
		"unchanged, and rolled back": {
			runs: []record.Run{run("a", deploy, api, command(record.Member{})), run("r", rollback, api, nil)}, deploy: "a", rollback: "r"},
	} {
		histories := map[record.StackID]History{web: {Runs: []record.Run{first}}}
		for _, r := range c.runs {
			histories[r.Stack] = History{Runs: append([]record.Run{r}, histories[r.Stack].Runs...)}
		}
		stacks := []Status{{ID: api}, {ID: web}}
		stacks[1].Place.Stage = c.stage
		got := LatestReleases(stacks, histories)[web]
		if rolledBack := cmp.Or(got.Rollback, &record.Run{}).ID; got.Deploy.ID != c.deploy || rolledBack != c.rollback {
			t.Errorf("%s: deploy %q and rollback %q, want %q and %q", name, got.Deploy.ID, rolledBack, c.deploy, c.rollback)
		}
	}
}

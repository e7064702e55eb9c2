package release

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

func TestARollbackLeavesTheRestOfAReleaseStanding(t *testing.T) {
	t.Parallel()
	first, second, third := selecting("r1", "Db", "Web"), selecting("r2", "Db", "Web"), selecting("r3", "Db", "Web")
	again := func(run *record.Run) { run.Basis.Source = "web2" }
	changes := func(run *record.Run) { run.Counts = map[string]int{"done": 1} }
	db2 := deployed("db2", "shop-db", 0, second, changes)
	web2 := deployed("web2", "shop-web", 1, second)
	for why, c := range map[string]struct {
		later []record.Run
		want  string
	}{
		"one command":             {[]record.Run{db2, web2}, "db2"},
		"nothing has failed":      {[]record.Run{db2, deployed("web2", "shop-web", 0, second)}, "db2"},
		"nothing has changed":     {[]record.Run{deployed("db2", "shop-db", 0, second), web2}, ""},
		"a recovery has followed": {[]record.Run{db2, {ID: "db3", Stack: db2.Stack, Verb: record.VerbRecover}, web2}, "db2"},
		"another command":         {[]record.Run{db2, deployed("web3", "shop-web", 1, third)}, ""},
		"the job ran again":       {[]record.Run{db2, web2, deployed("web3", "shop-web", 1, third, again)}, "db2"},
		"other templates":         {[]record.Run{db2, web2, deployed("web3", "shop-web", 1, third)}, ""},
		"a release has followed":  {[]record.Run{db2, deployed("db3", "shop-db", 0, third), web2}, ""},
	} {
		h := inOrder(append([]record.Run{deployed("db1", "shop-db", 0, first), deployed("web1", "shop-web", 0, first)}, c.later...)...)
		rollback := &plan.Plan{Stack: stack("shop-web"), RolledBackRun: h.runs[len(h.runs)-1].ID}
		inDB := lists.Filter(NewRollbacks(h).StillInEffect(rollback), func(run record.Run) bool { return run.Stack.Name == "shop-db" })
		if got := ids(inDB); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

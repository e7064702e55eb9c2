package release

import (
	"cmp"
	"testing"

	"reclaim/engine/model/record"
)

func TestAStackRepeatsTheRequestThatStoppedInItsApp(t *testing.T) {
	t.Parallel()
	first, both, onlyDB := selecting("r1", "Db", "Web"), selecting("r2", "Db", "Web"), selecting("r3", "Db")
	naming := func(targets ...string) func(*record.Run) {
		return func(run *record.Run) { run.Request.Targets = targets }
	}
	for why, c := range map[string]struct {
		later []record.Run
		want  string
	}{
		"all has succeeded":         {nil, ""},
		"it has failed itself":      {[]record.Run{deployed("web2", "shop-web", 1, both)}, "web2"},
		"it was not reached":        {[]record.Run{deployed("db2", "shop-db", 1, both, naming("out", "Db", "Web"))}, "db2"},
		"it was not selected":       {[]record.Run{deployed("db2", "shop-db", 1, onlyDB)}, ""},
		"it has run beside":         {[]record.Run{deployed("db2", "shop-db", 1, both), deployed("web2", "shop-web", 0, both)}, "db2"},
		"the same screen went on":   {[]record.Run{deployed("db2", "shop-db", 1, both), deployed("web2", "shop-web", 0, selecting("r4", "Web"))}, ""},
		"an earlier version's app":  {[]record.Run{deployed("db2", "shop-db", 1, nil)}, "db2"},
		"an earlier version's part": {[]record.Run{deployed("db2", "shop-db", 1, nil, naming("out", "shop-db"))}, ""},
	} {
		h := inOrder(append([]record.Run{deployed("db1", "shop-db", 0, first), deployed("web1", "shop-web", 0, first)}, c.later...)...)
		work, err := ReadOpenWork(h, stack("shop-web"), appStacks)
		if err != nil {
			t.Fatal(err)
		}
		stopped, err := work.StoppedInApp(h, stack("shop-web"))
		if err != nil {
			t.Fatal(err)
		}
		if got := cmp.Or(stopped, &record.Run{}).ID; got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

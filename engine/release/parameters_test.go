package release

import (
	"testing"

	"reclaim/engine/model/record"
)

func TestGoingBackKeepsTheOrigin(t *testing.T) {
	t.Parallel()
	runs := []record.Run{
		{ID: "import", Verb: record.VerbImport},
		{ID: "deploy", Verb: record.VerbDeploy},
		{ID: "rollback", Verb: record.VerbRollback, Basis: record.Basis{AsOf: "import"}},
		{ID: "as of the deploy", Verb: record.VerbDeploy, Basis: record.Basis{AsOf: "deploy"}},
		{ID: "as of the rollback", Verb: record.VerbDeploy, Basis: record.Basis{AsOf: "rollback"}},
	}
	for i, want := range []bool{true, false, true, false, true} {
		if got := OriginOf(&runs[i], runs).Verb == record.VerbImport; got != want {
			t.Errorf("%s: got %v, want %v", runs[i].ID, got, want)
		}
	}
}

package record

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/value"
)

// Six functions find a stack's "last" deploy. Each history starts with the complete deploy "good".
func TestWhichRunIsTheLast(t *testing.T) {
	good := Run{ID: "good", Verb: VerbDeploy}
	bad := Run{ID: "bad", Verb: VerbDeploy}
	failed := Run{ID: "bad", Verb: VerbDeploy, Exit: 1}
	refused := Run{ID: "bad", Verb: VerbDeploy, Exit: 4, Refused: true}
	partial := Run{ID: "bad", Verb: VerbDeploy, Only: []string{"Api"}}
	leftDeletes := Run{ID: "bad", Verb: VerbDeploy, Exit: 4, DeletesBlocked: true}
	back := Run{ID: "back", Verb: VerbRollback, Of: "bad", Basis: Basis{AsOf: "good"}}
	partlyBack := Run{ID: "back", Verb: VerbRollback, Of: "bad", Basis: Basis{AsOf: "good"}, Exit: 4}
	onlyDeletes := Run{ID: "back", Verb: VerbRollback, Of: "bad"}
	rebuild := Run{ID: "anew", Verb: VerbRebuild, Basis: Basis{Parameters: value.Map{}}}
	destroy := Run{ID: "gone", Verb: VerbDestroy}

	// The columns are LastDeploy, LastWholeDeploy, LastWithParameters, LastComplete, and LastWhole and TargetBefore of a next run.
	for _, c := range []struct {
		want, history string
		then          []Run
	}{
		{"bad   bad   bad   bad   bad   bad ", "a complete deploy", []Run{bad}},
		{"bad   bad   bad   good  good  good", "a failed deploy", []Run{failed}},
		{"bad   good  good  good  good  good", "a refused deploy", []Run{refused}},
		{"bad   good  bad   good  good  bad ", "a deploy with --only", []Run{partial}},
		{"bad   bad   bad   good  bad   bad ", "a deploy with blocked deletes", []Run{leftDeletes}},
		{"back  back  back  back  back  back", "a complete rollback", []Run{bad, back}},
		{"bad   bad   back  bad   back  back", "a rollback that exits 4", []Run{bad, partlyBack}},
		{"good  good  good  good  good  good", "a rollback that only deletes", []Run{bad, onlyDeletes}},
		{"good  good  anew  good  good  good", "a rebuild", []Run{rebuild}},
		{"none  none  none  none  none  none", "a destroy", []Run{destroy}},
	} {
		runs := append([]Run{good}, c.then...)
		for i := range runs {
			runs[i].Ended = time.Unix(1, 0)
		}
		id := func(run *Run) string { return cmp.Or(run, &Run{ID: "none"}).ID }
		at := func(i int) string {
			if i < 0 {
				return "none"
			}
			return runs[i].ID
		}
		got := []string{id(LastDeploy(runs)), id(LastWholeDeploy(runs)), id(LastWithParameters(runs)),
			at(LastComplete(runs)), at(LastWhole(runs, len(runs))), at(TargetBefore(runs, len(runs)))}
		if !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("after %s: got %v, want %s", c.history, got, c.want)
		}
	}
}

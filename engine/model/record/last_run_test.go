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
	good := Execution{ID: "good", Verb: VerbDeploy}
	bad := Execution{ID: "bad", Verb: VerbDeploy}
	failed := Execution{ID: "bad", Verb: VerbDeploy, Exit: 1}
	refused := Execution{ID: "bad", Verb: VerbDeploy, Exit: 4, Refused: true}
	partial := Execution{ID: "bad", Verb: VerbDeploy, Only: []string{"Api"}}
	leftDeletes := Execution{ID: "bad", Verb: VerbDeploy, Exit: 4, DeletesBlocked: true}
	back := Execution{ID: "back", Verb: VerbRollback, Of: "bad", Basis: Basis{AsOf: "good"}}
	partlyBack := Execution{ID: "back", Verb: VerbRollback, Of: "bad", Basis: Basis{AsOf: "good"}, Exit: 4}
	onlyDeletes := Execution{ID: "back", Verb: VerbRollback, Of: "bad"}
	rebuild := Execution{ID: "anew", Verb: VerbRebuild, Basis: Basis{Parameters: value.Map{}}}
	destroy := Execution{ID: "gone", Verb: VerbDestroy}

	// The columns are LastDeploy, LastWholeDeploy, LastWithParameters, LastComplete, and LastWhole and TargetBefore of a next run.
	for _, c := range []struct {
		want, history string
		then          []Execution
	}{
		{"bad   bad   bad   bad   bad   bad ", "a complete deploy", []Execution{bad}},
		{"bad   bad   bad   good  good  good", "a failed deploy", []Execution{failed}},
		{"bad   good  good  good  good  good", "a refused deploy", []Execution{refused}},
		{"bad   good  bad   good  good  bad ", "a deploy with --only", []Execution{partial}},
		{"bad   bad   bad   good  bad   bad ", "a deploy with blocked deletes", []Execution{leftDeletes}},
		{"back  back  back  back  back  back", "a complete rollback", []Execution{bad, back}},
		{"bad   bad   back  bad   back  back", "a rollback that exits 4", []Execution{bad, partlyBack}},
		{"good  good  good  good  good  good", "a rollback that only deletes", []Execution{bad, onlyDeletes}},
		{"good  good  anew  good  good  good", "a rebuild", []Execution{rebuild}},
		{"none  none  none  none  none  none", "a destroy", []Execution{destroy}},
	} {
		runs := append([]Execution{good}, c.then...)
		for i := range runs {
			runs[i].Ended = time.Unix(1, 0)
		}
		id := func(run *Execution) string { return cmp.Or(run, &Execution{ID: "none"}).ID }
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

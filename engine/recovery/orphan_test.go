package recovery

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// orphanView is a stack with a lock and runs.
type orphanView struct {
	memoryView
	lock *record.Lock
	runs []record.Run
}

func (v orphanView) Lock(record.StackID) (record.Lock, bool, error) {
	if v.lock == nil {
		return record.Lock{}, false, nil
	}
	return *v.lock, true, nil
}
func (v orphanView) Runs(record.StackID) ([]record.Run, error) { return v.runs, nil }

func of(id string, gen int, s record.Status) record.Record {
	return record.Record{Stack: stack, ID: id, Gen: gen, Type: "T", Status: s, UpdatedAt: t0}
}

// Healthy records and those of an active run are not orphans.
func TestWhichRecordsAreOrphans(t *testing.T) {
	dead := &record.Lock{Stack: stack, RunID: "e-1", Owner: record.Owner{Host: "dead"}}
	alive := &record.Lock{Stack: stack, RunID: "e-1", Owner: record.Owner{Host: "alive"}}
	far := &record.Lock{Stack: stack, RunID: "e-1", Owner: record.Owner{Host: "far"}}
	all := []record.Record{of("Api", 1, record.Creating), of("Fn", 1, record.Retired), of("Fn", 2, record.Created), of("Logs", 1, record.Created),
		of("Role", 1, record.Adopting), of("Table", 1, record.Deleting), of("Tick", 1, record.Updating)}
	unfinished := []string{"Api 1 unfinished", "Fn 1 replaced", "Role 1 unfinished", "Table 1 deleting"}
	names := &Named{IDs: map[string]bool{"Api": true, "Fn": true, "Tick": true}, Source: "site.yaml"}
	for why, c := range map[string]struct {
		lock  *record.Lock
		runs  []record.Run
		named *Named
		want  []string
	}{
		"no run and no template":      {want: unfinished},
		"a crash left a lock":         {lock: dead, want: unfinished},
		"a run elsewhere may be dead": {lock: far, want: unfinished},
		"a run is under way":          {lock: alive, named: names},
		"the template names some records": {named: names,
			want: []string{"Api 1 unfinished", "Fn 1 replaced", "Logs 1 unnamed", "Role 1 unfinished", "Table 1 deleting"}},
		"the last run destroyed the stack": {runs: []record.Run{{ID: "e-1", Verb: "deploy"}, {ID: "e-2", Verb: "destroy"}},
			want: []string{"Api 1 unfinished", "Fn 1 replaced", "Fn 2 left", "Logs 1 left", "Role 1 unfinished", "Table 1 deleting", "Tick 1 left"}},
		"a destroy was limited": {runs: []record.Run{{ID: "e-2", Verb: "destroy", Only: []string{"Logs"}}}, want: unfinished},
		"a deploy came after":   {runs: []record.Run{{ID: "e-2", Verb: "destroy"}, {ID: "e-3", Verb: "deploy"}}, want: unfinished},
		"a destroy crashed":     {lock: dead, runs: []record.Run{{ID: "e-2", Verb: "destroy"}}, want: unfinished},
	} {
		v := orphanView{memoryView{records: all}, c.lock, c.runs}
		list, err := Orphans(v, stack, c.named, func(h record.Lock) resource.Tri {
			return map[string]resource.Tri{"dead": resource.No, "alive": resource.Yes, "far": resource.Perhaps}[h.Owner.Host]
		})
		var got []string
		for _, o := range list {
			got = append(got, fmt.Sprintf("%s %d %s", o.ID, o.Gen, o.Kind))
			if o.Why == "" || o.Since.IsZero() || o.Record == nil {
				t.Errorf("%s: %+v lacks a reason, time or record", why, o)
			}
		}
		if d := cmp.Diff(c.want, got); d != "" || err != nil {
			t.Errorf("%s: %v %s", why, err, d)
		}
	}
}

// The old generation is no orphan until its replacement exists.
func TestAnOldVersionWithoutASuccessorIsNotAnOrphan(t *testing.T) {
	tombstones := []record.Tombstone{{Stack: stack, ID: "Table", Type: "T", Gen: 2, At: t0}}
	for why, v := range map[string]memoryView{
		"the new one was refused or is uncertain": {records: []record.Record{of("Table", 1, record.Retired), of("Table", 2, record.Creating)}},
		"the new one was given up":                {records: []record.Record{of("Table", 1, record.Retired)}, tombstones: tombstones},
	} {
		list, err := Orphans(orphanView{memoryView: v}, stack, nil, func(record.Lock) resource.Tri { return resource.No })
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range list {
			if o.Gen == 1 {
				t.Errorf("%s: generation 1 is listed as %s: %s", why, o.Kind, o.Why)
			}
		}
	}
}

// S18: a tombstone is listed even during a run, with who gave it up.
func TestATombstoneIsAnOrphan(t *testing.T) {
	v := orphanView{memoryView: memoryView{tombstones: []record.Tombstone{{Stack: stack, ID: "Api", Type: "T", Gen: 1, Why: "abandoned",
		Note: "ticket 7", Who: "ann", At: t0}}},
		lock: &record.Lock{Stack: stack}}
	list, err := Orphans(v, stack, nil, func(record.Lock) resource.Tri { return resource.Yes })
	if err != nil || len(list) != 1 || list[0].Kind != OrphanTombstone ||
		list[0].Why != (words.Messages{words.OrphanDropped.With("ann", "let go"), words.OrphanNote.With("ticket 7")}).String() ||
		list[0].Tombstone == nil {
		t.Errorf("%+v, %v", list, err)
	}
}

// Stores keep these texts, which were written for the moment of the drop.
func TestATombstoneThatWatchesForALateCreateSaysSo(t *testing.T) {
	for want, tombstone := range map[words.Code]record.Tombstone{
		words.OrphanWatched: {Why: "deleted", Note: "an earlier create request was never answered"},
		words.OrphanGivenUp: {Why: "not found when given up", Note: words.NotWritten.With().String()},
	} {
		if got := OrphanOf(&tombstone).Why; got != want.With().String() {
			t.Errorf("%s: %q", want, got)
		}
	}
}

func TestATombstoneThatNobodyChoseBlamesNobody(t *testing.T) {
	for why, want := range map[record.DropReason]words.Code{
		record.WhyRetained: words.OrphanRetained, record.WhyStoreLost: words.OrphanRebuilt, record.WhyAfterRestore: words.OrphanLater,
	} {
		if got := OrphanOf(&record.Tombstone{Why: why, Who: "ann"}).Why; got != want.With().String() {
			t.Errorf("%s: %q", want, got)
		}
	}
}

package store_test

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// Each case breaks one thing, and Check must report only that.
func TestCheckFindsEachKindOfDamage(t *testing.T) {
	t.Parallel()
	const second, one = prefix + "File00001/00000001", "/0000000000000001"
	dependOn := func(id string, gen int) func(*bolt.Tx) error {
		return editRecord(func(r *record.Record) { r.DependsOn = []record.Ref{{ID: id, Gen: gen}} })
	}
	creating := func(intent *record.Intent) func(*bolt.Tx) error {
		return editRecord(func(r *record.Record) { r.Status, r.Intent = record.Creating, intent })
	}
	for name, c := range map[string]struct {
		change func(*bolt.Tx) error
		kind   record.FlawKind // "": nothing is wrong
		names  string          // the place or value that the flaw must name
	}{
		"nothing is wrong":          {change: func(*bolt.Tx) error { return nil }},
		"a dependency was replaced": {change: dependOn("File00002", 7)},

		"record: another scope (S1)":  {replaceInFirst("records", `"0123456789abcdef"}}`, `"fedcba"}}`), record.FlawScope, "site@local/fedcba"},
		"record: another ID":          {replaceInFirst("records", `"id":"File00000"`, `"id":"File99999"`), record.FlawKey, "File99999"},
		"record: undecodable":         {put("records", prefix+"Bad/00000001", "{"), record.FlawUnusable, "Bad/00000001"},
		"record: key without version": {put("records", prefix+"Bad", "{}"), record.FlawUnusable, prefix + "Bad"},
		"record: changed byte":        {flip("records", 40), record.FlawUnusable, "checksum"},
		"record: changed key":         {moveTo("records", second, "x"+second), record.FlawUnusable, "checksum"},
		"record: no one-time tag":     {creating(&record.Intent{}), record.FlawNonce, second},
		"record: no request":          {creating(nil), record.FlawNonce, second},
		"record: no key":              {editRecord(func(r *record.Record) { r.Status, r.Key = record.Created, nil }), record.FlawKeyless, second},
		"record: missing dependency":  {dependOn("Role", 2), record.FlawDependency, "Role"},
		"record: unknown type":        {editRecord(func(r *record.Record) { r.Type = "AWS::Not::Yet" }), record.FlawType, "AWS::Not::Yet"},
		"record: missing step":        {editRecord(func(r *record.Record) { r.Seq = 4000 }), record.FlawJournal, "4000"},

		"claim: of another record": {put("claims", "c", `"`+second+`"`), record.FlawClaim, second},
		"claim: of no record":      {put("claims", "c", `"`+prefix+`Gone/00000001"`), record.FlawClaim, "Gone/00000001"},
		"claim: missing":           {removeFirst("claims"), record.FlawClaim, "File00000"},
		"claim: undecodable":       {put("claims", "c", `7`), record.FlawClaim, "claims c"},
		"claim: changed byte":      {flip("claims", 3), record.FlawClaim, "checksum"},
		"claim: made twice (S3)":   {editRecord(func(r *record.Record) { r.Claim = fileRecord(stack, 2).Claim }), record.FlawTwice, "File00002"},

		"journal: missing steps":  {both(removeFirst("journal"), removeFirst("journal")), record.FlawJournal, "1 to 2"},
		"journal: another number": {replaceInFirst("journal", `"seq":1,`, `"seq":77,`), record.FlawJournal, "77"},
		"journal: undecodable":    {put("journal", prefix+"00000000000000c9", "["), record.FlawUnusable, "00c9"},
		"journal: low counter":    {setSequence("journal", 77), record.FlawJournal, "77"},
		"journal: huge counter":   {setSequence("journal", math.MaxUint64), record.FlawJournal, "201"},

		"lock: missing counter": {removeFirst("epochs"), record.FlawLock, "holds " + prefix},
		"lock: changed counter": {flip("epochs", 0), record.FlawUnusable, "checksum"},
		"lock: another stack":   {replaceInFirst("holds", `"site"`, `"sute"`), record.FlawKey, "sute@local"},
		"lock: undecodable":     {put("holds", prefix, `{"execution":`), record.FlawUnusable, "holds " + prefix},

		"plan: missing":      {removeFirst("plans"), record.FlawPlan, "planIndex plan"},
		"plan: not indexed":  {removeFirst("planIndex"), record.FlawPlan, "plans " + prefix},
		"plan: changed byte": {flip("plans", 9000), record.FlawPlan, "planIndex plan"},
		"plan: changed length": {editFirst("plans", func(v []byte) []byte { return append(v, make([]byte, 30)...) }),
			record.FlawUnusable, "plans"},

		"tombstone: another ID":    {put("tombstones", second+one, ofStack+`"id":"Other","gen":1,"seq":1}`), record.FlawKey, "Other"},
		"decision: about nothing":  {put("decisions", prefix+"Nil/00000001"+one+one, ofStack+`"id":"Nil","gen":1}`), record.FlawDecision, "Nil"},
		"evidence: another number": {replaceInFirst("evidence", `"seq":1`, `"seq":99`), record.FlawKey, "99"},
		"meta: changed byte":       {flip("meta", 1), record.FlawUnusable, "checksum"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir, _ := sampleStore(t)
			tamper(t, dir, c.change)
			found := flaws(t, dir)
			if c.kind == "" {
				if len(found) > 0 {
					t.Errorf("found %+v", found)
				}
				return
			}
			var seen bool
			for _, f := range found {
				seen = seen || f.Kind == c.kind && strings.Contains(f.Where+" "+f.Text, c.names)
				if f.Text == "" || f.Remedy == "" || f.Where == "" {
					t.Errorf("a flaw leaves open what, where or what to do: %+v", f)
				}
			}
			if !seen || len(found) > 3 {
				t.Errorf("got %+v, want kind %q with %q", found, c.kind, c.names)
			}
		})
	}
}

func TestCheckFindsWhatWasLeftBesideTheStore(t *testing.T) {
	t.Parallel()
	dir, _ := sampleStore(t)
	s := openStore(t, dir, store.Options{})
	path, err := s.Emergency([]record.Evidence{{Stack: stack, ID: "File00001", Gen: 1}})
	must(t, err)
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o700))
		must(t, os.WriteFile(path, []byte(text), 0o600))
		return path
	}
	write("emergency-torn.json", "{")
	write("events/x1.ndjson", "{}\n") // of a run that the journal knows
	spool, making := write("events/e-nobody.ndjson", "{}\n"), write("store.db.making-0123", "")
	key := write("hash.key", "short")
	must(t, os.Chmod(dbFile(dir), 0o644))
	got := map[record.FlawKind][]string{}
	for _, f := range flaws(t, dir) {
		got[f.Kind] = append(got[f.Kind], f.Where)
	}
	want := map[record.FlawKind][]string{record.FlawEmergency: {path, dir}, record.FlawSpool: {spool}, record.FlawLeftover: {making},
		record.FlawSecret: {key}, record.FlawMode: {dbFile(dir)}}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}

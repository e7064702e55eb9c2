package store

import (
	"bytes"
	"path/filepath"
	"testing"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

var sourceStack = record.StackID{Name: "site", Scope: resource.Scope{Partition: resource.LocalPartition, Account: "1"}}

func openForSources(t *testing.T, dir string) *Store {
	t.Helper()
	s, err := Open(dir, Options{Create: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// deployWithSource records a run whose source is "packed", with the digest "d".
func deployWithSource(t *testing.T, s *Store, run string) {
	t.Helper()
	wanted := record.Lock{Stack: sourceStack, RunID: run, Verb: "deploy", Basis: record.Basis{Source: "d"}, Source: []byte("packed")}
	lock, err := s.Acquire(t.Context(), wanted)
	if err == nil {
		err = s.Release(t.Context(), lock.Fence(), lock.Begun())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func wantSource(t *testing.T, s *Store) {
	t.Helper()
	var packed []byte
	err := s.Read(t.Context(), func(v record.View) (err error) {
		packed, err = v.Source(sourceStack, "d")
		return err
	})
	if string(packed) != "packed" || err != nil {
		t.Errorf("the source is %q, %v", packed, err)
	}
}

func TestAnExportCarriesTheSources(t *testing.T) {
	from := openForSources(t, t.TempDir())
	deployWithSource(t, from, "e-1")
	export, _, err := from.Export(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	text, _ := export.Encode()
	decoded, err := record.DecodeExport(text)
	if err != nil {
		t.Fatal(err)
	}
	to := openForSources(t, t.TempDir())
	if err := to.Import(t.Context(), decoded, nil); err != nil {
		t.Fatal(err)
	}
	wantSource(t, to)
}

func TestADamagedSourceIsReportedAndWrittenAgain(t *testing.T) {
	dir := t.TempDir()
	s := openForSources(t, dir)
	deployWithSource(t, s, "e-1")
	s.Close()
	eachValue(t, filepath.Join(dir, fileName), func(b *bolt.Bucket, _, key string, stored []byte) error {
		return b.Put([]byte(key), bytes.Replace(stored, []byte("packed"), []byte("picked"), 1))
	})

	s = openForSources(t, dir)
	if flaws, err := s.Check(t.Context(), nil); err != nil || len(flaws) != 1 || flaws[0].Remedy != sourceRemedy {
		t.Errorf("the check gives %+v, %v", flaws, err)
	}
	if export, _, err := s.Export(t.Context()); err != nil || len(export.Stacks[0].Sources) > 0 {
		t.Errorf("the export has %+v, %v", export.Stacks, err)
	}
	deployWithSource(t, s, "e-2")
	wantSource(t, s)
}

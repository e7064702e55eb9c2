package main

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"reclaim/providers/aws/registry"
)

const (
	queue = `{"typeName":"Own::Jobs::Queue","description":"Prose.","handlers":{"create":{},"delete":{},"read":{"permissions":["jobs:Get"]}},
 "properties":{"title":{"type":"string","description":"Prose."},"Limit":{"type":"number","default":1e400,"examples":["Prose."]}}}`
	unmanaged = `{"typeName":"Own::Jobs::Old","properties":{"Name":{"type":"string"}}}`
	facts     = `{"handlers":{"create":{},"delete":{},"read":{"permissions":["jobs:Get"]}},` +
		`"properties":{"Limit":{"default":1e400,"type":"number"},"title":{"type":"string"}},"typeName":"Own::Jobs::Queue"}`
)

func TestFactsAreKeptAndProseIsNot(t *testing.T) {
	lines, folder := t.TempDir(), t.TempDir()
	write(t, filepath.Join(lines, "types.jsonl"), queue+"\n"+unmanaged)
	write(t, filepath.Join(folder, "a.json"), unmanaged)
	write(t, filepath.Join(folder, "b.json"), queue)
	write(t, filepath.Join(folder, "README.md"), "no schema")
	var archives [2][]byte
	for i, source := range []string{lines, folder} {
		archive := filepath.Join(t.TempDir(), "facts.zip")
		if n, err := pack(archive, source); n != 2 || err != nil {
			t.Fatalf("%d types, %v", n, err)
		}
		archives[i], _ = os.ReadFile(archive)
	}
	if !bytes.Equal(archives[0], archives[1]) {
		t.Error("the same schemas gave two archives")
	}
	z, err := zip.NewReader(bytes.NewReader(archives[0]), int64(len(archives[0])))
	if err != nil {
		t.Fatal(err)
	}
	if got := []string{z.File[0].Name, z.File[0].Comment, z.File[1].Name, z.File[1].Comment}; !slices.Equal(got,
		[]string{"Own::Jobs::Old", registry.Unmanaged, "Own::Jobs::Queue", ""}) {
		t.Errorf("entries are %q", got)
	}
	r, err := z.Open("Own::Jobs::Queue")
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := io.ReadAll(r); string(got) != facts {
		t.Errorf("got  %s\nwant %s", got, facts)
	}
}

func TestNothingIsWrittenWithoutSchemas(t *testing.T) {
	archive := filepath.Join(t.TempDir(), "facts.zip")
	if _, err := pack(archive, t.TempDir()); err == nil {
		t.Error("an empty folder was packed")
	}
	bad := filepath.Join(t.TempDir(), "bad.json")
	write(t, bad, `{"typeName":"Own::Jobs::Queue"}`)
	if _, err := pack(archive, bad); err == nil {
		t.Error("a schema without properties was packed")
	}
	if _, err := os.Stat(archive); err == nil {
		t.Error("an archive was written")
	}
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

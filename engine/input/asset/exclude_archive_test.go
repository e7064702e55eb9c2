package asset

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"reclaim/engine/model/record"
)

// archiveOf packs files in the format that the name suggests.
func archiveOf(t *testing.T, name string, files map[string]string) string {
	tree := fstest.MapFS{}
	for name, text := range files {
		tree[name] = &fstest.MapFile{Data: []byte(text), Mode: 0o755}
	}
	var packed bytes.Buffer
	switch filepath.Ext(name) {
	case ".tar":
		w := tar.NewWriter(&packed)
		must(t, w.AddFS(tree), w.Close())
	case ".tgz":
		compressor := gzip.NewWriter(&packed)
		w := tar.NewWriter(compressor)
		must(t, w.AddFS(tree), w.Close(), compressor.Close())
	default:
		w := zip.NewWriter(&packed)
		must(t, w.AddFS(tree), w.Close())
	}
	return packed.String()
}

func filesIn(name string, archive []byte) []string {
	s := newSurvey(0)
	formatOf(name).survey(io.NewSectionReader(bytes.NewReader(archive), 0, int64(len(archive))), s)
	return slices.Sorted(maps.Keys(s.names))
}

func TestAPrebuiltArchiveIsUploadedWithoutTheStore(t *testing.T) {
	key := strings.Repeat("ab", 32) + "\n"
	for _, name := range []string{"code.zip", "code.jar", "code.tar", "code.tgz"} {
		dir, b := t.TempDir(), &bucket{}
		file := filepath.Join(dir, name)
		var sums []Sum
		for _, records := range []string{"before a deploy", "after a deploy"} {
			write(t, dir, name, archiveOf(t, name, map[string]string{
				"index.js": "1", "own.key": key, "lib.zip": archiveOf(t, "lib.zip", map[string]string{"a": "1"}),
				".reclaim/store.db": records, ".reclaim/hash.key": key, "renamed": record.KeyFileHeader + key,
				"older.zip": archiveOf(t, "older.zip", map[string]string{"state/hash.key": key, "state/store.db": records}),
			}), 0o644)
			sum, err := SumOf(file)
			must(t, err)
			sums = append(sums, sum)
		}
		if sums[0] != sums[1] || !strings.Contains(sums[0].LeftOut, ".reclaim/** in "+name) {
			t.Errorf("%s has the sums %q", name, sums)
		}
		must(t, b.publish(t, Asset{Path: file, Key: "local", Sum: sums[0]}, Asset{Path: file, Key: "bundle"}))
		for _, upload := range []string{"local", "bundle"} {
			if got := filesIn(name, b.get(upload)); !slices.Equal(got, []string{"index.js", "lib.zip", "own.key"}) {
				t.Errorf("the upload %s of %s has %q", upload, name, got)
			}
		}
	}
}

func TestAnyOtherArchiveKeepsItsBytes(t *testing.T) {
	for _, text := range []string{"#!launcher\n" + archiveOf(t, "code.zip", map[string]string{"a/b": "1"}), "no archive"} {
		dir, b := t.TempDir(), &bucket{}
		file := filepath.Join(dir, "code.zip")
		must(t, os.WriteFile(file, []byte(text), 0o644))
		must(t, b.publish(t, Asset{Path: file, Key: "code"}))
		if got := string(b.get("code")); got != text {
			t.Errorf("%q was uploaded as %q", text, got)
		}
	}
}

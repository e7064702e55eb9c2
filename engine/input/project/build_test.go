package project

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func folderWithFiles(t *testing.T, content string, names ...string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestAnotherPackageManagerIsNotNPM(t *testing.T) {
	for files, want := range map[string]bool{"package.json": true, "package.json yarn.lock": false, "app.py": false} {
		if got := UsesNPM(folderWithFiles(t, "", strings.Fields(files)...)); got != want {
			t.Errorf("%s: got %t", files, got)
		}
	}
}

func TestOnlyALiteralRuntimeChoosesTheBuildImage(t *testing.T) {
	for source, want := range map[string]string{
		"# Runtime: go1.x\n  Runtime: python3.13\n": "python3.13",
		`{"Runtime": "nodejs22.x"}`:                 "nodejs22.x",
		"Runtime: !Ref Language":                    "",
	} {
		if got := SAMRuntime(folderWithFiles(t, source, "template.yaml")); got != want {
			t.Errorf("%q: got %q", source, got)
		}
	}
}

package store

import (
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestGitSeesNothingOfAStoreButTheFilesBesideIt(t *testing.T) {
	dir := t.TempDir()
	testtool.Git(t, dir, "init")
	if err := os.WriteFile(filepath.Join(dir, "app.yaml"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := Open(dir, Options{Create: true})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if _, err := s.Backup(t.Context(), "", "before-destroy"); err != nil {
		t.Fatal(err)
	}
	if got := testtool.Git(t, dir, "ls-files", "--others", "--exclude-standard"); got != "app.yaml" {
		t.Errorf("git would add:\n%s", got)
	}
}

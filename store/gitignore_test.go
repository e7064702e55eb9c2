package store

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestGitSeesNothingOfAStoreButTheFilesBesideIt(t *testing.T) {
	dir := t.TempDir()
	git := func(args ...string) string {
		cmd := exec.Command(testtool.Need(t, "git"), args...)
		cmd.Dir = dir
		cmd.Env = []string{"GIT_CONFIG_GLOBAL=" + os.DevNull, "GIT_CONFIG_NOSYSTEM=1"}
		out, err := cmd.Output()
		if err != nil {
			t.Fatal(err)
		}
		return string(out)
	}
	git("init")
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
	if got := git("ls-files", "--others", "--exclude-standard"); got != "app.yaml\n" {
		t.Errorf("git would add:\n%s", got)
	}
}

package testtool

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestGitIgnoresTheContributorsRepositoryAndSettings(t *testing.T) {
	home := t.TempDir()
	failingSigner := "[commit]\ngpgsign = true\n[gpg]\nprogram = false\n"
	if err := os.WriteFile(filepath.Join(home, ".gitconfig"), []byte(failingSigner), 0o600); err != nil {
		t.Fatal(err)
	}
	Git(t, home, "init")
	t.Setenv("HOME", home)
	t.Setenv("GIT_DIR", filepath.Join(home, ".git"))

	dir := t.TempDir()
	Git(t, dir, "init")
	Git(t, dir, "commit", "--allow-empty", "--message", "direct")

	if err := isolateGit(); err != nil {
		t.Fatal(err)
	}
	inheriting := exec.Command("git", "-C", dir, "-c", "user.name=dev", "-c", "user.email=dev@example.com",
		"commit", "--allow-empty", "--message", "inherited")
	if out, err := inheriting.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}

	if got := Git(t, dir, "log", "--format=%s"); got != "inherited\ndirect" {
		t.Errorf("the test's repository has the commits %q", got)
	}
	if got := Git(t, home, "rev-list", "--all"); got != "" {
		t.Errorf("the contributor's repository has the commits %q", got)
	}
}

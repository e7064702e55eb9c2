package project

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestTheCommitOfATemplateIsMarkedIfItDoesNotTellAll(t *testing.T) {
	dir := t.TempDir()
	git := func(args ...string) string {
		t.Helper()
		options := []string{"-C", dir, "-c", "user.name=test", "-c", "user.email=test@example.test", "-c", "commit.gpgsign=false"}
		out, err := exec.Command(testtool.Need(t, "git"), append(options, args...)...).CombinedOutput()
		if err != nil {
			t.Fatalf("git %v: %v\n%s", args, err, out)
		}
		return strings.TrimSpace(string(out))
	}
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	check := func(why, template, want string, wantDirty bool) {
		t.Helper()
		if got, dirty := Commit(t.Context(), filepath.Join(dir, template)); got != want || dirty != wantDirty {
			t.Errorf("%s: got %q, dirty %v", why, got, dirty)
		}
	}
	write("shop.yaml", "one")
	write(".gitignore", "generated.json")
	git("init", "--quiet")
	check("before the first commit", "shop.yaml", "", false)

	git("add", ".")
	git("commit", "--quiet", "--message", "First")
	head := git("rev-parse", "HEAD")
	write("new.yaml", "two")
	write("generated.json", "three")
	check("beside a new file", "shop.yaml", head, false)
	check("an ignored template, as in cdk.out", "generated.json", head, false)
	check("a template that was never added", "new.yaml", head, true)

	write("shop.yaml", "edited")
	check("another file is edited", "generated.json", head, true)
}

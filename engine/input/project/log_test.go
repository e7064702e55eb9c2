package project

import (
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestARangeCountsTheCommitsOfEachSideThatTouchAnInput(t *testing.T) {
	dir := t.TempDir()
	git := func(args ...string) string { return testtool.Git(t, dir, args...) }
	commit := func(file, subject string) string {
		if err := os.WriteFile(filepath.Join(dir, file), []byte(subject), 0o600); err != nil {
			t.Fatal(err)
		}
		git("add", "--all")
		git("commit", "--message", subject)
		return git("rev-parse", "HEAD")
	}
	git("init", "--initial-branch", "main")
	commit("shop.yaml", "open the shop")
	git("checkout", "-b", "hotfix")
	deployed := commit("shop.yaml", "raise the timeout")
	git("checkout", "-b", "coupons", "main")
	commit("shop.yaml", "add coupons")
	git("checkout", "main")
	commit("README.md", "explain the shop")
	git("merge", "--no-edit", "coupons")
	commit("shop.yaml", "add gift wrap")

	clone, err := OpenClone(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	for withFiles, want := range map[bool]int{true: 2, false: 4} {
		r, err := clone.RangeTo(t.Context(), deployed, withFiles)
		d := r.Count(func(path string) bool { return path == "shop.yaml" })
		if err != nil || d.OnlyInHead != want || d.OnlyInOther != 1 || d.Newest[0].Subject != "add gift wrap" {
			t.Errorf("with files %t: %+v, %v; want %d commits in HEAD, and 1 in the other", withFiles, d, err, want)
		}
	}
}

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// twoSites is an app whose stacks blog and shop each have one file. It has had one release.
type twoSites struct {
	t   *testing.T
	dir string
}

func newTwoSites(t *testing.T) twoSites {
	testtool.Long(t)
	a := twoSites{t, t.TempDir()}
	write(t, a.dir, "reclaim.yaml", "stacks: {blog: {template: blog.yaml}, shop: {template: shop.yaml}}")
	a.release("first", "first")
	return a
}

func (a twoSites) edit(blog, shop string) {
	write(a.t, a.dir, "blog.yaml", strings.NewReplacer("page.html", "blog", "hello", blog).Replace(page))
	write(a.t, a.dir, "shop.yaml", strings.NewReplacer("page.html", "shop", "hello", shop).Replace(page))
}

func (a twoSites) release(blog, shop string, flags ...string) {
	a.edit(blog, shop)
	a.exits(0, append([]string{"deploy", "reclaim.yaml", "--yes"}, flags...)...)
}

// exits runs a command at a terminal, answers yes, and returns all output.
func (a twoSites) exits(want int, args ...string) string {
	a.t.Helper()
	code, out, questions := person(a.t, a.dir, []string{"yes"}, args...)
	if code != want {
		a.t.Fatalf("%v exits %d, want %d\n%s%s", args, code, want, out, questions)
	}
	return out + questions
}

func (a twoSites) says(shown string, want words.Message) {
	a.t.Helper()
	if !testtool.Says(shown, want) {
		a.t.Errorf("the output lacks %q:\n%s", want, shown)
	}
}

func (a twoSites) serves(blog, shop string) {
	a.t.Helper()
	for name, want := range map[string]string{"blog": blog, "shop": shop} {
		got, err := os.ReadFile(filepath.Join(a.dir, "out", name))
		if string(got) != want {
			a.t.Errorf("%s has %q, want %q: %v", name, got, want, err)
		}
	}
}

func TestTheRollbackOfAStackUndoesOnlyItsLastChange(t *testing.T) {
	a := newTwoSites(t)
	a.says(a.exits(4, "rollback", "blog"), words.RollbackOfFirstRelease.With("blog"))
	a.release("good", "first")
	a.release("bad", "first")
	a.release("bad", "new")
	a.says(a.exits(0, "rollback", "blog"), words.RollbackSubject.With("*", "*", "blog"))
	a.exits(0, "rollback", "blog")
	a.serves("good", "new")
}

func TestTheRollbackOfAStackCoversTheAttemptsThatCorrectedItsRelease(t *testing.T) {
	a := newTwoSites(t)
	write(t, filepath.Join(a.dir, "out"), "taken", "by somebody else")
	a.edit("bad", "first")
	write(t, a.dir, "shop.yaml", strings.NewReplacer("page.html", "taken").Replace(page))
	a.exits(4, "deploy", "reclaim.yaml", "--yes", "--all-or-nothing=false")
	a.release("bad", "corrected")
	a.exits(0, "rollback", "blog")
	a.serves("first", "first")
}

func TestTheRollbackOfAnAppUndoesItsLastRelease(t *testing.T) {
	a := newTwoSites(t)
	var endHold []string
	for _, name := range []string{a.dir, filepath.Base(a.dir), filepath.Join(a.dir, "reclaim.yaml")} {
		a.release("bad", "bad", endHold...)
		endHold = strings.Fields(regexp.MustCompile(`--end-hold \S+`).FindString(a.exits(0, "rollback", name)))
		a.serves("first", "first")
	}
}

func TestARollbackThatMayNotAskNeedsARun(t *testing.T) {
	a := newTwoSites(t)
	a.release("bad", "first")
	a.release("bad", "new")
	for _, args := range [][]string{{}, {""}, {"1a2b3c4d"}, {"blog", "--json"}, {"blog", "--allow-revisions"}, {"blog", "--allow-delete", "*"}} {
		a.exits(1, append([]string{"rollback"}, args...)...)
	}
	if code, _, _ := atTerminal(a.dir, "true", []string{"yes"}, "rollback", "blog"); code != 1 {
		t.Errorf("in CI, the rollback exits %d", code)
	}
	hint := a.exits(1, "rollback", "blog", "--yes")
	a.serves("bad", "new")
	a.exits(0, "rollback", runID.FindString(hint), "--release", "--yes")
	a.serves("first", "new")
}

func TestARollbackNamesTheOtherStacksOfItsCommit(t *testing.T) {
	a := newTwoSites(t)
	a.edit("bad", "bad")
	testtool.Git(t, a.dir, "init")
	testtool.Git(t, a.dir, "add", "blog.yaml", "shop.yaml")
	testtool.Git(t, a.dir, "commit", "-m", "Break both")
	a.exits(0, "deploy", "blog", "--yes")
	a.exits(0, "deploy", "shop", "--yes")
	a.says(a.exits(0, "rollback", "shop"), words.RollbackLeavesRelease.With("blog"))
	a.serves("bad", "first")
	if shown := a.exits(0, "rollback", "blog"); testtool.Says(shown, words.RollbackLeavesRelease.With()) {
		t.Errorf("no stack has the commit any more:\n%s", shown)
	}
}

// The release retains a file that somebody then deletes. That blocks the file's return, for which every delete waits.
func TestARollbackAsksNothingAboutADeleteThatMustWait(t *testing.T) {
	a := newTwoSites(t)
	release := func(content, id, policy string) {
		file := "  %s: {Type: Std::FS::File, DeletionPolicy: %s, Properties: {Path: %[1]s.txt, Content: %[3]s}}\n"
		write(t, a.dir, "wiki.yaml", "Resources:\n"+fmt.Sprintf(file, "Home", "Delete", content)+fmt.Sprintf(file, id, policy, id))
		a.exits(0, "deploy", filepath.Join(a.dir, "wiki.yaml"), "--yes", "--move", "none")
	}
	release("good", "Archive", "Retain")
	release("bad", "Draft", "Delete")
	must(t, os.Remove(filepath.Join(a.dir, "Archive.txt")))

	shown := a.exits(4, "rollback", "wiki")
	if !strings.Contains(shown, "type yes") || strings.Contains(shown, "not approved") {
		t.Errorf("the rollback wants an approval that would not help:\n%s", shown)
	}
	a.says(shown, words.RunDeletesComeLast.With("Archive"))
	shown = a.exits(4, "rollback", "wiki")
	a.says(shown, words.RollbackAllWaits.With())
	a.says(shown, words.RollbackCannotFinish.With())
}

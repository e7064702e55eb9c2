package project

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

func TestMain(m *testing.M) { testtool.Run(m) }

func TestTheCommitOfATemplateIsMarkedIfItDoesNotTellAll(t *testing.T) {
	dir := t.TempDir()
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
	testtool.Git(t, dir, "init", "--quiet")
	check("before the first commit", "shop.yaml", "", false)

	testtool.Git(t, dir, "add", ".")
	testtool.Git(t, dir, "commit", "--quiet", "--message", "First")
	head := testtool.Git(t, dir, "rev-parse", "HEAD")
	write("new.yaml", "two")
	write("generated.json", "three")
	check("beside a new file", "shop.yaml", head, false)
	check("an ignored template, as in cdk.out", "generated.json", head, false)
	check("a template that was never added", "new.yaml", head, true)
	check("another build has removed the folder", ".aws-sam/build/template.yaml", head, false)

	write("shop.yaml", "edited")
	check("another file is edited", "generated.json", head, true)
}

func TestASharedAnswerOfGitLastsUntilSharingStops(t *testing.T) {
	dir := t.TempDir()
	testtool.Git(t, dir, "init", "--quiet")
	commit := func() string {
		testtool.Git(t, dir, "commit", "--quiet", "--allow-empty", "--message", "Next")
		return testtool.Git(t, dir, "rev-parse", "HEAD")
	}
	check := func(ctx context.Context, why, want string) {
		t.Helper()
		if got, _ := Commit(ctx, filepath.Join(dir, "shop.yaml")); got != want {
			t.Errorf("%s: got %q, want %q", why, got, want)
		}
	}
	first := commit()
	shared, stop := ShareGitAnswers(t.Context(), "")
	cancelled, cancel := context.WithCancel(shared)
	cancel()
	check(cancelled, "a caller has given up", "")
	check(shared, "after that failure", first)

	second := commit()
	check(shared, "while sharing", first)
	check(t.Context(), "in another context", second)
	stop()
	check(shared, "after sharing", second)
}

func TestAnAnswerAboutASharedFolderHasOnlyTheFilesThatWereAskedFor(t *testing.T) {
	dir := t.TempDir()
	writeAll := func(text string, names ...string) {
		for _, name := range names {
			file := filepath.Join(dir, name)
			if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600)); err != nil {
				t.Fatal(err)
			}
		}
	}
	files := []string{"app/db/main.py", "app/db2/main.py", "lib/util.py", "other/notes.txt"}
	testtool.Git(t, dir, "init", "--quiet")
	for _, text := range []string{"first", "second"} {
		writeAll(text, files...)
		testtool.Git(t, dir, "add", ".")
		testtool.Git(t, dir, "commit", "--quiet", "--message", text)
	}
	writeAll("edited", append(files, "app/db/new.py", "app/db2/new.py")...)

	ctx, stop := ShareGitAnswers(t.Context(), filepath.Join(dir, "app"))
	defer stop()
	clone, err := OpenClone(ctx, dir)
	if err != nil {
		t.Fatal(err)
	}
	asked := []string{"app/db", "lib"}
	tracked, untracked, listErr := clone.List(ctx, asked)
	edits, editsErr := clone.Edits(ctx, asked)
	committed, committedErr := clone.Committed(ctx, testtool.Git(t, dir, "rev-parse", "HEAD~"), asked)
	if err := errors.Join(listErr, editsErr, committedErr); err != nil {
		t.Fatal(err)
	}
	pathOf := func(c BlobChange) string { return c.Path }
	for what, got := range map[string][]string{"tracked": tracked, "edited": lists.Map(edits, pathOf), "committed": lists.Map(committed, pathOf)} {
		if !slices.Equal(got, []string{"app/db/main.py", "lib/util.py"}) {
			t.Errorf("%s: %q", what, got)
		}
	}
	if !slices.Equal(untracked, []string{"app/db/new.py"}) {
		t.Errorf("untracked: %q", untracked)
	}
}

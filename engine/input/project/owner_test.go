package project

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestAFileAboveTheRepositoryMustNotBelongToAnotherUser(t *testing.T) {
	const stranger = 54321
	above := t.TempDir()
	repository := filepath.Join(above, "clone")
	file := filepath.Join(above, FileName)
	if err := errors.Join(os.MkdirAll(filepath.Join(repository, ".git"), 0o755), os.WriteFile(file, nil, 0o644)); err != nil {
		t.Fatal(err)
	}
	wantFound := func(when, dir string, want bool) {
		t.Helper()
		if path, err := Nearest(dir); (path == file) != want || (err == nil) != want {
			t.Errorf("%s: got %q, %v", when, path, err)
		}
	}
	wantFound("the user's own file", repository, true)
	if err := os.Chown(file, stranger, -1); err != nil {
		t.Skip("only root can give a file away")
	}
	wantFound("another user's file", repository, false)
	wantFound("in that file's folder", above, true)
	if err := os.Chown(repository, stranger, -1); err != nil {
		t.Fatal(err)
	}
	wantFound("a file of the repository's owner", repository, true)
}

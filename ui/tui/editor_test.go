package tui

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// edited checks the arguments that the editor got last.
func (u *user) edited(line, file string) *user {
	u.Helper()
	if want := []string{line, filepath.Join(u.dir, file)}; u.program == nil || !slices.Equal(u.program.Args[4:], want) {
		u.Fatalf("ran %v, want %q", u.program, want)
	}
	return u
}

func TestTheEditorOpensAtTheResourceOrTheProblem(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("CartLogs", 7), logs("PayLogs", 7))
		u := w.open("shop.yaml").on("PayLogs").press("e").edited("+3", "shop.yaml")
		w.write("shop.yaml", logs("CartLogs", 8), logs("MailLogs", 7), logs("PayLogs", 7))
		u.press("e").edited("+4", "shop.yaml").press("r e").edited("+2", "shop.yaml")
	})
}

func TestEachEditorGetsTheLineInItsOwnWay(t *testing.T) {
	for editor, want := range map[string]string{"/usr/bin/nano": "+7 /a", "code --wait": "--goto /a:7", "hx": "/a:7", "mine": "/a"} {
		if got := strings.Join(atLine(editor, "/a", 7), " "); got != want || len(atLine(editor, "/a", 0)) != 1 {
			t.Errorf("%s gets %q, want %q", editor, got, want)
		}
	}
}

func TestTheVersionsForTheEditorAreRemovedAfterwards(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		u := w.open("shop.yaml").on("PayLogs").press("enter e")
		if _, err := os.Stat(filepath.Dir(u.program.Args[4])); !os.IsNotExist(err) {
			t.Errorf("after %v: %v", u.program, err)
		}
	})
}

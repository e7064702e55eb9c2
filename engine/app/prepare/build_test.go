package prepare

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"

	"reclaim/engine/support/filewatch"
)

func TestOnlyABusyLockIsWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, unsupported := range []error{unix.ENOLCK, unix.ENOTSUP, unix.EBADF} {
			if err := awaitLock(t.Context(), func() error { return unsupported }, t.FailNow); err != nil {
				t.Errorf("%v: got %v", unsupported, err)
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		told := 0
		err := awaitLock(ctx, func() error { return unix.EWOULDBLOCK }, func() { told++ })
		if !errors.Is(err, context.DeadlineExceeded) || told != 1 {
			t.Errorf("got %v after %d notes", err, told)
		}
	})
}

// A watchedFolder has one file, which the user or a build writes.
type watchedFolder struct {
	*testing.T
	dir, file string
	writes    int64
}

func newWatchedFolder(t *testing.T) *watchedFolder {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", "")
	file := filewatch.InRealFolder(filepath.Join(t.TempDir(), "app.js"))
	f := &watchedFolder{T: t, dir: filepath.Dir(file), file: file}
	f.write("first")
	return f
}

func (f *watchedFolder) write(text string) {
	f.writes++
	if err := errors.Join(os.WriteFile(f.file, []byte(text), 0o600), os.Chtimes(f.file, time.Time{}, time.Unix(f.writes, 0))); err != nil {
		f.Fatal(err)
	}
}

func (f *watchedFolder) watcher() *buildLog {
	l := newBuildLog()
	l.setFolder(readBuildFolder(f.Context(), f.dir))
	return l
}

// build writes the file during a build of l.
func (f *watchedFolder) build(l *buildLog, text string) {
	err := l.observe(f.Context(), f.dir, &buildOutput{}, func() error {
		f.write(text)
		return nil
	})
	if err != nil {
		f.Fatal(err)
	}
}

func (f *watchedFolder) isEditFor(l *buildLog) bool {
	return len(l.editsAmong(f.Context(), []string{f.file}, false)) > 0
}

func TestOutputThatFollowsEachSaveNeverLooksRestless(t *testing.T) {
	f := newWatchedFolder(t)
	l := f.watcher()
	for save := range 2 * mostBuildsInARow {
		f.build(l, fmt.Sprint(save))
		first := f.isEditFor(l)
		f.build(l, fmt.Sprint(save))
		if !first || f.isEditFor(l) || len(l.restless()) > 0 {
			t.Fatalf("save %d must take exactly two builds, and no warning", save)
		}
	}
}

func TestASaveBetweenBuildsCountsEvenForARestlessFile(t *testing.T) {
	f := newWatchedFolder(t)
	l := f.watcher()
	for build := 1; build <= mostBuildsInARow; build++ {
		f.build(l, fmt.Sprint(build))
		if isLast := build == mostBuildsInARow; f.isEditFor(l) == isLast || (len(l.restless()) > 0) != isLast {
			t.Fatalf("wrong verdict after build %d", build)
		}
	}
	f.write("saved")
	if !f.isEditFor(l) {
		t.Error("the save is lost")
	}
}

func TestTwoWatchersStopStartingEachOthersBuilds(t *testing.T) {
	for _, outputs := range [][]string{{"same", "same"}, {"dev", "prod"}} {
		f := newWatchedFolder(t)
		watchers := []*buildLog{f.watcher(), f.watcher()}
		for builds := 0; slices.ContainsFunc(watchers, f.isEditFor); builds++ {
			if builds > 4*mostBuildsInARow {
				t.Fatalf("%q: the builds never end", outputs)
			}
			next := builds % 2
			if !f.isEditFor(watchers[next]) {
				next = 1 - next
			}
			f.build(watchers[next], outputs[next])
		}
	}
}

type printedLines []string

func (p *printedLines) Printed(line string) { *p = append(*p, line) }
func (*printedLines) Ended(error)           {}

func TestALongLineOfOutputIsCut(t *testing.T) {
	var lines printedLines
	w := newLineWriter(&lines)
	for _, part := range []string{"fi", "rst\n\n", strings.Repeat("x", longestLine-1), "é and more", strings.Repeat("y", 1<<20), "\nlast"} {
		fmt.Fprint(w, part)
	}
	w.end(nil)
	if want := []string{"first", strings.Repeat("x", longestLine-1) + " …", "last"}; !slices.Equal(lines, want) {
		t.Errorf("got %.40q", lines)
	}
}

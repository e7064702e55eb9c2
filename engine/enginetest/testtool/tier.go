package testtool

import (
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
)

// shortenedVariable names the file in which `make check` collects the tests that -short has cut. Its full run repeats only those.
const shortenedVariable = "RECLAIM_TEST_SHORTENED"

// shortenedFile is read at the start, because some tests replace the environment.
var shortenedFile = os.Getenv(shortenedVariable)

func isShort() bool { return testing.Short() } //nolint:forbidigo // the one place that may ask

// Short reports whether a test should do less, because of -short.
func Short(t testing.TB) bool {
	t.Helper()
	if isShort() && shortenedFile != "" {
		if err := appendLine(shortenedFile, topLevelName(t)); err != nil {
			t.Fatal(err)
		}
	}
	return isShort()
}

func appendLine(path, line string) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = fmt.Fprintln(file, line)
	return err
}

// Long skips a slow test under -short. `make test-full` runs it, and so does `make race` after [Concurrent].
func Long(t testing.TB) {
	t.Helper()
	isRaced := Racing && isConcurrent(t)
	if !isRaced && Short(t) {
		t.Skip("too slow for -short; make test-full runs it")
	}
}

// concurrent has the names of the top-level tests that have called [Concurrent].
var concurrent sync.Map

// Concurrent marks a test whose goroutines share state, so that `make race` runs it and its subtests. Call it first.
func Concurrent(t testing.TB) { concurrent.Store(topLevelName(t), true) }

// SkipUnlessConcurrent skips a test under the race detector, unless the test has called [Concurrent]. The fixtures of
// large suites call it, because the detector is slow, and most of their tests start the same goroutines.
func SkipUnlessConcurrent(t testing.TB) {
	t.Helper()
	if Racing && !isConcurrent(t) {
		t.Skip("the race detector runs only the tests that call testtool.Concurrent")
	}
}

func isConcurrent(t testing.TB) bool {
	_, marked := concurrent.Load(topLevelName(t))
	return marked
}

func topLevelName(t testing.TB) string {
	name, _, _ := strings.Cut(t.Name(), "/")
	return name
}

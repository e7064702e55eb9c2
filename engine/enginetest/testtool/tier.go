package testtool

import (
	"strings"
	"sync"
	"testing"
)

// Long skips a slow test under -short. `make test-full` runs it, and so does `make race` after [Concurrent].
func Long(t testing.TB) {
	t.Helper()
	isRaced := Racing && isConcurrent(t)
	if testing.Short() && !isRaced {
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

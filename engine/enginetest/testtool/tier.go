package testtool

import (
	"strings"
	"sync"
	"testing"
)

// Long skips a slow test under -short. `make test-full` runs it.
func Long(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("too slow for -short; make test-full runs it")
	}
}

// concurrent has the names of the top-level tests that have called [Concurrent].
var concurrent sync.Map

// Concurrent marks a test whose goroutines share state, so that [SkipUnlessConcurrent] lets it and its subtests run.
func Concurrent(t testing.TB) { concurrent.Store(topLevelName(t), true) }

// SkipUnlessConcurrent skips a test under the race detector, unless the test has called [Concurrent]. The fixtures of
// large suites call it, because the detector is slow, and most of their tests start the same goroutines.
func SkipUnlessConcurrent(t testing.TB) {
	t.Helper()
	_, isConcurrent := concurrent.Load(topLevelName(t))
	if Racing && !isConcurrent {
		t.Skip("the race detector runs only the tests that call testtool.Concurrent")
	}
}

func topLevelName(t testing.TB) string {
	name, _, _ := strings.Cut(t.Name(), "/")
	return name
}

package testtool

import "testing"

// WantPlayed fails a search or a sweep that has played fewer cases than its minimum. Such a test derives its cases
// from a run, or drops those that do not apply, so a change elsewhere could leave it passing with nothing to check.
// A test that has already failed may have stopped early, and gets no second error.
func WantPlayed(t testing.TB, cases string, played, minimum int) {
	t.Helper()
	t.Logf("%d %s", played, cases)
	if played < minimum && !t.Failed() {
		t.Errorf("only %d %s, want at least %d", played, cases, minimum)
	}
}

package e2e

import (
	"strings"
	"syscall"
	"testing"
)

// Go's runtime takes a SIGSEGV from outside for a fatal error of the program.
func TestACrashDoesNotLookLikeChangesFound(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	p := w.start("sim")
	w.until("the program runs", func() bool { return strings.Contains(p.stdout.String(), "export") })
	p.signal(syscall.SIGSEGV)
	if r := p.result(); r.code != 128+int(syscall.SIGABRT) || !strings.Contains(r.stderr, "goroutine") {
		t.Errorf("exit %d, want SIGABRT and a stack trace\n%s", r.code, r.stderr)
	}
}

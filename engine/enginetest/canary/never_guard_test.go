//go:build long

package canary

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/deploy"
)

// S80
func TestNeverUpdateBlocksAnOwedRefresh(t *testing.T) {
	t.Parallel()
	for name, pause := range map[string]time.Duration{"after a wait for a late read": 0, "at once": time.Hour} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w, _ := afterFailedRefresh(t)
				time.Sleep(pause)

				w.never("update: [Web]")
				if it := w.planPlacement("a").Plan.Item("Web", 0); !it.Forbidden() {
					t.Fatalf("the plan says %s: %s", it.Action, it.Then)
				}
				w.run(w.planPlacement("a"), deploy.ExitBlocked)
				w.wantSent("StartInstanceRefresh", 2)

				w.never("update: []")
				w.run(w.planPlacement("a"), deploy.ExitDone)
				w.wantSent("StartInstanceRefresh", 3)
			})
		})
	}
}

// never writes the stack's guards.
func (w world) never(lists string) {
	text := "stacks: {shop: {template: shop.yaml, never: {" + lists + "}}}"
	w.must(os.WriteFile(filepath.Join(w.Dir, "reclaim.yaml"), []byte(text), 0o600))
}

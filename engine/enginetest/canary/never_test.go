package canary

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/providers/awssim"
)

// S80
func TestNeverUpdateBlocksAnOwedRefresh(t *testing.T) {
	t.Parallel()
	for name, pause := range map[string]time.Duration{"after a wait for a late read": 0, "at once": time.Hour} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := world{World: library.New(t)}
				in := func(placement string) *app.Change { return w.plan(fmt.Sprintf(groupWithSignals, placement)) }
				w.run(in("a"), deploy.ExitDone)
				w.run(in("b"), deploy.ExitDone)
				w.Cloud.AddFault(awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.NeverReady})
				w.run(in("a"), deploy.ExitError)
				time.Sleep(pause)

				w.never("update: [Web]")
				if it := in("a").Plan.Item("Web", 0); !it.Forbidden() {
					t.Fatalf("the plan says %s: %s", it.Action, it.Then)
				}
				w.run(in("a"), deploy.ExitBlocked)
				w.wantSent("StartInstanceRefresh", 2)

				w.never("update: []")
				w.run(in("a"), deploy.ExitDone)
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

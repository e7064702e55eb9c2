package e2e

import (
	"path/filepath"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

// watching stays on the screen for as long as another process runs. The title and the marks change once a call has waited five seconds.
const watching = "is read-only"

func TestADeployOfAnotherProcessIsWatchedInTheInterface(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	p, release := w.waiting()
	s.command("reclaim")
	s.shows("1 deploying")
	s.key("Enter", watching, "+  CheckoutRole")
	s.key("q", "1 deploying")
	s.key("w", watching, "+  CheckoutRole")
	release()
	s.shows("deployed: 4 of 4")
	if code := p.wait(); code != 0 {
		t.Errorf("the deploy exits %d\n%s", code, p.stderr.String())
	}
	s.key("q", "─ Stacks", ">  checkout")
	s.press("q")
	s.restored(0)
}

func TestAWatchedDeployThatIsKilledLeadsToItsRecovery(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	p, _ := w.waiting()
	s.command("reclaim")
	s.shows("1 deploying")
	s.key("Enter", watching, "+  CheckoutRole")
	p.kill()
	s.shows("died", "UNCERTAIN CREATES", "CheckoutRole", "reclaim it")
	s.press("C-c")
	s.restored(0)
}

func TestTheDemoStartsFromAnEmptyFolder(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	s := newWorld(t).terminal(80, 24)
	s.command("reclaim")
	s.shows("no stacks", "demo")
	s.key("Enter", "renamed from Carts?", "demo 1/3")
	s.key("C-c", "no stacks")
	s.press("q")
	s.restored(0)
	if exists(s.w.path(".reclaim")) {
		t.Error("opening the UI created a store")
	}
}

func TestTheEditorGetsTheTemplateAndBothVersions(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	w.file("good", page)
	w.file("a $b.yaml", page+"Typo: 1\n")
	w.file("editor", `if [ $# = 1 ]; then cp good "$1"; else grep -q hello "$2" && touch compared; fi; exit 7`)
	s.command(`VISUAL='sh editor' reclaim 'a $b.yaml' --stack site`)
	s.shows("Typo", "e edit")
	s.key("e", "exit status 7")
	s.key("r", "1 of 1 ticked")
	s.key("Enter", "e editor")
	s.key("e", "exit status 7")
	w.until("the editor got the new version, and its files are removed", func() bool {
		compared := exists(w.path("compared"))
		left, _ := filepath.Glob(w.path("tmp/reclaim-diff-*"))
		return compared && len(left) == 0
	})
}

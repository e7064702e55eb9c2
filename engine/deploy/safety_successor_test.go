package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
)

// S81. A rule moves from its group's list to a resource of its own, but the user approves only the group's update.
func TestAListStillOwnsARuleThatItsSuccessorNeverTook(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(sshInline)))
	w.elapse()
	partial := w.withholding(stack(firewall(), sshAs("One")), "One")
	partial.Picked = true
	w.exits(deploy.ExitBlocked, w.run(partial))
	w.wantRules(sshIn+" inline", allOut)

	w.deploysRules(firewall(), allOut)
}

package release_test

import (
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/release"
)

// inJob makes a run that of a pipeline. The first commit is its own, and the others are its ancestors.
func inJob(commits string) option {
	return func(run *record.Run) {
		all := strings.Fields(commits)
		run.Basis.Checkout = record.Checkout{InPipeline: true, Head: all[0], Ancestors: all[1:]}
	}
}

func TestOvertakenBy(t *testing.T) {
	answerFor := func(mine record.Checkout) func(*store) string {
		return func(s *store) string {
			runs, _ := s.Runs(web)
			switch o := release.OvertakenBy(mine, runs); {
			case o == nil:
				return "deploys"
			case o.RolledBack:
				return "replaced by " + o.By.ID + ", as of " + o.AsOf.ID
			default:
				return "behind " + o.By.ID + ", as of " + o.AsOf.ID
			}
		}
	}
	byHand := func(run *record.Run) { run.Basis.Checkout.InPipeline = false }
	fails := func(run *record.Run) { run.Exit = 1; run.Counts = map[string]int{"failed": 1} }
	isRefused := func(run *record.Run) { run.Refused = true; run.Exit = record.ExitBlocked }
	hotfix := func(run *record.Run) { run.Only = []string{"Api"} }
	asOf := func(id string) option { return func(run *record.Run) { run.Basis.AsOf = id } }
	keeps := func(id string) option {
		return func(run *record.Run) { run.Basis.Overlays = map[string]string{"Api": id} }
	}
	hasStarted := func(run *record.Run) { run.Basis.StartsHold = true }
	ends := func(id string) option { return func(run *record.Run) { run.Basis.EndsHolds = []string{id} } }
	b, c := deploy("web2", inJob("b a")), deploy("web3", inJob("c b"))

	jobOfB := rule(t, answerFor(record.Checkout{InPipeline: true, Head: "b"}))
	jobOfB("it is the newest commit", "deploys", deploy("web2", inJob("a")))
	jobOfB("it is live", "deploys", b)
	jobOfB("its child is live", "behind web3, as of web1", c)
	jobOfB("it was live before its child", "behind web4, as of web2", b, c, deploy("web4", inJob("d c")))
	jobOfB("its child is a hotfix", "behind web3, as of web2", b, deploy("web3", inJob("c b"), hotfix))
	jobOfB("only a failed run links it to the live one", "behind web4, as of web1",
		deploy("web3", inJob("c b"), fails), deploy("web4", inJob("d c")))
	jobOfB("another branch has followed its child", "behind web3, as of web1", c, deploy("web4", inJob("x a")))
	jobOfB("another branch is live", "deploys", b, deploy("web3", inJob("x a")))
	jobOfB("its child was deployed by hand", "deploys", deploy("web3", inJob("c b"), byHand))
	jobOfB("it was deployed by hand after its child", "deploys", c, deploy("web4", inJob("b"), byHand))
	jobOfB("a part of it was deployed after its child", "behind web3, as of web1", c, deploy("web4", inJob("b"), byHand, hotfix))
	jobOfB("its child has failed", "deploys", deploy("web3", inJob("c b"), fails))
	jobOfB("its child was rolled back", "deploys", c, rollback("web4", "web3", "web1"))
	jobOfB("what its child created was deleted", "deploys", c, rollback("web4", "web3", ""))
	jobOfB("its child's rollback was refused", "behind web3, as of web1", c, rollback("web4", "web3", "", isRefused))
	jobOfB("a part of its child was rolled back", "behind web3, as of web1", c, rollback("web4", "web3", "web1", hotfix))
	jobOfB("only its grandchild was rolled back", "behind web3, as of web1", c, deploy("web4", inJob("d c")), rollback("web5", "web4", "web3"))
	jobOfB("both were rolled back", "deploys", c, deploy("web4", inJob("d c")), rollback("web5", "web3", "web1"))
	jobOfB("a rollback has kept a value of its child", "deploys", c, rollback("web4", "web3", "web1", keeps("web3")))
	jobOfB("--as-of has gone back", "deploys", c, deploy("web4", asOf("web1")))
	jobOfB("--as-of has failed", "behind web3, as of web1", c, deploy("web4", asOf("web1"), fails))
	jobOfB("--as-of has brought its child back", "behind web3, as of web1", c, rollback("web4", "web3", "web1"), deploy("web5", asOf("web3")))
	jobOfB("the stack was destroyed", "deploys", c, deploy("web4", verb(record.VerbDestroy)))

	undone := rollback("web3", "web2", "web1", hasStarted)
	jobOfB("it is held", "deploys", b, undone)
	jobOfB("another branch has ended its hold", "replaced by web4, as of web2", b, undone, deploy("web4", inJob("x a"), ends("web2")))
	jobOfB("it has ended its own hold", "deploys", b, undone, deploy("web4", inJob("b a"), ends("web2")))
	jobOfB("another commit's hold has ended", "deploys", deploy("web2", inJob("y a")), undone, deploy("web4", inJob("x a"), ends("web2")))

	rule(t, answerFor(record.Checkout{Head: "b"}))("a person deploys it", "deploys", c)
	rule(t, answerFor(record.Checkout{InPipeline: true, Base: "b"}))("the job has no git", "behind web3, as of web1", c)
}

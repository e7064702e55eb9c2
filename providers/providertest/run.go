package providertest

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/providers/awssim"
)

// claim is one check that every provider must pass.
type claim struct {
	name  string
	check func(*testing.T, *Case)
}

var claims = []claim{
	{"create", single(createReadsBack)},
	{"every value is sent", single(everythingIsSent)},
	{"unreadable values are sent", unreadableIsSent},
	{"second create", single(createTwice)},
	{"absent", single(absentIsNotFound)},
	{"change a param", changedInPlace},
	{"immutable params", single(immutableIsFlagged)},
	{"unset a param", removedIsRestored},
	{"unset a part", partIsRestored},
	{"hashed secrets", single(hashIsNeverSent)},
	{"complete a create", single(halfMadeIsCompleted)},
	{"strangers' members", strangersStay},
	{"ownership tags", single(ownershipIsApart)},
	{"delete", single(deleteTwice)},
	{"delete another object", single(deleteOther)},
	{"delete without consent", single(deleteWithoutConsent)},
	{"find", single(findOverPages)},
	{"failed read", failedReads},
	{"denied part", deniedParts},
	{"unanswered create", unansweredCreate},
	{"unanswered delete", unansweredDelete},
	{"refused create", refusedCreate},
	{"another region", single(fromElsewhere)},
	{"not visible yet", single(notVisibleYet)},
	{"busy delete", single(busyDelete)},
}

// Run checks every claim against every case. Together the cases must set every param of the type.
func Run(t *testing.T, cases ...Case) {
	t.Run("every param of the schema is in a sample", func(t *testing.T) { accountForParams(t, cases) })
	for _, c := range cases {
		t.Run(c.Name, func(t *testing.T) {
			setUp := len(c.log())
			for _, cl := range claims {
				t.Run(cl.name, func(t *testing.T) {
					if why, ok := c.Disagrees[cl.name]; ok {
						t.Skip("skipped: " + c.Name + " is known to disagree: " + why)
					}
					defer c.blameCleanup(t)
					cl.check(t, &c)
				})
			}
			c.checkActions(t, c.log()[setUp:])
			for name := range c.Disagrees {
				if !slices.ContainsFunc(claims, func(cl claim) bool { return cl.name == name }) {
					t.Errorf("Disagrees names no claim: %q", name)
				}
			}
		})
	}
}

// run runs f as a subtest.
func (c *Case) run(t *testing.T, name string, f func(*testing.T)) {
	t.Run(name, func(t *testing.T) { c.onClock(t, f) })
}

// single adapts a check that has no subtests.
func single(check func(*testing.T, *Case)) func(*testing.T, *Case) {
	return func(t *testing.T, c *Case) { c.onClock(t, func(t *testing.T) { check(t, c) }) }
}

// onClock runs f on a simulated clock if the backend is simulated, so that waits and retries take no time.
func (c *Case) onClock(t *testing.T, f func(*testing.T)) {
	if !c.simulated() {
		f(t)
		return
	}
	start := time.Now()
	if log := c.log(); len(log) > 0 && log[len(log)-1].At.After(start) {
		start = log[len(log)-1].At
	}
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(start) + time.Second) // a bubble starts in 2000; move past all that the cloud has begun
		f(t)
	})
}

// simulated reports whether the backend has a log and faults.
func (c *Case) simulated() bool { return c.Backend != nil && c.Backend.Sim != nil }

// arm breaks the next call of an operation. A lag outlives the check.
func (c *Case) arm(operation string, kind awssim.FaultKind) {
	c.Backend.Sim.AddFault(awssim.Fault{Operation: operation, Kind: kind, Delay: 1000 * time.Hour})
}

// log returns what the backend was sent. It copies only what is new, since every step asks.
func (c *Case) log() []awssim.Request {
	if !c.simulated() {
		return nil
	}
	b := c.Backend
	b.requests = append(b.requests, b.Sim.LogAfter(len(b.requests))...)
	return b.requests
}

// sent counts how often the service was sent an operation.
func (c *Case) sent(op string) int {
	n := 0
	for _, r := range c.log() {
		if r.Operation == op {
			n++
		}
	}
	return n
}

// changes counts the changing requests that the service was sent.
func (c *Case) changes() int {
	n := 0
	for _, r := range c.log() {
		if r.Changing {
			n++
		}
	}
	return n
}

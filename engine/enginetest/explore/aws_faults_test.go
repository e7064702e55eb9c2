//go:build long

package explore_test

import (
	"errors"
	"maps"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/resource"
)

// Habits of AWS, as faults of a changing call.
const (
	busy       = "it is refused because another change is under way"
	notYet     = "it is refused because the new object has not spread yet"
	replaced   = "it is not found, and somebody else takes its name"
	dropped    = "it is acknowledged and not executed"
	comesBack  = "it is executed, and the service creates another one of that name"
	neverReady = "it is executed, and the object ends in state Failed"
)

// updateFaults are the faults of an update of the object at key.
func (b provider) updateFaults(key resource.Key) []string {
	x, out := b.p.x, slices.Clone(callFaults)
	if o := x.cloud.at(b.schema.Type, key); o != nil && o.typ == typeNamed && !o.stranger && x.clock.now.Sub(o.made) < window/2 {
		out = append(out, notYet, replaced)
	}
	if b.schema.Tokened() {
		out = append(out, slices.Sorted(maps.Keys(updateCourses))...)
	}
	return out
}

func (b provider) deleteFaults() []string {
	out := append(slices.Clone(callFaults), "it is made in another account", dropped)
	if b.schema.Type == typeNamed {
		out = append(out, comesBack)
	}
	return out
}

// refusal returns the error with which a habit refuses a call, or nil.
func (b provider) refusal(op, fault string) error {
	switch x := b.p.x; fault {
	case busy:
		return x.failure(resource.Busy, op, errors.New("concurrent modification"))
	case replaced:
		x.act(b.schema.Type, actReplace)
		fallthrough
	case notYet:
		return x.failure(resource.NotFound, op, errors.New("no such object"))
	}
	return nil
}

// recreate puts an untagged object in the place of a deleted one, as a late invocation does with a log group.
func (c *cloud) recreate(o *object) {
	again := c.make(o.typ, maps.Clone(o.last().params), map[string]string{}, false)
	again.stranger, again.cameBack = true, true
}

// checkRetried checks that passing refusals alone do not fail a schedule's first run.
func (x *run) checkRetried(p *process, o deploy.Outcome) {
	passing := []string{busy, notYet, "it is throttled"}
	faults := slices.DeleteFunc(slices.Clone(x.taken), func(c choice) bool { return c.which == 0 })
	if len(faults) == 1 && slices.Contains(passing, faults[0].what) && p.name == "the run" && p.fate == faults[0].what && o.Exit != deploy.ExitDone {
		x.broken("S40: the run gave up after this: %s", p.fate)
	}
}

// checkConfirmed lets one more run confirm the last deletes, and checks that it does.
func (x *run) checkConfirmed(verb string) {
	if len(x.state().Unconfirmed) == 0 {
		return
	}
	x.process("the confirming run", func(p *process) { x.apply(p, x.makePlan(p, verb)) })
	for _, t := range x.state().Unconfirmed {
		x.broken("S21: the delete of %s is never confirmed", t.ID)
	}
}

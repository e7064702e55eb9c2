//go:build long

package edits

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// versions returns a resource as each of the templates has it.
func versions(templates []template, id string) []resource {
	var found []resource
	for _, t := range templates {
		if r := t.find(id); r != nil {
			found = append(found, *r)
		}
	}
	return found
}

// wasLetGo reports whether an object may stay without a record, because its resource was retained.
func (pl *player) wasLetGo(o object) bool {
	if o.isPublication() && !o.recorded { // A publication has no tags that would name its owner.
		return slices.ContainsFunc(slices.Concat(pl.all...), func(r resource) bool { return r.isPublication() && r.policies != "" })
	}
	return !o.recorded && slices.ContainsFunc(versions(pl.all, o.owner), func(r resource) bool { return r.policies != "" })
}

// checkRetained checks that a deploy deleted nothing that a policy keeps (S23). A child goes with its parent all the same.
func (pl *player) checkRetained(before, after []object, t template) {
	for _, o := range before {
		known := versions(pl.all, o.owner)
		if len(known) == 0 || len(known[0].uses(immutable)) > 0 {
			continue
		}
		removed := t.find(o.owner) == nil && !pl.asksToMove(o.owner)
		retained := known[0].policies == retainAlways || (known[0].policies == retainOnDelete && removed && len(pl.tried) <= 2)
		if retained && !o.isAmong(after) {
			fail("a retained object was deleted", "%s of %s", o.id, o.owner)
		}
	}
}

// checkBlocked allows only what CloudFormation refuses too: a new object that needs a value which an old one still has.
func (pl *player) checkBlocked(change *prepare.Change, t template) {
	for _, item := range change.Plan.Items {
		if item.Action == action.Blocked && pl.mayCollide(t, item.ID) {
			return
		}
	}
	fail("the plan is blocked", "no blocked resource needs a value that another object has")
}

// mayCollide reports whether a resource, under any of its logical IDs, may need a new object with a unique value that it had before,
// or that another resource had.
func (pl *player) mayCollide(t template, id string) bool {
	now := t.numbered(versions(pl.all, id)[0].number)
	if now == nil || !pl.mayNeedNewObject(t, now.id) {
		return false
	}
	for _, earlier := range pl.all[:len(pl.all)-1] {
		was := earlier.numbered(now.number)
		if was != nil && was.sharesUniqueValue(*now) {
			return true
		}
		if slices.ContainsFunc(earlier, now.takesPlaceOf) {
			return true
		}
	}
	return false
}

// checkPlan checks that a plan destroys no more than the edit calls for.
func (pl *player) checkPlan(change *prepare.Change, t template) {
	for _, item := range change.Plan.Items {
		if item.Action == action.Replace && !pl.mayNeedNewObject(t, item.ID) && !pl.isProvisional(&item) && !mayPublish(&item, t) {
			fail("a replacement has no reason", "%s", item.ID)
		}
		pl.checkRevertIsRoutine(&item, t)
	}
	collides := func(item *plan.Item) bool { return pl.mayCollide(t, item.ID) }
	if change.Plan.Any(deletesFirst) && !change.Plan.Any(collides) {
		fail("a delete comes first without need", "no resource needs a value that another object has")
	}
}

// deletesFirst reports whether an item makes way for another. A route goes before its API's deployment instead (S60).
func deletesFirst(item *plan.Item) bool {
	return item.Order == plan.DeleteFirst && !item.Why.Has(words.DeletedBeforeDeployment)
}

// checkStopped checks what a deploy has deleted before it stopped.
func (pl *player) checkStopped(change *prepare.Change, t template, before []object) {
	p := pl.start()
	defer p.end()
	after := pl.objects(p)
	for _, o := range before {
		if o.isAmong(after) {
			continue
		}
		// An update gives a VPC another gateway by detaching the old one first, since it can have only one.
		swapsGateway := o.fields["type"] == "AWS::EC2::VPCGatewayAttachment" &&
			change.Plan.Any(func(it *plan.Item) bool { return it.ID == o.owner && it.Action == action.Update })
		if swapsGateway { // Nothing is deleted: the attachment keeps its record and its ID, and so its export.
			continue
		}
		isEarlyRoute := o.fields["type"] == kindNamed("Get").typ && change.Plan.Any(func(it *plan.Item) bool { return it.Marks.DeletesRoutesFirst })
		if !isEarlyRoute && !change.Plan.Any(deletesFirst) {
			pl.checkDeleteCameLast(o, after, t)
		}
		pl.checkNotExported(p, o)
	}
}

// checkDeleteCameLast checks that the cloud has all that the template asks for, since an object was deleted.
func (pl *player) checkDeleteCameLast(deleted object, after []object, t template) {
	missing := freshPicture(t).settings.minus(pictureOf(after, nil, t).settings)
	missing = slices.DeleteFunc(missing, func(line string) bool { return pl.outside.hasRemoved(line, t) })
	if len(missing) > 0 {
		fail("a delete did not come last", "%s of %s is gone, and the cloud still lacks:\n%s",
			deleted.id, deleted.owner, strings.Join(missing, "\n"))
	}
}

// checkNotExported checks that no other stack can import an object that is deleted.
func (pl *player) checkNotExported(p *process, deleted object) {
	known := versions(pl.all, deleted.owner)
	if !slices.ContainsFunc(known, func(r resource) bool { return r.exported }) {
		return
	}
	const importer = "Resources: {User: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !ImportValue export-%d}}}"
	change, err := pl.planText(p, "importer", fmt.Sprintf(importer, known[0].number))
	if err == nil && change.Plan.Item("User", 0).Desired["Value"].Reveal() == deleted.id {
		fail("an export outlives its resource", "%s of %s", deleted.id, deleted.owner)
	}
}

// checkHeldWhole checks that nothing has moved away from a resource that the one which waits was to leave too.
func (pl *player) checkHeldWhole(held string, t template, result runner.Result) {
	if held == "" || len(pl.tried) != 2 {
		return
	}
	leaves := func(id, used string) bool {
		was, now := pl.tried[0].find(id), t.find(id)
		return was != nil && now != nil && slices.Contains(was.uses(0), used) && !slices.Contains(now.uses(0), used)
	}
	for _, used := range pl.tried[0] {
		for _, item := range result.Items {
			if item.Result == event.Done && leaves(held, used.id) && leaves(item.ID, used.id) {
				fail("a change was split", "%s has left %s, and %s has not", item.ID, used.id, held)
			}
		}
	}
}

// mayNeedNewObject reports whether a resource is new, or has an immutable property that was edited or refers to such a resource.
func (pl *player) mayNeedNewObject(t template, id string) bool {
	now := t.find(id)
	for _, earlier := range pl.tried {
		was := earlier.find(id)
		if was == nil {
			return true
		}
		for _, p := range now.kind.properties {
			if p.is(immutable) && was.settings[p.name] != now.settings[p.name] {
				return true
			}
		}
	}
	return slices.ContainsFunc(now.uses(immutable), func(used string) bool { return pl.mayNeedNewObject(t, used) })
}

//go:build long

package edits

import (
	"slices"
	"strings"

	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// The checks of what aliases and stages serve.

func (o object) isPublication() bool { return o.frozen != nil }

// linkPublications tells each alias and stage which publication it serves.
func linkPublications(objects []object, state awssim.State) {
	for _, entry := range state.Resources {
		if publication := state.ServedBy(entry); publication != nil {
			objects[slices.IndexFunc(objects, func(o object) bool { return o.id == entry.ID })].serves = publication.ID
		}
	}
}

// publicationAmong returns the publication that an alias or stage serves, or nil.
func (o object) publicationAmong(objects []object) *object {
	if i := slices.IndexFunc(objects, func(other object) bool { return other.id == o.serves }); i >= 0 {
		return &objects[i]
	}
	return nil
}

// publications returns the publications that the stack has records of.
func (pl *player) publications() []object {
	if !slices.ContainsFunc(slices.Concat(pl.all...), resource.isPublication) {
		return nil
	}
	p := pl.start()
	defer p.end()
	return lists.Filter(pl.objects(p), func(o object) bool { return o.isPublication() && o.recorded })
}

// followReleases is called after each deploy, before its checks. A publication that was replaced no longer counts as released.
func (pl *player) followReleases(t template, result runner.Result) {
	now := pl.publications()
	pl.released = slices.DeleteFunc(pl.released, func(released object) bool {
		return slices.ContainsFunc(now, func(o object) bool { return o.owner == released.owner && o.madeBy > released.madeBy })
	})
	if result.Exit == deploy.ExitDone || len(result.LeftToDelete) > 0 {
		pl.checkServedBy(t)
		pl.released = now
	}
}

// isProvisional reports whether an item removes or replaces a publication that no finished release has.
func (pl *player) isProvisional(it *plan.Item) bool {
	isItsObject := func(o object) bool { return o.isAt(it.ExistingID()) }
	return versions(pl.all, it.ID)[0].isPublication() && !slices.ContainsFunc(pl.released, isItsObject)
}

// mayPublish reports whether an item creates a publication that is not pinned.
func mayPublish(it *plan.Item, t template) bool { return it.Marks.Publishes && !t.find(it.ID).keepsID }

// checkRevertIsRoutine checks that --allow-revisions covers the delete of a provisional publication, if the template has another in its place.
func (pl *player) checkRevertIsRoutine(it *plan.Item, t template) {
	deletes := it.Action == action.Delete && slices.Contains(it.Needs, plan.ApprovalDelete)
	if !deletes || !pl.isProvisional(it) {
		return
	}
	removed := versions(pl.all, it.ID)[0]
	successor := t.numbered(removed.number)
	isSuperseded := successor != nil && !slices.ContainsFunc(successor.uses(immutable), func(id string) bool { return pl.mayNeedNewObject(t, id) })
	if isSuperseded && (!it.Superseded || slices.Contains(it.Needs, plan.ApprovalDataLoss)) {
		fail("the delete of a provisional publication is not routine", "%s needs %v", it.ID, it.Needs)
	}
}

// noteCaveats excuses the stack's publications if a run has a caveat about them. After exit 0, only a pinned publication that stays may have one.
func (pl *player) noteCaveats(p *plan.Plan, result runner.Result) {
	aboutPublications := []words.Code{words.StageNotLive, words.VersionNotLive}
	caveats := lists.Filter(result.Caveats, func(c plan.Caveat) bool { return slices.Contains(aboutPublications, c.Code) })
	if len(caveats) == 0 {
		return
	}
	keepsPublication := func(it *plan.Item) bool {
		isNew := it.MayCreate() && it.Action != action.Wait
		return !it.Removal && versions(pl.all, it.ID)[0].isPublication() && !isNew
	}
	if !p.Any(keepsPublication) {
		fail("a release with new publications has a caveat", "%s", caveats[0].Message)
	}
	isPinned := func(r resource) bool { return r.isPublication() && r.keepsID }
	if slices.ContainsFunc(slices.Concat(pl.all...), isPinned) {
		pl.excused = append(pl.excused, pl.publications()...)
	} else if result.Exit == deploy.ExitDone {
		fail("a publication that is not pinned was not published", "%s", caveats[0].Message)
	}
}

// checkServedBy compares what each alias and stage serves with a fresh deploy of a template. Only an excused publication may differ.
func (pl *player) checkServedBy(t template) {
	if !slices.ContainsFunc(t, resource.isPublication) {
		return
	}
	p := pl.start()
	defer p.end()
	objects := pl.objects(p)
	served := pictureOf(objects, nil, t).served
	for id, want := range freshPicture(t).served {
		isEntry := func(o object) bool { return o.owner == id && o.serves != "" }
		entries := lists.Filter(objects, isEntry)
		if len(entries) == 0 {
			fail("an alias or stage serves nothing", "%s", id)
		}
		isExcused := slices.ContainsFunc(pl.excused, entries[0].publicationAmong(objects).isSame)
		if len(entries) > 1 || isExcused { // The delete of a replaced alias may have failed.
			continue
		}
		extra := served[id].minus(want)
		if missing := want.minus(served[id]); len(extra)+len(missing) > 0 {
			fail("an alias or stage serves something else than after a fresh deploy", "%s has:\n%sand lacks:\n%s",
				id, indent(strings.Join(extra, "\n"), "  "), indent(strings.Join(missing, "\n"), "  "))
		}
	}
}

// checkServesAsBefore checks the aliases and stages after a rollback. Each must serve the very publication that it served after the good
// deploy. If that is gone, the new one must have what the good deploy's template says. before has the objects from before the rollback.
func (pl *player) checkServesAsBefore(good *goodDeploy, before []object) {
	pl.checkServedBy(good.template)
	p := pl.start()
	defer p.end()
	objects := pl.objects(p)
	for _, was := range good.objects {
		hasOtherPublication := func(o object) bool { return o.id == was.id && o.serves != was.serves }
		earlier := was.publicationAmong(before)
		if earlier == nil || earlier.deleting { // A rollback sends no traffic to a publication that may be about to go (S23).
			continue
		}
		// No read proves that a retained version of a state machine is still the same object, so a rollback does not take it back (S73).
		isUnproven := !earlier.recorded && earlier.fields["type"] == kindNamed("FlowVersion").typ
		if !isUnproven && slices.ContainsFunc(objects, hasOtherPublication) {
			fail("a rollback passed over the earlier publication", "%s no longer serves %s", was.owner, was.serves)
		}
	}
}

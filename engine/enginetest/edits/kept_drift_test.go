//go:build long

package edits

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// drawKeeping draws a story for a project without a drift setting. Its outside changes replace the hotfixes and
// meddlings, whose checks expect a deploy to undo them.
func (about subject) drawKeeping(t *rapid.T) story {
	s := about.drawStory(t)
	for i := range s {
		s[i].hotfix = 0
		if !s[0].team { // An outside change needs a copy of the store.
			s[i].outsideChange = pick(t, upTo(200))
		}
		if pick(t, upTo(5)) == 0 {
			s[i].takeOver = 1 + pick(t, upTo(12))
		}
		if s[i].mishap.kind == meddled {
			s[i].mishap = mishap{}
		}
	}
	return s
}

// drawUndoing draws a story for a project with drift: undo.
func (about subject) drawUndoing(t *rapid.T) story { return about.drawStory(t).underUndo() }

func (s story) underUndo() story {
	for i := range s {
		s[i].undoesDrift = true
	}
	return s
}

func (pl *player) writeSetting() {
	if pl.setting != "" {
		pl.write("reclaim.yaml", pl.setting)
	}
}

// An outsideChange is one that no deploy may lose without saying so.
type outsideChange struct {
	object
	number            int    // of its resource
	property, setting string // what the template had when the change was made
	added, removed    lines  // the settings of the object that came and went
	paths             []value.Path
	mayBeLost         bool // a plan has announced that, or the template has adopted the change
}

// hasRemoved reports whether the change explains why the cloud lacks a line of a template's picture. The change may be nil.
func (c *outsideChange) hasRemoved(line string, t template) bool {
	if c == nil || t.numbered(c.number) == nil {
		return false
	}
	return slices.ContainsFunc(c.removed, func(removed string) bool {
		path, _, _ := strings.Cut(removed, " ")
		return strings.HasPrefix(line, t.numbered(c.number).id+path+" ")
	})
}

// A variant is another value for one property of a resource. The value "" removes the property.
type variant struct {
	resource
	property, value string
}

// variantsOf returns the changes that need no replacement and add no reference.
func variantsOf(t template) (all []variant) {
	for _, r := range t {
		for _, p := range r.kind.properties {
			now := r.settings[p.name]
			if now == "" || p.is(immutable) || p.name == r.secret || strings.Contains(now, "{{resolve:") {
				continue
			}
			values := lists.Map(p.values, r.fill)
			if !p.is(required) {
				values = append(values, "")
			}
			for _, other := range values {
				if other != now && len(references(other)) == 0 && !strings.Contains(other, "{{resolve:") {
					all = append(all, variant{r, p.name, other})
				}
			}
		}
	}
	return all
}

// changeOutside gives one property another value of the catalog, behind the store's back. It prefers a resource that the
// next template edits. Stories with publications get no such change, because the checks of what is served know only templates.
func (pl *player) changeOutside(number int, next template) {
	isDeployedWhole := len(pl.tried) == 1 && !pl.stack.IsZero() && pl.outside == nil
	if !isDeployedWhole || pl.rotations > 0 || slices.ContainsFunc(slices.Concat(pl.tried[0], next), resource.isPublication) {
		return
	}
	variants := variantsOf(pl.tried[0])
	isEdited := func(v variant) bool { return next.find(v.id) != nil && pl.wasEdited(next, v.id) }
	variants = lists.Or(lists.Filter(variants, isEdited), variants)
	const tries = 3
	for i := 0; i < min(tries, len(variants)) && pl.outside == nil; i++ {
		pl.tryVariant(variants[(number+i)%len(variants)])
	}
}

// tryVariant deploys a variant, and then puts the store back as it was. It takes the change back unless all of it is
// drift of values that the template sets.
func (pl *player) tryVariant(v variant) {
	deployed := pl.tried[0]
	changed := deployed.clone()
	changed.find(v.id).settings[v.property] = v.value
	if v.value == "" {
		delete(changed.find(v.id).settings, v.property)
	}
	before, exists := pl.objectWhere(func(o object) bool { return o.owner == v.id && o.recorded })
	if !exists || v.kind.name == "Custom" {
		return
	}
	restoreUnaware := pl.saveStore()
	if !pl.deployAlone(changed, v.id) {
		restoreUnaware()
		return
	}
	restoreAware := pl.saveStore()
	restoreUnaware()
	after, exists := pl.objectWhere(before.isSame)
	paths, hasUndeclared := pl.driftedPaths(v.id)
	if !exists || hasUndeclared || len(paths) == 0 {
		restoreAware()
		pl.undoDrift(deployed)
		pl.good = nil
		return
	}
	pl.note("  outside: %s of %s becomes %q", v.property, v.id, v.value)
	pl.hotfixed = append(pl.hotfixed, before)
	pl.outside = &outsideChange{object: before, number: v.number, property: v.property, setting: v.settings[v.property], paths: paths,
		added: after.settings().minus(before.settings()), removed: before.settings().minus(after.settings())}
}

func (o object) settings() lines { return appendSettings(nil, "", o.fields) }

func (w *world) objectWhere(matches func(object) bool) (_ object, exists bool) {
	p := w.start()
	defer p.end()
	if found := lists.Filter(w.objects(p), matches); len(found) > 0 {
		return found[0], true
	}
	return object{}, false
}

// saveStore returns a function that puts the store back as it is now.
func (w *world) saveStore() (restore func()) {
	store := filepath.Join(w.dir, "store")
	saved := must(os.MkdirTemp(w.dir, "saved-"))
	check(os.CopyFS(saved, os.DirFS(store)))
	return func() {
		check(os.RemoveAll(store))
		check(os.Rename(saved, store))
	}
}

// deployAlone deploys a template if that only updates one resource, and reports whether it did.
func (w *world) deployAlone(t template, id string) bool {
	p := w.start()
	defer p.end()
	change := w.plan(p, t)
	doesMore := func(it *plan.Item) bool {
		isTheUpdate := it.ID == id && it.Action == action.Update && !it.MayBeReplaced()
		return it.Action != action.Noop && !isTheUpdate
	}
	if change.Plan.Any(doesMore) || !change.Plan.HasChanges() {
		return false
	}
	if result := w.apply(p, change, rig.Approved(change)); result.Exit != deploy.ExitDone {
		fail("the outside change failed", "%s", result.Summary)
	}
	time.Sleep(rest)
	return true
}

// driftedPaths returns the paths at which drift reports a resource to differ from its template.
func (w *world) driftedPaths(id string) (paths []value.Path, hasUndeclared bool) {
	p := w.start()
	defer p.end()
	drift, _, err := p.Repair.Drift(p.ctx, w.stack)
	check(err)
	for _, item := range drift.Items {
		for _, f := range item.Fields {
			hasUndeclared = hasUndeclared || f.Outside
			if item.ID == id && f.Verdict == diff.Differs {
				paths = append(paths, f.Path)
			}
		}
	}
	return paths, hasUndeclared
}

// undoDrift deploys a template with --undo-drift '*'.
func (w *world) undoDrift(t template) {
	w.undoesDrift = []string{"*"}
	defer func() { w.undoesDrift = nil }()
	p := w.start()
	defer p.end()
	w.note("  with --undo-drift")
	change := w.plan(p, t)
	w.notePlan(change)
	if result := w.apply(p, change, rig.Consent{Approvals: grantsFor(change).Items(change.Plan)}); result.Exit != deploy.ExitDone {
		fail("--undo-drift failed", "%s", result.Summary)
	}
	time.Sleep(rest)
}

// checkOutsideChangeStays checks, after any run, that the outside change is still there unless a plan has announced its loss.
func (pl *player) checkOutsideChangeStays(planned *plan.Plan, t template) {
	c := pl.outside
	if c == nil || c.mayBeLost {
		return
	}
	r := t.numbered(c.number)
	now, exists := pl.objectWhere(c.isSame)
	withoutRecord := []action.Kind{action.Create, action.Adopt, action.Reclaim} // Nothing tells drift from an edit then.
	if r == nil || slices.Contains(withoutRecord, planned.Item(r.id, 0).Action) {
		c.mayBeLost = true
		return
	}
	it := planned.Item(r.id, 0)
	warnsOfLoss := func(f diff.Field) bool { return it.Undoes(f) || (f.MayBeKept() && !f.IsKept()) }
	isAnnounced := slices.ContainsFunc(it.Fields, warnsOfLoss) || slices.Contains(it.Needs, plan.ApprovalOverwrite)
	isEdited := r.settings[c.property] != c.setting
	mayBeReplaced := it.Action == action.Replace || it.MayBeReplaced()
	hasOwnReason := isEdited || mayBeReplaced || len(r.uses(0)) > 0 || r.kind.name == "Launch"
	if isAnnounced && !hasOwnReason {
		fail("a plan loses an outside change without need", "%s\n%s", r.id, encode(it.Fields))
	}
	// An edit may make the outside change the template's own, by setting the same value or by dropping a removed one.
	isAdopted := isEdited && len(it.KeptDrift()) < len(c.paths)
	if isAnnounced || it.Why.Has(words.UnreadableNotKept) || !exists {
		c.mayBeLost = true
		return
	}
	hasAdded := len(c.added.minus(now.settings())) == 0
	lacksRemoved := len(c.removed.minus(now.settings())) == len(c.removed)
	if !isEdited && (!hasAdded || !lacksRemoved) {
		fail("an outside change is lost unannounced", "%s had %v in place of %v", r.id, c.added, c.removed)
	}
	overwrites := func(f diff.Field) bool { return f.Changes() && slices.Contains(c.paths, f.Path) }
	if isAdopted && slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return overwrites(f) && !f.AlreadySo }) {
		fail("an outside change is lost unannounced", "%s\n%s", r.id, encode(it.Fields))
	}
	c.mayBeLost = isEdited || mayBeReplaced
}

// checkKeptAndUndo checks a deploy that has succeeded beside an outside change. Then it undoes that change, so that the
// cloud must equal a fresh deploy.
func (pl *player) checkKeptAndUndo(t template, result runner.Result) {
	c := pl.outside
	pl.outside = nil
	if c == nil || t == nil {
		return
	}
	for _, item := range result.Items {
		r := t.find(item.ID)
		if r == nil || item.Action == action.Delete || item.Action == action.Retain {
			continue
		}
		if r.number == c.number {
			pl.checkKeptIsReported(c, item)
		} else if len(item.KeptDrift) > 0 {
			fail("a deploy keeps what nobody has changed", "%v of %s", item.KeptDrift, item.ID)
		}
	}
	p := pl.start()
	defer p.end()
	pl.checkNextPlanIsEmpty(p, t)
	pl.undoDrift(t)
}

// checkKeptIsReported checks that the result and drift both report what stays, and that drift reports nothing else. An
// edit that is not live would be such drift, or would still be missing after the outside change is undone.
func (pl *player) checkKeptIsReported(c *outsideChange, result deploy.ItemResult) {
	reported, _ := pl.driftedPaths(result.ID)
	isListed := len(result.KeptDrift) > 0
	if isListed != (len(reported) > 0) || (!c.mayBeLost && !isListed) {
		fail("a kept change is not reported", "%s: the result has %v, and drift has %v", result.ID, result.KeptDrift, reported)
	}
	for _, path := range reported {
		if !slices.ContainsFunc(c.paths, path.Overlaps) {
			fail("an edit is not live", "%s of %s differs, but only %v were changed outside", path, result.ID, c.paths)
		}
	}
}

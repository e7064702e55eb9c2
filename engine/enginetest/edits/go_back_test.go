//go:build long

package edits

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers"
)

// drawManualUndo draws an undoStory in which somebody changes a property by hand, and the bad release edits that property.
func (about subject) drawManualUndo(t *rapid.T) undoStory {
	s := about.drawUndo(t)
	variants := lists.Filter(variantsOf(s.good), func(v variant) bool {
		stays := s.bad.find(v.id) != nil && s.bad.find(v.id).kind.name == v.kind.name
		isVisible := v.kind.name != "Custom" && v.property != "Definition" // A read shows only one form of a definition.
		return v.value != "" && stays && isVisible
	})
	if len(variants) == 0 {
		return s
	}
	manual := pick(t, variants)
	s.manual = &manual
	// An edit of a structure may miss a part of the manual change, which drift: undo would then undo for good.
	edits := lists.Filter(variants, func(v variant) bool {
		isScalar := !strings.ContainsAny(v.value+manual.value, "{[")
		return v.id == manual.id && v.property == manual.property && (isScalar || v.value == manual.value)
	})
	s.bad.find(manual.id).settings[manual.property] = pick(t, edits).value
	return s
}

// Each subtest draws stories until one has played (S24, S91).
func TestYesAlonePutsBackWhatWasLive(t *testing.T) {
	t.Parallel()
	stories := rapid.Custom(chosenSubject(t).drawManualUndo)
	for i := range *undos {
		for _, drift := range []string{"keep", "undo"} {
			seed := *firstUndo + i
			t.Run(fmt.Sprint(seed, "/", drift), func(t *testing.T) {
				t.Parallel()
				for draw := range maxDraws {
					s := stories.Example(seed + draw*(*undos))
					failed, log := inWorld(t, func(pl *player) {
						pl.setting = "drift: " + drift + "\n"
						s.release(pl).goBackTwice()
					})
					if failed == nil {
						return
					}
					if failed.check != isException {
						t.Fatalf("BROKEN: %s\n%s\n%s\n%s", failed.check, failed.detail, story{{template: s.good}, {template: s.bad}}, log)
					}
					t.Log(failed.detail)
				}
				t.Fatalf("none of %d stories has played", maxDraws)
			})
		}
	}
}

// editByHand deploys a variant of the good release, and then puts the store back as it was.
func (u *undoer) editByHand(v variant) {
	changed := u.story.good.clone()
	changed.find(v.id).settings[v.property] = v.value
	inv := u.checkOut(changed)
	changes := lists.Where(u.planOf(inv).Items, prepare.IsChange)
	isOneUpdate := len(changes) == 1 && changes[0].Action == action.Update && !changes[0].MayBeReplaced()
	if !isOneUpdate {
		fail(isException, "the manual edit is more than one update")
	}
	restoreUnaware := u.saveStore()
	if u.run(u.approved(inv)...) != deploy.ExitDone {
		fail(isException, "the manual edit is refused")
	}
	restoreUnaware()
	release := u.planOf(u.checkOut(u.story.bad))
	overwritesByEdit := func(it *plan.Item) bool {
		hasEdit := slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.OverwritesByEdit() || f.CopiesDrift() })
		keepsObject := it.Action == action.Update && len(it.CausedBy) == 0 // A policy may follow a new queue.
		return ownID(it) == v.id && keepsObject && hasEdit
	}
	if !release.Any(overwritesByEdit) {
		fail(isException, "the release replaces the edited resource, or only undoes its drift")
	}
	if paths, hasUndeclared := u.driftedPaths(v.id); len(paths) == 0 || hasUndeclared {
		fail(isException, "the manual edit is not drift of a value that the template sets")
	}
}

func (u *undoer) goBackTwice() {
	if u.story.manual == nil {
		fail(isException, "no resource of both releases can be edited by hand")
	}
	getsTemplateValue := lists.Where(u.planOf(u.rollback).Items, func(it *plan.Item) bool { return it.Why.Has(words.RollbackPrefersTemplate) })
	if len(getsTemplateValue) > 0 {
		fail(isException, "the manual value opens access, or would be published")
	}
	before := u.allObjects()
	u.rollBackInPart(u.rollback.Args())
	u.checkDeletedOnlySuperseded(before)
	u.checkRestoredOrWaiting()

	p := u.start()
	p.mishap = mishap{kind: killedAfterCall}
	u.runIn(p, u.rollback.Args())
	if p.struck() {
		fail("the repeated rollback has sent a change", "")
	}
}

func (u *undoer) allObjects() []object {
	p := u.start()
	defer p.end()
	return u.objects(p)
}

// checkDeletedOnlySuperseded checks that --yes has deleted only revisions, and resources without data that the release made.
func (u *undoer) checkDeletedOnlySuperseded(before []object) {
	after := u.allObjects()
	for _, o := range before {
		if slices.ContainsFunc(after, o.isSame) {
			continue
		}
		schema, isKnown := providers.Lookup(versions(u.all, o.owner)[0].kind.typ)
		hasData := isKnown && schema.DataBearing && !schema.Revision
		if hasData || slices.ContainsFunc(u.beforeRelease, o.isSame) {
			fail("--yes has deleted a resource", "%s", o.owner)
		}
	}
}

// checkRestoredOrWaiting checks that each resource of the good release has its earlier live values, unless it waits for an
// approval that the plan names.
func (u *undoer) checkRestoredOrWaiting() {
	rest := u.planOf(u.rollback)
	waiting := lists.Where(rest.Items, prepare.IsChange)
	if len(waiting) > 0 && (plan.Approvals{}).MissingFlags(rest) == "" {
		fail("the rollback has left work, but names no approval", "%s %s", waiting[0].Action, waiting[0].ID)
	}
	for _, line := range u.want.minus(u.picture()) {
		owner, _, _ := strings.Cut(line, ".")
		isOfLine := func(it *plan.Item) bool { // A policy is a part of the role that it depends on.
			mayWrite := ownID(it) == owner || slices.ContainsFunc(it.DependsOn, func(id string) bool { return strings.HasSuffix(id, owner) })
			return !it.Removal && (mayWrite || strings.HasPrefix(line, "output "))
		}
		if !slices.ContainsFunc(waiting, isOfLine) {
			fail("a value that was live is not back", "%s", line)
		}
	}
}

// ownID returns the logical ID of a merged plan's item, without its stack.
func ownID(it *plan.Item) string { return it.ID[strings.LastIndex(it.ID, ":")+1:] }

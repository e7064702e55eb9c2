//go:build long

package edits

import (
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/app/runner"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers"
)

// Each story checks the plan of a random release, and then that of its rollback (S25).
func TestEveryChannelApprovesTheSame(t *testing.T) {
	t.Parallel()
	stories := rapid.Custom(chosenSubject(t).drawUndo)
	for i := range *undos {
		seed := *firstUndo + i
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			for draw := range maxDraws {
				s := stories.Example(seed + draw*(*undos))
				failed, log := inWorld(t, func(pl *player) {
					u := s.release(pl)
					u.checkChannelsAgree(u.checkOut(s.good))
					u.checkChannelsAgree(u.rollback)
					u.checkDataSurvives(u.rollback)
					u.checkDataSurvives(u.checkOut(s.good))
				})
				if failed == nil {
					return
				}
				if failed.check != isException {
					t.Fatalf("BROKEN: %s\n%s\n%s\n%s", failed.check, failed.detail, story{{template: s.good}, {template: s.bad}}, log)
				}
			}
			t.Fatalf("none of %d stories has played", maxDraws)
		})
	}
}

// checkChannelsAgree compares what --yes, a typed yes and the first ticks would send.
func (u *undoer) checkChannelsAgree(inv command.Invocation) {
	p := u.start()
	defer p.end()
	propose := func(inv command.Invocation) *runner.Proposal {
		return must(p.Runner.Propose(p.ctx, must(p.Planner.Open(p.ctx, inv))))
	}
	sent := func(of *runner.Proposal, approved func(*plan.Item) bool) []string {
		ready := of.Plan.Approve(approved).Ready
		return lists.Map(ready, func(it *plan.Item) string { return it.ID })
	}
	typed := propose(inv)
	typed.ConfirmOrdinary()
	inv.Yes = true
	flagged := propose(inv)
	byFlag := sent(flagged, flagged.Given.Covers)
	byWord := sent(typed, typed.Given.Covers)
	byTicks := sent(typed, func(it *plan.Item) bool {
		isTickedByAnswer := it.RetainedData() != "" && it.NeedsOnlyYes()
		return it.Consent(plan.InUI) == plan.Implied || isTickedByAnswer
	}) // The UI first asks whether to take that data back.
	if !slices.Equal(byFlag, byWord) || !slices.Equal(byFlag, byTicks) {
		fail("the channels disagree", "--yes: %v\nyes: %v\nticks: %v", byFlag, byWord, byTicks)
	}
}

// checkDataSurvives runs a command with the widest flags that name no resource.
func (u *undoer) checkDataSurvives(inv command.Invocation) {
	before := u.allObjects()
	u.run(append(inv.Args(), "--allow-revisions", "--allow-delete", "*", "--allow-replace", "*=delete-first", "--allow-unguarded", "*")...)
	after := u.allObjects()
	for _, o := range before {
		if slices.ContainsFunc(after, o.isSame) {
			continue
		}
		schema, isKnown := providers.Lookup(versions(u.all, o.owner)[0].kind.typ)
		if isKnown && (schema.ContainsAppData() || schema.EncryptsData) {
			fail("a pattern has deleted data", "%s", o.owner)
		}
	}
}

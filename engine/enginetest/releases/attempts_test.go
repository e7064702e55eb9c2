//go:build long

package releases

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

// S32: version 0.2 stored a state machine's live definition with its substituted secret.
func TestTheListOfAReleaseHidesASecretThatAnEarlierAttemptStored(t *testing.T) {
	eachArchive(t, "attempts", "flow.plan", upgraded(func(p *pinned) {
		hasSecret := func(values ...any) bool {
			text, err := json.Marshal(values)
			must(p.T, err)
			return strings.Contains(string(text), "swordfish")
		}
		checkList := func(attempt int) {
			l, err := p.app.Repair.ListRelease(p.Context(), p.status("flow").Interrupted)
			must(p.T, err)
			steps := l.With(p.app.Repair.CheckListing(p.Context(), l))
			isFlowDone := slices.ContainsFunc(steps, func(s repair.Step) bool { return s.ID == "Flow" && s.State == repair.StepDone })
			if l.Attempt != attempt || !isFlowDone {
				p.Errorf("attempt %d is listed as attempt %d, with the steps %+v", attempt, l.Attempt, steps)
			}
			if hasSecret(l.Levels, steps) {
				p.Errorf("the list of attempt %d has the secret", attempt)
			}
		}
		stored, err := p.app.StackInfo.Interruption(p.Context(), p.status("flow").Interrupted)
		must(p.T, err)
		if p.release == "e235a42f" && !hasSecret(stored.Stacks[0].Plan) {
			p.Fatal("the stored plan has no secret to hide")
		}
		checkList(1)

		p.cloud.AddFault(awssim.Fault{Operation: "PutRule", Kind: awssim.Denied, Times: -1})
		for i, comment := range []string{"second", "public", "public"} { // At the end, only earlier plans have the reference.
			change := p.plan("flow", "Comment="+comment)
			_, err := rig.Apply(p.Context(), p.app, change, rig.Approved(change), prepare.Control{})
			must(p.T, err)
			checkList(i + 2)
		}
	}))
}

package deploy_test

import (
	"maps"
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// S18: each API that was let go is an orphan of its own, and the next deploy does not ask to reclaim it.
func TestADeployLeavesAloneTheAPIsThatWereLetGo(t *testing.T) {
	for copies := range 2 {
		w := newWorld(t)
		text := stack(api)
		w.killed(text, sending("Api"))
		for range copies {
			must(t, w.sim.Do(awssim.Action{Op: "CreateApi", Tags: w.sim.State().Apis[0].Tags,
				Params: map[string]any{"name": "copy", "protocolType": "HTTP"}}))
		}
		w.elapse()
		letGo := slices.Sorted(slices.Values(w.liveAPIs()))
		wantDone(t, w.decideAs("Api", action.Abandon, ""))

		it := w.plan(w.graph(text)).Item("Api", 0)
		if it.Action != action.Create || !it.Why.Has(words.DuplicateOfLetGo) {
			t.Fatalf("with %d copies, the plan has %s: %s", copies, it.Action, it.Detail)
		}
		if row := it.Why.Row(); row != "you let the old one go" {
			t.Errorf("the row says %q", row)
		}
		wantDone(t, w.deploy(text))
		w.wantNoop(text)
		var orphans []string
		for _, tombstone := range w.state().Tombstones() {
			orphans = append(orphans, w.sight(tombstone).Physical)
		}
		slices.Sort(orphans)
		if !slices.Equal(orphans, letGo) {
			t.Errorf("the orphans are %q, want %q", orphans, letGo)
		}
	}
}

// S18
func TestACandidateThatWasNotChosenBecomesAnOrphan(t *testing.T) {
	for name, changed := range map[string]map[string]string{
		"both have the nonce of the create": nil,
		"both are of another attempt":       {resource.TagNonce: "other"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.killed(stack(api), sending("Api"))
			original := w.sim.State().Apis[0]
			w.stranger("DeleteApi", map[string]any{"apiId": original.ID})
			tags := maps.Clone(original.Tags)
			maps.Copy(tags, changed)
			for range 2 {
				must(t, w.sim.Do(awssim.Action{Op: "CreateApi", Tags: tags,
					Params: map[string]any{"name": "copy", "protocolType": "HTTP"}}))
			}
			w.elapse()
			candidates := w.liveAPIs()

			wantDone(t, w.decideAs("Api", action.Reclaim, candidates[0]))
			orphans := w.state().Tombstones()
			if len(orphans) != 1 || w.sight(orphans[0]).Physical != candidates[1] {
				t.Errorf("the orphans are %v, want only %s", orphans, candidates[1])
			}
		})
	}
}

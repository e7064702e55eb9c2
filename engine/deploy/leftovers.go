package deploy

import (
	"cmp"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A deploy whose creates and updates are all done has made its release, whatever becomes of its clean-up (S60). Nothing rolls it back.

// isLive reports whether the run is a deploy whose changes have all succeeded. A delete that makes way is a part of its create.
func (d *deployment) isLive() bool {
	unfinished := func(it *plan.Item) bool { return !it.Removal && !succeeded(d.results[it.ID]) }
	return d.req.Plan.Verb == plan.VerbDeploy && d.halt.draining() == "" && !d.part.Any(unfinished)
}

func (d *deployment) removalsAwaitingImport() []record.Ref {
	return lists.Map(lists.Where(d.part.Items, (*plan.Item).AwaitsImport), (*plan.Item).Ref)
}

// leftToDelete names what the clean-up of a live release could not remove. It is nil if a person has still to approve or mend a
// part of the plan, or has stopped the run.
func (s *activeRun) leftToDelete(items []ItemResult) (names []string) {
	if !s.live || s.halt.draining() != "" {
		return nil
	}
	for _, it := range items {
		switch {
		case it.Replicated:
		case it.Result == event.Failed, it.Result == event.Skipped, slices.Contains(s.awaitImport, record.Ref{ID: it.ID, Gen: it.Gen}):
			names = append(names, cmp.Or(it.Name, it.ID))
		case !succeeded(it.Result):
			return nil
		}
	}
	return slices.Compact(names)
}

// mayLeaveRevision reports whether a run is complete without the task's delete: the object is a superseded revision that is in nobody's way.
func (t *task) mayLeaveRevision(s *decide.Subject) bool { return s.Superseded() && !t.makesWay }

// leaveRevision ends the delete of a revision that AWS keeps for its replicas. Every release meets that refusal, so it is no failure.
// The record stays, and the next plan has the delete again.
func (t *task) leaveRevision() ending {
	t.replicated = true
	t.warn(words.ReplicasRemain.With())
	return ends(event.Skipped, words.ReplicasRemain.With())
}

// leftToReplicas counts the deletes that leaveRevision has ended.
func leftToReplicas(items []ItemResult) int {
	return len(lists.Filter(items, func(it ItemResult) bool { return it.Replicated }))
}

// servedRoute returns the plan's warning that a stage keeps serving the route which an item deletes, or "". The result repeats it.
func servedRoute(it *plan.Item) string {
	return words.Messages(lists.Filter(it.Why, func(m words.Message) bool { return m.Code == words.RouteStaysServed })).String()
}

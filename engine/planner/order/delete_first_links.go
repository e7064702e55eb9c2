package order

import (
	"maps"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// This file extends delete_first.go to "links": resources that connect two others, such as a VPCGatewayAttachment. EC2
// does not detach an internet gateway while a NAT gateway has a public address in the VPC, even if the template
// declares no dependency between them. The link "carries" that NAT gateway. If the plan replaces the NAT gateway, it is
// deleted before the detach, and created again afterwards. If the NAT gateway stays, the link's change is blocked.

// addLinkDependents schedules the deletes of the objects that prevent a link from being detached.
func (w *prerequisites) addLinkDependents(link *decide.Subject) {
	carried := w.State.CarriedBy(w.Env.Cloud, link.Record, w.objectOf)
	for _, ref := range carried {
		if it := w.remover(ref); it.Action == action.Replace {
			w.postpone(it)
		}
	}
	for _, ref := range carried {
		movesAway := !w.waitsForSuccessor(ref.ID)
		if w.deletedBefore(w.remover(ref), true, movesAway) {
			w.addDelete(ref)
		} else {
			w.addBlocker(ref.ID)
		}
	}
}

// objectOf returns a record's object as the plan read it, or nil if there is none. For an unchanged resource, it uses
// the recorded values.
func (w *deleteFirstPlanner) objectOf(r *record.Record) *resource.Observation {
	it := w.remover(r.Ref())
	if it == nil || r.Refused() || it.FoundGone(r) {
		return nil
	}
	if s := w.Subjects[it.Ref()]; s != nil && s.Look.Err == nil {
		return s.Look.Obs
	}
	return state.RecordedObject(r)
}

// postpone schedules a replacement after the successor, because the new object needs the new link. It does nothing if
// the two are already ordered.
func (w *prerequisites) postpone(it *plan.Item) {
	waiters := map[string]bool{}
	w.markWaiters(it.ID, waiters)
	if w.waitsForSuccessor(it.ID) || waiters[w.successor.ID] {
		return
	}
	maps.Copy(w.downstream, waiters)
	w.later = append(w.later, it)
}

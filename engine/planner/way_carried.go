package planner

import (
	"maps"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// addCarried handles the objects that keep a link from being taken apart, as a NAT gateway does with its VPC's internet gateway.
// The template need not tie them to the link at all.
func (w *way) addCarried(link *decide.Subject) {
	carried := w.state.CarriedBy(w.env.Cloud, link.Record, w.objectOf)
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
			w.stays(ref.ID)
		}
	}
}

// objectOf returns what is known of a record's object, or nil if there is none. The record speaks for an object that does not change.
func (w *ways) objectOf(r *record.Record) *resource.Observation {
	it := w.remover(r.Ref())
	if it == nil || r.Refused() || it.FoundGone(r) {
		return nil
	}
	if s := w.subjects[it.Ref()]; s != nil && s.Look.Err == nil {
		return s.Look.Obs
	}
	return state.RecordedObject(r)
}

// postpone lets a replacement wait for the successor, since its new object needs the new link as the old one needed the old.
// An order that the template asks for stays.
func (w *way) postpone(it *plan.Item) {
	waiters := map[string]bool{}
	w.markWaiters(it.ID, waiters)
	if w.waitsForSuccessor(it.ID) || waiters[w.successor.ID] {
		return
	}
	maps.Copy(w.downstream, waiters)
	w.later = append(w.later, it)
}

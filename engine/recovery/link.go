package recovery

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// A link, such as a route or a gateway's attachment, cannot have tags. The objects that it connects can, and they stand in for it.

// findEnds finds out whether records prove every object that a create connects to be ours. They may be in any stack of the store.
func findEnds(v record.View, e *Evidence) error {
	e.OwnEnds = false
	if e.Schema == nil || len(e.Schema.Ends) == 0 || e.Record.Intent == nil {
		return nil
	}
	var unproven []value.Value
	for _, param := range e.Schema.Ends {
		if end := e.Record.Intent.Params[param]; !end.IsNil() {
			unproven = append(unproven, end)
		}
	}
	stacks, err := v.Stacks()
	if err != nil {
		return err
	}
	for _, stack := range stacks {
		if stack.Scope != e.Record.Stack.Scope {
			continue
		}
		records, _, err := v.Records(stack)
		if err != nil {
			return err
		}
		for i := range records {
			if r := &records[i]; provesOwnership(r) {
				unproven = slices.DeleteFunc(unproven, value.Of(r.Physical).Equal)
			}
		}
	}
	e.OwnEnds = len(unproven) == 0
	return nil
}

// provesOwnership reports whether a record has its object by a one-time tag or a unique ID.
func provesOwnership(r *record.Record) bool {
	identified := r.Nonce != "" || r.Identity.UniqueID != ""
	return identified && !r.Uncertain() && r.Origin != record.Presumed
}

// isOwnLink reports whether an object is the link that our unanswered create asked for, between objects of ours, and was not there before.
// Its place takes only one link, so unlike a presumed object it need not wait for a second one to show.
func (q *inquiry) isOwnLink(o *object) bool {
	uncontested := o.claim == nil && len(o.rivals) == 0
	isNew := q.absentBefore() && !q.atPreflight(o)
	askedFor := o.equal && q.maybeSent()
	return q.OwnEnds && uncontested && isNew && askedFor
}

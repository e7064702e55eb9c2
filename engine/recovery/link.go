package recovery

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// A link, such as a route or a gateway's attachment, cannot have tags. The objects that it connects can, and they stand in for it.

// findEnds sets e.OwnEnds if records prove that every object which a create connects is ours. The records may be in any
// stack of the same scope.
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

// provesOwnership reports whether a record identifies its object by a one-time tag or a unique ID, and is neither
// uncertain nor presumed.
func provesOwnership(r *record.Record) bool {
	identified := r.Nonce != "" || r.Identity.UniqueID != ""
	return identified && !r.Uncertain() && r.Origin != record.Presumed
}

// isOwnLink reports whether an object is the link that our unanswered create requested, connects objects of ours, and
// did not exist before. Only one link can exist in that place, so unlike for a presumed object there is no need to wait
// for a second one to appear.
func (q *inquiry) isOwnLink(o *object) bool {
	uncontested := o.claim == nil && len(o.rivals) == 0
	isNew := q.absentBefore() && !q.atPreflight(o)
	askedFor := o.equal && q.maybeSent()
	return q.OwnEnds && uncontested && isNew && askedFor
}

package recovery

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
)

// Resolutions lists what can be done about an orphan. seen is nil before a check.
// Only the delete of a record is offered without a check, because its plan reads the object itself.
func (o *Orphan) Resolutions(seen *OrphanCheck) []action.Kind {
	if o.Tombstone != nil {
		return o.afterTombstone(seen)
	}
	var out []action.Kind
	for _, to := range []action.Kind{action.Reclaim, action.Abandon} {
		if _, ok := o.Option(to, seen); ok {
			out = append(out, to)
		}
	}
	return append(out, action.Delete)
}

func (o *Orphan) afterTombstone(seen *OrphanCheck) []action.Kind {
	switch {
	case seen == nil:
		return nil
	case o.canSendDelete():
		return []action.Kind{action.Delete}
	case seen.State == verdict.OrphanFound && o.StackLeft:
		return []action.Kind{action.Delete}
	case seen.State == verdict.OrphanFound:
		return []action.Kind{action.Reclaim, action.Delete}
	case seen.State == verdict.OrphanAbsent, seen.State == verdict.OrphanClaimed, seen.State == verdict.OrphanAnother:
		return []action.Kind{action.Forget}
	}
	return nil
}

// IsOldDefaultID reports whether the orphan is a custom resource's replaced ID that was only a log stream's name.
func (o *Orphan) IsOldDefaultID() bool {
	return o.Tombstone != nil && o.Tombstone.Why == record.WhyOldDefaultID
}

// canSendDelete reports whether the orphan is an old default ID whose Delete can still be sent. That needs the old
// properties and the resource's current record.
func (o *Orphan) canSendDelete() bool {
	return o.IsOldDefaultID() && len(o.Tombstone.Params) > 0 && o.Superseded
}

// Option returns the finding's option to reclaim or abandon an unfinished create. A delete always goes through a plan.
func (o *Orphan) Option(to action.Kind, seen *OrphanCheck) (Option, bool) {
	byDecision := to == action.Reclaim || to == action.Abandon
	judged := seen != nil && seen.Finding != nil
	if !byDecision || o.Kind != OrphanUnfinished || !judged {
		return Option{}, false
	}
	return seen.Finding.only(to)
}

// Decision turns a resolution into a decision that is bound to the check's revision and input hash (S17). The caller
// fills in Who and At.
func (o *Orphan) Decision(to action.Kind, seen *OrphanCheck) (record.Decision, bool) {
	opt, ok := o.Option(to, seen)
	if !ok {
		return record.Decision{}, false
	}
	f := seen.Finding
	return record.Decision{Stack: f.Stack, ID: f.ID, Gen: f.Gen, Rev: f.Rev, InputHash: f.InputHash, Verdict: f.Verdict, Choice: opt.Choice,
		Physical: opt.Physical, Entered: f.Entered, Looks: f.Looks}, true
}

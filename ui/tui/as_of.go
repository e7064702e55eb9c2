package tui

import (
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/plan"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A rollback recreates only revisions. If it is blocked because another resource is gone, a key plans "deploy --as-of" instead.
const (
	asOfKey    = "E"
	asOfWord   = "deploy earlier"
	asOfEffect = "plans a deploy of the earlier templates, which recreates deleted resources without their data"
)

// rollbackNeedingAsOf returns the blocked plan of the only stack that a rollback has not restored, or nil.
func rollbackNeedingAsOf(review *describe.Review) *plan.Plan {
	if len(review.Deferred)+len(review.Failed) > 0 { // A stack without a plan may have work left too.
		return nil
	}
	return stackinfo.LeftForDeployAsOf(review.Unfinished())
}

// rollbackNeedingAsOf is for the result of a rollback. The series is nil for a run that the user only watches.
func (s *series) rollbackNeedingAsOf() *plan.Plan {
	if s == nil {
		return nil
	}
	return rollbackNeedingAsOf(s.review)
}

// openAsOf opens the plan of the deploy that gets further than a blocked rollback.
func (m *model) openAsOf(blocked *plan.Plan) {
	m.openNamed(blocked.Stack, stackinfo.DeployAsOf(blocked))
}

// asOfKeys has the key for that deploy if the screen shows a rollback that needs one.
func (s *planScreen) asOfKeys() widget.Keys {
	blocked := rollbackNeedingAsOf(s.whole)
	if blocked == nil {
		return nil
	}
	return widget.Keys{{Names: asOfKey, Word: asOfWord + "…", Help: "deploy the earlier templates", Effect: widget.Acts, Off: s.waiting(),
		Do: func() {
			s.close(s)
			s.openAsOf(blocked)
		}}}
}

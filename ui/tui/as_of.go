package tui

import (
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/support/command"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A rollback recreates only revisions. If it is blocked because another resource is gone, a key plans "deploy --as-of" instead.
const (
	asOfKey    = "E"
	asOfWord   = "deploy earlier"
	asOfEffect = "plans a deploy of the earlier templates, which recreates deleted resources without their data"
)

// deployAsOf returns the deploy that gets further than a blocked rollback, if there is one. There is none for stacks
// that are rolled back together, because --as-of deploys a single stack.
func deployAsOf(review *describe.Review) (inv command.Invocation, isNeeded bool) {
	if len(review.Stacks) != 1 || !stackinfo.NeedsDeployAsOf(review.Stacks[0].Plan) {
		return command.Invocation{}, false
	}
	return stackinfo.DeployAsOf(review.Stacks[0].Plan), true
}

// deployAsOf is for the result of a rollback. The series is nil for a run that the user only watches.
func (s *series) deployAsOf() (inv command.Invocation, isNeeded bool) {
	if s == nil {
		return command.Invocation{}, false
	}
	return deployAsOf(s.review)
}

// asOfKeys has the key for that deploy if the screen shows a rollback that needs one.
func (s *planScreen) asOfKeys() widget.Keys {
	inv, isNeeded := deployAsOf(s.whole)
	if !isNeeded {
		return nil
	}
	return widget.Keys{{Names: asOfKey, Word: asOfWord + "…", Help: "deploy the earlier templates", Effect: widget.Acts, Off: s.waiting(),
		Do: func() {
			s.close(s)
			s.openNamed(s.focused().stack, inv)
		}}}
}

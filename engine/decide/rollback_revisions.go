package decide

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// A release has published Version2 of a function, and deleted Version1. To point the alias back, a rollback must
// publish the earlier code again. An automatic rollback does so only if the undone runs deleted Version1.
//
// A revision, such as a Lambda version, gathers no data, so a new one cannot be mistaken for a resource that has lost
// its content (S24). It does copy the function as it is now, so drift would be published too, such as a Timeout that
// was set by hand. The rollback overwrites that drift, which needs --allow-overwrite.

// SetRequested marks a rollback as requested by the user, so that it may create any revision and force deployments.
// Call it before the first decision.
func (sh *Shared) SetRequested() { sh.requested = true }

// mayRecreateRevision reports whether a rollback may create a revision of the subject's type. A run does so only if its plan
// says so.
func (s *Subject) mayRecreateRevision() bool {
	if !s.shared.isRollback() || !s.Provider.Schema().Revision {
		return false
	}
	if s.run != nil {
		return s.run.Publishes
	}
	//seed:recreate
	return s.shared.requested || s.shared.deleted[s.ID]
}

// recreatesRevision reports whether an item of a rollback may run although it creates an object.
func (s *Subject) recreatesRevision(it *plan.Item) bool {
	if !s.mayRecreateRevision() {
		return false
	}
	switch it.Action {
	case action.Create:
		fate := s.fate().Kind
		return fate != state.Moved && fate != state.HandedOver
	case action.Replace: // The replaced object may be deleted only if the undone runs have created it; see markPublishing.
		return it.ReturnsTo == 0 && s.oldProvider == nil && (it.Marks.Publishes || s.shared.MadeByUndone(s.Record))
	}
	return false
}

// isPublished reports whether a publication that the rollback creates will copy the value at a path of the subject.
func (s *Subject) isPublished(path value.Path) bool {
	copies, isCopied := s.shared.published[s.ID]
	return isCopied && copies.Includes(path)
}

// LeftDrift returns the drifted paths that a rollback leaves as they are.
func (s *Subject) LeftDrift() []value.Path {
	return lists.Map(s.leftDrift, func(m resource.Managed) value.Path { return m.Path })
}

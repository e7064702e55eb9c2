package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// DoubtfulRemovals returns a warning for each removed param that the service may keep without any read showing it, such
// as a cache's AuthToken.
func DoubtfulRemovals(schema *resource.Schema, fields []diff.Field) (warnings words.Messages) {
	for _, f := range fields {
		if f.Verdict == diff.Removed && slices.Contains(schema.MayStay, string(f.Path)) {
			warnings = append(warnings, words.RemovalMayBeIgnored.With(f.Path))
		}
	}
	return warnings
}

// blockIfStillReplica blocks an update that drops the source of a read replica, and reports whether it did. The service
// would accept that update, and the application's writes would still fail.
func (s *Subject) blockIfStillReplica(it *plan.Item, obs *resource.Observation) bool {
	replica := s.Provider.Schema().Replica
	dropsSource := func(f diff.Field) bool {
		isEmpty := f.Desired.IsNil() || value.Equal(f.Desired, value.Of(""))
		return f.Path == replica.Source && f.Changes() && isEmpty
	}
	if replica == nil || !slices.ContainsFunc(it.Fields, dropsSource) || !replica.IsReplicating(obs) {
		return false
	}
	promote := append(replica.PromoteCommand(obs.Key), "--region", s.Stack.Scope.Region)
	it.Block(verdict.Unsupported, words.StillReplica.With(replica.Source, command.Shell(promote...)))
	return true
}

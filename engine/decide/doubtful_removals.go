package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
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

// blockIfLimitStays blocks an update that drops a limit on traffic which the service would keep, and reports whether it did.
// For example, a release removes an HTTP API's throttle before a launch. The deploy would succeed, callers would still be
// refused, and no later plan would show the throttle.
//
// Nobody can set a value in the template of a rollback, and the earlier code must return. So a rollback sends the removal,
// and reports that the value stays.
func (s *Subject) blockIfLimitStays(it *plan.Item, obs *resource.Observation) bool {
	if s.Record == nil || !s.deploysNewTemplate() {
		return false
	}
	var why words.Messages
	for _, limit := range s.Provider.Schema().KeptLimits {
		isSent := func(f diff.Field) bool { return f.Changes() && f.Path.Top() == limit.Path().Top() }
		if slices.ContainsFunc(it.Fields, isSent) && limit.IsDropped(s.Desired, state.SentParams(s.Record), obs.Params) {
			why = append(why, words.LimitStays.With(limit.Path(), limit.Default))
		}
	}
	if len(why) == 0 {
		return false
	}
	it.Block(verdict.Unsupported, why...)
	return true
}

package decide

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file checks one resource for "reclaim drift". It compares AWS with the record of the last deploy, and needs no
// template. For example, a log group that was deployed with a retention of 7 days, and now has 1, differs. Values that
// a rollout of ours is changing are hidden from the read first.

// Drift reads a record's object, and sets the item's state from that read.
func (sh *Shared) Drift(ctx context.Context, r *record.Record, p resource.Provider, it *plan.DriftItem) {
	s := sh.NewInput(Request{ID: r.ID, Gen: r.Gen, Provider: p}).subject
	s.Now = sh.env.Now()
	s.Look = At(resource.Expecting(ctx, r.Output), sh.env.Cloud, p, s.Stack.Scope, state.RecordedKey(r))
	s.splitListsHashedWhole()
	s.Desired = s.Record.Params
	s.hideOwnWork()
	s.hideRemarks()
	s.findOthersSetting(ctx)
	s.managed = s.findManaged()
	it.ReadAt = s.Look.At
	it.Rev = r.Rev
	s.judgeDrift(it)
}

func (s *Subject) judgeDrift(it *plan.DriftItem) {
	switch obs := s.Look.Obs; {
	case s.Look.Err != nil:
		it.Set(verdict.OfError(s.Look.Err), words.DriftUnread.With(s.Look.Err))
	case obs == nil && s.inWindow():
		it.Set(verdict.NotVisible, words.DriftEarly.With(words.Clock(s.visibleFrom())))
	case obs == nil:
		it.Set(verdict.DriftGone, words.DriftGone.With())
	case s.tagsLag(obs):
		it.Set(verdict.NotVisible, words.TagsNotVisible.With())
	case s.isStranger(obs):
		it.Set(verdict.DriftAnother, s.whyStranger(obs))
	case s.isBeingDeletedOutside():
		it.Set(verdict.DriftDiffers, words.DeletingOutside.With())
	default:
		s.compareWithRecord(it, obs)
		if obs.Failed {
			it.Set(verdict.DriftDiffers, words.DriftBroken.With(obs.NotReady))
		}
	}
}

// compareWithRecord compares a read, field by field, with the params of the last acknowledged write, and sets the drift
// item's state.
func (s *Subject) compareWithRecord(it *plan.DriftItem, obs *resource.Observation) {
	r := s.Record
	obs = new(*obs)
	obs.Params = diff.ConcealPending(s.Provider.Schema(), obs.Params, r.Params, r.Pending)
	res := diff.Compare(diff.Input{
		Schema: s.Provider.Schema(), Desired: r.Params, Recorded: r.Params, Observed: obs, Sealer: s.Sealer,
		Deployed: hasAllParams(r), Echo: r.Echo, Output: r.Output, Filled: r.Filled, Accepted: r.Accepted, Recent: s.inWindow(), Managed: s.managed,
		Conceal: s.concealCopies,
	})
	for _, f := range res.Fields {
		if f.Verdict == diff.Match {
			it.Matches++
		} else {
			it.Fields = append(it.Fields, f)
		}
	}
	n := count(it.Fields, diff.Differs)
	switch {
	case res.Invalid:
		it.Set(verdict.InvalidRead, words.DriftImpossible.With())
	case n > 0:
		it.Set(verdict.DriftDiffers, words.DriftChanged.With(words.Plural(n, "property", "properties")))
		s.noteNewEnd(it, obs)
	case r.PendingRollout != nil: // The read hides what the work has changed, such as a weight on a version that has failed.
		it.Set(verdict.DriftOwesWork, words.DriftOwesWork.With(NameOfWork(r.PendingRollout.Kind)))
	case r.Failure() != "":
		it.State = verdict.DriftOwesWork
	case len(plan.Outside(it.Fields)) > 0:
		it.State = verdict.DriftOutside
	default:
		it.State = verdict.DriftNone
	}
	if r.Failure() != "" {
		it.Also(WhyFailed(r))
	}
	if len(res.Late) > 0 {
		it.Late = true
		it.Also(words.DriftLate.With(strings.Join(res.Late, ", "), words.Clock(s.visibleFrom())))
	}
	if r.Pending != nil && (res.Invalid || n > 0) {
		it.Also(words.DriftHalfUpdated.With())
	}
	if r.PendingRollout != nil && n > 0 {
		it.Also(words.DriftOwesWork.With(NameOfWork(r.PendingRollout.Kind)))
	}
	if b := count(it.Fields, diff.Blocked); b > 0 {
		it.Also(words.SettingsBlocked.With(words.Plural(b, "property", "properties")))
	}
}

// noteNewEnd reports the new target of a link, which is a resource that connects two others (its ends). For example,
// somebody points a route from its NAT gateway to an internet gateway. The comparison shows only that NatGatewayId is
// gone, because the template never set GatewayId.
func (s *Subject) noteNewEnd(it *plan.DriftItem, obs *resource.Observation) {
	ends := s.Provider.Schema().Ends
	lostEnd := slices.ContainsFunc(it.Fields, func(f diff.Field) bool {
		return f.Verdict == diff.Differs && f.Observed.IsNil() && slices.Contains(ends, f.Path.Top())
	})
	i := slices.IndexFunc(ends, func(end string) bool { return s.Record.Params[end].IsNil() && obs.Params.Text(end) != "" })
	if lostEnd && i >= 0 && !value.OfMap(s.Record.Params).HasSecret() {
		it.Also(words.DriftLeadsTo.With(obs.Params.Text(ends[i])))
	}
}

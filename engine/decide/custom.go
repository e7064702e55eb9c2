package decide

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file plans custom resources. Nothing can read what a handler has done, so the record takes the place of a read.
// observeCustom works out the next request, and decideCustom or removeCustom turns it into a plan item. For a resource
// with the property Size:
//
//	record                     template  next request
//	none                       14        Create
//	14                         14        none
//	14                         15        Update from 14 to 15
//	14, after a failure at 15  14        Update from 15 to 14
//	15                         none      Delete
//
// A request is open from when it is recorded until its response is. "Reclaim is the handler" for those of the CDK's
// custom resources whose work Reclaim does itself, such as Custom::LogRetention.

// Custom is what a Subject knows of a custom resource in place of a read.
type Custom struct {
	Secrets *Secrets
	Next    resource.CustomRequest // the next request to the handler; it has no Type if none is needed
	Loss    string                 // the data that this request may destroy
}

// IsCustom reports whether the resource is a custom resource, in the template or in its record.
func (s *Subject) IsCustom() bool {
	recordedAsCustom := s.Record != nil && resource.IsCustom(s.Record.Type)
	return resource.IsCustom(s.Provider.Schema().Type) || recordedAsCustom
}

// observeCustom observes a custom resource. If a request is open, it gathers evidence and sets the finding. Otherwise
// it builds the observation from the record, because a handler's work cannot be read back.
func (s *Subject) observeCustom(ctx context.Context) error {
	h, ok := s.Provider.(resource.Handler)
	if !ok {
		return nil // The type has changed, which decideCustom refuses.
	}
	r := s.Record
	s.Custom = &Custom{Secrets: NewSecrets(h, s.Sealer)}
	s.Look.Err = s.prepareRequest(ctx, h)
	if r.OpenRequest() != nil {
		g := recovery.Gatherer{Store: s.shared.env.Store, Cloud: s.shared.env.Cloud, Sealer: s.Sealer, Now: s.shared.env.Now}
		e, err := g.Enter(ctx, *r, s.runState().TypedID)
		if err != nil {
			return err
		}
		s.Finding = new(recovery.Judge(e))
	} else if r != nil && s.Look.Err == nil {
		s.Look.Obs = &resource.Observation{Key: r.Key, Output: s.Custom.Secrets.Unseal(r.Output), Ready: true}
	}
	return nil
}

// prepareRequest loads the record's secrets, and works out the next request and the data that it may destroy.
func (s *Subject) prepareRequest(ctx context.Context, h resource.Handler) error {
	c := s.Custom
	if err := c.Secrets.Load(ctx, s.Record); err != nil {
		return err
	}
	c.Next = s.nextRequest()
	if c.Next.Type == "" {
		return nil
	}
	var err error
	c.Loss, err = h.Loss(ctx, c.Next)
	return err
}

// applied returns the properties of the open request, or else the recorded properties, with their secrets unsealed.
func (s *Subject) applied() value.Map {
	if q := s.Record.OpenRequest(); q != nil {
		return s.Custom.Secrets.Unseal(q.Properties)
	}
	return s.Custom.Secrets.Unseal(s.Record.Params)
}

// nextRequest returns the next request for the handler, or a zero request if none is needed. It never returns an Update
// with equal old and new properties, because a needless Update can empty a live bucket (S48).
func (s *Subject) nextRequest() resource.CustomRequest {
	r := s.Record
	if r == nil {
		return resource.CustomRequest{Type: resource.CreateRequest, Properties: s.Desired}
	}
	old := s.applied()
	if !s.Wanted || r.Incomplete != "" {
		return resource.CustomRequest{Type: resource.DeleteRequest, Physical: r.Physical, Properties: old}
	}
	if sameProperties(old, s.Desired) && r.Pending != nil && r.OpenRequest() == nil {
		old = s.Custom.Secrets.Unseal(r.Pending) // Revert a failed Update, which the handler may have partly applied.
	}
	if sameProperties(old, s.Desired) {
		return resource.CustomRequest{}
	}
	return resource.CustomRequest{Type: resource.UpdateRequest, Physical: r.Physical, Properties: s.Desired, Old: old}
}

func sameProperties(a, b value.Map) bool {
	return value.Equal(value.OfMap(a.Without(resource.ServiceTimeout)), value.OfMap(b.Without(resource.ServiceTimeout)))
}

// decideCustom chooses the action for a custom resource that is in the template.
func (s *Subject) decideCustom(it *plan.Item) {
	it.Key = nil // Handlers choose their IDs, and two resources may share one.
	r := s.Record
	takesOver := r == nil && s.adopt != nil
	switch {
	case r != nil && r.Type != it.Type:
		it.Block(verdict.Unsupported, words.CustomFixed.With("Type"))
	case s.Look.Err != nil:
		it.Block(verdict.ReadFailed, words.CustomCannotPlan.With(s.Look.Err))
	case takesOver && *s.adopt != "" && s.lostTombstone() != nil:
		// Nothing can check the ID, so a take-over is allowed only where a record was lost.
		it.Physical = *s.adopt
		it.Act(action.Adopt, plan.ApprovalAdopt, words.LostReclaimed.With())
	case takesOver && s.lostTombstone() == nil:
		it.Block(verdict.Unsupported, words.CustomUnreadable.With())
	case s.Finding != nil:
		s.finishRequest(it)
	case r == nil:
		s.planRequest(it, action.Create, plan.ApprovalChange)
	case r.Incomplete != "":
		s.planRecreate(it)
	case s.Custom.Next.Type != "":
		s.planCustomUpdate(it)
	case s.justMoved():
		it.Act(action.Update, plan.ApprovalChange, s.whereFrom())
	case s.customRecordOutdated(it):
		it.Act(action.Update, plan.ApprovalChange, words.CustomRecordOnly.With())
	default:
		it.Action = action.Noop
		it.Explain(words.CustomSame.With())
	}
}

// customRecordOutdated reports whether the record must be written although the handler needs no request.
func (s *Subject) customRecordOutdated(it *plan.Item) bool {
	r := s.Record
	annotated := policiesOf(r) == s.Policies && slices.Equal(r.DependsOn, s.Refs)
	sameParams := value.Equal(value.OfMap(s.Sealer.SealMap(r.Params)), value.OfMap(it.Desired))
	return r.Status != record.Created || !annotated || !sameParams
}

// planRequest fills in an item that sends the next request.
func (s *Subject) planRequest(it *plan.Item, a action.Kind, needs ...plan.Approval) {
	next := s.Custom.Next
	it.Action = a
	it.Needs = needs
	it.Calls = []string{string(next.Type)}
	if resource.HandledByReclaim(next.Properties) {
		it.Explain(words.CustomNative.With())
	} else {
		it.Explain(words.CustomCalls.With(next.Type))
	}
	if s.Custom.Loss != "" {
		it.Lose(words.LosesData.With(s.Custom.Loss))
		it.Needs = append(it.Needs, plan.ApprovalDataLoss)
	}
}

// planRecreate plans a Delete and a new Create after a failed Create. The Delete needs approval, because the Create may
// have failed on something that already existed, which the handler would now delete. No approval is needed if the
// handler is known to ignore the Delete, or if Reclaim is the handler.
func (s *Subject) planRecreate(it *plan.Item) {
	if s.ignoresDelete() || resource.HandledByReclaim(s.Record.Params) {
		s.planRequest(it, action.Create, plan.ApprovalChange)
	} else {
		s.planRequest(it, action.Replace, plan.ApprovalReplace, plan.ApprovalDeleteFirst)
		it.Order = plan.DeleteFirst
		it.Old = s.Record.Physical
		it.OldFate = words.DeletedFirst.With(s.Record.Physical).String()
	}
	it.Gen = s.LastGen + 1
	it.Physical = ""
	it.Calls = append(it.Calls, string(resource.CreateRequest))
	it.Explain(words.CustomRecreate.With(s.Record.Incomplete))
}

// planCustomUpdate plans an Update request. Any change may replace the resource, because the handler may respond with a
// new physical ID.
func (s *Subject) planCustomUpdate(it *plan.Item) {
	next := s.Custom.Next
	it.Fields = s.changedProperties(next.Old)
	if token := s.Desired[resource.ServiceToken]; !token.HasUnknown() && !value.Equal(token, next.Old[resource.ServiceToken]) {
		it.Block(verdict.Unsupported, words.CustomFixed.With(resource.ServiceToken))
		return
	}
	s.planRequest(it, action.Update, plan.ApprovalChange)
	for _, f := range it.Fields {
		it.MaybeReplace = append(it.MaybeReplace, f.Path)
	}
	if resource.HandledByReclaim(next.Properties) {
		it.ExpectsNewID = slices.Contains(it.MaybeReplace, value.Path(s.Provider.(resource.Handler).IDProperty()))
	}
	if count(it.Fields, diff.Unknown) == len(it.Fields) {
		it.Explain(words.CustomIfChanged.With(plan.JoinPaths(it.MaybeReplace)))
	}
}

// changedProperties returns the properties that differ between old and the template. It compares exact values, as a
// handler would.
func (s *Subject) changedProperties(old value.Map) (out []diff.Field) {
	for _, name := range slices.Compact(slices.Sorted(slices.Values(append(old.Keys(), s.Desired.Keys()...)))) {
		have := old[name]
		want := s.Desired[name]
		if value.Equal(have, want) {
			continue
		}
		if have.HasSensitive() || want.HasSensitive() {
			have = s.Sealer.Seal(have.AsSensitive())
			want = s.Sealer.Seal(want.AsSensitive())
		}
		f := diff.Field{Path: value.Path("").Child(name), Verdict: diff.Differs, Desired: want, Observed: have, Recorded: have, By: diff.ByConfig}
		switch {
		case want.HasUnknown():
			f.Verdict = diff.Unknown
			f.Reason = strings.Join(want.Waits(), ", ")
		case !want.IsSet():
			f.Verdict = diff.Removed
		}
		out = append(out, f)
	}
	return out
}

// finishRequest plans the completion of an open request, and the Update that may be needed afterwards.
func (s *Subject) finishRequest(it *plan.Item) {
	f := s.Finding
	it.Finding = f
	if !f.Auto {
		it.Block(verdict.Uncertain, f.Why...)
		return
	}
	it.Needs = []plan.Approval{plan.ApprovalChange}
	if s.Custom.Next.Type == resource.UpdateRequest {
		s.planCustomUpdate(it)
		if it.Action == action.Blocked {
			return
		}
	}
	it.Explain(f.Why...)
	it.Action = action.Reclaim
	if f.Default == action.Wait {
		it.Action = action.Wait
	}
}

// removeCustom plans the Delete. An open request is finished first, so that the two never overlap (S47).
func (s *Subject) removeCustom(it *plan.Item, policy string) {
	it.Key = nil
	it.Finding = s.Finding
	switch {
	case s.Finding != nil && !s.Finding.Auto:
		it.Block(verdict.Uncertain, s.Finding.Why...)
	case state.Keeps(policy):
		it.Act(action.Retain, plan.ApprovalChange, words.CustomRecordOnly.With())
	case s.Finding == nil && s.replaced() && s.ignoresDelete():
		it.Act(action.Delete, plan.ApprovalChange, words.CustomOldIDDropped.With())
	case s.IsLeftoverDefaultID():
		it.Act(action.Retain, plan.ApprovalChange, words.CustomOldDefaultID.With())
	case policy == record.PolicySnapshot:
		it.Block(verdict.Unsupported, words.CustomNoSnapshot.With())
	case s.Look.Err != nil:
		it.Block(verdict.ReadFailed, words.CustomCannotPlan.With(s.Look.Err))
	default:
		s.planRequest(it, action.Delete, plan.ApprovalDelete)
	}
}

// ignoresDelete reports whether the handler is known to do nothing for the Delete of this generation. The generation's
// own properties decide, because the Delete would carry those (S48).
func (s *Subject) ignoresDelete() bool {
	return s.Provider.(resource.Handler).IgnoresDelete(s.Record.Physical, s.applied())
}

// HasDefaultID reports whether a custom resource's physical ID is the name of its handler's log stream. The ID's form
// decides where no response has said so, as after an import.
func (s *Subject) HasDefaultID() bool {
	return s.Record.Custom.DefaultID || s.Provider.(resource.Handler).IsDefaultID(s.Record.Physical)
}

// IsLeftoverDefaultID reports whether an earlier run replaced this generation of a custom resource without removing it,
// and its physical ID is only a log stream's name. A deploy lists such a generation as an orphan, and does not wait for
// the approval of its Delete (S48).
func (s *Subject) IsLeftoverDefaultID() bool {
	before := s.shared.atStart.Generation(s.Record.Ref())
	retiredEarlier := before != nil && before.Status == record.Retired
	resourceStays := s.shared.inTemplate(s.ID) && s.Undo == nil
	needsDelete := !state.Keeps(s.Record.UpdateReplacePolicy)
	isLeftover := retiredEarlier && resourceStays && needsDelete
	return isLeftover && s.HasDefaultID()
}

// customOutput returns a custom resource's current attributes. It returns nil if a request must be sent first, because
// the response replaces every attribute.
func (s *Subject) customOutput() value.Map {
	if s.Look.Obs == nil || s.Custom.Next.Type != "" {
		return nil
	}
	return s.Look.Obs.Output
}

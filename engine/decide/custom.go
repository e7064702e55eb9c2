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

// createFailed is the physical ID with which the CDK's handlers fail a Create. They answer a Delete of it without doing anything.
const createFailed = "AWSCDK::CustomResourceProviderFramework::CREATE_FAILED"

// Custom is what a Subject knows of a custom resource in place of a read.
type Custom struct {
	Secrets *Secrets
	Next    resource.CustomRequest // what the handler is asked next; without a Type, nothing
	Loss    string                 // what data that may destroy
}

func (s Subject) IsCustom() bool {
	return resource.IsCustom(s.Provider.Schema().Type) || s.Record != nil && resource.IsCustom(s.Record.Type)
}

// observeCustom takes the record for what is there, and judges an open request.
func (s *Subject) observeCustom(ctx context.Context) error {
	h, ok := s.Provider.(resource.Handler)
	if !ok {
		return nil // the type has changed, which decideCustom refuses
	}
	r, c := s.Record, &Custom{Secrets: NewSecrets(h, s.Sealer)}
	if s.Custom, s.Look.Err = c, c.Secrets.load(ctx, r); s.Look.Err == nil {
		if c.Next = s.nextRequest(); c.Next.Type != "" && c.Next.Physical != createFailed {
			c.Loss, s.Look.Err = h.Loss(ctx, c.Next)
		}
	}
	if r.OpenRequest() != nil {
		g := recovery.Gatherer{Store: s.shared.env.Store, Cloud: s.shared.env.Cloud, Sealer: s.Sealer, Now: s.shared.env.Now}
		e, err := g.Enter(ctx, *r, s.runState().TypedID)
		if err != nil {
			return err
		}
		s.Finding = new(recovery.Judge(e))
	} else if r != nil && s.Look.Err == nil {
		s.Look.Obs = &resource.Observation{Key: r.Key, Output: c.Secrets.Unseal(r.Output), Ready: true}
	}
	return nil
}

// applied are the properties that the handler has, or has once it answers.
func (s Subject) applied() value.Map {
	if q := s.Record.OpenRequest(); q != nil {
		return s.Custom.Secrets.Unseal(q.Properties)
	}
	return s.Custom.Secrets.Unseal(s.Record.Params)
}

// nextRequest never makes an Update whose old and new properties are the same (S48).
func (s Subject) nextRequest() resource.CustomRequest {
	r := s.Record
	if r == nil {
		return resource.CustomRequest{Type: resource.CreateRequest, Properties: s.Desired}
	}
	old := s.applied()
	if !s.Wanted || r.Incomplete != "" {
		return resource.CustomRequest{Type: resource.DeleteRequest, Physical: r.Physical, Properties: old}
	}
	if sameProperties(old, s.Desired) && r.Pending != nil && r.OpenRequest() == nil {
		old = s.Custom.Secrets.Unseal(r.Pending) // takes back a failed Update
	}
	if sameProperties(old, s.Desired) {
		return resource.CustomRequest{}
	}
	return resource.CustomRequest{Type: resource.UpdateRequest, Physical: r.Physical, Properties: s.Desired, Old: old}
}

func sameProperties(a, b value.Map) bool {
	return value.Equal(value.OfMap(a.Without(resource.ServiceTimeout)), value.OfMap(b.Without(resource.ServiceTimeout)))
}

// decideCustom decides about a custom resource that the template names.
func (s Subject) decideCustom(it *plan.Item) {
	it.Key = nil // handlers choose their IDs, and two resources may share one
	switch r := s.Record; {
	case r != nil && r.Type != it.Type:
		it.Block(verdict.Unsupported, words.CustomFixed.With("Type"))
	case s.Look.Err != nil:
		it.Block(verdict.ReadFailed, words.CustomCannotPlan.With(s.Look.Err))
	case r == nil && s.adopt != nil && *s.adopt != "" && s.lostNote() != nil: // nothing can check the ID, so only where a record was lost
		it.Physical = *s.adopt
		it.Act(action.Adopt, plan.GrantAdopt, words.LostTakenBack.With())
	case r == nil && s.adopt != nil && s.lostNote() == nil:
		it.Block(verdict.Unsupported, words.CustomUnreadable.With())
	case s.Finding != nil:
		s.finishRequest(it)
	case r == nil:
		s.planRequest(it, action.Create, plan.GrantChange)
	case r.Incomplete != "":
		s.planRecreate(it)
	case s.Custom.Next.Type != "":
		s.planCustomUpdate(it)
	case s.justMoved():
		it.Act(action.Update, plan.GrantChange, s.whereFrom())
	case r.Status != record.Created || Policies{r.DeletionPolicy, r.UpdateReplacePolicy} != s.Policies ||
		!slices.Equal(r.DependsOn, s.Refs) || !value.Equal(value.OfMap(s.Sealer.SealMap(r.Params)), value.OfMap(it.Desired)):
		it.Act(action.Update, plan.GrantChange, words.CustomRecordOnly.With())
	default:
		it.Action = action.Noop
		it.Explain(words.CustomSame.With())
	}
}

// planRequest fills in an item that sends the next request.
func (s Subject) planRequest(it *plan.Item, a action.Kind, needs ...plan.Grant) {
	next := s.Custom.Next
	it.Action, it.Needs, it.Calls = a, needs, []string{string(next.Type)}
	it.Explain(words.CustomCalls.With(next.Type))
	if resource.Native(next.Properties) {
		it.Explain(words.CustomNative.With())
	}
	if s.Custom.Loss != "" {
		it.Lose(words.LosesData.With(s.Custom.Loss))
		it.Needs = append(it.Needs, plan.GrantDataLoss)
	}
}

// planRecreate cleans up after a failed Create. The Delete needs approval: the Create may have failed at something that was there.
func (s Subject) planRecreate(it *plan.Item) {
	if s.Record.Physical == createFailed || resource.Native(s.Record.Params) {
		s.planRequest(it, action.Create, plan.GrantChange)
	} else {
		s.planRequest(it, action.Replace, plan.GrantReplace, plan.GrantDeleteFirst)
		it.Order, it.Old, it.OldFate = plan.DeleteFirst, s.Record.Physical, words.DeletedFirst.With(s.Record.Physical).String()
	}
	it.Gen, it.Physical, it.Calls = s.LastGen+1, "", append(it.Calls, string(resource.CreateRequest))
	it.Explain(words.CustomRecreate.With(s.Record.Incomplete))
}

func (s Subject) planCustomUpdate(it *plan.Item) {
	next := s.Custom.Next
	it.Fields = s.changedProperties(next.Old)
	if token := s.Desired[resource.ServiceToken]; !token.HasUnknown() && !value.Equal(token, next.Old[resource.ServiceToken]) {
		it.Block(verdict.Unsupported, words.CustomFixed.With(resource.ServiceToken))
		return
	}
	s.planRequest(it, action.Update, plan.GrantChange)
	for _, f := range it.Fields {
		it.MaybeReplace = append(it.MaybeReplace, f.Path)
	}
	if count(it.Fields, diff.Unknown) == len(it.Fields) {
		it.Explain(words.CustomIfChanged.With(plan.JoinPaths(it.MaybeReplace)))
	}
}

// changedProperties compares exact values, as a handler would.
func (s Subject) changedProperties(old value.Map) (out []diff.Field) {
	for _, name := range slices.Compact(slices.Sorted(slices.Values(append(old.Keys(), s.Desired.Keys()...)))) {
		have, want := old[name], s.Desired[name]
		if value.Equal(have, want) {
			continue
		}
		if have.HasSensitive() || want.HasSensitive() {
			have, want = s.Sealer.Seal(have.AsSensitive()), s.Sealer.Seal(want.AsSensitive())
		}
		f := diff.Field{Path: value.Path("").Child(name), Verdict: diff.Differs, Desired: want, Observed: have, Recorded: have, By: diff.ByConfig}
		switch {
		case want.HasUnknown():
			f.Verdict, f.Reason = diff.Unknown, strings.Join(want.Waits(), ", ")
		case !want.IsSet():
			f.Verdict = diff.Removed
		}
		out = append(out, f)
	}
	return out
}

// finishRequest plans the end of an open request, and the Update that may follow it.
func (s Subject) finishRequest(it *plan.Item) {
	f := s.Finding
	if it.Finding = f; !f.Auto {
		it.Block(verdict.Uncertain, f.Why...)
		return
	}
	if it.Needs = []plan.Grant{plan.GrantChange}; s.Custom.Next.Type == resource.UpdateRequest {
		if s.planCustomUpdate(it); it.Action == action.Blocked {
			return
		}
	}
	it.Explain(f.Why...)
	if it.Action = action.Reclaim; f.Default == action.Wait {
		it.Action = action.Wait
	}
}

// removeCustom plans the Delete. An open request is finished first, so that the two never overlap (S47).
func (s Subject) removeCustom(it *plan.Item, policy string) {
	it.Key, it.Finding = nil, s.Finding
	switch {
	case s.Finding != nil && !s.Finding.Auto:
		it.Block(verdict.Uncertain, s.Finding.Why...)
	case state.Keeps(policy):
		it.Act(action.Retain, plan.GrantChange, words.CustomRecordOnly.With())
	case policy == record.PolicySnapshot:
		it.Block(verdict.Unsupported, words.CustomNoSnapshot.With())
	case s.Look.Err != nil:
		it.Block(verdict.ReadFailed, words.CustomCannotPlan.With(s.Look.Err))
	default:
		s.planRequest(it, action.Delete, plan.GrantDelete)
	}
}

// customOutput is nil where a request comes first, since its answer replaces every attribute.
func (s Subject) customOutput() value.Map {
	if s.Look.Obs == nil || s.Custom.Next.Type != "" {
		return nil
	}
	return s.Look.Obs.Output
}

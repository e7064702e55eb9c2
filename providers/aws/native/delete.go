package native

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/snapshot"
	"reclaim/providers/aws/wire"
)

// Delete implements resource.Provider. It makes no call unless the data loss is approved (S25).
func (p *Provider) Delete(ctx context.Context, d resource.Delete) error {
	op := p.Type.Delete
	s := p.Type.Schema
	if s.Undeletable {
		return Rejected("delete", "it can only be deleted with its parent")
	}
	if s.DataBearing && !d.IsDataApproved() {
		return Rejected(op.Name, "it deletes "+s.Data+"; approve that with --allow-data-loss")
	}
	o, answer, err := p.confirmedRead(ctx, d)
	if err != nil {
		return err
	}
	if err := p.checkProtection(o); err != nil {
		return &resource.Error{Kind: resource.InUse, Op: op.Name, Executed: resource.No, Err: err}
	}
	if o.Deleting {
		return nil
	}
	if p.BeforeDelete != nil {
		if underWay, err := p.BeforeDelete(ctx, o, answer); underWay || err != nil {
			return err
		}
	}
	if d.ParentGoes && p.DeleteUsers != nil {
		if err := p.DeleteUsers(ctx, d.Key); err != nil {
			return err
		}
	}
	at, err := p.addressFor(ctx, op, d.Key, o)
	if err != nil {
		return err
	}
	final := snapshot.InDelete(s, d, o.Params)
	if final.Name != "" {
		op.Members = final.AddTo
	}
	_, _, err = p.call(ctx, op, at, true)
	if err == nil {
		final.Report(d)
	}
	if err != nil && p.InUse != nil {
		err = p.InUse(ctx, err, d.Key)
	}
	return p.busyIfChanging(ctx, err, d.Key)
}

// confirmedRead returns a read that shows the object to delete. It is the caller's read, without a response, if that
// proves the identity and the delete needs nothing else from a read.
func (p *Provider) confirmedRead(ctx context.Context, d resource.Delete) (*resource.Observation, value.Map, error) {
	needsResponse := p.BeforeDelete != nil || p.Type.Delete.By != ""
	if !needsResponse && session.IsConfirmed(d) {
		return d.JustRead, nil, nil
	}
	o, answer, err := p.Head(ctx, d.Key)
	if err != nil {
		return nil, nil, err
	}
	return o, answer, p.confirm(ctx, d, o, answer)
}

// checkProtection refuses to delete an object whose deletion protection is on.
func (t *Type) checkProtection(o *resource.Observation) error {
	protects := value.Value.IsTrue
	if t.Protects != nil {
		protects = t.Protects
	}
	if protects(o.Params[t.Protection]) {
		return resource.ProtectedError{Property: t.Protection, Err: words.DeleteProtected.With(t.Protection)}
	}
	return nil
}

// confirm checks that this is the object to delete: by identity, else by our nonce, else by its params (S20).
func (p *Provider) confirm(ctx context.Context, d resource.Delete, o *resource.Observation, answer value.Map) error {
	op := p.Type.Delete.Name
	hasNonce := d.Nonce != "" && p.Type.Schema.Taggable()
	if _, known := d.Expect.Same(o.Identity); !known && hasNonce {
		if err := p.leaveGaps(ctx, o, p.fetchTagsOrGap(ctx, earlyCalls{}, o)); err != nil {
			return err
		}
	}
	hasProof := hasNonce || !o.Identity.IsZero()
	if !hasProof {
		if err := p.complete(ctx, earlyCalls{}, o, d.Key, answer); err != nil {
			return err
		}
	}
	switch {
	case o.Partial && o.Deleting: // Nothing will be sent.
		return nil
	case o.Partial:
		return session.NotSent(resource.Busy, op, "AWS does not show yet whose it is ("+o.NotReady+"); nothing was deleted")
	case hasProof:
		return session.Confirm(op, d, o)
	}
	if !p.asRecorded(d.Recorded, o) {
		return changed(op)
	}
	return nil
}

// asRecorded reports whether the object has the params of its record.
// It compares exactly, because the engine has already converted the recorded params to the service's format.
func (t *Type) asRecorded(recorded value.Map, o *resource.Observation) bool {
	if t.Matches != nil {
		return t.Matches(recorded, o)
	}
	if len(recorded) == 0 {
		return false
	}
	differs := func(f resource.Field) bool {
		if !wire.Set(recorded[f.Name]) {
			return f.Required
		}
		unreadable := f.WriteOnly || o.Gaps[value.Path(f.Name)].Kind == resource.GapNotReturned
		return !unreadable && !wire.SameDocument(recorded[f.Name], o.Params[f.Name])
	}
	return !slices.ContainsFunc(t.Schema.Params, differs)
}

// changed is the error of a delete that found other settings than those on record.
func changed(operation string) error {
	return session.NotSent(resource.IdentityMismatch, operation, "the resource differs from its record; nothing was deleted")
}

// Unmake implements resource.Provider: it takes a final snapshot, or removes our members from shared lists. Those of others stay (S26).
func (p *Provider) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	if o == nil {
		return nil, nil
	}
	if err := p.checkProtection(o); err != nil {
		return nil, err
	}
	if p.Schema().Snapshots {
		return snapshot.Calls(p.Client.Session, p.Schema(), d, o)
	}
	shared := slices.Concat(p.Schema().Detaches, p.Outlives)
	if len(shared) == 0 {
		return nil, nil
	}
	// A sync towards empty lists removes exactly the recorded members. A list that could not be read is left alone.
	read := slices.DeleteFunc(shared, func(name string) bool { return !o.Params[name].IsSet() })
	recorded := d.Recorded
	for _, name := range p.Outlives {
		isLive := func(member value.Value) bool { return slices.ContainsFunc(o.Params[name].Items(), member.Equal) }
		recorded = recorded.With(name, value.ListOf(lists.Filter(recorded[name].Items(), isLive)...))
	}
	return p.Sync(resource.Change{Key: d.Key, Recorded: recorded, Observed: o, Write: read})
}

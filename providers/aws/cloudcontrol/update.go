package cloudcontrol

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// Sync implements resource.Provider. All changes of an object are one patch, unless its handler takes them only in stages, or some
// must go directly to the service.
func (p *provider) Sync(c resource.Change) ([]resource.Call, error) {
	if refuses := quirks[p.schema.Type].refuses; refuses != nil {
		if err := refuses(c); err != nil {
			return nil, err
		}
	}
	if c.ForceDeployment {
		c = withForcedDeployment(c)
	}
	direct, rest, err := p.splitDirect(c)
	if err != nil {
		return nil, err
	}
	patches, err := p.patchCalls(rest)
	if err != nil {
		return nil, err
	}
	return inSequence(patches, direct), nil
}

// patchCalls returns one UpdateResource call for each stage of a change.
func (p *provider) patchCalls(c resource.Change) (calls []resource.Call, _ error) {
	for _, s := range p.stages(c) {
		b := p.build(s.Change)
		if len(b.params) == 0 {
			continue
		}
		if err := wire.Whole("UpdateResource", wire.Pick(s.Desired, b.params)); err != nil {
			return nil, err
		}
		identifier, err := identifierOf(p.schema, c.Key)
		if err != nil {
			return nil, err
		}
		b.followsAnother = len(calls) > 0
		calls = append(calls, resource.Call{
			Name:     "UpdateResource",
			Detail:   strings.Join(b.params, ", ") + s.detail,
			Params:   b.touchedParams(),
			Excluded: b.excluded,
			Omitted:  b.omitted,
			Run:      func(ctx context.Context) error { return b.send(ctx, identifier) },
			Promised: p.promised(s.Change),
		})
	}
	return calls, nil
}

// touchedParams returns the params that the patch changes, and those from which it omits something.
func (b *patch) touchedParams() []string {
	params := slices.Clone(b.params)
	for _, path := range b.omitted {
		if !slices.Contains(params, path.Top()) {
			params = append(params, path.Top())
		}
	}
	return params
}

// stage is the part of a change that one patch carries.
type stage struct {
	resource.Change
	detail string // what tells it from the other stages
}

func (p *provider) stages(c resource.Change) []stage {
	if split := quirks[p.schema.Type].stages; split != nil {
		if stages := split(c); stages != nil {
			return stages
		}
	}
	return []stage{{Change: c}}
}

// send brings the patch up to date and sends it. If an emulator refuses its tests, it is sent again without them.
func (b *patch) send(ctx context.Context, identifier string) error {
	fresh, err := b.refreshed(ctx)
	if err != nil || len(fresh.steps) == 0 {
		return err
	}
	err = b.p.update(ctx, identifier, fresh.steps)
	if resource.Is(err, resource.Rejected) && strings.Contains(err.Error(), "Unsupported patch op: test") {
		untested := slices.DeleteFunc(slices.Clone(fresh.steps), func(s step) bool { return s.Op == "test" })
		err = b.p.update(ctx, identifier, untested)
	}
	return wire.Conceal(fresh.explain(err), b.c.Desired)
}

// refreshed merges shared lists again, from a read right before the write. No patch can test a list, and a retry may come minutes after
// the first read: what others added meanwhile must stay (S26). A patch that follows another is built anew from that read.
func (b *patch) refreshed(ctx context.Context) (*patch, error) {
	shared := slices.DeleteFunc(slices.Clone(b.params), func(name string) bool { return !b.p.schema.Param(name).Shared })
	if len(shared) == 0 && !b.followsAnother {
		return b, nil
	}
	now, err := b.p.Read(ctx, b.c.Key)
	if err != nil {
		return nil, err
	}
	c := b.c
	observed := *b.c.Observed
	for _, name := range shared {
		observed.Params = observed.Params.With(name, now.Params[name])
	}
	if b.followsAnother {
		observed = *now
	}
	c.Observed = &observed
	return b.p.build(c), nil
}

// update sends a patch. If no response comes, it is retried under the same token.
func (p *provider) update(ctx context.Context, identifier string, steps []step) error {
	document, err := encode(steps)
	if err != nil {
		return &resource.Error{Kind: resource.Rejected, Op: "UpdateResource", Executed: resource.No, Err: err}
	}
	in := value.Map{"Identifier": value.Of(identifier), "PatchDocument": value.Of(string(document))}
	s, err := p.submit(ctx, "UpdateResource", "", in)
	if err != nil {
		return p.awaitConflict(ctx, err)
	}
	return p.finish(ctx, "UpdateResource", s, p.schema.Deadlines.Settle)
}

// finish reports an accepted update or delete to the engine, and waits for its end.
func (p *provider) finish(ctx context.Context, operation string, s status, limit time.Duration) error {
	if request := s.event.Text("RequestToken"); request != "" {
		resource.RequestHooksOf(ctx).Accepted(request)
	}
	s, err := p.await(resource.AfterAccepted(ctx), operation, s, limit, func(s status) bool { return begun(ctx, s) })
	if err != nil || s.event.Text("OperationStatus") == "SUCCESS" {
		return err
	}
	if !s.over() {
		resource.RequestHooksOf(ctx).LeftRunning()
		return nil
	}
	if operation == "UpdateResource" {
		return p.updateFailed(s)
	}
	return p.failed(operation, s)
}

// awaitConflict waits for the conflicting request that an error names, so that the retry finds the object free.
func (p *provider) awaitConflict(ctx context.Context, refused error) error {
	request := conflictingRequest(refused, underWay)
	if request == "" {
		return refused
	}
	ctx = resource.AfterAccepted(ctx)
	if s, err := p.poll(ctx, request); err == nil {
		_, _ = p.await(ctx, "", s, p.schema.Deadlines.Settle, nil) // its outcome does not change our error
	}
	return refused
}

// tags writes the template's tags and, after a move or for a take-over, the ownership tags. Others' tags stay (S4, S26).
// So do the aws: tags, exactly as they were read, because Cloud Control rejects a patch that changes one.
func (b *patch) tags(f *resource.Field) {
	write := slices.Contains(b.c.Write, f.Name)
	// A change in the template is sent even if the type cannot update its tags: that is for the service to refuse.
	changesOwner := len(b.c.Own)+len(b.c.Disown) > 0
	marksOwner := changesOwner && b.p.facts.Tags.Updates
	if fixed(f) || (!write && !marksOwner) {
		return
	}
	recorded := b.c.Recorded[f.Name]
	desired := b.c.Desired[f.Name]
	observed := b.c.Observed.Params[f.Name]
	if !write {
		recorded = value.Value{}
		desired = value.Value{}
	}
	marks := resource.Tags{}
	for name, text := range b.c.Observed.Owner {
		staysAsItem := isReserved(name) && b.p.schema.Tags == resource.TagList
		if !staysAsItem && !slices.Contains(b.c.Disown, name) {
			marks[name] = text
		}
	}
	maps.Copy(marks, b.c.Own)
	all := merged(f, recorded, desired, observed)
	if !changesOwner && same(f, all, observed) {
		return
	}
	if b.p.schema.Tags == resource.TagList {
		all = value.ListOf(slices.Concat(b.c.Observed.ReservedTags, all.Items())...)
	}
	b.add(pointer("", f.Name), b.p.tags(all, marks))
}

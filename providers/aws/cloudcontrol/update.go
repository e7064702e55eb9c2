package cloudcontrol

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/impossible"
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
	if why := impossible.Edits(p.schema.Type, p.liveState(c), c.Desired, c.Write); len(why) > 0 {
		return nil, why[0]
	}
	if missed := missedByPatches(p.facts); missed != "" {
		return p.syncOnlyTags(c, missed)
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

// liveState returns what a read shows, in the terms of the template. A list that can only grow has just the items that
// the template names, because no patch touches the others.
func (p *provider) liveState(c resource.Change) value.Map {
	f := p.schema.Param(quirks[p.schema.Type].appendOnly)
	if f == nil {
		return c.Observed.Params
	}
	var items []value.Value
	for _, declared := range c.Desired[f.Name].Items() {
		if live := liveItem(f, declared, c.Observed.Params[f.Name]); wire.Set(live) {
			items = append(items, over(nameOf(f, declared), live))
		}
	}
	return c.Observed.Params.With(f.Name, value.ListOf(items...))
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
		document, err := documentOf(b.steps)
		if err != nil {
			return nil, err
		}
		sender := &patchSender{planned: b, identifier: identifier, corrections: b.corrections}
		calls = append(calls, resource.Call{
			Name:      "UpdateResource",
			Detail:    strings.Join(b.params, ", ") + s.detail,
			Params:    b.touchedParams(),
			Excluded:  b.excluded,
			Omitted:   b.omitted,
			WriteOnly: slices.Concat(b.repeated, b.unread),
			Run:       sender.send,
			Promised:  p.promised(s.Change),
			Size:      utf8.RuneCount(document),

			MayBeHalfApplied: sender.mayBeHalfApplied,
			Corrections:      sender.correctionsSoFar,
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

// maxDocument is Cloud Control's limit for a desired state and for a patch, in characters.
const maxDocument = 262_144

// documentOf encodes a patch. A test repeats the old value, so it can double the size of a long definition. If the patch
// is too large, its tests are left out, the longest first, until it fits.
func documentOf(steps []step) ([]byte, error) {
	testLength := func(s step) int {
		if s.Op != "test" {
			return -1
		}
		return len(fmt.Sprint(s.Value))
	}
	for {
		document, err := encode(steps)
		if err != nil || utf8.RuneCount(document) <= maxDocument {
			return document, err
		}
		longest := slices.MaxFunc(steps, func(a, b step) int { return testLength(a) - testLength(b) })
		if longest.Op != "test" {
			return document, nil
		}
		isLongest := func(s step) bool { return s.Op == "test" && s.Path == longest.Path }
		steps = slices.DeleteFunc(slices.Clone(steps), isLongest)
	}
}

// update sends a patch. If no response comes, it is retried under the same token.
func (p *provider) update(ctx context.Context, identifier string, steps []step) error {
	document, err := documentOf(steps)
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

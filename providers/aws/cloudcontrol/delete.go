package cloudcontrol

import (
	"context"
	"errors"
	"regexp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Delete implements resource.Provider.
func (p *provider) Delete(ctx context.Context, d resource.Delete) error {
	if p.schema.DataBearing && !d.Consent {
		return &resource.Error{Kind: resource.Rejected, Op: "DeleteResource", Executed: resource.No,
			Err: words.DataWithoutConsent.With(p.schema.Data)}
	}
	o, err := p.Read(ctx, d.Key)
	if err != nil {
		return err
	}
	if err := p.confirm(d, o); err != nil {
		return err
	}
	identifier, err := identifierOf(p.schema, d.Key)
	if err != nil {
		return err
	}
	if err := p.pace.change(ctx); err != nil {
		return err
	}
	s, err := p.submit(ctx, "DeleteResource", "", value.Map{"Identifier": value.Of(identifier)})
	if err != nil {
		return p.awaitConflict(ctx, err)
	}
	err = p.finish(ctx, "DeleteResource", s, p.schema.Deadlines.Delete)
	e, ok := errors.AsType[*resource.Error](err)
	if !ok || e.Code == "" || e.Kind == resource.NotFound {
		return err
	}
	if _, read := p.Read(resource.Taken(ctx), d.Key); session.Gone(read) { // some handlers report an object that is gone under another code
		return read
	}
	if inUse.MatchString(e.Err.Error()) {
		e.Kind, e.Executed = resource.Busy, resource.No
	}
	return err
}

// inUse matches the errors of a delete that works once another delete has finished.
var inUse = regexp.MustCompile(`(?i)DependencyViolation|\bin use\b|has (a )?dependen`)

// confirm checks that this is the object to delete. Without identity or tags, it must match its record (S20).
func (p *provider) confirm(d resource.Delete, o *resource.Observation) error {
	_, identified := d.Expect.Same(o.Identity)
	marked := d.Nonce != "" && p.schema.Taggable()
	if identified || marked {
		return session.Confirm("DeleteResource", d, o)
	}
	if !p.asRecorded(d.Recorded, o) {
		return &resource.Error{Kind: resource.IdentityMismatch, Op: "DeleteResource", Executed: resource.No, Err: words.NotAsRecorded.With()}
	}
	return nil
}

// asRecorded compares the record with a read. The engine has already converted the record to the service's format.
func (p *provider) asRecorded(recorded value.Map, o *resource.Observation) bool {
	compared := false
	for i := range p.schema.Params {
		f := &p.schema.Params[i]
		if _, gap := o.Gaps[value.Path("").Child(f.Name)]; gap || f.WriteOnly || !wire.Set(recorded[f.Name]) {
			continue
		}
		if compared = true; !same(f, recorded[f.Name], o.Params[f.Name]) {
			return false
		}
	}
	return compared
}

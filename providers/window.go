package providers

import (
	"context"
	"errors"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// shortened returns the schema with a call deadline and a consistency window that exceed no limit. Zero is no limit.
func shortened(s *resource.Schema, maxCall, maxWindow time.Duration) *resource.Schema {
	if maxCall == 0 && maxWindow == 0 {
		return s
	}
	c := *s // schemas are shared
	if maxCall > 0 {
		c.Deadlines.Call = min(c.Deadlines.Call, maxCall)
	}
	if maxWindow > 0 {
		c.Window = min(c.Window, maxWindow)
		c.PermissionDelay = min(c.PermissionDelay, maxWindow)
	}
	return &c
}

// widened returns the schema with a consistency window of at least atLeast.
func widened(s *resource.Schema, atLeast time.Duration) *resource.Schema {
	if s.Local || s.Window >= atLeast {
		return s
	}
	c := *s // schemas are shared
	c.Window = atLeast
	return &c
}

// raise widens a cloud type's consistency window (S12). The wrapper keeps the provider's optional abilities.
func raise(p resource.Provider, atLeast time.Duration) resource.Provider {
	return withSchema(p, widened(p.Schema(), atLeast))
}

// withSchema returns p with another schema. The engine finds optional abilities by type assertion, so each
// combination of them has a wrapper of its own.
func withSchema(p resource.Provider, s *resource.Schema) resource.Provider {
	if s == p.Schema() {
		return p
	}
	w := raised{p, s}
	f, finds := p.(resource.Finder)
	e, expands := p.(resource.Expander)
	r, requests := p.(resource.Requester)
	switch {
	case finds && expands && requests:
		return raisedAll{raisedBoth{w, f, e}, r}
	case finds && expands:
		return raisedBoth{w, f, e}
	case finds:
		return raisedFinder{w, f}
	case expands:
		return raisedExpander{w, e}
	}
	return w
}

// raised is a provider whose schema was replaced.
type raised struct {
	resource.Provider
	schema *resource.Schema
}

// Schema implements resource.Provider.
func (r raised) Schema() *resource.Schema { return r.schema }

// StillUsed implements resource.LingeringProvider.
func (r raised) StillUsed(ctx context.Context, key resource.Key, params value.Map) (string, error) {
	return resource.StillUsed(ctx, r.Provider, key, params)
}

// Body implements resource.Bodied. A provider that cannot tell what it sends has no body, so its token is never used again.
func (r raised) Body(c resource.Create) ([]byte, error) {
	if bodied, ok := r.Provider.(resource.Bodied); ok {
		return bodied.Body(c)
	}
	return nil, errors.ErrUnsupported
}

type raisedFinder struct {
	raised
	resource.Finder
}

type raisedExpander struct {
	raised
	resource.Expander
}

type raisedBoth struct {
	raised
	resource.Finder
	resource.Expander
}

type raisedAll struct {
	raisedBoth
	resource.Requester
}

package plan

import (
	"strings"
	"sync"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Known stores each resource's params and known outputs for Ref and GetAtt. It is safe for concurrent use.
type Known struct {
	mu sync.Mutex
	m  map[string]known
}

type known struct {
	schema *resource.Schema
	params value.Map
	output value.Map
}

// NewKnown returns an empty Known.
func NewKnown() *Known { return &Known{m: map[string]known{}} }

// Set records a resource's params and outputs. output is nil if none is known yet.
func (k *Known) Set(id string, s *resource.Schema, params, output value.Map) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.m[id] = known{s, params, output}
}

// SetRecorded is Set with the values of a record. Those that the record has only as hashes are not known.
func (k *Known) SetRecorded(id string, s *resource.Schema, r *record.Record) {
	output := r.Output
	if !resource.IsCustom(s.Type) { // A handler's attribute that is left out would count as never returned.
		output = Readable(output)
	}
	k.Set(id, s, Readable(r.Params), output)
}

// SetOutput replaces the outputs of a resource that has been set.
func (k *Known) SetOutput(id string, output value.Map) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e := k.m[id]
	e.output = output
	k.m[id] = e
}

// ForgetOutputs makes the named outputs of a resource unknown again. Set must have been called for the resource.
func (k *Known) ForgetOutputs(id string, names []string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e := k.m[id]
	e.output = e.output.Without(names...)
	k.m[id] = e
}

// Forget makes a resource unknown again.
func (k *Known) Forget(id string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.m, id)
}

// Has reports whether anything was set for a resource.
func (k *Known) Has(id string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, ok := k.m[id]
	return ok
}

// Attribute implements template.AttributeFunc. It prefers the value that AWS reported to the template's value.
func (k *Known) Attribute(id, attr string) (value.Value, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e, ok := k.m[id]
	if !ok {
		return value.Value{}, false
	}
	return e.attribute(attr)
}

// AttributeOf resolves a Ref or GetAtt like Known.Attribute, for a single resource with the given params and outputs.
func AttributeOf(s *resource.Schema, params, output value.Map, attr string) (value.Value, bool) {
	return known{s, params, output}.attribute(attr)
}

// attribute resolves a GetAtt, or a Ref if attr is "". It returns false while the value is not known.
func (e known) attribute(attr string) (value.Value, bool) {
	if alias := e.schema.Alias(attr); alias != nil {
		other, isKnown := e.attribute(alias.Of)
		return alias.From(other), isKnown
	}
	if attr == "" && e.schema.RefOf != nil {
		return e.schema.RefOf(e.params, e.output)
	}
	if attr == "" {
		attr = e.schema.Ref
	}
	if resource.IsCustom(e.schema.Type) { // The attributes come only from the handler's response.
		return e.output[attr], e.output != nil && !e.output[attr].HasHash()
	}
	// Prefer AWS's value, which may be normalized: RDS lowercases names, for example. For a sensitive param, prefer the
	// template's value, because a read may mask it.
	if v, ok := e.output[attr]; ok && !e.params[attr].HasSensitive() {
		return v, true
	}
	if e.schema.Param(attr) != nil {
		if v, ok := e.params[attr]; ok && !v.HasUnknown() {
			return v, true
		}
	}
	if v, ok := e.output[attr]; ok {
		return v, true
	}
	return member(e, attr)
}

// member returns a part of a param or an output, such as "Endpoint.Port".
func member(e known, attr string) (value.Value, bool) {
	name, rest, dotted := strings.Cut(attr, ".")
	v, ok := e.params[name]
	if !ok {
		v = e.output[name]
	}
	for dotted && v.IsSet() {
		name, rest, dotted = strings.Cut(rest, ".")
		v = v.Get(name)
	}
	if !v.IsSet() || v.HasUnknown() {
		return value.Value{}, false
	}
	return v, true
}

// Readable returns a record's params or outputs, without the entries that contain a hashed secret.
func Readable(recorded value.Map) value.Map {
	out := recorded
	for k, v := range recorded {
		if v.HasHash() {
			out = out.Without(k)
		}
	}
	return out
}

// Awaited returns the logical IDs of the resources that the unknown parts of v depend on.
func Awaited(v value.Value) (ids []string) {
	for _, ref := range v.Waits() {
		id, _, _ := strings.Cut(ref, ".")
		ids = append(ids, id)
	}
	return ids
}

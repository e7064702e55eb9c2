package plan

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"strings"
	"sync"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/engine/value"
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

// Has reports whether anything was set for a resource.
func (k *Known) Has(id string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, ok := k.m[id]
	return ok
}

// Facts is a template.Facts.
func (k *Known) Facts(id, attr string) (value.Value, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	e, ok := k.m[id]
	if !ok {
		return value.Value{}, false
	}
	if attr == "" && e.schema.RefOf != nil {
		return e.schema.RefOf(e.params)
	}
	if attr == "" {
		attr = e.schema.Ref
	}
	if resource.IsCustom(e.schema.Type) { // its attributes are exactly what the handler answered
		return e.output[attr], e.output != nil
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

// member is a part of a param or an output: "Endpoint.Port".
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

// Resolved has a template resource's params, as far as they are known.
type Resolved struct {
	Desired   value.Map
	Generated bool
	Name      string
}

// Resolve evaluates a resource's params and expands computed ones. name is its generated name, or "" to make a new one. writers are the
// dependencies that may still write files; params computed from files wait for them.
func Resolve(ctx context.Context, p resource.Provider, r *template.Resource, f template.Facts, stack, name string, writers []string) (Resolved, error) {
	params, err := r.Resolve(f)
	if err != nil {
		return Resolved{}, err
	}
	if e, ok := p.(resource.Expander); ok {
		if params, err = expand(ctx, e, r, params, writers); err != nil {
			return Resolved{}, fmt.Errorf("%s (line %d): %w", r.ID, r.Line, err)
		}
	}
	out := Resolved{Desired: params}
	if rule := r.Schema.Name; rule != nil {
		if _, set := params[rule.Param]; !set {
			out.Generated, out.Name = true, name
			if name == "" {
				out.Name = NewName(stack, r.ID, rule.For(params))
			}
			out.Desired = params.With(rule.Param, value.Of(out.Name))
		}
	}
	return out, nil
}

func expand(ctx context.Context, e resource.Expander, r *template.Resource, params value.Map, writers []string) (value.Map, error) {
	full, err := e.Expand(ctx, params)
	if len(writers) == 0 {
		return full, err
	}
	out := params
	for k, v := range full {
		switch _, set := params[k]; {
		case r.Schema.Derived[k] == nil:
			out = out.With(k, v) // only normalized, which no dependency can affect
		case !set:
			out = out.With(k, value.Wait(writers...))
		}
	}
	return out, nil
}

// nameDigits is how many random hex digits a generated name has.
const nameDigits = 8

// NewName makes a name: stack, logical ID and random digits, cut to the type's limit.
func NewName(stack, id string, rule *resource.NameRule) string {
	var b [nameDigits / 2]byte
	rand.Read(b[:])
	head, end := nameParts(stack, id, rule)
	return head + hex.EncodeToString(b[:]) + end
}

// nameParts returns what comes before and after the digits of a generated name.
func nameParts(stack, id string, rule *resource.NameRule) (head, end string) {
	if rule.NoDot {
		stack = strings.ReplaceAll(stack, ".", "-")
	}
	head = rule.Fixed + stack + "-" + id[strings.LastIndex(id, "/")+1:] // without the nested stacks around it
	if room := rule.Max - len("-") - nameDigits - len(rule.End); rule.Max > 0 && len(head) > room {
		head = head[:room]
	}
	if rule.Lower {
		head = strings.ToLower(head)
	}
	if rule.Under {
		return strings.ReplaceAll(head, "-", "_") + "_", strings.ReplaceAll(rule.End, "-", "_")
	}
	return head + "-", rule.End
}

// PinnedName returns the generated name that a record already has.
func PinnedName(r *record.Record, s *resource.Schema) string {
	if r == nil || s.Name == nil {
		return ""
	}
	if r.Intent != nil && r.Intent.Name != "" {
		return r.Intent.Name
	}
	if name := r.Key[s.Name.Param]; name != "" {
		return name
	}
	return r.Params.Text(s.Name.Param) // the service addresses the object by an ID of its own
}

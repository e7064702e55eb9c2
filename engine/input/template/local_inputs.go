package template

import (
	"slices"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file finds the local files that resources read while they deploy. For example, a Std::FS::Zip has "Source: ./src".
// The template only names that folder, so a plan and a stored Source also keep a hash of its files (S51).

// InputPaths returns the local files and folders that resources read, and that none of them writes.
func (g *Graph) InputPaths() []string {
	inputs := g.localPaths(isInput)
	if len(inputs) == 0 { // Finding the outputs evaluates each resource that has one.
		return nil
	}
	written := g.localPaths(isOutput)
	return slices.DeleteFunc(inputs, func(path string) bool { return slices.Contains(written, path) })
}

func (g *Graph) localPaths(isOfKind func(*resource.Field) bool) (paths []string) {
	for _, r := range g.Resources {
		paths = append(paths, r.localPaths(isOfKind)...)
	}
	return paths
}

// InputHashes reads the local inputs as they are now, and returns their hash by logical ID.
func (g *Graph) InputHashes() (hashes map[string]string) {
	for _, r := range g.Resources {
		hash := g.inputHash(r)
		if hash == "" {
			continue
		}
		if hashes == nil {
			hashes = map[string]string{}
		}
		hashes[r.ID] = hash
	}
	return hashes
}

// ChangedInput returns the path of a local input that no longer has its hash from InputHashes, or "".
func (g *Graph) ChangedInput(hashes map[string]string) string {
	for _, r := range g.Resources {
		if path := g.changedInputOf(r, hashes); path != "" {
			return path
		}
	}
	return ""
}

// ChangedStoredInput returns the path of a resource's local input if that differs from what its stored template
// was deployed with, or "".
func (g *Graph) ChangedStoredInput(id string) string {
	r := g.byID[id]
	var stored map[string]string
	for _, layer := range append([]*Graph{g}, g.layers...) {
		own := layer.byID[id]
		if r != nil && own != nil && own.bound == r.bound && layer.stored != nil {
			stored = layer.stored.Inputs // g has every resource, so a later layer that has it too is its real source.
		}
	}
	if stored == nil {
		return ""
	}
	return g.changedInputOf(r, stored)
}

func (g *Graph) changedInputOf(r *Resource, hashes map[string]string) string {
	expected, isBound := hashes[r.ID]
	if !isBound {
		return ""
	}
	if now := g.inputHash(r); now == "" || now == expected {
		return ""
	}
	return r.localPaths(isInput)[0]
}

// inputHash is "" for a resource without a local input. It leaves out the files that the stack itself writes.
func (g *Graph) inputHash(r *Resource) string {
	inputs := r.localPaths(isInput)
	if len(inputs) == 0 {
		return ""
	}
	return asset.HashWithout(inputs, g.localPaths(isOutput))
}

// A local path in a resource's key is where the resource is written. The resource reads any other one.
func isOutput(f *resource.Field) bool { return f.LocalPath && f.Mode == resource.KeyParam }

func isInput(f *resource.Field) bool { return f.LocalPath && !isOutput(f) }

// localPaths returns the paths in the params of some kind, and in their members. It omits a path that comes from a resource
// or a lookup, because another resource writes that file.
func (r *Resource) localPaths(isOfKind func(*resource.Field) bool) (paths []string) {
	add := func(f *resource.Field, declared *node, path ...string) {
		if declared == nil || !isOfKind(f) {
			return
		}
		e := &evaluation{bound: r.bound, problems: new(Problems), asked: map[resource.Lookup]retention{}}
		e.eval(declared)
		v := value.OfMap(r.Sketch(nil))
		for _, name := range path {
			v = v.Get(name)
		}
		if text, isKnown := v.Str(); isKnown && !v.Sensitive() && len(e.asked) == 0 {
			paths = append(paths, text)
		}
	}
	if r.Schema == nil {
		return nil
	}
	for _, n := range r.declared.props.members() {
		param := r.Schema.Param(n.key)
		if param == nil {
			continue
		}
		add(param, n, n.key)
		for i := range param.Fields {
			member := &param.Fields[i]
			add(member, n.get(member.Name), n.key, member.Name)
		}
	}
	return paths
}

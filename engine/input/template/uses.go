package template

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Use is one Ref or GetAtt, followed through the parameters and outputs of nested stacks.
type Use struct {
	ID   string
	Attr string // "" for Ref
}

// Uses returns the references in the resource's properties, each once.
func (r *Resource) Uses() []Use {
	var uses []Use
	r.Sketch(func(id, attr string) (value.Value, bool) {
		if use := (Use{id, attr}); !slices.Contains(uses, use) {
			uses = append(uses, use)
		}
		return value.Value{}, false
	})
	return uses
}

// Awaits reports whether the resource waits for the dependency id itself, as with DependsOn, and not only for one of
// its values.
func (r *Resource) Awaits(id string) bool {
	listed := slices.ContainsFunc(r.declared.dependsOn, func(n *node) bool { return r.bound.composedID(r.bound.prefix+n.text) == id })
	return listed || !slices.Contains(r.reads(), id)
}

// Sketch is like Resolve, but f may return made-up attributes or none, and problems are ignored. A value that cannot be
// computed is Unknown.
func (r *Resource) Sketch(f AttributeFunc) value.Map {
	e := &evaluation{bound: r.bound, attributes: f, problems: new(Problems)}
	return e.properties(r)
}

// Reads reports whether the resource's properties use the answer to a lookup.
func (r *Resource) Reads(q resource.Lookup) bool {
	e := &evaluation{bound: r.bound, problems: new(Problems), asked: map[resource.Lookup]retention{}}
	e.properties(r)
	_, isAsked := e.asked[q]
	return isAsked
}

// UsedAttributes returns the attributes of a resource that other resources or outputs use. Ref counts as the one that it gives.
func (g *Graph) UsedAttributes(id string) []string {
	var attrs []string
	note := func(of, attr string) (value.Value, bool) {
		if of == id {
			attrs = append(attrs, cmp.Or(attr, g.byID[id].Schema.Ref))
		}
		return value.Value{}, false
	}
	for _, r := range g.Resources {
		if slices.Contains(r.DependsOn, id) {
			r.Sketch(note)
		}
	}
	g.VisitOutputSources(note)
	return attrs
}

// Precedes reports whether the resource later depends on the resource earlier, directly or through others.
func (g *Graph) Precedes(earlier, later string) bool {
	seen := map[string]bool{}
	for todo := []string{later}; len(todo) > 0; todo = todo[1:] {
		for _, id := range g.byID[todo[0]].DependsOn {
			if id == earlier {
				return true
			}
			if !seen[id] {
				seen[id] = true
				todo = append(todo, id)
			}
		}
	}
	return false
}

// Construct returns the resource's path in its CDK app, such as Prod/Api/Service. It is "" if the template does not say.
func (r *Resource) Construct() string { return r.declared.construct() }

func (d *declared) construct() string {
	if path := d.node.get("Metadata").get("aws:cdk:path"); path != nil && path.isText() {
		return path.text
	}
	return ""
}

// IsBundled reports whether the CDK has built the resource's asset with a bundler, instead of copying a folder.
func (r *Resource) IsBundled() bool {
	bundled := r.declared.node.get("Metadata").get("aws:asset:is-bundled")
	return bundled != nil && bundled.text == "true"
}

// Fillers returns the resources that contribute to an attribute of the resource id, as an AWS::EC2::VPCCidrBlock
// extends its VPC's list of blocks. See resource.Output.
func (g *Graph) Fillers(id, attr string) []string {
	output := g.byID[id].Schema.Output(attr)
	if output == nil || len(output.FilledBy) == 0 {
		return nil
	}
	var ids []string
	for _, r := range g.Resources {
		if slices.Contains(output.FilledBy, r.Type) && slices.Contains(r.DependsOn, id) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// Position returns where the template sets a property, as nearly as it can tell. For the empty path, that is the resource's logical ID.
func (r *Resource) Position(path value.Path) (file string, line int) {
	at := r.declared.node
	n := r.declared.props
	for _, step := range path.Steps() {
		n = n.step(step)
		if n == nil {
			break
		}
		at = n
	}
	return cmp.Or(includedFrom(r.bound.from, at), r.bound.path), int(cmp.Or(at.keyLine, at.line))
}

// IsLiteral reports whether the template writes out the single value at a path, without a function or a dynamic reference.
func (r *Resource) IsLiteral(path value.Path) bool {
	n := r.declared.props
	for _, step := range path.Steps() {
		n = n.step(step)
	}
	return n != nil && n.op == opLiteral && !n.secret && !strings.Contains(n.text, "{{resolve:")
}

// step returns a member or an item that is written out, or nil.
func (n *node) step(s value.Step) *node {
	if n == nil || n.op != opList {
		return n.get(s.Name)
	}
	i := slices.IndexFunc(n.items, func(item *node) bool { return item.is(s.Name) || item.get(s.Field).is(s.Name) })
	if index, err := strconv.Atoi(s.Name); err == nil && s.Field == "" {
		i = index
	}
	if i < 0 || i >= len(n.items) {
		return nil
	}
	return n.items[i]
}

// VisitOutputSources evaluates the outputs only to call f for each resource and attribute that they use.
func (g *Graph) VisitOutputSources(f AttributeFunc) {
	for _, o := range g.Outputs {
		e := &evaluation{bound: o.bound, attributes: f, problems: new(Problems)}
		e.output(o.value)
		if o.export != nil {
			e.exportName(o.export)
		}
	}
}

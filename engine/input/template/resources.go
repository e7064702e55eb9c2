package template

import (
	"slices"
	"strings"

	"reclaim/engine/words"
)

// declared is a resource as the template declares it.
type declared struct {
	id, typ                             string
	line, col                           int32
	node, typeNode, props               *node
	condition                           *node // literal name; nil without
	dependsOn                           []*node
	deletionPolicy, updateReplacePolicy string
	creationPolicy, updatePolicy        *node // nil without
	badType, badProps                   bool  // already reported, so its consequences are not
	signalled                           bool  // a handle in a template that has a wait condition
}

// attributes of a resource, with the reason for those that are refused.
var attributes = map[string]string{
	"Type": "", "Properties": "", "DependsOn": "", "Condition": "", "DeletionPolicy": "", "UpdateReplacePolicy": "", "Metadata": "",
	"Description": "", "CreationPolicy": "", "UpdatePolicy": "",
	"Version": "", // AWS's early examples of custom resources have it, and it has no effect
}

// makesNothing reports whether the resource is there for CloudFormation alone.
func (d *declared) makesNothing() bool { return MakesNothing(d.typ) && !d.signalled }

// MakesNothing reports whether a graph may leave out the resources of a type.
func MakesNothing(typ string) bool {
	return typ == "AWS::CDK::Metadata" || typ == "AWS::CloudFormation::WaitConditionHandle"
}

func (p *parser) resources(t *Template, root *node) {
	n := root.get("Resources")
	switch {
	case n == nil && p.open: // an include may have them
		return
	case n == nil:
		p.failEmpty(root, words.HintResources)
		return
	case n.isObject() && len(n.items) == 0:
		p.failEmpty(n, words.HintDeclareOne)
	case len(n.items) > maxResources:
		p.fail(n, words.HintSplitStack, words.TooManyResources.With(len(n.items), maxResources))
		return
	}
	t.resources = make([]*declared, 0, len(n.items))
	t.byID = make(map[string]*declared, len(n.items))
	p.eachNamed(n, "resource", func(m *node) {
		if d := p.resource(m); d != nil {
			t.resources = append(t.resources, d)
			t.byID[d.id] = d
		}
	})
}

// failEmpty reports that the template has no resources. Bind withdraws that where an empty template is allowed.
func (p *parser) failEmpty(n *node, hint string) {
	before := len(p.problems)
	p.fail(n, hint, words.NoResources.With())
	p.problems.mark(before, EmptyTemplate)
}

func (p *parser) resource(n *node) *declared {
	if !p.isMap(n, "a resource") || !p.whole(n) {
		return nil
	}
	p.members(n, attributes, "a resource")
	d := &declared{id: n.key, line: n.keyLine, col: n.keyCol, node: n, typeNode: n.get("Type"), props: n.get("Properties")}
	p.resourceType(d)
	p.localCode(d.typ, d.props)
	p.distributeIf(d.props)
	if d.props != nil {
		d.badProps = !p.isMap(d.props, "Properties") || !p.properties(d.props)
	}
	if d.typ == stackType && d.props != nil && !d.badProps {
		p.members(d.props, stackProperties, "a nested stack")
	}
	p.late = p.late || d.hasOpenAPI()
	d.condition = n.get("Condition")
	d.dependsOn = p.dependsOn(n.get("DependsOn"))
	d.deletionPolicy = p.policy(n.get("DeletionPolicy"), "Delete", "Retain", "RetainExceptOnCreate", "Snapshot")
	d.updateReplacePolicy = p.policy(n.get("UpdateReplacePolicy"), "Delete", "Retain", "Snapshot")
	d.creationPolicy = p.guardPolicy(n.get("CreationPolicy"))
	d.updatePolicy = p.guardPolicy(n.get("UpdatePolicy"))
	return d
}

// properties compiles the members. It returns false if the whole object is a function, which is not allowed.
func (p *parser) properties(n *node) bool {
	members := true
	p.transformed(n)
	p.loops(n)
	for _, m := range n.items {
		if m.op == opUnread && strings.HasPrefix(m.key, "Fn::") { // more properties will come
			p.open = true
			members = false
			continue
		}
		if strings.HasPrefix(m.key, "Fn::") {
			p.failKey(m, words.HintSingleProperties, words.ComputedProperties.With(quote(m.key)))
			members = false
			continue
		}
		p.compile(m, inValue)
	}
	return members
}

func (p *parser) resourceType(d *declared) {
	switch {
	case d.typeNode == nil:
		d.badType = true
		p.failKey(d.node, words.HintType, words.ResourceWithoutType.With())
		return
	case !d.typeNode.isText() || d.typeNode.text == "":
		d.badType = true
		p.fail(d.typeNode, "", words.TypeWantsName.With(d.typeNode.what()))
		return
	}
	d.typ = d.typeNode.text
	d.badType = strings.HasPrefix(d.typ, samPrefix)
	if d.badType {
		p.fail(d.typeNode, "Add Transform: "+samMacro, words.SAMWithoutTransform.With(quote(d.typ)))
	}
	if d.typ == "AWS::CloudFormation::Macro" {
		d.badType = true
		p.refuse(d.typeNode, "defining a macro is", words.HintDeployMacro)
	}
}

func (p *parser) dependsOn(n *node) []*node {
	switch {
	case n == nil:
		return nil
	case n.isText():
		return []*node{n}
	case n.isList() && !slices.ContainsFunc(n.items, func(m *node) bool { return !m.isText() }):
		return n.items
	}
	p.fail(n, "", words.DependsOnArguments.With(n.what()))
	return nil
}

func (p *parser) policy(n *node, allowed ...string) string {
	if n == nil {
		return ""
	}
	text, ok := p.constant(n, n.key)
	if ok && !slices.Contains(allowed, text) {
		p.fail(n, "Use "+strings.Join(allowed, ", "), words.BadChoice.With(quote(text), n.key))
		return ""
	}
	return text
}

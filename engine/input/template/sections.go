package template

import (
	"strings"

	"reclaim/engine/words"
)

// outputDecl is an output as the template declares it.
type outputDecl struct {
	name, description string
	line, col         int32
	value, condition  *node
	export            *node // its name; nil without
}

// sections of a template, with the reason for those that are refused.
var sections = map[string]string{
	"AWSTemplateFormatVersion": "", "Description": "", "Metadata": "", "Parameters": "", "Mappings": "", "Conditions": "",
	"Resources": "", "Outputs": "",
	"Transform": "", "Rules": "", "Globals": "", // of SAM
	"Hooks": words.HintHooks,
}

// template reads the sections of a root object.
func (p *parser) template(root *node) *Template {
	t := p.declarations(root)
	if p.binder != nil { // from here on, includes can be read
		p.known = p.binder.constants(t, &p.problems)
	}
	p.transforms(root)
	p.members(root, sections, "a template")
	p.formatVersion(root.get("AWSTemplateFormatVersion"))
	p.text(root, "Description")
	p.eachNamed(root.get("Mappings"), "mapping", func(n *node) {
		p.mapping(n)
		t.mappings[n.key] = n
	})
	p.eachNamed(root.get("Conditions"), "condition", func(n *node) {
		p.condition(n)
		t.conditions = append(t.conditions, n)
		t.condByName[n.key] = n
	})
	p.resources(t, root)
	p.eachNamed(root.get("Outputs"), "output", func(n *node) {
		if o := p.output(n); o != nil {
			t.outputs = append(t.outputs, o)
		}
	})
	p.eachNamed(root.get("Rules"), "rule", func(n *node) { t.rules = append(t.rules, p.rule(n)) })
	p.resolveNames(t)
	p.resolveResources(t)
	return t
}

// declarations starts a template with its parameters.
func (p *parser) declarations(root *node) *Template {
	t := &Template{path: p.path, root: root, paramByName: map[string]*parameter{}, condByName: map[string]*node{},
		mappings: map[string]*node{}}
	p.eachNamed(root.get("Parameters"), "parameter", func(n *node) {
		if d := p.parameter(n); d != nil {
			t.parameters = append(t.parameters, d)
			t.paramByName[d.Name] = d
		}
	})
	return t
}

// members refuses keys that are unknown or unsupported.
func (p *parser) members(n *node, table map[string]string, what string) {
	for _, m := range n.items {
		switch hint, ok := table[m.key]; {
		case !ok:
			p.failKey(m, didYouMean(m.key, keys(table)), words.UnknownKey.With(quote(m.key), what))
		case hint != "":
			p.failKey(m, hint, words.UnknownKey.With(m.key, what))
		}
	}
}

func (p *parser) formatVersion(n *node) {
	if n != nil && (!n.isText() || n.text != "2010-09-09") {
		p.fail(n, "Write 2010-09-09", words.FormatVersion.With(n.what()))
	}
}

// isLogicalID is CloudFormation's rule for names.
func isLogicalID(s string) bool {
	return s != "" && len(s) <= 255 && strings.Trim(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789") == ""
}

// eachNamed calls visit for each member of a section that has a good name.
func (p *parser) eachNamed(section *node, what string, visit func(*node)) {
	if section == nil || !p.isMap(section, section.key) {
		return
	}
	p.transformed(section)
	p.loops(section)
	seen := make(map[string]bool, len(section.items))
	for _, m := range section.items {
		switch {
		case strings.HasPrefix(m.key, "Fn::"):
			p.failKey(m, words.HintWriteOut, words.FunctionNotHere.With(quote(m.key)))
		case !isLogicalID(m.key) && section.key != "Conditions": // CloudFormation takes any name for a condition
			p.failKey(m, words.HintLogicalID, words.BadName.With(quote(m.key), what))
		case !seen[m.key]: // the second one was reported when it was read
			seen[m.key] = true
			visit(m)
		}
	}
}

// mapping checks a mapping: two levels of keys, then a text or a list of texts.
func (p *parser) mapping(n *node) {
	p.isMap(n, "a mapping")
	for _, top := range n.items {
		p.isMap(top, "the first level of a mapping")
		for _, second := range top.items {
			p.mapped(second)
		}
	}
}

func (p *parser) mapped(n *node) {
	switch {
	case n.isText():
	case n.isList():
		for _, m := range n.items {
			if !m.isText() {
				p.fail(m, "", words.MappingListWantsTexts.With(m.what()))
			}
		}
	default:
		p.fail(n, "", words.MappingWantsText.With(n.what()))
	}
}

// isMap reports a problem unless the node is a plain object.
func (p *parser) isMap(n *node, what string) bool {
	if n.isObject() {
		return true
	}
	p.fail(n, "", words.WantsMap.With(what, n.what()))
	return false
}

func (p *parser) condition(n *node) {
	p.compile(n, inCondition)
	p.wantConditions([]*node{n}, "Conditions")
}

func (p *parser) output(n *node) *outputDecl {
	if !p.isMap(n, "an output") || !p.whole(n) {
		return nil
	}
	p.members(n, map[string]string{"Value": "", "Description": "", "Condition": "", "Export": ""}, "an output")
	o := &outputDecl{name: n.key, line: n.keyLine, col: n.keyCol, value: n.get("Value"), condition: n.get("Condition")}
	o.description = p.text(n, "Description")
	if o.value == nil {
		p.failKey(n, "Write Value:", words.OutputWithoutMember.With())
		return nil
	}
	p.compile(o.value, inValue)
	if export := n.get("Export"); export != nil {
		o.export = export.get("Name")
		if o.export == nil {
			p.fail(export, "Write Export: {Name: …}", words.ExportWithoutName.With())
			return o
		}
		p.compile(o.export, inConstant)
	}
	return o
}

// resolveResources checks what resources and outputs name besides their values.
func (p *parser) resolveResources(t *Template) {
	t.markHandles()
	known := func(n *node) {
		switch {
		case n == nil:
		case !n.isText():
			p.fail(n, "", words.ConditionWantsName.With(n.what()))
		default:
			p.checkCondition(t, n)
		}
	}
	for _, d := range t.resources {
		known(d.condition)
		if t.paramByName[d.id] != nil {
			p.failKey(d.node, words.HintRenameOne, words.NameTakenTwice.With(d.id))
		}
		for _, n := range d.dependsOn {
			if t.byID[n.text] == nil && !p.open {
				p.fail(n, didYouMean(n.text, keys(t.byID)), words.UnknownDependency.With(quote(n.text)))
			}
		}
	}
	for _, o := range t.outputs {
		known(o.condition)
	}
}

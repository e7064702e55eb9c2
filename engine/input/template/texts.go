package template

import (
	"strings"

	"reclaim/engine/support/lists"
)

// This file lists the strings that templates contain, for package redact, which decides what output may show. For
// example, a RetentionInDays of 30 that stands in the template is no secret from those who can read the repository. An
// environment variable's value may still be one, so it is listed separately. So is every literal in a Serverless
// Framework template, which has its ${ssm:…} variables decrypted.

// Texts holds the keys and literals of some templates. It omits secrets, and the values of parameters and lookups.
type Texts struct {
	// Variables has the literals in the values of functions' and containers' environment variables.
	Variables []VariableText
	Others    []string
	// Synthesized is set if a CDK app wrote the templates.
	Synthesized bool
	// Resolved has all literals, those of variables too, if the Serverless Framework wrote the templates. Others then
	// has only keys, types and names, and the text of serverless.yml. See Template.IsResolved.
	Resolved []string

	literals   []string // until finish knows where they belong
	isResolved bool
}

// A VariableText is the value of an environment variable, or a literal part of that value.
type VariableText struct{ Name, Text string }

// Texts returns the texts of a template that is not bound yet.
func (t *Template) Texts() (texts Texts) {
	texts.addTemplate(t)
	return texts.finish()
}

// Texts returns the texts of the expanded templates, the pseudo parameters, the stack's tags and the assets' locations.
func (g *Graph) Texts() Texts {
	texts := Texts{Synthesized: g.synthesized}
	texts.addBound(g.bound)
	for _, layer := range g.layers {
		texts.addBound(layer.bound)
	}
	for _, a := range g.Assets {
		texts.add(a.Store, a.Key)
	}
	return texts.finish()
}

// Texts is Graph.Texts for stored templates. They have no pseudo parameters.
func (s *Source) Texts() Texts {
	texts := Texts{Synthesized: s.isSynthesized()}
	for _, f := range s.Templates {
		texts.addFile(f.Text)
	}
	for _, text := range s.Includes {
		texts.addFile(text)
	}
	for key, text := range s.Tags {
		texts.add(key)
		texts.addLiteral(text)
	}
	for _, u := range s.Uploads {
		texts.add(u.Store, u.Key)
	}
	return texts.finish()
}

// finish moves the literals to Resolved or Others.
func (t Texts) finish() Texts {
	if !t.isResolved {
		return Texts{Variables: t.Variables, Others: append(t.Others, t.literals...), Synthesized: t.Synthesized}
	}
	variables := lists.Map(t.Variables, func(v VariableText) string { return v.Text })
	return Texts{Others: t.Others, Resolved: append(t.literals, variables...), Synthesized: t.Synthesized}
}

// isSynthesized reports whether the source came from a CDK assembly. No other deployed template may be empty.
func (s *Source) isSynthesized() bool { return s.MayBeEmpty }

func (t *Texts) add(texts ...string) {
	for _, text := range texts {
		if text != "" {
			t.Others = append(t.Others, text)
		}
	}
}

func (t *Texts) addLiteral(text string) {
	if text != "" {
		t.literals = append(t.literals, text)
	}
}

func (t *Texts) addTemplate(parsed *Template) {
	t.addNodes(parsed.walk)
	if parsed.packaged != nil {
		t.isResolved = true
		t.add(parsed.packaged.ConfigText())
	}
}

func (t *Texts) addFile(text string) { t.addNodes((&parser{}).read([]byte(text)).walk) }

func (t *Texts) addBound(b *bound) {
	t.add(b.base)
	t.addTemplate(b.Template)
	for name, v := range b.pseudo {
		text, _ := v.Str()
		t.add(name, text)
	}
	for name, v := range b.tags {
		text, _ := v.Str()
		t.add(name)
		t.addLiteral(text)
	}
	for _, child := range b.children {
		t.addBound(child.bound)
	}
}

// addNodes adds the nodes of a walk that visits each parent before its children.
func (t *Texts) addNodes(walk func(visit func(*node))) {
	variableOf := map[*node]string{}
	walk(func(n *node) {
		if n.secret {
			return
		}
		n.eachVariable(func(name string, v *node) {
			v.walk(func(part *node) { variableOf[part] = name })
		})
		t.Synthesized = t.Synthesized || n.isCDKMarker()
		t.isResolved = t.isResolved || (n.up == nil && n.hasServerlessMarker())
		t.add(n.key, n.attr)
		name, isInVariable := variableOf[n]
		switch {
		case isInVariable && n.isText():
			t.Variables = append(t.Variables, VariableText{name, n.text})
		case n.op == opLiteral && !n.isResourceType():
			t.addLiteral(n.text)
		default:
			t.add(n.text)
		}
	})
}

func (n *node) isResourceType() bool {
	hasGrandparent := n.up != nil && n.up.up != nil
	return n.key == "Type" && hasGrandparent && n.up.up.key == "Resources"
}

// isCDKMarker recognizes a synthesized template without its assembly, such as a template from CloudFormation.
func (n *node) isCDKMarker() bool {
	return n.key == "aws:cdk:path" || n.key == "CheckBootstrapVersion" || n.text == "AWS::CDK::Metadata"
}

// eachVariable visits the environment variables that a property holds, either as a map or as pairs of Name and Value.
// A map named Environment holds variables only in a container. In a CodeBuild project, for example, it has properties.
func (n *node) eachVariable(visit func(name string, v *node)) {
	containsVariables := n.key == "Variables" || strings.HasSuffix(n.key, "EnvironmentVariables")
	if !containsVariables && n.key != "Environment" && n.key != "Env" {
		return
	}
	isInContainer := n.up.get("Image") != nil
	if n.op == opObject && (containsVariables || isInContainer) {
		for _, member := range n.items {
			visit(member.key, member)
		}
		return
	}
	n.walk(func(pair *node) {
		if name := pair.get("Name"); name != nil {
			visit(name.text, pair.get("Value"))
		}
	})
}

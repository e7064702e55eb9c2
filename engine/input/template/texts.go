package template

import (
	"strings"

	"reclaim/engine/model/value"
)

// Texts holds the keys and literals of some templates. It omits secrets, and the values of parameters and lookups.
type Texts struct {
	// Variables has the literals in the values of functions' and containers' environment variables.
	Variables []VariableText
	Others    []string
	// Synthesized is set if a CDK app wrote the templates.
	Synthesized bool
}

// A VariableText is the value of an environment variable, or a literal part of that value.
type VariableText struct{ Name, Text string }

// Texts returns the texts of a template that is not bound yet.
func (t *Template) Texts() (texts Texts) {
	texts.addNodes(t.walk)
	return texts
}

// Texts returns the texts of the expanded templates, the pseudo parameters, the stack's tags and the assets' locations.
func (g *Graph) Texts() Texts {
	texts := Texts{Synthesized: g.synthesized}
	texts.addBound(g.bound)
	for _, a := range g.Assets {
		texts.add(a.Store, a.Key)
	}
	return texts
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
		texts.add(key, text)
	}
	for _, u := range s.Uploads {
		texts.add(u.Store, u.Key)
	}
	return texts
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

func (t *Texts) addFile(text string) { t.addNodes((&parser{}).read([]byte(text)).walk) }

func (t *Texts) addBound(b *bound) {
	t.add(b.base)
	t.addNodes(b.walk)
	for _, values := range []map[string]value.Value{b.pseudo, b.tags} {
		for name, v := range values {
			text, _ := v.Str()
			t.add(name, text)
		}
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
		t.add(n.key, n.attr)
		name, isInVariable := variableOf[n]
		if isInVariable && n.isText() {
			t.Variables = append(t.Variables, VariableText{name, n.text})
		} else {
			t.add(n.text)
		}
	})
}

// isCDKMarker recognizes a synthesized template without its assembly, such as a template from CloudFormation.
func (n *node) isCDKMarker() bool {
	return n.key == "aws:cdk:path" || n.key == "CheckBootstrapVersion" || n.text == "AWS::CDK::Metadata"
}

// eachVariable visits the environment variables that a property holds, either as a map or as pairs of Name and Value.
// A map named Environment holds variables only in a container. In a CodeBuild project, for example, it has properties.
func (n *node) eachVariable(visit func(name string, v *node)) {
	holdsVariables := n.key == "Variables" || strings.HasSuffix(n.key, "EnvironmentVariables")
	if !holdsVariables && n.key != "Environment" && n.key != "Env" {
		return
	}
	isInContainer := n.up.get("Image") != nil
	if n.op == opObject && (holdsVariables || isInContainer) {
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

package template

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// BootstrapParameter is the parameter that the CDK adds to every template. It is not shown to users.
const BootstrapParameter = "BootstrapVersion"

// AccountUse says what a template needs of an account, besides its resources, so that a pipeline's IAM policy can allow
// it. For example, a template with {{resolve:secretsmanager:db}} needs to read secrets.
type AccountUse struct {
	Parameters, Secrets bool // of Parameter Store and Secrets Manager
	LocalCode           bool // that is not among Graph.Assets yet, because the region is unknown
	// ParameterNames are the SSM parameters that a plan reads, each as a Pattern.
	ParameterNames []string
	// BootstrapVersions are the SSM parameters that BootstrapParameter reads. They do not set Parameters.
	BootstrapVersions []string
}

// AccountUse reads only the template's text, so it needs no value to be known, and counts both branches of a condition.
func (g *Graph) AccountUse() AccountUse {
	var uses AccountUse
	consider := func(text string) {
		uses.Parameters = uses.Parameters || strings.Contains(text, "{{resolve:ssm")
		uses.Secrets = uses.Secrets || strings.Contains(text, "{{resolve:secretsmanager:")
	}
	seen := map[*node]bool{} // a variable of Fn::Sub is a part as often as it is used
	var visit func(*node)
	visit = func(n *node) {
		if n == nil || seen[n] {
			return
		}
		seen[n] = true
		consider(n.text)
		for _, item := range n.items {
			visit(item)
		}
	}
	stacks := map[*bound]bool{g.bound: true}
	for _, r := range g.Resources {
		stacks[r.bound] = true
		uses.LocalCode = uses.LocalCode || r.awaitsUpload()
	}
	for b := range stacks {
		visit(b.root)
		for _, p := range b.parameters {
			uses.addParameter(p, b.params[p.Name])
		}
		for _, given := range b.params {
			consider(given.Reveal())
		}
	}
	if uses.Parameters {
		for b := range stacks {
			uses.ParameterNames = append(uses.ParameterNames, b.referencedParameters()...)
		}
	}
	return uses
}

// referencedParameters returns the name in each {{resolve:ssm:…}} of a stack, as a Pattern.
func (b *bound) referencedParameters() (names []string) {
	search := func(text string) {
		for _, reference := range plainReference().FindAllStringSubmatch(text, -1) {
			names = append(names, reference[1])
		}
	}
	e := &evaluation{bound: b, problems: new(Problems)}
	b.root.walk(func(n *node) {
		if n.op == opLiteral || n.op == opSub || n.op == opJoin {
			search(e.pattern(n))
		}
	})
	for _, given := range b.params {
		for _, item := range given.AsList() {
			search(Pattern(item))
			if item.Sensitive() && strings.Contains(item.Reveal(), "{{resolve:ssm:") {
				search("{{resolve:ssm:*}}")
			}
		}
	}
	return names
}

// pattern returns the Pattern of a node's text. It takes a Fn::Sub or Fn::Join apart if a secret in it hides the rest.
func (e *evaluation) pattern(n *node) string {
	v := e.eval(n).v
	ofPart := func(part *node) string { return Pattern(e.eval(part).v) }
	switch {
	case v.Sensitive() && n.op == opSub:
		return strings.Join(lists.Map(n.items, ofPart), "")
	case v.Sensitive() && n.op == opJoin && n.items[1].op == opList:
		return strings.Join(lists.Map(n.items[1].items, ofPart), ofPart(n.items[0]))
	}
	return Pattern(v)
}

// Pattern returns a value's text, with a * for each part that is unknown or secret. It is "" if the value is not set.
func Pattern(v value.Value) string {
	if v.Sensitive() {
		return "*"
	}
	var pattern strings.Builder
	for _, part := range v.Parts() {
		pattern.WriteString(part.Text)
		if part.IsGap() && !strings.HasSuffix(pattern.String(), "*") {
			pattern.WriteString("*")
		}
	}
	return pattern.String()
}

// addParameter adds the SSM parameter that a template's parameter reads, if any. Only the bootstrap version
// leaves Parameters unset, because a later deploy may pass any name for the user's own parameters.
func (u *AccountUse) addParameter(p *parameter, name value.Value) {
	if !p.FromSSM() {
		return
	}
	isPlainName := name.Kind() == value.String && !name.Sensitive() && !strings.Contains(name.Reveal(), ":")
	if p.Name == BootstrapParameter && isPlainName {
		u.BootstrapVersions = append(u.BootstrapVersions, name.Reveal())
	} else {
		u.Parameters = true
		u.ParameterNames = append(u.ParameterNames, cmp.Or(Pattern(name), "*"))
	}
}

// awaitsUpload reports whether the resource has local code that has no place in S3 yet.
func (r *Resource) awaitsUpload() bool {
	for _, c := range codeProperties[r.Type] {
		if slices.ContainsFunc(r.declared.props.find(c.path), func(n *node) bool { return n.op == opUnread }) {
			return true
		}
	}
	return false
}

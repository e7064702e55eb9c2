package template

import (
	"bytes"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file handles templates with macros, such as Transform: AWS::Serverless-2016-10-31, which only CloudFormation can
// run. Reclaim reads the includes, replaces the local paths, and sends the template through Binding.Expand. It then
// parses the result, in which an AWS::Serverless::Function has become a function and a role. Start at withMacros.
//
// A nested SAM template may have a "late" parameter, whose value comes from a resource that may not exist yet, such as
// TableArn: !GetAtt Orders.Arn. SAM gets a placeholder instead. That works if SAM only passes the Ref through.

// Expansion is a template whose macros only CloudFormation can run.
type Expansion struct {
	Macros         []string
	Body           []byte    // JSON, with includes read and local paths replaced
	Parameters     value.Map // as texts; NoEcho ones are sensitive
	Stack, StackID string
	Repeatable     bool // the same body and parameters give the same result
}

const (
	extensionsMacro = "AWS::LanguageExtensions"
	includeMacro    = "AWS::Include"
)

// pending, followed by the parameter's name, is the placeholder of a late parameter.
const pending = "ReclaimPendingValue"

// macrosOf returns the names of a template's macros, except those that Reclaim runs itself.
func macrosOf(root *node) []string {
	var names []string
	root.walk(func(n *node) {
		inSection := n.key == "Transform" && n.up == root
		inFunction := n.key == "Fn::Transform" || n.tag == "!Transform"
		if !inSection && !inFunction {
			return
		}
		for _, call := range n.oneOrMore() {
			if call.op == opObject {
				call = call.get("Name")
			}
			if call == nil || !call.isText() {
				continue
			}
			builtIn := call.text == extensionsMacro || call.text == includeMacro
			if !builtIn && !slices.Contains(names, call.text) {
				names = append(names, call.text)
			}
		}
	})
	return names
}

// withMacros reads a template that has macros. Until they are expanded, the result has only the parts that they cannot change.
func (p *parser) withMacros(root *node, macros []string) *Template {
	onlySAM := len(macros) == 1 && macros[0] == samMacro
	p.late = true
	p.types = append(p.types, stackType) // expanding needs an account, whatever types the template names
	if p.binder != nil {
		if expanded := p.expanded(root, macros, onlySAM); expanded != nil {
			p.refs = nil
			p.file = expansionOf(p.path, expanded)
			return p.template(expanded)
		}
	}
	p.open = true
	p.refs = nil
	p.notices = append(p.notices, Notice{Message: words.MacroNotChecked.With(printable(strings.Join(macros, ", "))), Line: 1, Col: 1})
	if onlySAM {
		withoutSAM(root)
	} else {
		root.remove(func(m *node) bool { return m.key != "Parameters" })
	}
	return p.template(root)
}

// expanded asks for the template's expansion. It returns nil offline, after a problem, and while a lookup is open.
func (p *parser) expanded(root *node, macros []string, onlySAM bool) *node {
	b := p.binder
	t := p.prepare(root)
	late := p.lateParameters(t)
	runsExtensions := onlySAM && len(late) > 0 && transformIndex(root, extensionsMacro) >= 0
	if runsExtensions {
		p.runExtensions(t)
	}
	p.prepareSAM(root)
	x := Expansion{Macros: macros, Stack: b.Stack, StackID: b.StackID, Repeatable: onlySAM && isRepeatable(t)}
	if !onlySAM { // Any other macro may do anything with a placeholder.
		late = nil
	}
	sent := root
	var deferred deferredCalls
	if runsExtensions {
		sent = root.clone(nil)
		deferred = deferExtensions(sent)
	}
	src, ok := p.requestExpansion(t, &x, sent, late)
	if !ok {
		return nil
	}
	return p.readExpansion(src, root, x.Parameters, deferred)
}

// requestExpansion completes x and sends it, with placeholders for the late parameters. If SAM copies a placeholder
// into its result, SAM needs the real value. The request is then repeated, provided that the template states the value.
func (p *parser) requestExpansion(t *Template, x *Expansion, body *node, late []string) (src []byte, ok bool) {
	b := p.binder
	x.Parameters = p.macroParameters(t, late)
	broken := b.err != nil || len(p.problems)+len(b.problems) > 0
	incomplete := p.open || t.root.has(opUnread)
	if b.Expand == nil || broken || incomplete {
		return nil, false
	}
	x.Body = macroBody(body, late)
	src, b.err = b.Expand(*x)
	if b.err != nil {
		if p.placeRefusals(t.root, b.err) {
			b.err = nil
		}
		return nil, false
	}
	copied, passedThrough := splitCopied(late, src)
	for _, name := range copied {
		d := t.paramByName[name]
		p.known.tooLate(d.node, name, p.known.earlyArgumentText(d).v, words.HintMacroNeedsValue)
	}
	if len(copied) == 0 || len(p.problems) > 0 {
		return src, true
	}
	return p.requestExpansion(t, x, body, passedThrough)
}

// lateParameters returns the names of the parameters whose values come from resources.
func (p *parser) lateParameters(t *Template) (late []string) {
	for _, d := range t.parameters {
		if p.known.awaited(p.known.params[d.Name]) != "" {
			late = append(late, d.Name)
		}
	}
	return late
}

// splitCopied separates the late parameters whose placeholders appear in an expansion from the rest.
func splitCopied(late []string, expansion []byte) (copied, rest []string) {
	longestFirst := func(a, b string) int { return len(b) - len(a) } // The placeholder of TableArn contains that of Table.
	for _, name := range slices.SortedFunc(slices.Values(late), longestFirst) {
		placeholder := []byte(pending + name)
		if bytes.Contains(expansion, placeholder) {
			copied = append(copied, name)
		} else {
			rest = append(rest, name)
		}
		expansion = bytes.ReplaceAll(expansion, placeholder, nil)
	}
	return copied, rest
}

// isRepeatable reports whether SAM always expands a template and its parameters to the same result.
// A value in SSM can change, and AlwaysDeploy makes SAM name an API's deployment after the current time.
func isRepeatable(t *Template) bool {
	alwaysDeploys := false
	t.root.walk(func(n *node) {
		isOff := n.kind == value.Bool && n.scalar() == "false"
		alwaysDeploys = alwaysDeploys || (n.key == "AlwaysDeploy" && !isOff)
	})
	return !alwaysDeploys && !slices.ContainsFunc(t.parameters, (*parameter).FromSSM)
}

// prepare reads the included files, which CloudFormation cannot do. The result has only parameters and mappings.
func (p *parser) prepare(root *node) *Template {
	t := p.declarations(root)
	for _, m := range root.get("Mappings").members() {
		t.mappings[m.key] = m
	}
	p.known = p.binder.constants(t, &p.problems)
	root.walk(func(n *node) {
		if n.tag == "!Transform" && n.get("Name").is(includeMacro) {
			p.includeTagged(n)
		} else if n.get("Fn::Transform").get("Name").is(includeMacro) {
			p.transformed(n)
		}
	})
	return t
}

// macroParameters returns the parameter values for an expansion. The late parameters get placeholders.
func (p *parser) macroParameters(t *Template, late []string) value.Map {
	values := value.Map{}
	for _, d := range t.parameters {
		v := d.Default
		if text, given := p.binder.Parameters[d.Name]; given {
			v = value.Of(trimmed(text))
		} else if p.binder.args[d.Name] != nil && !slices.Contains(late, d.Name) {
			v = p.known.earlyArgumentText(d).v
		}
		switch {
		case slices.Contains(late, d.Name):
			v = value.Of(pending + d.Name)
		case p.known.tooLate(d.node, d.Name, v, words.HintMacroNeedsValue) || v.Kind() != value.String:
			p.open = true
		case d.NoEcho:
			v = v.AsSensitive()
		}
		values[d.Name] = v
	}
	return values
}

// macroBody is the JSON to send. Late parameters lose their constraints, which their placeholders would break.
func macroBody(root *node, late []string) []byte {
	for _, name := range late {
		n := root.get("Parameters").get(name)
		defer func(items []*node) { n.items = items }(n.items)
		n.items = []*node{n.member("Type", "String")}
	}
	var b bytes.Buffer
	root.writeJSON(&b)
	return b.Bytes()
}

// readExpansion reads what CloudFormation made of source.
func (p *parser) readExpansion(src []byte, source *node, parameters value.Map, deferred deferredCalls) *node {
	reader := &parser{path: p.path + " (expanded)"}
	root := reader.read(src)
	p.problems = append(p.problems, reader.problems...)
	if root == nil {
		return nil
	}
	if left := macrosOf(root); len(left) > 0 {
		p.fail(source, "", words.MacroLeftOver.With(printable(strings.Join(left, ", "))))
		return nil
	}
	if complete := deferred.restore(root); !complete {
		p.fail(source, words.HintPlainValue, words.MacroLeftOver.With(extensionsMacro))
		return nil
	}
	placeLike(root, source, 0)
	placeGlobals(root, source)
	markSecrets(root, parameters)
	restoreApplications(root)
	for _, n := range root.get("Parameters").members() {
		if original := source.get("Parameters").get(n.key); original != nil {
			n.items = original.items
		}
	}
	return root
}

// placeLike gives generated nodes the position of the source that they most likely came from: OrdersRole that of Orders.
func placeLike(n, source *node, depth int) {
	n.line = source.line
	n.col = source.col
	n.keyLine = source.keyLine
	n.keyCol = source.keyCol
	for _, m := range n.items {
		origin := &node{line: source.line, col: source.col, keyLine: source.keyLine, keyCol: source.keyCol}
		for _, s := range source.members() {
			// Only logical IDs, at depth 1, are matched by their beginning. The longest match wins.
			fits := s.key == m.key || (depth == 1 && strings.HasPrefix(m.key, s.key))
			if fits && len(s.key) > len(origin.key) {
				origin = s
			}
		}
		placeLike(m, origin, depth+1)
	}
}

// placeGlobals gives the properties that SAM has taken from the section Globals their positions in that section.
func placeGlobals(root, source *node) {
	var place func(n, own, global *node)
	place = func(n, own, global *node) {
		for _, m := range n.members() {
			switch inherited := global.get(m.key); {
			case inherited == nil:
			case own.get(m.key) == nil:
				placeLike(m, inherited, belowIDs)
			default: // SAM merges maps, such as the variables of an environment.
				place(m, own.get(m.key), inherited)
			}
		}
	}
	if source.get("Globals") == nil {
		return
	}
	for _, r := range source.get("Resources").members() {
		if typ := r.get("Type"); typ != nil {
			global := source.get("Globals").get(strings.TrimPrefix(typ.text, samPrefix))
			place(root.get("Resources").get(r.key).get("Properties"), r.get("Properties"), global)
		}
	}
}

// belowIDs is a depth for placeLike at which no key is a logical ID.
const belowIDs = 2

// markSecrets keeps a NoEcho value sensitive where a macro copied it into the template (S32).
func markSecrets(root *node, parameters value.Map) {
	for _, v := range parameters {
		if secret := v.Reveal(); v.Sensitive() && secret != "" && !v.HasReference() {
			root.walk(func(n *node) { n.secret = n.secret || strings.Contains(n.text, secret) })
		}
	}
}

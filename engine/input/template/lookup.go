package template

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file has the functions whose values come from the account: Fn::GetAZs, Fn::ImportValue and Fn::GetStackOutput.
// This package never calls AWS. So in a first Bind, !ImportValue events is unknown, and the graph lists that question
// as a resource.Lookup. The caller finds the export, and binds again with the answer in Binding.Answers.

// retention says how a lookup's answer may be kept.
type retention uint8

const (
	keepHash retention = iota + 1 // a nested template, of which the graph keeps only the hash
	keepPlain
	keepSealed // a NoEcho parameter has it
)

// hintsIfMissing has advice for the lookups that only another stack can answer.
var hintsIfMissing = map[resource.LookupKind]string{
	resource.LookupExport: words.HintDeployProvider,
	resource.LookupOutput: words.HintDeployProvider,
}

// lookup returns a lookup's answer. Without one the value is unknown, and the graph lists the lookup.
func (e *evaluation) lookup(n *node, q resource.Lookup) result {
	a, ok := e.answers[q]
	if e.asked != nil {
		e.asked[q] = max(e.asked[q], keepPlain)
	}
	mayBeMissing := e.lenient || (e.exportsPending && q.Kind == resource.LookupExport)
	if !ok || (!a.Found() && mayBeMissing) {
		return result{v: value.Wait(q.String()), at: n}
	}
	if !a.Found() {
		return e.foundNothing(n, q)
	}
	if a.Usable().HasReference() {
		return e.bad(n, "", words.SecretFromOutside.With(printable(q.String())))
	}
	return result{v: a.Usable(), at: n}
}

// foundNothing reports a lookup without a value. The problem keeps the lookup, so that a caller can tell which stack would answer it.
func (e *evaluation) foundNothing(n *node, q resource.Lookup) result {
	before := len(*e.problems)
	placeholder := e.badOfKind(MissingOutsideValue, n, hintsIfMissing[q.Kind], words.NothingThere.With(printable(q.String())))
	if len(*e.problems) > before { // A full list takes no more.
		(*e.problems)[before].Lookup = q
	}
	return placeholder
}

// storedLookup is like lookup, but refuses a name that is made from a secret. The store needs these names in plain
// text, to protect an export, to order stacks or to keep zones. m describes the parts of the name.
func (e *evaluation) storedLookup(n *node, q resource.Lookup, m mix, function string) result {
	if m.sensitive {
		return e.bad(n, words.HintRemoveNoEcho, words.SecretInLookup.With(function))
	}
	return e.lookup(n, q)
}

func (p *parser) zones(n, arg *node, in context) {
	if arg.op == opLiteral && arg.kind == value.Null { // as many templates have it
		arg.kind = value.String
	}
	p.compile(arg, in)
	n.become(opZones, arg)
}

func (e *evaluation) zones(n *node) result {
	var m mix
	region := e.scalar(&m, e.eval(n.items[0]), "Fn::GetAZs")
	if m.unknown {
		return result{v: m.apply(value.Value{}), at: n}
	}
	if region == e.pseudo["AWS::Region"].Reveal() {
		region = ""
	}
	m.sensitive = m.sensitive && region != ""
	return e.storedLookup(n, resource.Lookup{Kind: resource.LookupZones, Region: region}, m, "Fn::GetAZs")
}

// importValue compiles Fn::ImportValue, whose name cannot depend on a resource.
func (p *parser) importValue(n, arg *node, in context) {
	p.compile(arg, max(in, inConstant))
	n.become(opImport, arg)
}

func (e *evaluation) importValue(n *node) result {
	var m mix
	name := e.scalar(&m, e.eval(n.items[0]), "Fn::ImportValue")
	if m.unknown {
		return result{v: m.apply(value.Value{}), at: n}
	}
	if o, ok := e.exports[name]; ok {
		return e.nestedOutput(n, o)
	}
	return e.storedLookup(n, resource.Lookup{Kind: resource.LookupExport, Name: name}, m, "Fn::ImportValue")
}

// outputOf are the members of Fn::GetStackOutput, in the order of its items.
var outputOf = []string{"StackName", "OutputName", "Region", "RoleArn"}

func (p *parser) stackOutput(n, arg *node, _ context) {
	if !p.isMap(arg, "the argument of Fn::GetStackOutput") {
		return
	}
	p.members(arg, map[string]string{"StackName": "", "OutputName": "", "Region": "", "RoleArn": ""}, "Fn::GetStackOutput")
	items := make([]*node, len(outputOf))
	for i, name := range outputOf {
		items[i] = arg.get(name)
		switch {
		case items[i] != nil:
			p.compile(items[i], inConstant)
		case i < 2:
			p.fail(arg, "Add "+name, words.GetStackOutputWithout.With(name))
		default:
			items[i] = &node{kind: value.String, line: n.line, col: n.col}
		}
	}
	if items[0] != nil && items[1] != nil {
		n.become(opOutputOf, items...)
	}
}

func (e *evaluation) stackOutput(n *node) result {
	var m mix
	texts := e.scalars(&m, n.items, "Fn::GetStackOutput")
	if m.unknown {
		return result{v: m.apply(value.Value{}), at: n}
	}
	if texts[2] == e.pseudo["AWS::Region"].Reveal() {
		texts[2] = ""
	}
	q := resource.Lookup{Kind: resource.LookupOutput, Name: texts[0], Output: texts[1], Region: texts[2], Role: texts[3]}
	return e.storedLookup(n, q, m, "Fn::GetStackOutput")
}

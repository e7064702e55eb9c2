package template

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// bound is a template with its parameters, scope, conditions and schemas. It is immutable after Bind.
type bound struct {
	*Template
	nesting
	tags     value.Map // of the top stack
	base     string
	params   map[string]value.Value
	pseudo   map[string]value.Value
	conds    map[string]value.Value
	excluded map[string]string // resources that do not exist: ID to the condition that is false
	schemas  map[string]*resource.Schema
	answers  map[resource.Lookup]resource.Answer
}

// binder collects the problems of one Bind.
type binder struct {
	*bound
	Binding
	problems Problems
	*gathered
}

func newBinder(in Binding, place nesting, all *gathered) *binder {
	return &binder{Binding: in, gathered: all, bound: &bound{nesting: place, tags: value.Of(in.Tags).Fields(), answers: in.Answers,
		params: map[string]value.Value{}, conds: map[string]value.Value{}, excluded: map[string]string{}, schemas: map[string]*resource.Schema{}}}
}

// constants evaluates the values that parsing needs, from parameters and mappings.
func (b *binder) constants(t *Template, into *Problems) *evaluation {
	b.Template = t
	b.folder()
	b.parameters()
	b.pseudo = pseudoValues(b.Binding)
	e := b.evaluation()
	e.problems = into
	return e
}

func (b *binder) fail(n *node, hint string, f words.Fact) {
	b.evaluation().fail(n, hint, f)
}

// Bind builds the graph of one stack, offline. The error is Problems, including those of Parse, in file order. If a condition depends on
// an unknown pseudo parameter, both outcomes are checked and its resources count as existing.
func (t *Template) Bind(in Binding) (*Graph, error) {
	if in.Source != nil {
		in.Source.apply(&in)
	}
	b := newBinder(in, nesting{}, newGathered())
	b.top = t.path
	g := b.bind(t)
	if b.err != nil {
		return nil, b.err
	}
	if len(b.problems) > 0 {
		return nil, append(b.problems, b.repeats...).sorted()
	}
	b.finish(g)
	return g, nil
}

// bind makes the graph of one template, with its nested stacks.
func (b *binder) bind(t *Template) *Graph {
	in := b.Binding
	b.Template = t.reparse(newBinder(in, b.nesting, b.gathered))
	t, b.problems = b.Template, slices.Clone(b.broken)
	b.read.templates[b.prefix] = t.file
	b.repeats = append(b.repeats, t.repeatedKeys()...)
	if t.open {
		b.unread = append(b.unread, t.path)
	}
	if in.MayBeEmpty || t.open {
		b.problems = slices.DeleteFunc(b.problems, func(p Problem) bool { return p.Code == words.NoResources })
	}
	b.folder()
	values, missing := b.parameters()
	g := &Graph{Path: t.path, SHA256: t.sha, Base: b.base, Stack: in.Stack, StackID: in.StackID, Scope: in.Scope,
		Parameters: values, Notices: slices.Clone(t.notices), bound: b.bound, byID: map[string]*Resource{}}
	b.missing(g, missing)
	b.pseudo = pseudoValues(in)
	b.types()
	b.attributes()
	b.conditions()
	b.exclude()
	b.rules(g)
	b.convertOpenAPI()
	b.nest(g)
	b.graph(g)
	b.addOutputs(g)
	b.flatten(g)
	b.implySecrets(g)
	return g
}

func (b *binder) folder() {
	base := b.Base
	if base == "" {
		base = filepath.Dir(b.path)
	}
	abs, err := filepath.Abs(base)
	if err != nil {
		b.fail(b.root, words.HintFolder, words.NoFolder.With(printable(err.Error())))
	}
	b.base = abs
}

// parameters assigns the values. A missing or bad one counts as unknown, so that the rest of the template is still checked.
func (b *binder) parameters() (out value.Map, missing []*parameter) {
	out = value.Map{}
	for _, name := range slices.Sorted(maps.Keys(b.Parameters)) {
		if b.paramByName[name] == nil {
			b.fail(b.at("Parameters").atKey(), didYouMean(name, keys(b.paramByName)), words.UnknownParameter.With(quote(name)))
		}
	}
	for _, p := range b.Template.parameters {
		text, given := b.Parameters[p.Name]
		hash, withheld := b.withheldParameter(p)
		switch {
		case b.args[p.Name] != nil:
			b.params[p.Name] = b.evaluation().argumentText(p).v
			continue
		case given:
		case withheld:
			b.params[p.Name] = value.Wait(Withheld{Parameter: p.Name, Hash: hash}.wait()).AsSensitive()
			out[p.Name] = hash
			continue
		case p.badDefault: // reported already
			b.params[p.Name] = value.Wait(p.Name)
			continue
		case p.Default.IsSet():
			text = p.Default.Reveal()
		default:
			missing = append(missing, p)
			b.params[p.Name] = value.Wait(p.Name)
			if b.MayLackParameters {
				b.params[p.Name] = p.notGiven()
			}
			continue
		}
		if wrong, hint := p.check(text); wrong != "" {
			b.fail(p.node.atKey(), hint, words.BadValue.With(wrong))
			b.params[p.Name] = value.Wait(p.Name)
			continue
		}
		b.params[p.Name], out[p.Name] = p.value(text), p.value(text)
		if p.fromSSM() {
			b.params[p.Name], out[p.Name] = value.Of(text), value.Of(text)
		}
	}
	return out, missing
}

// at returns the named section, else the whole template.
func (b *binder) at(section string) *node {
	if n := b.root.get(section); n != nil {
		return n
	}
	return b.root
}

// types looks every type up, whether its resources exist or not.
func (b *binder) types() {
	missing := map[string]int{}
	for _, d := range b.Template.resources {
		if d.badType || d.makesNothing() || d.typ == stackType || b.schemas[d.typ] != nil {
			continue
		}
		if b.Schemas != nil {
			if s, ok := b.Schemas(d.typ); ok && !(s.Local && b.remote()) {
				b.schemas[d.typ] = s
				continue
			}
		}
		at, known := missing[d.typ]
		if !known {
			at = len(b.problems)
			hint, fact := b.typeProblem(d.typ)
			b.fail(d.typeNode, hint, fact)
			b.problems.about(d.typ, at)
			missing[d.typ] = at
		}
		if at < len(b.problems) { // otherwise the list of problems is full
			b.problems[at].Count++
		}
	}
}

// attributes checks every GetAtt against the schema of its resource, also in branches that are not taken.
func (b *binder) attributes() {
	for _, n := range b.refs {
		if n.op != opGetAtt || b.Template.byID[n.text] == nil {
			continue
		}
		s := b.schemas[b.Template.byID[n.text].typ]
		if s == nil || s.Gives(n.attr) {
			continue
		}
		var names []string
		for _, o := range s.Outputs {
			names = append(names, o.Name)
		}
		hint := didYouMean(n.attr, names)
		if hint == "" && len(names) > 0 {
			hint = words.HintItHas.With(strings.Join(names, ", ")).String()
		}
		before := len(b.problems)
		b.fail(n, hint, words.UnknownAttribute.With(s.Type, quote(n.attr)))
		b.problems.about(s.Type, before)
	}
}

// evaluation returns an evaluation without facts that reports to the binder.
func (b *binder) evaluation() *evaluation {
	return &evaluation{bound: b.bound, problems: &b.problems, asked: b.asked, optional: b.optionalStack}
}

// graph evaluates each existing resource once to check it and find its dependencies, then sorts them.
func (b *binder) graph(g *Graph) {
	needs := map[string]map[string]*node{}
	var ids []string
	for _, d := range b.Template.resources {
		if b.excluded[d.id] != "" || d.makesNothing() {
			continue
		}
		g.notices(d)
		r := &Resource{ID: d.id, Type: d.typ, Schema: b.schemas[d.typ], Line: int(d.line), Col: int(d.col),
			DeletionPolicy: d.deletionPolicy, UpdateReplacePolicy: d.updateReplacePolicy, declared: d, bound: b.bound}
		e := b.under(d.condition)
		e.needs = b.explicit(d)
		if !d.badProps {
			e.properties(r)
			g.Notices = append(g.Notices, e.warnings...)
		}
		needs[d.id], ids = e.needs, append(ids, d.id)
		r.DependsOn = slices.Sorted(maps.Keys(e.needs))
		g.byID[d.id] = r
	}
	b.keepHandlers(g, ids, needs)
	for _, c := range b.openCycles(ids, needs) {
		b.fail(needs[c[0]][c[1]], words.HintBreakCycle, words.ResourcesInCircle.With(draw(c)))
	}
	for _, id := range order(ids, needs) {
		g.Resources = append(g.Resources, g.byID[id])
	}
}

// addOutputs checks and adds the outputs that exist.
func (b *binder) addOutputs(g *Graph) {
	exported := map[string]string{}
	for _, o := range b.Template.outputs {
		if o.condition != nil && isFalse(b.conds[o.condition.text]) {
			continue
		}
		e := b.under(o.condition)
		g.Outputs = append(g.Outputs, OutputDef{Name: o.name, Description: o.description, Line: int(o.line), Col: int(o.col),
			value: o.value, export: o.export, bound: b.bound, optional: e.optional})
		e.output(o.value)
		if o.export != nil {
			name := e.exportName(o.export)
			if e.optional { // it may exclude the other export of this name
				continue
			}
			if first := exported[name]; name != "" && first != "" {
				e.fail(o.export, words.HintRenameOne, words.ExportTwice.With(first, o.name))
			}
			exported[name] = o.name
		}
	}
}

// explicit returns the existing resources in DependsOn. One that creates nothing is replaced by its own dependencies.
func (b *binder) explicit(d *declared) map[string]*node {
	out := make(map[string]*node, len(d.dependsOn))
	var passed []*declared
	for todo := slices.Clone(d.dependsOn); len(todo) > 0; todo = todo[1:] {
		n := todo[0]
		switch to := b.Template.byID[n.text]; {
		case to == nil || b.excluded[n.text] != "":
		case !to.makesNothing():
			out[n.text] = n
		case !slices.Contains(passed, to):
			passed, todo = append(passed, to), append(todo, to.dependsOn...)
		}
	}
	return out
}

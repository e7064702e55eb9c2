package template

import (
	"errors"
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file binds a template of which only a part will be deployed. For example, a rollback has removed the export that the
// function Api imports, and a hotfix deploys only the function Worker. The import is then unknown instead of a problem, and
// the planner checks that no selected resource needs it.

// bindPart is Bind with Binding.MayLackImports. A condition or an export's name still needs its imports, because they decide
// what the stack has.
func (t *Template) bindPart(in Binding) (*Graph, error) {
	in.MayLackImports = false
	in.Answers = maps.Clone(in.Answers)
	var lacked Problems
	for {
		g, err := t.Bind(in)
		if err == nil {
			g.lacked = lacked
			g.Answers = slices.DeleteFunc(g.Answers, func(a resource.Answered) bool { return slices.Contains(g.MissingImports(), a.Lookup) })
			if err := g.CheckImportsOf(g.decidingValues()...); err != nil {
				return nil, err
			}
			return g, nil
		}
		problems, _ := errors.AsType[Problems](err)
		missing := lists.Filter(problems, func(p Problem) bool { return resource.Answered{Lookup: p.Lookup}.IsFromStack() })
		if len(missing) == 0 {
			return nil, err
		}
		for _, p := range missing {
			in.Answers[p.Lookup] = resource.Answer{Value: value.Wait(p.Lookup.String())}
		}
		lacked = append(lacked, missing...)
	}
}

// MissingImports returns the imports that are unknown because of Binding.MayLackImports.
func (g *Graph) MissingImports() []resource.Lookup {
	if len(g.lacked) == 0 {
		return nil
	}
	return lists.Unique(lists.Map(g.lacked, func(p Problem) resource.Lookup { return p.Lookup }))
}

// LacksImportFor reports whether a value needs a missing import.
func (g *Graph) LacksImportFor(v value.Value) bool { return g.CheckImportsOf(v) != nil }

// CheckImportsOf returns the Problems of the missing imports that some values need, or nil.
func (g *Graph) CheckImportsOf(values ...value.Value) error {
	if len(g.lacked) == 0 {
		return nil
	}
	awaited := value.ListOf(values...).Waits()
	needed := lists.Filter(g.lacked, func(p Problem) bool { return slices.Contains(awaited, p.Lookup.String()) })
	return Problems(needed).sorted()
}

// decidingValues returns the conditions and the export names of a stack, and the conditions of its nested stacks.
func (g *Graph) decidingValues() []value.Value {
	values := g.bound.conditionValues()
	for _, o := range g.Outputs {
		if o.export != nil {
			e := &evaluation{bound: o.bound, problems: new(Problems)}
			values = append(values, e.eval(o.export).v)
		}
	}
	return values
}

func (b *bound) conditionValues() []value.Value {
	values := slices.Collect(maps.Values(b.conds))
	for _, child := range b.children {
		values = append(values, child.bound.conditionValues()...)
	}
	return values
}

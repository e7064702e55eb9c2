package inspect

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// Unmangling is a cfn.Service whose templates have their characters outside ASCII back, as far as reads of the resources show them.
// Without them, an import would find drift where there is none, and the template that it sends back would write ? into the resources.
type Unmangling struct {
	cfn.Service
	Cloud   resource.Cloud
	Scope   resource.Scope
	Schemas func(typ string) (*resource.Schema, bool)
}

// Inspect implements cfn.Service. It reads only the resources that have a ? in their properties.
func (u Unmangling) Inspect(ctx context.Context, described *cfn.Stack) error {
	if err := u.Service.Inspect(ctx, described); err != nil || !bytes.ContainsRune(described.Template, '?') {
		return err
	}
	if err := described.UnmangleLogic(); err != nil {
		return err
	}
	env := Env{Cloud: u.Cloud, Schemas: u.Schemas}
	s := &stack{Stack: described}
	s.graph, s.unbound = s.bind(env, u.Scope, nil) // the import reports a template that cannot be bound
	c := &checker{stack: s, known: plan.NewKnown()}
	texts := map[string][]string{}
	for _, r := range s.declared() {
		from, ok := reader(env, u.Scope, r.Type)
		if !ok || !strings.Contains(value.OfMap(r.Sketch(c.attributes)).String(), "?") {
			continue
		}
		found := locate(ctx, from, s.Resources[r.ID].Physical, c.resolve(ctx, from.Provider, r.ID))
		if found.Err != nil {
			return fmt.Errorf("read %s: %w", r.ID, found.Err)
		}
		if found.Object != nil {
			texts[r.ID] = textsIn(found.Object.Params)
		}
	}
	return described.Unmangle(texts)
}

func textsIn(params value.Map) (texts []string) {
	value.OfMap(params).Walk("", func(_ value.Path, v value.Value) bool {
		if text, ok := v.Str(); ok {
			texts = append(texts, text)
		}
		return true
	})
	return texts
}

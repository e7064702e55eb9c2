package cli

import (
	"context"
	"maps"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// checkReset refuses a --reset-parameter that cannot be carried out.
func (t *target) checkReset(declared []template.Parameter) error {
	var names []string
	for _, p := range declared {
		names = append(names, p.Name)
	}
	for _, name := range t.reset {
		_, given := t.params[name]
		switch i := slices.Index(names, name); {
		case i < 0:
			return usage("--reset-parameter %s: the template has no such parameter%s", name, nearest(name, names))
		case given:
			return usage("--reset-parameter %s: --parameters or %s gives it a value too", name, stacksName)
		case !declared[i].Default.IsSet():
			return usage("--reset-parameter %s: it has no default", name)
		}
	}
	return nil
}

// open are the declared parameters that may keep their last value.
func (t *target) open(declared []template.Parameter) []template.Parameter {
	return slices.DeleteFunc(declared, func(p template.Parameter) bool {
		_, given := t.params[p.Name]
		return !t.keeps || given || slices.Contains(t.reset, p.Name)
	})
}

// withLast returns the target with the values of the last deploy, but for its secrets.
func (t target) withLast(open []template.Parameter, last value.Map) target {
	t.params = maps.Clone(t.params)
	for _, p := range open {
		if text, err := parameterText(last[p.Name]); err == nil && !last[p.Name].HasSensitive() {
			t.params[p.Name], t.kept = text, append(t.kept, p.Name)
		}
	}
	return t
}

// keepParameters gives the parameters that the call leaves out the values of the stack's last deploy.
func (t *target) keepParameters(ctx context.Context, w *work, from *template.Template) error {
	open := t.open(from.Parameters())
	if len(open) == 0 {
		return nil
	}
	last, err := read(ctx, w.store, func(v record.View) (value.Map, error) { return plan.LastParameters(v, w.stack) })
	if err != nil {
		return err
	}
	for _, p := range open {
		if last[p.Name].HasSensitive() && p.Default.IsSet() && !value.Equal(last[p.Name], w.sealer.Seal(p.Default)) {
			return words.SecretNeeded.With(p.Name)
		}
	}
	*t = t.withLast(open, last)
	return nil
}

// possibleParameters are those that the target would have as each recorded stack of its name. Only the cloud can say which it is.
func (a *ahead) possibleParameters(ctx context.Context, at *target, from *template.Template) (out []map[string]string) {
	<-a.done
	open := at.open(from.Parameters())
	if a.store == nil || len(open) == 0 {
		return nil
	}
	_ = a.store.Read(ctx, func(v record.View) error { // the template's own problems are reported instead
		ids, err := v.Stacks()
		for _, id := range ids {
			if id.Name != at.name {
				continue
			}
			if last, err := plan.LastParameters(v, id); err == nil && len(last) > 0 {
				out = append(out, at.withLast(open, last).params)
			}
		}
		return err
	})
	return out
}

// parametersMoved reports whether the plan sets other parameters than the last deploy.
func parametersMoved(ctx context.Context, w *work, p *plan.Plan) (bool, error) {
	if len(p.Template.Parameters) == 0 {
		return false, nil
	}
	last, err := read(ctx, w.store, func(v record.View) (value.Map, error) { return plan.LastParameters(v, w.stack) })
	same := func(a, b value.Value) bool { return a.HasSensitive() && b.HasSensitive() || value.Equal(a, b) }
	return !maps.EqualFunc(last, p.SetParameters(), same), err
}

package app

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// envPrefix starts the names of environment variables that set parameters.
const envPrefix = "RECLAIM_PARAM_"

// mergeParameters fills in what the request omits: from an earlier plan, then the environment, then reclaim.yaml.
func (a *App) mergeParameters(t *target, declared []template.Parameter) {
	var fromEnv []string
	for _, p := range declared {
		if _, given := t.params[p.Name]; given || slices.Contains(t.reset, p.Name) {
			continue
		}
		if v, ok := t.inherited[p.Name]; ok {
			t.params[p.Name] = v
		} else if v := a.Getenv(envPrefix + p.Name); v != "" {
			t.params[p.Name], fromEnv = v, append(fromEnv, envPrefix+p.Name)
		}
	}
	if len(fromEnv) > 0 {
		a.notify("using %s from the environment", ShortList(fromEnv))
	}
	maps.DeleteFunc(t.listed, func(name, _ string) bool {
		_, overridden := t.params[name]
		return overridden
	})
	maps.Copy(t.params, t.listed)
	a.recallParameters(t, declared)
}

func (t *target) checkReset(declared []template.Parameter) error {
	var names []string
	for _, p := range declared {
		names = append(names, p.Name)
	}
	for _, name := range t.reset {
		_, given := t.params[name]
		switch i := slices.Index(names, name); {
		case i < 0:
			return fmt.Errorf("--reset-parameter %s: the template has no such parameter%s", name, DidYouMean(name, names))
		case given:
			return fmt.Errorf("--reset-parameter %s: --parameters or %s gives it a value too", name, configName)
		case !declared[i].Default.IsSet():
			return fmt.Errorf("--reset-parameter %s: it has no default", name)
		}
	}
	return nil
}

// keepable returns the parameters that may keep the last deploy's value.
func (t *target) keepable(tmpl *template.Template) []template.Parameter {
	return slices.DeleteFunc(tmpl.Parameters(), func(p template.Parameter) bool {
		_, given := t.params[p.Name]
		return !t.keepLast || given || slices.Contains(t.reset, p.Name)
	})
}

// keeping returns a copy of the target with the last deploy's values.
func (t target) keeping(keepable []template.Parameter, last value.Map) target {
	t.params = maps.Clone(t.params)
	values := readableParameters(last)
	for _, p := range keepable {
		if v, ok := values[p.Name]; ok {
			t.params[p.Name], t.kept = v, append(t.kept, p.Name)
		}
	}
	return t
}

// keepParameters gives omitted parameters the last deploy's values. A secret must not silently fall back to its default.
func (a *App) keepParameters(ctx context.Context, w *workspace, t *target, tmpl *template.Template) error {
	keepable := t.keepable(tmpl)
	if len(keepable) == 0 {
		return nil
	}
	last, err := a.lastParameters(ctx, w.stack)
	if err != nil {
		return err
	}
	for _, p := range keepable {
		if last[p.Name].HasSensitive() && p.Default.IsSet() && !value.Equal(last[p.Name], w.sealer.Seal(p.Default)) {
			return words.SecretNeeded.With(p.Name)
		}
	}
	*t = t.keeping(keepable, last)
	return nil
}

// withLastParameters returns the target once for each recorded stack of its name. Only AWS can tell which one is meant.
// It ignores errors, because the caller then reports the template's own problems.
func (a *App) withLastParameters(ctx context.Context, t *target, tmpl *template.Template) (out []target) {
	keepable := t.keepable(tmpl)
	if _, err := a.openStore(StoreOptions{AsItIs: true}); err != nil || len(keepable) == 0 {
		return nil
	}
	ids, _ := a.StackIDs(ctx)
	for _, id := range ids {
		if id.Name != t.name {
			continue
		}
		if last, err := a.lastParameters(ctx, id); err == nil && len(last) > 0 {
			out = append(out, t.keeping(keepable, last))
		}
	}
	return out
}

func (a *App) lastParameters(ctx context.Context, id record.StackID) (value.Map, error) {
	return read(ctx, a, func(v record.View) (value.Map, error) { return plan.LastParameters(v, id) })
}

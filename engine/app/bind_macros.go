package app

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path/filepath"

	"reclaim/engine/input/macro"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// expander returns nil for a stack outside AWS.
func (a *App) expander(w *workspace) *macro.Expander {
	if w.stack.Scope.IsLocal() {
		return nil
	}
	return &macro.Expander{Service: w.cloud.Macros, Scope: w.stack.Scope, Dir: filepath.Join(w.store.Dir(), "macros"), Sealer: w.sealer,
		Owner: a.Owner, Alive: a.alive, Now: a.Now, Notify: a.notify, Results: map[string][]byte{}}
}

// cleanUpMacros deletes the temporary stacks of killed plans.
func (a *App) cleanUpMacros(ctx context.Context, w *workspace) {
	if e := a.expander(w); e != nil && !a.ReadOnly {
		e.CleanUp(ctx)
	}
}

// expand returns the function that expands a target's macros, and collects the results in t.expansions.
func (a *App) expand(ctx context.Context, w *workspace, t *target) func(template.Expansion) ([]byte, error) {
	a.cleanUpMacros(ctx, w)
	e := a.expander(w)
	if e == nil {
		return nil
	}
	maps.Copy(e.Results, t.expansions)
	t.expansions = e.Results
	e.Frozen = t.basis != nil // a saved plan keeps the results that were reviewed
	e.Consent = func(macros string) error {
		file, err := a.Project()
		if err != nil || a.Asked.Transform || file.Transform {
			return err
		}
		return macroConsentError{words.MacroConsent.With(macros, w.stack.Scope)}
	}
	return func(x template.Expansion) ([]byte, error) { return e.Expand(ctx, x) }
}

// macroConsentError means that a template has macros, and the user has not allowed CloudFormation to expand them.
type macroConsentError struct{ words.Fact }

func (e macroConsentError) Unwrap() error { return e.Fact }

// TransformQuestion returns what to ask the user if a plan failed for lack of consent to expand macros.
func TransformQuestion(err error) (question string, ok bool) {
	lacking, ok := errors.AsType[macroConsentError](err)
	return words.Fact{Code: words.MacroQuestion, Args: lacking.Args}.String(), ok
}

// AllowTransform saves the user's consent in reclaim.yaml.
func (a *App) AllowTransform() error {
	file, err := a.Project()
	if err != nil || file.Transform {
		return err
	}
	a.notify(words.ConsentSaved.With(cmp.Or(fileutil.Relative(file.Path), project.FileName)))
	return file.AllowTransform()
}

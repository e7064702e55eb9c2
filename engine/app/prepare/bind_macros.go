package prepare

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path/filepath"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/macro"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// expander returns the stack's macro expander, or nil for a local stack.
func (bd *Binder) expander(w *workspace.Stack) *macro.Expander {
	if w.ID.Scope.IsLocal() {
		return nil
	}
	return &macro.Expander{Service: w.Cloud.Macros, Scope: w.ID.Scope, Dir: filepath.Join(w.Store.Dir(), "macros"), Sealer: w.Sealer,
		Owner: bd.Owner, Alive: bd.IsAlive, Now: bd.Now, Notify: bd.Tell, Results: map[string][]byte{}}
}

// CleanUpMacros deletes the temporary CloudFormation stacks that a killed process created to expand macros.
func (bd *Binder) CleanUpMacros(ctx context.Context, w *workspace.Stack) {
	if e := bd.expander(w); e != nil && !bd.ReadOnly {
		e.CleanUp(ctx)
	}
}

// expand returns the function that expands a target's macros and collects the results in t.Expansions. It returns nil
// for a local stack. It first calls CleanUpMacros.
func (bd *Binder) expand(ctx context.Context, w *workspace.Stack, t *Target) func(template.Expansion) ([]byte, error) {
	bd.CleanUpMacros(ctx, w)
	e := bd.expander(w)
	if e == nil {
		return nil
	}
	maps.Copy(e.Results, t.Expansions)
	t.Expansions = e.Results
	e.Tags = t.Tags()
	e.Frozen = t.Basis != nil // a saved plan keeps the results that were reviewed
	e.Consent = func(macros string) error {
		file, err := bd.Project() // The user may have allowed macros since the stack was opened.
		if err != nil || bd.Asked.Transform || file.Transform {
			return err
		}
		return macroApprovalError{words.MacroConsent.With(macros, w.ID.Scope)}
	}
	return func(x template.Expansion) ([]byte, error) { return e.Expand(ctx, x) }
}

// macroApprovalError means that a template has macros, and the user has not allowed CloudFormation to expand them.
type macroApprovalError struct{ words.Message }

func (e macroApprovalError) Unwrap() error { return e.Message }

// TransformQuestion returns the question to ask the user if planning failed because macro expansion was not approved.
func TransformQuestion(err error) (question string, ok bool) {
	lacking, ok := errors.AsType[macroApprovalError](err)
	return words.Message{Code: words.MacroQuestion, Args: lacking.Args}.String(), ok
}

// AllowTransform saves the user's approval of macro expansion in reclaim.yaml.
func (bd *Binder) AllowTransform() error {
	bd.ReloadProject() // The file may have been edited while the question was shown.
	defer bd.ReloadProject()
	file, err := bd.Project()
	if err != nil || file.Transform {
		return err
	}
	bd.Tell(words.ConsentSaved.With(cmp.Or(fileutil.Relative(file.Path), project.FileName)))
	return file.AllowTransform()
}

package app

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"reclaim/engine/macro"
	"reclaim/engine/template"
	"reclaim/engine/words"
)

// transformValue is the only value of "transform" in reclaim.yaml.
const transformValue = "cloudformation"

// expander returns nil for a stack outside AWS.
func (a *App) expander(w *workspace) *macro.Expander {
	cloud, ok := w.cloud.(interface{ Macros() macro.Service })
	if !ok || w.stack.Scope.IsLocal() {
		return nil
	}
	return &macro.Expander{Service: cloud.Macros, Scope: w.stack.Scope, Dir: filepath.Join(w.store.Dir(), "macros"), Sealer: w.sealer,
		Owner: a.Owner, Alive: a.alive, Now: a.Now, Notify: a.notifyFact, Results: map[string][]byte{}}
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
	t.expansions, e.Frozen = e.Results, t.basis != nil
	e.Consent = func(macros string) error {
		config, err := a.findConfig()
		if err != nil || a.Transform || config != nil && config.transform {
			return err
		}
		return words.MacroConsent.With(macros, w.stack.Scope)
	}
	return func(x template.Expansion) ([]byte, error) { return e.Expand(ctx, x) }
}

// TransformQuestion returns what to ask the user if a plan failed for lack of consent to expand macros.
func TransformQuestion(err error) (question string, ok bool) {
	f, _ := errors.AsType[words.Fact](err)
	return words.Fact{Code: words.MacroQuestion, Args: f.Args}.String(), f.Code == words.MacroConsent
}

// AllowTransform saves the user's consent in reclaim.yaml.
func (a *App) AllowTransform() error {
	config, err := a.findConfig()
	if err != nil || config != nil && config.transform {
		return err
	}
	path := absolute(configName)
	if config != nil {
		path = config.path
	}
	old, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	line := "transform: " + transformValue + "\n"
	if len(old) > 0 && !strings.HasSuffix(string(old), "\n") {
		line = "\n" + line
	}
	if added, _ := (&configReader{path: path}).read(append(old, line...)); added == nil || !added.transform {
		return errors.New("cannot extend " + path + ". Add this yourself: " + strings.TrimSpace(line))
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	a.notify("adding %q to %s", strings.TrimSpace(line), relative(path))
	return writeAndClose(f, []byte(line))
}

// transformArgs repeat --transform in a suggested command.
func (a *App) transformArgs(expansions map[string][]byte) []string {
	if a.Transform && len(expansions) > 0 {
		return []string{"--transform"}
	}
	return nil
}

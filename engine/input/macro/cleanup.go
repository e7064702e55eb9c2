package macro

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

const (
	stackPrefix    = "reclaim-expand-"
	discardTimeout = 20 * time.Second
	// After this time the plan has given up, and no request of it is still on its way.
	abandonedAfter = timeout + 5*time.Minute
)

// temporary is the content of the file that is named after a temporary stack.
type temporary struct {
	Scope resource.Scope `json:"scope"`
	Owner record.Owner   `json:"owner"`
	Since time.Time      `json:"since"`
}

// remember durably writes down a temporary stack's name before the stack is created, so that a kill cannot lose it.
func (e *Expander) remember(stack string) error {
	if err := os.MkdirAll(e.Dir, 0o700); err != nil {
		return err
	}
	dir, err := os.Open(e.Dir)
	if err != nil {
		return err
	}
	defer dir.Close()
	f, err := os.OpenFile(filepath.Join(e.Dir, stack), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(f).Encode(temporary{e.Scope, e.Owner(), e.Now()}), f.Sync(), f.Close(), dir.Sync())
}

// forget ignores errors: a name that stays only costs the next plan a read.
func (e *Expander) forget(stack string) { os.Remove(filepath.Join(e.Dir, stack)) }

// discard deletes a temporary stack. One that is not found may still appear, so its name stays until it is abandoned.
func (e *Expander) discard(ctx context.Context, stack string, abandoned bool) (deleted bool) {
	ctx, cancel := context.WithTimeout(ctx, discardTimeout)
	defer cancel()
	found, err := e.Service().Discard(ctx, stack)
	if err != nil {
		e.Notify(words.MacroNotCleaned.With(stack, err))
		return false
	}
	if found || abandoned {
		e.forget(stack)
	}
	return found
}

// CleanUp deletes the temporary stacks that killed plans left in the scope. It leaves those of running plans alone.
func (e *Expander) CleanUp(ctx context.Context) {
	entries := optional.Value(os.ReadDir(e.Dir)) // most projects have no such folder
	for _, entry := range entries {
		stack := entry.Name()
		t, ok := e.recall(stack)
		if !ok || t.Scope != e.Scope {
			continue
		}
		abandoned := e.Now().Sub(t.Since) > abandonedAfter
		ownerGone := abandoned || e.Alive(t.Owner) == resource.No
		if ownerGone && e.discard(ctx, stack, abandoned) {
			e.Notify(words.MacroCleaned.With(stack))
		}
	}
}

// recall reads what remember wrote. ok is false for any other file.
func (e *Expander) recall(stack string) (t temporary, ok bool) {
	if !strings.HasPrefix(stack, stackPrefix) {
		return t, false
	}
	text, err := os.ReadFile(filepath.Join(e.Dir, stack))
	if err != nil {
		return t, false
	}
	err = json.Unmarshal(text, &t)
	return t, err == nil
}

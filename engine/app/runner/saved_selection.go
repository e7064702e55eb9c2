package runner

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
)

// This file saves the user's checkbox choices for a plan. Only deselected resources are saved: ordinary changes start
// selected, and a saved selection must never approve data loss on a later day.

// SaveTicks remembers which resources this user left out of a plan.
func (rn *Runner) SaveTicks(p *plan.Plan, unticked []string) error {
	path, err := rn.ticksFile(p)
	if err != nil {
		return err
	}
	b, err := json.Marshal(unticked)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return fileutil.Replace(path, b)
}

// Ticks returns the resources that this user left out of a plan, or of an earlier plan of the same template and stack.
func (rn *Runner) Ticks(p *plan.Plan) (unticked []string, err error) {
	path, err := rn.ticksFile(p)
	if err != nil {
		return nil, err
	}
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err := cmp.Or(err, json.Unmarshal(b, &unticked)); err != nil {
		return nil, fmt.Errorf("read your saved ticks: %w. To start without them, delete %s", err, path)
	}
	find := p.Finder()
	return slices.DeleteFunc(unticked, func(id string) bool { return find(id, 0) == nil || !find(id, 0).CanRun() }), nil
}

func (rn *Runner) ticksFile(p *plan.Plan) (string, error) {
	st, err := rn.Store()
	if err != nil {
		return "", err
	}
	key := fmt.Appendf(nil, "%q %q %q %q", rn.Who(), p.Stack, p.Verb, p.Template.Path)
	return filepath.Join(st.Dir(), "ticks", fileutil.Digest(key)[:16]+".json"), nil
}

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
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// This file saves the user's checkbox choices for a plan. Only deselected resources are saved: ordinary changes start
// selected, and a saved selection must never approve data loss on a later day.
//
// A choice ends when its resource is deployed, by anyone. An entry such as "Jobs@1.4" therefore names the generation
// and revision of the record. Version 0.5 wrote only "Jobs", which applies to any revision. Version 0.6 wrote both.

// SaveTicks remembers which resources this user left out of a plan.
func (rn *Runner) SaveTicks(p *plan.Plan, unticked []string) error {
	path, err := rn.ticksFile(p)
	if err != nil {
		return err
	}
	find := p.Finder()
	entries := lists.Map(unticked, func(id string) string { return withRevision(find(id, 0)) })
	b, err := json.Marshal(entries)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return fileutil.Replace(path, b)
}

// Ticks returns the resources that this user left out of a plan, or of an earlier plan of the same template and stack,
// and that have not been deployed since.
func (rn *Runner) Ticks(p *plan.Plan) (unticked []string, err error) {
	path, err := rn.ticksFile(p)
	if err != nil {
		return nil, err
	}
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var entries []string
	if err := cmp.Or(err, json.Unmarshal(b, &entries)); err != nil {
		return nil, fmt.Errorf("read your saved ticks: %w. To start without them, delete %s", err, path)
	}
	var ids []string
	revisions := map[string]string{}
	for _, entry := range entries {
		id, _, hasRevision := strings.Cut(entry, "@")
		ids = append(ids, id)
		if hasRevision {
			revisions[id] = entry
		}
	}
	find := p.Finder()
	return lists.Filter(slices.Compact(ids), func(id string) bool {
		it := find(id, 0)
		if it == nil || !it.CanRun() {
			return false
		}
		return revisions[id] == "" || revisions[id] == withRevision(it)
	}), nil
}

// withRevision names an item's resource together with the state of its record.
func withRevision(it *plan.Item) string { return fmt.Sprintf("%s@%d.%d", it.ID, it.Gen, it.Rev) }

func (rn *Runner) ticksFile(p *plan.Plan) (string, error) {
	st, err := rn.Store()
	if err != nil {
		return "", err
	}
	key := fmt.Appendf(nil, "%q %q %q %q", rn.Who(), p.Stack, p.Verb, p.Template.Path)
	return filepath.Join(st.Dir(), "ticks", fileutil.Digest(key)[:16]+".json"), nil
}

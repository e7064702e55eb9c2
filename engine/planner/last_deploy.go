package planner

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// compareWithLastDeploy compares the plan's template file and parameters with those of the last deploy.
func (m *maker) compareWithLastDeploy(ctx context.Context, p *plan.Plan) error {
	var last *record.Execution
	var previous value.Map
	var halfImported bool
	err := m.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(m.stack)
		halfImported = record.HalfImported(runs) && !m.importing
		if last = record.LastDeploy(runs); err == nil && len(p.Template.Parameters) > 0 {
			previous, err = plan.LastParameters(v, m.stack)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("read the last deploy of %s: %w", m.stack, err)
	}
	if halfImported {
		p.Note(words.ImportUnfinished.With(m.importCommand()))
	}
	p.Basis.Template = besideStore(m.opts.StoreDir, p.Template.Path)
	changes := slices.ContainsFunc(p.Items, func(it plan.Item) bool { return it.Action != action.Noop })
	if changes && m.opts.Stored == nil && len(m.state.Records()) > 0 && last != nil && last.Template != "" && !sameTemplate(last, p.Template.Path, m.opts.StoreDir) {
		p.Note(words.OtherTemplate.With(m.stack.Name, last.Template))
		if m.opts.NamedByFile {
			p.Template.Displaces = last.Template
		}
	}
	m.noteParameters(p, previous)
	return nil
}

// sameTemplate reports whether path is the template of the last deploy, which may have moved together with the store.
func sameTemplate(last *record.Execution, path, storeDir string) bool {
	if sameFile(last.Template, path) {
		return true
	}
	now := besideStore(storeDir, path)
	if last.Basis.Template != "" {
		return last.Basis.Template == now
	}
	// Older versions recorded only the absolute path, so take the same ending outside this checkout.
	return !filepath.IsLocal(besideStore(storeDir, last.Template)) && strings.HasSuffix(filepath.ToSlash(last.Template), "/"+now)
}

// besideStore is path relative to the parent of the store's folder; "" where there is no such path.
func besideStore(storeDir, path string) string {
	dir, err := filepath.Abs(storeDir)
	if err != nil || storeDir == "" {
		return ""
	}
	rel, _ := filepath.Rel(filepath.Dir(dir), path) // empty on another volume
	return filepath.ToSlash(rel)
}

// sameFile follows links: one file may have several paths.
func sameFile(a, b string) bool {
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	return a == b || errX == nil && errY == nil && os.SameFile(x, y)
}

package prepare

import (
	"context"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/optional"
)

// A CodeHistory finds the files behind a plan's code changes, using only local information. It is for display, is never
// stored, and never downloads the deployed code.
type CodeHistory struct {
	since  string // the commit of the live code; "" if it is not known, or if the checkout has uncommitted changes
	change *Change
}

// CodeHistory finds the commit of the deploy that sent the live code.
func (c *Change) CodeHistory(ctx context.Context) CodeHistory {
	h := CodeHistory{change: c}
	last := record.LastWholeDeploy(c.runs)
	isFromCheckout := c.Stack != nil && c.Plan.Basis.AsOf == ""
	commitHasLiveCode := last != nil && !last.Basis.Git.Dirty && isLastToSendCode(last, c.runs)
	if !isFromCheckout || !commitHasLiveCode {
		return h
	}
	if head, dirty := project.Commit(ctx, c.Plan.Template.Path); head != "" && !dirty {
		h.since = last.Basis.Git.Commit
	}
	return h
}

// isLastToSendCode reports whether run is the stack's latest run and completely deployed a checkout, so that all live
// code comes from its commit.
func isLastToSendCode(run *record.Run, runs []record.Run) bool {
	return run.Complete() && run.Basis.AsOf == "" && runs[len(runs)-1].ID == run.ID
}

// Files lists the files that differ between the code archives with oldKey and newKey. It returns nil if that cannot be
// determined.
func (h CodeHistory) Files(ctx context.Context, oldKey, newKey string) []asset.FileChange {
	w := h.change.Stack
	if w == nil || w.Graph == nil {
		return nil
	}
	i := slices.IndexFunc(w.Graph.Assets, func(a asset.Asset) bool { return a.Key == newKey && a.Zip && a.Path != "" })
	if i < 0 {
		return nil
	}
	folder := w.Graph.Assets[i].Path
	if h.change.Plan.Template.App == nil {
		return project.FilesSince(ctx, folder, h.since)
	}
	// The CDK names each asset folder after the asset's key, and does not delete the folders of earlier syntheses.
	oldFolder := filepath.Join(filepath.Dir(folder), "asset."+strings.TrimSuffix(path.Base(oldKey), ".zip"))
	files := optional.Value(asset.Compare(oldFolder, folder)) // A fresh checkout lacks the old folder.
	return files
}

// SiteOf returns the source location at which the CDK app defines a resource, or zero if the assembly does not record
// it.
func (c *Change) SiteOf(id string) assembly.Site {
	if c == nil || c.Target == nil || c.Target.CDK == nil {
		return assembly.Site{}
	}
	return c.Target.CDK.SiteOf(id)
}

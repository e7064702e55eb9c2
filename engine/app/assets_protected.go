package app

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// checkCodeUnprotected refuses to upload local code that sam would have signed, or encrypted with the user's key.
func (a *App) checkCodeUnprotected(ctx context.Context, c *Change) error {
	if c.target == nil || c.target.sam == nil {
		return nil
	}
	sam := c.target.sam
	if !sam.Encrypts && len(sam.Signed) == 0 {
		return nil
	}
	stopped, err := a.missingAssets(ctx, c.workspace, c.Plan)
	key := samconfig.EncryptionKey
	if !sam.Encrypts {
		key = samconfig.SigningKey
		stopped = lists.Filter(stopped, func(code asset.Asset) bool { return isSigned(sam, c.workspace.graph, code) })
	}
	if err != nil || len(stopped) == 0 {
		return err
	}
	names := slices.Compact(slices.Sorted(slices.Values(lists.Map(stopped, func(code asset.Asset) string { return code.Name }))))
	return blockedBy(words.ConfigUnprotectedCode.With(relative(sam.Path), key, ShortList(names)))
}

// isSigned reports whether signing_profiles names a resource that has some code.
// A part of a logical ID counts, because SAM adds a hash to that of a layer, and a nested stack adds its own name.
func isSigned(sam *samconfig.Config, g *template.Graph, code asset.Asset) bool {
	anything := func(string, string) (value.Value, bool) { return value.Of("-"), true }
	for _, r := range g.Resources {
		isNamed := slices.ContainsFunc(sam.Signed, func(name string) bool { return strings.Contains(r.ID, name) })
		hasCode := func(text string) bool { return strings.Contains(text, code.Key) }
		if isNamed && slices.ContainsFunc(state.Scalars(value.OfMap(r.Sketch(anything))), hasCode) {
			return true
		}
	}
	return false
}

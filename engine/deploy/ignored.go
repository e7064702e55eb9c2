package deploy

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// ignoredRemovals reads the object after an update that removed properties, and says which of them AWS kept: some handlers report
// success and change nothing. It returns "" where all went.
func (t *task) ignoredRemovals(ctx context.Context, s *plan.Subject, it *plan.Item) string {
	schema := t.provider.Schema()
	removed := slices.DeleteFunc(slices.Clone(it.Fields), func(f diff.Field) bool {
		return f.Verdict != diff.Removed || !f.Observed.IsSet() || !schema.Param(f.Path.Top()).Loose
	})
	if len(removed) == 0 {
		return ""
	}
	obs := t.read(ctx, s.Record.Key).Obs
	var kept []string
	for _, now := range diff.Compare(diff.Input{Schema: schema, Desired: s.Desired, Recorded: s.Record.Params, Observed: obs, Sealer: t.env.Sealer}).Fields {
		if slices.ContainsFunc(removed, func(was diff.Field) bool { return was.Path == now.Path && value.Equal(was.Observed, now.Observed) }) {
			kept = append(kept, string(now.Path))
		}
	}
	if len(kept) == 0 {
		return ""
	}
	note := words.RemovalIgnored.With(strings.Join(kept, ", ")).String()
	t.out.emit(event.Warning{ID: it.ID, Text: note})
	return note
}

package deploy

import (
	"context"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// removeTags removes the ownership tags from all objects. A rebuild would otherwise claim the objects, and another
// store's import would refuse them.
func (x *exporter) removeTags(ctx context.Context) error { return x.eachRecord(ctx, (*task).untag) }

// putTagsBack undoes removeTags.
func (x *exporter) putTagsBack(ctx context.Context) error {
	return x.eachRecord(ctx, (*task).restoreTags)
}

// untag removes the ownership tags from an object that goes to CloudFormation. A failure is only a warning, because an
// export or a trial must always be able to end.
func (t *task) untag(ctx context.Context, rec *record.Record) {
	var c resource.TagChange
	obs, err := t.readForTags(ctx, rec)
	if obs != nil {
		c.Remove = lists.Filter(lists.SortedKeys(obs.Owner), func(name string) bool { return strings.HasPrefix(name, "reclaim:") })
		err = t.writeTags(ctx, rec, obs, c)
	}
	if err != nil {
		t.tagFailures.add(rec, c, err)
	}
}

// restoreTags undoes untag, unless a store has tagged the object.
func (t *task) restoreTags(ctx context.Context, rec *record.Record) {
	c := resource.TagChange{Set: t.tags(rec.Nonce)}
	obs, err := t.readForTags(ctx, rec)
	if obs != nil && obs.Owner[resource.TagStore] == "" {
		err = t.writeTags(ctx, rec, obs, c)
	}
	if err != nil {
		t.tagFailures.add(rec, c, err)
	}
}

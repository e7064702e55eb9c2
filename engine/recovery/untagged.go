package recovery

import (
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/words"
)

// tagsLag reports whether our create may have made what is there, and its tags may still appear.
func (q *inquiry) tagsLag() bool {
	tagged := func(o *object) bool { return !q.schema.Untagged(&o.Observation) }
	//seed:late-tags
	return q.window() > 0 && len(q.remaining) > 0 && !slices.ContainsFunc(q.remaining, tagged) &&
		slices.ContainsFunc(q.intent.Attempts, func(a record.Attempt) bool { return a.Outcome != record.Refused && a.Outcome != record.Exists })
}

func (q *inquiry) sayTagsLag(f *Finding) {
	f.explain(words.TagsNotVisible.With())
	f.Auto, f.Default, f.Until = true, action.Wait, q.Now.Add(q.window())
	f.Offered = []Option{wait(f.Until), lookAgain(), q.abandon()}
}

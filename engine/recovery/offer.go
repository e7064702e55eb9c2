package recovery

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/value"
)

const nothing = "nothing"

// keep offers an object as the record's, and where the diff would replace it, that as two approvals in one walk (S16).
func (q *inquiry) keep(o *object) []Option {
	out := []Option{{Choice: record.Reclaim, Physical: o.physical, Call: keepCall(o.fields), Loss: nothing,
		Follows: q.kept(o)}}
	if len(fixed(o.fields)) > 0 {
		out = append(out, Option{Choice: record.Replace, Physical: o.physical, Call: q.schema.CreateCall() + ", then " + q.schema.DeleteCall(),
			Loss: q.loss(o), Follows: "it is kept, then replaced: two approvals, in that order"})
	}
	return out
}

// keepCall is what the run that reclaims an object sends to it.
func keepCall(fields []diff.Field) string {
	call := "none"
	for _, f := range fields {
		switch {
		case f.Verdict == diff.Invalid, f.Verdict == diff.Differs && f.Immutable:
			return "none"
		case f.Verdict == diff.Differs, f.Verdict == diff.Changed, f.Verdict == diff.Removed:
			call = "an update"
		}
	}
	return call
}

// kept is what follows from keeping an object: what was being sent is compared with it, and decides (S16).
func (q *inquiry) kept(o *object) string {
	text := "kept as " + q.Record.ID
	var update []value.Path
	for _, f := range o.fields {
		switch f.Verdict {
		case diff.Invalid:
			return text + "; nothing is sent to it while " + string(f.Path) + " reads as a value that cannot be right"
		case diff.Differs, diff.Changed, diff.Removed, diff.Unknown:
			update = append(update, f.Path)
		}
	}
	switch still := fixed(o.fields); {
	case len(o.fields) == 0:
		return text + "; then the diff decides: nothing, update or replace"
	case len(still) > 0:
		return fmt.Sprintf("%s; %s cannot be changed in place, so a replacement follows, approved on its own", text, some(still))
	case len(update) > 0:
		return fmt.Sprintf("%s; then an update: %s", text, some(update))
	}
	return text + "; then nothing: no field is seen to differ from what was sent"
}

// fixed are the fields that differ and cannot be changed in place.
func fixed(fields []diff.Field) []value.Path {
	var out []value.Path
	for _, f := range fields {
		if f.Immutable && f.Verdict == diff.Differs {
			out = append(out, f.Path)
		}
	}
	return out
}

// some are the first paths of a list, and how many more there are.
func some(list []value.Path) string {
	const most = 3
	var out []string
	for i, p := range list {
		if i == most {
			out = append(out, fmt.Sprintf("%d more", len(list)-most))
			break
		}
		out = append(out, string(p))
	}
	return strings.Join(out, ", ")
}

func (q *inquiry) chooseFrom(objects []*object) []Option {
	var out []Option
	for _, o := range objects {
		out = append(out, q.keep(o)...)
	}
	return append(out, q.abandon())
}

// adopt is always typed: nothing proves the object ours.
func (q *inquiry) adopt(o *object, typed string) Option {
	return Option{Choice: record.Adopt, Physical: o.physical, Call: q.tagCall(), Typed: typed,
		Loss:    "nothing now; whoever made it may change it back, and no rollback of ours removes it",
		Follows: q.kept(o)}
}

func (q *inquiry) tagCall() string {
	if q.schema.Taggable() {
		return "tagging"
	}
	return "none"
}

// deleteIt asks to type where only a presumption says that it is ours, or where data goes with it.
func (q *inquiry) deleteIt(o *object, typed string) Option {
	if q.schema.DataBearing {
		typed = o.physical
	}
	data := ""
	if q.schema.DataBearing {
		data = q.schema.Data
	}
	return Option{Choice: record.DeleteIt, Physical: o.physical, Call: q.schema.DeleteCall(), Loss: q.loss(o), Typed: typed, Data: data,
		Follows: "its identity is read again first; the record goes, and what depends on it waits for a new one"}
}

func (q *inquiry) loss(o *object) string {
	if q.schema.DataBearing {
		return fmt.Sprintf("%s and all %s in it; cannot be undone", o.physical, q.schema.Data)
	}
	return o.physical + "; cannot be undone"
}

func (q *inquiry) abandon() Option {
	return Option{Choice: record.Abandon, Call: "none", Loss: "nothing; what was made stays in the cloud, unmanaged",
		Follows: "the record becomes a tombstone, still searched for orphans"}
}

func (q *inquiry) retry(follows string) Option {
	if value.OfMap(q.intent.Params).HasHash() {
		follows += "; the store keeps sensitive values only as hashes, so the stack file and its parameters are needed"
	}
	return Option{Choice: record.Retry, Call: q.schema.CreateCall(), Loss: nothing, Follows: follows}
}

func (q *inquiry) enterID() Option {
	return Option{Choice: record.EnterID, Call: "none", Loss: nothing, Follows: "the ID is looked up and judged by the same table before it is accepted"}
}

func lookAgain() Option {
	return Option{Choice: record.LookAgain, Call: "none", Loss: nothing, Follows: "judged again by what the look says"}
}

func wait(until time.Time) Option {
	return Option{Choice: record.Wait, Call: "none", Loss: nothing, Follows: "it is looked at and judged again after " + until.UTC().Format(time.TimeOnly) + " UTC"}
}

// later leaves a record uncertain; that can always be done.
func later() Option {
	return Option{Choice: record.Later, Call: "none", Loss: nothing, Follows: "stays uncertain, and blocks what depends on it"}
}

package recovery

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// timeline lists the events of the record's creates in order of time, including the journal's steps if the evidence has
// them.
func (q *inquiry) timeline() []Moment {
	var out []Moment
	if i := q.Record.Intent; i != nil {
		if i.Name != "" {
			out = append(out, Moment{At: i.At, Text: words.TimelineNamed.With(i.Name).String()})
		}
		out = append(out, Moment{Seq: q.creatingSeq(), At: i.At, Text: prepared(i).String()})
		for _, a := range i.Attempts {
			sent := words.TimelineAnswered.With(a.N, a.Outcome, codeSuffix(a))
			if a.Outcome == verdict.Sent {
				sent = words.TimelineUnanswered.With(a.N)
			}
			out = append(out, Moment{At: a.SentAt, Text: sent.String()})
		}
	}
	for _, f := range q.Record.Former {
		earlier := words.TimelineEarlier.With(shortNonce(f.Nonce), words.Plural(len(f.Attempts), "request", "requests"))
		out = append(out, Moment{At: f.At, Text: earlier.String()})
	}
	if !q.Record.AckedAt.IsZero() {
		out = append(out, Moment{At: q.Record.AckedAt, Text: words.TimelineConfirmed.With(cmp.Or(q.Record.Physical, "created")).String()})
	}
	for _, s := range q.Steps {
		if s.Gen == q.Record.Gen && s.Detail != "" && s.Name != record.StepCreating(q.Record.ID, q.Record.Gen) {
			out = append(out, Moment{Seq: s.Seq, At: s.At, Text: s.Detail})
		}
	}
	slices.SortStableFunc(out, func(a, b Moment) int { return a.At.Compare(b.At) })
	return out
}

// prepared returns the message that says what the read before a create found.
func prepared(i *record.Intent) words.Message {
	code := words.TimelinePrepared
	switch p := i.Preflight; {
	case p.Absent:
		code = words.TimelineFree
	case p.Identity != nil:
		code = words.TimelineOccupied
	case len(p.Existing) > 0:
		code = words.TimelineOthers
	}
	return code.With(shortNonce(i.Nonce), len(i.Preflight.Existing))
}

// creatingSeq returns the journal sequence number of the intent, or 0 if it is unknown. Without the journal, it uses
// the record's number if the record is unchanged since the intent.
func (q *inquiry) creatingSeq() uint64 {
	for _, s := range q.Steps {
		if s.Name == record.StepCreating(q.Record.ID, q.Record.Gen) {
			return s.Seq
		}
	}
	if last := q.intent.Last(); q.Record.Status == record.Creating && len(q.intent.Attempts) == 1 && last.Outcome == verdict.Sent {
		return q.Record.Seq
	}
	return 0
}

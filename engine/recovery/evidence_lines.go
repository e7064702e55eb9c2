package recovery

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// lines lists the evidence about candidates, requests and reads, including what is missing.
func (q *inquiry) lines() []Line {
	var out []Line
	for i, o := range q.objects {
		for _, l := range q.linesOf(o) {
			if len(q.objects) > 1 {
				l.Candidate = i + 1
			}
			out = append(out, l)
		}
	}
	if len(q.objects) == 0 {
		out = append(out, q.absenceLines()...)
	}
	out = append(out, q.attemptLines()...)
	for _, e := range q.Stray {
		id := cmp.Or(e.Identity.UniqueID, q.schema.Physical(e.Key), "it")
		out = append(out, Line{Source: e.Source, At: e.At, Seq: e.Seq}.with(For, words.SignLateReport, e.RunID, id))
	}
	return append(out, q.statusLines()...)
}

func (q *inquiry) linesOf(o *object) []Line {
	object := Line{Source: cmp.Or(o.Sources["object"], "read of "+q.schema.Type), At: o.ServedAt}
	tags := Line{Source: cmp.Or(o.Sources["tags"], object.Source), At: o.ServedAt}
	var out []Line
	out = append(out, q.tagLines(o, tags)...)
	out = append(out, q.preflightLine(o), q.claimLine(o), q.ageLine(o, object))
	if q.intent.Params != nil {
		out = append(out, equalityLine(o, object))
	}
	if o.retired != nil {
		out = append(out, object.with(Against, words.SignOldID))
	}
	if o.hasAcknowledgedID {
		out = append(out, object.with(For, words.SignSameID))
	}
	return out
}

func (l Line) with(side Side, code words.Code, args ...any) Line {
	l.Side = side
	l.Code = code
	l.Text = code.With(args...).String()
	return l
}

func (q *inquiry) tagLines(o *object, tags Line) []Line {
	switch {
	case !q.schema.Taggable():
		return []Line{tags.with(Missing, words.SignUntaggable)}
	case o.Owner == nil:
		return []Line{tags.with(Missing, words.SignTagsUnread)}
	}
	out := []Line{q.nonceLine(o, tags)}
	switch store := o.Owner[resource.TagStore]; {
	case store != "" && store != q.StoreID && slices.Contains(q.Ancestors, store):
		out = append(out, tags.with(Neutral, words.SignParentStore, store))
	case store != "" && store != q.StoreID:
		out = append(out, tags.with(Against, words.SignOtherStore, store))
	}
	stack := o.Owner[resource.TagStack]
	id := o.Owner[resource.TagResource]
	switch {
	case o.tagged:
		out = append(out, tags.with(For, words.SignTaggedFor, id, stack))
	case stack == "" && id == "":
		out = append(out, tags.with(Missing, words.SignNoStackTags))
	default:
		out = append(out, tags.with(Against, words.SignTaggedFor, cmp.Or(id, "no resource"), cmp.Or(stack, "no stack")))
	}
	for _, mark := range o.Owner.Foreign() {
		out = append(out, tags.with(Against, words.SignOtherTool, mark))
	}
	if own := q.unsentTags(o); len(own) > 0 && !o.proven() && !o.tagged {
		out = append(out, tags.with(Against, words.SignExtraTags, strings.Join(own, ", ")))
	}
	return out
}

func (q *inquiry) nonceLine(o *object, l Line) Line {
	nonce := o.Owner[resource.TagNonce]
	switch {
	case nonce == "":
		return l.with(Missing, words.SignNoTag)
	case o.hasNonce:
		return l.with(For, words.SignSameTag, shortNonce(nonce))
	case o.hasFormerNonce:
		return l.with(For, words.SignEarlierTag, shortNonce(nonce))
	case slices.ContainsFunc(q.Tombstones, func(t record.Tombstone) bool { return slices.Contains(t.Nonces, nonce) }):
		return l.with(Neutral, words.SignLetGoTag, shortNonce(nonce))
	}
	return l.with(Against, words.SignOtherTag, shortNonce(nonce))
}

// unsentTags lists the tags that the create did not send. They may identify the real owner.
func (q *inquiry) unsentTags(o *object) []string {
	sent := tagsOf(q.intent.Params)
	var out []string
	for name, text := range tagsOf(o.Params) {
		if _, ok := sent[name]; !ok {
			out = append(out, name+"="+text)
		}
	}
	slices.Sort(out)
	return out
}

// tagsOf returns the tags among params. Some types have a list of Key and Value, and others a map.
func tagsOf(params value.Map) map[string]string {
	out := map[string]string{}
	for _, t := range params["Tags"].Items() {
		out[t.Fields().Text("Key")] = t.Fields().Text("Value")
	}
	for name := range params["Tags"].Fields() {
		out[name] = params["Tags"].Fields().Text(name)
	}
	return out
}

// preflightLine returns the evidence line that says whether the read before the create saw the object.
func (q *inquiry) preflightLine(o *object) Line {
	p := q.intent.Preflight
	l := Line{Source: cmp.Or(p.Source, "first check"), At: p.At, Seq: q.creatingSeq()}
	older, _ := q.older(o)
	switch {
	case q.atPreflight(o):
		return l.with(Against, words.SignThereBefore)
	case older && !q.atKey(): // The preflight searched by name, and this object has another.
		return l.with(Neutral, words.SignNotListed)
	case q.absentBefore():
		return l.with(For, words.SignAbsentBefore)
	}
	return l.with(Missing, words.SignNoCheckBefore)
}

func (q *inquiry) claimLine(o *object) Line {
	l := Line{Source: "store"}
	if o.claim != nil {
		return l.with(Against, words.SignClaimed, o.claim.ID, o.claim.Stack)
	}
	if len(o.rivals) > 0 {
		return l.with(Against, words.SignRivals, words.Plural(len(o.rivals), "other uncertain create", "other uncertain creates"))
	}
	return l.with(For, words.SignUnclaimed)
}

// ageLine returns the evidence line that compares the object's creation time with the intent's, both by the service's
// clock. A difference within five minutes is neutral.
func (q *inquiry) ageLine(o *object, l Line) Line {
	if o.CreatedAt.IsZero() {
		return l.with(Missing, words.SignNoAge)
	}
	if q.intent.At.IsZero() {
		return l.with(Missing, words.SignNoRequestTime)
	}
	after := o.CreatedAt.Sub(q.intent.At.Add(q.intent.Offset))
	last := q.lastSend()
	switch {
	case after < -clockTolerance:
		return l.with(Against, words.SignOlder, words.Span(-after))
	case after <= clockTolerance:
		return l.with(Neutral, words.SignSameTime)
	case !last.IsZero() && o.CreatedAt.Sub(last) <= clockTolerance:
		return l.with(For, words.SignAtRetry)
	}
	return l.with(Neutral, words.SignNewer, words.Span(after))
}

func equalityLine(o *object, l Line) Line {
	if o.equal {
		return l.with(For, words.SignEqual)
	}
	differing := slices.DeleteFunc(slices.Clone(o.unequal), func(p value.Path) bool {
		return !slices.ContainsFunc(o.fields, func(f diff.Field) bool { return f.Path == p && f.Verdict == diff.Differs })
	})
	if len(differing) == 0 {
		return l.with(Neutral, words.SignUncompared, words.Settings(o.unequal))
	}
	return l.with(Neutral, words.SignUnequal, words.Settings(differing))
}

// absenceLines lists the reads that found no candidate.
func (q *inquiry) absenceLines() []Line {
	if !q.Looked {
		return []Line{Line{Source: "store"}.with(Missing, words.SignNotChecked)}
	}
	if q.LookErr != nil {
		l := Line{Source: "check"}.with(Missing, words.SignNoAnswer, resource.KindOf(q.LookErr))
		if n := len(q.Looks); n > 0 {
			l.Source = q.Looks[n-1].Call
			l.At = q.Looks[n-1].At
		}
		return []Line{l}
	}
	var out []Line
	for _, k := range q.Looks {
		out = append(out, Line{Source: k.Call, At: k.At}.with(Against, words.SignRead, k.Result))
	}
	if remaining := q.windowLeft(); remaining > 0 {
		out = append(out, Line{Source: "schema"}.with(Neutral, words.SignEarly, words.Span(q.schema.Window), words.Span(remaining)))
	}
	return out
}

// attemptLines lists the outcome of each attempt.
func (q *inquiry) attemptLines() []Line {
	if q.Record.Intent == nil {
		return []Line{Line{Source: "journal"}.with(Missing, words.SignNoRequest)}
	}
	if len(q.intent.Attempts) == 0 {
		return []Line{Line{Source: "journal", Seq: q.creatingSeq()}.with(Missing, words.SignNotSent)}
	}
	var out []Line
	for _, a := range q.intent.Attempts {
		l := Line{Source: "journal", At: a.SentAt.Add(q.intent.Offset)}
		switch a.Outcome {
		case verdict.Rejected:
			l = l.with(Against, words.SignRefused, a.N, codeSuffix(a))
		case verdict.Exists:
			l = l.with(Against, words.SignExists, a.N, codeSuffix(a))
		case verdict.Acknowledged:
			l = l.with(For, words.SignConfirmed, a.N)
			if len(q.Record.Key) == 0 {
				l = l.with(Neutral, words.SignConfirmedNoID, a.N)
			}
		case verdict.MaybeRun:
			l = l.with(Neutral, words.SignUnsure, a.N, codeSuffix(a))
		default:
			l = l.with(Neutral, words.SignUnanswered, a.N)
		}
		out = append(out, l)
	}
	return out
}

func codeSuffix(a record.Attempt) string {
	if a.Code == "" {
		return ""
	}
	return " (" + a.Code + ")"
}

// statusLines lists the status of each asynchronous create.
func (q *inquiry) statusLines() []Line {
	var out []Line
	for i := range q.Requests {
		r := &q.Requests[i]
		l := Line{Source: "request status", At: r.ServedAt}
		switch made := cmp.Or(q.schema.Physical(r.Key), "it"); r.State {
		case resource.RequestRunning:
			l = l.with(Neutral, words.RequestWorks, r.Name)
		case resource.RequestDone:
			l = l.with(For, words.RequestMade, r.Name, made)
		case resource.RequestFailed:
			l = l.with(Against, words.RequestFailed, r.Name, r.why())
		default:
			l = l.with(Missing, words.RequestForgotten, r.Name)
		}
		out = append(out, l)
	}
	return out
}

// shortNonce shows the two ends of a nonce.
func shortNonce(nonce string) string {
	if len(nonce) <= 8 {
		return nonce
	}
	return nonce[:4] + "…" + nonce[len(nonce)-2:]
}

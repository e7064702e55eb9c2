package recovery

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// views returns objects as a Finding shows them, numbered from 1.
func views(objects []*object) []Candidate {
	var out []Candidate
	for i, o := range objects {
		var how []string
		for _, h := range []struct {
			word string
			ok   bool
		}{{"nonce", o.nonce || o.ByNonce}, {"tags", o.tagged || o.ByTags}, {"natural key", o.ByKey}, {"name", o.ByName}} {
			if h.ok {
				how = append(how, h.word)
			}
		}
		if len(how) == 0 {
			how = []string{"key"}
		}
		obs := o.Observation
		out = append(out, Candidate{N: i + 1, Physical: o.physical, Identity: o.Identity, CreatedAt: o.CreatedAt, Owner: o.Owner,
			Strike: o.ruledOutBy, StrikeWhy: o.why.String(), How: how, Fields: o.fields, Observation: &obs})
	}
	return out
}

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
		out = append(out, q.absence()...)
	}
	out = append(out, q.sent()...)
	for _, e := range q.Stray {
		id := cmp.Or(e.Identity.UniqueID, q.schema.Physical(e.Key), "it")
		out = append(out, Line{Source: e.Source, At: e.At, Seq: e.Seq}.say(For, words.SignLateReport, e.Execution, id))
	}
	return append(out, q.requests()...)
}

func (q *inquiry) linesOf(o *object) []Line {
	object := Line{Source: cmp.Or(o.Sources["object"], "read of "+q.schema.Type), At: o.ServedAt}
	tags := Line{Source: cmp.Or(o.Sources["tags"], object.Source), At: o.ServedAt}
	var out []Line
	out = append(out, q.tagLines(o, tags)...)
	out = append(out, q.before(o), q.claims(o), q.age(o, object))
	if q.intent.Params != nil {
		out = append(out, sameness(o, object))
	}
	if o.retired != nil {
		out = append(out, object.say(Against, words.SignOldID))
	}
	if o.known {
		out = append(out, object.say(For, words.SignSameID))
	}
	return out
}

func (l Line) say(side Side, code words.Code, args ...any) Line {
	l.Side, l.Code, l.Text = side, code, code.With(args...).String()
	return l
}

func (q *inquiry) tagLines(o *object, tags Line) []Line {
	switch {
	case !q.schema.Taggable():
		return []Line{tags.say(Missing, words.SignUntaggable)}
	case o.Owner == nil:
		return []Line{tags.say(Missing, words.SignTagsUnread)}
	}
	var out []Line
	switch nonce := o.Owner[resource.TagNonce]; {
	case nonce == "":
		out = append(out, tags.say(Missing, words.SignNoTag))
	case o.nonce:
		out = append(out, tags.say(For, words.SignSameTag, short(nonce)))
	case o.former:
		out = append(out, tags.say(For, words.SignEarlierTag, short(nonce)))
	case slices.ContainsFunc(q.Tombstones, func(t record.Tombstone) bool { return slices.Contains(t.Nonces, nonce) }):
		out = append(out, tags.say(Neutral, words.SignLetGoTag, short(nonce)))
	default:
		out = append(out, tags.say(Against, words.SignOtherTag, short(nonce)))
	}
	switch store := o.Owner[resource.TagStore]; {
	case store != "" && store != q.StoreID && slices.Contains(q.Ancestors, store):
		out = append(out, tags.say(Neutral, words.SignParentStore, store))
	case store != "" && store != q.StoreID:
		out = append(out, tags.say(Against, words.SignOtherStore, store))
	}
	switch stack, id := o.Owner[resource.TagStack], o.Owner[resource.TagResource]; {
	case o.tagged:
		out = append(out, tags.say(For, words.SignTaggedFor, id, stack))
	case stack == "" && id == "":
		out = append(out, tags.say(Missing, words.SignNoStackTags))
	default:
		out = append(out, tags.say(Against, words.SignTaggedFor, cmp.Or(id, "no resource"), cmp.Or(stack, "no stack")))
	}
	for _, mark := range o.Owner.Foreign() {
		out = append(out, tags.say(Against, words.SignOtherTool, mark))
	}
	if own := q.unsentTags(o); len(own) > 0 && !o.proven() && !o.tagged {
		out = append(out, tags.say(Against, words.SignExtraTags, strings.Join(own, ", ")))
	}
	return out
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

// tagsOf are the tags among params, of either style.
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

// before reports what the preflight knew of the object.
func (q *inquiry) before(o *object) Line {
	p := q.intent.Preflight
	l := Line{Source: cmp.Or(p.Source, "first check"), At: p.At, Seq: q.creatingSeq()}
	older, _ := q.older(o)
	switch {
	case q.atPreflight(o):
		return l.say(Against, words.SignThereBefore)
	case older && !q.atKey(): // the preflight searched by name, and this has another
		return l.say(Neutral, words.SignNotListed)
	case q.absentBefore() || len(p.Existing) > 0:
		return l.say(For, words.SignAbsentBefore)
	}
	return l.say(Missing, words.SignNoCheckBefore)
}

func (q *inquiry) claims(o *object) Line {
	l := Line{Source: "store"}
	if o.claim != nil {
		return l.say(Against, words.SignClaimed, o.claim.ID, o.claim.Stack)
	}
	if len(o.rivals) > 0 {
		return l.say(Against, words.SignRivals, words.Plural(len(o.rivals), "other uncertain create", "other uncertain creates"))
	}
	return l.say(For, words.SignUnclaimed)
}

// age compares the creation time with the intent, both by the service's clock. Within five minutes it says nothing.
func (q *inquiry) age(o *object, l Line) Line {
	if o.CreatedAt.IsZero() {
		return l.say(Missing, words.SignNoAge)
	}
	if q.intent.At.IsZero() {
		return l.say(Missing, words.SignNoRequestTime)
	}
	after := o.CreatedAt.Sub(q.intent.At.Add(q.intent.Offset))
	last := q.lastSend()
	switch {
	case after < -noEvidence:
		return l.say(Against, words.SignOlder, words.Span(-after))
	case after <= noEvidence:
		return l.say(Neutral, words.SignSameTime)
	case !last.IsZero() && o.CreatedAt.Sub(last) <= noEvidence:
		return l.say(For, words.SignAtRetry)
	}
	return l.say(Neutral, words.SignNewer, words.Span(after))
}

func sameness(o *object, l Line) Line {
	if o.equal {
		return l.say(For, words.SignEqual)
	}
	return l.say(Neutral, words.SignUnequal, words.Settings(o.unequal))
}

// absence lists the reads that found no candidate.
func (q *inquiry) absence() []Line {
	if !q.Looked {
		return []Line{Line{Source: "store"}.say(Missing, words.SignNotChecked)}
	}
	if q.LookErr != nil {
		l := Line{Source: "check"}.say(Missing, words.SignNoAnswer, resource.KindOf(q.LookErr))
		if n := len(q.Looks); n > 0 {
			l.Source, l.At = q.Looks[n-1].Call, q.Looks[n-1].At
		}
		return []Line{l}
	}
	var out []Line
	for _, k := range q.Looks {
		out = append(out, Line{Source: k.Call, At: k.At}.say(Against, words.SignRead, k.Result))
	}
	if left := q.window(); left > 0 {
		out = append(out, Line{Source: "schema"}.say(Neutral, words.SignEarly, words.Span(q.schema.Window), words.Span(left)))
	}
	return out
}

// sent lists the outcome of each attempt.
func (q *inquiry) sent() []Line {
	if q.Record.Intent == nil {
		return []Line{Line{Source: "journal"}.say(Missing, words.SignNoRequest)}
	}
	if len(q.intent.Attempts) == 0 {
		return []Line{Line{Source: "journal", Seq: q.creatingSeq()}.say(Missing, words.SignNotSent)}
	}
	var out []Line
	for _, a := range q.intent.Attempts {
		l := Line{Source: "journal", At: a.SentAt.Add(q.intent.Offset)}
		switch a.Outcome {
		case record.Refused:
			l = l.say(Against, words.SignRefused, a.N, code(a))
		case record.Exists:
			l = l.say(Against, words.SignExists, a.N, code(a))
		case record.Confirmed:
			l = l.say(For, words.SignConfirmed, a.N)
			if len(q.Record.Key) == 0 {
				l = l.say(Neutral, words.SignConfirmedNoID, a.N)
			}
		case record.Unsure:
			l = l.say(Neutral, words.SignUnsure, a.N, code(a))
		default:
			l = l.say(Neutral, words.SignUnanswered, a.N)
		}
		out = append(out, l)
	}
	return out
}

func code(a record.Attempt) string {
	if a.Code == "" {
		return ""
	}
	return " (" + a.Code + ")"
}

// requests lists the status of each asynchronous create.
func (q *inquiry) requests() []Line {
	var out []Line
	for i := range q.Requests {
		r := &q.Requests[i]
		l := Line{Source: "request status", At: r.ServedAt}
		switch made := cmp.Or(q.schema.Physical(r.Key), "it"); r.State {
		case resource.RequestRunning:
			l = l.say(Neutral, words.RequestWorks, r.Name)
		case resource.RequestDone:
			l = l.say(For, words.RequestMade, r.Name, made)
		case resource.RequestFailed:
			l = l.say(Against, words.RequestFailed, r.Name, r.why())
		default:
			l = l.say(Missing, words.RequestForgotten, r.Name)
		}
		out = append(out, l)
	}
	return out
}

// timeline lists events from the record and the journal, if given.
func (q *inquiry) timeline() []Moment {
	var out []Moment
	if i := q.Record.Intent; i != nil {
		out = append(out, Moment{Seq: q.creatingSeq(), At: i.At, Text: prepared(i).String()})
		for _, a := range i.Attempts {
			sent := words.TimelineAnswered.With(a.N, a.Outcome, code(a))
			if a.Outcome == record.Sent {
				sent = words.TimelineUnanswered.With(a.N)
			}
			out = append(out, Moment{At: a.SentAt, Text: sent.String()})
		}
	}
	for _, f := range q.Record.Former {
		earlier := words.TimelineEarlier.With(short(f.Nonce), words.Plural(len(f.Attempts), "request", "requests"))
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

// prepared says what the check before a create found.
func prepared(i *record.Intent) words.Fact {
	code := words.TimelinePrepared
	switch p := i.Preflight; {
	case p.Absent:
		code = words.TimelineFree
	case p.Identity != nil:
		code = words.TimelineOccupied
	case len(p.Existing) > 0:
		code = words.TimelineOthers
	}
	return code.With(cmp.Or(i.Name, "a new one"), short(i.Nonce), len(i.Preflight.Existing))
}

// creatingSeq returns the intent's journal number. Without the journal, a record that is unchanged since then has it.
func (q *inquiry) creatingSeq() uint64 {
	for _, s := range q.Steps {
		if s.Name == record.StepCreating(q.Record.ID, q.Record.Gen) {
			return s.Seq
		}
	}
	if last := q.intent.Last(); q.Record.Status == record.Creating && len(q.intent.Attempts) == 1 && last.Outcome == record.Sent {
		return q.Record.Seq
	}
	return 0
}

// short shows the two ends of a nonce.
func short(nonce string) string {
	if len(nonce) <= 8 {
		return nonce
	}
	return nonce[:4] + "…" + nonce[len(nonce)-2:]
}

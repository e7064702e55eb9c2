package recovery

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// Reply is what became of a custom resource's open request.
type Reply struct {
	Answer *resource.CustomAnswer // nil while there is none
	Notes  []words.Message
}

// ReadReply checks for the response to a record's open request. A type that Reclaim handles itself has no handler, so
// it never has a response.
func ReadReply(ctx context.Context, from resource.Reader, r *record.Record) (Reply, error) {
	request := r.OpenRequest()
	if err := from.Verify(ctx); err != nil {
		return Reply{}, err
	}
	if resource.HandledByReclaim(request.Properties) {
		return Reply{}, nil
	}
	answer, err := from.Provider.(resource.Handler).Answer(ctx, request.Bucket, request.ID)
	if answer != nil && answer.RequestID != request.ID {
		return Reply{Notes: []words.Message{words.CustomOtherAnswer.With(answer.RequestID)}}, nil
	}
	return Reply{Answer: answer}, err
}

// HandlerLog returns what the function logged for a request. It returns no log lines for a request with secrets,
// because handlers log their requests (S32).
func HandlerLog(ctx context.Context, h resource.Handler, q *record.Request) []words.Message {
	group, lines, err := h.Log(ctx, q.Properties.Text(resource.ServiceToken), q.Bucket, q.SentAt, q.ID, cmp.Or(q.Delivery, q.ID))
	switch {
	case err != nil:
		return []words.Message{words.CustomLogFailed.With(err)}
	case group == "":
		return nil
	case len(lines) == 0:
		return []words.Message{words.CustomLogEmpty.With(group)}
	case q.HasSecrets():
		return []words.Message{words.CustomLogHidden.With(group)}
	}
	out := make([]words.Message, len(lines))
	for i, line := range lines {
		out[i] = words.CustomLog.With(line)
	}
	return out
}

// shortURLLife is the lifetime below which a response URL would last longer with a newly assumed role.
const shortURLLife = 50 * time.Minute

// TimedOut returns the message that says what to check when a handler has not responded.
func TimedOut(q *record.Request) words.Message {
	cutShortByCredentials := q.Deadline.Equal(q.URLExpires) && q.URLExpires.Sub(q.SentAt) < shortURLLife
	if cutShortByCredentials {
		return words.CustomURLExpired.With(q.Type, words.Clock(q.Deadline), q.Bucket)
	}
	return words.CustomTimedOut.With(q.Type, words.Clock(q.Deadline), q.Bucket)
}

// gatherReply adds the handler's response to the evidence about a custom resource. If the response is overdue, it adds
// the handler's log, which may show why.
func (g *Gatherer) gatherReply(ctx context.Context, e Evidence, p resource.Provider, entered string) Evidence {
	q := e.Record.OpenRequest()
	e.Looked = true
	e.Entered = entered
	e.Reply, e.LookErr = ReadReply(ctx, resource.Reader{Cloud: g.Cloud, Provider: p, Scope: e.Record.Stack.Scope}, &e.Record)
	unanswered := e.LookErr == nil && e.Reply.Answer == nil
	if unanswered && !e.Now.Before(q.Deadline) {
		e.Reply.Notes = append(e.Reply.Notes, HandlerLog(ctx, p.(resource.Handler), q)...)
	}
	return e
}

// judgeRequest judges a custom resource's open request. A handler's work cannot be read back, so the finding depends
// only on the response and the deadline (S47).
func judgeRequest(e Evidence) Finding {
	r := &e.Record
	q := r.OpenRequest()
	f := Finding{Stack: r.Stack, ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Class: resource.Assigned, Status: r.Status,
		Physical: r.Physical, Entered: e.Entered, Looks: []record.Look{}, Lines: requestLines(e), Answer: e.Reply.Answer,
		Timeline: []Moment{{Seq: r.Seq, At: q.SentAt, Text: words.CustomRecorded.With(q.Type, q.ID).String()}}}
	// unasked is the choice that a run may carry out without a question, or "" if the user must decide.
	conclude := func(row string, v verdict.Kind, unasked action.Kind, summary words.Message, offered ...Option) {
		f.Row = row
		f.Verdict = v
		f.Offered = append(offered, later())
		f.setWhy(summary)
		// An ID that the user typed is not overruled by a default, unless the handler has answered after all.
		userDecides := e.Entered != "" && f.Answer == nil
		if unasked != "" && !userDecides {
			f.defaultWithoutAsking(unasked)
		}
	}
	early := e.Now.Before(q.Deadline)
	switch {
	case !e.Looked:
		conclude("r0", verdict.Unknown, "", words.CustomNotChecked.With(q.Type), recheck(), giveUp(q))
	case e.LookErr != nil:
		conclude("r0", verdict.Unknown, "", words.CustomUnknown.With(q.Type, e.LookErr), recheck(), giveUp(q))
	case f.Answer != nil && f.Answer.Failure == "":
		conclude("r1", verdict.Ours, action.Reclaim, words.CustomAnswered.With(q.Type, "SUCCESS"), offer(action.Reclaim, words.CustomThenRecord))
	case f.Answer != nil:
		conclude("r2", verdict.Ours, action.Reclaim, words.CustomAnswered.With(q.Type, "FAILED"), offer(action.Reclaim, words.CustomThenRecord))
	case resource.HandledByReclaim(q.Properties):
		conclude("r3", verdict.Replayable, action.Retry, words.CustomRepeatable.With(q.Type), resend(q), giveUp(q))
	case early && q.Delivery == "":
		conclude("r4", verdict.NotVisible, action.Wait, words.CustomMaybeSent.With(q.Type, words.Clock(q.Deadline)), withoutAnswer(e)...)
	case early:
		conclude("r4", verdict.NotVisible, action.Wait, words.CustomRunning.With(q.Type, words.Clock(q.Deadline)), withoutAnswer(e)...)
	case q.Delivery == "":
		conclude("r5", verdict.Uncertain, "", words.CustomNeverSent.With(q.Type), withoutAnswer(e)...)
	default:
		conclude("r6", verdict.Uncertain, "", TimedOut(q), withoutAnswer(e)...)
	}
	if f.Verdict == verdict.NotVisible {
		f.Until = q.Deadline
	}
	f.InputHash = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendln(nil, q.ID, f.Row, e.Entered)))
	return f
}

// requestLines lists the evidence about an open request.
func requestLines(e Evidence) (lines []Line) {
	q := e.Record.OpenRequest()
	add := func(source string, at time.Time, f words.Message) {
		lines = append(lines, Line{Side: Neutral, Code: f.Code, Text: f.String(), Source: source, At: at})
	}
	add("store", q.SentAt, words.CustomRecorded.With(q.Type, q.ID))
	if q.Delivery != "" {
		add("store", q.SentAt, words.CustomAccepted.With(q.Delivery))
	}
	for _, note := range e.Reply.Notes {
		add("handler", e.Now, note)
	}
	return lines
}

// withoutAnswer returns the user's options while the handler has not responded.
func withoutAnswer(e Evidence) (out []Option) {
	q := e.Record.OpenRequest()
	late := !e.Now.Before(q.Deadline)
	canStillAnswer := q.Delivery != "" && e.Now.Before(q.URLExpires)
	if !late || canStillAnswer {
		out = append(out, offer(action.Wait, words.CustomThenWait))
	}
	out = append(out, resend(q))
	if q.Type == resource.DeleteRequest {
		return append(out, giveUp(q))
	}
	if physical := cmp.Or(e.Entered, e.Record.Physical); physical != "" {
		success := offer(action.Adopt, words.CustomThenSuccess)
		success.Physical = physical
		success.Typed = physical
		out = append(out, success)
	}
	if late && q.Type == resource.CreateRequest {
		physical := cmp.Or(e.Entered, q.ID) // Many handlers use the request's ID as the physical ID.
		data := words.CustomData.With().String()
		out = append(out, Option{Choice: action.Delete, Physical: physical, Typed: physical, Call: string(resource.DeleteRequest),
			Loss: data, Data: data}.then(words.CustomThenDelete.With()))
	}
	return append(out, offer(action.EnterID, words.CustomThenEnter), giveUp(q))
}

// resend offers to send a request again. Only Reclaim's own handlers are known to be safe to repeat.
func resend(q *record.Request) Option {
	o := offer(action.Retry, words.CustomThenRetry)
	o.Call = string(q.Type)
	if !resource.HandledByReclaim(q.Properties) {
		o.Loss = words.CustomRetryRisk.With().String()
		o = o.then(words.CustomRetryRisk.With())
	}
	return o
}

// giveUp offers to stop waiting. An update is then treated as failed, and its record stays.
func giveUp(q *record.Request) Option {
	if q.Type == resource.UpdateRequest {
		return offer(action.Abandon, words.CustomThenFailed)
	}
	return offer(action.Abandon, words.CustomThenForget)
}

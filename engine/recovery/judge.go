package recovery

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// row is one line of the verdict table in docs/safety.md. The first row that fits decides.
type row struct {
	name    string
	verdict verdict.Kind
	fits    func(*inquiry) bool
	say     func(*inquiry, *Finding)
}

var table = []row{
	{"10r", verdict.NotVisible, func(q *inquiry) bool { return q.answered() && q.running() != nil }, (*inquiry).sayRunning},
	{"0", verdict.Unknown, func(q *inquiry) bool { return !q.answered() }, (*inquiry).sayUnknown},
	{"13", verdict.Replayable, func(q *inquiry) bool { return q.unread() && q.replayable() }, (*inquiry).sayReplayable},
	{"0", verdict.Unknown, (*inquiry).unread, (*inquiry).sayUnknown},
	{"1", verdict.Adopting, func(q *inquiry) bool { return q.adopting() && q.there() }, (*inquiry).sayAdopting},
	{"1b", verdict.Changed, (*inquiry).adopting, (*inquiry).sayChanged},
	{"a", verdict.Foreign, allRuledOut("a"), (*inquiry).sayForeign},
	{"b", verdict.Foreign, allRuledOut("b"), (*inquiry).sayForeign},
	{"c", verdict.Foreign, allRuledOut("c"), (*inquiry).sayForeign},
	{"d", verdict.Deleting, allRuledOut("d"), (*inquiry).sayDeletion},
	//seed:one-proven
	{"2", verdict.Ours, func(q *inquiry) bool { return len(q.proven) == 1 }, (*inquiry).sayOurs},
	{"3", verdict.Ambiguous, func(q *inquiry) bool { return len(q.proven) > 1 }, (*inquiry).sayCopied},
	{"4", verdict.OtherAttempt, func(q *inquiry) bool { return len(q.tagged) > 0 }, (*inquiry).sayOtherAttempt},
	{"4h", verdict.HalfMade, func(q *inquiry) bool { return len(q.doubted) > 0 }, (*inquiry).sayHalfMade},
	{"13", verdict.Replayable, (*inquiry).replayable, (*inquiry).sayReplayable},
	{"5", verdict.Presumed, func(q *inquiry) bool { return q.window() <= 0 && len(q.equal) == 1 && len(q.equal[0].rivals) == 0 },
		(*inquiry).sayPresumed},
	{"6", verdict.Ambiguous, func(q *inquiry) bool { return q.window() <= 0 && len(q.equal) > 0 }, (*inquiry).sayAlike},
	{"5w", verdict.NotVisible, func(q *inquiry) bool { return q.window() > 0 && len(q.equal) > 0 && len(q.equal) == len(q.remaining) }, (*inquiry).sayEarly},
	{"7w", verdict.NotVisible, (*inquiry).tagsLag, (*inquiry).sayTagsLag},
	{"7", verdict.Unproven, func(q *inquiry) bool { return len(q.remaining) > 0 }, (*inquiry).sayUnproven},
	{"8", verdict.NotCreated, (*inquiry).allRefused, (*inquiry).sayRefused},
	{"9", verdict.Unreadable, func(q *inquiry) bool { return q.answeredExists() != nil }, (*inquiry).sayUnreadable},
	{"10", verdict.NotVisible, func(q *inquiry) bool { return q.window() > 0 }, (*inquiry).sayNotVisible},
	{"11", verdict.Gone, (*inquiry).acknowledged, (*inquiry).sayGone},
	{"12", verdict.NotCreated, func(q *inquiry) bool {
		//seed:not-created
		return q.schema.Identity == resource.Named || q.schema.Identity == resource.Upsert
	}, (*inquiry).sayNotCreated},
	{"14", verdict.Uncertain, func(*inquiry) bool { return true }, (*inquiry).sayUncertain},
}

// Judge says what became of an unfinished create. It is a pure function of the evidence.
func Judge(e Evidence) Finding {
	if e.Record.OpenRequest() != nil {
		return judgeRequest(e)
	}
	q := inquire(e)
	r := e.Record
	f := Finding{Stack: r.Stack, ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Class: q.schema.Identity, Status: r.Status,
		Physical: q.physical(), Entered: e.Entered, Looks: e.Looks, Timeline: q.timeline(), Lines: q.lines(), Facts: q.facts(),
		Candidates: views(q.objects), Namesakes: views(q.namesakes)}
	for _, row := range table {
		if row.fits(q) {
			f.Row, f.Verdict = row.name, row.verdict
			row.say(q, &f)
			break
		}
	}
	if f.Default == action.Later {
		f.Offered = append([]Option{later()}, f.Offered...)
	} else {
		f.Offered = append(f.Offered, later())
	}
	return f
}

// answered reports whether the cloud was read successfully.
func (q *inquiry) answered() bool {
	return q.Schema != nil && q.Looked && q.LookErr == nil && q.Wrong == ""
}

// unread reports whether a candidate's owner could not be read.
func (q *inquiry) unread() bool { return slices.ContainsFunc(q.objects, q.ownershipUnread) }

func (q *inquiry) adopting() bool { return q.Record.Status == record.Adopting }

func (q *inquiry) there() bool {
	for _, o := range q.objects {
		if q.sameIdentity(o) {
			return true
		}
	}
	return false
}

// allRuledOut fits if all candidates are ruled out, the deciding one by this row. Assigned types fall through as absent.
func allRuledOut(ruledOutBy string) func(*inquiry) bool {
	return func(q *inquiry) bool {
		return q.inTheWay() && len(q.remaining) == 0 && len(q.objects) > 0 && q.decidingObject().ruledOutBy == ruledOutBy
	}
}

// inTheWay reports whether a ruled-out object still matters: it has our key, or the user named it.
func (q *inquiry) inTheWay() bool { return q.atKey() || q.Entered != "" }

// decidingObject returns the object that the user named, or else the first.
func (q *inquiry) decidingObject() *object {
	for _, o := range q.objects {
		if o.physical == q.Entered {
			return o
		}
	}
	return q.objects[0]
}

func (q *inquiry) physical() string {
	if q.Record.Physical != "" {
		return q.Record.Physical
	}
	if len(q.remaining) == 1 {
		return q.remaining[0].physical
	}
	return cmp.Or(q.schema.Physical(q.intent.Key), q.intent.Name)
}

func (q *inquiry) sayUnknown(f *Finding) {
	switch {
	case q.Schema == nil:
		f.explain(words.TypeUnknown.With(q.Record.Type))
	case !q.Looked:
		f.explain(words.NotChecked.With())
	case q.Wrong != "":
		f.explain(words.WrongPlace.With(q.Wrong))
	case q.LookErr != nil && resource.Is(q.LookErr, resource.AccessDenied):
		f.explain(words.CheckDenied.With(q.lastCall()))
	case q.LookErr != nil:
		f.explain(words.CheckFailed.With(resource.KindOf(q.LookErr)))
	default:
		f.explain(words.TagsDenied.With())
	}
	f.Offered = []Option{lookAgain(), q.abandon()}
}

func (q *inquiry) sayAdopting(f *Finding) {
	f.explain(words.HalfTakenOver.With())
	f.Auto, f.Default = true, action.Continue
	for _, o := range q.objects {
		if q.sameIdentity(o) {
			f.Physical = o.physical
			finish := Option{Choice: action.Continue, Physical: o.physical, Call: q.tagCall(), Loss: NoLoss}
			f.Offered = []Option{finish.then(words.FinishesTakeOver.With())}
			return
		}
	}
}

func (q *inquiry) sayChanged(f *Finding) {
	f.explain(words.TakeOverGone.With())
	if len(q.objects) > 0 {
		f.explain(words.TakeOverSwapped.With())
	}
	f.Offered = []Option{lookAgain(), q.abandon()}
}

func (q *inquiry) sayForeign(f *Finding) {
	o := q.decidingObject()
	f.Physical = o.physical
	f.explain(o.why)
	if o.ruledOutBy == "a" {
		f.Offered = []Option{q.abandon(), lookAgain()}
		return
	}
	typed := o.physical
	if o.ruledOutBy == "b" {
		typed = o.owner
	}
	f.Offered = []Option{q.adopt(o, typed), q.abandon(), lookAgain()}
}

func (q *inquiry) sayDeletion(f *Finding) {
	o := q.decidingObject()
	f.Physical = o.physical
	left := q.deletionWindow(o.retired)
	switch {
	case o.retired.UpdateReplacePolicy == record.PolicyRetain || o.retired.UpdateReplacePolicy == record.PolicyRetainOnCreate:
		f.explain(words.OldOneHasName.With(o.physical))
		f.Offered = []Option{q.abandon(), lookAgain()}
	case left > 0:
		f.explain(words.OldOneBeingDeleted.With(o.physical))
		f.Auto, f.Default, f.Until = true, action.Wait, q.Now.Add(left)
		f.Offered = []Option{wait(f.Until), q.deleteIt(o, ""), lookAgain()}
	default:
		f.explain(words.OldOneOverdue.With(o.physical))
		f.Offered = []Option{q.deleteIt(o, ""), q.abandon(), lookAgain()}
	}
}

func (q *inquiry) sayOurs(f *Finding) {
	o := q.proven[0]
	f.Physical = o.physical
	f.explain(words.YoursByTag.With())
	if !o.nonce {
		f.explain(words.YoursByID.With())
	}
	if more := len(q.objects) - 1; more > 0 {
		f.explain(f.Why[0], words.OthersLeftAlone.With(words.Plural(more, "other", "others")))
	}
	switch {
	case q.answer.failed() && q.answer.made(o.Key):
		f.Incomplete = q.answer.why()
		f.explain(words.HalfMadeKept.With(f.Incomplete, q.Record.ID))
	case !o.nonce && o.named:
		f.explain(words.RequestMadeIt.With())
	}
	f.Auto, f.Default = true, action.Reclaim
	f.Offered = append(q.keep(o), q.deleteIt(o, ""), q.abandon())
}

// sayHalfMade leaves the choice to the user: only its name and timing tie the object to our create.
func (q *inquiry) sayHalfMade(f *Finding) {
	o := q.doubted[0]
	f.Physical, f.Incomplete = o.physical, q.answer.why()
	f.explain(words.HalfMadeReview.With(f.Incomplete))
	f.Offered = append(q.keep(o), q.deleteIt(o, o.physical), q.abandon())
}

func (q *inquiry) sayCopied(f *Finding) {
	f.explain(words.SeveralWithTag.With(len(q.proven), words.Nouns(len(q.proven), q.Record.Type)))
	f.Offered = q.chooseFrom(q.proven)
}

func (q *inquiry) sayOtherAttempt(f *Finding) {
	if len(q.tagged) == 1 {
		f.Physical = q.tagged[0].physical
		f.explain(words.YoursFromBefore.With())
	} else {
		f.explain(words.SeveralFromBefore.With(len(q.tagged)))
	}
	f.Offered = q.chooseFrom(q.tagged)
}

func (q *inquiry) sayPresumed(f *Finding) {
	o := q.equal[0]
	f.Physical = o.physical
	f.explain(words.ProbablyYours.With())
	f.Auto, f.Default = true, action.Reclaim
	f.Offered = append(q.keep(o), q.abandon(), q.deleteIt(o, o.physical))
}

// sayEarly waits, because rows 5 and 6 need all candidates to be visible. Waiting sends nothing.
func (q *inquiry) sayEarly(f *Finding) {
	f.explain(words.TooEarly.With())
	if len(q.equal) == 1 {
		f.Physical = q.equal[0].physical
	}
	f.Auto, f.Default, f.Until = true, action.Wait, q.Now.Add(q.window())
	f.Offered = []Option{wait(f.Until), lookAgain(), q.abandon()}
}

func (q *inquiry) sayAlike(f *Finding) {
	f.explain(words.SeveralEqual.With(len(q.equal)))
	if len(q.equal) == 1 {
		f.explain(words.OneForSeveral.With(len(q.equal[0].rivals) + 1))
	}
	f.Offered = q.chooseFrom(q.equal)
}

func (q *inquiry) sayUnproven(f *Finding) {
	f.explain(q.doubt(q.remaining[0])...)
	if q.acknowledged() && q.schema.Identity == resource.Upsert {
		f.explain(words.Overwrote.With())
	}
	for _, o := range q.remaining {
		f.Offered = append(f.Offered, q.adopt(o, o.physical))
	}
	if len(q.remaining) == 1 {
		f.Physical = q.remaining[0].physical
	}
	f.Offered = append(f.Offered, lookAgain(), q.abandon())
}

// doubt tells an object that something speaks against from one that only lacks proof.
func (q *inquiry) doubt(o *object) words.Facts {
	against := slices.ContainsFunc(q.linesOf(o), func(l Line) bool { return l.Side == Against })
	if !against && q.maybeSent() {
		return words.Facts{words.MaybeYours.With(o.physical)}
	}
	why := words.Facts{words.ProbablyNotYours.With(o.physical)}
	if tags := q.unsentTags(o); len(tags) > 0 {
		why = append(why, words.OwnerTags.With(words.Some(tags, 3)))
	}
	return why
}

// lastCall names the last read, which is the one that failed if any did.
func (q *inquiry) lastCall() string {
	if len(q.Looks) == 0 {
		return "the read"
	}
	return q.Looks[len(q.Looks)-1].Call
}

func (q *inquiry) sayRefused(f *Finding) {
	f.explain(words.AllRefused.With())
	q.offerRetry(f)
}

func (q *inquiry) sayUnreadable(f *Finding) {
	f.explain(words.ExistsNotFound.With(cmp.Or(q.answeredExists().Code, "no code")))
	f.Offered = []Option{lookAgain(), q.retry(words.RetriesAfterCheck), q.enterID(), q.abandon()}
}

func (q *inquiry) sayNotVisible(f *Finding) {
	f.explain(words.NothingYet.With(words.Span(q.schema.Window)))
	f.Auto, f.Default, f.Until = true, action.Wait, q.Now.Add(q.window())
	f.Offered = []Option{wait(f.Until), lookAgain()}
}

func (q *inquiry) sayRunning(f *Finding) {
	f.Request = q.running().Name
	f.explain(words.RequestRunning.With(f.Request))
	f.Auto, f.Default, f.Until = true, action.Wait, q.Now.Add(max(q.window(), time.Second))
	f.Offered = []Option{wait(f.Until), lookAgain()}
}

func (q *inquiry) sayGone(f *Finding) {
	f.explain(words.DeletedSince.With())
	f.Offered = []Option{lookAgain()}
}

func (q *inquiry) sayNotCreated(f *Finding) {
	f.explain(words.NotCreated.With())
	if q.schema.Identity == resource.Upsert {
		f.explain(words.NotWritten.With())
	}
	q.offerRetry(f)
}

func (q *inquiry) sayReplayable(f *Finding) {
	f.explain(words.SendsAgain.With(q.until()))
	f.Auto, f.Default = true, action.Retry
	f.Offered = []Option{q.retry(words.SendsAgainBy), q.abandon()}
}

// until is when the token ends, by our clock.
func (q *inquiry) until() string {
	return q.tokenEnds().Add(-q.intent.Offset).UTC().Format("2006-01-02 15:04 UTC")
}

func (q *inquiry) sayUncertain(f *Finding) {
	f.explain(words.CannotTell.With())
	f.Default = action.Later
	retry := q.retry(words.CreatesAnother)
	retry.Loss = words.RiskOfTwo.With().String()
	f.Offered = []Option{retry, q.enterID(), q.abandon()}
	switch {
	case q.tokenEnds().IsZero():
	case !q.tokenAlive():
		f.explain(words.TokenOver.With())
	case q.Removes:
		f.explain(words.TokenWaits.With(q.until()))
	default:
		f.explain(words.TokenIdle.With(q.until()))
	}
}

func (q *inquiry) offerRetry(f *Finding) {
	f.Auto, f.Default = true, action.Retry
	f.Offered = []Option{q.retry(words.RetriesSafely), q.abandon()}
}

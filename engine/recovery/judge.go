package recovery

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// row is one line of the verdict table in docs/dev/rules.md. The first row that fits decides.
type row struct {
	name    string
	verdict verdict.Kind
	fits    func(*inquiry) bool
	report  func(*inquiry, *Finding)
}

var table = []row{
	// The service is still working on our request, so no read can be final.
	{"10r", verdict.NotVisible, func(q *inquiry) bool { return q.readSucceeded() && q.running() != nil }, (*inquiry).reportRunning},
	// The service may refuse any read of a new object.
	{"7w", verdict.NotVisible, (*inquiry).readTooEarly, (*inquiry).reportReadTooEarly},
	// A failed read proves nothing. If only the tags are unread, a repeat under the same token can still tell whose the object is.
	{"0", verdict.Unknown, func(q *inquiry) bool { return !q.readSucceeded() }, (*inquiry).reportUnknown},
	{"13", verdict.Replayable, func(q *inquiry) bool { return q.anyOwnerUnread() && q.replayable() }, (*inquiry).reportReplayable},
	{"7w", verdict.NotVisible, func(q *inquiry) bool { return q.hidingItsOwner() != nil }, (*inquiry).reportPartialRead},
	{"0", verdict.Unknown, (*inquiry).anyOwnerUnread, (*inquiry).reportUnknown},
	// The record is of an interrupted take-over, and not of a create.
	{"1", verdict.Adopting, func(q *inquiry) bool { return q.adopting() && q.adoptedExists() }, (*inquiry).reportAdopting},
	{"1b", verdict.Changed, (*inquiry).adopting, (*inquiry).reportChanged},
	// Something is in our place, and is surely not from this create.
	{"a", verdict.Foreign, allRuledOut(ClaimedByOther), (*inquiry).reportForeign},
	{"b", verdict.Foreign, allRuledOut(MarkedByOther), (*inquiry).reportForeign},
	{"c", verdict.Foreign, allRuledOut(OlderThanRequest), (*inquiry).reportForeign},
	{"d", verdict.Deleting, allRuledOut(ReplacedVersion), (*inquiry).reportDeletion},
	// Objects are left that may be ours. The rows go from the strongest evidence to the weakest.
	//seed:one-proven
	{"2", verdict.Ours, func(q *inquiry) bool { return len(q.proven) == 1 }, (*inquiry).reportOurs},
	{"3", verdict.Ambiguous, func(q *inquiry) bool { return len(q.proven) > 1 }, (*inquiry).reportSeveralProven},
	{"4", verdict.OtherAttempt, func(q *inquiry) bool { return len(q.tagged) > 0 }, (*inquiry).reportOtherAttempt},
	{"4h", verdict.HalfMade, func(q *inquiry) bool { return len(q.doubted) > 0 }, (*inquiry).reportHalfMade},
	{"13", verdict.Replayable, (*inquiry).replayable, (*inquiry).reportReplayable},
	{"5", verdict.Presumed, func(q *inquiry) bool { return q.windowLeft() <= 0 && len(q.equal) == 1 && len(q.equal[0].rivals) == 0 },
		(*inquiry).reportPresumed},
	{"6", verdict.Ambiguous, func(q *inquiry) bool { return q.windowLeft() <= 0 && len(q.equal) > 0 }, (*inquiry).reportAlike},
	{"5w", verdict.NotVisible, func(q *inquiry) bool {
		return q.windowLeft() > 0 && len(q.equal) > 0 && len(q.equal) == len(q.remaining)
	}, (*inquiry).reportEarly},
	{"7w", verdict.NotVisible, (*inquiry).tagsLag, (*inquiry).reportTagsLag},
	{"7", verdict.Unproven, func(q *inquiry) bool { return len(q.remaining) > 0 }, (*inquiry).reportUnproven},
	// Nothing is there that may be ours. The rows differ in whether that proves that nothing was created.
	{"8", verdict.NotCreated, (*inquiry).allRefused, (*inquiry).reportRefused},
	{"9", verdict.Unreadable, (*inquiry).existsUnexplained, (*inquiry).reportUnreadable},
	{"10", verdict.NotVisible, func(q *inquiry) bool { return q.windowLeft() > 0 }, (*inquiry).reportNotVisible},
	{"11", verdict.Gone, (*inquiry).acknowledged, (*inquiry).reportGone},
	{"12", verdict.NotCreated, func(q *inquiry) bool {
		//seed:not-created
		return q.atKey() || q.refusesSecond()
	}, (*inquiry).reportNotCreated},
	{"14w", verdict.NotVisible, func(q *inquiry) bool { return q.leftNoTrace() && q.arrivalLeft() > 0 }, (*inquiry).reportMayArrive},
	{"14r", verdict.NotCreated, (*inquiry).leftNoTrace, (*inquiry).reportNoTrace},
	{"14", verdict.Uncertain, func(*inquiry) bool { return true }, (*inquiry).reportUncertain},
}

// Judge returns the finding about an unfinished create. It is a pure function of the evidence.
func Judge(e Evidence) Finding {
	if e.Record.OpenRequest() != nil {
		return judgeRequest(e)
	}
	q := inquire(e)
	r := e.Record
	f := Finding{Stack: r.Stack, ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Class: q.schema.Identity, Status: r.Status,
		Physical: q.physical(), Entered: e.Entered, Looks: e.Looks, Timeline: q.timeline(), Lines: q.lines(), InputHash: q.inputHash(),
		Candidates: candidatesOf(q.objects), SameName: candidatesOf(q.sameName)}
	for _, row := range table {
		if row.fits(q) {
			f.Row = row.name
			f.Verdict = row.verdict
			row.report(q, &f)
			break
		}
	}
	q.withholdRetry(&f)
	q.noteTakenName(&f)
	f.RequestEnded = q.answer.ended()
	f.RequestedAt = q.intent.At.Add(q.intent.Offset)
	f.NeverRan = r.Refused()
	f.Refused = q.failedWithoutTrace()
	unexplained := slices.Contains([]verdict.Kind{verdict.Uncertain, verdict.Unknown, verdict.Unreadable, verdict.Unproven}, f.Verdict)
	if said := q.lastFailure(); said != "" && unexplained {
		f.setWhy(append(f.Why, words.CreateEndedWith.With(resource.Recorded(said)))...)
	}
	switch {
	case f.Default == action.Later:
		f.Offered = append([]Option{later()}, f.Offered...)
	case f.NeverRan:
		f.Offered = append(f.Offered, offer(action.Later, words.StaysUncreated))
	default:
		f.Offered = append(f.Offered, later())
	}
	return f
}

// failedWithoutTrace reports whether the service says that the last request failed, and the reads show that it left nothing.
func (q *inquiry) failedWithoutTrace() bool {
	nothingThere := q.readSucceeded() && len(q.remaining) == 0
	allRejected := !slices.ContainsFunc(q.intent.Attempts, notRejected)
	return q.answer.failed() && nothingThere && allRejected
}

// lastFailure returns the service's error message for the last attempt, or "" if there was no response or the attempt
// succeeded.
func (q *inquiry) lastFailure() string {
	if last := q.intent.Last(); last != nil && last.Code != "" {
		return last.Message
	}
	if q.answer.failed() {
		return q.answer.why()
	}
	return ""
}

// readSucceeded reports whether the cloud was read without an error, and in the record's own account (S2).
func (q *inquiry) readSucceeded() bool {
	wasRead := q.Schema != nil && q.Looked
	return wasRead && q.LookErr == nil && q.Wrong == ""
}

// anyOwnerUnread reports whether a candidate's owner could not be read.
func (q *inquiry) anyOwnerUnread() bool { return slices.ContainsFunc(q.objects, q.ownershipUnread) }

// readTooEarly reports whether the service may have refused the read only because our create has just made the object.
func (q *inquiry) readTooEarly() bool {
	isRefused := q.Wrong == "" && resource.MayBeReadTooEarly(q.LookErr)
	return isRefused && q.intent.MaybeExecuted() && q.windowLeft() > 0
}

// hidingItsOwner returns a candidate whose tags the service does not show while the object is changing, or nil.
func (q *inquiry) hidingItsOwner() *object {
	for _, o := range q.objects {
		if o.Partial && q.ownershipUnread(o) {
			return o
		}
	}
	return nil
}

func (q *inquiry) adopting() bool { return q.Record.Status == record.Adopting }

func (q *inquiry) adoptedExists() bool { return slices.ContainsFunc(q.objects, q.sameIdentity) }

// allRuledOut returns a condition that holds if all candidates are ruled out, and the deciding candidate for the given
// reason. If the service assigns the ID and the user has typed none, the condition never holds: another owner's object
// blocks nothing, so the table continues as if nothing were there.
func allRuledOut(reason Exclusion) func(*inquiry) bool {
	return func(q *inquiry) bool {
		noneLeft := len(q.objects) > 0 && len(q.remaining) == 0
		return q.inTheWay() && noneLeft && q.decidingObject().ruledOutBy == reason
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

// physical returns the best known ID of the object, for display.
func (q *inquiry) physical() string {
	if q.Record.Physical != "" {
		return q.Record.Physical
	}
	if len(q.remaining) == 1 {
		return q.remaining[0].physical
	}
	return cmp.Or(q.schema.Physical(q.intent.Key), q.intent.Name)
}

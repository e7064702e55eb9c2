package recovery

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// Each report function in this file belongs to a row of the verdict table. It says why the row fits, and lists the options.

func (q *inquiry) reportUnknown(f *Finding) {
	switch {
	case q.Schema == nil:
		f.setWhy(words.TypeUnknown.With(q.Record.Type))
	case !q.Looked:
		f.setWhy(words.NotChecked.With())
	case q.Wrong != "":
		f.setWhy(words.WrongPlace.With(q.Wrong))
	case resource.LacksPermission(q.LookErr):
		f.setWhy(words.CheckDenied.With(q.lastCall()))
	case resource.Is(q.LookErr, resource.AccessDenied):
		f.setWhy(words.CheckDeniedExplicitly.With(q.LookErr))
	case q.LookErr != nil:
		f.setWhy(words.CheckFailed.With(resource.KindOf(q.LookErr)))
	default:
		f.setWhy(words.TagsDenied.With())
	}
	f.Offered = []Option{recheck(), abandon()}
}

// reportAdopting fills in the finding for an interrupted take-over, which is finished without asking. The user has
// already approved it, and the object is still the same.
func (q *inquiry) reportAdopting(f *Finding) {
	f.setWhy(words.HalfTakenOver.With())
	f.defaultWithoutAsking(action.Continue)
	for _, o := range q.objects {
		if q.sameIdentity(o) {
			f.Physical = o.physical
			finish := Option{Choice: action.Continue, Physical: o.physical, Call: q.tagCall(), Loss: NoLoss}
			f.Offered = []Option{finish.then(words.FinishesTakeOver.With())}
			return
		}
	}
}

// reportChanged fills in the finding for an interrupted take-over whose object is gone, or has been replaced by an
// object that the approval did not cover.
func (q *inquiry) reportChanged(f *Finding) {
	if len(q.objects) > 0 {
		f.setWhy(words.TakeOverSwapped.With())
	} else {
		f.setWhy(words.TakeOverGone.With())
	}
	f.Offered = []Option{recheck(), abandon()}
}

// reportForeign fills in the finding for an object that is ruled out, and that has our name or the ID that the user
// typed. To take over an object that another store or tool has tagged, the user must type that owner instead of the
// object's ID.
func (q *inquiry) reportForeign(f *Finding) {
	o := q.decidingObject()
	f.Physical = o.physical
	f.setWhy(o.why)
	if o.ruledOutBy == ClaimedByOther { // A take-over would give one object two records (S3).
		f.Offered = []Option{abandon(), recheck()}
		return
	}
	typed := o.physical
	if o.ruledOutBy == MarkedByOther {
		typed = o.owner
	}
	f.Offered = []Option{q.adoptOption(o, typed), abandon(), recheck()}
}

// reportDeletion fills in the finding for an object that has our name and is the generation that this create replaces.
// It waits only shortly after that object's delete, when reads may still show the object.
func (q *inquiry) reportDeletion(f *Finding) {
	o := q.decidingObject()
	f.Physical = o.physical
	remaining := q.deletionWindow(o.retired)
	switch {
	case o.retired.UpdateReplacePolicy == record.PolicyRetain || o.retired.UpdateReplacePolicy == record.PolicyRetainOnCreate:
		f.setWhy(words.OldOneHasName.With(o.physical))
		f.Offered = []Option{abandon(), recheck()}
	case remaining > 0:
		f.setWhy(words.OldOneBeingDeleted.With(o.physical))
		q.waitWithoutAsking(f, remaining, q.deleteOption(o, ""), recheck())
	default:
		f.setWhy(words.OldOneOverdue.With(o.physical))
		f.Offered = []Option{q.deleteOption(o, ""), abandon(), recheck()}
	}
}

// reportOurs fills in the finding for the one object that is proven to be ours, which is reclaimed without asking.
// Deleting it is only an option.
func (q *inquiry) reportOurs(f *Finding) {
	o := q.proven[0]
	f.Physical = o.physical
	switch {
	case o.isOwnChild, q.answer.failed() && q.answer.made(o.Key):
		f.Incomplete = q.answer.why()
		f.setWhy(words.HalfMadeKept.With(resource.Recorded(f.Incomplete), q.Record.ID))
	case !o.hasNonce && o.madeByRequest:
		f.setWhy(words.RequestMadeIt.With())
	default:
		f.setWhy(q.whyOurs(o)...)
	}
	f.defaultWithoutAsking(action.Reclaim)
	f.Offered = []Option{q.reclaimOption(o), q.deleteOption(o, ""), abandon()}
	q.offerReplace(f, o, "")
}

// whyOurs returns messages that state the proof of ownership, and that any other candidates are left alone.
func (q *inquiry) whyOurs(o *object) words.Messages {
	var why words.Messages
	switch {
	case o.hasNonce:
		why = append(why, words.YoursByTag.With())
	case o.isOwnLink:
		why = append(why, words.YoursByEnds.With())
	default:
		why = append(why, words.YoursByID.With())
	}
	if more := len(q.objects) - 1; more > 0 {
		why = append(why, words.OthersLeftAlone.With(words.Plural(more, "other", "others")))
	}
	return why
}

// reportHalfMade fills in the finding for an object that a failed create may have left. The user must decide, because
// only the name and timing tie the object to our create.
func (q *inquiry) reportHalfMade(f *Finding) {
	o := q.doubted[0]
	f.Physical = o.physical
	f.Incomplete = q.answer.why()
	f.Circumstantial = true
	f.setWhy(words.HalfMadeReview.With(resource.Recorded(f.Incomplete)))
	f.Offered = []Option{q.reclaimOption(o), q.deleteOption(o, o.physical), abandon()}
	q.offerReplace(f, o, o.physical)
}

// reportSeveralProven fills in the finding for several objects that each have proof, as when somebody has copied our
// tags to a second VPC. The proof cannot tell the original from the copy, so the user chooses.
func (q *inquiry) reportSeveralProven(f *Finding) {
	f.setWhy(words.SeveralWithTag.With(len(q.proven)))
	f.Offered = q.chooseFrom(q.proven)
	f.NoReplace = words.NoReplaceSeveral.With().String()
}

// reportOtherAttempt fills in the finding for objects that have this resource's tags but not the nonce of this create.
// An earlier request may have created them, or the tags may be copied, so the user decides.
func (q *inquiry) reportOtherAttempt(f *Finding) {
	f.Offered = q.chooseFrom(q.tagged)
	if len(q.tagged) > 1 {
		f.setWhy(words.SeveralFromBefore.With(len(q.tagged)))
		f.NoReplace = words.NoReplaceSeveral.With().String()
		return
	}
	o := q.tagged[0]
	f.Physical = o.physical
	f.setWhy(words.YoursFromBefore.With())
	q.offerReplace(f, o, o.physical)
}

// reportPresumed fills in the finding for an object that cannot have tags, and that only its properties and timing tie
// to our create. The object is reclaimed without asking, because that deletes nothing. Its record stays marked as
// presumed, so that a later delete needs its own approval (S19).
func (q *inquiry) reportPresumed(f *Finding) {
	o := q.equal[0]
	f.Physical = o.physical
	f.setWhy(words.ProbablyYours.With())
	if q.answer.failed() { // The handler may have skipped write-only values, which the match cannot show.
		f.Incomplete = q.answer.why()
		f.setWhy(words.HalfMadePresumed.With(resource.Recorded(f.Incomplete), q.Record.ID))
	}
	f.Circumstantial = true
	f.defaultWithoutAsking(action.Reclaim)
	f.Offered = []Option{q.reclaimOption(o), abandon(), q.deleteOption(o, o.physical)}
	q.offerReplace(f, o, o.physical)
}

// reportEarly fills in a finding that waits for the visibility delay. Another equal object may still appear, and it
// would then be unknown which is ours.
func (q *inquiry) reportEarly(f *Finding) {
	f.setWhy(words.TooEarly.With())
	if len(q.equal) == 1 {
		f.Physical = q.equal[0].physical
	}
	q.waitWithoutAsking(f, q.windowLeft(), recheck(), abandon())
}

// reportAlike fills in the finding for objects without tags that cannot be matched to creates: several match ours, or
// one also matches other creates (S13).
func (q *inquiry) reportAlike(f *Finding) {
	if len(q.equal) == 1 {
		f.setWhy(words.OneForSeveral.With(len(q.equal[0].rivals) + 1))
	} else {
		f.setWhy(words.SeveralEqual.With(len(q.equal)))
	}
	f.Circumstantial = true
	f.Offered = q.chooseFrom(q.equal)
}

// reportUnproven fills in the finding for objects that are neither ruled out nor tied to our create. Such an object
// becomes ours only through a take-over for which the user types its ID.
func (q *inquiry) reportUnproven(f *Finding) {
	upserted := q.acknowledged() && q.schema.Identity == resource.Upsert
	switch first := q.remaining[0]; {
	case upserted && q.absentBefore() && q.schema.Untagged(&first.Observation):
		f.setWhy(words.ShowsNoTags.With())
	case upserted:
		f.setWhy(words.Overwrote.With())
	default:
		f.setWhy(q.whyUnproven(first)...)
	}
	for _, o := range q.remaining {
		f.Offered = append(f.Offered, q.adoptOption(o, o.physical))
	}
	if len(q.remaining) == 1 {
		f.Physical = q.remaining[0].physical
	}
	f.Offered = append(f.Offered, recheck(), abandon())
}

// whyUnproven returns "maybe yours" for an object that only lacks proof. It returns "probably not yours" if there is evidence
// against the object, or if no attempt can have run.
func (q *inquiry) whyUnproven(o *object) words.Messages {
	against := slices.ContainsFunc(q.linesOf(o), func(l Line) bool { return l.Side == Against })
	against = against || !q.maybeSent()
	why := words.Messages{unprovenOwner(against).With(o.physical)}
	if tags := q.unsentTags(o); against && len(tags) > 0 {
		why = append(why, words.OwnerTags.With(words.Some(tags, 3)))
	}
	return why
}

// unprovenOwner returns the words for an object without proof, in a recovery and in a list of orphans alike.
func unprovenOwner(hasEvidenceAgainst bool) words.Code {
	if hasEvidenceAgainst {
		return words.ProbablyNotYours
	}
	return words.MaybeYours
}

// lastCall names the last read, which is the one that failed if any did.
func (q *inquiry) lastCall() string {
	if len(q.Looks) == 0 {
		return "the read"
	}
	return q.Looks[len(q.Looks)-1].Call
}

func (q *inquiry) reportRefused(f *Finding) {
	f.setWhy(words.AllRefused.With())
	q.retryWithoutAsking(f)
}

// reportUnreadable fills in the finding for a create that got the response "already exists", although no read finds the
// object.
func (q *inquiry) reportUnreadable(f *Finding) {
	f.setWhy(words.ExistsNotFound.With(cmp.Or(answeredExists(&q.intent).Code, "no code")))
	f.Offered = []Option{recheck(), q.retryOption(words.RetriesAfterCheck), enterID(), abandon()}
}

func (q *inquiry) reportNotVisible(f *Finding) {
	f.setWhy(words.NothingYet.With(words.Span(q.schema.Window)))
	q.waitWithoutAsking(f, q.windowLeft(), recheck())
}

func (q *inquiry) reportRunning(f *Finding) {
	f.Request = q.running().Name
	f.setWhy(words.RequestRunning.With(f.Request))
	q.waitWithoutAsking(f, max(q.windowLeft(), time.Second), recheck())
}

func (q *inquiry) reportGone(f *Finding) {
	f.setWhy(words.DeletedSince.With())
	f.Offered = []Option{recheck()}
}

// reportNotCreated fills in the finding for a create that created nothing, which is retried without asking. Even if the
// first request still runs, there cannot be two objects: both requests have the same key, such as a role's name, or the
// service refuses a second such object.
func (q *inquiry) reportNotCreated(f *Finding) {
	if q.schema.Identity == resource.Upsert {
		f.setWhy(words.NotWritten.With())
	} else {
		f.setWhy(words.NotCreated.With())
	}
	q.retryWithoutAsking(f)
}

// reportReplayable fills in the finding for a request that is repeated without asking. The repeat has the same client
// token, so the service returns the first object if there is one, as EC2 does for CreateNatGateway.
func (q *inquiry) reportReplayable(f *Finding) {
	f.setWhy(words.SendsAgain.With(q.tokenEndText()))
	f.defaultWithoutAsking(action.Retry)
	f.Offered = []Option{q.retryOption(words.SendsAgainBy), abandon()}
}

func (q *inquiry) reportMayArrive(f *Finding) {
	f.setWhy(words.MayArrive.With())
	q.waitWithoutAsking(f, q.arrivalLeft(), recheck(), enterID(), abandon())
}

// reportNoTrace fills in the finding for a create that left no trace, which is retried without asking although the
// first request could still run. Its object would be empty, such as a VPC that nothing uses, and the old nonce would
// find it (S19).
func (q *inquiry) reportNoTrace(f *Finding) {
	f.setWhy(words.NoTrace.With())
	f.MayRunLate = true
	f.defaultWithoutAsking(action.Retry)
	f.Offered = []Option{q.retryOption(words.RetriesAndWatches), enterID(), abandon()}
}

// reportUncertain fills in the finding for a create that may have run although no object was found, such as a CreateApi
// without a response. A retry could create a duplicate, so nothing happens until the user decides.
func (q *inquiry) reportUncertain(f *Finding) {
	f.Default = action.Later
	retry := q.retryOption(words.CreatesAnother)
	retry.Loss = words.RiskOfTwo.With().String()
	f.Offered = []Option{retry, enterID(), abandon()}
	switch {
	case q.tokenEnds().IsZero(): // No token protects a retry.
		f.setWhy(words.CannotTell.With())
	case !q.tokenAlive():
		f.setWhy(words.TokenOver.With())
	case q.Removes:
		f.setWhy(words.TokenWaits.With(q.tokenEndText()))
	default:
		f.setWhy(words.TokenIdle.With(q.tokenEndText()))
	}
}

// retryWithoutAsking makes a retry the automatic choice. The caller must know that the retry cannot create a duplicate.
func (q *inquiry) retryWithoutAsking(f *Finding) {
	f.defaultWithoutAsking(action.Retry)
	f.Offered = []Option{q.retryOption(words.RetriesSafely), abandon()}
}

// waitWithoutAsking lets a run wait for d and then judge again. others are the further options.
func (q *inquiry) waitWithoutAsking(f *Finding, d time.Duration, others ...Option) {
	f.defaultWithoutAsking(action.Wait)
	f.Until = q.Now.Add(d)
	f.Offered = append([]Option{offer(action.Wait, words.CheckedAgainAt, words.Clock(f.Until))}, others...)
}

func (q *inquiry) reportTagsLag(f *Finding) {
	f.setWhy(words.TagsNotVisible.With())
	q.waitWithoutAsking(f, q.windowLeft(), recheck(), abandon())
}

func (q *inquiry) reportReadTooEarly(f *Finding) {
	f.setWhy(words.ReadTooEarly.With(q.LookErr))
	q.waitWithoutAsking(f, min(q.windowLeft(), crash.Scale(rereadPause)), recheck(), abandon())
}

func (q *inquiry) reportPartialRead(f *Finding) {
	f.setWhy(words.ReadIsPartial.With(q.hidingItsOwner().NotReady))
	q.waitWithoutAsking(f, crash.Scale(rereadPause), recheck(), abandon())
}

// rereadPause is the wait after a read that the service has refused for now.
const rereadPause = 10 * time.Second

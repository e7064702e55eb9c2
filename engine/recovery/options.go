package recovery

import (
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// NoCall and NoLoss are the Call and Loss of an option that sends nothing and loses nothing.
const (
	NoCall = "none"
	NoLoss = "nothing"
)

// offer returns an option that sends nothing and loses nothing.
func offer(a action.Kind, effect words.Code, args ...any) Option {
	return Option{Choice: a, Call: NoCall, Loss: NoLoss}.then(effect.With(args...))
}

func abandon() Option { return offer(action.Abandon, words.LetsGo) }
func enterID() Option { return offer(action.EnterID, words.TypesID) }
func recheck() Option { return offer(action.Recheck, words.ChecksAgain) }
func later() Option   { return offer(action.Later, words.StaysUncertain) }

// reclaimOption offers to record an object as ours, and to finish what the request asked for (S16).
func (q *inquiry) reclaimOption(o *object) Option {
	reclaim := Option{Choice: action.Reclaim, Physical: o.physical, Call: keepCall(o.fields), Loss: NoLoss}
	return reclaim.then(words.KeepsAs.With(o.physical, q.Record.ID), q.afterKeeping(o))
}

// offerReplace offers to delete an object and send its request again, or says why that cannot be done. It needs the same confirmation as
// a delete: see deleteOption for typed.
func (q *inquiry) offerReplace(f *Finding, o *object, typed string) {
	switch {
	case q.Record.Intent == nil:
		f.NoReplace = words.NoReplaceRequest.With().String()
	case value.OfMap(q.intent.Params).HasHash():
		f.NoReplace = words.NoReplaceSecrets.With().String()
	case q.schema.Undeletable:
		f.NoReplace = words.NoReplaceDelete.With().String()
	default:
		deletion := q.deleteOption(o, typed)
		replace := Option{Choice: action.Replace, Physical: o.physical, Call: deletion.Call + ", then " + q.schema.CreateCall(q.intent.Params),
			Loss: deletion.Loss, Typed: deletion.Typed, Data: deletion.Data, IsTypedForData: deletion.IsTypedForData}
		f.Offered = append(f.Offered, replace.then(words.ReplacesIt.With(replace.Loss)))
	}
}

// noteTakenName adds a warning to the option "let it go": the object stays and keeps its name, so the next create needs another. No
// warning is needed if the service assigns the ID or we generate the name.
func (q *inquiry) noteTakenName(f *Finding) {
	if q.schema.Identity == resource.Assigned || q.intent.Name != "" || len(q.objects) == 0 {
		return
	}
	for i, o := range f.Offered {
		if o.Choice == action.Abandon {
			f.Offered[i] = o.then(words.NeedsOtherName.With())
		}
	}
}

// keepCall describes the call that a run sends when it reclaims an object. It returns NoCall if the object needs no
// update, or if no update can make it match.
func keepCall(fields []diff.Field) string {
	call := NoCall
	for _, f := range fields {
		switch {
		case f.Verdict == diff.Invalid, f.Verdict == diff.Differs && f.Immutable:
			return NoCall
		case f.Verdict == diff.Differs, f.Verdict == diff.Changed, f.Verdict == diff.Removed:
			call = "an update"
		}
	}
	return call
}

// afterKeeping describes what happens after an object is reclaimed, which depends on how the object differs from what
// the create sent (S16).
func (q *inquiry) afterKeeping(o *object) words.Message {
	if next, needed := q.workAfterKeeping(o); needed {
		return next
	}
	return words.ThenNothing.With()
}

// workAfterKeeping describes the work that a reclaimed object needs, or returns false if it needs none.
func (q *inquiry) workAfterKeeping(o *object) (words.Message, bool) {
	var update []value.Path
	for _, f := range o.fields {
		switch {
		case f.Verdict == diff.Invalid:
			return words.ThenBlocked.With(f.Path), true
		case f.Changes():
			update = append(update, f.Path)
		}
	}
	switch immutable := immutableChanges(o.fields); {
	case len(o.fields) == 0:
		return words.ThenCompared.With(), true
	case len(immutable) > 0 && q.keepsImmutableValues(o):
		return words.ThenStays.With(words.Settings(immutable)), true
	case len(immutable) > 0:
		return words.ReplacedNext.With(words.Settings(immutable)), true
	case len(update) > 0:
		return words.ThenUpdated.With(words.Settings(update)), true
	}
	return words.Message{}, false
}

// keepsImmutableValues reports whether plans will accept a reclaimed object's immutable values. They do if AWS has accepted
// our create and that has made the object, because AWS may store a value in a form that no schema describes (S16).
func (q *inquiry) keepsImmutableValues(o *object) bool {
	isOfOtherRequest := !o.hasNonce && o.Owner[resource.TagNonce] != ""
	isHalfMade := o.isOwnChild || q.answer.failed()
	return q.intent.Accepted() && !isOfOtherRequest && !isHalfMade && !q.adopting()
}

// ImmutableChanges returns the fields that cannot be changed in place, and in which the candidate differs from the request.
func (c Candidate) ImmutableChanges() []value.Path { return immutableChanges(c.Fields) }

// immutableChanges returns the fields that differ and cannot be changed in place.
func immutableChanges(fields []diff.Field) []value.Path {
	var out []value.Path
	for _, f := range fields {
		if f.Immutable && f.Verdict == diff.Differs {
			out = append(out, f.Path)
		}
	}
	return out
}

// chooseFrom offers to reclaim any one of the objects, or none.
func (q *inquiry) chooseFrom(objects []*object) []Option {
	var out []Option
	for _, o := range objects {
		out = append(out, q.reclaimOption(o))
	}
	return append(out, abandon())
}

// adoptOption offers to take an object over. Nothing proves that it is ours, so the user must confirm by typing the text in typed.
func (q *inquiry) adoptOption(o *object, typed string) Option {
	option := Option{Choice: action.Adopt, Physical: o.physical, Call: q.tagCall(), Typed: typed,
		Loss: words.RiskOfOwner.With().String(),
	}.then(words.TakesOverAs.With(o.physical, q.Record.ID))
	if lost := q.lostBySettings(o); len(lost) > 0 {
		return option.then(words.ThenLoses.With(strings.Join(lost, " and ")))
	}
	if next, needed := q.workAfterKeeping(o); needed {
		return option.then(next)
	}
	return option
}

// lostBySettings lists the data that an object would lose if it got the params of our create.
func (q *inquiry) lostBySettings(o *object) (lost []string) {
	for _, l := range q.schema.Losses {
		if want := q.intent.Params[l.Param]; want.IsSet() && l.When(o.Params[l.Param], want) {
			lost = append(lost, l.What)
		}
	}
	return lost
}

func (q *inquiry) tagCall() string {
	if q.schema.Taggable() {
		return "tagging"
	}
	return NoCall
}

// deleteOption offers to delete an object. typed is the text that the user must type to confirm: callers pass the object's ID if it is
// not proven to be ours, and "" if it is. For a type that holds data, such as a bucket, the ID must always be typed (S25).
func (q *inquiry) deleteOption(o *object, typed string) Option {
	option := Option{Choice: action.Delete, Physical: o.physical, Call: q.schema.DeleteCall(q.intent.Params), Loss: q.loss(o), Typed: typed}
	if q.schema.DataBearing {
		option.Typed = o.physical
		option.Data = q.schema.Data
		option.IsTypedForData = typed == ""
	}
	return option.then(words.DeletesIt.With(option.Loss))
}

func (q *inquiry) loss(o *object) string {
	if q.schema.DataBearing {
		return words.WithData.With(o.physical, words.All(q.schema.Data)).String()
	}
	return o.physical
}

func (q *inquiry) retryOption(effect words.Code) Option {
	option := Option{Choice: action.Retry, Call: q.schema.CreateCall(q.intent.Params), Loss: NoLoss}.then(effect.With())
	if value.OfMap(q.intent.Params).HasHash() {
		return option.then(words.NeedsSecrets.With())
	}
	return option
}

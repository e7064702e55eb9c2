package plan

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// decideNew handles a resource without a record.
func (s Subject) decideNew(it *Item) {
	schema := s.Provider.Schema()
	s.setKey(it, s.Desired)
	switch {
	case s.Look.Err != nil:
		s.blockUnread(it)
	case s.Claimant != nil:
		if obs := s.Look.Obs; obs != nil { // a natural key or a take-over may have found it
			it.Key, it.Physical = obs.Key, schema.Physical(obs.Key)
		}
		it.blockClaimedBy(s.Claimant, s.Stack)
	case len(s.Look.Ours) > 1:
		it.block(verdict.Uncertain, words.SeveralTagged.With(strconv.Itoa(len(s.Look.Ours)), physicals(schema, s.Look.Ours), s.ID))
	case len(s.Look.Ours) == 1:
		s.decideFound(it, &s.Look.Ours[0].Observation)
	case s.Look.Obs != nil:
		s.decideFound(it, s.Look.Obs)
	case s.Adopt != nil && *s.Adopt != "":
		it.block(verdict.ReadFailed, words.NothingToTakeOver.With(*s.Adopt))
	default:
		s.planCreate(it)
		it.Detail = it.Physical
		if it.Physical == "" {
			it.explain(words.AssignedID.With())
		}
		if n := len(schema.Natural); n > 0 && it.Physical == "" && s.Desired.Text(schema.Natural[n-1]) != "" {
			it.explain(words.AssignedIDOf.With(s.Desired.Text(schema.Natural[n-1]))) // a route is known by its key
		}
		s.warnOfRetained(it)
		s.warnOfTwin(it)
		if !s.Preflight { // only a plan shows the fields
			it.Fields = s.compare(nil).Fields
		}
	}
}

func (s Subject) planCreate(it *Item, why ...words.Fact) {
	it.act(action.Create, GrantChange, why...)
	it.Calls = s.createCalls(s.Desired)
}

// setKey gives the item the key that params address, if that is known.
func (s Subject) setKey(it *Item, params value.Map) (known bool) {
	schema := s.Provider.Schema()
	key, known := schema.KeyOf(params, s.Look.Machine)
	if known {
		it.Key, it.Physical = key, schema.Physical(key)
	}
	return known
}

// warnOfTwin names existing objects that the user may mean. It does not block, since the create touches none of them.
func (s Subject) warnOfTwin(it *Item) {
	if len(s.Twins) == 0 {
		return
	}
	twin := words.TwinByName
	if schema := s.Provider.Schema(); Alike(schema) || schema.Tags == resource.NonceOnly {
		twin = words.TwinBySettings
	}
	it.explain(twin.With(words.Some(s.Twins, 1)), takeOver(s.ID, s.Twins[0]))
}

// warnOfRetained names the object that an earlier run retained, which a new generated name would hide.
func (s Subject) warnOfRetained(it *Item) {
	if !s.Generated || s.State == nil {
		return
	}
	for _, t := range slices.Backward(s.State.Tombs) {
		if t.ID == s.ID && t.Type == it.Type && t.Why == record.WhyRetained {
			old := s.Provider.Schema().Physical(t.Key)
			it.explain(words.TwinRetained.With(old), takeOver(s.ID, old))
			return
		}
	}
}

// decideUncertain handles an interrupted create, according to its finding.
func (s Subject) decideUncertain(it *Item) {
	f := s.Finding
	it.Finding, it.Physical = f, cmp.Or(f.Physical, it.Physical)
	if moved := s.changedSinceIntent(); moved != "" && f.Verdict != verdict.Ours && f.Verdict != verdict.Gone {
		it.block(verdict.Uncertain, words.UncertainRenamed.With(moved, cmp.Or(it.Physical, s.ID), s.Flags.Line("recover", s.Stack.String()),
			s.Flags.Line("recover", s.Stack.String(), "--decide", s.ID+"=let-go")))
		return
	}
	if old := s.replacedAtKey(); old != nil {
		it.block(verdict.ClaimedTwice, s.rollbackAdvice(old))
		return
	}
	switch f.Verdict {
	case verdict.Ours, verdict.Presumed, verdict.Adopting:
		it.act(action.Reclaim, GrantChange, f.Why...)
		if c := f.Target(); c != nil && c.Observation != nil {
			s.planSync(it, c.Observation)
		}
		s.noteIncomplete(it, f.Incomplete)
	case verdict.NotCreated, verdict.Replayable:
		s.planCreate(it, f.Why...)
	case verdict.Gone:
		s.planCreate(it, f.Why...)
		it.Gen = s.LastGen + 1
		s.blockIfKeyTaken(it)
	case verdict.NotVisible:
		it.act(action.Wait, GrantChange, f.Why...)
	case verdict.Deleting:
		if !f.Auto {
			it.block(verdict.Uncertain, f.Why...)
			return
		}
		it.act(action.Wait, GrantChange, f.Why...)
	default:
		it.block(verdict.Uncertain, f.Why...)
	}
}

// changedSinceIntent names what the template changed since an unresolved create: "type", "key" or "" (S7).
func (s Subject) changedSinceIntent() string {
	r := s.Record
	schema := s.Provider.Schema()
	if r.Type != schema.Type {
		return "type"
	}
	if key, ok := schema.KeyOf(s.Desired, s.Look.Machine); ok && r.Intent != nil && len(r.Intent.Key) > 0 && !key.Equal(r.Intent.Key) {
		return "key"
	}
	return ""
}

// blockIfKeyTaken blocks a create whose key is in use or could not be checked.
func (s Subject) blockIfKeyTaken(it *Item) bool {
	switch {
	case s.Next.Err != nil:
		it.block(verdict.ReadFailed, words.NewNameUnchecked.With(s.Next.Err))
	case s.Next.Obs != nil:
		if old := s.replacedAtNewKey(); old != nil {
			it.block(verdict.ClaimedTwice, s.rollbackAdvice(old))
			return true
		}
		physical := s.Provider.Schema().Physical(s.Next.Obs.Key)
		if o := s.Next.Obs.Owner; o[resource.TagStore] == s.Stores[0] && o[resource.TagResource] != s.ID {
			stack, _, _ := strings.Cut(o[resource.TagStack], "@")
			it.block(verdict.ClaimedTwice, words.InStack.With(physical, o[resource.TagResource], stack))
			return true
		}
		if s.ownTags(s.Next.Obs.Owner) { // the take-over names it, since a search by tags would find the present one too
			it.block(verdict.Foreign, words.LetGoBefore.With(physical),
				words.UseOldAgain.With(s.forgetCommand(), s.Record.Physical, approvalLine(GrantAdopt, s.ID, physical)))
			return true
		}
		it.block(verdict.Foreign, words.NameTaken.With(physical), s.owner(s.Next.Obs), words.ChooseAnotherName.With())
	default:
		return false
	}
	return true
}

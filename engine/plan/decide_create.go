package plan

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/words"
)

// fresh handles a resource without a record.
func (s Subject) fresh(it *Item) {
	schema := s.Provider.Schema()
	if key, ok := schema.KeyOf(s.Desired, s.Look.Machine); ok {
		it.Key, it.Physical = key, schema.Physical(key)
	}
	switch {
	case s.Look.Err != nil:
		s.lookFailed(it)
	case s.Claimant != nil:
		if len(it.Key) == 0 {
			it.Key = s.Claimant.Key // found by its natural key
		}
		it.claimed(s.Claimant, s.Stack)
	case len(s.Look.Ours) > 1:
		it.block(Uncertain, words.SeveralTagged.With(strconv.Itoa(len(s.Look.Ours)), physicals(schema, s.Look.Ours), s.ID))
	case len(s.Look.Ours) == 1:
		s.found(it, &s.Look.Ours[0].Observation)
	case s.Look.Obs != nil:
		s.found(it, s.Look.Obs)
	case s.Adopt != nil && *s.Adopt != "":
		it.block(ReadFailed, words.NothingToTakeOver.With(*s.Adopt))
	default:
		it.Action, it.Needs, it.Calls = Create, []Grant{GrantChange}, s.createCalls(s.Desired)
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

// warnOfTwin names existing objects that the user may mean. It does not block, since the create touches none of them.
func (s Subject) warnOfTwin(it *Item) {
	if len(s.Beside) == 0 {
		return
	}
	twin := words.TwinByName
	if schema := s.Provider.Schema(); Alike(schema) || schema.Tags == resource.NonceOnly {
		twin = words.TwinBySettings
	}
	it.explain(twin.With(words.Some(s.Beside, 1)), takeOver(s.ID, s.Beside[0]))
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

// unfinished handles an interrupted create, according to its finding.
func (s Subject) unfinished(it *Item) {
	f := s.Finding
	it.Finding, it.Physical = f, cmp.Or(f.Physical, it.Physical)
	if moved := s.movedIntent(); moved != "" && f.Verdict != recovery.VerdictOurs && f.Verdict != recovery.VerdictGone {
		it.block(Uncertain, words.UncertainRenamed.With(moved, cmp.Or(it.Physical, s.ID), s.Flags.Line("recover", s.Stack.String()),
			s.Flags.Line("recover", s.Stack.String(), "--decide", s.ID+"=let-go")))
		return
	}
	if old := s.replacedAtKey(); old != nil {
		it.block(ClaimedTwice, s.wayBack(old))
		return
	}
	switch f.Verdict {
	case recovery.VerdictOurs, recovery.VerdictPresumed, recovery.VerdictAdopting:
		it.act(Reclaim, GrantChange, f.Why...)
		if c := f.Target(); c != nil && c.Observation != nil {
			s.planSync(it, c.Observation)
		}
		s.incomplete(it, f.Incomplete)
	case recovery.VerdictNotCreated, recovery.VerdictReplayable:
		it.Action, it.Needs, it.Calls = Create, []Grant{GrantChange}, s.createCalls(s.Desired)
		it.explain(f.Why...)
	case recovery.VerdictGone:
		it.Action, it.Needs, it.Calls, it.Gen = Create, []Grant{GrantChange}, s.createCalls(s.Desired), s.LastGen+1
		it.explain(f.Why...)
		s.taken(it)
	case recovery.VerdictNotVisible:
		it.act(Wait, GrantChange, f.Why...)
	case recovery.VerdictDeletion:
		if !f.Auto {
			it.block(Uncertain, f.Why...)
			return
		}
		it.act(Wait, GrantChange, f.Why...)
	default:
		it.block(Uncertain, f.Why...)
	}
}

// movedIntent names what the template changed since an unresolved create: "type", "key" or "" (S7).
func (s Subject) movedIntent() string {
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

// taken blocks a create whose key is in use or could not be checked.
func (s Subject) taken(it *Item) bool {
	switch {
	case s.Next.Err != nil:
		it.block(ReadFailed, words.NewNameUnchecked.With(s.Next.Err))
	case s.Next.Obs != nil:
		if old := s.replacedAtNewKey(); old != nil {
			it.block(ClaimedTwice, s.wayBack(old))
			return true
		}
		physical := s.Provider.Schema().Physical(s.Next.Obs.Key)
		if o := s.Next.Obs.Owner; o[resource.TagStore] == s.Stores[0] && o[resource.TagResource] != s.ID {
			stack, _, _ := strings.Cut(o[resource.TagStack], "@")
			it.block(ClaimedTwice, words.InStack.With(physical, o[resource.TagResource], stack))
			return true
		}
		switch {
		case !s.ownTags(s.Next.Obs.Owner):
			it.block(Foreign, words.NameTaken.With(physical), s.owner(s.Next.Obs), words.ChooseAnotherName.With())
		case s.Provider.Schema().KeyByParams():
			forget := s.Flags.Line("state", "forget", s.Stack.String(), s.ID, "--gen", strconv.Itoa(s.Record.Gen))
			it.block(Foreign, words.LetGoBefore.With(physical),
				words.UseOldAgain.With(forget, s.Record.Physical, approvalLine(GrantReclaim, s.ID, physical)))
		default: // there is no way back: a search by tags would find the present one too
			it.block(Foreign, words.LetGoBefore.With(physical), words.ChooseAnotherName.With())
		}
	default:
		return false
	}
	return true
}

package plan

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/verdict"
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
		it.block(verdict.Uncertain, words.SeveralTagged.With(strconv.Itoa(len(s.Look.Ours)), physicals(schema, s.Look.Ours), s.ID))
	case len(s.Look.Ours) == 1:
		s.found(it, &s.Look.Ours[0].Observation)
	case s.Look.Obs != nil:
		s.found(it, s.Look.Obs)
	case s.Adopt != nil && *s.Adopt != "":
		it.block(verdict.ReadFailed, words.NothingToTakeOver.With(*s.Adopt))
	default:
		it.Action, it.Needs, it.Calls = action.Create, []Grant{GrantChange}, s.createCalls(s.Desired)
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
	if moved := s.movedIntent(); moved != "" && f.Verdict != verdict.Ours && f.Verdict != verdict.Gone {
		it.block(verdict.Uncertain, words.UncertainRenamed.With(moved, cmp.Or(it.Physical, s.ID), s.Flags.Line("recover", s.Stack.String()),
			s.Flags.Line("recover", s.Stack.String(), "--decide", s.ID+"=let-go")))
		return
	}
	if old := s.replacedAtKey(); old != nil {
		it.block(verdict.ClaimedTwice, s.wayBack(old))
		return
	}
	switch f.Verdict {
	case verdict.Ours, verdict.Presumed, verdict.Adopting:
		it.act(action.Reclaim, GrantChange, f.Why...)
		if c := f.Target(); c != nil && c.Observation != nil {
			s.planSync(it, c.Observation)
		}
		s.incomplete(it, f.Incomplete)
	case verdict.NotCreated, verdict.Replayable:
		it.Action, it.Needs, it.Calls = action.Create, []Grant{GrantChange}, s.createCalls(s.Desired)
		it.explain(f.Why...)
	case verdict.Gone:
		it.Action, it.Needs, it.Calls, it.Gen = action.Create, []Grant{GrantChange}, s.createCalls(s.Desired), s.LastGen+1
		it.explain(f.Why...)
		s.taken(it)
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
		it.block(verdict.ReadFailed, words.NewNameUnchecked.With(s.Next.Err))
	case s.Next.Obs != nil:
		if old := s.replacedAtNewKey(); old != nil {
			it.block(verdict.ClaimedTwice, s.wayBack(old))
			return true
		}
		physical := s.Provider.Schema().Physical(s.Next.Obs.Key)
		if o := s.Next.Obs.Owner; o[resource.TagStore] == s.Stores[0] && o[resource.TagResource] != s.ID {
			stack, _, _ := strings.Cut(o[resource.TagStack], "@")
			it.block(verdict.ClaimedTwice, words.InStack.With(physical, o[resource.TagResource], stack))
			return true
		}
		switch {
		case !s.ownTags(s.Next.Obs.Owner):
			it.block(verdict.Foreign, words.NameTaken.With(physical), s.owner(s.Next.Obs), words.ChooseAnotherName.With())
		case s.Provider.Schema().KeyByParams():
			forget := s.Flags.Line("state", "forget", s.Stack.String(), s.ID, "--gen", strconv.Itoa(s.Record.Gen))
			it.block(verdict.Foreign, words.LetGoBefore.With(physical),
				words.UseOldAgain.With(forget, s.Record.Physical, approvalLine(GrantReclaim, s.ID, physical)))
		default: // there is no way back: a search by tags would find the present one too
			it.block(verdict.Foreign, words.LetGoBefore.With(physical), words.ChooseAnotherName.With())
		}
	default:
		return false
	}
	return true
}

package decide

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
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// decideNew handles a resource without a record.
func (s Subject) decideNew(it *plan.Item) {
	schema := s.Provider.Schema()
	s.setKey(it, s.Desired)
	switch {
	case s.Look.Err != nil:
		s.BlockUnread(it)
	case s.claimant != nil:
		if obs := s.Look.Obs; obs != nil { // a natural key or a take-over may have found it
			it.Key, it.Physical = obs.Key, schema.Physical(obs.Key)
		}
		it.BlockClaimedBy(s.claimant, s.Stack)
	case len(s.Look.Ours) > 1:
		it.Block(verdict.Uncertain, words.SeveralTagged.With(strconv.Itoa(len(s.Look.Ours)), Physicals(schema, s.Look.Ours), s.ID))
	case len(s.Look.Ours) == 1:
		s.decideFound(it, &s.Look.Ours[0].Observation)
	case s.Look.Obs != nil:
		s.decideFound(it, s.Look.Obs)
	case s.adopt != nil && *s.adopt != "":
		it.Block(verdict.ReadFailed, words.NothingToTakeOver.With(*s.adopt))
	default:
		s.planCreate(it)
		it.Detail = it.Physical
		if it.Physical == "" {
			it.Explain(words.AssignedID.With())
		}
		if n := len(schema.Natural); n > 0 && it.Physical == "" && s.Desired.Text(schema.Natural[n-1]) != "" {
			it.Explain(words.AssignedIDOf.With(s.Desired.Text(schema.Natural[n-1]))) // a route is known by its key
		}
		s.warnOfRetained(it)
		s.warnOfTwin(it)
		if !s.sendsNext() { // only a plan shows the fields
			it.Fields = s.compare(nil).Fields
		}
	}
}

func (s Subject) planCreate(it *plan.Item, why ...words.Fact) {
	it.Act(action.Create, plan.GrantChange, why...)
	it.Calls = s.createCalls(s.Desired)
}

// setKey gives the item the key that params address, if that is known.
func (s Subject) setKey(it *plan.Item, params value.Map) (known bool) {
	schema := s.Provider.Schema()
	key, known := schema.KeyOf(params, s.Look.Machine)
	if known {
		it.Key, it.Physical = key, schema.Physical(key)
	}
	return known
}

// warnOfTwin names existing objects that the user may mean. It does not block, since the create touches none of them.
func (s Subject) warnOfTwin(it *plan.Item) {
	if len(s.Twins) == 0 {
		return
	}
	twin := words.TwinByName
	if schema := s.Provider.Schema(); Alike(schema) || schema.Tags == resource.NonceOnly {
		twin = words.TwinBySettings
	}
	it.Explain(twin.With(words.Some(s.Twins, 1)), takeOver(s.ID, s.Twins[0]))
}

// warnOfRetained names the object that an earlier run retained, which a new generated name or assigned ID would hide.
func (s Subject) warnOfRetained(it *plan.Item) {
	if !s.Generated && s.Provider.Schema().Identity != resource.Assigned {
		return
	}
	for _, t := range slices.Backward(s.shared.atStart.Tombstones()) {
		if t.ID == s.ID && t.Type == it.Type && t.Why == record.WhyRetained {
			old := s.Provider.Schema().Physical(t.Key)
			it.Explain(words.TwinRetained.With(old), takeOver(s.ID, old))
			return
		}
	}
}

// decideUncertain handles an interrupted create, according to its finding.
func (s Subject) decideUncertain(it *plan.Item) {
	f := s.Finding
	it.Finding, it.Physical = f, cmp.Or(f.Physical, it.Physical)
	if moved := s.changedSinceIntent(); moved != "" && f.Verdict != verdict.Ours && f.Verdict != verdict.Gone {
		it.Block(verdict.Uncertain, words.UncertainRenamed.With(moved, cmp.Or(it.Physical, s.ID), s.flags.Line("recover", s.Stack.String()),
			s.flags.Line("recover", s.Stack.String(), "--decide", s.ID+"=let-go")))
		return
	}
	if old := s.replacedAtKey(); old != nil {
		it.Block(verdict.ClaimedTwice, s.RollbackAdvice(old))
		return
	}
	switch f.Verdict {
	case verdict.Ours, verdict.Presumed, verdict.Adopting:
		it.Act(action.Reclaim, plan.GrantChange, f.Why...)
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
		it.Act(action.Wait, plan.GrantChange, f.Why...)
	case verdict.Deleting:
		if !f.Auto {
			it.Block(verdict.Uncertain, f.Why...)
			return
		}
		it.Act(action.Wait, plan.GrantChange, f.Why...)
	default:
		it.Block(verdict.Uncertain, f.Why...)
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
func (s Subject) blockIfKeyTaken(it *plan.Item) bool {
	switch {
	case s.next.Err != nil:
		it.Block(verdict.ReadFailed, words.NewNameUnchecked.With(s.next.Err))
	case s.next.Obs != nil:
		if old := s.replacedAtNewKey(); old != nil {
			it.Block(verdict.ClaimedTwice, s.RollbackAdvice(old))
			return true
		}
		physical := s.Provider.Schema().Physical(s.next.Obs.Key)
		if o := s.next.Obs.Owner; o[resource.TagStore] == s.stores[0] && o[resource.TagResource] != s.ID {
			stack, _, _ := strings.Cut(o[resource.TagStack], "@")
			it.Block(verdict.ClaimedTwice, words.InStack.With(physical, o[resource.TagResource], stack))
			return true
		}
		if s.OwnTags(s.next.Obs.Owner) { // the take-over names it, since a search by tags would find the present one too
			it.Block(verdict.Foreign, words.LetGoBefore.With(physical),
				words.UseOldAgain.With(s.ForgetCommand(), s.Record.Physical, plan.ApprovalLine(plan.GrantAdopt, s.ID, physical)))
			return true
		}
		it.Block(verdict.Foreign, words.NameTaken.With(physical), s.owner(s.next.Obs), words.ChooseAnotherName.With())
	default:
		return false
	}
	return true
}

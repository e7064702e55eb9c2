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
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file decides about a resource that has no record (decideNew), or whose create got no response (decideUncertain).
//
// Having no record does not prove that AWS has no object. For example, a template adds the log group /orders/app, and
// somebody has already created that group by hand. The plan then blocks, instead of creating or changing the group. Or
// a destroy has retained a log group with a generated name. A create would succeed under a new name, so the plan points
// to the retained group, which the store remembers in a tombstone (what remains of a dropped record).

// decideNew handles a resource without a record.
func (s *Subject) decideNew(it *plan.Item) {
	schema := s.Provider.Schema()
	s.setKey(it, s.Desired)
	switch {
	case s.Look.Err != nil:
		s.BlockUnread(it)
	case s.claimant != nil:
		// Another resource's record already has this object.
		if obs := s.Look.Obs; obs != nil { // A natural key or a take-over may have found it at a key that the template does not give.
			it.Key = obs.Key
			it.Physical = schema.Physical(obs.Key)
		}
		it.BlockClaimedBy(schema, s.claimant, s.Stack)
	case len(s.Look.Ours) > 1:
		it.Block(verdict.Uncertain, words.SeveralTagged.With(strconv.Itoa(len(s.Look.Ours)), Physicals(schema, s.Look.Ours), s.ID))
	case len(s.Look.Ours) == 1:
		s.decideFound(it, &s.Look.Ours[0].Observation)
	case s.Look.Obs != nil:
		// An object has the name, as the hand-made log group does.
		s.decideFound(it, s.Look.Obs)
	case s.adopt != nil && *s.adopt != "":
		// --take-over names an object that does not exist.
		it.Block(verdict.ReadFailed, words.NothingToTakeOver.With(*s.adopt))
	default:
		s.planFirstCreate(it)
	}
}

// planFirstCreate plans the create of a resource that has neither a record nor an object.
func (s *Subject) planFirstCreate(it *plan.Item) {
	s.planCreate(it)
	it.Detail = it.Physical
	if it.Physical == "" {
		it.Explain(s.idToCome())
	}
	s.mentionRetained(it)
	s.suspectRetained(it)
	s.warnOfDuplicate(it)
	if s.Provider.Schema().OnePerEdit {
		it.NewestRevision = s.Look.NewestRevision()
	}
	if !s.sendsNext() { // Only a plan shows the fields.
		it.Fields = s.compare(nil).Fields
	}
}

// suspectRetained marks a create with the resource's retained object if a search found that object, or if no search was
// possible because the object's parent has no record either.
func (s *Subject) suspectRetained(it *plan.Item) {
	tombstone := s.fate().Tombstone
	foundGone := s.retained != nil && s.retained.gone
	if tombstone == nil || foundGone {
		return
	}
	physical := s.Provider.Schema().Physical(tombstone.Key)
	isOfNewParent := len(s.absentDeps) > 0 && (it.Physical == "" || s.namesSecondParent(it.Physical))
	if !isOfNewParent && !slices.Contains(s.Lookalikes, physical) {
		return
	}
	// A param that names the new parent is not an edit: it gets its old value once the old parent is reclaimed too.
	unedited := *tombstone
	for name, desired := range s.Desired {
		if s.namesSecondParent(desired.String()) {
			unedited.Params = unedited.Params.With(name, desired)
		}
	}
	it.Retained = physical
	it.RetainedDiffers = s.wouldReplace(&unedited)
}

// namesSecondParent reports whether text contains the new name of a dependency that would be created although its
// retained object may still exist.
func (s *Subject) namesSecondParent(text string) bool {
	return slices.ContainsFunc(s.absentDeps, func(id string) bool {
		parent := s.planned(id)
		name := cmp.Or(parent.Name, parent.Physical)
		return parent.Retained != "" && name != "" && strings.Contains(text, name)
	})
}

// recogniseRetained tells the user that the object which blocks a create is the one that the resource retained or let
// go earlier. It adds nothing if a store or CloudFormation has tagged the object as its own.
func (s *Subject) recogniseRetained(it *plan.Item, obs *resource.Observation) {
	tombstone := s.fate().Tombstone
	isNoted := tombstone != nil && tombstone.Key.Equal(obs.Key) && !tombstone.Identity.Differs(obs.Identity)
	isClaimed := obs.Owner[resource.TagStore] != "" || obs.Owner[resource.TagCloudFormation] != ""
	switch {
	case !isNoted || isClaimed:
	case s.fate().Kind == state.LetGo: // Nothing says that it ever was the resource's.
		it.Also(words.NameTakenByLetGo.With())
	default:
		it.Retained = it.Physical
		it.RetainedDiffers = s.wouldReplace(tombstone)
		it.Also(words.NameTakenByRetained.With())
	}
}

// idToCome returns the message that AWS will assign the ID. The message includes the last part of the natural key,
// because people recognize a resource such as a route by that part and not by its ID.
func (s *Subject) idToCome() words.Message {
	if natural := s.Provider.Schema().Natural; len(natural) > 0 {
		if name := s.Desired.Text(natural[len(natural)-1]); name != "" {
			return words.AssignedIDOf.With(name)
		}
	}
	return words.AssignedID.With()
}

func (s *Subject) planCreate(it *plan.Item, why ...words.Message) {
	it.Act(action.Create, plan.ApprovalChange, why...)
	it.Calls = s.createCalls(s.Desired)
}

// setKey sets the item's key and physical ID from params, and reports whether params determine the key.
func (s *Subject) setKey(it *plan.Item, params value.Map) (known bool) {
	schema := s.Provider.Schema()
	key, known := schema.KeyOf(params, s.Look.Machine)
	if known {
		it.Key = key
		it.Physical = schema.Physical(key)
	}
	return known
}

// MayCreateDuplicate reports whether a create resembles an existing object, and the type is not a revision. Revisions are
// excluded because those that earlier releases retained look the same, and a new logical ID asks for a new revision.
func (s *Subject) MayCreateDuplicate(it *plan.Item) bool {
	// The item already mentions an object that the user has let go.
	onlyLetGo := slices.Equal(s.Lookalikes, []string{it.Retained}) && s.fate().Kind == state.LetGo
	return len(s.Lookalikes) > 0 && !onlyLetGo && !s.Provider.Schema().Revision
}

// warnOfDuplicate lists existing objects that the user may want to take over instead of creating a duplicate. The planner
// blocks the create if such an object may be this very resource.
func (s *Subject) warnOfDuplicate(it *plan.Item) {
	if !s.MayCreateDuplicate(it) {
		return
	}
	duplicate := words.DuplicateByName
	if !s.Provider.Schema().HasTags() {
		duplicate = words.DuplicateByProperties
	}
	it.Explain(duplicate.With(words.Some(s.Lookalikes, 1)), takeOver(s.ID, s.Lookalikes[0]))
}

// decideUncertain handles a create that got no response. The finding is the recovery's verdict on what became of that
// create.
func (s *Subject) decideUncertain(it *plan.Item) {
	f := s.Finding
	it.Finding = f
	it.Physical = cmp.Or(f.Physical, it.Physical)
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
		it.Act(action.Reclaim, plan.ApprovalChange, f.Why...)
		it.Marks.FollowsFailure = f.Incomplete != ""
		if c := f.Target(); c != nil && c.Observation != nil {
			s.planSync(it, c.Observation)
		}
		if it.Action != action.Blocked {
			it.Incomplete = f.Incomplete // The finding has said why.
		}
	case verdict.NotCreated, verdict.Replayable:
		s.planCreate(it, f.Why...)
	case verdict.Gone:
		s.planCreate(it, f.Why...)
		it.Gen = s.LastGen + 1
		s.blockIfKeyTaken(it)
	case verdict.NotVisible:
		it.Act(action.Wait, plan.ApprovalChange, f.Why...)
	case verdict.Deleting:
		if !f.Auto {
			it.Block(verdict.Uncertain, f.Why...)
			return
		}
		it.Act(action.Wait, plan.ApprovalChange, f.Why...)
	default:
		it.Block(verdict.Uncertain, f.Why...)
	}
}

// changedSinceIntent returns what the template has changed since an unresolved create: "type", "identifier" or "" (S7).
func (s *Subject) changedSinceIntent() string {
	r := s.Record
	schema := s.Provider.Schema()
	if r.Type != schema.Type {
		return "type"
	}
	key, known := schema.KeyOf(s.Desired, s.Look.Machine)
	sentToKey := r.Intent != nil && len(r.Intent.Key) > 0
	if known && sentToKey && !key.Equal(r.Intent.Key) {
		return "identifier"
	}
	return ""
}

// blockIfKeyTaken blocks a create whose key is in use or could not be checked.
func (s *Subject) blockIfKeyTaken(it *plan.Item) bool {
	switch {
	case s.next.Err != nil:
		it.Block(verdict.ReadFailed, words.NewNameUnchecked.With(s.next.Err))
	case s.next.Obs != nil:
		s.blockAsTaken(it, s.next.Obs)
	default:
		return false
	}
	return true
}

// blockAsTaken blocks an item because another object has the key that the new object needs. The message says who owns
// that object, and what the user can do.
func (s *Subject) blockAsTaken(it *plan.Item, holder *resource.Observation) {
	if old := s.replacedAtNewKey(); old != nil {
		it.Block(verdict.ClaimedTwice, s.RollbackAdvice(old))
		return
	}
	schema := s.Provider.Schema()
	physical := schema.Physical(holder.Key)
	tags := holder.Owner
	claim := schema.Claim(s.Stack.Scope, holder.Key)
	claimants := s.findInAnyStack(func(r *record.Record) bool { return r.Claim == claim && (r.Stack != s.Stack || r.ID != s.ID) })
	switch {
	case !schema.Taggable() && len(claimants) > 0:
		by := claimants[0]
		it.Block(verdict.ClaimedTwice, plan.InStack(schema, physical, by.ID, by.Stack.Name))
		if by.Stack == s.Stack && by.Type == schema.Type {
			it.Also(words.MayBeRenamed.With(by.ID, s.ID))
		}
	case tags[resource.TagStore] == s.storeID() && tags[resource.TagResource] != resource.TagValueOf(s.ID):
		stack, _, _ := strings.Cut(tags[resource.TagStack], "@")
		it.Block(verdict.ClaimedTwice, plan.InStack(schema, physical, tags[resource.TagResource], stack))
	case s.OwnTags(tags) && s.fittingPredecessor() == physical:
		it.Block(verdict.Foreign, words.NameOfEarlierOne.With(physical, plan.ApprovalLine(plan.ApprovalAdopt, s.ID, physical)))
		it.Retained = physical
		it.BesideRetained = true
	case s.OwnTags(tags):
		it.Block(verdict.Foreign, words.LetGoBefore.With(physical), s.howToUseAgain(physical))
	case tags[resource.TagStore] == "" && s.mayBePredecessor(holder):
		it.Block(verdict.Foreign, words.KeptUnproven.With(physical), s.owner(holder), s.howToUseAgain(physical))
	default:
		it.Block(verdict.Foreign, words.NameTaken.With(physical), s.owner(holder), plan.AskForAnother(schema))
	}
}

// howToUseAgain says how to use an earlier object instead of the recorded one. The take-over names the object, because
// a search by tags would find the recorded one too.
func (s *Subject) howToUseAgain(physical string) words.Message {
	flags := plan.ApprovalLine(plan.ApprovalAdopt, s.ID, physical)
	if s.shared.isRollback() {
		flags = command.Shell("--as-of", s.shared.target) + " " + flags
	}
	return words.UseOldAgain.With(s.ForgetCommand(), s.Record.Physical, flags)
}

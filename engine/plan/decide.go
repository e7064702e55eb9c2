package plan

import (
	"time"

	"reclaim/engine/action"
	"reclaim/engine/command"
	"reclaim/engine/crash"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// Subject is the input of the decision about one resource. Plan and deploy fill it in alike, so they reach the same decision.
type Subject struct {
	ID       string
	Provider resource.Provider
	Stores   []string // our store ID, then its ancestors (S4)
	Sealer   value.Sealer
	Now      time.Time

	// Wanted says that a template names the resource. Without it the record is to be removed.
	Wanted    bool
	Desired   value.Map // resolved, with explicit unknowns and the generated name filled in
	Generated bool      // the template sets no name, so a replacement may get a new one
	Name      string    // the generated name, when there is one
	NewName   string    // proposed for a replacement
	Preflight bool      // read at a generated name too, although it is new (S5)
	DependsOn []string
	Refs      []record.Ref // dependencies, as records store them
	Policies  [2]string    // DeletionPolicy, UpdateReplacePolicy of the template
	InPlace   bool         // the template asks for an upgrade in place (template.Resource.KeptInPlace)
	Entered   string       // an ID that the user typed for an unfinished create; it is read too

	Template  string         // path of the template; "" in a recovery
	Elsewhere *record.Record // of a local file in another checkout; Record is nil then

	Stack    record.StackID
	Record   *record.Record    // current generation; nil when nothing is recorded
	Was      resource.Provider // the provider of the record's type, if the template has changed the type
	Void     *record.Record    // a dropped generation that created nothing; see goBack
	Gone     *record.Record    // the record whose object is gone, if another with its tags exists; Record is nil then
	Current  bool              // Record is the current generation of its ID
	LastGen  int               // the highest generation that was ever recorded
	Retired  []record.Record   // generations that were replaced and are not removed yet
	Look     Look
	Next     Look              // the read at the template's key, if the record has another key (S5)
	Finding  *recovery.Finding // of a record that needs a verdict
	Claimant *record.Record    // live record of another resource with the same physical key
	Beside   []string          // physical IDs of unclaimed objects that the user may mean
	// AbsentDeps are dependencies without a record that do not exist (S38).
	AbsentDeps []string
	// Inside names the children that should stay but would be deleted with the record's object.
	Inside []string
	Adopt  *string // set if the user asked to take it over: a physical ID or ""

	// State is from the start of the plan or run, because a read may still show members that a since deleted resource added.
	State *State
	// Prefetched spares Observe its read; may be nil.
	Prefetched *Prefetched
	// DeleteLags is set where a read still showed an object that the stack has just deleted.
	DeleteLags bool

	Flags command.Flags // added to commands in messages

	// Fixed lists the fields that the service refused to change in place during this run.
	Fixed []value.Path
	// Remake is set if the user approved deleting a half-made object and creating it again.
	Remake bool

	Custom *Custom // nil unless it is a custom resource

	Undo *Undo // set in a rollback
}

// NeedsVerdict reports whether recovery must decide whose the record's object is.
func NeedsVerdict(r *record.Record, s *resource.Schema) bool {
	return r != nil && (r.Uncertain() || r.Status == record.Acknowledged && s.Identity == resource.Upsert)
}

// recorded is the schema of the record's object.
func (s Subject) recorded() *resource.Schema {
	if s.Was != nil {
		return s.Was.Schema()
	}
	return s.Provider.Schema()
}

// Decide returns what to do with one resource, and why.
func Decide(s Subject) Item {
	it := Item{
		ID: s.ID, Type: s.Provider.Schema().Type, Gen: s.LastGen + 1, DependsOn: s.DependsOn, Name: s.Name, Removal: !s.Wanted,
		Desired: s.Sealer.SealMap(s.Desired), ReadAt: s.Look.At,
		PolicyDelete: s.Policies[0], PolicyReplace: s.Policies[1],
	}
	if r := s.Record; r != nil {
		it.Gen, it.Rev, it.Status, it.Physical, it.Key = r.Gen, r.Rev, r.Status, r.Physical, r.Key
		if !s.Wanted {
			it.PolicyDelete, it.PolicyReplace = r.DeletionPolicy, r.UpdateReplacePolicy
		}
	}
	switch {
	case s.Wanted && s.isCustom():
		s.decideCustom(&it)
	case NeedsVerdict(s.Record, s.Provider.Schema()) && s.Finding == nil:
		it.block(verdict.ReadFailed, words.CreateUnchecked.With())
	case s.Record != nil && s.Finding == nil && s.Look.Unplaced:
		it.block(verdict.ReadFailed, words.IDMissing.With(s.Flags.Line("state", "forget", s.Stack.String(), s.ID)))
	case s.Undo != nil:
		s.undo(&it)
	case !s.Wanted:
		s.removal(&it)
	case s.Record == nil:
		s.fresh(&it)
	case NeedsVerdict(s.Record, s.Provider.Schema()):
		s.unfinished(&it)
	default:
		s.existing(&it)
	}
	if s.Void != nil && it.Action != action.Blocked {
		if s.Record == nil {
			it.also(words.EarlierCreateRefused.With())
		} else {
			it.also(words.ReplacementDropped.With())
		}
	}
	if f := it.Finding; f != nil && len(f.Looks) > 0 {
		it.ReadAt = f.Looks[len(f.Looks)-1].At
	}
	it.Facts = facts(&it, s.Look)
	if it.Finding == nil {
		it.Seen = seen(s.Look)
	}
	return it
}

// existing handles a record with a known object.
func (s Subject) existing(it *Item) {
	r, obs := s.Record, s.Look.Obs
	schema := s.Provider.Schema()
	switch {
	case s.Look.Err != nil:
		s.lookFailed(it)
	case obs == nil && s.early(), s.tagsLag(obs):
		s.wait(it, words.NotVisibleYet.With())
	case obs == nil:
		it.Action, it.Needs, it.Calls, it.Gen = action.Create, []Grant{GrantChange}, s.createCalls(s.Desired), s.LastGen+1
		it.explain(words.DeletedOutside.With())
		if key, ok := schema.KeyOf(s.Desired, s.Look.Machine); ok {
			it.Key, it.Physical = key, schema.Physical(key)
		}
		it.Fields = s.compare(nil).Fields
		s.taken(it)
	case s.isStranger(obs):
		if s.Adopt != nil && (*s.Adopt == "" || *s.Adopt == it.Physical) {
			it.act(action.Adopt, GrantAdopt, words.TakenOver.With(), s.stranger(obs))
			s.planSync(it, obs)
			return
		}
		it.block(verdict.Foreign, s.stranger(obs), takeOver(s.ID, it.Physical))
	case r.Status == record.Deleting && s.early():
		s.wait(it, words.BeingDeleted.With())
	default:
		s.planSync(it, obs)
		s.incomplete(it, r.Incomplete)
		s.failed(it, obs)
	}
}

// early reports whether the consistency window after the last send or acknowledgement is still open (S12).
//
//seed:plan-window
func (s Subject) early() bool { return s.Now.Before(s.visibleFrom()) }

func (s Subject) visibleFrom() time.Time {
	return s.Record.TouchedAt.Add(crash.Scale(s.recorded().Window))
}

func (s Subject) wait(it *Item, why words.Fact) {
	it.act(action.Wait, GrantChange, why, words.CheckedAgainAt.With(words.Clock(s.visibleFrom())))
}

var readErrors = map[verdict.Kind]words.Code{
	verdict.Denied:      words.ReadDenied,
	verdict.InvalidRead: words.AnswerUnreadable,
	verdict.ReadFailed:  words.ReadFailed,
}

func (s Subject) lookFailed(it *Item) {
	v := verdict.OfError(s.Look.Err)
	it.block(v, readErrors[v].With(s.Look.Err))
}

package plan

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/command"
	"reclaim/engine/crash"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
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
		it.block(ReadFailed, words.CreateUnchecked.With())
	case s.Record != nil && s.Finding == nil && s.Look.Unplaced:
		it.block(ReadFailed, words.IDMissing.With(s.Flags.Line("state", "forget", s.Stack.String(), s.ID)))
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
	if s.Void != nil && it.Action != Blocked {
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

// fresh: nothing is recorded.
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
	if Alike(s.Provider.Schema()) {
		twin = words.TwinBySettings
	}
	it.explain(twin.With(words.Some(s.Beside, 1)), takeOver(s.ID, s.Beside[0]))
}

func takeOver(id, physical string) words.Fact {
	return words.TakeOverWith.With(approvalLine(GrantAdopt, id, physical))
}

// found handles an unrecorded object that is at the key or carries our tags (S5).
func (s Subject) found(it *Item, obs *resource.Observation) {
	schema := s.Provider.Schema()
	it.Key, it.Physical = obs.Key, schema.Physical(obs.Key)
	//seed:own-tags
	ours := s.ownTags(obs.Owner)
	switch {
	case s.ownCopy(obs):
		it.act(Reclaim, GrantChange, words.OwnCopy.With())
	case len(s.AbsentDeps) > 0:
		it.block(DependencyAbsent, words.ParentMissing.With(it.Physical, strings.Join(s.AbsentDeps, ", ")))
	case ours:
		it.act(Reclaim, GrantReclaim, words.YoursByTags.With())
		if s.Gone != nil {
			it.also(words.RecordedOneGone.With(s.Gone.Physical))
		}
	case s.Adopt != nil && (*s.Adopt == "" || *s.Adopt == it.Physical):
		it.act(Adopt, GrantAdopt, words.TakenOver.With(), s.owner(obs))
	default:
		it.block(Foreign, words.NameTaken.With(it.Physical), s.owner(obs), takeOver(s.ID, it.Physical))
		it.Fields = s.compare(obs).Fields
		return
	}
	if it.Action != Blocked {
		s.planSync(it, obs)
	}
}

// ownTags reports whether tags name our store, stack and resource. An ancestor store's tags prove nothing: it may still be in use (S4).
func (s Subject) ownTags(t resource.Tags) bool {
	store := t[resource.TagStore]
	return store != "" && (store == s.Stores[0] || s.Stores[0] == anyStore) && t[resource.TagStack] == s.Stack.String() && t[resource.TagResource] == s.ID
}

func (s Subject) owner(o *resource.Observation) words.Fact {
	switch {
	case !s.Provider.Schema().Taggable():
		return words.OwnerUntaggable.With()
	case o.Owner == nil:
		return words.OwnerUnreadable.With()
	case o.Owner[resource.TagStore] != "":
		return words.OwnerStore.With(o.Owner[resource.TagStore], o.Owner[resource.TagResource], o.Owner[resource.TagStack])
	case len(o.Owner.Foreign()) > 0:
		return words.OwnerTags.With(strings.Join(o.Owner.Foreign(), ", "))
	default:
		return words.OwnerNone.With()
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
		it.Action, it.Needs, it.Calls, it.Gen = Create, []Grant{GrantChange}, s.createCalls(s.Desired), s.LastGen+1
		it.explain(words.DeletedOutside.With())
		if key, ok := schema.KeyOf(s.Desired, s.Look.Machine); ok {
			it.Key, it.Physical = key, schema.Physical(key)
		}
		it.Fields = s.compare(nil).Fields
		s.taken(it)
	case s.isStranger(obs):
		if s.Adopt != nil && (*s.Adopt == "" || *s.Adopt == it.Physical) {
			it.act(Adopt, GrantAdopt, words.TakenOver.With(), s.stranger(obs))
			s.planSync(it, obs)
			return
		}
		it.block(Foreign, s.stranger(obs), takeOver(s.ID, it.Physical))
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
	it.act(Wait, GrantChange, why, words.CheckedAgainAt.With(words.Clock(s.visibleFrom())))
}

// isStranger reports whether the object at the recorded key is not the recorded one.
func (s Subject) isStranger(obs *resource.Observation) bool { return !s.stranger(obs).IsZero() }

// stranger gives the reason for isStranger.
func (s Subject) stranger(obs *resource.Observation) words.Fact {
	same, known := s.Record.Identity.Same(obs.Identity)
	if known && !same {
		return words.AnotherOneNow.With(identityWords(s.Record.Identity), identityWords(obs.Identity))
	}
	nonce := s.Record.Nonce
	proven := known || nonce != "" && obs.Owner[resource.TagNonce] == nonce
	store := obs.Owner[resource.TagStore]
	//seed:other-store
	if store != "" && store != s.Stores[0] && !(proven && slices.Contains(s.Stores, store)) {
		return words.Retagged.With(store)
	}
	if !proven && nonce != "" && s.recorded().Taggable() && obs.Owner != nil {
		return words.TagGone.With()
	}
	return words.Fact{}
}

// identityWords is hashed into Item.Facts: other words would make stored plans stale.
func identityWords(i resource.Identity) string {
	if i.UniqueID != "" {
		return "ID " + i.UniqueID
	}
	return "creation time " + i.CreatedAt.UTC().Format(time.RFC3339Nano)
}

func (s Subject) lookFailed(it *Item) {
	switch resource.KindOf(s.Look.Err) {
	case resource.AccessDenied:
		it.block(Denied, words.ReadDenied.With(s.Look.Err))
	case resource.ReadInvalid:
		it.block(InvalidRead, words.AnswerUnreadable.With(s.Look.Err))
	default:
		it.block(ReadFailed, words.ReadFailed.With(s.Look.Err))
	}
}

func (s Subject) compare(obs *resource.Observation) diff.Result {
	in := diff.Input{Schema: s.Provider.Schema(), Desired: s.Desired, Observed: obs, Sealer: s.Sealer}
	if r := s.Record; r != nil {
		in.Recorded, in.Sending, in.Filled = r.Params, r.Pending, r.Filled
	}
	if in.Observed == nil {
		in.Observed = &resource.Observation{}
	}
	return diff.Compare(in)
}

// planSync compares the template with obs and chooses update, replace or noop. A reclaim or adopt keeps its action and gains the calls.
func (s Subject) planSync(it *Item, obs *resource.Observation) {
	if s.Record != nil && s.Record.Type != it.Type { // it cannot be compared with params of another type
		s.planReplace(it, []value.Path{"Type"})
		return
	}
	res := s.compare(obs)
	it.Fields = res.Fields
	if res.Invalid {
		it.block(InvalidRead, words.ImpossibleValue.With())
		return
	}
	write, cause, maybe := Sort(res.Fields)
	cause = append(cause, s.Fixed...)
	if replaces := s.Provider.Schema().Replaces; replaces != nil {
		cause = append(cause, replaces(obs.Params, s.Desired)...)
	}
	it.MaybeReplace = append(maybe, perhaps(s.Provider.Schema(), res.Fields)...)
	if len(cause) > 0 || s.Remake {
		s.planReplace(it, cause)
		return
	}
	calls, held, err := SyncCalls(s.Provider, s.Change(obs, write), res.Fields)
	if err != nil {
		it.block(Unsupported, words.CannotDo.With(err))
		return
	}
	if len(held) > 0 && len(calls) == 0 && it.Action == "" {
		it.block(Denied, words.PartUnreadable.With(strings.Join(held, ", ")))
		return
	}
	it.Calls = append(it.Calls, callNames(calls)...)
	s.chooseAction(it, calls)
	s.guardUpdate(it, obs, write)
}

func (s Subject) chooseAction(it *Item, calls []resource.Call) {
	n, unknown := count(it.Fields, diff.Differs)+count(it.Fields, diff.Changed)+count(it.Fields, diff.Removed), count(it.Fields, diff.Unknown)
	var changes words.Facts
	if n > 0 || unknown == 0 {
		changes = append(changes, words.ChangesSettings.With(words.Plural(n, "setting", "settings")))
	}
	if unknown > 0 {
		changes = append(changes, words.KnownLater.With(words.Plural(unknown, "setting", "settings")))
	}
	recordOnly := s.recordOnly(it)
	switch {
	case it.Action == Reclaim || it.Action == Adopt:
		if len(calls) > 0 || unknown > 0 {
			it.also(changes...)
		}
	case len(calls) > 0 || unknown > 0:
		it.act(Update, GrantChange, changes...)
		if moved := s.changedByOthers(); len(moved) > 0 {
			it.Needs = append(it.Needs, GrantPresumed)
			it.also(words.ProbablyYoursChanged.With(paths(moved)))
		}
	case s.Void != nil:
		it.act(Update, GrantChange, words.AsTemplateSays.With())
	case s.Record.Running != "":
		it.act(Update, GrantChange, words.AwaitsEarlier.With())
	case s.Record.Status != record.Made:
		it.act(Update, GrantChange, words.FinishesOnly.With())
	case recordOnly != "":
		it.act(Update, GrantChange, words.NotedOnly.With(recordOnly))
	default:
		it.Action = Noop
		it.explain(words.AsTemplateSays.With())
		if b := count(it.Fields, diff.Blocked); b > 0 {
			it.also(words.SettingsBlocked.With(words.Plural(b, "setting", "settings")))
		}
	}
}

// changedByOthers lists outside changes to a presumed object. Equal settings were the only evidence, so it may be somebody else's (S19).
func (s Subject) changedByOthers() []value.Path {
	r, obs := s.Record, s.Look.Obs
	if r.Origin != record.Presumed || obs == nil {
		return nil
	}
	if r.Pending == nil {
		return s.differingFrom(r.Params, obs)
	}
	moved := s.differingFrom(r.Pending, obs)
	if len(r.Params) == 0 {
		return moved
	}
	before := s.differingFrom(r.Params, obs) // an interrupted update may be partly applied
	return slices.DeleteFunc(moved, func(p value.Path) bool { return !slices.Contains(before, p) })
}

// recordOnly names a change that needs no call. It must still be recorded, because destroy works from records alone (S6).
func (s Subject) recordOnly(it *Item) string {
	r := s.Record
	switch {
	case r == nil:
		return ""
	case r.DeletionPolicy != s.Policies[0]:
		return "DeletionPolicy"
	case r.UpdateReplacePolicy != s.Policies[1]:
		return "UpdateReplacePolicy"
	case !slices.Equal(r.DependsOn, s.Refs):
		return "DependsOn"
	case s.Look.Obs != nil && s.outputsDiffer():
		return "outputs"
	}
	return cmp.Or(s.joined(it.Fields), s.declared())
}

// outputsDiffer compares the recorded outputs with those read. Without the hash key, sensitive ones cannot be compared (S32).
func (s Subject) outputsDiffer() bool {
	return !maps.EqualFunc(s.Record.Output, s.Sealer.SealMap(s.Look.Obs.Output), func(recorded, read value.Value) bool {
		return value.Equal(recorded, read) || !s.Sealer.HasKey() && recorded.HasHash() && read.HasHash()
	})
}

// joined names a readable collection in which the template now lists members that already exist. The resource owns them from now on (S26).
func (s Subject) joined(fields []diff.Field) string {
	for _, f := range s.Provider.Schema().Params {
		if !f.Shared || slices.ContainsFunc(fields, func(d diff.Field) bool { return d.Path.Top() == f.Name && d.Verdict == diff.Blocked }) {
			continue
		}
		name := func(member value.Value) value.Value {
			if f.ItemKey != "" {
				return member.Get(f.ItemKey)
			}
			return member
		}
		want, have := s.Sealer.Seal(s.Desired[f.Name]), s.Record.Params[f.Name]
		for _, member := range want.Items() {
			if !slices.ContainsFunc(have.Items(), func(h value.Value) bool { return name(h).Equal(name(member)) }) {
				return f.Name
			}
		}
		for key := range want.Fields() {
			if _, ok := have.Fields()[key]; !ok {
				return f.Name
			}
		}
	}
	return ""
}

// planReplace fills in a replacement: order, what becomes of the old object, and every approval it needs.
func (s Subject) planReplace(it *Item, cause []value.Path) {
	if s.InPlace {
		it.block(Unsupported, words.KeptInPlace.With(paths(cause)))
		return
	}
	schema, r := s.Provider.Schema(), s.Record
	if r != nil && !schema.Snapshots && (r.UpdateReplacePolicy == record.PolicySnapshot || it.PolicyReplace == record.PolicySnapshot) {
		it.block(Unsupported, words.WantsSnapshot.With(it.Type), words.Immutable.With(words.Settings(cause)))
		return
	}
	if r == nil || it.Action == Reclaim || it.Action == Adopt {
		it.Cause = cause
		it.also(words.ReplacedNext.With(words.Settings(cause)))
		return
	}
	it.Action, it.Cause, it.Order, it.Gen = Replace, cause, CreateFirst, s.LastGen+1
	it.Needs, it.Calls = []Grant{GrantReplace}, s.createCalls(s.Desired)
	keep := Keeps(r.UpdateReplacePolicy) || Keeps(it.PolicyReplace)
	desired := s.Desired
	if s.Generated && s.NewName != "" {
		it.Name = s.NewName
		desired = desired.With(schema.Name.Param, value.Of(s.NewName))
		it.Desired = s.Sealer.SealMap(desired)
	}
	it.Key, it.Physical = nil, ""
	if key, ok := schema.KeyOf(desired, s.Look.Machine); ok {
		it.Key, it.Physical = key, schema.Physical(key)
		if r.Claim != "" && schema.Claim(s.Stack.Scope, key) == r.Claim {
			it.Order = DeleteFirst
		}
	}
	named := it.Order == DeleteFirst
	if schema.DeleteFirst || s.Remake {
		it.Order = DeleteFirst
	}
	if s.taken(it) {
		return
	}
	it.explain(words.Immutable.With(words.Settings(cause)))
	switch {
	case s.Remake:
		it.explain(words.HalfMade.With(r.Incomplete))
	case len(s.Fixed) > 0:
		it.explain(words.NeedsReplacement.With(paths(cause)))
	}
	it.Old = r.Physical
	it.OldFate = words.DeletedAfter.With(r.Physical).String()
	switch {
	case keep && it.Order == DeleteFirst && !named:
		it.block(Unsupported, words.KeptAndFirst.With(cmp.Or(paths(cause), it.Detail)))
		return
	case keep && it.Order == DeleteFirst:
		it.block(Unsupported, words.OldOneMustStay.With(paths(cause)))
		return
	case keep:
		it.OldFate = words.OldOneKept.With(r.Physical).String()
	case it.Order == DeleteFirst:
		it.Needs = append(it.Needs, GrantDeleteFirst)
		it.OldFate = words.DeletedForName.With(r.Physical).String()
		if !named {
			it.OldFate = words.DeletedFirst.With(r.Physical).String()
		}
	}
	if !keep {
		gone, err := s.deleteCalls(s.Look.Obs)
		if err != nil {
			it.block(Unsupported, words.CannotDo.With(err))
			return
		}
		if it.Order == DeleteFirst {
			it.Calls = append(gone, it.Calls...)
		} else {
			it.Calls = append(it.Calls, gone...)
		}
	}
	s.guard(it, !keep)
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

// guard adds the approvals for destroying data (S25) and for giving up a presumed object (S19).
func (s Subject) guard(it *Item, destroyed bool) {
	if lost := s.lost(); destroyed && len(lost) > 0 {
		it.Needs = append(it.Needs, GrantDataLoss)
		it.lose(lost...)
	} else if address := s.recorded().Address; destroyed && address != "" {
		it.lose(words.LosesAddress.With(address))
	}
	if s.Record.Origin == record.Presumed {
		it.Needs = append(it.Needs, GrantPresumed)
	}
}

// differingFrom lists the fields of obs that differ from params.
func (s Subject) differingFrom(params value.Map, obs *resource.Observation) []value.Path {
	_, because := diff.EqualParams(s.Provider.Schema(), params, obs.Params, obs.Gaps, s.Sealer)
	return because
}

// Change builds the request for Provider.Sync.
func (s Subject) Change(obs *resource.Observation, write []string) resource.Change {
	c := resource.Change{Key: obs.Key, Desired: s.Desired, Observed: obs, Write: write, Own: s.marks(obs)}
	if r := s.Record; r != nil {
		c.Recorded = r.Params
		if r.Pending != nil {
			c.Recorded = JoinMembers(r.Params, r.Pending)
		}
	}
	return c
}

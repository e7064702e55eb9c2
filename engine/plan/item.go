package plan

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Actions returns the actions of a plan in display order.
func Actions() []action.Kind {
	return []action.Kind{action.Blocked, action.Reclaim, action.Adopt, action.Wait, action.Replace,
		action.Delete, action.Update, action.Create, action.Retain, action.Noop}
}

// Order says whether a replacement creates or deletes first. A removal is DeleteFirst if it must precede another
// resource's change.
type Order string

const (
	CreateFirst Order = "create-first" // the old object is deleted after its dependents use the new object
	DeleteFirst Order = "delete-first" // the two objects cannot coexist, so neither exists for a while
)

// Item is the planned action for one generation of a resource. The fingerprint hashes its JSON, so existing members
// must keep their names and order, and a new member must be omitted when empty.
type Item struct {
	ID       string         `json:"id"`
	Type     string         `json:"type"`
	Gen      int            `json:"gen"` // for a replacement, the new generation
	Action   action.Kind    `json:"action"`
	Reason   verdict.Kind   `json:"reason,omitempty"` // when blocked, or if IsUnreadByDenial
	Detail   string         `json:"detail"`           // why, in one line, and what to do next
	Why      words.Messages `json:"why,omitempty"`    // Detail as codes; plans of older versions have none
	Marks    Marks          `json:"marks,omitzero"`
	Physical string         `json:"physical,omitempty"`
	// Construct is the resource's CDK construct path, from the template or else from the record. Plan.Names derives
	// display names from it.
	Construct string `json:"construct,omitempty"`
	// Removal is set if the template no longer declares the resource, or a later generation has replaced this one.
	Removal bool `json:"removal,omitempty"`

	// Unread is set if the planner did not read the object; see Plan.NoRefresh and Plan.Selected.
	Unread bool `json:"unread,omitempty"`

	Name    string        `json:"name,omitempty"` // the generated name that the plan proposes
	Key     resource.Key  `json:"key,omitempty"`
	Rev     uint64        `json:"rev,omitempty"`    // the revision of the record that the item was made from
	Status  record.Status `json:"status,omitempty"` // the status of that record
	Fields  []diff.Field  `json:"fields,omitempty"`
	Desired value.Map     `json:"desired,omitempty"` // the template's params, with secrets as hashes; parts may be unknown
	Calls   []string      `json:"calls,omitempty"`   // mutating API calls in order, if known

	// CallsIfShared is the subset of Calls that is needed while other resources share the object, or nil if the object is
	// not shared. It is only for display, because the sharing may end before the run (S81).
	CallsIfShared []string `json:"callsIfShared,omitzero"`

	// SideEffects lists the changes that the calls make, or deliberately skip, outside the resource itself.
	SideEffects []SideEffect `json:"sideEffects,omitempty"`

	Order        Order          `json:"order,omitempty"`        // of a replacement
	Cause        []value.Path   `json:"cause,omitempty"`        // fields that force the replacement
	MaybeReplace []value.Path   `json:"maybeReplace,omitempty"` // fields that may turn out to force a replacement
	MayNeed      []Approval     `json:"mayNeed,omitempty"`      // the approvals that such a replacement would need
	Incomplete   string         `json:"incomplete,omitempty"`   // the service's reason, if the create only partly succeeded
	Old          string         `json:"old,omitempty"`          // physical ID of the replaced object, or of the one that a create leaves behind
	OldType      string         `json:"oldType,omitempty"`      // the old object's type, if the type changes
	OldFate      string         `json:"oldFate,omitempty"`      // what becomes of the old object
	Loss         string         `json:"loss,omitempty"`         // what the action destroys
	Lost         words.Messages `json:"lost,omitempty"`         // Loss as codes

	// ExpectsNewID is set if a custom resource's update changes the property that determines its physical ID. It is used
	// only to build the suggested command.
	ExpectsNewID bool `json:"-"`

	// Unguarded lists the safeguards that the template requests for this change and that Reclaim does not support.
	Unguarded words.Messages `json:"unguarded,omitempty"`
	// Never lists the stack's guards that match the resource. Lifted lists matching guards that were just removed from
	// reclaim.yaml. A run checks each step against both.
	Never  record.Guards `json:"never,omitempty"`
	Lifted record.Guards `json:"lifted,omitempty"`

	// Then describes the work that accompanies the item's write, such as a traffic shift. The run waits for that work.
	Then words.Messages `json:"then,omitempty"`
	// StartsWork is set if the work in Then requires a mutating call. It is not saved, because the run computes it again.
	StartsWork bool `json:"-"`

	// CausedBy lists the resources whose changes are the only cause of this change. It is empty if the template edits
	// this resource directly.
	CausedBy []string `json:"follows,omitempty"`
	// FollowsAcross is like CausedBy, but lists resources of other stacks. It is only for display.
	FollowsAcross []record.Address `json:"followsAcross,omitempty"`
	// Superseded is set if the item deletes or may replace a revision, such as a Lambda version, that a newer revision
	// succeeds.
	Superseded bool `json:"superseded,omitempty"`
	// Disposable is set on a removal whose data loss is acceptable because the stack was declared throwaway (ephemeral).
	Disposable bool `json:"disposable,omitempty"`

	// MayFollow lists the unknown attributes that an update depends on, if the template does not edit the resource
	// directly. The run skips the update if those attributes keep their values.
	MayFollow []string `json:"mayFollow,omitempty"`
	// Managed lists the properties that another system, such as auto scaling, changes. The run leaves them alone unless
	// the template edits them.
	Managed []resource.Managed `json:"managed,omitempty"`
	// HandsOver lists the Managed properties that come from the resource's UpdatePolicy, according to the template or
	// else the record.
	HandsOver []value.Path `json:"handsOver,omitempty"`

	// Access lists the detected changes to the resource's network exposure, permissions and data protection.
	Access []exposure.Change `json:"access,omitempty"`
	// Leaves lists the shareable objects that the item stops using, and LeavesTo lists the other stacks that use any of
	// them (S81). Neither is saved; they are inputs to later plans of the same process.
	Leaves   []Member `json:"-"`
	LeavesTo []string `json:"-"`

	// Source is the template location of the first edited property, or else of the resource.
	Source Source `json:"source,omitzero"`
	// Gaps describes the unknown values that the item depends on, keyed by a reference such as "Orders.Arn".
	Gaps map[string]Gap `json:"gaps,omitempty"`

	DependsOn []string   `json:"dependsOn,omitempty"` // the IDs that must be done first; for a removal, those are its dependents
	Needs     []Approval `json:"needs,omitempty"`     // the approvals without which it does not run

	// DeletesFirst lists, in order, the generations that must be deleted before this item can run.
	DeletesFirst []record.Ref `json:"deletesFirst,omitempty"`
	// After lists resources besides DependsOn that must change first, because they free something that this item needs,
	// because a policy refers to them, because this item is an API deployment that copies them, because they permit
	// the routes that this item puts live, or because they take the place of its inline rules.
	After []string `json:"after,omitempty"`
	// Group is shared by the changes that run together or not at all; see Waiting.
	Group string `json:"group,omitempty"`
	// Serves is the logical ID of an edited resource that this resource exists only to support. If that resource is held
	// back, so is this update. On a removal, it is the removed resource that this resource stays with; see IsPart. On a
	// create or reclaim, it is the retained data that this resource belongs with, and waits for.
	Serves string `json:"serves,omitempty"`
	// ReturnsTo is the replaced generation whose object a replacement uses again, instead of creating one.
	ReturnsTo int `json:"returnsTo,omitempty"`

	RollbackDetails
	Displacement

	// MovedFrom is the resource's former address, if this plan moves it or finishes its move.
	MovedFrom record.Address `json:"movedFrom,omitzero"`
	// MovesTo is set on the item of a resource that goes to another stack.
	MovesTo record.Address `json:"movesTo,omitzero"`
	// LooksMoved lists suggested moves. It is set on both a removal and a new resource that may be the same resource.
	LooksMoved []Suggestion `json:"looksMoved,omitempty"`
	// MayHaveMoved is set on a removal if evidence other than similarity suggests a move, such as a "moved:" entry in
	// reclaim.yaml.
	MayHaveMoved bool `json:"mayHaveMoved,omitempty"`
	// MayBecome identifies a new resource that could take over this removal's object. It is set only if the type holds
	// data, and the plan has exactly one removal and one new resource of the type.
	MayBecome string `json:"mayBecome,omitempty"`
	// ReclaimsRetained is set if the resource resumes managing the object at Key, which a Retain policy left in AWS.
	ReclaimsRetained bool `json:"takesBack,omitempty"`
	// LeavesData is set if dependents switch from an object that holds data to another object, and the data is not
	// copied. Lost has the details.
	LeavesData bool `json:"leavesData,omitempty"`
	// Retained is the physical ID of an earlier object of this resource that still exists in AWS. Only the planner reads
	// it.
	Retained string `json:"-"`
	// HasFailed is set on an update if the service reports that the object is in a failed state.
	HasFailed bool `json:"-"`
	// RetainedDiffers is set if the template would force a replacement of the Retained object, so that taking it over is
	// pointless.
	RetainedDiffers bool `json:"-"`
	// NewestRevision identifies the newest existing revision, such as a function's latest Lambda version, if a search
	// found it. The service compares a new revision with that revision. Only the planner reads this field.
	NewestRevision string `json:"-"`
	// BesideRetained is set if the item creates an object although it could take over a retained object instead; see
	// RetainedObject.
	BesideRetained bool `json:"besideRetained,omitempty"`
	// Succeeds lists the resources with data that the plan removes, and for which this item substitutes a new resource.
	// The item waits until their removal is approved. In a rollback, it lists the deletes that a recreated resource
	// waits for.
	Succeeds []record.Ref `json:"succeeds,omitempty"`
	// OtherStore is set if the object's tags name this stack but a different store. It is that store's ID.
	OtherStore string `json:"otherStore,omitempty"`

	// Overwrites is set if the item would overwrite a run that the plan's checkout lacks. It depends on who plans, so it
	// is outside the fingerprint and Needs; see OverwritesDeploy.
	Overwrites *Overwrite `json:"overwrites,omitempty"`

	// Outlook is set on the items of a forecast.
	Outlook *Outlook `json:"outlook,omitempty"`

	Finding   *recovery.Finding `json:"finding,omitempty"`
	InputHash string            `json:"facts,omitempty"` // hash of the decision's inputs; a change voids the approval
	Seen      map[string]string `json:"seen,omitempty"`  // those inputs, except fields, in readable form; see Moved
	ReadAt    time.Time         `json:"readAt,omitzero"` // when the object was read, by the service's clock
	// PolicyDelete and PolicyReplace are the DeletionPolicy and UpdateReplacePolicy of the template or record.
	PolicyDelete  string `json:"deletionPolicy,omitempty"`
	PolicyReplace string `json:"updateReplacePolicy,omitempty"`
}

// ExistingID returns the physical ID of the existing object, or else the logical ID. A data-loss approval refers to
// this object.
func (i *Item) ExistingID() string { return cmp.Or(i.Old, i.Physical, i.ID) }

// DropsOnlyRecord reports whether the item removes a record whose object is gone, or was never made.
func (i *Item) DropsOnlyRecord() bool { return i.Action == action.Delete && len(i.Calls) == 0 }

// OnlyFollows reports whether the item is only the result of other changes, as a new Lambda version follows its function.
func (i *Item) OnlyFollows() bool { return i.Superseded || len(i.CausedBy) > 0 }

// DeletesObject reports whether the item deletes an object that exists.
func (i *Item) DeletesObject() bool { return i.Action == action.Delete && len(i.Calls) > 0 }

// ExpectedCalls returns the calls that a run will make, assuming that a shared object is still shared by then.
func (i *Item) ExpectedCalls() []string {
	if i.CallsIfShared != nil {
		return i.CallsIfShared
	}
	return i.Calls
}

// SpareCall removes a call from the expected calls, because it is unnecessary while the object is shared.
func (i *Item) SpareCall(name string) {
	calls := i.ExpectedCalls()
	if slices.Contains(calls, name) {
		i.CallsIfShared = slices.DeleteFunc(slices.Clone(calls), func(call string) bool { return call == name })
	}
}

// IsSuspectedMove reports whether the item removes a resource that may only have been moved or renamed. Such a removal
// must be approved by name, not by a pattern (S25).
func (i *Item) IsSuspectedMove() bool { return i.Removal && (i.MayHaveMoved || i.hasSuspectedMove()) }

// MayBeReplaced reports whether an update could turn into a replacement during the run.
func (i *Item) MayBeReplaced() bool { return len(i.MaybeReplace) > 0 || i.Incomplete != "" }

// Explain replaces the item's explanation.
func (i *Item) Explain(why ...words.Message) {
	i.Why = why
	i.Detail = i.Why.String()
}

// Also adds to the item's explanation.
func (i *Item) Also(why ...words.Message) { i.Explain(slices.Concat(i.Why, why)...) }

// Act sets the action, the approval that it needs, and the explanation. It clears the marks.
func (i *Item) Act(a action.Kind, needs Approval, why ...words.Message) {
	i.Action = a
	i.Needs = []Approval{needs}
	i.Marks = Marks{}
	i.Explain(why...)
}

// Block marks the item as blocked, and clears its marks, required approvals and planned calls.
func (i *Item) Block(r verdict.Kind, why ...words.Message) {
	if i.Action == action.Create {
		i.Fields = nil // There is no object to compare them with.
	}
	i.Action = action.Blocked
	i.Reason = r
	i.Needs = nil
	i.Calls = nil
	i.CallsIfShared = nil
	i.SideEffects = nil
	i.Unguarded = nil
	i.Then = nil
	i.StartsWork = false
	i.Marks = Marks{}
	i.Explain(why...)
}

// BlockUnsendable blocks an item for whose change the provider has no calls. err says why.
func (i *Item) BlockUnsendable(err error) {
	i.Block(verdict.Unsupported, words.CannotDo.With(err))
	i.Marks.CannotBeSent = true
}

// BlockWith blocks an item only because the resource with this logical ID is blocked.
func (i *Item) BlockWith(id string) {
	i.Block(verdict.DependencyBlocked, words.WaitsForBlocked.With(id))
	i.Marks.WaitsFor = id
}

// NeedsRoom reports whether the item takes the place of other objects, which are deleted first.
func (i *Item) NeedsRoom() bool { return len(i.DeletesFirst) > 0 && !i.Marks.DeletesRoutesFirst }

// Skip turns a removal into an item that sends nothing and keeps its record, so that the next plan decides again.
func (i *Item) Skip(why ...words.Message) {
	*i = Item{ID: i.ID, Type: i.Type, Gen: i.Gen, Rev: i.Rev, Status: i.Status, Physical: i.Physical, Key: i.Key,
		Construct: i.Construct, Removal: true, Action: action.Noop}
	i.Explain(why...)
}

// IsSkippedRemoval reports whether the item is the result of Skip.
func (i *Item) IsSkippedRemoval() bool { return i.Removal && i.Action == action.Noop }

// Need adds an approval that the item needs.
func (i *Item) Need(approval Approval) {
	if !slices.Contains(i.Needs, approval) {
		i.Needs = append(i.Needs, approval)
	}
}

// Lose records what the item destroys.
func (i *Item) Lose(lost ...words.Message) {
	i.Lost = lost
	i.Loss = LossText(lost)
}

// SkippedSafeguards returns a short list of the safeguards that the item skips, or "".
func (i *Item) SkippedSafeguards() string {
	return strings.Join(slices.Compact(lists.Map(i.Unguarded, words.Message.Row)), ", ")
}

// CanRun reports whether the item does anything once it is approved.
func (i *Item) CanRun() bool { return i.Action != action.Blocked && i.Action != action.Noop }

// HasConflictingClaim reports whether the item is blocked with verdict.ClaimedTwice. Typically another resource or
// generation, in this stack or in another, has the physical resource or the name that the item needs.
func (i *Item) HasConflictingClaim() bool {
	return i.Action == action.Blocked && i.Reason == verdict.ClaimedTwice
}

// IsBlockedForGood reports whether an item of a rollback is treated as permanently blocked, so that neither an approval
// nor another attempt is expected to help.
func (i *Item) IsBlockedForGood() bool {
	return i.HasConflictingClaim() || (i.Action == action.Blocked && i.Reason == verdict.NotRolledBack)
}

// BlockClaimedBy blocks an item whose object belongs to another record.
func (i *Item) BlockClaimedBy(schema *resource.Schema, by *record.Record, stack record.StackID) {
	i.Block(verdict.ClaimedTwice, InStack(schema, cmp.Or(i.Physical, by.Physical), by.ID, by.Stack.Name))
	if by.Stack != stack {
		i.Also(words.MeantThatStack.With(command.Shell("--stack", by.Stack.Name)))
		i.MentionCDKNameFlag(schema)
	}
}

// MentionCDKNameFlag explains how a CDK app avoids a name that another stack has too, if the type has a flag for that.
func (i *Item) MentionCDKNameFlag(schema *resource.Schema) {
	if schema.CDKNameFlag != "" {
		i.Also(words.CDKNameFlag.With(schema.CDKNameFlag))
	}
}

// InStack returns the message that an object already belongs to another resource, with advice that suits its type.
func InStack(schema *resource.Schema, physical, id, stack string) words.Message {
	if schema.HasName() {
		return words.InStack.With(physical, id, stack)
	}
	return words.InStackNameless.With(physical, id, stack)
}

// AskForAnother returns advice for a conflict with an object that this stack does not own and cannot take over.
func AskForAnother(schema *resource.Schema) words.Message {
	if schema.HasName() {
		return words.ChooseAnotherName.With()
	}
	return words.RemoveOrChange.With()
}

// Collide handles two items that want the same key, and so the same object. If exactly one item already has the key,
// only the other item is blocked. Otherwise both are blocked.
func (i *Item) Collide(other *Item) {
	keepsKey := !i.TakesKey() && other.TakesKey()
	otherKeepsKey := !other.TakesKey() && i.TakesKey()
	if !keepsKey {
		i.Block(verdict.ClaimedTwice, words.NamedTwice.With(i.ID, other.ID))
	}
	if !otherKeepsKey {
		other.Block(verdict.ClaimedTwice, words.NamedTwice.With(other.ID, i.ID))
	}
}

// FreesKey reports whether the item is a replaced generation that seems to be gone, so that its key may soon be free.
func (i *Item) FreesKey() bool {
	awaitsAbsence := i.Removal && i.Action == action.Wait && i.Finding == nil
	return awaitsAbsence && (i.Status == record.Retired || i.Status == record.Deleting)
}

// TakesKey reports whether the item would claim a new key, through a create, a take-over or a create-first replacement.
func (i *Item) TakesKey() bool {
	if i.Action == action.Replace {
		return i.Order == CreateFirst
	}
	return i.Action == action.Create || i.Action == action.Adopt
}

// ReplacementRisks returns those of MaybeReplace that a plan warns about. It omits the fields that the service is known to
// change in place. Approvals and the order of a run still allow for a refusal of those.
func (i *Item) ReplacementRisks() []value.Path {
	return lists.Filter(i.MaybeReplace, func(path value.Path) bool {
		return !slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.InPlace && f.Path == path })
	})
}

// WhyMayReplace says why the item may turn out to be a replacement. It is zero otherwise.
func (i *Item) WhyMayReplace() words.Message {
	risks := i.ReplacementRisks()
	if len(risks) == 0 || i.Action == action.Replace {
		return words.Message{}
	}
	if resource.IsCustom(i.Type) {
		return words.CustomMaybeNew.With()
	}
	if slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.Verdict == diff.Unknown && slices.Contains(risks, f.Path) }) {
		return words.MaybeUnknown.With(JoinPaths(risks))
	}
	return words.MaybeRefused.With(JoinPaths(risks))
}

// LossText joins what an item destroys into one line.
func LossText(lost words.Messages) string {
	var out []string
	for _, f := range lost {
		out = append(out, f.String())
	}
	return strings.Join(out, "; ")
}

// JoinPaths lists paths for a message.
func JoinPaths(ps []value.Path) string {
	var out []string
	for _, p := range ps {
		out = append(out, string(p))
	}
	return strings.Join(out, ", ")
}

// FoundGone reports whether the item recreates a resource because the object of record r is gone. That includes an item
// that first waits for reads to become consistent after Reclaim's own delete.
func (i *Item) FoundGone(r *record.Record) bool {
	seemsAbsent := i.Action == action.Wait && i.Seen[SeenObject] == ""
	goneAfterDelete := seemsAbsent && !i.Removal && r.DeleteBegun()
	return (i.Action == action.Create || goneAfterDelete) && !r.Uncertain()
}

// Intended returns the item's action, or the one that the template asks for if the item is blocked.
func (i *Item) Intended() action.Kind {
	retained := i.PolicyDelete == record.PolicyRetain || i.PolicyDelete == record.PolicyRetainOnCreate
	switch {
	case i.Action != action.Blocked:
		return i.Action
	case i.Removal && retained:
		return action.Retain
	case i.Removal:
		return action.Delete
	case i.Order != "" || len(i.Cause) > 0:
		return action.Replace
	case i.Status == "" || i.Status == record.Creating:
		return action.Create
	}
	return action.Update
}

// OpensAccess reports whether the item is known to widen access or to disable a protection. Not every such change is
// detected, so false does not prove that the item is safe.
func (i *Item) OpensAccess() bool { return slices.ContainsFunc(i.Access, exposure.Change.Opens) }

// Member is an object that several resources can share, whether declared as a resource or as an entry of a list
// property. Params are the properties that it would have as a standalone resource.
type Member struct {
	Type   string
	Params value.Map
}

// RetainedObject returns the physical ID of the retained object that the item could take over, or "". A saved plan
// stores this ID only for a create.
func (i *Item) RetainedObject() string {
	switch {
	case !i.BesideRetained:
		return ""
	case i.Action == action.Replace:
		return i.Retained
	}
	return cmp.Or(i.Old, i.Retained)
}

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

// Order says whether a replacement creates or deletes first. A removal is DeleteFirst if it makes way for another resource.
type Order string

const (
	CreateFirst Order = "create-first" // the old object stays until its dependents have moved
	DeleteFirst Order = "delete-first" // the two objects cannot exist together, so for a while there is none
)

// Item is what a plan does with one version of a resource.
// The fingerprint hashes its JSON, so its members must keep their names and their order, and a new one must be left out when empty.
type Item struct {
	ID       string         `json:"id"`
	Type     string         `json:"type"`
	Gen      int            `json:"gen"` // for a replacement, the new generation
	Action   action.Kind    `json:"action"`
	Reason   verdict.Kind   `json:"reason,omitempty"` // when blocked
	Detail   string         `json:"detail"`           // why, in one line, and what to do next
	Why      words.Messages `json:"why,omitempty"`    // Detail as codes; plans of older versions have none
	Physical string         `json:"physical,omitempty"`
	// Construct is its path in a CDK app, by the template or else by its record. Plan.Names makes names from it.
	Construct string `json:"construct,omitempty"`
	// Removal is set if the template no longer names it, or a later generation replaced it.
	Removal bool `json:"removal,omitempty"`

	// Unread is set if the plan did not read the object; see Plan.NoRefresh and Plan.Selected. Unless such an item is unchanged,
	// it lies outside the selection and only says that there is more to do.
	Unread bool `json:"unread,omitempty"`

	Name    string        `json:"name,omitempty"` // the generated name that the plan proposes
	Key     resource.Key  `json:"key,omitempty"`
	Rev     uint64        `json:"rev,omitempty"`    // the revision of the record that the item was made from
	Status  record.Status `json:"status,omitempty"` // the status of that record
	Fields  []diff.Field  `json:"fields,omitempty"`
	Desired value.Map     `json:"desired,omitempty"` // the template's params, with secrets as hashes; parts may be unknown
	Calls   []string      `json:"calls,omitempty"`   // changing calls in order, if known

	// CallsIfShared is what is left of Calls while other resources have the same object. It is nil if none does. It is only shown,
	// because the others may have left by the time of the run (S81).
	CallsIfShared []string `json:"callsIfShared,omitzero"`

	// SideEffects are what those calls change beside the resource, and what they leave as it is.
	SideEffects []SideEffect `json:"sideEffects,omitempty"`

	Order        Order          `json:"order,omitempty"`        // of a replacement
	Cause        []value.Path   `json:"cause,omitempty"`        // fields that force it
	MaybeReplace []value.Path   `json:"maybeReplace,omitempty"` // fields that may turn out to force a replacement
	MayNeed      []Grant        `json:"mayNeed,omitempty"`      // what that replacement would need
	Incomplete   string         `json:"incomplete,omitempty"`   // the service's reason, if the object is half made
	Old          string         `json:"old,omitempty"`          // physical ID of the replaced object, or of the one that a create leaves behind
	OldType      string         `json:"oldType,omitempty"`      // its type, if the template has another
	OldFate      string         `json:"oldFate,omitempty"`      // what becomes of the old object
	Loss         string         `json:"loss,omitempty"`         // what is destroyed with it
	Lost         words.Messages `json:"lost,omitempty"`         // Loss as codes

	// ExpectsNewID is set if a custom resource's update changes the property that gives its ID. It only serves the suggested command.
	ExpectsNewID bool `json:"-"`

	// Unguarded is what the template asks for around this change, and Reclaim cannot carry out.
	Unguarded words.Messages `json:"unguarded,omitempty"`
	// Never are the stack's guards that fit the resource, and Lifted those that reclaim.yaml has dropped. A run checks each step by them.
	Never  record.Guards `json:"never,omitempty"`
	Lifted record.Guards `json:"lifted,omitempty"`

	// Then says what the service does around the item's write, such as a shift of traffic. The run waits for all of it.
	Then words.Messages `json:"then,omitempty"`
	// StartsWork is set if some of that takes a changing call. A run decides afresh, so a saved plan does without it.
	StartsWork bool `json:"-"`

	// CausedBy names the resources whose changes alone make this one change. It is empty if the item has an edit of its own.
	CausedBy []string `json:"follows,omitempty"`
	// FollowsAcross is the same for resources of other stacks. It is only shown.
	FollowsAcross []record.Address `json:"followsAcross,omitempty"`
	// Superseded is set if what the item deletes, or may replace, is a revision whose place a newer one takes.
	Superseded bool `json:"superseded,omitempty"`
	// Disposable is set on a removal whose loss the declaration of a throwaway stack covers.
	Disposable bool `json:"disposable,omitempty"`

	// MayFollow names the attributes that an update waits for, if it has no edit of its own. The run skips it if they stay.
	MayFollow []string `json:"mayFollow,omitempty"`
	// Managed are the paths that something else moves. The run leaves them alone unless the template edits them.
	Managed []resource.Managed `json:"managed,omitempty"`
	// HandsOver are those of them that its UpdatePolicy names, by the template or else by its record.
	HandsOver []value.Path `json:"handsOver,omitempty"`

	// Access is what the type's rules find changed in who can reach the resource, who may do what, and what protects its data.
	Access []exposure.Change `json:"access,omitempty"`
	// Leaves is what the item gives up, of all that can be shared, and LeavesTo names the stacks that have some of it too (S81).
	// They serve the plans that this process makes next.
	Leaves   []Member `json:"-"`
	LeavesTo []string `json:"-"`

	// Source is where the template has the first edit, or else the resource.
	Source Source `json:"source,omitzero"`
	// Gaps describes the values that the item waits for, by reference: "Orders.Arn".
	Gaps map[string]Gap `json:"gaps,omitempty"`

	DependsOn []string `json:"dependsOn,omitempty"` // the IDs that must be done first; for a removal, those are its dependents
	Needs     []Grant  `json:"needs,omitempty"`     // the approvals without which it does not run

	// DeletesFirst lists the versions that are deleted to make way for this item, in that order.
	DeletesFirst []record.Ref `json:"deletesFirst,omitempty"`
	// After names the resources besides DependsOn whose changes come first, because they move out of the way or a policy names them.
	After []string `json:"after,omitempty"`
	// Group is shared by the changes that run together or not at all; see HeldBack.
	Group string `json:"group,omitempty"`
	// Serves names the edited resource for which alone this one exists. If that is held back, so is this update.
	Serves string `json:"serves,omitempty"`
	// ReturnsTo is the replaced generation whose object a replacement uses again, instead of creating one.
	ReturnsTo int `json:"returnsTo,omitempty"`
	// Restores is the replaced generation that a rollback makes current again. The newer one's removal is an item of its own.
	Restores int `json:"restores,omitempty"`
	// OnlyOrders lists the versions that stay although a rollback removes this one, since they only waited for it and use nothing of it.
	OnlyOrders []record.Ref `json:"onlyOrders,omitempty"`
	// MovedFrom is the resource's former address, if this plan moves it or finishes its move.
	MovedFrom record.Address `json:"movedFrom,omitzero"`
	// MovesTo is set on the item of a resource that goes to another stack.
	MovesTo record.Address `json:"movesTo,omitzero"`
	// LooksMoved is set on a removal and on a new resource that may be one and the same.
	LooksMoved []Suggestion `json:"looksMoved,omitempty"`
	// MayHaveMoved is set on a removal of which something else than likeness says so, such as an entry under moved:.
	MayHaveMoved bool `json:"mayHaveMoved,omitempty"`
	// MayBecome is set on the only removal of a type with data, if the only new resource of that type could have its object.
	MayBecome string `json:"mayBecome,omitempty"`
	// TakesBack is set if the resource gets back the object at Key, which a policy has retained.
	TakesBack bool `json:"takesBack,omitempty"`
	// LeavesData is set if the users of an object with data switch to another, and the data stays behind. Lost says more.
	LeavesData bool `json:"leavesData,omitempty"`
	// Retained is the object that a created resource had before, and that is still there. Only the planner reads it.
	Retained string `json:"-"`
	// HasFailed is set on an update if the service has given its object up.
	HasFailed bool `json:"-"`
	// RetainedDiffers is set if the template would replace that object, so that taking it over would keep nothing.
	RetainedDiffers bool `json:"-"`
	// NewestRevision is the object that the service compares a new revision with, if a search has shown it. Only the planner reads it.
	NewestRevision string `json:"-"`
	// BesideRetained is set if a take-over would spare the item its new object; see RetainedObject.
	BesideRetained bool `json:"besideRetained,omitempty"`
	// Succeeds lists the resources with data whose place this item gives to a new one. It waits until their removal is approved.
	Succeeds []record.Ref `json:"succeeds,omitempty"`
	// OtherStore is the ID of another store whose tags claim the object for this very stack.
	OtherStore string `json:"otherStore,omitempty"`

	// Outlook is set on the items of a forecast.
	Outlook *Outlook `json:"outlook,omitempty"`

	Finding   *recovery.Finding `json:"finding,omitempty"`
	InputHash string            `json:"facts,omitempty"` // a hash of what the decision rests on; an approval holds only while it stays the same
	Seen      map[string]string `json:"seen,omitempty"`  // those facts other than fields, in readable form; see Moved
	ReadAt    time.Time         `json:"readAt,omitzero"` // when the object was read, by the service's clock
	// PolicyDelete and PolicyReplace are the DeletionPolicy and UpdateReplacePolicy of the template or record.
	PolicyDelete  string `json:"deletionPolicy,omitempty"`
	PolicyReplace string `json:"updateReplacePolicy,omitempty"`
}

// ExistingID names the existing object, which approvals of a loss refer to.
func (i *Item) ExistingID() string { return cmp.Or(i.Old, i.Physical, i.ID) }

// DropsOnlyRecord reports whether the item removes a record whose object is gone, or was never made.
func (i *Item) DropsOnlyRecord() bool { return i.Action == action.Delete && len(i.Calls) == 0 }

// DeletesObject reports whether the item deletes an object that exists.
func (i *Item) DeletesObject() bool { return i.Action == action.Delete && len(i.Calls) > 0 }

// IsRetainedUntilParentGoes reports whether a policy retains the item's object, but AWS deletes the object with its parent.
func (i *Item) IsRetainedUntilParentGoes() bool {
	retains := func(policy string) bool {
		return policy == record.PolicyRetain || policy == record.PolicyRetainOnCreate
	}
	isRetained := retains(i.PolicyDelete) || retains(i.PolicyReplace)
	return isRetained && i.Why.Has(words.GoesWithParent)
}

// ExpectedCalls returns the calls that a run sends if nothing changes before it.
func (i *Item) ExpectedCalls() []string {
	if i.CallsIfShared != nil {
		return i.CallsIfShared
	}
	return i.Calls
}

// SpareCall notes that sharing makes one of the item's calls needless.
func (i *Item) SpareCall(name string) {
	calls := i.ExpectedCalls()
	if slices.Contains(calls, name) {
		i.CallsIfShared = slices.DeleteFunc(slices.Clone(calls), func(call string) bool { return call == name })
	}
}

// InDoubt reports whether the item removes what may only have moved. Only an approval by name covers that (S25).
func (i *Item) InDoubt() bool { return i.Removal && (i.MayHaveMoved || i.hasDoubtfulMove()) }

// MayBeReplaced reports whether an update could use an approval to replace.
func (i *Item) MayBeReplaced() bool { return len(i.MaybeReplace) > 0 || i.Incomplete != "" }

// Explain replaces the item's explanation.
func (i *Item) Explain(why ...words.Message) {
	i.Why = why
	i.Detail = i.Why.String()
}

// Also adds to the item's explanation.
func (i *Item) Also(why ...words.Message) { i.Explain(slices.Concat(i.Why, why)...) }

// Act sets the action, the approval that it needs, and the explanation.
func (i *Item) Act(a action.Kind, needs Grant, why ...words.Message) {
	i.Action = a
	i.Needs = []Grant{needs}
	i.Explain(why...)
}

// Block refuses the item. It then needs no approval and sends no call.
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
	i.Explain(why...)
}

// Need adds an approval that the item needs.
func (i *Item) Need(g Grant) {
	if !slices.Contains(i.Needs, g) {
		i.Needs = append(i.Needs, g)
	}
}

// Lose records what the item destroys.
func (i *Item) Lose(lost ...words.Message) {
	i.Lost = lost
	i.Loss = LossText(lost)
}

// GivesUp names in a few words what the item goes without, or is "".
func (i *Item) GivesUp() string {
	return strings.Join(slices.Compact(lists.Map(i.Unguarded, words.Message.Row)), ", ")
}

// CanRun reports whether the item does anything once it is approved.
func (i *Item) CanRun() bool { return i.Action != action.Blocked && i.Action != action.Noop }

// BlockClaimedBy blocks an item whose object belongs to another record.
func (i *Item) BlockClaimedBy(schema *resource.Schema, by *record.Record, stack record.StackID) {
	i.Block(verdict.ClaimedTwice, InStack(schema, cmp.Or(i.Physical, by.Physical), by.ID, by.Stack.Name))
	if by.Stack != stack {
		i.Also(words.MeantThatStack.With(command.Shell("--stack", by.Stack.Name)))
	}
}

// InStack says that an object belongs to another resource, and what to do about that.
func InStack(schema *resource.Schema, physical, id, stack string) words.Message {
	if schema.HasName() {
		return words.InStack.With(physical, id, stack)
	}
	return words.InStackNameless.With(physical, id, stack)
}

// AskForAnother says what to do about a stranger's object that is in the way and cannot be taken over.
func AskForAnother(schema *resource.Schema) words.Message {
	if schema.HasName() {
		return words.ChooseAnotherName.With()
	}
	return words.RemoveOrChange.With()
}

// Collide resolves two items with one key. If just one of them has the key already, it keeps it. Otherwise both are blocked.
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

// TakesKey reports whether the item would take a key that it does not have.
func (i *Item) TakesKey() bool {
	if i.Action == action.Replace {
		return i.Order == CreateFirst
	}
	return i.Action == action.Create || i.Action == action.Adopt
}

// WhyMayReplace says why the item may turn out to be a replacement. It is zero otherwise.
func (i *Item) WhyMayReplace() words.Message {
	if len(i.MaybeReplace) == 0 || i.Action == action.Replace {
		return words.Message{}
	}
	if resource.IsCustom(i.Type) {
		return words.CustomMaybeNew.With()
	}
	if slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.Verdict == diff.Unknown && slices.Contains(i.MaybeReplace, f.Path) }) {
		return words.MaybeUnknown.With(JoinPaths(i.MaybeReplace))
	}
	return words.MaybeRefused.With(JoinPaths(i.MaybeReplace))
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

// FoundGone reports whether the item creates a resource again because the object of its record r is gone.
// After our own delete, the item first waits until reads can be trusted.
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

// OpensAccess reports whether the item is known to open access or to switch a protection off. False proves nothing.
func (i *Item) OpensAccess() bool { return slices.ContainsFunc(i.Access, exposure.Change.Opens) }

// Member is an object that resources and lists can share. Params are those that a resource of its own would have.
type Member struct {
	Type   string
	Params value.Map
}

// RetainedObject returns the earlier object that a take-over would use again, or "". A saved plan has it only for a create.
func (i *Item) RetainedObject() string {
	switch {
	case !i.BesideRetained:
		return ""
	case i.Action == action.Replace:
		return i.Retained
	}
	return cmp.Or(i.Old, i.Retained)
}

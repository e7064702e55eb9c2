package plan

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// Actions returns the actions of a plan in display order.
func Actions() []action.Kind {
	return []action.Kind{action.Blocked, action.Reclaim, action.Adopt, action.Wait, action.Replace,
		action.Delete, action.Update, action.Create, action.Retain, action.Noop}
}

// Order of a replacement.
type Order string

const (
	CreateFirst Order = "create-first"
	DeleteFirst Order = "delete-first" // the name must stay; there is a gap
)

// Item is one resource generation of the plan.
type Item struct {
	ID       string       `json:"id"`
	Type     string       `json:"type"`
	Gen      int          `json:"gen"` // for a replacement, the new generation
	Action   action.Kind  `json:"action"`
	Reason   verdict.Kind `json:"reason,omitempty"` // when blocked
	Detail   string       `json:"detail"`           // why, in one line, and what to do next
	Why      words.Facts  `json:"why,omitempty"`    // Detail as codes; plans of older versions have none
	Physical string       `json:"physical,omitempty"`
	// Removal is set if the template no longer names it, or a later generation replaced it.
	Removal bool `json:"removal,omitempty"`

	Name    string        `json:"name,omitempty"` // generated and proposed
	Key     resource.Key  `json:"key,omitempty"`
	Rev     uint64        `json:"rev,omitempty"` // of the record it was made from
	Status  record.Status `json:"status,omitempty"`
	Fields  []diff.Field  `json:"fields,omitempty"`
	Desired value.Map     `json:"desired,omitempty"` // of a create: sealed; unknown parts explicit
	Calls   []string      `json:"calls,omitempty"`   // changing calls in order, if known

	Order        Order        `json:"order,omitempty"`        // of a replacement
	Cause        []value.Path `json:"cause,omitempty"`        // fields that force it
	MaybeReplace []value.Path `json:"maybeReplace,omitempty"` // fields that may turn out to force a replacement
	MayNeed      []Grant      `json:"mayNeed,omitempty"`      // what that replacement would need
	Incomplete   string       `json:"incomplete,omitempty"`   // the service's reason, if the object is half made
	Old          string       `json:"old,omitempty"`          // physical ID of the replaced object
	OldType      string       `json:"oldType,omitempty"`      // its type, if the template has another
	OldFate      string       `json:"oldFate,omitempty"`      // what becomes of the old object
	Loss         string       `json:"loss,omitempty"`         // what is destroyed with it
	Lost         words.Facts  `json:"lost,omitempty"`         // Loss as codes

	DependsOn []string `json:"dependsOn,omitempty"` // IDs in the plan
	Needs     []Grant  `json:"needs,omitempty"`

	Finding *recovery.Finding `json:"finding,omitempty"`
	Facts   string            `json:"facts,omitempty"` // hash of the facts used
	Seen    map[string]string `json:"seen,omitempty"`  // the facts other than fields, readable; see Moved
	ReadAt  time.Time         `json:"readAt,omitzero"` // service's clock
	// PolicyDelete and PolicyReplace are the DeletionPolicy and UpdateReplacePolicy of the template or record.
	PolicyDelete  string `json:"deletionPolicy,omitempty"`
	PolicyReplace string `json:"updateReplacePolicy,omitempty"`
}

// There names the existing object, which approvals of a loss refer to.
func (i *Item) There() string { return cmp.Or(i.Old, i.Physical, i.ID) }

// MayBeReplaced reports whether an update could use an approval to replace.
func (i *Item) MayBeReplaced() bool { return len(i.MaybeReplace) > 0 || i.Incomplete != "" }

// Adoptable reports whether taking the object over would unblock the item, and says why it is blocked.
func (i *Item) Adoptable() (why string, ok bool) {
	return i.Why.Without(words.TakeOverWith).String(), i.Reason == verdict.Foreign && i.Why.Has(words.TakeOverWith)
}

// explain replaces the item's explanation.
func (i *Item) explain(why ...words.Fact) { i.Why, i.Detail = why, words.Facts(why).String() }

// also adds to the item's explanation.
func (i *Item) also(why ...words.Fact) { i.explain(slices.Concat(i.Why, why)...) }

// act sets the action, the approval that it needs, and the explanation.
func (i *Item) act(a action.Kind, needs Grant, why ...words.Fact) {
	i.Action, i.Needs = a, []Grant{needs}
	i.explain(why...)
}

func (i *Item) block(r verdict.Kind, why ...words.Fact) {
	if i.Action == action.Create {
		i.Fields = nil // there is nothing to compare them with
	}
	i.Action, i.Reason, i.Needs, i.Calls = action.Blocked, r, nil, nil
	i.explain(why...)
}

// lose records what the item destroys.
func (i *Item) lose(lost ...words.Fact) { i.Lost, i.Loss = lost, lossText(lost) }

// CanRun reports whether the item does anything once it is approved.
func (i *Item) CanRun() bool { return i.Action != action.Blocked && i.Action != action.Noop }

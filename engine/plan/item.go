// Package plan says what would be done and why: items made from a template, records, observations and findings.
//
// Its one rule: a plan describes. It is immutable, collects no approvals, and may be more careful than the deploy,
// never less.
package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/command"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Action of an item (DESIGN §6).
type Action string

const (
	Create  Action = "create"
	Update  Action = "update"
	Replace Action = "replace"
	Delete  Action = "delete"
	Noop    Action = "noop"
	Reclaim Action = "reclaim" // an uncertain create of ours, or an object ours by tags, is kept as the record's
	Adopt   Action = "adopt"   // a foreign object that the operator opted in to take over
	Wait    Action = "wait"    // an uncertain create that is not visible yet
	Retain  Action = "retain"  // the record goes, the object stays
	Blocked Action = "blocked"
)

// Actions returns all of them, in the order screens group them: blocked first, noop last.
func Actions() []Action {
	return []Action{Blocked, Reclaim, Adopt, Wait, Replace, Delete, Update, Create, Retain, Noop}
}

// Reason of a blocked item.
type Reason string

const (
	InvalidRead       Reason = "invalid read"
	Foreign           Reason = "foreign"
	Denied            Reason = "access denied"
	Uncertain         Reason = "uncertain"
	DependencyBlocked Reason = "dependency blocked"
	DependencyAbsent  Reason = "dependency absent" // S38
	ClaimedTwice      Reason = "claimed twice"
	NotUndone         Reason = "not rolled back" // S23, S24
	StillUsed         Reason = "still used"      // S24
	Unsupported       Reason = "unsupported"
	ReadFailed        Reason = "read failed"
)

// Order of a replacement.
type Order string

const (
	CreateFirst Order = "create-first"
	DeleteFirst Order = "delete-first" // the name must stay; there is a gap
)

// Grant is one kind of approval. An item runs only when every grant it needs was given.
type Grant string

const (
	GrantChange      Grant = "change"       // creates, updates, S19's set: what --yes gives
	GrantReplace     Grant = "replace"      // --allow-replace ID
	GrantDeleteFirst Grant = "delete-first" // --allow-replace ID=delete-first
	GrantDelete      Grant = "delete"       // --allow-delete ID
	GrantDataLoss    Grant = "data-loss"    // --allow-data-loss ID; never implied by anything
	GrantAdopt       Grant = "adopt"        // --adopt ID
	GrantReclaim     Grant = "reclaim"      // approving a reclaim that is not in S19's set
	GrantPresumed    Grant = "presumed"     // --allow-presumed ID: deleting or replacing what is only presumed ours, or changing back what somebody else changed on it (S19)
)

// Item is one resource generation of the plan.
type Item struct {
	ID       string      `json:"id"`
	Type     string      `json:"type"`
	Gen      int         `json:"gen"` // the generation acted on; of a replacement, the new one
	Action   Action      `json:"action"`
	Reason   Reason      `json:"reason,omitempty"` // when blocked
	Detail   string      `json:"detail"`           // why, in one line, and what to do next
	Why      words.Facts `json:"why,omitempty"`    // Detail as codes; plans of older versions have none
	Physical string      `json:"physical,omitempty"`
	// Removal: no template names it any more, or a later generation took its place.
	Removal bool `json:"removal,omitempty"`

	Name    string        `json:"name,omitempty"` // generated and proposed
	Key     resource.Key  `json:"key,omitempty"`
	Rev     uint64        `json:"rev,omitempty"` // of the record it was made from
	Status  record.Status `json:"status,omitempty"`
	Fields  []diff.Field  `json:"fields,omitempty"`
	Desired value.Map     `json:"desired,omitempty"` // of a create: sealed; unknown parts explicit
	Calls   []string      `json:"calls,omitempty"`   // changing calls, in order, where they can be told

	Order        Order        `json:"order,omitempty"`        // of a replacement
	Cause        []value.Path `json:"cause,omitempty"`        // fields that force it
	MaybeReplace []value.Path `json:"maybeReplace,omitempty"` // fields for which a replacement is possible: not known yet, or for the service to say
	Incomplete   string       `json:"incomplete,omitempty"`   // why the service gave up on the object when it was made; "" for one that is whole
	Old          string       `json:"old,omitempty"`          // physical ID of what a replacement replaces
	OldFate      string       `json:"oldFate,omitempty"`      // what becomes of the old object
	Loss         string       `json:"loss,omitempty"`         // what is destroyed with it
	Lost         words.Facts  `json:"lost,omitempty"`         // Loss as codes

	DependsOn []string `json:"dependsOn,omitempty"` // IDs in the plan
	Needs     []Grant  `json:"needs,omitempty"`

	Finding *recovery.Finding `json:"finding,omitempty"`
	Facts   string            `json:"facts,omitempty"` // hash of the facts used
	Seen    map[string]string `json:"seen,omitempty"`  // what the facts were, in words, beside the fields; see Moved
	ReadAt  time.Time         `json:"readAt,omitzero"` // service's clock
	// PolicyDelete and PolicyReplace are DeletionPolicy and UpdateReplacePolicy as config or record says.
	PolicyDelete  string `json:"deletionPolicy,omitempty"`
	PolicyReplace string `json:"updateReplacePolicy,omitempty"`
}

// There names the object that is there now: the one that approvals of a loss are about.
func (i *Item) There() string { return cmp.Or(i.Old, i.Physical, i.ID) }

// MayBeReplaced reports whether approving a replacement too leads to anything, though the item is none.
func (i *Item) MayBeReplaced() bool { return len(i.MaybeReplace) > 0 || i.Incomplete != "" }

// Adoptable reports whether taking the object over would unblock the item, and says why it is blocked.
func (i *Item) Adoptable() (why string, ok bool) {
	return i.Why.Without(words.TakeOverWith).String(), i.Reason == Foreign && i.Why.Has(words.TakeOverWith)
}

// explain replaces the item's explanation.
func (i *Item) explain(why ...words.Fact) { i.Why, i.Detail = why, words.Facts(why).String() }

// also adds to the item's explanation.
func (i *Item) also(why ...words.Fact) { i.explain(slices.Concat(i.Why, why)...) }

// act sets the action, the approval that it needs, and the explanation.
func (i *Item) act(a Action, needs Grant, why ...words.Fact) {
	i.Action, i.Needs = a, []Grant{needs}
	i.explain(why...)
}

func (i *Item) block(r Reason, why ...words.Fact) {
	if i.Action == Create {
		i.Fields = nil // there is nothing to compare them with
	}
	i.Action, i.Reason, i.Needs, i.Calls = Blocked, r, nil, nil
	i.explain(why...)
}

// lose records what the item destroys.
func (i *Item) lose(lost ...words.Fact) { i.Lost, i.Loss = lost, lossText(lost) }

// CanRun reports whether approving the item leads to anything.
func (i *Item) CanRun() bool { return i.Action != Blocked && i.Action != Noop }

// Verb of a plan.
type Verb string

const (
	VerbDeploy  Verb = "deploy"
	VerbDestroy Verb = "destroy"
	// VerbRollback removes what one execution made (S24).
	VerbRollback Verb = "rollback"
)

// Plan is immutable. Fingerprint is its name.
type Plan struct {
	Schema      int            `json:"schema"` // of this format
	Fingerprint string         `json:"fingerprint"`
	Stack       record.StackID `json:"stack"`
	StoreID     string         `json:"storeId"`
	Verb        Verb           `json:"verb"`
	Of          string         `json:"of,omitempty"` // of a rollback: the execution
	// Only are the recorded generations that a removal is limited to; empty: the plan is about the whole stack.
	Only     []record.Ref `json:"only,omitempty"`
	MadeAt   time.Time    `json:"madeAt"`
	Template TemplateRef  `json:"template,omitzero"`
	Items    []Item       `json:"items"` // in dependency order: what others wait for comes first (destroy: last)
	Outputs  []Output     `json:"outputs,omitempty"`
	// Notes are things to know that belong to no item: a hold, unusable records, another store's evidence.
	Notes []string `json:"notes,omitempty"`
	// Basis is what the deploy will go by, though it may have moved since.
	Basis record.Basis `json:"basis,omitzero"`
	// Selected limits a deploy to these resources and their dependencies. Items still has all.
	Selected []string `json:"selected,omitempty"`
}

// FormatVersion is Plan.Schema of this program.
const FormatVersion = 2

// TemplateRef names the template a plan was made from.
type TemplateRef struct {
	Path       string    `json:"path"` // absolute
	SHA256     string    `json:"sha256"`
	Parameters value.Map `json:"parameters,omitempty"` // sealed
	// Given are the parameters as the command line gave them, Listed those of reclaim.yaml that it did not override:
	// NAME=VALUE, file://PATH with an absolute path, or NAME=… for a secret.
	Given  []string `json:"given,omitempty"`
	Listed []string `json:"listed,omitempty"`
	// Kept names the parameters that have the last deploy's value, Reset those that were told not to.
	Kept  []string `json:"kept,omitempty"`
	Reset []string `json:"reset,omitempty"`
	// Displaces is the other file that the stack was last deployed from, where only their file names make them one stack.
	Displaces string `json:"displaces,omitempty"`
	// Sources is the digest of nested templates, local code and stack tags.
	Sources string `json:"sources,omitempty"`
	// Expansions are the encrypted results of macros.
	Expansions map[string][]byte `json:"expansions,omitempty"`
}

// Output is one stack output.
type Output = record.Output

// Limits are the IDs that a run of the plan is limited to, nil where the plan is about the whole stack.
func (p *Plan) Limits() []string {
	var out []string
	for _, r := range p.Only {
		if !slices.Contains(out, r.ID) {
			out = append(out, r.ID)
		}
	}
	return out
}

// Item returns the item of an ID and generation (0: the current one, i.e. the highest).
func (p *Plan) Item(id string, gen int) *Item {
	var found *Item
	for i := range p.Items {
		it := &p.Items[i]
		if it.ID == id && (it.Gen == gen || gen == 0 && (found == nil || it.Gen > found.Gen)) {
			found = it
		}
	}
	return found
}

// Finder returns what Item does, for who asks about many.
func (p *Plan) Finder() func(id string, gen int) *Item {
	type key struct {
		id  string
		gen int
	}
	at := make(map[key]*Item, 2*len(p.Items))
	for i := range p.Items {
		it := &p.Items[i]
		at[key{it.ID, it.Gen}] = it
		if top := at[key{it.ID, 0}]; top == nil || it.Gen > top.Gen {
			at[key{it.ID, 0}] = it
		}
	}
	return func(id string, gen int) *Item { return at[key{id, gen}] }
}

// Counts returns how many items have each action.
func (p *Plan) Counts() map[Action]int {
	c := map[Action]int{}
	for i := range p.Items {
		c[p.Items[i].Action]++
	}
	return c
}

// Secrets are those of the words of Given and Listed that a deploy of this plan needs again, since no plan holds a secret:
// the secrets, and files that may hold them. None where no parameter is one.
func (p *Plan) Secrets(words []string) []string {
	if !slices.ContainsFunc(slices.Collect(maps.Values(p.Template.Parameters)), value.Value.HasSensitive) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool {
		return !command.IsSecret(w) && !strings.HasPrefix(w, "file://")
	})
}

package record

import (
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Tombstone replaces a dropped record, so that a search for orphans can still find the record's object (S18).
type Tombstone struct {
	Stack    StackID           `json:"stack"`
	ID       string            `json:"id"`
	Type     string            `json:"type"`
	Gen      int               `json:"gen"`
	Nonces   []string          `json:"nonces"`
	Key      resource.Key      `json:"key,omitempty"`
	Place    resource.Key      `json:"place,omitempty"` // where to search if the service assigns the key: a queue's name, a child's parent
	Identity resource.Identity `json:"identity,omitzero"`
	Nonce    string            `json:"nonce,omitempty"`  // the nonce on the object with that identity
	Output   value.Map         `json:"output,omitempty"` // for WhyOtherCheckout, the file's hash; sealed
	Why      DropReason        `json:"why"`
	Note     string            `json:"note,omitempty"`
	Who      string            `json:"who"`
	At       time.Time         `json:"at"`
	Seq      uint64            `json:"seq"`

	// Construct is the record's path in a CDK app, so that the tombstone has the same name.
	Construct string `json:"construct,omitempty"`

	// Params and DependsOn come from a retained object's last deploy, so that reclaiming the object needs no update.
	// After a trial, Params gives the next import the values that cannot be read. For WhyOldDefaultID, Params has the
	// properties of the Delete that was not sent.
	Params    value.Map `json:"params,omitempty"` // sealed
	DependsOn []Ref     `json:"dependsOn,omitempty"`

	// The record's policies, which apply again once the object is reclaimed.
	DeletionPolicy      string `json:"deletionPolicy,omitempty"`
	UpdateReplacePolicy string `json:"updateReplacePolicy,omitempty"`

	// CreatedBy, MovedFrom and DroppedFrom are copied from the record. The last entry of DroppedFrom is this drop.
	// Tombstones from older Reclaim versions lack these fields.
	CreatedBy   string      `json:"createdBy,omitempty"`
	MovedFrom   []Departure `json:"movedFrom,omitempty"`
	DroppedFrom []Departure `json:"droppedFrom,omitempty"`

	// Contents is copied from the record of an API deployment.
	Contents *Contents `json:"contents,omitempty"`

	// Disowned is set if CloudFormation's stack gave the object up during a trial.
	Disowned bool `json:"disowned,omitempty"`

	// Judged is set if a person let an uncertain create go while an object without proof had its name.
	Judged Judgement `json:"judged,omitzero"`

	// LetGo is the physical ID of the object that a person has since let go, such as a copy that a recovery did not choose.
	// Why stays as it is, because it says whose the object may be.
	LetGo string `json:"letGo,omitempty"`

	// Transit is set while the resource moves between stacks.
	Transit *Transit `json:"transit,omitempty"`
}

// A Judgement says whose an object was, according to a recovery. A tombstone lacks the evidence to judge it again.
type Judgement struct {
	Physical string            `json:"physical"`
	Identity resource.Identity `json:"identity,omitzero"`
	Whose    string            `json:"whose"` // as the recovery showed it: "maybe yours"
}

// IsOf reports whether the judgement is about an object.
func (j Judgement) IsOf(physical string, identity resource.Identity) bool {
	return j.Whose != "" && j.Physical == physical && !j.Identity.Differs(identity)
}

// Clone returns a copy whose lists and transit can be changed without touching t. Values are immutable, so it shares them.
func (t *Tombstone) Clone() Tombstone {
	c := *t
	c.Nonces = slices.Clone(t.Nonces)
	c.DependsOn = slices.Clone(t.DependsOn)
	c.MovedFrom = slices.Clone(t.MovedFrom)
	c.DroppedFrom = slices.Clone(t.DroppedFrom)
	if t.Transit != nil {
		c.Transit = &Transit{Move: t.Transit.Move, Record: t.Transit.Record.Clone()}
	}
	return c
}

// DropReason says why a record became a tombstone. The values are stored, so they must never change.
type DropReason string

const (
	WhyDeleted          DropReason = "deleted"                  // the object was deleted, but a duplicate may exist or the delete may have failed
	WhyDeletedAsDecided DropReason = "deleted as decided"       // a person chose the delete in a recovery
	WhyLeftToExpire     DropReason = "left to expire"           // the object has no delete, and the service removes it later
	WhyNoLongerOurs     DropReason = "not ours any more"        // the object has another owner
	WhyRetained         DropReason = "retained"                 // a policy kept the object
	WhyLetGo            DropReason = "abandoned"                // a person gave the object up (S18)
	WhyNotChosen        DropReason = "not chosen"               // a recovery chose another candidate (S18)
	WhyOtherCheckout    DropReason = "left in another checkout" // a local file, after a deploy from another checkout (S58)
	WhyUnconfirmed      DropReason = "deleted, to be confirmed" // the service acknowledged the delete, and no read has confirmed it (S21)
	WhyStoreLost        DropReason = "lost with its store"      // a rebuild cannot tell whether this resource exists (S59)
	WhyAfterRestore     DropReason = "newer than its store"     // a run after the time of a store restore recorded it (S59)
	WhyNotFound         DropReason = "not found when given up"  // an uncertain create, which may still run late (S21)
	WhyMoving           DropReason = "moving between stacks"    // see Tombstone.Transit
	WhyHandedOver       DropReason = "handed to CloudFormation" // by an export (S82), or by the end of a trial that has updated or renamed it
	WhyLeftByExport     DropReason = "left by an export"        // neither CloudFormation's stack nor a record has the object (S82)
	WhyOldDefaultID     DropReason = "old default ID"           // a handler replaced an ID that was a log stream's name, and got no Delete (S48)
	WhyCleanUpFailed    DropReason = "clean-up failed"          // a handler failed a Create, and then the Delete for that Create (S48)
	WhyLate             DropReason = "an unanswered request"    // never stored: it stands for a request in the record with its Seq (S15)
)

// NoteUnanswered is the Note of a tombstone that remains only because a request may still run late. It is a
// stored code, like a DropReason, and must never change.
const NoteUnanswered = "an earlier create request was never answered"

// Address returns the tombstone's stack name and logical ID.
func (t Tombstone) Address() Address { return Address{Stack: t.Stack.Name, ID: t.ID} }

// LastAddress returns where the object's record was when it was dropped. The tombstone may have followed a rename since.
func (t Tombstone) LastAddress() Address {
	if len(t.DroppedFrom) == 0 {
		return t.Address()
	}
	return t.DroppedFrom[len(t.DroppedFrom)-1].From
}

// DroppedBy returns the run that dropped the record, or "" if the tombstone does not say.
func (t Tombstone) DroppedBy() string {
	if len(t.DroppedFrom) == 0 {
		return ""
	}
	return t.DroppedFrom[len(t.DroppedFrom)-1].RunID
}

// Inherit copies the history of the record that a run drops to its tombstone.
func (t *Tombstone) Inherit(r *Record, run string) {
	t.CreatedBy = r.CreatedBy
	t.Contents = r.Contents
	t.MovedFrom = r.MovedFrom
	t.DroppedFrom = append(slices.Clone(r.DroppedFrom), Departure{From: r.Address(), Gen: r.Gen, RunID: run})
}

// Inherit copies a tombstone's history to the record that is restored from it.
func (r *Record) Inherit(t *Tombstone) {
	r.CreatedBy = t.CreatedBy
	r.Contents = t.Contents
	r.MovedFrom = t.MovedFrom
	r.DroppedFrom = t.DroppedFrom
}

// Unconfirmed reports whether the tombstone only waits for a read that confirms the delete. It is not an orphan.
func (t Tombstone) Unconfirmed() bool { return t.Why == WhyUnconfirmed }

// Lost reports whether the record was lost with an earlier store, so that a create could duplicate its object.
func (t Tombstone) Lost() bool { return t.Why == WhyStoreLost || t.Why == WhyAfterRestore }

// LostAs reports whether the tombstone is Lost and belongs to this resource. All custom types count as one type, because
// a handler may ignore the type's name.
func (t Tombstone) LostAs(id, typ string) bool {
	bothCustom := resource.IsCustom(t.Type) && resource.IsCustom(typ)
	sameType := t.Type == typ || bothCustom
	return t.Lost() && t.ID == id && sameType
}

// LetsGo reports whether the tombstone says that a person let the object with this type and key go.
func (t Tombstone) LetsGo(typ string, key resource.Key) bool {
	return t.Why == WhyLetGo && t.Type == typ && t.Key.Equal(key)
}

// Deleted reports whether the record was dropped because its object was deleted.
func (t Tombstone) Deleted() bool {
	return t.Why == WhyDeleted || t.Why == WhyDeletedAsDecided || t.Why == WhyUnconfirmed
}

// PlaceOf returns the Tombstone.Place for one of the record's intents, or for its deployed params if in is nil.
func (r *Record) PlaceOf(in *Intent, s *resource.Schema) resource.Key {
	switch {
	case s.KeyByParams():
		return nil
	case in != nil && in.Params != nil:
		return s.Place(in.Params)
	}
	return s.Place(r.Params)
}

// SplitTombstones separates orphans from unconfirmed deletes. The tombstones of a move and of an export are neither.
func SplitTombstones(all []Tombstone) (orphans, unconfirmed []Tombstone) {
	for _, t := range all {
		switch {
		case t.Unconfirmed():
			unconfirmed = append(unconfirmed, t)
		case t.Transit == nil && t.Why != WhyHandedOver:
			orphans = append(orphans, t)
		}
	}
	return orphans, unconfirmed
}

package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// An Approval allows one kind of change. An item runs only when it has every approval that it needs. Approval is a separate type from
// action.Kind, so that a planned action cannot be mistaken for an approved one.
type Approval string

const (
	ApprovalChange      Approval = "change"       // --yes: creates, updates, and the recoveries that can neither duplicate nor delete (S19)
	ApprovalReplace     Approval = "replace"      // --allow-replace ID
	ApprovalDeleteFirst Approval = "delete-first" // --allow-replace ID=delete-first
	ApprovalDelete      Approval = "delete"       // --allow-delete ID
	ApprovalDataLoss    Approval = "data-loss"    // --allow-data-loss ID; never implied by anything
	ApprovalAdopt       Approval = "adopt"        // --take-over ID
	ApprovalReclaim     Approval = "reclaim"      // --decide ID=reclaim: keep an object despite weak evidence of ownership
	ApprovalPresumed    Approval = "presumed"     // --allow-probably-yours ID: delete, replace or overwrite an unproven object (S19)
	ApprovalOverwrite   Approval = "overwrite"    // --allow-overwrite ID: a rollback writes over a value that somebody has set since (S24)
	ApprovalUnguarded   Approval = "unguarded"    // --allow-unguarded ID: skip a safeguard that Reclaim does not support (S78)
	ApprovalRedeploy    Approval = "rolled-back"  // --allow-overwrite rolled-back: a deploy changes what a rollback has undone; see Hold
	ApprovalLetGo       Approval = "let-go"       // --decide ID=let-go: retain a removed resource instead of deleting it (S93)
)

// approvalFlags maps each approval to the command-line flag that gives it.
var approvalFlags = map[Approval]string{
	ApprovalChange:      "--yes",
	ApprovalReplace:     "--allow-replace",
	ApprovalDeleteFirst: "--allow-replace",
	ApprovalDelete:      "--allow-delete",
	ApprovalDataLoss:    "--allow-data-loss",
	ApprovalPresumed:    "--allow-probably-yours",
	ApprovalOverwrite:   "--allow-overwrite",
	ApprovalRedeploy:    "--allow-overwrite",
	ApprovalUnguarded:   "--allow-unguarded",
	ApprovalAdopt:       "--take-over",
	ApprovalReclaim:     "--decide",
	ApprovalLetGo:       "--decide",
}

// Flag is the command-line flag that gives the approval.
func (approval Approval) Flag() string { return approvalFlags[approval] }

// FlagsFor returns the flag and value that give an approval to the item. It returns nil for ApprovalChange, which --yes covers.
func (i *Item) FlagsFor(approval Approval) []string {
	arg := i.ID
	switch approval {
	case ApprovalChange:
		return nil
	case ApprovalDeleteFirst:
		arg += "=" + string(DeleteFirst)
	case ApprovalAdopt:
		if i.Physical != "" {
			arg += "=" + i.Physical
		}
	case ApprovalReclaim:
		arg += "=reclaim"
		if i.Physical != "" {
			arg += ":" + i.Physical
		}
	case ApprovalLetGo:
		arg += "=" + string(ApprovalLetGo)
	}
	return []string{approval.Flag(), arg}
}

// FlagsBeyond returns the flags and values that the item needs besides --yes and the given approvals.
func (i *Item) FlagsBeyond(given []Approval) []string {
	return slices.Concat(lists.Map(i.missing(given), i.FlagsFor)...)
}

// missing returns the approvals for which the item needs a flag besides --yes and the given approvals. It omits the approval of
// a hold, which is only ever shown beside its condition; see Bundle.HoldAdvice.
func (i *Item) missing(given []Approval) []Approval {
	needsFlag := func(approval Approval) bool {
		return slices.Contains(i.Needs, approval) && !slices.Contains(given, approval) && !i.YesGives(approval)
	}
	return lists.Filter(i.Needs, func(approval Approval) bool {
		comesWithDeleteFirst := approval == ApprovalReplace && needsFlag(ApprovalDeleteFirst)
		return needsFlag(approval) && !comesWithDeleteFirst && approval != ApprovalRedeploy
	})
}

// ApprovalLine returns the flag and value that give an approval to one object, quoted for a shell.
func ApprovalLine(approval Approval, id, physical string) string {
	return command.Shell((&Item{ID: id, Physical: physical}).FlagsFor(approval)...)
}

// ReplacementFlags returns the command-line flags for ReplacementApprovals. It returns nil if no field may force a
// replacement, or if the item already needs ApprovalReplace.
func (i *Item) ReplacementFlags() []string {
	if len(i.MaybeReplace) == 0 {
		return nil
	}
	return (&Item{ID: i.ID, Needs: i.ReplacementApprovals()}).FlagsBeyond(nil)
}

// ReplacementApprovals returns the approvals that the item would need if its update turned into a replacement. It returns
// nil if that cannot happen, or if the item already needs ApprovalReplace.
func (i *Item) ReplacementApprovals() []Approval {
	switch {
	case !i.MayBeReplaced() || !i.CanRun() || slices.Contains(i.Needs, ApprovalReplace):
		return nil
	case len(i.MayNeed) == 0:
		return []Approval{ApprovalReplace}
	}
	return i.MayNeed
}

// MayUse reports whether the item needs the approval, or could need it during the run. For example, an update becomes a
// replacement if AWS refuses to make it in place, and a wait may end in a delete.
func (i *Item) MayUse(approval Approval) bool {
	switch {
	case slices.Contains(i.Needs, approval):
		return true
	case approval == ApprovalUnguarded:
		return i.Asks(approval) || i.Marks.IgnoresUses || i.Marks.AllowsDuplicate || (i.Action == action.Wait && !i.Removal)
	case approval == ApprovalReclaim:
		return i.MayAcceptFailure()
	case i.Action == action.Update || i.MayBeReplaced():
		return slices.Contains([]Approval{ApprovalReplace, ApprovalDeleteFirst, ApprovalDataLoss, ApprovalPresumed}, approval)
	case i.Action == action.Wait && i.Removal:
		return slices.Contains([]Approval{ApprovalDelete, ApprovalDataLoss, ApprovalPresumed}, approval)
	}
	return false
}

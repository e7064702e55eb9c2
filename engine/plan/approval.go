package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// Grant is one kind of approval. An item runs only when it has every grant that it needs. Grant is a separate type from
// action.Kind, so that a planned action cannot be mistaken for an approved one.
type Grant string

const (
	GrantChange      Grant = "change"       // --yes: creates, updates, and the recoveries that can neither duplicate nor delete (S19)
	GrantReplace     Grant = "replace"      // --allow-replace ID
	GrantDeleteFirst Grant = "delete-first" // --allow-replace ID=delete-first
	GrantDelete      Grant = "delete"       // --allow-delete ID
	GrantDataLoss    Grant = "data-loss"    // --allow-data-loss ID; never implied by anything
	GrantAdopt       Grant = "adopt"        // --take-over ID
	GrantReclaim     Grant = "reclaim"      // --decide ID=reclaim: keep an object despite weak evidence of ownership
	GrantPresumed    Grant = "presumed"     // --allow-probably-yours ID: delete, replace or overwrite an unproven object (S19)
	GrantOverwrite   Grant = "overwrite"    // --allow-overwrite ID: a rollback writes over a value that somebody has set since (S24)
	GrantUnguarded   Grant = "unguarded"    // --allow-unguarded ID: skip a safeguard that Reclaim does not support (S78)
	GrantRedeploy    Grant = "rolled-back"  // --allow-overwrite rolled-back: a deploy changes what a rollback has undone; see Hold
	GrantLetGo       Grant = "let-go"       // --decide ID=let-go: retain a removed resource instead of deleting it (S93)
)

// grantFlags maps each approval to the command-line flag that grants it.
var grantFlags = map[Grant]string{
	GrantChange:      "--yes",
	GrantReplace:     "--allow-replace",
	GrantDeleteFirst: "--allow-replace",
	GrantDelete:      "--allow-delete",
	GrantDataLoss:    "--allow-data-loss",
	GrantPresumed:    "--allow-probably-yours",
	GrantOverwrite:   "--allow-overwrite",
	GrantRedeploy:    "--allow-overwrite",
	GrantUnguarded:   "--allow-unguarded",
	GrantAdopt:       "--take-over",
	GrantReclaim:     "--decide",
	GrantLetGo:       "--decide",
}

// Flag is the command-line flag that gives the approval.
func (g Grant) Flag() string { return grantFlags[g] }

// Approval returns the flag and value that grant g to the item. It returns nil for GrantChange, which --yes covers.
func (i *Item) Approval(g Grant) []string {
	arg := i.ID
	switch g {
	case GrantChange:
		return nil
	case GrantDeleteFirst:
		arg += "=" + string(DeleteFirst)
	case GrantAdopt:
		if i.Physical != "" {
			arg += "=" + i.Physical
		}
	case GrantReclaim:
		arg += "=reclaim"
		if i.Physical != "" {
			arg += ":" + i.Physical
		}
	case GrantLetGo:
		arg += "=" + string(GrantLetGo)
	}
	return []string{g.Flag(), arg}
}

// Approvals returns the flags and values that the item needs besides --yes and the given approvals.
func (i *Item) Approvals(given []Grant) []string {
	return slices.Concat(lists.Map(i.missing(given), i.Approval)...)
}

// missing returns the grants for which the item needs a flag besides --yes and the given approvals. It omits the approval of
// a hold, which is only ever shown beside its condition; see Bundle.HoldAdvice.
func (i *Item) missing(given []Grant) []Grant {
	needsFlag := func(g Grant) bool { return slices.Contains(i.Needs, g) && !slices.Contains(given, g) && !i.YesGives(g) }
	return lists.Filter(i.Needs, func(g Grant) bool {
		comesWithDeleteFirst := g == GrantReplace && needsFlag(GrantDeleteFirst)
		return needsFlag(g) && !comesWithDeleteFirst && g != GrantRedeploy
	})
}

// ApprovalLine returns the flag and value that grant g to one object, quoted for a shell.
func ApprovalLine(g Grant, id, physical string) string {
	return command.Shell((&Item{ID: id, Physical: physical}).Approval(g)...)
}

// ReplacementFlags returns the command-line flags for ReplacementGrants. It returns nil if no field may force a
// replacement, or if the item already needs GrantReplace.
func (i *Item) ReplacementFlags() []string {
	if len(i.MaybeReplace) == 0 {
		return nil
	}
	return (&Item{ID: i.ID, Needs: i.ReplacementGrants()}).Approvals(nil)
}

// ReplacementGrants returns the approvals that the item would need if its update turned into a replacement. It returns
// nil if that cannot happen, or if the item already needs GrantReplace.
func (i *Item) ReplacementGrants() []Grant {
	switch {
	case !i.MayBeReplaced() || !i.CanRun() || slices.Contains(i.Needs, GrantReplace):
		return nil
	case len(i.MayNeed) == 0:
		return []Grant{GrantReplace}
	}
	return i.MayNeed
}

// MayUse reports whether the item needs the grant, or could need it during the run. For example, an update becomes a
// replacement if AWS refuses to make it in place, and a wait may end in a delete.
func (i *Item) MayUse(g Grant) bool {
	switch {
	case slices.Contains(i.Needs, g):
		return true
	case g == GrantUnguarded:
		return i.Asks(g) || i.Marks.IgnoresUses || i.Marks.AllowsDuplicate || (i.Action == action.Wait && !i.Removal)
	case g == GrantReclaim:
		return i.MayAcceptFailure()
	case i.Action == action.Update || i.MayBeReplaced():
		return slices.Contains([]Grant{GrantReplace, GrantDeleteFirst, GrantDataLoss, GrantPresumed}, g)
	case i.Action == action.Wait && i.Removal:
		return slices.Contains([]Grant{GrantDelete, GrantDataLoss, GrantPresumed}, g)
	}
	return false
}

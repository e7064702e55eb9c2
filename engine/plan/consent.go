package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
)

// This file has the one table that says what approves each kind of change (S25). For example, a release drops the topic
// Alerts. Its delete needs ApprovalDelete, for which kindOf finds the row kindDelete. So a pipeline passes a pattern or the
// topic's name, a terminal asks for the stack's name, the UI wants a tick, and watch leaves the topic alone.
//
// A new rule is a case in kindOf and a row of the table. Only these exceptions decide elsewhere, because each depends on
// something other than the item:
//
//   - Approvals.Allow lets a pattern remove what --allow-data-loss names, and lets no pattern of reclaim.yaml remove data.
//   - Approvals.FinishReplacements lets the approval of a replacement delete the old generation that an earlier run has left.
//   - Approvals.GiveThrowaway approves the deletes and the throwaway data of "destroy --throwaway".
//   - Approvals.GiveEarlierPublishing lets --yes approve a new deployment in a plan that version 0.6 has saved.
//   - CheckedOrphan.DeleteConsent gives the bulk tick only to what is known to be worthless, and to nothing that may serve others.
//   - approveRollback, in package deploy, lets an automatic rollback replace what the failed run has made.
//   - watchApprovals, in package runner, keeps watch from taking any resource but a revision out of the stack.

// A Channel is a way to approve a plan, and a column of the table.
type Channel int

const (
	ByFlags             Channel = iota // and by allow: in reclaim.yaml
	OnTerminal                         // the word that is typed at a command's question
	InUI                               // the terminal UI
	InWatch                            // nobody reviews these plans
	InDestroy                          // whether the stack's typed name approves the change; with Never, OnTerminal or InUI applies
	InAutomaticRollback                // for the removal of what the failed run has made; only --allow-data-loss gives OwnName
	OnOrphanScreen                     // for a delete. BulkTick also means A and a stack's tick
	channelCount
)

// A Consent is the least that a user must do to approve a change, and a cell of the table. In one channel, a greater
// value asks for more.
type Consent int

const (
	Implied   Consent = iota // --yes, a typed yes, or a row that starts ticked
	BulkTick                 // a tick, which B gives to several rows
	OwnTick                  // a tick on the change's own row
	Pattern                  // a pattern in a flag or in reclaim.yaml
	Construct                // the name of a removed construct that contains the resource, in a flag
	StackName                // the stack's name, typed. On a screen: an OwnTick, and then that name once in the review
	OwnName                  // the resource's name, in a flag or typed
	HoldWord                 // see Item.HoldWords; in a flag or typed, it covers one whole release
	Never                    // the channel cannot approve the change
)

// A kind is a kind of change, and a row of the table.
type kind int

const (
	kindOrdinary         kind = iota // a create or an update
	kindImplied                      // a superseded revision, or see Marks.ImpliedByYes
	kindOthersRevision               // a superseded revision with Marks.OfMissingDeploy
	kindStartsEmpty                  // a create beside retained data, which the user probably wants back
	kindOverwritesDeploy             // see Item.Overwrites
	kindDelete
	kindReplace
	kindDeletesFirst
	kindChangesCustody // reclaims a resource, or lets it go
	kindReliedOn       // see Item.isReliedOn
	kindSkipsSignals
	kindRedeploys // see Hold
	kindLosesLogs
	kindLosesData
	kindLosesRetainedData // such as the key of a retained table, which the user means to keep working
	kindUnproven          // takes over, is only probably ours, passes a lifted guard, or overwrites a change by hand
	kindCount
)

var consents = [kindCount][channelCount]Consent{
	// ByFlags, OnTerminal, InUI, InWatch, InDestroy, InAutomaticRollback, OnOrphanScreen
	kindOrdinary:          {Implied, Implied, Implied, Implied, Implied, Implied, BulkTick},
	kindImplied:           {Implied, Implied, Implied, Implied, Implied, Implied, BulkTick},
	kindOthersRevision:    {Pattern, Implied, Implied, Implied, Implied, Implied, BulkTick},
	kindStartsEmpty:       {Implied, Implied, OwnTick, Implied, Never, Implied, Never},
	kindOverwritesDeploy:  {Implied, OwnName, OwnTick, Never, Never, Implied, Never},
	kindDelete:            {Pattern, StackName, BulkTick, Never, Implied, Implied, BulkTick},
	kindReplace:           {Pattern, StackName, OwnTick, Never, Never, Never, Never},
	kindDeletesFirst:      {Pattern, StackName, OwnTick, Never, Never, Never, Never},
	kindChangesCustody:    {OwnName, StackName, OwnTick, Never, Never, Never, OwnTick},
	kindReliedOn:          {OwnName, OwnName, OwnTick, Never, Never, OwnName, OwnTick},
	kindSkipsSignals:      {Pattern, OwnName, OwnName, Never, Never, Never, OwnName},
	kindRedeploys:         {HoldWord, HoldWord, OwnTick, Never, Never, Never, Never},
	kindLosesLogs:         {Construct, OwnName, StackName, Never, Implied, OwnName, StackName},
	kindLosesData:         {OwnName, OwnName, StackName, Never, Implied, OwnName, StackName},
	kindLosesRetainedData: {OwnName, OwnName, StackName, Never, Never, OwnName, StackName},
	kindUnproven:          {OwnName, OwnName, OwnName, Never, Never, Never, OwnName},
}

// kindOf returns the row that decides about one of the item's approvals. The first case that matches wins.
func (i *Item) kindOf(approval Approval) kind {
	removes := approval == ApprovalDelete || approval == ApprovalReplace
	isOthersWork := i.Marks.OfMissingDeploy || i.OverwritesDeploy()
	// An update may turn into a replacement that deletes first. The mark covers that downtime only if the plan shows it.
	isImplied := i.Marks.ImpliedByYes && (removes || (approval == ApprovalDeleteFirst && slices.Contains(i.Needs, approval)))
	isRevision := removes && i.Superseded && !i.Asks(ApprovalDataLoss) && i.Marks.Revisions != RevisionsKept
	switch {
	case approval == ApprovalChange && i.OverwritesDeploy():
		return kindOverwritesDeploy
	case approval == ApprovalChange && i.RetainedData() != "":
		return kindStartsEmpty
	case approval == ApprovalChange:
		return kindOrdinary
	case approval == ApprovalRedeploy:
		return kindRedeploys
	case isImplied && !isOthersWork:
		return kindImplied
	case (removes || approval == ApprovalDeleteFirst) && i.isReliedOn():
		return kindReliedOn
	case isRevision && isOthersWork && i.Marks.Revisions != RevisionsAllowed:
		return kindOthersRevision
	case isRevision:
		return kindImplied
	case approval == ApprovalDelete:
		return kindDelete
	case approval == ApprovalReplace:
		return kindReplace
	case approval == ApprovalDeleteFirst:
		return kindDeletesFirst
	case approval == ApprovalReclaim, approval == ApprovalLetGo:
		return kindChangesCustody
	case approval == ApprovalUnguarded && len(i.Lifted) == 0:
		return kindSkipsSignals
	case approval == ApprovalDataLoss && i.IsNeededByRetained():
		return kindLosesRetainedData
	case approval == ApprovalDataLoss && i.DeletesLogs():
		return kindLosesLogs
	case approval == ApprovalDataLoss:
		return kindLosesData
	}
	return kindUnproven
}

// A RevisionChoice is what the user has said about superseded revisions, with --allow-revisions or in reclaim.yaml.
type RevisionChoice string

const (
	RevisionsAllowed RevisionChoice = "allowed" // also those of a deploy that the checkout lacks
	RevisionsKept    RevisionChoice = "kept"    // they are ordinary deletes and replacements
)

// ChooseRevisions applies the user's setting to the plan's superseded revisions. Nil leaves them as they are.
func (p *Plan) ChooseRevisions(isAllowed *bool) {
	if isAllowed == nil {
		return
	}
	choice := RevisionsKept
	if *isAllowed {
		choice = RevisionsAllowed
	}
	for _, it := range lists.Where(p.Items, func(it *Item) bool { return it.Superseded }) {
		it.Marks.Revisions = choice
	}
}

// ConsentFor returns what gives the item one approval in a channel.
func (i *Item) ConsentFor(approval Approval, c Channel) Consent {
	losesThrowawayData := approval == ApprovalDataLoss && i.Disposable && !i.IsNeededByRetained()
	if c == OnOrphanScreen && losesThrowawayData { // Its loss was approved before it existed.
		return consents[kindDelete][c]
	}
	return consents[i.kindOf(approval)][c]
}

// Consent returns what approves the whole item in a channel, which is the most that any of its approvals needs.
func (i *Item) Consent(c Channel) Consent {
	if !i.CanRun() {
		return Never
	}
	most := i.ConsentFor(ApprovalChange, c) // A delete can overwrite a deploy too.
	for _, approval := range i.Needs {
		most = max(most, i.ConsentFor(approval, c))
	}
	return most
}

// NeedsOnlyYes reports whether --yes alone approves the item.
func (i *Item) NeedsOnlyYes() bool { return i.Consent(ByFlags) == Implied }

// YesGives reports whether --yes gives the item an approval.
func (i *Item) YesGives(approval Approval) bool { return i.ConsentFor(approval, ByFlags) == Implied }

// NeedsTypedName reports whether the user must type the resource's name to tick the item in the UI.
func (i *Item) NeedsTypedName() bool { return i.Consent(InUI) >= OwnName }

// NeedsStackName reports whether the review on a screen asks for the stack's name before it gives the item some approvals.
func (i *Item) NeedsStackName(approvals []Approval, c Channel) bool {
	return slices.ContainsFunc(approvals, func(approval Approval) bool { return i.ConsentFor(approval, c) == StackName })
}

// IsOrdinary reports whether the item is a create, an update or another change that needs only ApprovalChange. Unlike
// NeedsOnlyYes, it does not depend on the user's settings or checkout.
func (i *Item) IsOrdinary() bool {
	return i.CanRun() && !slices.ContainsFunc(i.Needs, func(approval Approval) bool { return approval != ApprovalChange })
}

// RemovesWithoutLoss reports whether the item deletes a resource that its template could create again as it was. So the
// resource is wiring, and has no members that others have added. It is also not a suspected move, and no colleague has
// deployed it.
func (i *Item) RemovesWithoutLoss() bool {
	needsMore := slices.ContainsFunc(i.Needs, func(approval Approval) bool {
		return approval != ApprovalChange && approval != ApprovalDelete && approval != ApprovalReplace
	})
	mayBeMissed := i.Loss != "" || i.isReliedOn() || i.OverwritesDeploy()
	return i.Action == action.Delete && i.isWiring() && !needsMore && !mayBeMissed
}

// isReliedOn reports whether others may miss the resource that the item removes, although no data is destroyed.
func (i *Item) isReliedOn() bool {
	return i.Marks.LosesMembers || i.hasSuspectedMove() || i.IsSuspectedMove() || i.LeavesData
}

// logGroupType is the only type whose data can be approved together with that of other resources.
const logGroupType = "AWS::Logs::LogGroup"

// DeletesLogs reports whether the item deletes a log group with its events.
func (i *Item) DeletesLogs() bool {
	return i.Type == logGroupType && i.Action == action.Delete && slices.Contains(i.Needs, ApprovalDataLoss)
}

// NeedsNameOnlyForData reports whether a loss of data is the only reason why a user must type the resource's name.
func (i *Item) NeedsNameOnlyForData() bool {
	rest := *i
	rest.Needs = lists.Without(i.Needs, ApprovalDataLoss)
	losesData := len(rest.Needs) < len(i.Needs)
	return losesData && !i.IsNeededByRetained() && !i.isReliedOn() && rest.Consent(OnTerminal) < OwnName
}

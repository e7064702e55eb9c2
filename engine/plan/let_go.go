package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The answer "--decide ID=let-go" rewrites a finished plan, so that it retains a resource instead of deleting it (S93).
// The answer cannot be an input of the planner, because a pipeline takes it only after the plan was saved.

// LetsGo reports whether the item retains a resource because the user has let go of it, or because the resource in
// Serves stays.
func (i *Item) LetsGo() bool {
	isRetained := i.Removal && i.Action == action.Retain
	followsAnswer := i.Serves != "" || slices.Contains(i.Needs, ApprovalLetGo)
	return isRetained && followsAnswer
}

// LosesDataByRemoval reports whether the item removes a resource with data: either it asks to destroy the data, or the
// service would refuse the delete, as that of a full bucket. hasData reports whether a type can have data.
func (i *Item) LosesDataByRemoval(hasData func(typ string) bool) bool {
	if i.isUndeletable() {
		return hasData(i.Type)
	}
	return i.Removal && i.Action != action.Retain && slices.Contains(i.Needs, ApprovalDataLoss)
}

// isUndeletable reports whether a removal is blocked only because the object, which was read, cannot be deleted (S42).
func (i *Item) isUndeletable() bool {
	return i.Removal && i.Action == action.Blocked && i.Reason == verdict.Unsupported && i.InputHash != ""
}

// LetGo returns a copy of the plan that retains the resources with these logical IDs, their parts, and the removed
// resources that they use. It returns p itself if nothing changes. A copy has no fingerprint yet. The error gives the
// reason. It is a refusal, unless the plan would keep the resource anyway.
func (p *Plan) LetGo(ids []string) (*Plan, error) {
	if len(ids) == 0 {
		return p, nil
	}
	rewritten := *p
	rewritten.Items = slices.Clone(p.Items)
	isChanged := false
	for _, it := range lists.Where(rewritten.Items, func(it *Item) bool { return slices.Contains(ids, it.ID) }) {
		if !it.deletesIfApproved() && it.Removal {
			continue
		}
		isChanged = true
		why := rewritten.retain(it, nil)
		if why.IsZero() {
			continue
		}
		err := words.CannotLetGo.With(it.ID, why)
		if !it.Removal && it.Intended() != action.Replace { // The answer is a mistake, like the name of no resource.
			return nil, err
		}
		return nil, err.AsRefusal()
	}
	if !isChanged {
		return p, nil
	}
	rewritten.Schema = FormatVersion
	rewritten.Fingerprint = ""
	return &rewritten, nil
}

// StayingWith returns the items that are let go because the resource with this logical ID is, directly or not.
func (p *Plan) StayingWith(id string) []*Item {
	var staying []*Item
	for _, it := range lists.Where(p.Items, func(it *Item) bool { return it.LetsGo() && it.Serves == id }) {
		staying = slices.Concat(staying, []*Item{it}, p.StayingWith(it.ID))
	}
	return staying
}

// deletesIfApproved reports whether the item is a removal that deletes an object, or would if it were not blocked.
func (i *Item) deletesIfApproved() bool {
	return i.Removal && i.Action != action.Retain && !i.DropsOnlyRecord()
}

// retain rewrites an item and those that must stay with it. keeper is the item that it stays with, or nil if the user
// has named it. The result says why one of the items cannot be let go, or is zero.
func (p *Plan) retain(it, keeper *Item) words.Message {
	why := p.whyNotLetGo(it, keeper)
	if !why.IsZero() {
		return why
	}
	followers := lists.Where(p.Items, func(other *Item) bool { return other.ID != it.ID && it.keeps(other) })
	it.BecomeRetain(keeper)
	omitsRoutes := func(other *Item) bool { return other.Marks.DeletesRoutesFirst }
	for _, deployment := range lists.Where(p.Items, omitsRoutes) { // A route that stays is deployed too.
		deployment.DeletesFirst = lists.Without(deployment.DeletesFirst, it.Ref())
	}
	for _, follower := range followers {
		if follower.deletesIfApproved() && why.IsZero() {
			why = p.retain(follower, it)
		}
	}
	return why
}

// keeps reports whether another removal must stay if the item's resource stays. A part or a custom resource keeps none
// of the resources that it uses, because the data does not need those.
func (i *Item) keeps(other *Item) bool {
	switch {
	case !other.Removal:
		return false
	case other.IsPart() && other.Serves == i.ID, i.isUndeletable() && other.Marks.WaitsFor == i.ID:
		return true
	}
	isUsed := slices.Contains(other.DependsOn, i.ID) // A removal lists its dependents.
	return isUsed && !i.IsPart() && !resource.IsCustom(i.Type)
}

// whyNotLetGo returns the reason why an item cannot be turned into a retain, or a zero message.
func (p *Plan) whyNotLetGo(it, keeper *Item) words.Message {
	wanted := p.Remover()(record.Ref{ID: it.ID})
	successors := lists.Where(p.Items, func(other *Item) bool { return slices.Contains(other.Succeeds, it.Ref()) })
	needRoom := lists.Where(p.Items, func(other *Item) bool { return other.NeedsRoom() && slices.Contains(other.DeletesFirst, it.Ref()) })
	followsBlock := keeper != nil && it.Reason == verdict.DependencyBlocked
	isBlocked := it.Action == action.Blocked && !it.isUndeletable() && !followsBlock
	isUnfinished := it.Finding != nil || (it.Action == action.Wait && it.Status != record.Created)
	switch {
	case keeper == nil && wanted != nil && (it.Removal || it.Intended() == action.Replace):
		return words.LetGoOfReplaced.With(it.ID)
	case !it.Removal:
		return words.NotRemoved.With(it.ID)
	case it.Forbidden() || len(it.Never)+len(it.Lifted) > 0:
		return words.LetGoOfGuarded.With(it.ID)
	case it.IsSuspectedMove():
		return words.LetGoOfMoved.With(it.ID)
	case len(successors) > 0: // Letting go must not approve a switch to an empty resource (S74).
		return words.LetGoOfSucceeded.With(it.ID, successors[0].ID)
	case len(needRoom) > 0:
		return words.LetGoInTheWay.With(it.ID, needRoom[0].ID)
	case isBlocked, isUnfinished:
		return words.LetGoOfUnclear.With(it.ID, it.Detail)
	}
	return words.Message{}
}

// BecomeRetain replaces the item by one that has nothing of the delete. It keeps the identity, the order and the read.
// keeper is the item that it stays with, or nil.
func (i *Item) BecomeRetain(keeper *Item) {
	allows := i.whomItAllows()
	*i = Item{ID: i.ID, Type: i.Type, Gen: i.Gen, Physical: i.Physical, Construct: i.Construct, Removal: true, Unread: i.Unread,
		Key: i.Key, Rev: i.Rev, Status: i.Status, DependsOn: i.DependsOn, InputHash: i.InputHash, Seen: i.Seen, ReadAt: i.ReadAt,
		PolicyDelete: i.PolicyDelete, PolicyReplace: i.PolicyReplace}
	if keeper == nil {
		i.Act(action.Retain, ApprovalLetGo, words.StaysAsAsked.With())
	} else {
		i.Serves = keeper.ID
		i.Act(action.Retain, ApprovalChange, words.PartStays.With(keeper.ID))
	}
	i.Also(allows...)
}

package order

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file plans the deletes that must run early. Deletes normally come last, so that a failed deploy has deleted
// nothing (S60). But suppose that the user replaces the subnet Old (10.0.0.0/24) with New (10.0.0.0/23). EC2 refuses
// overlapping ranges, so Old must be deleted first. Old is the "holder" of the range, and New is its "successor".
//
// An early delete takes the holder's dependents with it, if the plan removes or replaces them anyway. For example, a
// load balancer that is replaced under the same name needs its listener deleted first. A dependent that stays and
// prevents the delete, such as a listener that still forwards to the holder, blocks the successor.
//
// Start at PlanEarlyDeletes, which calls prerequisites.arrange for each possible successor.

// deleteFirstPlanner has the indexes of one plan's items.
type deleteFirstPlanner struct {
	*pass.Draft
	remover func(record.Ref) *plan.Item
	holders map[string][]holder       // by type: the objects that this plan deletes or changes
	byClaim map[string]*record.Record // by claim: the holders that a removal deletes
	waiters map[string][]string       // by logical ID: the resources that must wait for that resource
}

// A holder is an object that may have a unique value. Every successor of its type is compared with it.
type holder struct {
	record *record.Record
	sent   value.Map // see state.SentParams
}

// PlanEarlyDeletes orders the deletes that must come first, and blocks the items for which no order works.
func PlanEarlyDeletes(d *pass.Draft) {
	items := d.Plan.Items
	if len(d.Subjects) == 0 {
		return
	}
	w := &deleteFirstPlanner{Draft: d, remover: (&plan.Plan{Items: items}).Remover(), holders: map[string][]holder{},
		byClaim: map[string]*record.Record{}, waiters: map[string][]string{}}
	for i := range items {
		w.index(&items[i])
	}
	for i := range items {
		if it := &items[i]; !it.Removal && it.CanRun() {
			(&prerequisites{deleteFirstPlanner: w, successor: it, seen: map[record.Ref]bool{}}).arrange()
		}
	}
}

// index adds an item's dependencies and its existing object to the indexes.
func (w *deleteFirstPlanner) index(it *plan.Item) {
	if !it.Removal {
		for _, id := range it.DependsOn {
			w.waiters[id] = append(w.waiters[id], it.ID)
		}
	}
	s := w.Subjects[it.Ref()]
	if s == nil {
		return
	}
	hasNoObject := s.Record.Refused() || it.FreesKey() || it.Action == action.Create
	if hasNoObject {
		return
	}
	w.holders[s.Record.Type] = append(w.holders[s.Record.Type], holder{s.Record, state.SentParams(s.Record)})
	if it.Removal && s.Record.Claim != "" {
		w.byClaim[s.Record.Claim] = s.Record
	}
}

// sealedParams returns an item's desired params with secrets hashed, so that they can be compared with a record.
func (w *deleteFirstPlanner) sealedParams(it *plan.Item) value.Map {
	if s := w.Subjects[it.Ref()]; s != nil {
		return w.Env.Sealer.SealMap(s.Desired)
	}
	return it.Desired
}

// prerequisites collects the deletes and updates that must finish before one item, the successor, can run. The order is written
// to the plan only when all of it is known to work.
type prerequisites struct {
	*deleteFirstPlanner
	successor  *plan.Item
	downstream map[string]bool // see waitsForSuccessor

	seen     map[record.Ref]bool
	first    []record.Ref // the generations to delete first, dependents before their dependencies
	after    []string
	later    []*plan.Item // replacements that must wait for the successor, although the template does not say so
	blockers []string     // dependents that prevent a delete

	optional bool // the current delete can wait until the end; see addDeleteIfFree
}

// arrange schedules the successor's prerequisites, or blocks the successor if they cannot be met.
func (w *prerequisites) arrange() {
	it := w.successor
	if s := w.Subjects[it.Ref()]; s != nil && it.Order == plan.DeleteFirst && !s.IsCustom() {
		w.seen[s.Record.Ref()] = true
		w.addDependents(s)
		if len(w.blockers) > 0 {
			s.BlockAsParent(it, w.blockers)
			return
		}
	}
	if s := w.Subjects[it.Ref()]; s != nil && it.Action == action.Update && s.Reconnects(it) {
		w.addLinkDependents(s)
		if len(w.blockers) > 0 {
			it.Block(verdict.StillUsed, words.StillCarries.With(strings.Join(w.blockers, ", ")))
			return
		}
	}
	for _, c := range w.conflicts() {
		if !w.resolveConflict(c) {
			return
		}
	}
	w.apply()
}

// conflict is a conflict over a unique value, such as a name, that the successor needs and another object holds.
type conflict struct {
	holder  *record.Record
	what    string // for messages
	sameKey bool   // the successor identifies the same physical resource as the holder
}

// conflicts returns the successor's conflicts with objects that the plan deletes or changes.
func (w *prerequisites) conflicts() (out []conflict) {
	it := w.successor
	if it.Action != action.Create && it.Action != action.Replace && it.Action != action.Update {
		return nil
	}
	schema := w.Graph.Resource(it.ID).Schema
	if schema.Sharing != nil { // The successor shares the object, so nothing must be deleted first (S81).
		return nil
	}
	if len(it.Key) > 0 && it.Action != action.Update {
		if r := w.byClaim[schema.Claim(w.Stack.Scope, it.Key)]; r != nil {
			out = append(out, conflict{holder: r, what: "name", sameKey: true})
		}
	}
	if len(w.holders[it.Type]) == 0 || len(schema.Exclusive)+len(schema.Natural) == 0 {
		return out
	}
	params := w.sealedParams(it)
	for _, h := range w.holders[it.Type] {
		param := schema.Contested(params, h.sent)
		if param == "" {
			continue
		}
		by := w.remover(h.record.Ref())
		alreadyListed := len(out) > 0 && out[0].holder == h.record
		if by == it || alreadyListed {
			continue
		}
		keepsIt := !by.Removal && schema.Contested(params, w.sealedParams(by)) != "" // The template uses the value twice, which AWS will refuse.
		if !keepsIt {
			// Callers see a Lambda alias with the same name as the same alias. Deleting and recreating it would bypass
			// its UpdatePolicy (S79).
			isSameObject := slices.Contains(schema.Natural, param) || w.Graph.Resource(it.ID).HasUpdatePolicy()
			out = append(out, conflict{holder: h.record, what: param, sameKey: by.Removal && isSameObject})
		}
	}
	return out
}

// resolveConflict schedules the holder's update or delete before the successor. If that is impossible, it blocks the
// successor and returns false.
func (w *prerequisites) resolveConflict(c conflict) bool {
	it := w.successor
	by := w.remover(c.holder.Ref())
	// by is the item that removes, replaces or updates the holder.
	deletes := by.Action == action.Delete || (by.Action == action.Replace && by.Order == plan.CreateFirst)
	switch {
	case by.Removal && by.ID != it.ID && slices.Contains(by.Needs, plan.ApprovalDataLoss):
		// The holder has data, and may only have been renamed, like a queue that keeps its QueueName.
		it.Block(verdict.ClaimedTwice)
		guard.BlockRename(w.Draft, by, it)
		return false
	case by.ID == it.ID && !deletes && w.Subjects[it.Ref()] != nil:
		// The holder is another generation of the same resource, and this plan does not delete it.
		it.Block(verdict.ClaimedTwice, w.Subjects[it.Ref()].RollbackAdvice(c.holder))
		return false
	case by.Action == action.Blocked, retains(w.Draft, by), by.Removal && !deletes:
		it.Block(verdict.ClaimedTwice, words.CannotDeleteFirst.With(c.what, by.ID))
		return false
	case !by.Removal && w.waitsForSuccessor(by.ID):
		// Each waits for the other, as when two subnets swap their ranges.
		it.Block(verdict.ClaimedTwice, words.DeleteFirstCycle.With(c.what, by.ID))
		return false
	}
	if !by.Removal {
		w.after = append(w.after, by.ID)
	}
	if !deletes {
		it.Also(words.AfterRelease.With(c.what, by.ID))
		return true
	}
	w.addDelete(c.holder.Ref())
	if len(w.blockers) > 0 {
		it.Block(verdict.StillUsed, words.StaysInTheWay.With(c.what, by.ID, strings.Join(w.blockers, ", ")))
		return false
	}
	if by.Removal {
		it.Also(words.AfterDeletes.With(c.what, by.ID))
	} else { // The holder's replacement exists by then, so there is no outage to warn about.
		it.Also(words.AfterRelease.With(c.what, by.ID))
	}
	if c.sameKey && by.ID != it.ID { // The object could be kept, so approving deletes in general is not enough (S3).
		it.Need(plan.ApprovalDeleteFirst)
		it.Also(guard.KeepRenamed(w.Draft, by, it))
	}
	return true
}

// retains reports whether a removal or replacement leaves the old object where it is.
func retains(d *pass.Draft, it *plan.Item) bool {
	if it.Action != action.Replace {
		return it.Action == action.Retain
	}
	return state.Keeps(it.PolicyReplace) || state.Keeps(d.Subjects[it.Ref()].Record.UpdateReplacePolicy)
}

// addDelete schedules the early delete of a generation, after the deletes of its dependents.
func (w *prerequisites) addDelete(ref record.Ref) {
	if w.seen[ref] {
		return
	}
	w.seen[ref] = true
	w.addDependents(w.Subjects[w.remover(ref).Ref()])
	w.first = append(w.first, ref)
}

// addDeleteIfFree is like addDelete, for a dependent that depends on the deleted object only for ordering. If a
// remaining resource needs that dependent, its delete stays at the end. For example, the CDK makes an API deployment
// depend on the API's paths, and the stage uses that deployment.
func (w *prerequisites) addDeleteIfFree(ref record.Ref) {
	before := *w // Its lists only grow, so they need no copy.
	before.seen = maps.Clone(w.seen)
	before.downstream = maps.Clone(w.downstream)
	w.optional = true
	w.addDelete(ref)
	w.optional = before.optional
	if len(w.blockers) > len(before.blockers) {
		*w = before
	}
}

// uses reports whether a dependent uses an object's values, and does not depend on it only for ordering. A custom
// resource is always assumed to, because its handler may use any dependency.
func (w *prerequisites) uses(dependent *plan.Item, object *record.Record) bool {
	s := w.Subjects[dependent.Ref()]
	return s.IsCustom() || state.IdentifiersOf(object).InDependent(value.OfMap(s.Record.Params))
}

// addDependents schedules the deletes and updates of an object's dependents before its early delete. It adds the
// dependents that prevent the delete to w.blockers.
func (w *prerequisites) addDependents(s *decide.Subject) {
	w.addLinkDependents(s)
	isChild := map[record.Ref]bool{}
	users := w.State.Dependents(s.Record.Ref())
	dependents := slices.Clone(users)
	for _, child := range s.Children() {
		if child.Stack != w.Stack {
			w.addBlocker(s.Label(child))
			continue
		}
		isChild[child.Ref()] = true
		dependents = append(dependents, child.Ref())
	}
	for _, ref := range dependents {
		prevents := isChild[ref] || s.IsBlockedByUser(w.State.Generation(ref).Type)
		movesAway := slices.Contains(users, ref) && !w.waitsForSuccessor(ref.ID)
		switch it := w.remover(ref); {
		case w.seen[ref], it.FoundGone(w.State.Generation(ref)):
			// The dependent is already handled, or its object no longer exists.
		case w.deletedBefore(it, prevents, movesAway):
			if prevents || w.uses(it, s.Record) {
				w.addDelete(ref)
			} else {
				w.addDeleteIfFree(ref)
			}
		case it.Action == action.Update && movesAway && !isChild[ref]:
			w.after = append(w.after, it.ID)
		case prevents, w.optional && state.Mentions(value.OfMap(w.State.Generation(ref).Params), s.Record):
			w.addBlocker(ref.ID)
		}
	}
}

// deletedBefore reports whether a dependent is deleted early along with its dependency. A dependent with data is kept
// until the end if possible, and always if it may only have been renamed. prevents is set if the dependent prevents the
// dependency's delete. movesAway is set if the dependent can stop using the dependency before the successor runs.
func (w *prerequisites) deletedBefore(it *plan.Item, prevents, movesAway bool) bool {
	hasData := slices.Contains(it.Needs, plan.ApprovalDataLoss)
	switch {
	case retains(w.Draft, it):
		return false
	case it.Action == action.Delete && w.Subjects[it.Ref()].IsCustom():
		return true // A custom resource's Delete needs its handler and other dependencies (S48).
	case hasData && !prevents:
		return false
	case it.Action == action.Delete:
		return !hasData || !w.createsAnother(it.Type)
	case it.Action == action.Replace:
		comesBack := w.waitsForSuccessor(it.ID) && it.ReturnsTo == 0 && !w.Subjects[it.Ref()].IsCustom()
		return movesAway || comesBack
	}
	return false
}

// createsAnother reports whether the plan creates a resource of the given type. That resource may be a removed resource
// under a new logical ID.
func (w *prerequisites) createsAnother(typ string) bool {
	for _, it := range w.Decided {
		if it.Type == typ && it.Action == action.Create {
			return true
		}
	}
	return false
}

// addBlocker notes a dependent that prevents the delete.
func (w *prerequisites) addBlocker(label string) {
	if !slices.Contains(w.blockers, label) {
		w.blockers = append(w.blockers, label)
	}
}

// waitsForSuccessor reports whether a resource is the successor or runs after it. The successor never waits for these, so no cycle forms.
func (w *prerequisites) waitsForSuccessor(id string) bool {
	if w.downstream == nil {
		w.downstream = map[string]bool{}
		w.markWaiters(w.successor.ID, w.downstream)
	}
	return w.downstream[id]
}

// markWaiters marks a resource and all that run after it.
func (w *deleteFirstPlanner) markWaiters(id string, marked map[string]bool) {
	if marked[id] {
		return
	}
	marked[id] = true
	for _, waiter := range w.waiters[id] {
		w.markWaiters(waiter, marked)
	}
}

// apply writes the order into the items.
func (w *prerequisites) apply() {
	successor := w.successor
	successor.DeletesFirst = w.first
	for _, it := range w.later {
		it.After = append(it.After, successor.ID)
		w.waiters[successor.ID] = append(w.waiters[successor.ID], it.ID)
	}
	for _, ref := range w.first {
		switch it := w.remover(ref); {
		case it.Removal && it.Order == "":
			it.Order = plan.DeleteFirst
			it.Also(words.DeletedFirstFor.With(successor.ID))
		case it.Removal:
			// The removal is already scheduled early for another successor.
		case w.waitsForSuccessor(it.ID):
			w.Subjects[it.Ref()].DeleteFirstFor(it, successor.ID)
			w.after = append(w.after, it.DependsOn...) // Deploy these before the delete, so that their failure causes no outage.
		default:
			w.after = append(w.after, it.ID)
		}
	}
	for _, id := range w.after {
		needless := w.Decided[id].Action == action.Noop || slices.Contains(successor.RunsAfter(), id)
		if !needless && !w.waitsForSuccessor(id) {
			successor.After = append(successor.After, id)
			w.waiters[id] = append(w.waiters[id], successor.ID)
		}
	}
}

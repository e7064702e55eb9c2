package describe

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds followers: resources that change only because another resource does. They get no row of their own.
//
// For example, the user adds the route GET /refunds to a REST API. The CDK then creates a new API deployment, points
// the stage to it, and deletes the old deployment. The stage becomes a follower of the route's row, and the two deployments
// disappear under it. A follower that could lose data keeps its own row; see mayBeFolded. Start at foldFollowers.
//
// A revision is a resource that is replaced with every edit of what it is made of, as that deployment is.

// following remembers, for each resource, the entry under which it is shown.
type following struct {
	tags  map[string]bool // see widespreadTags
	under map[*Entry]*Entry
}

// foldFollowers puts each harmless consequence under its cause, and returns the other entries. The entries in
// taken belong to another fold, so they stay where they are.
func foldFollowers(entries []*Entry, tags map[string]bool, taken map[*Entry]bool) (rest []*Entry) {
	f := following{tags, map[*Entry]*Entry{}}
	for e := range taken {
		f.under[e] = e
	}
	for _, e := range entries {
		cause := f.shownUnder(e)
		if cause == e {
			rest = append(rest, e)
			continue
		}
		if e.Stack.disappears(e.Item()) {
			cause.publishing = append(cause.publishing, e)
		} else {
			cause.Followers = append(cause.Followers, e)
		}
		e.Causes = nil
		if it := e.Item(); it.Removal && it.Superseded && e.Change == it.Physical {
			e.Change = "superseded"
		}
	}
	for _, e := range rest {
		e.nameRemainingWork()
		e.nameSuccessor()
	}
	return rest
}

// shownUnder returns the top-level entry that an entry is folded under, or else the entry itself. Of several causes it
// chooses the most dangerous. A cause that only gets the app's new tag comes last.
func (f following) shownUnder(e *Entry) *Entry {
	if known := f.under[e]; known != nil {
		return known
	}
	f.under[e] = e
	if it := e.Item(); e.Stack.disappears(it) {
		f.under[e] = f.shownUnder(e.Stack.Entry(e.Stack.cause(it.PublishesFor())))
		return f.under[e]
	}
	causes := lists.Map(e.Stack.causesAcross(e.Item()), f.shownUnder)
	for _, id := range e.Stack.withOwnRows(f.causesOf(e), e.Item()) {
		if cause := e.Stack.cause(id); cause != nil && changes(cause) {
			causes = append(causes, f.shownUnder(e.Stack.Entry(cause)))
		}
	}
	causes = slices.DeleteFunc(causes, func(cause *Entry) bool { return cause == e || onlyEditsRecord(cause.Item()) })
	if it := e.Item(); it.IsHeld() { // Only a row of the same release shows that it is held.
		causes = lists.Filter(causes, func(cause *Entry) bool {
			return cause.Item().IsHeld() && slices.Equal(cause.Item().HoldWords(), it.HoldWords())
		})
	}
	if len(causes) > 0 && mayBeFolded(e) {
		f.under[e] = slices.MinFunc(causes, func(a, b *Entry) int { return cmp.Compare(f.rank(a), f.rank(b)) })
	}
	return f.under[e]
}

// disappears reports whether an item is a version or a deployment that only publishes another change of the review.
func (s *Stack) disappears(it *plan.Item) bool {
	if it == nil || it.PublishesFor() == "" {
		return false
	}
	published := s.cause(it.PublishesFor())
	return published != nil && changes(published)
}

// withOwnRows returns the causes of an item, with the published change in place of each one that disappears.
func (s *Stack) withOwnRows(causes []string, of *plan.Item) []string {
	shown := lists.Map(causes, func(id string) string {
		if cause := s.cause(id); s.disappears(cause) {
			return cause.PublishesFor()
		}
		return id
	})
	return lists.Without(lists.Unique(shown), of.ID)
}

// IsCounted reports whether an item of the stack is a change that the review's counts include.
func (s *Stack) IsCounted(it *plan.Item) bool { return changes(it) && !s.disappears(it) }

func (f following) rank(e *Entry) Class {
	if e.onlyRetags(f.tags) {
		return Unchanged
	}
	return e.Class
}

// causesOf returns the IDs of the resources that are the only reason for a resource's change. It returns nil if the
// resource has an edit of its own. A tag that the whole app gets is not such an edit.
func (f following) causesOf(e *Entry) (ids []string) {
	it := e.Item()
	switch {
	case len(it.CausedBy) > 0:
		return it.CausedBy
	case it.Removal && it.Superseded: // An old revision, such as the API's old deployment.
		return e.Stack.revised(it)
	case onlyRecordsDependencies(it):
		return e.Stack.changedDependencies(it)
	case !e.isPlainChange() || !f.tags[e.tags]:
		return nil
	}
	for _, c := range e.changes {
		if len(c.Field.Follows) == 0 && !c.isTagEdit() {
			return nil
		}
		ids = append(ids, c.Field.Follows...)
	}
	return ids
}

// onlyRecordsDependencies reports whether all that happens to a resource is that its record gets other dependencies.
func onlyRecordsDependencies(it *plan.Item) bool {
	onlyReason := len(it.Why) == 1 && it.Why[0].Equal(words.NotedOnly.With(words.ItsDependencies.With()))
	return it.Action == action.Update && onlyReason
}

// onlyEditsRecord reports whether an item applies an edit that AWS never sees, such as a new DeletionPolicy. Its row
// must not stand for other changes.
func onlyEditsRecord(it *plan.Item) bool { return it.Why.Has(words.NotedOnly) }

// changedDependencies returns the IDs of an item's dependencies that come or go. For example, the CDK makes a function depend on its
// role's policy, which comes with the first grant and goes with the last.
func (s *Stack) changedDependencies(it *plan.Item) (ids []string) {
	for _, id := range it.DependsOn {
		if used := s.find(id, 0); used != nil && used.Intended() == action.Create {
			ids = append(ids, id)
		}
	}
	for _, removal := range lists.Where(s.Plan.Items, func(other *plan.Item) bool { return other.Removal }) {
		if slices.Contains(removal.DependsOn, it.ID) { // A removal lists its dependents.
			ids = append(ids, removal.ID)
		}
	}
	return ids
}

// revised returns the IDs of what an old revision is made of, such as the methods of an API's deployment. These are the
// dependencies of the new revision, and the resources that are removed after the old one. They must be in the
// revision's own construct, or a new layer could be hidden under the bucket that has its code.
func (s *Stack) revised(old *plan.Item) (ids []string) {
	for i := range s.Plan.Items {
		switch it := &s.Plan.Items[i]; {
		case takesPlace(it, old):
			ids = append(ids, it.DependsOn...)
		case it.Removal && slices.Contains(it.DependsOn, old.ID):
			ids = append(ids, it.ID)
		}
	}
	return lists.Filter(ids, func(id string) bool {
		construct, _, _ := strings.Cut(s.Names.Path(id), "/")
		return strings.HasPrefix(s.Names.Path(old.ID), construct)
	})
}

// takesPlace reports whether it is the new resource that replaces the removed resource of.
func takesPlace(it, of *plan.Item) bool {
	return of.Removal && it.Intended() == action.Create && slices.Contains(it.CausedBy, of.ID)
}

// cause returns the item of a logical ID that other changes result from. That is the newest generation, except in a
// rollback that restores an older one.
func (s *Stack) cause(id string) *plan.Item {
	newest := s.find(id, 0)
	if newest == nil || !newest.Removal {
		return newest
	}
	for gen := newest.Gen - 1; gen > 0; gen-- {
		if old := s.find(id, gen); old != nil && old.Restores > 0 {
			return old
		}
	}
	return newest
}

// causesAcross returns the entries of other stacks that an item follows, as far as the review has them.
func (s *Stack) causesAcross(it *plan.Item) (causes []*Entry) {
	for _, at := range it.FollowsAcross {
		for _, other := range lists.Filter(s.earlier, func(other *Stack) bool { return other.Plan.Stack.Name == at.Stack }) {
			if cause := other.cause(at.ID); cause != nil && changes(cause) {
				causes = append(causes, other.Entry(cause))
			}
		}
	}
	return causes
}

// mayBeFolded reports whether a caused change needs no attention of its own. That includes a permission which only
// moves to a replacement, unless it is broad or for another account.
func mayBeFolded(e *Entry) bool {
	it := e.Item()
	mayDestroy := it.Loss != "" || it.MayBeReplaced()
	hasOwnRisk := e.reach > exposure.Limited || mayDestroy || reachesFurther(it)
	hasOwnNews := hasForecastNews(it) || e.Unreadable > 0 || makesSecondOne(it) || it.MayAcceptFailure()
	switch {
	case hasOwnRisk, hasOwnNews, it.OverwritesDeploy():
		return false
	case e.Class == Blocked:
		onlyWaits := it.Reason == verdict.DependencyBlocked
		return onlyWaits && it.Intended() != action.Replace
	}
	class := e.Class
	if class == Held {
		class = classOf(it.WithoutHold(), e.changes, e.Stack.Plan.Stack.Scope.Account)
	}
	return class == Ordinary || class == OpensAccess
}

// makesSecondOne reports whether an item would create a duplicate of an existing resource. Only the item's own row says
// how to take that resource over instead.
func makesSecondOne(it *plan.Item) bool {
	return slices.ContainsFunc([]words.Code{words.DuplicateOfRetained, words.DuplicateOfLetGo, words.DuplicateByName, words.DuplicateByProperties}, it.Why.Has)
}

// WhatFollows counts a row's followers by type, with the settings that it reaches: "3 follow: 2 functions (env DB_HOST), 1 new table".
// It is "" without followers.
func (e *Entry) WhatFollows() string {
	if len(e.Followers) == 0 {
		return ""
	}
	return words.Plural(len(e.Followers), "follows", "follow") + ": " + e.countFollowers()
}

// StillToDo begins the text of a row whose own resource needs no request.
const StillToDo = "still to do: "

// nameRemainingWork describes a row by its followers if its own resource needs no request. For example, a killed
// deploy may have updated a function, and left its new version and its alias to this one.
func (e *Entry) nameRemainingWork() {
	it := e.Item()
	isApplied := it.Why.Has(words.FinishesOnly) || it.Why.Has(words.AsTemplateSays)
	if it.Action == action.Update && isApplied && len(e.Followers) > 0 {
		e.Change = StillToDo + e.countFollowers()
	}
}

func (e *Entry) countFollowers() string {
	type effect struct {
		typ, settings string
		meant         action.Kind
	}
	effectOf := func(follower *Entry) effect {
		reached := lists.Filter(follower.changes, func(c Change) bool { return len(c.Field.Follows) > 0 })
		labels := slices.Compact(lists.Map(reached, func(c Change) string { return c.Label }))
		settings := strings.Join(labels, "")
		if len(labels) > 1 {
			settings = words.Plural(len(labels), "property", "properties")
		}
		return effect{follower.Item().Type, settings, follower.Item().Intended()}
	}
	groups := lists.GroupBy(e.Followers, effectOf)
	slices.SortStableFunc(groups, func(a, b []*Entry) int { return cmp.Compare(len(b), len(a)) })
	counts := lists.Map(groups, func(same []*Entry) string {
		effect := effectOf(same[0])
		count := Nouns(len(same), effect.typ)
		switch {
		case effect.meant == action.Create:
			return strings.Replace(count, " ", " new ", 1)
		case effect.meant == action.Delete:
			return strings.Replace(count, " ", " old ", 1)
		case effect.settings == "":
			return count
		}
		return count + " (" + effect.settings + ")"
	})
	return strings.Join(counts, ", ")
}

// successor returns the follower that takes the place of a removed resource, or nil.
func (e *Entry) successor() *Entry {
	for _, follower := range e.Followers {
		if follower.Stack == e.Stack && takesPlace(follower.Item(), e.Item()) {
			return follower
		}
	}
	return nil
}

// nameSuccessor extends the row of a removal with the new resource that the dependent resources switch to.
func (e *Entry) nameSuccessor() {
	successor := e.successor()
	if successor == nil || strings.Contains(e.Change, successor.Name) {
		return
	}
	fate := Loss(e.Item()).Row
	if e.Item().Action == action.Retain { // or the row would read as a delete
		fate = e.Change
	}
	if successor.path() == e.path() {
		e.Change = words.Join("; ", fate, "a new one takes its place")
	} else {
		e.Change = words.Join("; ", fate, successor.Name+" takes its place")
	}
}

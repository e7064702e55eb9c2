package order

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// This file gives one Item.Group to what goes live together (S61). For example, callers reach the function Api through
// the alias Live. An edit of Api is then done only once a new version exists and Live points to it, so the three are one
// "unit". That still holds in a retry, where an earlier run has written Api and this plan leaves it unchanged.
//
// Start at GroupWithUsers.

// GroupWithUsers ties each revision and each ended value to the resources that switch away from it, and each publication
// to the parts that its callers lack.
func GroupWithUsers(d *pass.Draft) {
	items := d.Plan.Items
	u := units{Draft: d, items: items, wanted: pass.WantedByID(items), switching: map[*plan.Item][]*plan.Item{}}
	for _, user := range lists.Where(items, u.maySwitch) {
		u.tieToRevisions(user)
		u.tieToUpdates(user)
	}
	publications := lists.Where(items, u.isPublication)
	for _, it := range lists.Filter(publications, func(it *plan.Item) bool { return !it.Removal }) {
		u.tieToParts(it)
	}
	for _, it := range lists.Filter(publications, func(it *plan.Item) bool { return it.Removal && it.CanRun() }) {
		u.markOutdated(it)
	}
}

// units makes the units of one plan.
type units struct {
	*pass.Draft
	items     []plan.Item
	wanted    map[string]*plan.Item
	switching map[*plan.Item][]*plan.Item // for each revision, the resources that switch to it
}

func (u units) isPublication(it *plan.Item) bool {
	p, isKnown := u.Env.Cloud.Provider(it.Type)
	return isKnown && p.Schema().Captures
}

// mayJoin reports whether an item can belong to a unit. A rollback restores what it can, so an alias returns even if its
// function's archive has expired.
func (u units) mayJoin(it *plan.Item) bool {
	return !u.RestoresTemplate() || (it.Action != action.Blocked && !it.MayStayInPlace())
}

func (u units) tie(it, other *plan.Item) {
	if u.mayJoin(it) && u.mayJoin(other) {
		mergeGroups(u.items, it, other)
	}
}

// maySwitch reports whether an item changes an existing resource. What a custom resource does with a value is unknown.
func (u units) maySwitch(it *plan.Item) bool {
	changesObject := it.Intended() == action.Update || it.Intended() == action.Replace
	changesValue := it.Action == action.Blocked || slices.ContainsFunc(it.Fields, diff.Field.Changes)
	return !it.Removal && changesObject && changesValue && !resource.IsCustom(it.Type)
}

// tieToRevisions ties a resource to the revisions that it switches to, and marks it if that is its only change.
func (u units) tieToRevisions(user *plan.Item) {
	r := u.Graph.Resource(user.ID)
	var pointers []string // the properties that switch to a publication
	for _, id := range r.DependsOn {
		revision := u.wanted[id]
		schema := u.Graph.Resource(id).Schema
		if !schema.Revision || schema.CopiedByUsers {
			continue
		}
		properties := decide.PropertiesUsing(r, id)
		if len(properties) == 0 || !u.switchesTo(user, revision) {
			continue
		}
		u.tie(revision, user)
		u.switching[revision] = append(u.switching[revision], user)
		if schema.Captures {
			pointers = append(pointers, properties...)
		}
	}
	isOwnEdit := func(f diff.Field) bool {
		endsDiversion := f.Path.Top() == r.Schema.Diverting && !f.Edited
		return f.Changes() && !slices.Contains(pointers, f.Path.Top()) && !endsDiversion
	}
	user.Marks.Carries = user.Group != "" && len(pointers) > 0 && !slices.ContainsFunc(user.Fields, isOwnEdit)
}

// switchesTo reports whether a resource that refers to a revision has been deployed with another one.
func (u units) switchesTo(user, revision *plan.Item) bool {
	if revision.BringsNew() {
		return true
	}
	isOtherRevision := func(left record.Ref) bool { return u.State.Generation(left).Type == revision.Type }
	return slices.ContainsFunc(leftDependencies(u.Draft, user), isOtherRevision)
}

// tieToUpdates ties a resource to the updates that end a value which it uses, as a new view type closes a table's stream.
// The same holds for an update that forces a replacement which may lack its approval, because no edit may bring the old
// value back. In a rollback, other replacements than that of a deleted resource are revisions or can never run.
func (u units) tieToUpdates(user *plan.Item) {
	mayStayBehind := user.Intended() == action.Replace && mayLackApproval(u.Draft, user) && (!u.RestoresTemplate() || user.MayCreateAgain())
	for _, f := range lists.Filter(user.Fields, diff.Field.Changes) {
		sources := lists.Map(slices.Concat(f.Follows, plan.Awaited(f.Desired)), func(id string) *plan.Item { return u.wanted[id] })
		sources = lists.Filter(sources, u.endsValue)
		if mayStayBehind && slices.ContainsFunc(user.Cause, f.Path.Overlaps) {
			sources = append(sources, lists.Filter(sourcesOf([]diff.Field{f}, u.wanted), pass.IsUpdate)...)
		}
		for _, source := range sources {
			u.tie(source, user)
		}
	}
}

// endsValue reports whether an update makes the present value of an attribute useless. The item may be nil.
func (u units) endsValue(it *plan.Item) bool {
	if it == nil || it.Action != action.Update {
		return false
	}
	schema := u.SchemaOf(it.Type)
	return slices.ContainsFunc(schema.Outputs, func(o resource.Output) bool {
		moves := func(f diff.Field) bool { return f.Changes() && schema.Moves(o, f.Path) }
		return (o.IsRenewed || o.Expires) && slices.ContainsFunc(it.Fields, moves)
	})
}

// tieToParts ties a publication that takes over callers to the parts that those callers lack.
func (u units) tieToParts(publication *plan.Item) {
	unserved, hasPredecessor := u.Decisions.Unserved(publication.ID)
	succeedsAnother := publication.BringsNew() && hasPredecessor && u.Decisions.MayHaveCallers(publication.ID)
	if len(u.switching[publication]) == 0 && !succeedsAnother {
		return
	}
	copies := u.SchemaOf(publication.Type).Copies
	var edits []*plan.Item
	for _, id := range u.Decisions.PartsOf(publication.ID) {
		part := u.wanted[id]
		isEdited := part.Action != action.Noop && (EditsCopy(part, copies) || part.Status.Unfinished())
		if isEdited {
			edits = append(edits, part)
		}
		if isEdited || slices.Contains(unserved, id) {
			u.tie(publication, part)
		}
	}
	if publication.Marks.DeletesRoutesFirst && !u.RestoresTemplate() { // A rollback's stage does not wait for those deletes.
		for _, route := range lists.Where(u.items, func(it *plan.Item) bool { return slices.Contains(publication.DeletesFirst, it.Ref()) }) {
			edits = append(edits, route)
			u.tie(publication, route)
		}
	}
	if publication.Group == "" {
		return
	}
	publication.Marks.Carries = true
	publication.Marks.HasOwnStage = u.Decisions.HasOwnStage(publication.ID)
	rows := slices.Concat(edits, u.switching[publication])
	hasNews := publication.Marks.HasOwnStage || u.copiesDrift(publication)
	if len(rows) > 0 && !hasNews {
		publication.Marks.ShownUnder = rows[0].ID
	}
}

// copiesDrift reports whether a new publication gives callers a value that the template does not have.
func (u units) copiesDrift(publication *plan.Item) bool {
	copiesOfPart := func(id string) bool { return len(u.PublishedDrift(publication, id)) > 0 }
	return pass.CreatesObject(publication) && slices.ContainsFunc(u.Decisions.PartsBefore(publication.ID), copiesOfPart)
}

// markOutdated marks the removal of a publication that another one supersedes.
func (u units) markOutdated(old *plan.Item) {
	s := u.Subjects[old.Ref()]
	if s == nil {
		return
	}
	if successor := u.wanted[s.SupersededBy()]; successor != nil {
		old.Marks.Carries = true
		old.Marks.ShownUnder = successor.Marks.ShownUnder
	}
}

// EditsCopy reports whether an item changes anything that a publication copies of its resource.
func EditsCopy(it *plan.Item, copies resource.Copies) bool {
	isCopied := func(f diff.Field) bool { return f.Changes() && copies.Includes(f.Path) }
	return it.Action == action.Create || slices.ContainsFunc(it.Fields, isCopied)
}

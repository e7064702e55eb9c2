package guard

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file compares each plan of an app with the plans before it, to find two stacks that want the same name. Until
// one of them creates its object, neither AWS nor the store shows the conflict (S3).

// TakesNameOf reports whether a plan would create an object under a name that one of the other plans takes too.
func TakesNameOf(cloud resource.Cloud, p *plan.Plan, others plan.Earlier) bool {
	return len(findNameClashes(cloud, p.Stack.Scope, p.Items, others)) > 0
}

// BlockNamedEarlier blocks each item that would take a name which an earlier stack of the same deploy takes.
func BlockNamedEarlier(d *pass.Draft) {
	for _, c := range findNameClashes(d.Env.Cloud, d.Stack.Scope, d.Plan.Items, d.Env.Earlier) {
		c.item.Block(verdict.ClaimedTwice, words.SameNameInStack.With(c.other.Names().Typed(c.otherID), c.other.Stack.Name))
		c.item.MentionCDKNameFlag(c.schema)
	}
}

// A nameClash is an item whose name is taken by the resource otherID of another plan.
type nameClash struct {
	item    *plan.Item
	schema  *resource.Schema
	other   *plan.Plan
	otherID string
}

func findNameClashes(cloud resource.Cloud, scope resource.Scope, items []plan.Item, others plan.Earlier) (clashes []nameClash) {
	if len(others) == 0 {
		return nil
	}
	unclashed := map[string][]newName{} // by space
	for _, own := range newNames(cloud, scope, items) {
		unclashed[own.space] = append(unclashed[own.space], own)
	}
	if len(unclashed) == 0 {
		return nil
	}
	for _, other := range others {
		for _, theirs := range newNames(cloud, other.Stack.Scope, other.Items) {
			for _, own := range lists.Filter(unclashed[theirs.space], theirs.clashesWith) {
				clashes = append(clashes, nameClash{item: own.item, schema: own.schema, other: other, otherID: theirs.item.ID})
			}
			unclashed[theirs.space] = slices.DeleteFunc(unclashed[theirs.space], theirs.clashesWith)
		}
	}
	return clashes
}

// A newName is the name that an item is about to take.
type newName struct {
	item   *plan.Item
	schema *resource.Schema
	space  string // the namespace in which names can collide; for IAM roles it spans Regions
	claim  string // the key's claim; "" if AWS assigns the key
	unique string // see resource.Schema.UniqueName
}

// newNames returns the names that the template chooses for new objects. Generated names are random, and cannot collide.
func newNames(cloud resource.Cloud, scope resource.Scope, items []plan.Item) (names []newName) {
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return it.TakesKey() && it.Name == "" }) {
		p, known := cloud.Provider(it.Type)
		if !known || p.Schema().Sharing != nil { // Several resources may declare a shared object (S81).
			continue
		}
		schema := p.Schema()
		names = append(names, newName{
			item:   it,
			schema: schema,
			space:  schema.Claim(scope, nil),
			claim:  claimOf(schema, scope, it.Key, it.Desired),
			unique: schema.UniqueName(it.Desired),
		})
	}
	return names
}

// clashesWith reports whether two names in one namespace are the same.
func (a newName) clashesWith(b newName) bool {
	sameKey := a.claim != "" && a.claim == b.claim
	sameUniqueName := a.unique != "" && a.unique == b.unique
	return sameKey || sameUniqueName || contestsWholeSpace(a.schema, a.item.Desired, b.item.Desired)
}

// contestsWholeSpace reports whether two objects violate a uniqueness rule that is not scoped to a parent resource. For
// example, CloudFront cache policies need unique names inside their configuration.
func contestsWholeSpace(schema *resource.Schema, a, b value.Map) bool {
	hasParent := slices.ContainsFunc(schema.Exclusive, func(e resource.Exclusive) bool { return len(e.Within) > 0 })
	return len(schema.Exclusive) > 0 && !hasParent && schema.Contested(a, b) != ""
}

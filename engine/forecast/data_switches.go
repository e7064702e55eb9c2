package forecast

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file finds data that an app stops using, although nothing is deleted (S74).
//
// For example, the template replaces the retained table Old with the table New, which has another key. A resource that
// referred to Old now refers to New. CloudFormation deletes no data, but the app starts with an empty table, so the row
// of Old reports a loss.
//
// The two tables need not look alike: the evidence is the property that switches from one to the other. Start at
// findSwitches. Package move detects the same from records, which a stack in CloudFormation does not have.

// A setting is a property or an output that can refer to a resource. user is the logical ID that has the property. A
// list is one setting, since its items may move.
type setting struct {
	user, userType string // an output has no type
	path           value.Path
}

// usage maps each resource to the settings of one template that refer to it. A resource of another stack has the key
// STACK:ID.
type usage map[string][]setting

func usageOf(g *template.Graph) usage {
	u := usage{}
	if g == nil {
		return u
	}
	unknown := func(string, string) (value.Value, bool) { return value.Value{}, false }
	for _, r := range g.Resources {
		u.add(setting{user: r.ID, userType: r.Type}, value.OfMap(valuesOf(r.WrittenProperties(unknown))))
	}
	for name, w := range g.WrittenOutputs(unknown) {
		u.add(setting{user: "Outputs." + name}, w.Value)
	}
	return u
}

func (u usage) add(at setting, v value.Value) {
	if v.Kind() != value.Object {
		for _, id := range plan.Awaited(v) {
			u[id] = append(u[id], at)
		}
		return
	}
	for name, member := range v.Fields() {
		u.add(setting{user: at.user, userType: at.userType, path: at.path.Child(name)}, member)
	}
}

// of leaves out the resource's own parts, such as a bucket's policy.
func (u usage) of(name, typ string) []setting {
	return lists.Filter(u[name], func(s setting) bool { return s.userType == "" || state.Service(s.userType) != state.Service(typ) })
}

// A dataStore is a resource with an app's data.
type dataStore struct {
	*row
	name         string    // STACK:ID, if it is of an earlier stack
	lost, gained []setting // those of this stack that stop and begin to name it
	isUsed       bool      // by its own stack's deployed or new template
}

// containsSameAs is true of a table and a global table, for example.
func (d dataStore) containsSameAs(other dataStore) bool {
	return state.Service(d.Type) == state.Service(other.Type) && d.schema.Data == other.schema.Data
}

// takenFrom counts the settings that switch from old to d.
func (d dataStore) takenFrom(old dataStore) int {
	return len(old.lost) - len(without(old.lost, d.gained))
}

func without(all, some []setting) []setting {
	return lists.Filter(all, func(s setting) bool { return !slices.Contains(some, s) })
}

// dataStores returns those of this stack, and those that the app's earlier stacks create or retain.
func (f *forecaster) dataStores(rows []*row) (own, earlier []dataStore) {
	oldUsage, nextUsage := usageOf(f.old), usageOf(f.next)
	isUser := func(s setting) bool { return !resource.IsCustom(s.userType) } // One that empties a bucket does not need its data.
	for _, r := range lists.Filter(rows, (*row).containsAppData) {
		was, now := oldUsage.of(r.ID, r.Type), nextUsage.of(r.ID, r.Type)
		isUsed := slices.ContainsFunc(slices.Concat(was, now), isUser)
		own = append(own, dataStore{row: r, name: r.ID, lost: without(was, now), gained: without(now, was), isUsed: isUsed})
	}
	// f.before has the stacks that are deployed earlier. A stack's field after has what its deploy leaves to later
	// stacks, including the data stores that it creates or retains, and for which findSwitches found no partner.
	for _, earlierStack := range f.before {
		for _, d := range earlierStack.after.unpaired {
			name := plan.Qualified(earlierStack.Name(), d.ID)
			gained := nextUsage.of(name, d.Type)
			earlier = append(earlier, dataStore{row: d.row, name: name, gained: gained, isUsed: d.isUsed})
		}
	}
	return own, earlier
}

// findSwitches finds the data that stays behind. It first follows the properties that switch, and then guesses among the rest.
func (f *forecaster) findSwitches(rows []*row) {
	if !slices.ContainsFunc(rows, (*row).containsAppData) {
		return
	}
	own, earlier := f.dataStores(lists.Filter(rows, func(r *row) bool { return !f.isGone(r.ID) }))
	all := slices.Concat(own, earlier)
	paired := map[*row]bool{}
	for _, old := range own {
		successors := old.successorsAmong(all)
		old.switchTo(successors)
		for _, next := range successors {
			paired[old.row] = true
			paired[next.row] = true
		}
	}
	isUnpaired := func(d dataStore) bool {
		comesOrStaysBehind := d.Action == action.Create || d.Action == action.Retain
		return comesOrStaysBehind && !paired[d.row] && !d.LeavesData
	}
	f.after.unpaired = lists.Filter(own, isUnpaired)
	left := lists.Filter(all, isUnpaired)
	for _, d := range f.after.unpaired {
		if successors := lists.Filter(left, d.mayBeReplacedBy); len(successors) > 0 {
			d.riskLoss(words.ForecastMayStayBehind.With(storeNames(successors), d.schema.Data))
		}
		// The forecast of an earlier stack is finished, so the new resource's row has to say it.
		if olds := lists.Filter(earlier, func(old dataStore) bool { return old.mayBeReplacedBy(d) }); len(olds) > 0 {
			d.riskLoss(words.ForecastStartsWithout.With(storeNames(olds), d.schema.Data))
		}
	}
}

// successorsAmong returns the data stores to which the most settings switch from d. The count matters because one
// policy may name several tables, while an environment variable names only one.
func (d dataStore) successorsAmong(all []dataStore) []dataStore {
	alike := lists.Filter(all, d.containsSameAs)
	most := 1
	for _, next := range alike {
		most = max(most, next.takenFrom(d))
	}
	return lists.Filter(alike, func(next dataStore) bool { return next.takenFrom(d) == most })
}

// switchTo notes the loss on the row that changes.
func (d dataStore) switchTo(successors []dataStore) {
	// A successor is one of three kinds:
	//   - created or replaced (makesObject), so it starts empty;
	//   - in its stack already (not BringsNew), so it may or may not have the data;
	//   - imported (BringsNew, but not makesObject). It may be the very same table as d, so it is in neither list.
	empty := lists.Filter(successors, func(next dataStore) bool { return next.makesObject() })
	deployed := lists.Filter(successors, func(next dataStore) bool { return !next.BringsNew() })
	switch {
	case d.Action == action.Retain && len(empty) > 0:
		d.startEmptyAs(storeNames(empty))
	case d.Action == action.Retain && len(deployed) > 0:
		d.riskLoss(words.ForecastMayStayBehind.With(storeNames(deployed), d.schema.Data))
	case !d.Removal:
		for _, next := range lists.Filter(empty, dataStore.isOwn) {
			next.riskLoss(words.ForecastStartsWithout.With(d.name, d.schema.Data))
		}
	}
}

func (d dataStore) isOwn() bool { return d.name == d.ID }

// mayBeReplacedBy reports whether the new data store next seems to replace the retained d, although no changed property
// connects them. That happens if the dependent resources are also renamed, or move to another stack.
func (d dataStore) mayBeReplacedBy(next dataStore) bool {
	goesAndComes := d.Action == action.Retain && next.Action == action.Create
	areUsed := d.isUsed && next.isUsed
	seemRelated := areUsed || d.ID == next.ID
	return goesAndComes && d.containsSameAs(next) && seemRelated
}

func (r *row) startEmptyAs(successor string) {
	r.LeavesData = true
	r.Lose(words.StartsEmptyAs.With(successor, r.schema.Data))
}

func storeNames(stores []dataStore) string {
	return strings.Join(lists.Map(stores, func(d dataStore) string { return d.name }), " or ")
}

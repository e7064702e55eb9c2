package deploy

import (
	"context"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/schedule"
)

type node struct {
	schedule.Node
	work func(context.Context)
}

// allApplied names the node that ends when only removals are left.
const allApplied = "all applied"

// order knows which nodes an item has to wait for.
type order struct {
	*deployment
	applied  map[string]string       // ID → node that creates or updates it
	usable   map[string]string       // ID → node after which a dependent may be created
	unlinked map[record.Ref][]string // record → nodes after which it depends on nothing
	removed  map[record.Ref]int      // record → index of the item that removes it
}

func (d *deployment) order() order {
	o := order{d, map[string]string{}, map[string]string{}, map[record.Ref][]string{}, map[record.Ref]int{}}
	for i := range d.req.Plan.Items {
		it, name := &d.req.Plan.Items[i], strconv.Itoa(i)
		first := name
		if d.releasesEarly(it) {
			first = released(name)
		}
		if it.Removal {
			ref := record.Ref{ID: it.ID, Gen: it.Gen}
			o.unlinked[ref], o.removed[ref] = []string{first}, i
			continue
		}
		o.applied[it.ID], o.usable[it.ID] = name, first
		if rec := d.records.Current(it.ID); rec != nil {
			o.unlinked[rec.Ref()] = []string{name, "old " + name}
		}
	}
	return o
}

// nodes returns the plan's items, and a node for the old generation of each replacement.
func (d *deployment) nodes() []node {
	o, need := d.order(), d.only()
	out := []node{{schedule.Node{Name: allApplied}, func(context.Context) {}}}
	for i := range d.req.Plan.Items {
		it := &d.req.Plan.Items[i]
		if need != nil && !need[it.ID] {
			continue
		}
		n := schedule.Node{Name: strconv.Itoa(i), After: o.before(it)}
		if !it.Removal {
			out[0].After = append(out[0].After, n.Name)
		}
		if d.releasesEarly(it) {
			out = append(out, d.split(n, it)...)
		} else {
			out = append(out, node{n, func(ctx context.Context) { d.runItem(ctx, it, nil) }})
		}
		if it.Action == action.Replace || it.MayBeReplaced() {
			old := schedule.Node{Name: "old " + n.Name, After: append(pick(o.applied, d.users[it.ID]), n.Name)}
			if rec := d.records.Current(it.ID); rec != nil {
				old.After = append(old.After, o.beforeRemoval(rec.Ref())...)
			}
			out = append(out, node{old, func(ctx context.Context) { d.removeReplaced(ctx, it) }})
		}
	}
	return out
}

func (o order) before(it *plan.Item) []string {
	switch {
	case it.Removal:
		return append(pick(o.applied, it.DependsOn), o.beforeRemoval(record.Ref{ID: it.ID, Gen: it.Gen})...)
	case it.Action == action.Create:
		return pick(o.usable, it.DependsOn)
	case it.Order == plan.DeleteFirst:
		return append(pick(o.applied, it.DependsOn), o.removedUsers(it.ID)...)
	}
	return pick(o.applied, it.DependsOn)
}

// removedUsers returns the removals of a resource's dependents. It omits those that wait for anything, which could form a cycle.
func (o order) removedUsers(id string) (names []string) {
	rec := o.records.Current(id)
	if rec == nil {
		return nil
	}
	for _, user := range o.records.Users(rec.Ref()) {
		if i, ok := o.removed[user]; ok && len(o.before(&o.req.Plan.Items[i])) == 0 {
			names = append(names, strconv.Itoa(i))
		}
	}
	return names
}

// beforeRemoval follows the recorded dependencies, because the template may have reversed them since (S22).
func (o order) beforeRemoval(ref record.Ref) (names []string) {
	for _, user := range o.records.Users(ref) {
		names = append(names, o.unlinked[user]...)
	}
	if o.req.OnFailure != nil || o.deletesLast(ref) { // a rollback cannot undo a delete
		names = append(names, allApplied)
	}
	return names
}

func pick(nodes map[string]string, ids []string) (names []string) {
	for _, id := range ids {
		names = append(names, nodes[id])
	}
	return names
}

// only returns the IDs of --only and their dependencies, or nil for all.
func (d *deployment) only() map[string]bool {
	if len(d.req.Only) == 0 {
		return nil
	}
	need, _ := d.req.Plan.WithDependencies(d.req.Only)
	return need
}

// users maps each ID to its dependents in the template.
func users(p *plan.Plan) map[string][]string {
	out := map[string][]string{}
	for i := range p.Items {
		for _, dep := range p.Items[i].DependsOn { // a removal lists its dependents here
			if dep != p.Items[i].ID && !p.Items[i].Removal {
				out[dep] = append(out[dep], p.Items[i].ID)
			}
		}
	}
	return out
}

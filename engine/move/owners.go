package move

import (
	"path"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file matches CDK resources by their owners. The owner is the resource one level up in the construct tree: a
// function owns its ServiceRole. The roles of different functions often have equal properties, so the owner is better
// evidence.

// A constructTree indexes the removed and the new resources of one CDK stack by construct path.
type constructTree struct {
	graph              *template.Graph
	recorded, declared *names.Table
	removed            map[string]*record.Record
	added              map[string]*template.Resource
	addedStems         map[string]bool             // see names.Stem
	dependents         map[string][]*record.Record // by path: the dependents of removed resources at or below it
}

// tree returns the constructs of a stack. It builds them on first use.
func (d *detector) tree(stack string) *constructTree {
	if t := d.trees[stack]; t != nil {
		return t
	}
	s := d.stacks[slices.IndexFunc(d.stacks, func(s Stack) bool { return s.ID.Name == stack })]
	t := &constructTree{graph: s.Graph, recorded: record.Names(s.Records), declared: plan.TemplateNames(s.Graph),
		removed: map[string]*record.Record{}, added: map[string]*template.Resource{}, addedStems: map[string]bool{},
		dependents: map[string][]*record.Record{}}
	for _, r := range s.Graph.Resources {
		if d.current[s.address(r.ID)] == nil && r.Construct() != "" {
			t.added[t.declared.Path(r.ID)] = r
			t.addedStems[names.Stem(t.declared.Path(r.ID))] = true
		}
	}
	for i := range s.Records {
		if r := &s.Records[i]; d.current[r.Address()] == r {
			t.addRecord(r)
		}
	}
	d.trees[stack] = t
	return t
}

func (t *constructTree) addRecord(r *record.Record) {
	if t.graph.Resource(r.ID) == nil && r.Construct != "" && hasObject(r) {
		t.removed[t.recorded.Path(r.ID)] = r
	}
	for _, used := range r.DependsOn {
		if t.graph.Resource(used.ID) != nil {
			continue
		}
		for at := t.recorded.Path(used.ID); at != ""; at = names.Parent(at) {
			t.dependents[at] = append(t.dependents[at], r)
		}
	}
}

// explains reports whether a rename accounts for every dependent of the old construct. Each dependent must either
// depend on the new construct now, or be renamed along with the construct. A function that was removed with its route
// is therefore not mistaken for a new function that has another route.
func (t *constructTree) explains(rename names.Rename) bool {
	isInNew := func(id string) bool { return names.Within(t.declared.Path(id), rename.To) }
	isUnexplained := func(dependent *record.Record) bool {
		if stays := t.graph.Resource(dependent.ID); stays != nil {
			return !slices.ContainsFunc(stays.DependsOn, isInNew)
		}
		return !t.hasCounterpart(dependent, rename)
	}
	return !slices.ContainsFunc(t.dependents[rename.From], isUnexplained)
}

// hasCounterpart reports whether a rename, or that of an enclosing construct, turns a removed resource into a new one.
func (t *constructTree) hasCounterpart(removed *record.Record, rename names.Rename) bool {
	isAdded := func(stem string) bool { return t.addedStems[stem] }
	if slices.ContainsFunc(rename.Apply(t.recorded.Path(removed.ID)), isAdded) {
		return true
	}
	outer, ok := rename.Outer()
	return ok && t.hasCounterpart(removed, outer)
}

// owners holds the removed owner of a removed resource, and the new owner of a new resource.
type owners struct {
	tree     *constructTree
	old      *record.Record
	new      *template.Resource
	from, to string // their paths
}

// ownersOf returns the owners of a removed and a new resource in the same stack. ok is true only if the old owner is
// removed too and holds no data, and the new owner is new too and is neither a revision nor a custom resource.
func (d *detector) ownersOf(old, new record.Address) (o owners, ok bool) {
	if old.Stack != new.Stack || d.current[old].Construct == "" {
		return o, false
	}
	t := d.tree(old.Stack)
	o = owners{tree: t, from: names.Parent(t.recorded.Path(old.ID)), to: names.Parent(t.declared.Path(new.ID))}
	o.old = t.removed[o.from]
	o.new = t.added[o.to]
	if o.old == nil || o.new == nil {
		return o, false
	}
	return o, KeepsItsObject(o.new.Schema) && !d.containsData(o.old.Address())
}

// mayBeOne reports whether the new owner can be the old one under another name.
func (o owners) mayBeOne() bool {
	return o.old.Type == o.new.Type && o.tree.explains(names.NewRename(o.from, o.to))
}

// isPart reports whether a match is based only on equal properties, and its resources hold no data.
func (d *detector) isPart(m Match) bool {
	return m.Evidence == SameSettings && !d.containsData(m.Old[0])
}

// splitByOwner resolves ambiguous matches by the resources' owners, as when two functions are renamed in one release.
func (d *detector) splitByOwner(matches []Match) (split []Match) {
	for _, m := range matches {
		if m.Certain() || !d.isPart(m) {
			split = append(split, m)
			continue
		}
		candidates := map[record.Address][]record.Address{}
		claims := map[record.Address]int{}
		for _, old := range m.Old {
			candidates[old] = d.withLikeOwner(old, m.New)
			for _, at := range candidates[old] {
				claims[at]++
			}
		}
		rest := m
		for _, old := range m.Old {
			if news := candidates[old]; len(news) == 1 && claims[news[0]] == 1 {
				split = append(split, Match{Old: []record.Address{old}, New: news, Evidence: m.Evidence})
				rest.Old = lists.Without(rest.Old, old)
				rest.New = lists.Without(rest.New, news[0])
			}
		}
		if len(rest.Old) > 0 && len(rest.New) > 0 {
			split = append(split, rest)
		}
	}
	return split
}

// withLikeOwner returns the new resources whose owner may be the renamed owner of old. It prefers owners that kept
// their own name while an enclosing construct was renamed.
func (d *detector) withLikeOwner(old record.Address, news []record.Address) []record.Address {
	sameName := lists.Filter(news, func(at record.Address) bool {
		o, ok := d.ownersOf(old, at)
		return ok && path.Base(o.from) == path.Base(o.to)
	})
	return lists.Filter(lists.Or(sameName, news), func(at record.Address) bool {
		o, ok := d.ownersOf(old, at)
		return ok && o.mayBeOne()
	})
}

// judgeByOwners checks each match of construct parts whose owners are unmatched. If the new owner may be the old one,
// renamed and edited, it adds a match for the owners. Otherwise it drops the match, because the constructs are
// unrelated. A part that holds a network address, such as an Elastic IP, always keeps its match.
func (d *detector) judgeByOwners(matches []Match) (judged []Match) {
	matched := endsOf(matches)
	for _, m := range matches {
		if !m.Certain() || !d.isPart(m) {
			judged = append(judged, m)
			continue
		}
		o, ok := d.ownersOf(m.Old[0], m.New[0])
		if !ok {
			judged = append(judged, m)
			continue
		}
		from := o.old.Address()
		to := record.Address{Stack: from.Stack, ID: o.new.ID}
		switch {
		case matched[from] || matched[to]:
			judged = append(judged, m)
		case o.mayBeOne():
			judged = append(judged, m, Match{Old: []record.Address{from}, New: []record.Address{to}, Evidence: SameParts})
			matched[from] = true
			matched[to] = true
		case d.declared(m.New[0]).Schema.Address != "":
			judged = append(judged, m)
		}
	}
	return judged
}

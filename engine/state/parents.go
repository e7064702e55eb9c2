package state

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// ParentIndex finds the resources that AWS deletes with their parent. For example, deleting an API deletes its
// integrations and routes, regardless of their DeletionPolicy.
type ParentIndex struct {
	provider     func(typ string) (resource.Provider, bool)
	parentParams map[string][]string // by type: the params that identify a resource's parent
	namesParent  map[string]bool     // the set of all such params, to rule out most objects quickly
	state        *Stack
	byName       func() map[string][]*record.Record
}

// NewParentIndex indexes a stack as it is now.
func NewParentIndex(provider func(typ string) (resource.Provider, bool), s *Stack) *ParentIndex {
	n := &ParentIndex{provider: provider, parentParams: map[string][]string{}, namesParent: map[string]bool{}, state: s, byName: sync.OnceValue(s.byName)}
	for r := range s.All {
		n.addType(r.Type)
	}
	for _, t := range slices.Concat(s.Tombstones(), s.OthersRetained) {
		n.addType(t.Type)
	}
	return n
}

func (n *ParentIndex) addType(typ string) {
	if _, known := n.parentParams[typ]; known {
		return
	}
	n.parentParams[typ] = nil
	if p, ok := n.provider(typ); ok {
		n.parentParams[typ] = p.Schema().Parent
		for _, param := range n.parentParams[typ] {
			n.namesParent[param] = true
		}
	}
}

// KeptChildren lists the children of r that are retained or owned by another stack, but that AWS would delete along
// with r. For example, deleting an API deletes its stages, even those with DeletionPolicy: Retain (S25).
//
// now holds the current records. wanted reports whether the template still declares a resource. goesFirst reports
// whether another stack deletes its child before r is deleted.
func (n *ParentIndex) KeptChildren(now *Stack, r *record.Record, wanted func(id string) bool, goesFirst func(record.Record) bool) []string {
	if r == nil || len(r.Key) != 1 || !n.mayBeParent(r.Key) {
		return nil
	}
	within := func(typ string, key resource.Key) bool {
		return slices.ContainsFunc(n.parentParams[typ], func(param string) bool { return r.Key[param] != "" && key[param] == r.Key[param] })
	}
	var out []string
	for _, c := range now.Records() {
		policy := c.DeletionPolicy
		if c.Status == record.Retired || wanted(c.ID) {
			policy = c.UpdateReplacePolicy
		}
		if Keeps(policy) && !n.state.OverridesPolicy(&c) && within(c.Type, c.Key) {
			out = append(out, words.InsideToKeep.With(c.ID, c.Physical).String())
		}
	}
	for _, c := range n.state.Others {
		if within(c.Type, c.Key) && !goesFirst(c) {
			out = append(out, words.InsideOfStack.With(c.ID, c.Physical, c.Stack.Name).String())
		}
	}
	for _, t := range now.Tombstones() {
		if t.Why == record.WhyRetained && within(t.Type, t.Key) {
			out = append(out, words.InsideKept.With(t.ID).String())
		}
	}
	for _, t := range n.state.OthersRetained {
		if within(t.Type, t.Key) && !n.isRecorded(t.Type, t.Key) {
			out = append(out, words.InsideKept.With(words.OfOtherStack.With(t.ID, t.Stack.Name).String()).String())
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// IsVersionOf reports whether key identifies a version of parent, such as a Lambda version. Such a key contains the
// parent's ARN followed by a version number. AWS deletes the version with its parent.
func IsVersionOf(typ string, key resource.Key, parent *record.Record) bool {
	arn := parent.Output.Text("Arn")
	if arn == "" || Service(typ) != Service(parent.Type) {
		return false
	}
	for _, part := range key {
		qualifier, isQualified := strings.CutPrefix(part, arn+":")
		if _, err := strconv.Atoi(qualifier); isQualified && err == nil {
			return true
		}
	}
	return false
}

// isRecorded reports whether any stack has a record of the object. If a stack has taken over a retained object, that
// record overrides the tombstone.
func (n *ParentIndex) isRecorded(typ string, key resource.Key) bool {
	for r := range n.state.All {
		if r.Type == typ && r.Key.Equal(key) {
			return true
		}
	}
	return false
}

// mayBeParent reports whether the key contains a param that some type uses to identify its parent.
func (n *ParentIndex) mayBeParent(key resource.Key) bool {
	for param := range key {
		if n.namesParent[param] {
			return true
		}
	}
	return false
}

// ParentsOf returns the records of a child's parents, such as a policy's role. A parent belongs to the same service,
// and an immutable part of the child's key refers to it.
func (n *ParentIndex) ParentsOf(child *record.Record) (parents []*record.Record) {
	p, ok := n.provider(child.Type)
	if !ok || child.Refused() {
		return nil
	}
	address := p.Schema().Place(SentParams(child))
	maps.Copy(address, RecordedKey(child))
	for _, part := range slices.Sorted(maps.Keys(address)) {
		if f := p.Schema().Param(part); f == nil || f.Mode == resource.Mutable {
			continue
		}
		for name := range strings.FieldsSeq(address[part]) {
			for _, r := range n.byName()[name] {
				related := r.Type != child.Type && Service(r.Type) == Service(child.Type)
				if related && pointsTo(address, part, name, r) && !slices.Contains(parents, r) {
					parents = append(parents, r)
				}
			}
		}
	}
	return parents
}

// pointsTo reports whether address[part], a property that locates a child resource, refers to r. name is a value of
// that property, and is already known to equal r's physical ID or ARN.
//
// An equal name is not enough: an instance profile is often named like its role. Registry schemas do not say which type
// a property refers to, and a template may specify the parent as a literal, so pointsTo uses three heuristics.
func pointsTo(address resource.Key, part, name string, r *record.Record) bool {
	isARN := strings.HasPrefix(name, "arn:")
	noun := r.Type[strings.LastIndexByte(r.Type, ':')+1:]
	partNamesType := strings.Contains(part, noun)                            // as RoleName does for a Role
	sharesKeyPart := part != "Name" && r.Key[part] != "" && len(address) > 1 // as the ApiId of a route does
	return isARN || partNamesType || sharesKeyPart
}

// byName indexes all records by physical ID and ARN.
func (s *Stack) byName() map[string][]*record.Record {
	out := map[string][]*record.Record{}
	for r := range s.All {
		for _, name := range []string{r.Physical, r.Output.Text("Arn")} {
			out[name] = append(out[name], r)
		}
	}
	return out
}

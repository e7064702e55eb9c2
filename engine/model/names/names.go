// Package names gives each resource of a stack the name that a person wrote.
//
// A generated logical ID such as OrdersSecretA1B2C3D4 is hard to read. Its name is the construct path within the stack, Orders/Secret,
// or the ID without its hash where no path is known. Names are only shown and typed: plans, records and tags go by logical IDs.
// A name must never be able to mean another resource. Start with Table; cdk.go has what is known about the CDK's IDs.
package names

import (
	"iter"
	"sync"
)

// Table has the names of one stack's resources. No two are equal, and none is another resource's logical ID.
// A nil table names everything by its logical ID.
type Table struct {
	// index is built on first use, since a plan without changes names nothing.
	index func() *index
}

type index struct {
	ids  []string // in the order in which they were given
	byID map[string]*entry
}

type entry struct {
	construct string // the path in the CDK app, or ""
	path      string // the name, before it was made unique
	name      string
}

// New makes a table from logical IDs and their paths in a CDK app, which are "" if unknown. If an ID comes twice, its first path counts.
func New(constructs iter.Seq2[string, string]) *Table {
	var ids, paths []string
	for id, construct := range constructs {
		ids = append(ids, id)
		paths = append(paths, construct)
	}
	return &Table{index: sync.OnceValue(func() *index { return newIndex(ids, paths) })}
}

func newIndex(ids, constructs []string) *index {
	t := &index{ids: make([]string, 0, len(ids)), byID: make(map[string]*entry, len(ids))}
	for i, id := range ids {
		construct := constructs[i]
		known := t.byID[id]
		switch {
		case known == nil:
			t.ids = append(t.ids, id)
			t.byID[id] = &entry{construct: construct}
		case known.construct == "":
			known.construct = construct
		}
	}
	if renamed := t.findPaths(); renamed {
		t.makeUnique()
	}
	return t
}

// Of returns the name of a logical ID. An ID that the table lacks is its own name.
func (t *Table) Of(id string) string {
	if e := t.entry(id); e != nil {
		return e.name
	}
	return id
}

// OfEach returns the names of several logical IDs.
func (t *Table) OfEach(ids []string) []string {
	var each []string
	for _, id := range ids {
		each = append(each, t.Of(id))
	}
	return each
}

// Path returns a resource's place in the tree of constructs, with "/" between the levels. The path lacks the suffix
// that makes a name unique, so two resources may share a path.
func (t *Table) Path(id string) string {
	if e := t.entry(id); e != nil {
		return e.path
	}
	return id
}

// Construct returns a resource's whole path in its CDK app, or "".
func (t *Table) Construct(id string) string {
	if e := t.entry(id); e != nil {
		return e.construct
	}
	return ""
}

func (t *Table) entry(id string) *entry {
	if t == nil {
		return nil
	}
	return t.index().byID[id]
}

// findPaths names each resource by its path. It reports whether any path differs from its logical ID.
func (t *index) findPaths() (renamed bool) {
	stacks := t.stackPaths()
	generated := t.hasGeneratedID()
	for id, e := range t.byID {
		switch {
		case e.construct != "":
			e.path = withinStack(e.construct, stacks)
		case generated:
			e.path = withoutHashes(id)
		default:
			e.path = id
		}
		e.name = e.path
		renamed = renamed || e.path != id
	}
	return renamed
}

// makeUnique changes each name that could mean another resource too. For example, the CDK gives an API's deployment a new logical ID
// with each change, so a plan has two of them at one path.
func (t *index) makeUnique() {
	paths := make(map[string]int, len(t.ids))
	for _, e := range t.byID {
		paths[e.path]++
	}
	taken := make(map[string]int, len(t.ids))
	for id, e := range t.byID {
		switch {
		case paths[e.path] == 1: // It keeps its name.
		case e.construct == "" || e.path == id:
			e.name = id
		default:
			e.name = suffixed(e.path, id)
		}
		taken[e.name]++
	}
	for id, e := range t.byID {
		if taken[e.name] > 1 || t.byID[e.name] != nil {
			e.name = id
		}
	}
}

// suffixed adds the end of a logical ID, which is its hash, to a path.
func suffixed(path, id string) string {
	return path + "@" + id[max(len(id)-hashLength, 0):]
}

// IfOther returns the name of a logical ID, or "" if that is the ID itself. It suits a member of JSON that is only there when it adds something.
func (t *Table) IfOther(id string) string {
	if name := t.Of(id); name != id {
		return name
	}
	return ""
}

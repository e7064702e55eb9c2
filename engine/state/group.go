package state

import (
	"slices"
	"strings"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// Data leaves a stack and returns as a group (S93, S73). A group is some data, the retained resources that the data
// depends on, directly or not, and the retained policies and clients that are attached to any of those. A policy brings
// nothing that its document only mentions. Revisions and custom resources are never members.

// SchemaFunc returns the schema of a type, and whether the type is supported.
type SchemaFunc = func(typ string) (*resource.Schema, bool)

// SchemasOf returns the schemas of a cloud's providers.
func SchemasOf(cloud resource.Cloud) SchemaFunc {
	return func(typ string) (*resource.Schema, bool) {
		p, isKnown := cloud.Provider(typ)
		if !isKnown {
			return nil, false
		}
		return p.Schema(), true
	}
}

// Group is some data, and the retained resources that belong with it.
type Group struct {
	Data record.Ref
	// Tombstone is the data's tombstone, or nil if the data has a record.
	Tombstone *record.Tombstone
	Members   []*record.Tombstone
	// FormerKeys are the retained keys that the data used when it left the stack earlier, and has not returned with. They
	// are no members, but whatever was written before then still needs them.
	FormerKeys []*record.Tombstone
}

// Groups returns the stack's groups that have members or former keys. Those whose data has a record come first. A resource can be a
// member of several groups, as a key that two tables share is.
func (s *Stack) Groups(schemaOf SchemaFunc) []Group {
	mayBeMember := func(t record.Tombstone) bool {
		schema, isKnown := schemaOf(t.Type)
		return isRetained(&t) && isKnown && MayJoinGroup(schema)
	}
	if !slices.ContainsFunc(s.Tombstones(), mayBeMember) {
		return nil
	}
	graph := newObjectGraph(s, schemaOf)
	var groups []Group
	for _, data := range graph.objects {
		if !data.schema.ContainsAppData() {
			continue
		}
		group := Group{Data: data.ref, Tombstone: data.tombstone}
		for _, o := range lists.Postorder([]*object{data}, func(o *object) []*object { return o.brings }) {
			if o != data && o.tombstone != nil {
				group.Members = append(group.Members, o.tombstone)
			}
		}
		for _, ref := range data.formerlyUsed {
			key := graph.byRef[ref]
			isRetainedKey := key != nil && key.tombstone != nil && key.schema.EncryptsData
			if isRetainedKey && !slices.Contains(group.Members, key.tombstone) {
				group.FormerKeys = append(group.FormerKeys, key.tombstone)
			}
		}
		if len(group.Members)+len(group.FormerKeys) > 0 {
			groups = append(groups, group)
		}
	}
	return groups
}

func isRetained(t *record.Tombstone) bool { return t.Why == record.WhyRetained && len(t.Key) > 0 }

// MayJoinGroup reports whether a type can belong to a group. Revisions and custom resources cannot.
func MayJoinGroup(schema *resource.Schema) bool {
	return !schema.Revision && !resource.IsCustom(schema.Type)
}

// IsAttachment reports whether a type only exists on another resource: it is a resource policy, or a user pool's client.
func IsAttachment(schema *resource.Schema) bool {
	return schema.PartOf != "" || exposure.IsAttachedPolicy(schema.Exposure)
}

// IsAttached reports whether a policy or client with these params is attached to the object with the given type and
// physical ID. A policy that only mentions the object in its document is not.
func IsAttached(schema *resource.Schema, params value.Map, holderType, holder string) bool {
	var holders []string
	switch {
	case holder == "":
	case schema.PartOf == holderType:
		holders = Scalars(value.OfMap(params))
	case Service(schema.Type) == Service(holderType):
		holders = exposure.PolicyHolders(schema.Exposure, params)
	}
	return slices.ContainsFunc(holders, func(name string) bool {
		endsARN := isARN(name) && (strings.HasSuffix(name, "/"+holder) || strings.HasSuffix(name, ":"+holder))
		return name == holder || endsARN
	})
}

// An object is what a record or the tombstone of a retained resource stands for.
type object struct {
	ref       record.Ref
	schema    *resource.Schema
	physical  string
	params    value.Map
	dependsOn []record.Ref
	tombstone *record.Tombstone // nil if the object has a record

	formerlyUsed []record.Ref // the dependencies of its earlier generations
	brings       []*object    // what belongs to every group that this object belongs to
}

// objectGraph has each object of a stack once, although the object may have had several generations. For example, a
// bucket that was reclaimed by its tags has both a record and its earlier tombstone.
type objectGraph struct {
	objects []*object
	byRef   map[record.Ref]*object
	byID    map[string][]*object
	byName  map[[2]string]*object // by type and physical ID
}

func newObjectGraph(s *Stack, schemaOf SchemaFunc) *objectGraph {
	g := &objectGraph{byRef: map[record.Ref]*object{}, byID: map[string][]*object{}, byName: map[[2]string]*object{}}
	for _, r := range s.Records() {
		schema, isKnown := schemaOf(r.Type)
		if isKnown && MayJoinGroup(schema) && r.Physical != "" && r.Status != record.Creating {
			g.add(&object{ref: r.Ref(), schema: schema, physical: r.Physical, params: r.Params, dependsOn: r.DependsOn}, r.DroppedFrom)
		}
	}
	for _, t := range slices.Backward(s.Tombstones()) {
		schema, isKnown := schemaOf(t.Type)
		if isKnown && MayJoinGroup(schema) && isRetained(&t) {
			g.add(&object{ref: record.Ref{ID: t.ID, Gen: t.Gen}, schema: schema, physical: schema.Physical(t.Key), params: t.Params,
				dependsOn: t.DependsOn, tombstone: &t}, t.DroppedFrom)
		}
	}
	for _, o := range g.objects {
		g.link(o)
	}
	return g
}

// add adds an object, unless a record or a newer tombstone already stands for it. drops has the object's earlier
// generations, by which a dependent may still refer to it.
func (g *objectGraph) add(o *object, drops []record.Departure) {
	ref := o.ref
	name := [2]string{o.schema.Type, o.physical}
	if known := g.byName[name]; known != nil {
		known.formerlyUsed = append(known.formerlyUsed, o.dependsOn...)
		o = known
	} else {
		g.byName[name] = o
		g.objects = append(g.objects, o)
	}
	g.byID[ref.ID] = append(g.byID[ref.ID], o)
	g.byRef[ref] = o
	for _, drop := range drops {
		earlier := record.Ref{ID: ref.ID, Gen: drop.Gen}
		if drop.From.ID == ref.ID && g.byRef[earlier] == nil {
			g.byRef[earlier] = o
		}
	}
}

// link connects an object to its dependencies. An attachment and its holder bring each other.
func (g *objectGraph) link(o *object) {
	isAttachment := IsAttachment(o.schema)
	for _, ref := range o.dependsOn {
		if !isAttachment {
			if used := g.byRef[ref]; used != nil {
				o.brings = append(o.brings, used)
			}
			continue
		}
		for _, holder := range g.byID[ref.ID] {
			if IsAttached(o.schema, o.params, holder.schema.Type, holder.physical) {
				o.brings = append(o.brings, holder)
				holder.brings = append(holder.brings, o)
			}
		}
	}
}

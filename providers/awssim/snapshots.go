package awssim

import (
	"cmp"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// snapshotTime is how long a snapshot is in progress. AWS takes minutes.
const snapshotTime = 200 * time.Millisecond

// snapshotKind has the words in which RDS, ElastiCache and Redshift say the same things about snapshots, from their API models.
// A snapshot is an object of a made-up type whose name ends in "Snapshot".
type snapshotKind struct {
	typeName   string
	noun       string // in the names of operations
	element    string // a snapshot in answers
	identifier string // the member that names a snapshot
	status     string // the member that has its state
	missing    string // code for a missing snapshot
	exists     string // code for a name that is taken
	sources    []snapshotSource
}

// snapshotSource is a kind of database.
type snapshotSource struct {
	member  string // that names one
	types   []string
	missing string                                        // code for a missing one
	part    func(s *Server, c *call, id string) *Resource // if not nil, finds one that is only a part of another object
	refuse  func(of *Resource) *failure                   // if not nil, says why one cannot have a snapshot
}

func (k snapshotKind) operations() []operation {
	target := []string{k.identifier}
	return []operation{
		{"Create" + k.noun, target, k.create},
		{"Describe" + k.noun + "s", target, k.describe},
		{"Delete" + k.noun, target, k.delete},
	}
}

// find returns the database that a call names.
func (source snapshotSource) find(s *Server, c *call) (*Resource, *failure) {
	name := c.need(source.member, shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	for _, typeName := range source.types {
		if database := s.resource(c, typeName, name); database != nil {
			return database, nil
		}
	}
	if source.part != nil {
		if database := source.part(s, c, name); database != nil {
			return database, nil
		}
	}
	return nil, notFound(source.missing, "%s %s not found.", source.member, name)
}

// snapshotNameShape allows no two hyphens in a row, and none at the end.
var snapshotNameShape = newShape(1, 255, `[A-Za-z](-?[A-Za-z0-9])*`)

func (k snapshotKind) create(s *Server, c *call) (any, *failure) {
	name := c.need(k.identifier, snapshotNameShape)
	source := k.sources[0]
	for _, other := range k.sources {
		if c.has(other.member) {
			source = other
		}
	}
	database, f := source.find(s, c)
	if f != nil {
		return nil, f
	}
	snapshot, f := k.take(s, c, source, database, name)
	if f != nil {
		return nil, f
	}
	return tree{k.element: k.show(c, snapshot)}, nil
}

func (k snapshotKind) take(s *Server, c *call, source snapshotSource, database *Resource, name string) (*Resource, *failure) {
	if source.refuse != nil {
		if f := source.refuse(database); f != nil {
			return nil, f
		}
	}
	snapshot, isNew := s.store(c, k.typeName, strings.ToLower(name), nil)
	if !isNew {
		return nil, reject(k.exists, "Cannot create the snapshot because a snapshot with the identifier %s already exists.", name)
	}
	snapshot.Model = properties{k.identifier: snapshot.ID, source.member: database.ID}
	s.startWork(c, snapshot, "creating", snapshotTime)
	return snapshot, nil
}

// deleteSource returns a service's delete of a database, which takes a snapshot if the member final names one.
func (k snapshotKind) deleteSource(name string, source snapshotSource, final, badState string) operation {
	remove := func(s *Server, c *call, database *Resource) (any, *failure) {
		if !database.GoneAt.IsZero() {
			return nil, reject(badState, "%s is already being deleted.", database.ID)
		}
		if c.has(final) {
			whole := snapshotSource{member: source.member} // A delete takes the snapshot of any replication group.
			if _, f := k.take(s, c, whole, database, c.str(final)); f != nil {
				return nil, f
			}
		}
		return tree{}, s.dropResource(c, database, c.now.Add(s.scaled(dbDeleteTime)))
	}
	return operation{name, []string{source.member}, on(source.find, remove)}
}

func (k snapshotKind) show(c *call, snapshot *Resource) tree {
	return merged(snapshot.Model, map[string]any{
		k.status:             cmp.Or(snapshot.pendingWork(c.now), "available"),
		"SnapshotCreateTime": xmlTime(snapshot.CreatedAt),
	})
}

func (k snapshotKind) describe(s *Server, c *call) (any, *failure) {
	all := s.visible(c, k.typeName)
	narrow := func(member string) {
		if c.has(member) {
			all = filter(all, func(r *Resource) bool {
				return strings.EqualFold(c.str(member), models.Text(r.Model, member))
			})
		}
	}
	narrow(k.identifier)
	for _, source := range k.sources {
		narrow(source.member)
	}
	if c.has(k.identifier) && len(all) == 0 {
		return nil, k.notFound(c)
	}
	return tree{k.element + "s": list{k.element, mapped(all, func(r *Resource) any { return k.show(c, r) })}}, nil
}

func (k snapshotKind) delete(s *Server, c *call) (any, *failure) {
	snapshot := s.resource(c, k.typeName, strings.ToLower(c.str(k.identifier)))
	if snapshot == nil {
		return nil, k.notFound(c)
	}
	return tree{k.element: k.show(c, snapshot)}, s.dropResource(c, snapshot, c.now)
}

func (k snapshotKind) notFound(c *call) *failure {
	return notFound(k.missing, "%s %s not found.", k.element, c.str(k.identifier))
}

var redshiftSnapshots = snapshotKind{
	typeName:   "AWS::Redshift::Snapshot",
	noun:       "ClusterSnapshot",
	element:    "Snapshot",
	identifier: "SnapshotIdentifier",
	status:     "Status",
	missing:    "ClusterSnapshotNotFound",
	exists:     "ClusterSnapshotAlreadyExists",
	sources: []snapshotSource{{
		member:  "ClusterIdentifier",
		types:   []string{"AWS::Redshift::Cluster"},
		missing: "ClusterNotFound",
	}},
}

func redshiftOperations() []operation {
	remove := redshiftSnapshots.deleteSource("DeleteCluster", redshiftSnapshots.sources[0], "FinalClusterSnapshotIdentifier", "InvalidClusterState")
	return append(redshiftSnapshots.operations(), remove)
}

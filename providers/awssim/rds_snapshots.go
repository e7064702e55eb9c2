package awssim

import (
	"cmp"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

const (
	dbInstanceType = "AWS::RDS::DBInstance"
	dbClusterType  = "AWS::RDS::DBCluster"
)

// snapshotTime is how long a snapshot is "creating". AWS takes minutes.
const snapshotTime = 200 * time.Millisecond

// snapshotKind names the snapshots of instances or of clusters, as RDS's API model does.
type snapshotKind struct {
	name     string   // of a snapshot in operations and members
	source   string   // the member that names the database
	types    []string // of such databases; Neptune and DocumentDB share RDS's API
	noSource string   // code for a missing database
	missing  string   // code for a missing snapshot
	exists   string   // code for a name that is taken
}

var (
	instanceSnapshots = snapshotKind{
		name: "DBSnapshot", source: "DBInstanceIdentifier", types: []string{dbInstanceType},
		noSource: "DBInstanceNotFound", missing: "DBSnapshotNotFound", exists: "DBSnapshotAlreadyExists",
	}
	clusterSnapshots = snapshotKind{
		name: "DBClusterSnapshot", source: "DBClusterIdentifier", types: []string{dbClusterType, "AWS::Neptune::DBCluster", "AWS::DocDB::DBCluster"},
		noSource: "DBClusterNotFoundFault", missing: "DBClusterSnapshotNotFoundFault", exists: "DBClusterSnapshotAlreadyExistsFault",
	}
)

func (k snapshotKind) typeName() string   { return "AWS::RDS::" + k.name }
func (k snapshotKind) identifier() string { return k.name + "Identifier" }

func snapshotOperations() (all []operation) {
	for _, k := range []snapshotKind{instanceSnapshots, clusterSnapshots} {
		target := []string{k.identifier(), k.source}
		all = append(all,
			operation{"Create" + k.name, target, k.create},
			operation{"Describe" + k.name + "s", target, k.describe},
			operation{"Delete" + k.name, target, k.delete})
	}
	return all
}

// snapshotNameShape allows no two hyphens in a row, and none at the end.
var snapshotNameShape = newShape(1, 255, `[A-Za-z](-?[A-Za-z0-9])*`)

func (k snapshotKind) create(s *Server, c *call) (any, *failure) {
	name := c.need(k.identifier(), snapshotNameShape)
	source := c.need(k.source, shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	var database *Resource
	for _, typeName := range k.types {
		database = cmp.Or(database, s.resource(c, typeName, source))
	}
	if database == nil {
		return nil, notFound(k.noSource, "%s %s not found.", k.source, source)
	}
	if database.Type == dbInstanceType && database.Model["DBClusterIdentifier"] != nil {
		return nil, reject("InvalidParameterValue",
			"The specified instance is a member of a cluster and a snapshot cannot be created directly. "+
				"Please use the CreateDBClusterSnapshot API instead.")
	}
	snapshot, isNew := k.take(s, c, database, name)
	if !isNew {
		return nil, reject(k.exists, "Cannot create the snapshot because a snapshot with the identifier %s already exists.", name)
	}
	return tree{k.name: k.show(c, snapshot)}, nil
}

// take starts a snapshot. It reports false if the name is taken.
func (k snapshotKind) take(s *Server, c *call, database *Resource, name string) (*Resource, bool) {
	snapshot, isNew := s.store(c, k.typeName(), strings.ToLower(name), nil)
	if isNew {
		snapshot.Model = properties{k.identifier(): snapshot.ID, k.source: database.ID, "SnapshotType": "manual"}
		s.startWork(c, snapshot, "creating", snapshotTime)
	}
	return snapshot, isNew
}

func (k snapshotKind) show(c *call, snapshot *Resource) tree {
	return merged(snapshot.Model, map[string]any{
		"Status":             cmp.Or(snapshot.pendingWork(c.now), "available"),
		"SnapshotCreateTime": xmlTime(snapshot.CreatedAt),
	})
}

func (k snapshotKind) describe(s *Server, c *call) (any, *failure) {
	var found []any
	for _, snapshot := range s.visible(c, k.typeName()) {
		fits := func(member string) bool {
			return c.str(member) == "" || strings.EqualFold(c.str(member), models.Text(snapshot.Model, member))
		}
		if fits(k.identifier()) && fits(k.source) && fits("SnapshotType") {
			found = append(found, k.show(c, snapshot))
		}
	}
	if name := c.str(k.identifier()); name != "" && len(found) == 0 {
		return nil, notFound(k.missing, "%s %s not found.", k.name, name)
	}
	return tree{k.name + "s": list{k.name, found}}, nil
}

func (k snapshotKind) delete(s *Server, c *call) (any, *failure) {
	name := c.str(k.identifier())
	snapshot := s.resource(c, k.typeName(), strings.ToLower(name))
	if snapshot == nil {
		return nil, notFound(k.missing, "%s %s not found.", k.name, name)
	}
	return tree{k.name: k.show(c, snapshot)}, s.dropResource(c, snapshot, c.now)
}

// takeUnaskedSnapshot does what RDS's delete handlers do under Cloud Control, which cannot tell them to skip the final snapshot.
// Replicas and members of a cluster get none. Source: DeleteHandler in aws-cloudformation-resource-providers-rds.
func (s *Server) takeUnaskedSnapshot(c *call, database *Resource) {
	kind := clusterSnapshots
	if database.Type == dbInstanceType {
		kind = instanceSnapshots
		for _, name := range []string{"DBClusterIdentifier", "SourceDBInstanceIdentifier", "SourceDBClusterIdentifier"} {
			if database.Model[name] != nil {
				return
			}
		}
	}
	kind.take(s, c, database, "rds-snapshot-"+randomHex(6))
}

package awssim

import (
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

const (
	dbInstanceType = "AWS::RDS::DBInstance"
	dbClusterType  = "AWS::RDS::DBCluster"
)

// dbDeleteTime is how long a database stays readable after its delete. AWS takes minutes.
const dbDeleteTime = time.Second

// Neptune and DocumentDB share RDS's API.
var (
	dbInstances = snapshotSource{
		member:  "DBInstanceIdentifier",
		missing: "DBInstanceNotFound",
		refuse:  refuseClusterMember,
		types:   []string{dbInstanceType, "AWS::Neptune::DBInstance", "AWS::DocDB::DBInstance"},
	}
	dbClusters = snapshotSource{
		member:  "DBClusterIdentifier",
		missing: "DBClusterNotFoundFault",
		types:   []string{dbClusterType, "AWS::Neptune::DBCluster", "AWS::DocDB::DBCluster"},
	}

	instanceSnapshots = snapshotKind{
		typeName:   "AWS::RDS::DBSnapshot",
		noun:       "DBSnapshot",
		element:    "DBSnapshot",
		identifier: "DBSnapshotIdentifier",
		status:     "Status",
		missing:    "DBSnapshotNotFound",
		exists:     "DBSnapshotAlreadyExists",
		sources:    []snapshotSource{dbInstances},
	}
	clusterSnapshots = snapshotKind{
		typeName:   "AWS::RDS::DBClusterSnapshot",
		noun:       "DBClusterSnapshot",
		element:    "DBClusterSnapshot",
		identifier: "DBClusterSnapshotIdentifier",
		status:     "Status",
		missing:    "DBClusterSnapshotNotFoundFault",
		exists:     "DBClusterSnapshotAlreadyExistsFault",
		sources:    []snapshotSource{dbClusters},
	}
)

func databaseOperations() []operation {
	return slices.Concat(instanceSnapshots.operations(), clusterSnapshots.operations(), []operation{
		{"DeleteDBInstance", []string{dbInstances.member}, on(dbInstances.find, (*Server).deleteDBInstance)},
		{"DeleteDBCluster", []string{dbClusters.member}, on(dbClusters.find, (*Server).deleteDBCluster)},
		{"RebootDBInstance", []string{dbInstances.member}, on(dbInstances.find, (*Server).rebootInstance)},
		{"PromoteReadReplica", []string{dbInstances.member}, on(dbInstances.find, (*Server).promoteInstance)},
		{"PromoteReadReplicaDBCluster", []string{dbClusters.member}, on(dbClusters.find, (*Server).promoteCluster)},
	})
}

func refuseClusterMember(instance *Resource) *failure {
	if instance.Model["DBClusterIdentifier"] == nil {
		return nil
	}
	return reject("InvalidParameterValue", "The specified instance is a member of a cluster and a snapshot cannot be created directly.")
}

func (s *Server) deleteDBInstance(c *call, instance *Resource) (any, *failure) {
	f := s.deleteDatabase(c, instanceSnapshots, instance, "InvalidDBInstanceState")
	return tree{"DBInstance": tree{"DBInstanceIdentifier": instance.ID, "DBInstanceStatus": "deleting"}}, f
}

func (s *Server) deleteDBCluster(c *call, cluster *Resource) (any, *failure) {
	f := s.deleteDatabase(c, clusterSnapshots, cluster, "InvalidDBClusterStateFault")
	return tree{"DBCluster": tree{"DBClusterIdentifier": cluster.ID, "Status": "deleting"}}, f
}

// startReplication gives a new read replica its StatusInfos, which no other instance has. Source: DBInstance in the API model.
func (s *Server) startReplication(_ *call, instance *Resource) {
	if models.Text(instance.Model, "SourceDBInstanceIdentifier") != "" {
		instance.Model["StatusInfos"] = []any{map[string]any{"StatusType": "read replication", "Status": "replicating", "Normal": true}}
	}
}

func (s *Server) promoteInstance(_ *call, instance *Resource) (any, *failure) {
	if instance.Model["StatusInfos"] == nil {
		return nil, reject("InvalidDBInstanceState", "DB Instance is not a read replica.")
	}
	delete(instance.Model, "StatusInfos")
	delete(instance.Model, "SourceDBInstanceIdentifier")
	return tree{"DBInstance": tree{"DBInstanceIdentifier": instance.ID}}, nil
}

func (s *Server) promoteCluster(_ *call, cluster *Resource) (any, *failure) {
	if cluster.Model["ReplicationSourceIdentifier"] == nil {
		return nil, reject("InvalidDBClusterStateFault", "DB Cluster is not a read replica.")
	}
	delete(cluster.Model, "ReplicationSourceIdentifier")
	return tree{"DBCluster": tree{"DBClusterIdentifier": cluster.ID}}, nil
}

// failureStates are those in which an instance is deleted only with SkipFinalSnapshot. Source: DeleteDBInstance in the API model.
var failureStates = []string{"failed", "incompatible-network", "incompatible-restore"}

// enterFailureState leaves a new instance in the state with which a fault's message ends, as in "DB Instance is in state: failed".
func enterFailureState(made *Resource, fate *Fault) {
	for _, state := range failureStates {
		if made.Type == dbInstanceType && fate != nil && strings.HasSuffix(fate.Message, ": "+state) {
			made.Model["DBInstanceStatus"] = state
		}
	}
}

// deleteDatabase wants a decision about the final snapshot, except for a member of a cluster, which has no data of its own.
func (s *Server) deleteDatabase(c *call, kind snapshotKind, database *Resource, badState string) *failure {
	source := kind.sources[0]
	final := c.str("FinalDBSnapshotIdentifier")
	skip := isTrue(c.boolean("SkipFinalSnapshot"))
	isMember := source.refuse != nil && source.refuse(database) != nil
	switch {
	case !database.GoneAt.IsZero():
		return reject(badState, "%s is already being deleted.", database.ID)
	case protection(database.Model) != "":
		return reject("InvalidParameterCombination", "Cannot delete protected %s, please disable deletion protection and try again.", database.ID)
	case !skip && slices.Contains(failureStates, models.Text(database.Model, "DBInstanceStatus")):
		return reject(badState, "%s is in a failure state, so no final snapshot can be taken.", database.ID)
	case skip && final != "":
		return reject("InvalidParameterCombination", "FinalDBSnapshotIdentifier cannot be specified when SkipFinalSnapshot is true.")
	case !skip && final == "" && !isMember:
		return reject("InvalidParameterCombination", "FinalDBSnapshotIdentifier is required unless SkipFinalSnapshot is specified.")
	}
	if user := s.userOf(c, database); user != nil {
		return reject(badState, "%s cannot be deleted, it still contains %s.", database.ID, user.ID)
	}
	if final != "" {
		if _, f := kind.take(s, c, source, database, final); f != nil {
			return f
		}
	}
	return s.dropResource(c, database, c.now.Add(s.scaled(dbDeleteTime)))
}

// takeUnaskedSnapshot does what RDS's delete handlers do under Cloud Control, which cannot tell them to skip the final snapshot.
// Replicas and members of a cluster get none. Source: DeleteHandler in aws-cloudformation-resource-providers-rds.
func (s *Server) takeUnaskedSnapshot(c *call, database *Resource) {
	kind := clusterSnapshots
	if database.Type == dbInstanceType {
		if database.Model["SourceDBInstanceIdentifier"] != nil || database.Model["SourceDBClusterIdentifier"] != nil {
			return
		}
		kind = instanceSnapshots
	}
	kind.take(s, c, kind.sources[0], database, "rds-snapshot-"+randomHex(6)) // it refuses only a member of a cluster
}

// forgetManagedPassword drops the password of a database whose service has begun to manage it.
func (s *Server) forgetManagedPassword(_ *call, model map[string]any) *failure {
	if model["ManageMasterUserPassword"] == true {
		delete(model, "MasterUserPassword")
	}
	return nil
}

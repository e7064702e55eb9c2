package cloudcontrol

import (
	"reclaim/engine/model/resource"
	"reclaim/providers/aws/wire"
)

// readReplicas has the databases whose handlers accept the removal of the source, and promote nothing. An instance's handler
// does not see that removal, because the source is write-only, and a cluster's handler never promotes. An instance's
// SourceDBClusterIdentifier is not write-only, so its removal works.
var readReplicas = map[string]*resource.Replica{
	"AWS::RDS::DBInstance": {
		Source:        "SourceDBInstanceIdentifier",
		IsReplicating: func(o *resource.Observation) bool { return len(o.Output["StatusInfos"].Items()) > 0 },
		PromoteCommand: func(key resource.Key) []string {
			return []string{"aws", "rds", "promote-read-replica", "--db-instance-identifier", key["DBInstanceIdentifier"]}
		},
	},
	"AWS::RDS::DBCluster": {
		Source:        "ReplicationSourceIdentifier",
		IsReplicating: func(o *resource.Observation) bool { return !wire.Empty(o.Params["ReplicationSourceIdentifier"]) },
		PromoteCommand: func(key resource.Key) []string {
			return []string{"aws", "rds", "promote-read-replica-db-cluster", "--db-cluster-identifier", key["DBClusterIdentifier"]}
		},
	},
}

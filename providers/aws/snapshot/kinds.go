package snapshot

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// kind says how a service takes snapshots. The names come from the services' API models.
type kind struct {
	service          api.Service
	create, describe string // operations

	sourceMember string // names the object in the create
	// sourceOf replaces sourceMember where it takes a read to name the object. It may be nil.
	sourceOf    func(ctx context.Context, c *api.Client, source string) (value.Map, error)
	nameMember  string // takes our name for the snapshot
	finalMember string // takes that name in the service's delete; "" if the delete takes no snapshot
	longestName int
	assignedID  string // has the snapshot's ID in the answer; "" where our name is its ID
	idMember    string // asks describe for one snapshot

	// The path to a snapshot's status in the answer of describe. item is "" where the list has no name for its items.
	list, item, status string
}

// listed returns the snapshots in an answer of describe.
func (k kind) listed(answer value.Map) []value.Value {
	if k.item == "" {
		return api.Items(answer[k.list])
	}
	return api.Items(answer[k.list].Get(k.item))
}

const (
	dbInstance = "AWS::RDS::DBInstance"
	dbCluster  = "AWS::RDS::DBCluster"
)

var kinds = map[string]kind{
	dbInstance:                database("DBSnapshot", "DBInstanceIdentifier"),
	dbCluster:                 database("DBClusterSnapshot", "DBClusterIdentifier"),
	"AWS::DocDB::DBCluster":   database("DBClusterSnapshot", "DBClusterIdentifier"),
	"AWS::Neptune::DBCluster": database("DBClusterSnapshot", "DBClusterIdentifier"),

	"AWS::ElastiCache::CacheCluster":     cache(nil),
	"AWS::ElastiCache::ReplicationGroup": cache(groupOrMember),

	"AWS::EC2::Volume": {
		service:      EC2,
		create:       "CreateSnapshot",
		describe:     "DescribeSnapshots",
		sourceMember: "VolumeId",
		nameMember:   "Description",
		longestName:  255,
		assignedID:   "snapshotId",
		idMember:     "SnapshotId.1",
		list:         "snapshotSet",
		status:       "status",
	},
	"AWS::Redshift::Cluster": {
		service:      Redshift,
		create:       "CreateClusterSnapshot",
		describe:     "DescribeClusterSnapshots",
		sourceMember: "ClusterIdentifier",
		nameMember:   "SnapshotIdentifier",
		finalMember:  "FinalClusterSnapshotIdentifier",
		longestName:  255,
		idMember:     "SnapshotIdentifier",
		list:         "Snapshots",
		item:         "Snapshot",
		status:       "Status",
	},
}

// RDS also serves DocumentDB and Neptune.
var RDS = api.Service{
	ID:     "RDS",
	Host:   "rds",
	Speaks: api.Query("2014-10-31"),
	Codes: map[string]resource.Kind{
		"DBInstanceNotFound":              resource.NotFound,
		"DBClusterNotFoundFault":          resource.NotFound,
		"DBSnapshotNotFound":              resource.NotFound,
		"DBClusterSnapshotNotFoundFault":  resource.NotFound,
		"DBProxyNotFoundFault":            resource.NotFound,
		"DBProxyTargetGroupNotFoundFault": resource.NotFound,
		"InvalidDBProxyStateFault":        resource.Busy,
		"InvalidDBInstanceState":          resource.Busy,
		"InvalidDBClusterStateFault":      resource.Busy,
	},
}

// ElastiCache serves caches and replication groups.
var ElastiCache = api.Service{
	ID:     "ElastiCache",
	Host:   "elasticache",
	Speaks: api.Query("2015-02-02"),
	Codes: map[string]resource.Kind{
		"CacheClusterNotFound":          resource.NotFound,
		"ReplicationGroupNotFoundFault": resource.NotFound,
		"SnapshotNotFoundFault":         resource.NotFound,
		"InvalidCacheClusterState":      resource.Busy,
		"InvalidReplicationGroupState":  resource.Busy,
	},
}

// EC2 serves volumes.
var EC2 = api.Service{
	ID:     "EC2",
	Host:   "ec2",
	Speaks: api.EC2Query("2016-11-15"),
	Codes: map[string]resource.Kind{
		"InvalidSnapshot.NotFound":              resource.NotFound,
		"InvalidVolume.NotFound":                resource.NotFound,
		"IncorrectState":                        resource.Busy,
		"VolumeInUse":                           resource.Busy,
		"SnapshotCreationPerVolumeRateExceeded": resource.Throttled,
	},
}

// Redshift serves provisioned clusters.
var Redshift = api.Service{
	ID:     "Redshift",
	Host:   "redshift",
	Speaks: api.Query("2012-12-01"),
	Codes: map[string]resource.Kind{
		"ClusterNotFound":         resource.NotFound,
		"ClusterSnapshotNotFound": resource.NotFound,
		"InvalidClusterState":     resource.Busy,
	},
}

// database is the kind of RDS's snapshots, whose operations and members are named after the noun.
func database(noun, sourceMember string) kind {
	return kind{
		service:      RDS,
		create:       "Create" + noun,
		describe:     "Describe" + noun + "s",
		sourceMember: sourceMember,
		nameMember:   noun + "Identifier",
		finalMember:  "FinalDBSnapshotIdentifier",
		longestName:  63,
		idMember:     noun + "Identifier",
		list:         noun + "s",
		item:         noun,
		status:       "Status",
	}
}

func cache(sourceOf func(context.Context, *api.Client, string) (value.Map, error)) kind {
	return kind{
		service:      ElastiCache,
		create:       "CreateSnapshot",
		describe:     "DescribeSnapshots",
		sourceMember: "CacheClusterId",
		sourceOf:     sourceOf,
		nameMember:   "SnapshotName",
		finalMember:  "FinalSnapshotIdentifier",
		longestName:  50,
		idMember:     "SnapshotName",
		list:         "Snapshots",
		item:         "Snapshot",
		status:       "SnapshotStatus",
	}
}

// groupOrMember names a replication group's data. Without cluster mode ElastiCache refuses the group, and each member has all the data.
func groupOrMember(ctx context.Context, c *api.Client, id string) (value.Map, error) {
	const operation = "DescribeReplicationGroups"
	whole := value.Map{"ReplicationGroupId": value.Of(id)}
	answer, _, err := c.Call(ctx, api.Request{Operation: operation, Members: whole})
	if err != nil {
		return nil, err
	}
	group := answer["ReplicationGroups"].Get("ReplicationGroup")
	if group.Fields().Text("ClusterEnabled") == "true" {
		return whole, nil
	}
	members := api.Items(group.Get("MemberClusters").Get("ClusterId"))
	if len(members) == 0 {
		return nil, session.Invalid(operation, "the group has no member")
	}
	return value.Map{"CacheClusterId": members[0]}, nil
}

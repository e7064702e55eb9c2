package awssim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const (
	cacheClusterType     = "AWS::ElastiCache::CacheCluster"
	replicationGroupType = "AWS::ElastiCache::ReplicationGroup"
)

var (
	replicationGroups = snapshotSource{
		member:  "ReplicationGroupId",
		types:   []string{replicationGroupType},
		missing: "ReplicationGroupNotFoundFault",
		refuse:  refuseWithoutClusterMode,
	}
	cacheClusters = snapshotSource{
		member:  "CacheClusterId",
		types:   []string{cacheClusterType},
		missing: "CacheClusterNotFound",
		part:    (*Server).cacheNode,
		refuse:  refuseMemcached,
	}

	cacheSnapshots = snapshotKind{
		typeName:   "AWS::ElastiCache::Snapshot",
		noun:       "Snapshot",
		element:    "Snapshot",
		identifier: "SnapshotName",
		status:     "SnapshotStatus",
		missing:    "SnapshotNotFoundFault",
		exists:     "SnapshotAlreadyExistsFault",
		sources:    []snapshotSource{cacheClusters, replicationGroups},
	}
)

func cacheOperations() []operation {
	describe := on(replicationGroups.find, (*Server).describeReplicationGroup)
	const final = "FinalSnapshotIdentifier"
	return append(cacheSnapshots.operations(),
		operation{"DescribeReplicationGroups", []string{replicationGroups.member}, describe},
		cacheSnapshots.deleteSource("DeleteCacheCluster", cacheClusters, final, "InvalidCacheClusterState"),
		cacheSnapshots.deleteSource("DeleteReplicationGroup", replicationGroups, final, "InvalidReplicationGroupState"))
}

// clusterMode reports whether a replication group spreads its data over shards.
func clusterMode(group *Resource) bool {
	parameters := orText(group.Model["CacheParameterGroupName"], "")
	return group.Model["ClusterMode"] == any("enabled") || number(group.Model["NumNodeGroups"]) > 1 || strings.HasSuffix(parameters, ".cluster.on")
}

func refuseWithoutClusterMode(group *Resource) *failure {
	if clusterMode(group) {
		return nil
	}
	return reject("InvalidParameterCombination",
		"Cannot snapshot a replication group with cluster-mode disabled. Please specify a cache cluster instead.")
}

func refuseMemcached(cluster *Resource) *failure {
	if cluster.Model["Engine"] != any("memcached") {
		return nil
	}
	return reject("SnapshotFeatureNotSupportedFault", "Snapshots are not supported for Memcached.")
}

// memberClusters names the nodes of a replication group, which are no objects of their own here.
func memberClusters(group *Resource) (ids []string) {
	for n := range cmp.Or(number(group.Model["NumCacheClusters"]), 1) {
		ids = append(ids, fmt.Sprintf("%s-%03d", group.ID, n+1))
	}
	return ids
}

// cacheNode returns a node of a replication group as a cache cluster, or nil if no group has it.
func (s *Server) cacheNode(c *call, id string) *Resource {
	group := find(s.resources(c, replicationGroupType), func(r *Resource) bool {
		return slices.Contains(memberClusters(r), id)
	})
	if group == nil {
		return nil
	}
	return &Resource{Type: cacheClusterType, ID: id}
}

func (s *Server) describeReplicationGroup(_ *call, group *Resource) (any, *failure) {
	shown := tree{
		"ReplicationGroupId": group.ID,
		"Status":             "available",
		"ClusterEnabled":     clusterMode(group),
		"MemberClusters":     list{"ClusterId", anyList(memberClusters(group))},
	}
	return tree{"ReplicationGroups": list{"ReplicationGroup", []any{shown}}}, nil
}

// Package lossy lists the updates that destroy data, for the types that go through Cloud Control. The registry does not tell them, and
// they need the user's consent (S25). A native type has its own in its schema.
package lossy

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Of returns a type's updates that destroy data.
func Of(typ string) []resource.Loss { return byType[typ] }

var byType = map[string][]resource.Loss{
	"AWS::APS::Workspace":                {{Param: "WorkspaceConfiguration", What: "older metrics", When: keepsMetricsShorter}},
	"AWS::Cassandra::Table":              {{Param: "PointInTimeRecoveryEnabled", What: RestorePoints.What, When: isTurnedOff}},
	"AWS::CloudTrail::EventDataStore":    {period("RetentionPeriod", "older events", 366)},
	"AWS::DocDBElastic::Cluster":         {backups},
	"AWS::DynamoDB::GlobalTable":         {TimeToLive, {Param: "Replicas", What: RestorePoints.What, When: replicaRestoresLess}},
	"AWS::ECR::Repository":               {{Param: "LifecyclePolicy", What: "images that the new lifecycle rules expire", When: expiresMoreImages}},
	"AWS::ElastiCache::CacheCluster":     {snapshots},
	"AWS::ElastiCache::ReplicationGroup": {snapshots},
	"AWS::ElastiCache::ServerlessCache":  {snapshots},
	"AWS::Events::Archive":               {{Param: "RetentionDays", What: "older events", When: resource.Shorter}},
	"AWS::KinesisVideo::Stream":          {period("DataRetentionInHours", "older video", 0)},
	"AWS::MemoryDB::Cluster":             {snapshots},
	"AWS::Neptune::DBCluster":            {backups},
	"AWS::RDS::DBCluster":                {backups, period("BacktrackWindow", "earlier backtrack points", 0)},
	"AWS::RDS::DBInstance":               {backups},
	"AWS::Redshift::Cluster":             {period("AutomatedSnapshotRetentionPeriod", "older snapshots", 1)},
	"AWS::SecretsManager::Secret":        {{Param: "GenerateSecretString", What: "the current password", When: isGenerated}},
	"AWS::Timestream::Table":             {{Param: "RetentionProperties", What: "older rows", When: storesShorter}},
}

var (
	backups   = period("BackupRetentionPeriod", "older backups", 1)
	snapshots = period("SnapshotRetentionLimit", "older snapshots", 0)
)

// period is a retention in which 0 keeps nothing, unlike that of resource.Shorter.
func period(param, what string, byDefault int64) resource.Loss {
	days := func(v value.Value) (int64, bool) {
		if v.IsNil() {
			return byDefault, true
		}
		return v.Int()
	}
	return resource.Loss{Param: param, What: what, When: func(have, want value.Value) bool {
		from, _ := days(have)
		to, isKnown := days(want)
		return isKnown && to < from
	}}
}

// keepsMetricsShorter compares the retention of a Prometheus workspace, which is 150 days by default.
func keepsMetricsShorter(have, want value.Value) bool {
	retention := period("RetentionPeriodInDays", "", 150)
	return !want.HasUnknown() && retention.When(have.Get(retention.Param), want.Get(retention.Param))
}

func isTurnedOff(have, want value.Value) bool {
	return have.IsTrue() && !want.IsTrue() && !want.HasUnknown()
}

// storesShorter ignores the memory store, whose rows only move on to the magnetic one.
func storesShorter(have, want value.Value) bool {
	const days = "MagneticStoreRetentionPeriodInDays"
	return resource.Shorter(have.Get(days), want.Get(days))
}

// isGenerated reports whether a secret's value is generated before or after an update. Every write of the generator
// gives the secret a new value, while a database that was given the old password keeps it.
func isGenerated(have, want value.Value) bool { return !have.IsNil() || !want.IsNil() }

// Package lossy lists the updates that destroy data, for the types that go through Cloud Control. The registry does not tell them, and
// they need the user's consent (S25). A native type has its own in its schema. A test in package providers fails if the
// registry has a property whose name suggests such an update, and that nobody has classified.
package lossy

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Of returns a type's updates that destroy data.
func Of(typ string) []resource.Loss { return byType[typ] }

// ByRepeating returns a type's resource.Schema.Resets.
func ByRepeating(typ string) map[value.Path]string { return byRepeating[typ] }

var byRepeating = map[string]map[value.Path]string{
	// Cloud Control accepts no login profile without its password, and the handler sets that password in every update.
	"AWS::IAM::User": {"LoginProfile.Password": "the user's current password, because AWS sets the template's password again"},
}

var byType = map[string][]resource.Loss{
	"AWS::APS::Workspace": {period("WorkspaceConfiguration.RetentionPeriodInDays", "older metrics", 150)},
	"AWS::AmplifyGen3::App": {
		period("PreviewEnvironment.Backend.Database.BackupRetentionDays", "older backups", unchanged),
		period("ProductionEnvironment.Backend.Database.BackupRetentionDays", "older backups", unchanged),
	},
	"AWS::AmplifyGen3::Environment":                   {period("Backend.Database.BackupRetentionDays", "older backups", unchanged)},
	"AWS::BedrockAgentCore::Harness":                  {limit("Memory.ManagedMemoryConfiguration.EventExpiryDuration", "older events")},
	"AWS::BedrockAgentCore::Memory":                   {limit("EventExpiryDuration", "older events"), memoryRecords},
	"AWS::Cassandra::Table":                           {{Param: "PointInTimeRecoveryEnabled", What: RestorePoints.What, When: isTurnedOff}},
	"AWS::Chime::AppInstanceUser":                     {limit("ExpirationSettings.ExpirationDays", "the user, once it expires")},
	"AWS::Chime::Channel":                             {limit("ExpirationSettings.ExpirationDays", "the channel, once it expires")},
	"AWS::Chime::MediaPipelineKinesisVideoStreamPool": {period("StreamConfiguration.DataRetentionInHours", "older video", unchanged)},
	"AWS::CloudHSM::Cluster":                          {limit("BackupRetentionPolicy.Value", "older backups")},
	"AWS::CloudTrail::EventDataStore":                 {period("RetentionPeriod", "older events", 366)},
	"AWS::Connect::InstanceStorageConfig":             {period("KinesisVideoStreamConfig.RetentionPeriodHours", "older recordings", 0)},
	"AWS::CustomerProfiles::Domain":                   {limit("DefaultExpirationDays", "older profiles")},
	"AWS::CustomerProfiles::ObjectType":               {limit("ExpirationDays", "older objects")},
	"AWS::DRS::ReplicationConfigurationTemplate":      {{Param: "PitPolicy", What: "snapshots that the new rules expire", When: hasNewRule}},
	"AWS::DocDBElastic::Cluster":                      {backups},
	"AWS::DynamoDB::GlobalTable":                      {TimeToLive, {Param: "Replicas", What: RestorePoints.What, When: replicaRestoresLess}},
	"AWS::ECR::Repository":                            {{Param: "LifecyclePolicy", What: "images that the new lifecycle rules expire", When: expiresMoreImages}},
	"AWS::ElastiCache::CacheCluster":                  {snapshots},
	"AWS::ElastiCache::ReplicationGroup":              {snapshots},
	"AWS::ElastiCache::ServerlessCache":               {snapshots},
	"AWS::ElasticBeanstalk::Application":              {{Param: "ResourceLifecycleConfig", What: "older application versions", When: keepsFewerVersions}},
	"AWS::Events::Archive":                            {{Param: "RetentionDays", What: "older events", When: resource.Shorter}},
	"AWS::EventsV2::EventBus":                         {limit("StorageConfiguration.RetentionPeriodInDays", "older events")},
	"AWS::FSx::SnapmirrorPolicy":                      {{Param: "RetentionRules", What: "snapshots that the new rules expire", When: hasNewRule}},
	"AWS::ImageBuilder::LifecyclePolicy":              {{Param: "PolicyDetails", What: "images that the new rules delete", When: hasNewDeleteRule}},
	"AWS::IoTAnalytics::Channel":                      {limit("RetentionPeriod.NumberOfDays", "older messages")},
	"AWS::IoTAnalytics::Dataset":                      {limit("RetentionPeriod.NumberOfDays", "older contents")},
	"AWS::IoTAnalytics::Datastore":                    {limit("RetentionPeriod.NumberOfDays", "older messages")},
	"AWS::KinesisVideo::Stream":                       {period("DataRetentionInHours", "older video", 0)},
	"AWS::Lightsail::Database":                        {{Param: "BackupRetention", What: "all automatic backups", When: isSetToFalse}},
	"AWS::MemoryDB::Cluster":                          {snapshots},
	"AWS::Neptune::DBCluster":                         {backups},
	"AWS::ODB::AutonomousDatabase": {
		period("BackupRetentionPeriodInDays", "older backups", unchanged),
		limit("LongTermBackupSchedule.RetentionPeriodInDays", "older long-term backups"),
	},
	"AWS::ODB::AutonomousDatabaseBackup":                 {limit("RetentionPeriodInDays", "the backup, once it expires")},
	"AWS::ObservabilityAdmin::Connector":                 {limit("TelemetryManifest.Infrastructure.Azure.FlowLogs.AwsManaged.RetentionDays", "older flow logs")},
	"AWS::ObservabilityAdmin::OrganizationTelemetryRule": {telemetry},
	"AWS::ObservabilityAdmin::TelemetryRule":             {telemetry},
	"AWS::OpenSearchMemory::Space":                       {limit("EventExpiryDays", "older events"), limit("MemoryExpiryDays", "older memories")},
	"AWS::RDS::DBCluster":                                {backups, insights, period("BacktrackWindow", "earlier backtrack points", 0)},
	"AWS::RDS::DBInstance":                               {backups, insights, period("AutomaticBackupReplicationRetentionPeriod", "older replicated backups", unchanged)},
	"AWS::Rbin::Rule":                                    {limit("RetentionPeriod.RetentionPeriodValue", "older resources in the Recycle Bin")},
	"AWS::Redshift::Cluster": {
		period("AutomatedSnapshotRetentionPeriod", "older snapshots", 1),
		period("SnapshotCopyRetentionPeriod", "older copies of snapshots", 7),
	},
	"AWS::Redshift::Snapshot":            {limit("ManualSnapshotRetentionPeriod", "the snapshot, once it expires")},
	"AWS::RedshiftServerless::Namespace": {{Param: "SnapshotCopyConfigurations", What: "older copies of snapshots", When: keepsCopiesShorter}},
	"AWS::RedshiftServerless::Snapshot":  {limit("RetentionPeriod", "the snapshot, once it expires")},
	"AWS::S3Express::DirectoryBucket":    {Objects},
	"AWS::S3Outposts::Bucket":            {Objects},
	"AWS::SES::MailManagerArchive":       {{Param: "Retention", What: "older emails", When: archivesShorter}},
	"AWS::SecretsManager::Secret":        {{Param: "GenerateSecretString", What: "the current password", When: isGenerated}},
	"AWS::SecurityLake::DataLake":        {limit("LifecycleConfiguration.Expiration.Days", "older events")},
	"AWS::Synthetics::Canary": {
		period("FailureRetentionPeriod", "older failed runs", 31),
		period("SuccessRetentionPeriod", "older successful runs", 31),
	},
	"AWS::Timestream::Table": {limit("RetentionProperties.MagneticStoreRetentionPeriodInDays", "older rows")},
}

var (
	backups   = period("BackupRetentionPeriod", "older backups", 1)
	snapshots = period("SnapshotRetentionLimit", "older snapshots", 0)
	insights  = period("PerformanceInsightsRetentionPeriod", "older Performance Insights data", 7)
	telemetry = limit("Rule.DestinationConfiguration.RetentionInDays", "older log events")
)

// unchanged is the default of a period that keeps its value if the template drops it.
const unchanged = -1

// period is a retention in which 0 keeps nothing.
func period(path value.Path, what string, byDefault int64) resource.Loss {
	days := func(v value.Value) (int64, bool) {
		if v.IsNil() {
			return byDefault, byDefault != unchanged
		}
		return v.Int()
	}
	return lossAt(path, what, func(have, want value.Value) bool {
		from, _ := days(have)
		to, isKnown := days(want)
		return isKnown && to < from
	})
}

// limit is a retention that is endless unless it is a positive number.
func limit(path value.Path, what string) resource.Loss { return lossAt(path, what, resource.Shorter) }

// lossAt judges an update by a value that may be nested. The run judges a value that the plan does not know yet.
func lossAt(path value.Path, what string, when func(have, want value.Value) bool) resource.Loss {
	at := func(param value.Value) value.Value { return value.OfMap(value.Map{path.Top(): param}).At(path) }
	return resource.Loss{Param: path.Top(), What: what, When: func(have, want value.Value) bool {
		return !want.HasUnknown() && when(at(have), at(want))
	}}
}

func isTurnedOff(have, want value.Value) bool {
	return have.IsTrue() && !want.IsTrue() && !want.HasUnknown()
}

// isSetToFalse is isTurnedOff for a switch that is on by default.
func isSetToFalse(have, want value.Value) bool {
	isFalse := func(v value.Value) bool { return v.IsScalar() && v.Reveal() == "false" }
	return !isFalse(have) && isFalse(want)
}

// isGenerated reports whether a secret's value is generated before or after an update. Every write of the generator
// gives the secret a new value, while a database that was given the old password keeps it.
func isGenerated(have, want value.Value) bool { return !have.IsNil() || !want.IsNil() }

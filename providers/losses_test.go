package providers_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers"
)

// keepsAllData lists the updatable properties that destroy no data despite their names, by the reason. The labels are
// model-labelled, from the registry and the API models.
var keepsAllData = map[string]string{
	"applies only to what is made later": `Backup::BackupPlan.BackupPlan Backup::BackupVault.LockConfiguration
		ECR::RepositoryCreationTemplate.LifecyclePolicy EFS::FileSystem.BackupPolicy Redshift::Cluster.ManualSnapshotRetentionPeriod
		S3::Bucket.ObjectLockConfiguration KinesisFirehose::DeliveryStream.* ObservabilityAdmin::OrganizationCentralizationRule.Rule
		RDS::DBInstance.AutomaticBackupReplicationRegion RDS::DBInstance.AutomaticBackupReplicationKmsKeyId
		Lambda::Function.DurableConfig DLM::LifecyclePolicy.ExtendDeletion`,
	"applies only to a delete or a replacement": `Batch::JobDefinition.ResourceRetentionPolicy CloudFormation::StackSet.AutoDeployment
		RDS::DBCluster.DeleteAutomatedBackups RDS::DBInstance.DeleteAutomatedBackups RedshiftServerless::Namespace.FinalSnapshotRetentionPeriod
		SageMaker::Endpoint.*`,
	"moves data to other storage": `EFS::FileSystem.LifecyclePolicies S3Files::FileSystem.SynchronizationConfiguration
		Backup::TieringConfiguration.BackupVaultName`,
	"is about a certificate, a key, a session or another deadline": `ACMPCA::CertificateAuthority.RevocationConfiguration
		BcmPricingCalculator::BillScenario.ExpiresAt BedrockAgentCore::Harness.Environment BedrockAgentCore::Runtime.LifecycleConfiguration
		CertificateManager::Account.ExpiryEventsConfiguration CloudFront::Distribution.DistributionConfig CloudWatch::AlarmMuteRule.ExpireDate
		CustomerProfiles::EventTrigger.EventTriggerLimits ElasticLoadBalancing::LoadBalancer.LBCookieStickinessPolicy
		ElasticLoadBalancingV2::Listener.MutualAuthentication IoT::AccountAuditConfiguration.AuditCheckConfigurations
		IoT::TopicRule.TopicRulePayload Location::APIKey.* NetworkFirewall::FirewallPolicy.FirewallPolicy AppSync::ApiKey.Expires
		BcmPricingCalculator::BillEstimate.ExpiresAt BcmPricingCalculator::WorkloadEstimate.ExpiresAt IoT::Job.PresignedUrlConfig
		BedrockAgentCore::OAuth2CredentialProvider.Oauth2ProviderConfigInput LicenseManager::LicenseConfiguration.LicenseExpiry`,
	"is a hook, a script or a support plan": `AutoScaling::AutoScalingGroup.* AutoScaling::LifecycleHook.LifecycleTransition
		EC2::VPNConnection.VpnTunnelOptionsSpecifications ECS::Service.DeploymentConfiguration PCS::ComputeNodeGroup.NodeLifecycleActions
		SageMaker::Cluster.InstanceGroups SageMaker::Domain.* SageMaker::Space.* SageMaker::UserProfile.*
		RDS::DBCluster.EngineLifecycleSupport RDS::DBInstance.EngineLifecycleSupport RDS::GlobalCluster.EngineLifecycleSupport`,
	"only names, tags, times or reads backups": `Backup::BackupPlan.BackupPlanTags Backup::BackupVault.BackupVaultTags
		Backup::BackupVault.Notifications Backup::LogicallyAirGappedBackupVault.BackupVaultTags Backup::LogicallyAirGappedBackupVault.Notifications
		DMS::Endpoint.MicrosoftSqlServerSettings DocDB::DBCluster.PreferredBackupWindow DocDBElastic::Cluster.PreferredBackupWindow
		Lightsail::Database.PreferredBackupWindow Neptune::DBCluster.PreferredBackupWindow RDS::DBCluster.PreferredBackupWindow
		RDS::DBInstance.PreferredBackupWindow RDS::DBInstance.SourceDBInstanceAutomatedBackupsArn ResilienceHubV2::Policy.DataRecovery
		Backup::BackupVault.BackupVaultName Backup::LogicallyAirGappedBackupVault.BackupVaultName ODB::CloudVmCluster.DbNodes
		BackupExternal::ResourceProvider.* BackupExternal::ResourceTarget.TargetConfiguration`,
	"is a name, a label or a switch that removes nothing": `AutoScaling::LifecycleHook.LifecycleHookName Glue::Table.TableInput
		IoT::SecurityProfile.AdditionalMetricsToRetainV2 Route53::HostedZone.HostedZoneFeatures
		SageMaker::StudioLifecycleConfig.StudioLifecycleConfigName Lambda::Runtime.ReleaseLifecycle Lambda::RuntimeAlias.ReleaseLifecycle
		ODB::AutonomousDatabase.IsBackupRetentionLocked`,
}

var suggestsLoss = regexp.MustCompile(`(?i)retention|retain|expir|backup|lifecycle`)

// hasTellingName reports whether an updatable field, or one inside it, has a name that suggests a loss of data.
func hasTellingName(f *resource.Field, seen map[*resource.Field]bool) bool {
	if f == nil || f.Mode == resource.Immutable || seen[f] {
		return false
	}
	seen[f] = true
	for i := range f.Fields {
		if hasTellingName(&f.Fields[i], seen) {
			return true
		}
	}
	return suggestsLoss.MatchString(f.Name) || hasTellingName(f.Elem, seen)
}

// S25
func TestEveryPropertyThatSuggestsALossIsClassified(t *testing.T) {
	harmless := strings.Fields(strings.Join(slices.Collect(maps.Values(keepsAllData)), " "))
	for _, typ := range providers.Names() {
		schema, _ := providers.Lookup(typ)
		name := strings.TrimPrefix(typ, "AWS::")
		for _, loss := range schema.Losses {
			if schema.Param(loss.Param) == nil {
				t.Errorf("%s has a loss for %s, which is no property", typ, loss.Param)
			}
		}
		for i := range schema.Params {
			f := &schema.Params[i]
			isLossy := slices.ContainsFunc(schema.Losses, func(l resource.Loss) bool { return l.Param == f.Name })
			isHarmless := slices.Contains(harmless, name+"."+f.Name) || slices.Contains(harmless, name+".*")
			if !isLossy && !isHarmless && hasTellingName(f, map[*resource.Field]bool{}) {
				t.Errorf("add %s.%s to the type's losses, or to keepsAllData", name, f.Name)
			}
		}
	}
}

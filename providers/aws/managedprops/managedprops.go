// Package managedprops says which properties a stack hands over to AWS, and by which resource or setting.
//
// The source is AWS's API reference, as the models of botocore have it. Each entry names its operation or member.
package managedprops

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Of returns the handovers of a type.
func Of(typ string) []resource.ManagedProperties { return managed[typ] }

var managed = map[string][]resource.ManagedProperties{
	"AWS::AmazonMQ::Broker":                       {minorUpgrades(onByDefault)},
	"AWS::ApplicationAutoScaling::ScalableTarget": {scheduledLimits},
	"AWS::AutoScaling::AutoScalingGroup":          {groupPolicy, groupSchedule, groupCapacityProvider},
	"AWS::AutoScaling::ScheduledAction":           {nextRun},
	"AWS::Batch::ComputeEnvironment":              {always("Batch", "ComputeResources.DesiredvCpus")},
	"AWS::Cassandra::Table": {
		scaled("cassandra:table:ReadCapacityUnits", "TableName", "BillingMode.ProvisionedThroughput.ReadCapacityUnits"),
		scaled("cassandra:table:WriteCapacityUnits", "TableName", "BillingMode.ProvisionedThroughput.WriteCapacityUnits"),
	},
	"AWS::DynamoDB::Table": {
		scaled("dynamodb:table:ReadCapacityUnits", "TableName", "ProvisionedThroughput.ReadCapacityUnits", warmThroughput),
		scaled("dynamodb:table:WriteCapacityUnits", "TableName", "ProvisionedThroughput.WriteCapacityUnits", warmThroughput),
		scaledIndex("ReadCapacityUnits"),
		scaledIndex("WriteCapacityUnits"),
	},
	"AWS::EC2::SpotFleet": {scaled("ec2:spot-fleet-request:TargetCapacity", "Id", "SpotFleetRequestConfigData.TargetCapacity")},
	"AWS::ECS::Service":   {scaled("ecs:service:DesiredCount", "Name", "DesiredCount"), serviceController},
	"AWS::EKS::Nodegroup": {always("the cluster's autoscaler", "ScalingConfig.DesiredSize")},
	"AWS::ElastiCache::CacheCluster": {
		scaled("elasticache:cache-cluster:Nodes", "ClusterName", "NumCacheNodes"),
		minorUpgrades(offByDefault),
	},
	"AWS::ElastiCache::ReplicationGroup": {
		scaled("elasticache:replication-group:NodeGroups", "ReplicationGroupId", "NumNodeGroups"),
		scaled("elasticache:replication-group:Replicas", "ReplicationGroupId", "ReplicasPerNodeGroup"),
		minorUpgrades(offByDefault),
	},
	"AWS::ElasticLoadBalancingV2::Listener":     {codeDeployTraffic, serviceTraffic("ListenerArn", "DefaultActions")},
	"AWS::ElasticLoadBalancingV2::ListenerRule": {codeDeployRule, serviceTraffic("RuleArn", "Actions")},
	"AWS::ElasticLoadBalancingV2::TargetGroup":  registeredTargets,
	"AWS::Lambda::Alias":                        {scaledConcurrency("AliasArn")},
	"AWS::Lambda::Version":                      {scaledConcurrency("FunctionArn")},
	"AWS::MSK::Cluster": {
		scaled("kafka:broker-storage:VolumeSize", "Arn", "BrokerNodeGroupInfo.StorageInfo.EBSStorageInfo.VolumeSize"),
	},
	"AWS::MemoryDB::Cluster":   {minorUpgrades(offByDefault)},
	"AWS::RDS::DBCluster":      {minorUpgrades(onByDefault)},
	"AWS::RDS::DBInstance":     {rdsClusterMember, minorUpgrades(onByDefault), storageGrowth},
	"AWS::Neptune::DBInstance": {clusterMember("Port")},
	"AWS::SageMaker::InferenceComponent": {
		scaled("sagemaker:inference-component:DesiredCopyCount", "InferenceComponentName", "RuntimeConfig.CopyCount"),
	},
	"AWS::WorkSpaces::WorkspacesPool": {
		scaled("workspaces:workspacespool:DesiredUserSessions", "PoolId", "Capacity.DesiredUserSessions"),
	},
}

// always hands over a size that changes without any resource of the stack asking for it. See NodegroupScalingConfig's
// desiredSize and ComputeResource's desiredvCpus.
func always(to string, size value.Path) resource.ManagedProperties {
	return resource.ManagedProperties{To: to, Paths: func(_, _ value.Map) []value.Path { return []value.Path{size} }}
}

// nextRun hands over the undeclared StartTime of a recurring action, in which DescribeScheduledActions shows the next run.
var nextRun = resource.ManagedProperties{
	To: "its recurrence",
	Paths: func(own, _ value.Map) []value.Path {
		return pathsIf(own["Recurrence"].IsSet() && own["StartTime"].IsNil(), "StartTime")
	},
}

// What a service does if the template omits AutoMinorVersionUpgrade, by that member of its create operation.
const (
	onByDefault  = true
	offByDefault = false
)

// minorUpgrades hands over the version of a database or broker.
func minorUpgrades(byDefault bool) resource.ManagedProperties {
	return resource.ManagedProperties{
		To: "automatic minor upgrades",
		Paths: func(own, _ value.Map) []value.Path {
			setting := own["AutoMinorVersionUpgrade"]
			on := setting.IsTrue() || (byDefault && !setting.IsSet())
			return pathsIf(on, "EngineVersion")
		},
	}
}

// storageGrowth lets RDS add storage up to CreateDBInstance's MaxAllocatedStorage.
var storageGrowth = resource.ManagedProperties{
	To: "storage growth",
	Paths: func(own, _ value.Map) []value.Path {
		return pathsIf(own["MaxAllocatedStorage"].IsSet(), "AllocatedStorage")
	},
}

// clusterMember hands over the settings that an instance takes from its cluster.
func clusterMember(inherited ...value.Path) resource.ManagedProperties {
	return resource.ManagedProperties{
		To: "its cluster",
		// RDS rejects these members for an instance in a cluster (aws/aws-cdk#22180), but the handler leaves some of them out.
		RejectsEdits: resource.Perhaps,
		Paths: func(own, _ value.Map) []value.Path {
			return pathsIf(own["DBClusterIdentifier"].IsSet(), inherited...)
		},
	}
}

// rdsClusterMember has the members of CreateDBInstance of which the reference says that the cluster manages them.
var rdsClusterMember = clusterMember("AllocatedStorage", "BackupRetentionPeriod", "CharacterSetName", "CopyTagsToSnapshot", "Domain",
	"DomainIAMRoleName", "EnableCloudwatchLogsExports", "EnableIAMDatabaseAuthentication", "EngineLifecycleSupport", "EngineVersion", "Iops",
	"KmsKeyId", "MasterUsername", "MaxAllocatedStorage", "MultiAZ", "Port", "PreferredBackupWindow", "StorageEncrypted", "StorageType",
	"VPCSecurityGroups")

// serviceController hands over what UpdateService refuses to change under a controller other than ECS's own.
var serviceController = resource.ManagedProperties{
	To:           "its deployment controller",
	RejectsEdits: resource.Yes,
	Paths: func(own, _ value.Map) []value.Path {
		controller := own["DeploymentController"].Fields().Text("Type")
		foreign := controller == "CODE_DEPLOY" || controller == "EXTERNAL"
		return pathsIf(foreign, "TaskDefinition", "LoadBalancers", "NetworkConfiguration", "PlatformVersion")
	},
}

// serviceTraffic hands over the listener or rule that an ECS service names in AdvancedConfiguration. Its blue/green deployments
// move the traffic between two target groups.
func serviceTraffic(arn string, actions value.Path) resource.ManagedProperties {
	paths := func(own, service value.Map) []value.Path {
		routed := slices.ContainsFunc(service["LoadBalancers"].Items(), func(balancer value.Value) bool {
			routes := balancer.Get("AdvancedConfiguration").Fields()
			return names(routes.Text("ProductionListenerRule"), own.Text(arn)) || names(routes.Text("TestListenerRule"), own.Text(arn))
		})
		return pathsIf(routed, actions)
	}
	return resource.ManagedProperties{Through: "AWS::ECS::Service", To: "blue/green deployments", Paths: paths}
}

// codeDeployTraffic does the same for the listeners in a deployment group's TargetGroupPairInfo.
var codeDeployTraffic = resource.ManagedProperties{
	Through: deploymentGroup,
	To:      "blue/green deployments",
	Paths: func(own, group value.Map) []value.Path {
		var listeners []value.Value
		for _, pair := range group["LoadBalancerInfo"].Get("TargetGroupPairInfoList").Items() {
			listeners = append(listeners, pair.Get("ProdTrafficRoute").Get("ListenerArns").Items()...)
			listeners = append(listeners, pair.Get("TestTrafficRoute").Get("ListenerArns").Items()...)
		}
		return pathsIf(slices.ContainsFunc(listeners, own["ListenerArn"].Equal), "DefaultActions")
	},
}

// names reports whether an ID or ARN is the name, or ends in it: "service/main/web" names "web". Some services ignore case.
func names(id, name string) bool {
	id = strings.ToLower(id)
	name = strings.ToLower(name)
	return name != "" && (id == name || strings.HasSuffix(id, "/"+name))
}

func pathsIf(handedOver bool, paths ...value.Path) []value.Path {
	if !handedOver {
		return nil
	}
	return paths
}

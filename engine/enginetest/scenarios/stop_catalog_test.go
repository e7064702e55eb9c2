package scenarios

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A stopSample is a resource with properties that take several calls, if its type has such properties. In the
// properties, %n is the number of the release, and <Name> is the logical ID of another sample.
type stopSample struct{ typ, properties string }

const (
	releaseTags   = "Tags: [{Key: release%n, Value: shop}]"
	releaseTagMap = "Tags: {release%n: shop}"
	readPolicy    = `PolicyDocument: {Version: "2012-10-17", Statement: [{Sid: Release%n, Effect: Allow,
		Action: "s3:GetObject", Resource: "*"}]}`
	accountPolicy = `PolicyDocument: {Version: "2012-10-17", Statement: [{Sid: Release%n, Effect: Allow,
		Principal: {AWS: "arn:aws:iam::123456789012:root"}, Action: "*", Resource: "*"}]}`
	lambdaTrust = `AssumeRolePolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow,
		Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}`
	httpsRule = "IpProtocol: tcp, FromPort: 443, ToPort: 443, "
)

var stopSamples = map[string]stopSample{
	"Api": {"AWS::ApiGatewayV2::Api", "Name: shop%n, ProtocolType: HTTP, " + releaseTagMap},
	"Authorizer": {"AWS::ApiGatewayV2::Authorizer", `ApiId: !Ref <Api>, Name: staff, AuthorizerType: JWT,
		IdentitySource: [$request.header.Authorization], JwtConfiguration: {Issuer: "https://id.example", Audience: [a%n]}`},
	"Integration": {"AWS::ApiGatewayV2::Integration", `ApiId: !Ref <Api>, IntegrationType: HTTP_PROXY,
		IntegrationMethod: GET, PayloadFormatVersion: "1.0", IntegrationUri: "https://shop.example/%n"`},
	"ApiRoute": {"AWS::ApiGatewayV2::Route", "ApiId: !Ref <Api>, RouteKey: GET /cart, OperationName: cart%n"},
	"Stage":    {"AWS::ApiGatewayV2::Stage", "ApiId: !Ref <Api>, StageName: live, Description: r%n, " + releaseTagMap},

	"Graph":  {"AWS::AppSync::GraphQLApi", "Name: shop, AuthenticationType: API_KEY"},
	"ApiKey": {"AWS::AppSync::ApiKey", "ApiId: !GetAtt <Graph>.ApiId, Description: r%n"},
	"Schema": {"AWS::AppSync::GraphQLSchema", `ApiId: !GetAtt <Graph>.ApiId, Definition: "type Query { cart%n: ID }"`},

	"Budget": {"AWS::Budgets::Budget", `Budget: {BudgetName: shop, BudgetType: COST, TimeUnit: MONTHLY,
		BudgetLimit: {Amount: %n, Unit: USD}}`},
	"Detector": {"AWS::CloudWatch::AnomalyDetector", `Namespace: Shop, MetricName: Orders, Stat: Sum,
		Configuration: {MetricTimeZone: Etc/GMT+%n}`},
	"Build": {"AWS::CodeBuild::Project", `ServiceRole: !GetAtt <PlainRole>.Arn, Artifacts: {Type: NO_ARTIFACTS},
		Source: {Type: NO_SOURCE, BuildSpec: r%n},
		Environment: {Type: LINUX_CONTAINER, ComputeType: BUILD_GENERAL1_SMALL, Image: builder}, ` + releaseTags},
	"Repository": {"AWS::CodeCommit::Repository", "RepositoryName: shop, RepositoryDescription: r%n, " + releaseTags},
	"Recorder": {"AWS::Config::ConfigurationRecorder", `StartedOnCreate: false,
		RoleARN: "arn:aws:iam::123456789012:role/config%n"`},
	"Channel": {"AWS::Config::DeliveryChannel", `S3BucketName: !Ref <Bucket>, S3KeyPrefix: !Sub "${<Recorder>}%n"`},
	"Snapshots": {"AWS::DLM::LifecyclePolicy", `Description: r%n, State: ENABLED, ExecutionRoleArn: !GetAtt <PlainRole>.Arn,
		PolicyDetails: {ResourceTypes: [VOLUME], TargetTags: [{Key: backup, Value: daily}],
		Schedules: [{Name: daily, CreateRule: {Interval: 24, IntervalUnit: HOURS}, RetainRule: {Count: 3}}]}, ` + releaseTags},

	"Cluster": {"AWS::DocDB::DBCluster", `MasterUsername: shop, MasterUserPassword: swordfish,
		BackupRetentionPeriod: %n, ` + releaseTags},
	"ClusterSettings": {"AWS::DocDB::DBClusterParameterGroup", `Description: shop, Family: docdb5.0,
		Parameters: {profiler_threshold_ms: "%n50"}, ` + releaseTags},
	"Instance": {"AWS::DocDB::DBInstance", `DBClusterIdentifier: !Ref <Cluster>,
		DBInstanceClass: db.r5.%nxlarge, ` + releaseTags},
	"ClusterSubnets": {"AWS::DocDB::DBSubnetGroup", `DBSubnetGroupDescription: r%n,
		SubnetIds: [subnet-11111111, subnet-22222222], ` + releaseTags},
	"Table": {"AWS::DynamoDB::Table", `AttributeDefinitions: [{AttributeName: id, AttributeType: S}],
		KeySchema: [{AttributeName: id, KeyType: HASH}], TimeToLiveSpecification: {AttributeName: until, Enabled: true},
		ProvisionedThroughput: {ReadCapacityUnits: %n, WriteCapacityUnits: 1}, ` + releaseTags},

	"Vpc": {"AWS::EC2::VPC", "CidrBlock: 10.0.0.0/16, EnableDnsHostnames: true, " + releaseTags},
	"Subnet": {"AWS::EC2::Subnet", `VpcId: !Ref <Vpc>, CidrBlock: 10.0.1.0/24,
		MapPublicIpOnLaunch: true, ` + releaseTags},
	"Address":     {"AWS::EC2::EIP", releaseTags},
	"Outward":     {"AWS::EC2::EgressOnlyInternetGateway", "VpcId: !Ref <Vpc>, " + releaseTags},
	"Gateway":     {"AWS::EC2::InternetGateway", releaseTags},
	"Attachment":  {"AWS::EC2::VPCGatewayAttachment", "VpcId: !Ref <Vpc>, InternetGatewayId: !Ref <Gateway>"},
	"Nat":         {"AWS::EC2::NatGateway", "SubnetId: !Ref <Subnet>, ConnectivityType: private, " + releaseTags},
	"Routes":      {"AWS::EC2::RouteTable", "VpcId: !Ref <Vpc>, " + releaseTags},
	"Association": {"AWS::EC2::SubnetRouteTableAssociation", "SubnetId: !Ref <Subnet>, RouteTableId: !Ref <Routes>"},
	"Route":       {"AWS::EC2::Route", "RouteTableId: !Ref <Routes>, DestinationCidrBlock: 0.0.0.0/0, NatGatewayId: !Ref <Nat>"},
	"Acl":         {"AWS::EC2::NetworkAcl", "VpcId: !Ref <Vpc>"},
	"AclEntry": {"AWS::EC2::NetworkAclEntry", `NetworkAclId: !Ref <Acl>, RuleNumber: 100, Protocol: -1, RuleAction: allow,
		CidrBlock: 10.%n.0.0/16`},
	"Firewall": {"AWS::EC2::SecurityGroup", `GroupDescription: shop, VpcId: !Ref <Vpc>,
		SecurityGroupIngress: [{` + httpsRule + `CidrIp: 10.%n.0.0/16}],
		SecurityGroupEgress: [{` + httpsRule + `CidrIp: 10.%n.0.0/16}]`},
	"OpenFirewall": {"AWS::EC2::SecurityGroup", "GroupDescription: open, VpcId: !Ref <Vpc>"},
	"Ingress":      {"AWS::EC2::SecurityGroupIngress", httpsRule + "GroupId: !Ref <OpenFirewall>, CidrIp: 10.9.0.0/16, Description: r%n"},
	"Egress":       {"AWS::EC2::SecurityGroupEgress", httpsRule + "GroupId: !Ref <OpenFirewall>, CidrIp: 10.9.0.0/16, Description: r%n"},

	"Balancer": {"AWS::ElasticLoadBalancingV2::LoadBalancer", "Subnets: [subnet-11111111, subnet-22222222]"},
	"Listener": {"AWS::ElasticLoadBalancingV2::Listener", `LoadBalancerArn: !Ref <Balancer>, Protocol: HTTPS, Port: 443,
		Certificates: [{CertificateArn: "arn:aws:acm:eu-west-1:123456789012:certificate/main"}],
		DefaultActions: [{Type: fixed-response, FixedResponseConfig: {StatusCode: "404"}}]`},
	"Certificate": {"AWS::ElasticLoadBalancingV2::ListenerCertificate", `ListenerArn: !Ref <Listener>,
		Certificates: [{CertificateArn: "arn:aws:acm:eu-west-1:123456789012:certificate/other"}]`},
	"Search": {"AWS::Elasticsearch::Domain", "EBSOptions: {EBSEnabled: true, VolumeSize: %n0}, " + releaseTags},
	"Rule":   {"AWS::Events::Rule", "ScheduleExpression: rate(%n0 days), Targets: [{Id: r%n, Arn: !GetAtt <Queue>.Arn}]"},

	"Connection": {"AWS::Glue::Connection", `CatalogId: "123456789012",
		ConnectionInput: {Name: shop, ConnectionType: NETWORK, Description: r%n}`},
	"Encryption": {"AWS::Glue::SecurityConfiguration", `Name: shop,
		EncryptionConfiguration: {S3Encryptions: [{S3EncryptionMode: SSE-S3}]}`},
	"Lake": {"AWS::Glue::Database", `CatalogId: "123456789012", DatabaseInput: {Name: lake}`},
	"LakeTable": {"AWS::Glue::Table", `CatalogId: "123456789012", DatabaseName: !Ref <Lake>,
		TableInput: {Name: orders, Description: r%n}`},
	"Workflow": {"AWS::Glue::Workflow", "Description: r%n, " + releaseTagMap},

	"User":       {"AWS::IAM::User", ""},
	"OtherUser":  {"AWS::IAM::User", ""},
	"Group":      {"AWS::IAM::Group", ""},
	"Members":    {"AWS::IAM::UserToGroupAddition", "GroupName: !Ref <Group>, Users: [!Ref <User>, !Ref <OtherUser>]"},
	"AccessKey":  {"AWS::IAM::AccessKey", "UserName: !Ref <User>, Status: Inactive"},
	"PlainRole":  {"AWS::IAM::Role", lambdaTrust},
	"Role":       {"AWS::IAM::Role", lambdaTrust + ", Description: r%n, Policies: [{PolicyName: r%n, " + readPolicy + "}]"},
	"Profile":    {"AWS::IAM::InstanceProfile", "Roles: [!Ref <PlainRole>]"},
	"Policy":     {"AWS::IAM::Policy", "PolicyName: read, Roles: [!Ref <Role>, !Ref <PlainRole>], " + readPolicy},
	"RolePolicy": {"AWS::IAM::RolePolicy", "PolicyName: own, RoleName: !Ref <PlainRole>, " + readPolicy},
	"ReadOnly": {"Reclaim::IAM::RolePolicyAttachment", `RoleName: !Ref <PlainRole>,
		PolicyArn: "arn:aws:iam::aws:policy/ReadOnlyAccess"`},

	"Function": {"AWS::Lambda::Function", `Role: !GetAtt <PlainRole>.Arn, Runtime: python3.13, Handler: index.r%n,
		Code: {ZipFile: r%n = print}, ReservedConcurrentExecutions: %n`},
	"Source": {"AWS::Lambda::EventSourceMapping", `FunctionName: !Ref <Function>, EventSourceArn: !GetAtt <Queue>.Arn,
		BatchSize: %n, ` + releaseTags},
	"Permission": {"AWS::Lambda::Permission", `FunctionName: !Ref <Function>, Action: "lambda:InvokeFunction",
		Principal: sns.amazonaws.com`},
	"Logs":   {"AWS::Logs::LogGroup", "RetentionInDays: 7, " + releaseTags},
	"Stream": {"AWS::Kinesis::Stream", "ShardCount: %n, RetentionPeriodHours: 3%n, " + releaseTags},

	"Zone": {"AWS::Route53::HostedZone", "Name: shop.example"},
	"Record": {"AWS::Route53::RecordSet", `HostedZoneId: !Ref <Zone>, Name: www.shop.example, Type: A, TTL: 60,
		ResourceRecords: [192.0.2.%n]`},
	"Records": {"AWS::Route53::RecordSetGroup", `HostedZoneId: !Ref <Zone>,
		RecordSets: [{Name: api.shop.example, Type: A, TTL: 60, ResourceRecords: [192.0.2.%n]}]`},
	"Bucket": {"AWS::S3::Bucket", `VersioningConfiguration: {Status: Enabled},
		LifecycleConfiguration: {Rules: [{Id: old, Status: Enabled, ExpirationInDays: %n}]}, ` + releaseTags},
	"BucketPolicy": {"AWS::S3::BucketPolicy", "Bucket: !Ref <Bucket>, " + accountPolicy},
	"MailRules":    {"AWS::SES::ReceiptRuleSet", ""},
	"MailRule":     {"AWS::SES::ReceiptRule", "RuleSetName: !Ref <MailRules>, Rule: {Name: orders, Recipients: [r%n.example]}"},

	"Topic":       {"AWS::SNS::Topic", "DisplayName: r%n, " + releaseTags},
	"OtherTopic":  {"AWS::SNS::Topic", ""},
	"TopicPolicy": {"AWS::SNS::TopicPolicy", "Topics: [!Ref <Topic>, !Ref <OtherTopic>], " + accountPolicy},
	"Subscription": {"AWS::SNS::Subscription", `TopicArn: !Ref <Topic>, Protocol: sqs, Endpoint: !GetAtt <Queue>.Arn,
		FilterPolicy: {release: [r%n]}`},
	"Queue":       {"AWS::SQS::Queue", "DelaySeconds: %n, " + releaseTags},
	"OtherQueue":  {"AWS::SQS::Queue", ""},
	"QueuePolicy": {"AWS::SQS::QueuePolicy", "Queues: [!Ref <Queue>, !Ref <OtherQueue>], " + accountPolicy},
	"Parameter":   {"AWS::SSM::Parameter", "Name: sample, Type: String, Value: r%n, " + releaseTagMap},

	"Endpoint": {"AWS::SageMaker::EndpointConfig", `ProductionVariants: [{VariantName: all, ModelName: prices,
		InitialInstanceCount: 1, InstanceType: ml.m5.large}], ` + releaseTags},
	"Schedule": {"AWS::Scheduler::Schedule", `ScheduleExpression: rate(%n0 days), FlexibleTimeWindow: {Mode: "OFF"},
		Target: {Arn: !GetAtt <Queue>.Arn, RoleArn: !GetAtt <PlainRole>.Arn}`},
	"HttpNames":    {"AWS::ServiceDiscovery::HttpNamespace", "Name: shop, Description: r%n, " + releaseTags},
	"PrivateNames": {"AWS::ServiceDiscovery::PrivateDnsNamespace", "Name: shop.local, Vpc: !Ref <Vpc>, " + releaseTags},
	"PublicNames":  {"AWS::ServiceDiscovery::PublicDnsNamespace", "Name: shop.example, Description: r%n, " + releaseTags},
}

var sampleReference = regexp.MustCompile(`<(\w+)>`)

// sampleResources returns the template's lines for a release of a sample, and for release 1 of its dependencies.
// Release 0 has only the dependencies.
func sampleResources(id string, release int) string {
	lines := map[string]string{}
	addSample(lines, id, release)
	if release == 0 {
		delete(lines, id)
	}
	return strings.Join(slices.Sorted(maps.Values(lines)), "")
}

func addSample(lines map[string]string, id string, release int) {
	sample := stopSamples[id]
	plain := strings.NewReplacer("%n", strconv.Itoa(release), "\n\t\t", " ", "<", "", ">", "")
	lines[id] = fmt.Sprintf("  %s: {Type: %s, Properties: {%s}}\n", id, sample.typ, plain.Replace(sample.properties))
	for _, match := range sampleReference.FindAllStringSubmatch(sample.properties, -1) {
		addSample(lines, match[1], 1)
	}
}

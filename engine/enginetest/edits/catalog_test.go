//go:build long

package edits

import (
	"slices"
	"strings"
)

// A kind is a resource type with the values that its properties take in the stories.
type kind struct {
	name, typ  string
	properties []property
	// single limits a template to one of them: two would conflict, or two references to the kind must mean the same object.
	single bool
	// retainable kinds may have the policy Retain. An object of such a kind that stays keeps nothing else from being deleted.
	retainable bool
	// notWith is a kind that no story has beside it, since AWS would refuse some of their edits.
	notWith string
	// revision marks an immutable version of something, which a rollback may create again.
	revision bool
	// copies names the kinds that a publication copies when it is created. It is nil for every other kind.
	copies []string
}

// A property has its values as YAML. In them, <Role> refers to a resource of that kind, and %n is the resource's own number.
// A kind refers only to kinds above it, so that no template has a cycle.
type property struct {
	name   string
	traits traits
	values []string
}

// traits are what AWS's template reference says of a property. They do not come from the providers, which are under test.
type traits uint8

const (
	// required also marks a property that AWS leaves as it is when it is dropped, because a fresh deploy would differ then.
	required  traits = 1 << iota
	immutable        // a change may replace the resource
	unique           // no two objects can have the same value at once
	naming           // AWS or Reclaim generates a value if there is none
	opaque           // no read shows the value, or only in another shape
	inForms          // the template has several properties for it, so each value begins with the name of one

	optional  traits = 0
	fixedName        = immutable | unique | naming
)

func (p property) is(t traits) bool { return p.traits&t != 0 }

func has(name string, t traits, values ...string) property { return property{name, t, values} }

// setting returns a value with its property's name.
func (p property) setting(value string) string {
	if p.is(inForms) {
		return value
	}
	return p.name + ": " + value
}

func named(name string) property { return has(name, fixedName, "fixed-%n-a", "fixed-%n-b") }

var (
	tags = has("Tags", optional, "[{Key: team, Value: shop}]", "[{Key: team, Value: Shop}]", `[{Key: team, Value: ""}]`,
		"[{Key: stage, Value: test}, {Key: team, Value: shop}]")
	description = has("Description", optional, "first", "First", "second")
	concurrency = has("ReservedConcurrentExecutions", optional, "5", "0")

	// keptDescription is for the types whose description AWS keeps when it is dropped.
	keptDescription = has("Description", required, description.values...)
)

const repository = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop"

// archives are the forms of a function's code and a layer's content that both can take. artifacts_test.go makes what they name.
var archives = []string{
	"{S3Bucket: artifacts, S3Key: one.zip}",
	"{S3Bucket: artifacts, S3Key: copy-of-one.zip}",
	"{S3Bucket: artifacts, S3Key: two.zip}",
	"{S3Bucket: artifacts, S3Key: latest.zip, S3ObjectVersion: version-of-one.zip}",
	"{S3Bucket: artifacts, S3Key: latest.zip, S3ObjectVersion: version-of-two.zip}",
	"./artifacts/one",
	"./artifacts/two",
}

// signIn returns a listener's actions, of which the first has a client's secret.
func signIn(secret string) string {
	return `[{Type: authenticate-oidc, Order: 1, AuthenticateOidcConfig: {ClientId: shop, ClientSecret: ` + secret + `, ` +
		`Issuer: "https://id.example", AuthorizationEndpoint: "https://id.example/a", TokenEndpoint: "https://id.example/t", ` +
		`UserInfoEndpoint: "https://id.example/u"}}, {Type: fixed-response, Order: 2, FixedResponseConfig: {StatusCode: "200"}}]`
}

// policy returns a document that allows one thing. The rest of the statement is YAML.
func policy(statement string) string {
	return `{Version: "2012-10-17", Statement: [{Effect: Allow, ` + statement + `}]}`
}

// unversioned returns a document to which AWS adds a version.
func unversioned(statement string) string { return `{Statement: [{Effect: Allow, ` + statement + `}]}` }

var catalog = []*kind{
	{name: "Queue", typ: "AWS::SQS::Queue", retainable: true, properties: []property{
		named("QueueName"),
		has("VisibilityTimeout", optional, "60", `"60"`, "30", "0"),
		has("DelaySeconds", optional, "5", "0"),
		tags,
	}},
	{name: "Logs", typ: "AWS::Logs::LogGroup", retainable: true, properties: []property{
		named("LogGroupName"),
		has("RetentionInDays", required, "7", "30", `"30"`),
		tags,
	}},
	{name: "Role", typ: "AWS::IAM::Role", properties: []property{
		named("RoleName"),
		has("Path", immutable, "/", "/app/"),
		has("AssumeRolePolicyDocument", required,
			policy(`Action: "sts:AssumeRole", Principal: {Service: [lambda.amazonaws.com, states.amazonaws.com]}`),
			unversioned(`Action: ["sts:AssumeRole"], Principal: {Service: [states.amazonaws.com, lambda.amazonaws.com, ecs.amazonaws.com]}`)),
		has("Policies", optional, "[]",
			"[{PolicyName: own, PolicyDocument: "+policy(`Action: "logs:*", Resource: !GetAtt <Logs>.Arn`)+"}]",
			"[{PolicyName: other, PolicyDocument: "+policy(`Action: "sqs:*", Resource: !GetAtt <Queue>.Arn`)+"}]"),
		has("ManagedPolicyArns", optional, `["arn:aws:iam::aws:policy/ReadOnlyAccess"]`, "[]"),
		tags,
	}},
	{name: "Topic", typ: "AWS::SNS::Topic", retainable: true, properties: []property{
		named("TopicName"),
		has("DisplayName", optional, "Alerts", "alerts", `""`),
		tags,
	}},
	{name: "Key", typ: "AWS::KMS::Key", retainable: true, properties: []property{
		description,
		has("EnableKeyRotation", optional, "true", "false", "true\nRotationPeriodInDays: 180"),
		has("PendingWindowInDays", optional, "7", "14"),
		has("BypassPolicyLockoutSafetyCheck", optional, "true", "false"),
		tags,
	}},
	{name: "Table", typ: "AWS::DynamoDB::Table", retainable: true, properties: []property{
		named("TableName"),
		has("BillingMode", required, "PAY_PER_REQUEST"),
		has("KeySchema", required|immutable,
			"[{AttributeName: id, KeyType: HASH}]\nAttributeDefinitions: [{AttributeName: id, AttributeType: S}]",
			"[{AttributeName: key, KeyType: HASH}]\nAttributeDefinitions: [{AttributeName: key, AttributeType: S}]"),
		has("PointInTimeRecoverySpecification", optional, "{PointInTimeRecoveryEnabled: true}", "{PointInTimeRecoveryEnabled: false}"),
		has("TableClass", required, "STANDARD", "STANDARD_INFREQUENT_ACCESS"),
		has("SSESpecification", optional, "{SSEEnabled: false}"),
		tags,
	}},
	{name: "Bucket", typ: "AWS::S3::Bucket", retainable: true, properties: []property{
		named("BucketName"),
		has("VersioningConfiguration", required, "{Status: Enabled}", "{Status: Suspended}"),
		has("LifecycleConfiguration", optional, "{Rules: [{Id: old, Status: Enabled, ExpirationInDays: 30}]}",
			"{Rules: [{Id: old, Status: Enabled, ExpirationInDays: 7, Prefix: tmp/}]}",
			"{Rules: [{Id: old, Status: Enabled, ExpiredObjectDeleteMarker: true, NoncurrentVersionExpirationInDays: 90}]}",
			"{TransitionDefaultMinimumObjectSize: varies_by_storage_class, Rules: [{Id: old, Status: Enabled, "+
				"Transition: {StorageClass: GLACIER, TransitionInDays: 30}, NoncurrentVersionTransition: {StorageClass: GLACIER, TransitionInDays: 7}}]}"),
		has("CorsConfiguration", optional, `{CorsRules: [{AllowedMethods: [GET], AllowedOrigins: ["*"]}]}`,
			`{CorsRules: [{AllowedMethods: [GET, PUT], AllowedOrigins: ["*"], MaxAge: 0}]}`),
		has("OwnershipControls", required, "{Rules: [{ObjectOwnership: ObjectWriter}]}"),
		has("AccessControl", required, "Private", "LogDeliveryWrite"),
		tags,
	}},
	{name: "BucketPolicy", typ: "AWS::S3::BucketPolicy", single: true, properties: []property{
		has("Bucket", required|immutable|unique, "!Ref <Bucket>"),
		has("PolicyDocument", required,
			policy(`Action: "s3:GetObject", Principal: {Service: cloudfront.amazonaws.com}, Resource: "arn:aws:s3:::*/*"`),
			unversioned(`Action: ["s3:PutObject"], Principal: {AWS: "123456789012"}, Resource: "arn:aws:s3:::*/*"`)),
	}},
	{name: "QueuePolicy", typ: "AWS::SQS::QueuePolicy", single: true, properties: []property{
		has("Queues", required|immutable|unique, "[!Ref <Queue>]"),
		has("PolicyDocument", required,
			policy(`Action: "sqs:SendMessage", Principal: {Service: sns.amazonaws.com}, Resource: "*"`),
			unversioned(`Action: "sqs:SendMessage", Principal: "*", Resource: "*", Condition: {ArnEquals: {"aws:SourceArn": !Ref <Topic>}}`)),
	}},
	{name: "Subscription", typ: "AWS::SNS::Subscription", single: true, properties: []property{
		has("TopicArn", required|immutable, "!Ref <Topic>"),
		has("Protocol", required|immutable|unique, "sqs\nEndpoint: !GetAtt <Queue>.Arn"),
		has("RawMessageDelivery", optional, "true", "false"),
		has("FilterPolicy", optional, "{kind: [order]}", "{kind: [order, refund]}"),
		has("Region", optional, "eu-west-1"),
	}},
	{name: "Access", typ: "AWS::IAM::Policy", properties: []property{
		has("PolicyName", required|immutable|unique, "access-%n-a", "access-%n-b"),
		has("Roles", required|immutable, "[!Ref <Role>]"),
		has("PolicyDocument", required,
			policy(`Action: "dynamodb:GetItem", Resource: !GetAtt <Table>.Arn`),
			policy(`Action: ["sqs:SendMessage"], Resource: [!GetAtt <Queue>.Arn]`),
			policy(`Action: "s3:GetObject", Resource: "*"`)),
	}},
	{name: "Secret", typ: "AWS::SecretsManager::Secret", properties: []property{
		has("Name", naming), // A deleted secret keeps its name for days, so it has no fixed one here.
		has("Value", required|opaque|inForms, "SecretString: swordfish", "SecretString: Swordfish", "SecretString: "+rotatedSecret,
			"GenerateSecretString: {PasswordLength: 32}", "GenerateSecretString: {PasswordLength: 40}"),
		keptDescription,
		tags,
	}},
	// Its value stays, because a changed one reaches those who use it only with their next update.
	{name: "Login", typ: "AWS::SecretsManager::Secret", properties: []property{
		has("Name", naming),
		has("SecretString", required, "password-%n"),
	}},
	{name: "Layer", typ: "AWS::Lambda::LayerVersion", revision: true, properties: []property{
		has("LayerName", immutable|naming, "fixed-%n-a", "fixed-%n-b"),
		has("Content", required|immutable|opaque, archives...),
		has("Description", immutable, "first", "second"),
	}},
	{name: "Function", typ: "AWS::Lambda::Function", properties: []property{
		named("FunctionName"),
		has("Role", required, "!GetAtt <Role>.Arn"),
		has("Runtime", required, "python3.13"),
		has("Handler", required, "index.handler"),
		has("Code", required|opaque, append([]string{"{ZipFile: pass}", `{ZipFile: "print(1)"}`, "{LocalPath: ./artifacts/one.zip}",
			"{S3Bucket: artifacts, S3Key: one.zip, SourceKMSKeyArn: !GetAtt <Key>.Arn}",
			"{S3Bucket: artifacts, S3Key: latest.zip, S3ObjectVersion: version-of-two.zip, S3ObjectStorageMode: COPY}"}, archives...)...),
		has("MemorySize", optional, "128", "256"),
		has("Layers", optional, "[!Ref <Layer>]", "[]"),
		has("Environment", optional, "{Variables: {MODE: a}}", `{Variables: {MODE: a, EMPTY: ""}}`, "{Variables: {}}",
			"{Variables: {MODE: b, QUEUE: !Ref <Queue>}}", "{Variables: {TABLE: !Ref <Table>}}",
			`{Variables: {PASSWORD: !Sub "{{resolve:secretsmanager:${<Login>}}}"}}`, "{Variables: {PASSWORD: "+rotatedSecret+"}}"),
		concurrency,
		has("SnapStart", optional, "{ApplyOn: PublishedVersions}", "{ApplyOn: None}"),
		has("TracingConfig", optional, "{Mode: Active}", "{Mode: PassThrough}"),
		description,
		tags,
	}},
	{name: "Container", typ: "AWS::Lambda::Function", properties: []property{
		has("FunctionName", naming),
		has("Role", required, "!GetAtt <Role>.Arn"),
		has("PackageType", required, "Image"),
		has("Code", required|opaque, `{ImageUri: "`+repository+`:one"}`, `{ImageUri: "`+repository+`:two"}`,
			`{ImageUri: "`+repository+`@sha256:`+strings.Repeat("3", 64)+`"}`),
		has("Environment", required, "{Variables: {PASSWORD: "+rotatedSecret+"}}"),
		concurrency,
		description,
	}},
	{name: "Repackaged", typ: "AWS::Lambda::Function", properties: []property{
		named("FunctionName"),
		has("Role", required, "!GetAtt <Role>.Arn"),
		has("Code", required|immutable|opaque, archives[0]+"\nRuntime: python3.13\nHandler: index.handler",
			`{ImageUri: "`+repository+`:one"}`+"\nPackageType: Image"),
	}},
	// No two of its values are the same code, because Lambda publishes no version of a function that has not changed.
	{name: "Published", typ: "AWS::Lambda::Function", single: true, properties: []property{
		has("FunctionName", naming),
		has("Role", required, "!GetAtt <Role>.Arn\nRuntime: python3.13\nHandler: index.handler"),
		has("Code", required|opaque, archives[0], "{S3Bucket: artifacts, S3Key: two.zip}", "./artifacts/one", "{ZipFile: pass}"),
		has("Environment", optional, "{Variables: {MODE: a}}", "{Variables: {MODE: b}}"),
		has("Layers", optional, "[!Ref <Layer>]"),
		concurrency,
		tags,
	}},
	// Its logical ID follows the function's code: see published.
	{name: "Version", typ: "AWS::Lambda::Version", single: true, revision: true, copies: []string{"Published"}, properties: []property{
		has("FunctionName", required|immutable, "!Ref <Published>"),
		releaseLabel,
	}},
	{name: "Alias", typ: "AWS::Lambda::Alias", properties: []property{
		has("FunctionName", required|immutable, "!Ref <Published>"),
		has("Name", required|immutable|unique, "live-%n", "test-%n"),
		has("FunctionVersion", required, "!GetAtt <Version>.Version"),
	}},
	// It stays as it is, because CloudFormation refuses another ServiceToken.
	{name: "Handler", typ: "AWS::Lambda::Function", single: true, properties: []property{
		has("Role", required, "!GetAtt <Role>.Arn"),
		has("Code", required, "{ZipFile: pass}\nRuntime: python3.13\nHandler: index.handler"),
		has("FunctionName", required|unique, "handler-%n"),
	}},
	{name: "Custom", typ: "Custom::Thing", properties: []property{
		has("ServiceToken", required|immutable, "!GetAtt <Handler>.Arn"),
		has("Name", required|immutable, "a", "b"),
		has("Content", required, "first", "First", `""`, "!Ref <Queue>"),
		has("Size", optional, "1", `"1"`, "[1, 2]"),
	}},
	{name: "Source", typ: "AWS::Lambda::EventSourceMapping", single: true, properties: []property{
		has("FunctionName", required|unique, "!Ref <Function>", "!GetAtt <Function>.Arn"),
		has("EventSourceArn", required|immutable|unique, "!GetAtt <Queue>.Arn"),
		has("BatchSize", required, "5", "10"),
		has("Enabled", optional, "false", "true"),
	}},
	{name: "Rule", typ: "AWS::Events::Rule", properties: []property{
		named("Name"),
		has("ScheduleExpression", required, "rate(1 day)", "rate(2 days)"),
		has("State", optional, "ENABLED", "DISABLED"),
		has("Targets", optional, "[{Id: one, Arn: !GetAtt <Queue>.Arn}]", `[{Id: one, Arn: !GetAtt <Queue>.Arn, Input: '{"a": 1}'}]`,
			"[{Id: two, Arn: !GetAtt <Function>.Arn}, {Id: one, Arn: !Ref <Topic>}]"),
		description,
	}},
	{name: "Permission", typ: "AWS::Lambda::Permission", properties: []property{
		has("FunctionName", required|immutable, "!Ref <Function>", "!GetAtt <Function>.Arn"),
		has("Action", required, "lambda:InvokeFunction"),
		has("Principal", required|immutable, "events.amazonaws.com", "sns.amazonaws.com"),
		has("SourceArn", immutable, "!GetAtt <Rule>.Arn", "!Ref <Topic>"),
	}},
	{name: "Api", typ: "AWS::ApiGatewayV2::Api", single: true, properties: []property{
		has("Name", required, "shop", "store"),
		has("ProtocolType", required|immutable, "HTTP", "WEBSOCKET\nRouteSelectionExpression: $request.body.action",
			"WEBSOCKET\nRouteSelectionExpression: $request.body.action\nDisableSchemaValidation: true"),
		description,
	}},
	{name: "Stage", typ: "AWS::ApiGatewayV2::Stage", retainable: true, properties: []property{
		has("ApiId", required|immutable, "!Ref <Api>"),
		has("StageName", required|immutable|unique, "live-%n", "test-%n"),
		has("StageVariables", optional, "{mode: a}", "{mode: b, other: c}"),
		description,
	}},
	{name: "Integration", typ: "AWS::ApiGatewayV2::Integration", properties: []property{
		has("ApiId", required|immutable, "!Ref <Api>"),
		has("IntegrationType", required, "HTTP_PROXY\nIntegrationMethod: GET\nPayloadFormatVersion: \"1.0\""),
		has("IntegrationUri", required, "https://shop.example/%n/a", "https://shop.example/%n/b"),
		description,
	}},
	{name: "Route", typ: "AWS::ApiGatewayV2::Route", properties: []property{
		has("ApiId", required|immutable, "!Ref <Api>"),
		has("RouteKey", required|unique, "GET /a%n", "GET /b%n"),
		has("Target", optional, `!Sub "integrations/${<Integration>}"`),
	}},
	{name: "RestApi", typ: "AWS::ApiGateway::RestApi", properties: []property{
		has("Name", required, "orders", "invoices"),
		has("Body", required|opaque|inForms, "Body: "+apiBody("one"), "Body: "+apiBody("two"),
			"BodyS3Location: {Bucket: artifacts, Key: one.api.json}", "BodyS3Location: {Bucket: artifacts, Key: two.api.json}",
			"BodyS3Location: {Bucket: artifacts, Key: latest.api.json, Version: version-of-one.api.json}",
			"BodyS3Location: ./artifacts/two.api.json"),
		has("Mode", optional, "overwrite", "merge"),
		has("FailOnWarnings", optional, "true", "false"),
		has("Parameters", optional, "{basepath: ignore}", "{basepath: prepend}"),
		keptDescription,
		tags,
	}},
	{name: "Machine", typ: "AWS::StepFunctions::StateMachine", properties: []property{
		named("StateMachineName"),
		has("StateMachineType", immutable, "STANDARD", "EXPRESS"),
		has("RoleArn", required, "!GetAtt <Role>.Arn"),
		has("Definition", required|opaque|inForms, "DefinitionString: '"+definition("one")+"'", "DefinitionString: '"+definition("two")+"'",
			"Definition: "+definition("one"), "Definition: "+definition("two"),
			"DefinitionS3Location: {Bucket: artifacts, Key: one.asl.json}", "DefinitionS3Location: {Bucket: artifacts, Key: copy-of-one.asl.json}",
			"DefinitionS3Location: {Bucket: artifacts, Key: latest.asl.json, Version: version-of-two.asl.json}",
			"DefinitionS3Location: ./artifacts/one.asl.json"),
		has("DefinitionSubstitutions", opaque, "{Word: first}", "{Word: second}", "{Word: second, Unused: other}", "{Word: !Ref <Queue>}",
			"{Word: "+rotatedSecret+"}"),
		has("Tags", optional, "[{Key: team, Value: shop}]", "[{Key: team, Value: store}]"), // It takes no empty value.
	}},
	{name: "Vpc", typ: "AWS::EC2::VPC", single: true, properties: []property{
		has("CidrBlock", required|immutable, "10.0.0.0/16", "10.0.0.0/17"),
		has("EnableDnsHostnames", required, "true", "false"),
		tags,
	}},
	{name: "Subnet", typ: "AWS::EC2::Subnet", properties: []property{
		has("VpcId", required|immutable, "!Ref <Vpc>"),
		has("CidrBlock", required|immutable|unique, "10.0.%n.0/25", "10.0.%n.128/25"),
		has("AvailabilityZone", required|immutable, "eu-west-1a", "eu-west-1b"),
		has("MapPublicIpOnLaunch", optional, "true", "false"),
		tags,
	}},
	{name: "Routes", typ: "AWS::EC2::RouteTable", properties: []property{
		has("VpcId", required|immutable, "!Ref <Vpc>"),
		tags,
	}},
	{name: "Association", typ: "AWS::EC2::SubnetRouteTableAssociation", single: true, properties: []property{
		has("SubnetId", required|immutable|unique, "!Ref <Subnet>"),
		has("RouteTableId", required|immutable, "!Ref <Routes>"),
	}},
	{name: "Gateway", typ: "AWS::EC2::InternetGateway", properties: []property{tags}},
	// A gateway cannot be detached while its VPC has a public address. TestLivesOfANetwork has both kinds.
	{name: "Attachment", typ: "AWS::EC2::VPCGatewayAttachment", single: true, notWith: "Nat", properties: []property{
		has("VpcId", required|immutable|unique, "!Ref <Vpc>"),
		has("InternetGatewayId", required|unique, "!Ref <Gateway>"),
	}},
	{name: "Outward", typ: "AWS::EC2::EgressOnlyInternetGateway", single: true, properties: []property{
		has("VpcId", required|immutable, "!Ref <Vpc>"),
		tags,
	}},
	{name: "Address", typ: "AWS::EC2::EIP", properties: []property{has("Domain", optional, "vpc"), tags}},
	{name: "Nat", typ: "AWS::EC2::NatGateway", single: true, notWith: "Attachment", properties: []property{
		has("SubnetId", required|immutable, "!Ref <Subnet>"),
		has("AllocationId", required|immutable|unique, "!GetAtt <Address>.AllocationId"),
		tags,
	}},
	{name: "Path", typ: "AWS::EC2::Route", properties: []property{
		has("RouteTableId", required|immutable, "!Ref <Routes>"),
		has("DestinationCidrBlock", required|immutable|unique, "10.1.%n.0/24", "10.2.%n.0/24"),
		has("GatewayId", required, "!Ref <Gateway>"),
	}},
	{name: "Group", typ: "AWS::EC2::SecurityGroup", properties: []property{
		named("GroupName"),
		has("GroupDescription", required|immutable, "web", "Web"),
		has("VpcId", required|immutable, "!Ref <Vpc>"),
		has("SecurityGroupIngress", optional, "[{IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/16}]",
			`[{IpProtocol: tcp, FromPort: "22", ToPort: "22", CidrIp: 10.0.0.0/8}, {IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/16}]`,
			"[{IpProtocol: 6, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.1/16, Description: office}, {IpProtocol: -1, CidrIp: 10.9.0.0/16}]"),
		// It is required here, because the default rule does not come back with the last own one, as it would in a fresh deploy.
		has("SecurityGroupEgress", required, "[{IpProtocol: -1, CidrIp: 0.0.0.0/0, Description: all}]",
			"[{IpProtocol: icmp, FromPort: 252, ToPort: 86, CidrIp: 255.255.255.255/32}]"),
		tags,
	}},
	{name: "Ingress", typ: "AWS::EC2::SecurityGroupIngress", properties: []property{
		has("GroupId", required|immutable, "!Ref <Group>"),
		has("IpProtocol", required|immutable|unique, "tcp\nFromPort: 80%n\nToPort: 80%n", "udp\nFromPort: 80%n\nToPort: 80%n"),
		has("SourceSecurityGroupId", required|immutable, "!GetAtt <Group>.GroupId"),
		description,
	}},
	{name: "Egress", typ: "AWS::EC2::SecurityGroupEgress", properties: []property{
		has("GroupId", required|immutable, "!Ref <Group>"),
		has("IpProtocol", required|immutable|unique, "tcp\nFromPort: 80%n\nToPort: 80%n", "udp\nFromPort: 80%n\nToPort: 80%n"),
		has("CidrIp", required|immutable, "10.0.0.0/8", "10.1.0.0/16"),
		description,
	}},
	{name: "Profile", typ: "AWS::IAM::InstanceProfile", properties: []property{
		named("InstanceProfileName"),
		has("Path", immutable, "/one/", "/two/"),
		has("Roles", required, "[!Ref <Role>]"),
	}},
	{name: "Server", typ: "AWS::EC2::Instance", properties: []property{
		has("ImageId", required|immutable, "ami-11111111", "ami-22222222"),
		has("InstanceType", required, "t3.micro", "t3.small"),
		has("SubnetId", required|immutable, "!Ref <Subnet>"),
		has("SecurityGroupIds", required, "[!Ref <Group>]"),
		has("KeyName", immutable, "ann", "bob"),
		has("UserData", required|opaque, "!Base64 echo one", "!Base64 echo two"),
		tags,
	}},
	{name: "Launch", typ: "AWS::EC2::LaunchTemplate", properties: []property{
		named("LaunchTemplateName"),
		has("LaunchTemplateData", required|opaque, "{InstanceType: t3.micro}", "{InstanceType: t3.small}",
			"{ImageId: ami-11111111, UserData: !Base64 echo one}", "{ImageId: ami-11111111, UserData: !Base64 echo two}",
			"{InstanceType: t3.small, SecurityGroupIds: [!Ref <Group>]}"),
		has("VersionDescription", optional, "first", "second"),
		has("TagSpecifications", required, "[{ResourceType: launch-template, Tags: [{Key: team, Value: shop}]}]",
			"[{ResourceType: launch-template, Tags: [{Key: team, Value: store}]}]"),
	}},
	{name: "Follower", typ: "AWS::AutoScaling::AutoScalingGroup", properties: []property{
		has("LaunchTemplate", required, "{LaunchTemplateId: !Ref <Launch>, Version: !GetAtt <Launch>.LatestVersionNumber}"),
		has("AvailabilityZones", required, "[eu-west-1a]"),
		has("MinSize", required, `"0"`),
		has("MaxSize", required, `"1"`, "2"),
	}},
	{name: "LaunchConfiguration", typ: "AWS::AutoScaling::LaunchConfiguration", revision: true, properties: []property{
		has("ImageId", required|immutable, "ami-11111111", "ami-22222222"),
		has("InstanceType", required, "t3.micro"),
		has("SecurityGroups", immutable, "[!Ref <Group>]"),
		has("UserData", immutable|opaque, "!Base64 echo one", "!Base64 echo two"),
	}},
	{name: "Fleet", typ: "AWS::AutoScaling::AutoScalingGroup", properties: []property{
		has("LaunchConfigurationName", required, "!Ref <LaunchConfiguration>"),
		has("AvailabilityZones", required, "[eu-west-1a]", "[eu-west-1b, eu-west-1a]"),
		has("MinSize", required, `"0"`),
		has("MaxSize", required, `"1"`, "2"),
	}},
	{name: "Targets", typ: "AWS::ElasticLoadBalancingV2::TargetGroup", properties: []property{
		named("Name"),
		has("VpcId", required|immutable, "!Ref <Vpc>"),
		has("Protocol", required, "HTTP"),
		has("Port", required|immutable, "80", `"80"`, "8080"),
		has("HealthCheckPath", required, "/", "/health"),
	}},
	{name: "Balancer", typ: "AWS::ElasticLoadBalancingV2::LoadBalancer", properties: []property{
		named("Name"),
		has("Scheme", immutable, "internal", "internet-facing"),
		has("Subnets", required, "[subnet-11111111, subnet-22222222]", "[subnet-22222222, subnet-11111111]"),
	}},
	{name: "Listener", typ: "AWS::ElasticLoadBalancingV2::Listener", properties: []property{
		has("LoadBalancerArn", required|immutable, "!Ref <Balancer>"),
		has("Protocol", required, "HTTP"),
		has("Port", required|unique, "80%n", "90%n"),
		has("DefaultActions", required, `[{Type: fixed-response, FixedResponseConfig: {StatusCode: "404"}}]`,
			"[{Type: forward, TargetGroupArn: !Ref <Targets>}]", signIn("swordfish1"), signIn("swordfish2")),
	}},
	{name: "ListenerRule", typ: "AWS::ElasticLoadBalancingV2::ListenerRule", properties: []property{
		has("ListenerArn", required|immutable, "!Ref <Listener>"),
		has("Priority", required|unique, "1%n", "2%n"),
		has("Conditions", required, "[{Field: path-pattern, Values: [/a]}]", "[{Field: path-pattern, Values: [/b]}]"),
		has("Actions", required, `[{Type: fixed-response, FixedResponseConfig: {StatusCode: "200"}}]`, signIn("swordfish1"), signIn("swordfish2")),
	}},
	{name: "Task", typ: "AWS::ECS::TaskDefinition", revision: true, properties: []property{
		has("Family", immutable|naming, "fixed-%n-a", "fixed-%n-b"),
		has("ContainerDefinitions", required|immutable, `[{Name: app, Image: "shop:1", Memory: 128}]`, `[{Name: app, Image: "shop:2", Memory: 128}]`,
			`[{Name: app, Image: "shop:2", Memory: 128, Environment: [{Name: QUEUE, Value: !Ref <Queue>}]}]`),
		has("NetworkMode", immutable, "bridge", "host"),
		has("TaskRoleArn", immutable, "!GetAtt <Role>.Arn"),
	}},
	{name: "Cluster", typ: "AWS::ECS::Cluster", properties: []property{
		named("ClusterName"),
		has("ServiceConnectDefaults", optional, "{Namespace: shop}", "{Namespace: store}"),
		tags,
	}},
	{name: "Service", typ: "AWS::ECS::Service", properties: []property{
		named("ServiceName"),
		has("Cluster", required|immutable, "!Ref <Cluster>", "!GetAtt <Cluster>.Arn"),
		has("TaskDefinition", required, "!Ref <Task>"),
		has("DesiredCount", required, "1", "2"),
		has("ServiceConnectConfiguration", optional, "{Enabled: true, Namespace: shop}", "{Enabled: false}"),
		has("ForceNewDeployment", optional, "{EnableForceNewDeployment: true, ForceNewDeploymentNonce: one}",
			"{EnableForceNewDeployment: true, ForceNewDeploymentNonce: two}"),
	}},
	{name: "Subnets", typ: "AWS::RDS::DBSubnetGroup", properties: []property{
		has("DBSubnetGroupName", fixedName, "Fixed-%n-A", "fixed-%n-b"), // RDS stores it in small letters.
		has("DBSubnetGroupDescription", required, "first", "second"),
		has("SubnetIds", required, "[subnet-11111111, subnet-22222222]", "[subnet-33333333, subnet-11111111]"),
	}},
	{name: "Database", typ: "AWS::RDS::DBInstance", properties: []property{
		has("DBInstanceIdentifier", fixedName, "Fixed-%n-A", "fixed-%n-b"),
		has("Engine", required, "postgres\nAllocatedStorage: \"20\""),
		has("DBInstanceClass", required, "db.t3.micro", "db.t3.small"),
		has("MasterUsername", required|immutable, "ann", "bob"),
		has("MasterUserPassword", required|opaque, "swordfish1", "swordfish2", `!Sub "{{resolve:secretsmanager:${<Login>}}}"`, rotatedSecret),
		has("ApplyImmediately", optional, "true", "false"),
		has("AllowMajorVersionUpgrade", optional, "true", "false"),
		has("DBSubnetGroupName", immutable, "!Ref <Subnets>"),
	}},
	{name: "Zone", typ: "AWS::Route53::HostedZone", single: true, properties: []property{
		has("Name", required, "shop.example"),
		has("HostedZoneConfig", optional, "{Comment: first}", "{Comment: second}"),
	}},
	{name: "Record", typ: "AWS::Route53::RecordSet", properties: []property{
		has("HostedZoneId", required|immutable, "!Ref <Zone>"),
		has("Name", required|immutable|unique, "a%n.shop.example", "B%n.shop.example."),
		has("Type", required, "CNAME"),
		has("Comment", optional, "first", "second"),
		has("TTL", required, "60", `"300"`),
		has("ResourceRecords", required, "[one.example]", "[!GetAtt <Balancer>.DNSName]"),
	}},
	{name: "Alarm", typ: "AWS::CloudWatch::Alarm", properties: []property{
		named("AlarmName"),
		has("MetricName", required, "Errors\nNamespace: Shop\nStatistic: Sum\nPeriod: 60\nEvaluationPeriods: 1"),
		has("ComparisonOperator", required, "GreaterThanThreshold"),
		has("Threshold", required, "1", "1.5", "0"),
		has("AlarmDescription", optional, "first", `""`),
		has("ActionsEnabled", optional, "true", "false"),
		has("AlarmActions", optional, "[!Ref <Topic>]", "[]"),
		has("Dimensions", optional, "[{Name: Queue, Value: !GetAtt <Queue>.QueueName}]", "[{Name: Subnets, Value: !Ref <Subnets>}]"),
	}},
	{name: "Parameter", typ: "AWS::SSM::Parameter", retainable: true, properties: []property{
		named("Name"),
		has("Type", required, "String"),
		has("Value", required,
			// Each pair looks alike, and is an edit.
			`'{"a": 1, "b": 2}'`, `'{"b":2,"a":1}'`, `"1"`, `"1.0"`, "shop.example", "shop.example.", `"true"`, `"True"`,
			"!Ref <Logs>", "!GetAtt <Key>.Arn", "!GetAtt <Role>.RoleId", "!Ref <Secret>", "!GetAtt <Api>.ApiEndpoint", "!Ref <Task>",
			"!GetAtt <Database>.Endpoint.Address", "!Ref <Custom>", `!Sub "content ${<Custom>.Content}"`,
			`!Sub "${<Launch>}@${<Launch>.LatestVersionNumber}"`),
		has("Tier", required, "Standard", "Intelligent-Tiering"),
		has("AllowedPattern", optional, `".*"`, `".+"`),
		description,
	}},
}

func kindNamed(name string) *kind {
	for _, k := range slices.Concat(catalog, publishingKinds, stickyKinds, []*kind{growingDatabase}) {
		if k.name == name {
			return k
		}
	}
	panic("the catalog has no kind " + name)
}

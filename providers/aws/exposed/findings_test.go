package exposed_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/exposure"
	"reclaim/engine/support/lists"
	"reclaim/providers"
)

// An editCase is a type, its params with each edit written as <before|after>, and what a review flags.
type editCase struct{ typ, edit, want string }

var choice = regexp.MustCompile(`<([^<|]*)\|([^>]*)>`)

// flagged returns what a review flags if the params go from one side of their choices, $1 or $2, to the other.
func (c editCase) flagged(t *testing.T, from, to string) string {
	t.Helper()
	schema, isKnown := providers.Lookup("AWS::" + c.typ)
	if !isKnown {
		t.Fatalf("%s is no type", c.typ)
	}
	r := exposure.Resource{ID: "R", Aliases: exposure.Aliases{"pool-1": "Pool", "pool-2": "Pool"},
		Old: params(t, choice.ReplaceAllString(c.edit, from)), New: params(t, choice.ReplaceAllString(c.edit, to))}
	found := slices.Concat(exposure.Compare(schema.Exposure, r), exposure.WeakenedGuards(schema.Exposure, r))
	return strings.Join(lists.Map(lists.Filter(found, exposure.Change.Opens), func(c exposure.Change) string {
		if c.Kind != exposure.Setting {
			return strings.Join(slices.Concat([]string{string(c.Kind)}, c.Principals, c.Resources), " ")
		}
		return c.Setting + ": " + c.Old + " → " + c.New
	}), "; ")
}

func wantFlagged(t *testing.T, cases []editCase) {
	t.Helper()
	for _, c := range cases {
		if got := c.flagged(t, "$1", "$2"); got != c.want {
			t.Errorf("%s %s:\n got %q\nwant %q", c.typ, c.edit, got, c.want)
		}
	}
}

// wantOnlyOneWay also checks that the reverse of each edit, which is stricter, is not flagged.
func wantOnlyOneWay(t *testing.T, cases []editCase) {
	t.Helper()
	wantFlagged(t, cases)
	for _, c := range cases {
		if got := c.flagged(t, "$2", "$1"); got != "" {
			t.Errorf("%s %s, reversed: got %q", c.typ, c.edit, got)
		}
	}
}

func TestAGuardThatGoesOffIsFlagged(t *testing.T) {
	wantOnlyOneWay(t, []editCase{
		{"ApiGatewayV2::DomainName", `{<"MutualTlsAuthentication":{"TruststoreUri":"s3://a/b"}|>}`, "mutual tls authentication: on → not set"},
		{"RDS::DBParameterGroup", `{"Parameters":{"rds.force_ssl":"<1|0>"}}`, "rds force ssl: on → off"},
		{"RDS::DBInstance", `{"EnableCloudwatchLogsExports":["a"<,"b"|>]}`, "enable cloudwatch logs exports: on → partly off"},
		{"RDS::DBInstance", `{"DeleteAutomatedBackups":<false|true>}`, "delete automated backups: off → on"},
		{"S3::Bucket", `{<"LoggingConfiguration":{"DestinationBucketName":"logs"}|>}`, "logging configuration: on → not set"},
		{"StepFunctions::StateMachine", `{"LoggingConfiguration":{"Level":"<ALL|OFF>"}}`, "logging configuration: on → off"},
		{"EKS::Cluster", `{"Logging":{"ClusterLogging":{"EnabledTypes":[{"Type":"api"}<,{"Type":"audit"}|>]}}}`, "enabled types: on → partly off"},
		{"KinesisFirehose::DeliveryStream", `{<"DeliveryStreamEncryptionConfigurationInput":{"KeyType":"AWS_OWNED_CMK"}|>}`,
			"delivery stream encryption configuration input: on → not set"},
		{"ElasticLoadBalancingV2::LoadBalancer", `{"LoadBalancerAttributes":[{"Key":"deletion_protection.enabled","Value":"<true|false>"}]}`,
			"deletion protection enabled: on → off"},
		{"CodeBuild::Project", `{"Source":{"InsecureSsl":<false|true>}}`, "insecure ssl: off → on"},
		{"CodeBuild::Project", `{"Environment":{<|"PrivilegedMode":true>}}`, "privileged mode: off → on"},
		{"MSK::Cluster", `{"ClientAuthentication":{"Tls":{"Enabled":true},"Unauthenticated":{"Enabled":<false|true>}}}`, "unauthenticated: off → on"},
		{"Scheduler::Schedule", `{"Target":{"EcsParameters":{"NetworkConfiguration":{"AwsvpcConfiguration":{"AssignPublicIp":"<DISABLED|ENABLED>"}}}}}`,
			"assign public ip: off → on"},
		{"ECS::TaskDefinition", `{"ContainerDefinitions":[<|{"Name":"new"},>{"Name":"web"<,"ReadonlyRootFilesystem":true|>}]}`,
			"readonly root filesystem: on → not set"},
		{"Lambda::Function", `{<"CodeSigningConfigArn":"a"|>}`, "code signing config arn: on → not set"},
	})
}

func TestAProtectionThatGetsWeakerIsFlagged(t *testing.T) {
	const bucket = `{"BucketEncryption":{"ServerSideEncryptionConfiguration":[{"ServerSideEncryptionByDefault":`
	wantOnlyOneWay(t, []editCase{
		{"CloudFront::Distribution", `{"DistributionConfig":{"DefaultCacheBehavior":{"ViewerProtocolPolicy":"<https-only|redirect-to-https>"}}}`,
			"protocols: https-only → redirect-to-https"},
		{"CloudFront::Distribution", `{"DistributionConfig":{"ViewerCertificate":{"MinimumProtocolVersion":"<TLSv1.2_2021|TLSv1_2016>"}}}`,
			"minimum protocol version: TLSv1.2_2021 → TLSv1_2016"},
		{"CloudFront::Distribution", `{"DistributionConfig":{"ViewerCertificate":{"MinimumProtocolVersion":"TLSv1.2_<2021|2018>"}}}`,
			"minimum protocol version: TLSv1.2_2021 → TLSv1.2_2018"},
		{"CloudFront::Distribution", `{"DistributionConfig":{"Origins":[{"CustomOriginConfig":{"OriginSSLProtocols":["TLSv1.2"<|,"SSLv3">]}}]}}`,
			"origin ssl protocols: TLSv1.2 → SSLv3"},
		{"ElasticLoadBalancingV2::Listener", `{"SslPolicy":"ELBSecurityPolicy-<TLS13-1-2-2021-06|2016-08>"}`,
			"ssl policy: ELBSecurityPolicy-TLS13-1-2-2021-06 → ELBSecurityPolicy-2016-08"},
		{"ElasticLoadBalancingV2::Listener", `{"SslPolicy":"ELBSecurityPolicy-<TLS-1-2-2017-01|TLS13-1-0-2021-06>"}`,
			"ssl policy: ELBSecurityPolicy-TLS-1-2-2017-01 → ELBSecurityPolicy-TLS13-1-0-2021-06"},
		{"ApiGateway::DomainName", `{"SecurityPolicy":"<SecurityPolicy_TLS13_2025_EDGE|TLS_1_2>"}`, "security policy: SecurityPolicy_TLS13_2025_EDGE → TLS_1_2"},
		{"OpenSearchService::Domain", `{"DomainEndpointOptions":{"TLSSecurityPolicy":"Policy-Min-TLS-1-<2|0>-2019-07"}}`,
			"tls security policy: Policy-Min-TLS-1-2-2019-07 → Policy-Min-TLS-1-0-2019-07"},
		{"S3::Bucket", bucket + `{"SSEAlgorithm":"<aws:kms|AES256>"}}]}}`, "encryption: aws:kms → AES256"},
		{"S3::Bucket", bucket + `{"SSEAlgorithm":"aws:kms"<,"KMSMasterKeyID":"k"|>}}]}}`, "kms master key id: on → not set"},
		{"SNS::Topic", `{"KmsMasterKeyId":"<${Key}|alias/aws/sns>"}`, "encryption key: ${Key} → alias/aws/sns"},
		{"SQS::Queue", `{<"KmsMasterKeyId":"k","SqsManagedSseEnabled":false|"SqsManagedSseEnabled":true>}`, "encryption key: k → none"},
		{"DynamoDB::Table", `{"SSESpecification":{"SSEEnabled":true,"KMSMasterKeyId":"<mine|alias/aws/dynamodb>"}}`,
			"kms master key id: own key → alias/aws/dynamodb"},
		{"DynamoDB::Table", `{"PointInTimeRecoverySpecification":{"PointInTimeRecoveryEnabled":true<|,"RecoveryPeriodInDays":7>}}`, "days of recovery: 35 → 7"},
		{"Cognito::UserPool", `{"MfaConfiguration":"<ON|OPTIONAL>"}`, "second factor: ON → OPTIONAL"},
		{"Cognito::UserPool", `{"UserPoolAddOns":{"AdvancedSecurityMode":"<ENFORCED|AUDIT>"}}`, "advanced security mode: ENFORCED → AUDIT"},
		{"Cognito::UserPool", `{"Policies":{"PasswordPolicy":{"MinimumLength":<12|8>}}}`, "shortest password: 12 → 8"},
		{"Cognito::UserPool", `{<|"Policies":{"PasswordPolicy":{"RequireLowercase":true,"RequireNumbers":true,"RequireUppercase":true}}>}`,
			"password rules: all on → RequireSymbols off"},
		{"EC2::LaunchTemplate", `{"LaunchTemplateData":{"MetadataOptions":{"HttpTokens":"<required|optional>"}}}`, "http tokens: required → optional"},
		{"Backup::BackupPlan", `{"BackupPlan":{"BackupPlanRule":[{"RuleName":"a","Lifecycle":{"DeleteAfterDays":<35|7>}}]}}`, "delete after days: 35 → 7"},
		{"SecretsManager::RotationSchedule", `{"RotationRules":{"ScheduleExpression":"rate(<30|365> days)"}}`,
			"schedule expression: rate(30 days) → rate(365 days)"},
		{"Logs::LogGroup", `{"DataProtectionPolicy":{"Statement":[{"DataIdentifier":["a"<,"b"|>]}]}}`, "data protection for: a, b → a"},
	})
}

func TestWhatOnlySoundsLikeAGuardIsNotFlagged(t *testing.T) {
	wantOnlyOneWay(t, []editCase{
		{"Lambda::Function", `{"Environment":{"Variables":{"TLS":"<true|false>"}},"Tags":[<{"Key":"backup","Value":"on"}|>]}`, ""},
		{"SSM::Parameter", `{"Value":"<required|optional>"}`, ""},
		{"RDS::DBInstance", `{<"PreferredBackupWindow":"02:00-03:00","VPCSecurityGroups":["a"]|>}`, ""},
		{"ApiGateway::DomainName", `{<"SecurityPolicy":"TLS_1_0"|>}`, ""},
		{"S3::Bucket", `{<"BucketEncryption":{"ServerSideEncryptionConfiguration":[{"ServerSideEncryptionByDefault":{"SSEAlgorithm":"AES256"}}]}|>}`, ""},
		{"CloudFront::Distribution", `{"DistributionConfig":{"Origins":[{"Id":"a"}<,{"Id":"b","OriginAccessControlId":"c"}|>]}}`, ""},
		{"ApiGateway::RestApi", `{"EndpointConfiguration":{"Types":["<EDGE|REGIONAL>"]}}`, ""},
		{"ApiGateway::Authorizer", `{"ProviderARNs":["arn:aws:cognito-idp:x:1:userpool/pool-<1|2>"]}`, ""}, // It follows a replacement.
	})
}

func TestAnAPIThatAdmitsOtherCallersIsFlagged(t *testing.T) {
	wantOnlyOneWay(t, []editCase{
		{"ApiGateway::RestApi", `{"EndpointConfiguration":{"Types":["<PRIVATE|REGIONAL>"]}}`, "endpoint: PRIVATE → REGIONAL"},
		{"ApiGateway::RestApi", `{<"Parameters":{"endpointConfigurationTypes":"PRIVATE"}|>}`, "endpoint: PRIVATE → EDGE"},
		{"ApiGateway::RestApi", `{"Body":{<"x-amazon-apigateway-endpoint-configuration":{"disableExecuteApiEndpoint":true}|>}}`,
			"block on the default endpoint: on → off"},
		{"AppSync::GraphQLApi", `{<"Visibility":"PRIVATE"|>}`, "visibility: PRIVATE → GLOBAL"},
		{"AppSync::GraphQLApi", `{"UserPoolConfig":{"UserPoolId":"a"<,"AppIdClientRegex":"web"|>}}`, "clients: web → none"},
		{"ApiGateway::Authorizer", `{"ProviderARNs":["a"<|,"b">]}`, "user pool: a → a, b"},
		{"ApiGatewayV2::Authorizer", `{"JwtConfiguration":{"Audience":["a"<|,"b">]}}`, "audience: a → a, b"},
		{"ApiGatewayV2::Route", `{"RouteKey":"GET /a","AuthorizationType":"JWT","AuthorizationScopes":["a"<|,"b">]}`, "scopes: a → a, b"},
		{"EKS::Cluster", `{"ResourcesVpcConfig":{"PublicAccessCidrs":["10.0.0.0/<24|8>"]}}`, "public endpoint for: 10.0.0.0/24 → 10.0.0.0/8"},
	})
	wantFlagged(t, []editCase{
		{"ApiGatewayV2::Authorizer", `{"JwtConfiguration":{"Issuer":"<a|b>"}}`, "issuer: a → b"},
		{"ApiGateway::Method", `{"HttpMethod":"GET","AuthorizationType":"CUSTOM","AuthorizerId":"<a|b>"}`, "authoriser: a → b"},
		{"AppSync::GraphQLApi", `{"UserPoolConfig":{"UserPoolId":"<a|b>"}}`, "user pool: a → b"},
		{"AppSync::GraphQLApi", `{"AdditionalAuthenticationProviders":[{"OpenIDConnectConfig":{"Issuer":"<a|b>"}}]}`, "issuer: a → b"},
		{"ElasticLoadBalancingV2::Listener", `{"DefaultActions":[{"AuthenticateOidcConfig":{"Issuer":"<a|b>"}}]}`, "issuer: a → b"},
	})
}

func TestRoutesInADocumentAreJudgedLikeResources(t *testing.T) {
	const schemes = `{
		"Users": {"x-amazon-apigateway-authorizer": {"type": "cognito_user_pools", "providerARNs": ["staff"]}},
		"Guests": {"x-amazon-apigateway-authorizer": {"type": "cognito_user_pools", "providerARNs": ["guests"]}},
		"Renamed": {"$ref": "#/securityDefinitions/Users"},
		"Iam": {"type": "apiKey", "name": "Authorization", "x-amazon-apigateway-authtype": "awsSigv4"},
		"Key": {"type": "apiKey", "name": "x-api-key"}}`
	body := func(members string) string { return `{"Body":{"securityDefinitions":` + schemes + `,` + members + `}}` }
	get := func(operation string) string { return body(`"paths":{"/a":{"get":{` + operation + `}}}`) }
	policy := func(paths, statement string) string {
		return body(`"security":[{"Users":[]}],"paths":{"/a":{"get":{}}` + paths + `},"x-amazon-apigateway-policy":{"Statement":[` + statement + `]}`)
	}
	const rest, allow = "ApiGateway::RestApi", `{"Effect":"Allow","Action":"execute-api:Invoke",`
	wantOnlyOneWay(t, []editCase{
		{rest, get(`"security":[{"<Users|NONE>":[]}]`), "authorisation for GET /a: COGNITO_USER_POOLS → none"},
		{rest, get(`"security":[{"Iam":[]}<,{"Key":[]}|>]`), "API key for GET /a: on → off"},
		{rest, get(`"security":[{"Users":[<"admin"|>]}]`), "scopes for GET /a: admin → none"},
		{rest, get(`"x-amazon-apigateway-auth":{"type":"<aws_iam|NONE>"}`), "authorisation for GET /a: AWS_IAM → none"},
		{rest, get(`"security":[{"<Users|Renamed>":[]}]`), ""},
		{rest, body(`"paths":{<|"/{p+}":{"x-amazon-apigateway-any-method":{},"options":{}}>}`), "authorisation for ANY /{p+}:  → none"},
		{rest, body(`<"security":[{"Iam":[]}],|>"paths":{"/a":{"get":{},"put":{},"post":{},"head":{}}}`), "authorisation for 4 routes: AWS_IAM → none"},
		{rest, `{"Body":"{\"paths\":{\"/a\":{<|\"delete\":{}>}}}"}`, "authorisation for DELETE /a:  → none"},
		{rest, policy(`<|,"/b":{"put":{}}>`, allow+`"Principal":"*","Resource":["x/GET/a"<|,"x/PUT/b">]}`), ""},
		{rest, policy(`<|,"/b":{"put":{}}>`, `<|`+allow+`"Principal":"other","Resource":"x/PUT/b"}>`), "statement other x/PUT/b"},
		{rest, policy(``, `<`+allow+`"Principal":"*"},{"Effect":"Deny","Action":"*","Principal":"*"}|>`), "statement *"},
	})
	wantFlagged(t, []editCase{
		{rest, get(`"security":[{"<Users|Guests>":[]}]`), "user pool for GET /a: staff → guests"},
		{"ApiGatewayV2::Api", `{"Body":{"paths":{"$default":{"x-amazon-apigateway-any-method":{"security":[{"J":[]}]}}},"components":{"securitySchemes":
			{"J":{"x-amazon-apigateway-authorizer":{"type":"jwt","jwtConfiguration":{"issuer":"<a|b>"}}}}}}}`, "issuer for $default: a → b"},
	})
}

//go:build long

package month

import "fmt"

// A reference is how the stack api gets the queue's URL.
type reference int

const (
	byOutput reference = iota
	byParameter
	byLiteral
	references
)

// A versioning is how the function's version gets its logical ID.
type versioning int

const (
	likeCDK versioning = iota // generated, and the old version is deleted
	likeSAM                   // generated, and the old version is retained
	pinned                    // written by hand
	versionings
)

// A source is one commit of the app.
type source struct {
	reference  reference
	versioning versioning

	code, mode, pin int
	queue, delay    int // another queue has another name, and so replaces the last one
	needsSignIn     bool
	hasCoupons      bool

	// Each of these is absent from the template while it is 0.
	reports int // a topic that the functions have a variable and a grant for
	path    int // the health check's path, which AWS keeps when it is removed, and which has a default
	label   int // the alias's description, which AWS keeps too, and which has none
}

func (s source) files() map[string]string {
	return map[string]string{
		"reclaim.yaml": "stacks: {data: {template: data.yaml}, api: {template: api.yaml}}",
		"data.yaml":    s.data(),
		"api.yaml":     s.api(),
	}
}

func (s source) queueName() string { return fmt.Sprint("jobs-", s.queue) }

func (s source) reportsTopic() string { return numbered("reports-", s.reports) }
func (s source) checkedPath() string  { return numbered("/health", s.path) }
func (s source) aliasLabel() string   { return numbered("label", s.label) }

// numbered returns the value of an optional setting, or "" for the number 0.
func numbered(prefix string, n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprint(prefix, n)
}

// optional returns a further member of a YAML mapping, unless its value is "".
func optional(name, value string) string {
	if value == "" {
		return ""
	}
	return ", " + name + ": " + value
}

func (s source) authorization() string {
	if s.needsSignIn {
		return "AWS_IAM"
	}
	return "NONE"
}

func (s source) data() string {
	const table = `Type: AWS::DynamoDB::Table, Properties: {BillingMode: PAY_PER_REQUEST,
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]}`
	resources := fmt.Sprintf(`Resources:
  Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: %s, DelaySeconds: %d}}
  JobsUrl: {Type: AWS::SSM::Parameter, Properties: {Name: /shop/jobs, Type: String, Value: !Ref Jobs}}
  Orders: {%s}
`, s.queueName(), s.delay, table)
	outputs := "Outputs:\n  Jobs: {Value: !Ref Jobs}\n  Orders: {Value: !Ref Orders}\n"
	if s.hasCoupons {
		resources += "  Coupons: {DeletionPolicy: Retain, " + table + "}\n"
		outputs += "  Coupons: {Value: !Ref Coupons}\n"
	}
	return resources + outputs
}

func outputOfData(name string) string {
	return "{Fn::GetStackOutput: {StackName: data, OutputName: " + name + "}}"
}

func (s source) api() string {
	queue := map[reference]string{
		byOutput:    outputOfData("Jobs"),
		byParameter: `"{{resolve:ssm:/shop/jobs}}"`,
		byLiteral:   `"https://sqs.eu-west-1.amazonaws.com/123456789012/` + s.queueName() + `"`,
	}[s.reference]
	variables := fmt.Sprintf("MODE: m%d, QUEUE: %s, ORDERS: %s", s.mode, queue, outputOfData("Orders"))
	if s.hasCoupons {
		variables += ", COUPONS: " + outputOfData("Coupons")
	}
	variables += optional("REPORTS", s.reportsTopic())
	grants := `{Effect: Allow, Action: "logs:PutLogEvents", Resource: "*"}`
	if s.reports > 0 {
		grants += `, {Effect: Allow, Action: "sns:Publish", Resource: "` + topicARN + s.reportsTopic() + `"}`
	}
	function := fmt.Sprintf(`Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, MemorySize: 128,
    Code: {ZipFile: "run = %d"}, Environment: {Variables: {%s}}`, s.code, variables)
	version, policy := s.version()
	return fmt.Sprintf(`Resources:
  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Version: "2012-10-17",
    Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]},
    Policies: [{PolicyName: own, PolicyDocument: {Version: "2012-10-17", Statement: [%[5]s]}}]}}
  Worker: {Type: AWS::Lambda::Function, Properties: {FunctionName: worker, %[1]s}}
  Shop: {Type: AWS::Lambda::Function, Properties: {FunctionName: shop, %[1]s}}
  %[2]s: {Type: AWS::Lambda::Version, DeletionPolicy: %[3]s, Properties: {FunctionName: !Ref Shop}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Shop, FunctionVersion: !GetAtt %[2]s.Version%[6]s}}
  Rest: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Get: {Type: AWS::ApiGateway::Method, Properties: {RestApiId: !Ref Rest, ResourceId: !GetAtt Rest.RootResourceId,
    HttpMethod: GET, AuthorizationType: %[4]s, Integration: {Type: MOCK}}}
  Deployment: {Type: AWS::ApiGateway::Deployment, DependsOn: Get, Properties: {RestApiId: !Ref Rest}}
  Stage: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Rest, DeploymentId: !Ref Deployment, StageName: prod}}
  Targets: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {Protocol: HTTP, Port: 80, VpcId: vpc-0a1b2c3d%[7]s}}
`, function, version, policy, s.authorization(), grants,
		optional("Description", s.aliasLabel()), optional("HealthCheckPath", s.checkedPath()))
}

// version returns the logical ID and the DeletionPolicy of the function's version. As in the CDK and SAM, a generated ID
// ignores the values of references.
func (s source) version() (id, policy string) {
	switch s.versioning {
	case likeCDK:
		return fmt.Sprintf("ShopCurrentVersion%016x%08x%08x", s.code, s.mode, s.reports), "Delete"
	case likeSAM:
		return fmt.Sprintf("ShopVersion%04x%03x%03x", s.code, s.mode, s.reports), "Retain"
	default:
		return fmt.Sprint("Release", s.pin), "Delete"
	}
}

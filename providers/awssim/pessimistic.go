package awssim

import (
	"bytes"
	"path"
	"slices"
	"strings"
	"time"
)

// Nobody knows all that AWS refuses while an object is new, so a pessimistic cloud assumes the worst. It refuses:
//
//  1. every call on a changing object, except the read of its status;
//  2. every call on a new object without a status, except its main read, for youngTime;
//  3. every write that names a role, for iamSpreadTime after any write to IAM.

// UnknownRefusal is the error code of a pessimistic cloud's refusals.
const UnknownRefusal = "UnheardOf"

const (
	youngTime     = 2 * time.Second
	iamSpreadTime = 8 * time.Second
)

// An objectKind says which service has the calls on some objects, and which of those calls always work.
type objectKind struct {
	service   string
	mainReads []string
}

func kindOf(service string, mainReads ...string) objectKind { return objectKind{service, mainReads} }

// kindsWithStatus are the types among State.Resources that rule 1 applies to.
var kindsWithStatus = map[string]objectKind{
	"AWS::DocDB::DBCluster":           kindOf("rds", "DescribeDBClusters"),
	"AWS::DocDB::DBInstance":          kindOf("rds", "DescribeDBInstances"),
	"AWS::EC2::NatGateway":            kindOf("ec2", "DescribeNatGateways"),
	"AWS::Kinesis::Stream":            kindOf("kinesis", "DescribeStreamSummary"),
	"AWS::Lambda::EventSourceMapping": kindOf("lambda", "GetEventSourceMapping"),
}

// kindsWithoutStatus are the types among State.Resources that rule 2 applies to. AWS has a status for a VPC and a
// search domain, but here they are ready at once.
var kindsWithoutStatus = map[string]objectKind{
	"AWS::Budgets::Budget":                kindOf("budgets", "DescribeBudget"),
	"AWS::CodeBuild::Project":             kindOf("codebuild", "BatchGetProjects"),
	"AWS::CodeCommit::Repository":         kindOf("codecommit", "GetRepository"),
	"AWS::DLM::LifecyclePolicy":           kindOf("dlm", "GetLifecyclePolicy"),
	"AWS::DocDB::DBClusterParameterGroup": kindOf("rds", "DescribeDBClusterParameterGroups"),
	"AWS::DocDB::DBSubnetGroup":           kindOf("rds", "DescribeDBSubnetGroups"),
	"AWS::EC2::InternetGateway":           kindOf("ec2", "DescribeInternetGateways"),
	"AWS::EC2::RouteTable":                kindOf("ec2", "DescribeRouteTables"),
	"AWS::EC2::SecurityGroup":             kindOf("ec2", "DescribeSecurityGroups"),
	"AWS::EC2::Subnet":                    kindOf("ec2", "DescribeSubnets"),
	"AWS::EC2::VPC":                       kindOf("ec2", "DescribeVpcs"),
	"AWS::Elasticsearch::Domain":          kindOf("es", "DescribeElasticsearchDomain"),
	"AWS::IAM::Group":                     kindOf("iam", "GetGroup"),
	"AWS::IAM::InstanceProfile":           kindOf("iam", "GetInstanceProfile"),
	"AWS::IAM::User":                      kindOf("iam", "GetUser"),
	"AWS::S3::Bucket":                     kindOf("s3", "GetBucketVersioning", "GetBucketLocation", "HeadBucket"),
	"AWS::SNS::Topic":                     kindOf("sns", "GetTopicAttributes"),
	"AWS::SQS::Queue":                     kindOf("sqs", "GetQueueAttributes", "GetQueueUrl"),
	"AWS::SSM::Parameter":                 kindOf("ssm", "GetParameter"),
	"AWS::SageMaker::EndpointConfig":      kindOf("sagemaker", "DescribeEndpointConfig"),
}

// An unreadyObject is changing, or new.
type unreadyObject struct {
	objectKind
	account, name string
}

// isTooEarly reports whether a pessimistic cloud refuses a request. The caller holds the lock.
func (s *Server) isTooEarly(x *exchange) bool {
	c := x.call
	refuses := func(o unreadyObject) bool {
		isOfService := o.service == c.service && o.account == c.account
		return isOfService && !slices.Contains(o.mainReads, x.op.name) && mentions(c.params, o.name)
	}
	return slices.ContainsFunc(s.unreadyObjects(c), refuses) || (writesWithRole(x) && s.isIAMSpreading(c))
}

// unreadyObjects returns the objects that rules 1 and 2 apply to now.
func (s *Server) unreadyObjects(c *call) (found []unreadyObject) {
	add := func(isUnready bool, kind objectKind, account, name string) {
		if isUnready {
			found = append(found, unreadyObject{kind, account, name})
		}
	}
	isYoung := func(b Birth) bool { return b.MadeBy > 0 && c.now.Before(b.CreatedAt.Add(s.scaled(youngTime))) }
	s.expireTables(c.now)
	for _, t := range s.state.Tables {
		hasChangingIndex := slices.ContainsFunc(t.Globals, func(g *GlobalIndex) bool { return g.status(c.now) != "ACTIVE" })
		add(t.status(c.now) != "ACTIVE" || hasChangingIndex, kindOf("dynamodb", "DescribeTable"), t.Account, t.Name)
	}
	for _, fn := range s.state.Functions {
		state, update := fn.status(c.now)
		add(state == "Pending" || update == "InProgress", kindOf("lambda", "GetFunction"), fn.Account, fn.Name)
	}
	for _, r := range s.state.Roles {
		add(isYoung(r.Birth), kindOf("iam", "GetRole"), r.Account, r.Name)
	}
	for _, g := range s.state.LogGroups {
		add(isYoung(g.Birth), kindOf("logs", "DescribeLogGroups"), g.Account, g.Name)
	}
	for _, r := range s.state.Rules {
		add(isYoung(r.Birth), kindOf("events", "DescribeRule"), r.Account, r.Name)
	}
	for _, a := range s.state.Apis {
		add(isYoung(a.Birth), kindOf("apigateway", "GetApi"), a.Account, a.ID)
	}
	for _, r := range s.state.Resources {
		if kind, ok := kindsWithStatus[r.Type]; ok {
			add(s.isChanging(c, r), kind, r.Account, path.Base(r.ID))
		}
		if kind, ok := kindsWithoutStatus[r.Type]; ok {
			add(r.exists(c.now) && isYoung(r.Birth), kind, r.Account, path.Base(r.ID))
		}
	}
	return found
}

// isChanging reports whether an object of kindsWithStatus is being created, updated or deleted.
func (s *Server) isChanging(c *call, r *Resource) bool {
	if r.Type == natGatewayType {
		return slices.Contains([]string{"pending", "deleting"}, s.natState(c, r))
	}
	return r.exists(c.now) && (r.pendingWork(c.now) != "" || !r.GoneAt.IsZero())
}

// mentions reports whether a request's params have an object's name, alone or in an ARN or a URL. Tags name no object.
func mentions(param any, name string) bool {
	switch v := param.(type) {
	case string:
		return nameOf(v) == name || strings.HasSuffix(v, "/"+name) || strings.HasSuffix(v, ":"+name)
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return mentions(item, name) })
	case map[string]any:
		for key, member := range v {
			if !strings.HasPrefix(strings.ToLower(key), "tag") && mentions(member, name) {
				return true
			}
		}
	}
	return false
}

// writesWithRole reports whether a request gives a role to another service. An event source uses its function's role.
func writesWithRole(x *exchange) bool {
	if !x.op.changing() || x.call.service == "iam" || x.op.name == "PutObject" {
		return false
	}
	return x.op.name == "CreateEventSourceMapping" || bytes.Contains(mustJSON(x.call.params), []byte(":role/"))
}

// isIAMSpreading reports whether the account's last write to IAM is less than iamSpreadTime ago.
func (s *Server) isIAMSpreading(c *call) bool {
	since := c.now.Add(-s.scaled(iamSpreadTime))
	for _, r := range slices.Backward(s.log) {
		if !r.At.After(since) {
			break
		}
		isOfIAM := r.Service == "iam" || strings.HasPrefix(orText(r.Params["TypeName"], ""), "AWS::IAM::")
		if isOfIAM && r.Changing && r.Executed && r.Account == c.account {
			return true
		}
	}
	return false
}

package awssim

import (
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// step is one request of a story, as it goes over the wire, and what its response says.
type step struct {
	service, ask, body string // ask is a target, an action, or a method and a path
	status             int
	says               string
}

// creating is the step that asks Cloud Control for an object.
func creating(typeName, model string) step {
	return step{"cloudcontrolapi", "CreateResource", string(mustJSON(map[string]string{"TypeName": typeName, "DesiredState": model})), 200, ""}
}

// say writes a request in the service's protocol.
func say(t *testing.T, url string, s step) (int, string) {
	t.Helper()
	method, path, header := http.MethodPost, "/", map[string]string{}
	switch w := services[s.service].wire.(type) {
	case jsonWire:
		header["X-Amz-Target"] = w.prefix + s.ask
	case sqsWire:
		header["X-Amz-Target"] = w.prefix + s.ask
	case queryWire:
		s.body = "Action=" + s.ask + "&Version=" + w.version + "&" + s.body
	case ec2Wire:
		s.body = "Action=" + s.ask + "&Version=" + w.version + "&" + s.body
	default:
		method, path, _ = strings.Cut(s.ask, " ")
	}
	res, err := http.DefaultClient.Do(testRequest(t, method, url+path, s.service, s.body, header))
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(answer)
}

const (
	inIreland = `<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>`
	record    = `<ChangeResourceRecordSetsRequest><ChangeBatch><Changes><Change><Action>CREATE</Action>` +
		`<ResourceRecordSet><Name>a.example.com</Name><Type>A</Type>` +
		`<TTL>60</TTL><ResourceRecords><ResourceRecord>` +
		`<Value>10.0.0.1</Value></ResourceRecord></ResourceRecords></ResourceRecordSet>` +
		`</Change></Changes></ChangeBatch></ChangeResourceRecordSetsRequest>`
	project = `{"name":"build","source":{"type":"NO_SOURCE"},"artifacts":{"type":"NO_ARTIFACTS"},` +
		`"environment":{"type":"LINUX_CONTAINER"},"serviceRole":"arn:aws:iam::123456789012:role/build"}`
)

// stories are habits of AWS that a deploy meets, a service each.
var stories = map[string][]step{
	"a group has one refresh at a time": {
		{"autoscaling", "StartInstanceRefresh", "AutoScalingGroupName=web", 400, "not found"},
		creating(scalingGroupType, `{"AutoScalingGroupName":"web","MinSize":"2","MaxSize":"4"}`),
		{"autoscaling", "DescribeAutoScalingGroups", "AutoScalingGroupNames.member.1=web", 200, "<LifecycleState>InService<"},
		{"autoscaling", "CancelInstanceRefresh", "AutoScalingGroupName=web", 400, "ActiveInstanceRefreshNotFound"},
		{"autoscaling", "StartInstanceRefresh", "AutoScalingGroupName=web&Preferences.MaxHealthyPercentage=110", 400, "needs MinHealthy"},
		{"autoscaling", "StartInstanceRefresh", "AutoScalingGroupName=web&Preferences.MinHealthyPercentage=101", 400, "ValidationError"},
		{"autoscaling", "StartInstanceRefresh", "AutoScalingGroupName=web&Preferences.AutoRollback=true", 400, "desired configuration"},
		{"autoscaling", "StartInstanceRefresh", "AutoScalingGroupName=web", 200, "<InstanceRefreshId>"},
		{"autoscaling", "DescribeInstanceRefreshes", "AutoScalingGroupName=web", 200, "<MinHealthyPercentage>90<"},
	},
	"a deployment needs its group": {
		{"codedeploy", "CreateDeployment", `{"applicationName":"shop","deploymentGroupName":"live"}`, 400, "ApplicationDoesNotExist"},
		creating("AWS::CodeDeploy::Application", `{"ApplicationName":"shop","ComputePlatform":"Lambda"}`),
		{"codedeploy", "ListDeployments", `{"applicationName":"shop"}`, 400, "DeploymentGroupNameRequired"},
		{"codedeploy", "CreateDeployment", `{"applicationName":"shop","deploymentGroupName":"live"}`, 400, "DeploymentGroupDoesNotExist"},
		{"codedeploy", "StopDeployment", `{"deploymentId":"d-000000001"}`, 400, "DeploymentDoesNotExist"},
	},
	"a queue's name rests after its delete": {
		{"sqs", "CreateQueue", `{"QueueName":"orders","Attributes":{"DelaySeconds":"5"}}`, 200, `/123456789012/orders"`},
		{"sqs", "CreateQueue", `{"QueueName":"orders"}`, 200, `/123456789012/orders"`},
		{"sqs", "CreateQueue", `{"QueueName":"orders","Attributes":{"DelaySeconds":"6"}}`, 400, "#QueueNameExists"},
		{"sqs", "DeleteQueue", `{"QueueUrl":"https://sqs.eu-west-1.amazonaws.com/123456789012/orders"}`, 200, ""},
		{"sqs", "CreateQueue", `{"QueueName":"orders"}`, 400, "#QueueDeletedRecently"},
	},
	"a topic is made once, and has a policy from the start": {
		{"sns", "CreateTopic", "Name=orders", 200, "<TopicArn>arn:aws:sns:eu-west-1:123456789012:orders</TopicArn>"},
		{"sns", "CreateTopic", "Name=orders&Tags.member.1.Key=a&Tags.member.1.Value=b", 400, "different tags"},
		{"sns", "GetTopicAttributes", "TopicArn=arn:aws:sns:eu-west-1:123456789012:orders", 200, "__default_policy_ID"},
		{"sns", "Subscribe", "TopicArn=arn:aws:sns:eu-west-1:123456789012:orders&Protocol=email&Endpoint=a%40b.c", 200, "pending confirmation"},
		{"sns", "DeleteTopic", "TopicArn=arn:aws:sns:eu-west-1:123456789012:nobody", 200, ""},
	},
	"a bucket with objects is not deleted": {
		{"s3", "PUT /orders", "", 400, "IllegalLocationConstraintException"},
		{"s3", "PUT /orders", inIreland, 200, ""},
		{"s3", "PUT /orders", inIreland, 409, "BucketAlreadyOwnedByYou"},
		{"s3", "PUT /orders/a/b", "hello", 200, ""},
		{"s3", "GET /orders/a/b", "", 200, "hello"},
		{"s3", "DELETE /orders", "", 409, "BucketNotEmpty"},
		{"s3", "PUT /orders?policy", `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":"*",` +
			`"Action":"s3:GetObject","Resource":"*"}]}`, 403, "BlockPublicPolicy"},
		{"s3", "GET /orders?cors", "", 404, "NoSuchCORSConfiguration"},
		{"s3", "DELETE /orders/a/b", "", 204, ""},
		{"s3", "DELETE /orders", "", 204, ""},
	},
	"a parameter is overwritten only on request": {
		{"ssm", "PutParameter", `{"Name":"/a","Value":"1","Type":"String"}`, 200, `"Version":1`},
		{"ssm", "PutParameter", `{"Name":"/a","Value":"2","Type":"String"}`, 400, "ParameterAlreadyExists"},
		{"ssm", "PutParameter", `{"Name":"/a","Value":"2","Overwrite":true}`, 200, `"Version":2`},
		{"ssm", "GetParameters", `{"Names":["/a","/b"]}`, 200, `"InvalidParameters":["/b"]`},
		{"ssm", "GetParameter", `{"Name":"/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"}`, 200, `"Value":"ami-`},
	},
	"a stream that is being made takes no change": {
		{"kinesis", "CreateStream", `{"StreamName":"clicks","ShardCount":1}`, 200, ""},
		{"kinesis", "DescribeStreamSummary", `{"StreamName":"clicks"}`, 200, `"StreamStatus":"CREATING"`},
		{"kinesis", "DeleteStream", `{"StreamName":"clicks"}`, 400, "ResourceInUseException"},
	},
	"a batch of records is carried out wholly or not at all": {
		{"route53", "POST /2013-04-01/hostedzone", "<CreateHostedZoneRequest><Name>example.com</Name>" +
			"<CallerReference>1</CallerReference></CreateHostedZoneRequest>", 201, "<Name>example.com.</Name>"},
		{"route53", "POST /2013-04-01/hostedzone/{first}/rrset/", record, 200, "<Status>PENDING</Status>"},
		{"route53", "POST /2013-04-01/hostedzone/{first}/rrset/", record, 400, "InvalidChangeBatch"},
		{"route53", "GET /2013-04-01/hostedzone/{first}/rrset?name=a.example.com&type=A", "", 200, "<Value>10.0.0.1</Value>"},
		{"route53", "DELETE /2013-04-01/hostedzone/{first}", "", 400, "HostedZoneNotEmpty"},
	},
	"a group with a policy is not deleted": {
		{"iam", "CreateGroup", "GroupName=staff", 200, "group/staff"},
		{"iam", "PutGroupPolicy", "GroupName=staff&PolicyName=read&PolicyDocument=" + percentEncode(allowJSON), 200, ""},
		{"iam", "DeleteGroup", "GroupName=staff", 409, "DeleteConflict"},
	},
	"a region has zones with a default subnet each": {
		{"ec2", "DescribeAvailabilityZones", "", 200, "<zoneName>eu-west-1c</zoneName>"},
		{"ec2", "DescribeSubnets", "Filter.1.Name=default-for-az&Filter.1.Value.1=true", 200, "<defaultForAz>true</defaultForAz>"},
		{"ec2", "DescribeSubnets", "Filter.1.Name=colour&Filter.1.Value.1=red", 400, "<Code>InvalidParameterValue</Code>"},
	},
	"a name is taken whoever took it": {
		{"logs", "CreateLogGroup", `{"logGroupName":"orders"}`, 200, ""},
		{"cloudcontrolapi", "CreateResource", `{"TypeName":"AWS::Logs::LogGroup","DesiredState":"{\"LogGroupName\":\"orders\"}"}`, 200, "PENDING"},
		{"cloudcontrolapi", "ListResourceRequests", `{}`, 200, `"ErrorCode":"AlreadyExists"`},
	},
	"other stacks export values": {
		{"cloudformation", "CreateStack", "StackName=net&TemplateBody=" +
			percentEncode(`{"Outputs":{"A":{"Value":"vpc-1","Export":{"Name":"net:vpc"}}}}`), 200, "stack/net/"},
		{"cloudformation", "ListExports", "", 200, "<Value>vpc-1</Value>"},
		{"cloudformation", "DescribeType", "Type=RESOURCE&TypeName=AWS::SQS::Queue", 200, "primaryIdentifier"},
	},
	"a snapshot needs its database and a new name": {
		{"rds", "CreateDBSnapshot", "DBInstanceIdentifier=db&DBSnapshotIdentifier=last", 404, "DBInstanceNotFound"},
		creating("AWS::RDS::DBInstance", `{"DBInstanceIdentifier":"db"}`),
		{"cloudcontrolapi", "ListResourceRequests", `{}`, 200, "IN_PROGRESS"},
		{"rds", "CreateDBSnapshot", "DBInstanceIdentifier=db&DBSnapshotIdentifier=last--one", 400, "InvalidParameterValue"},
		{"rds", "CreateDBSnapshot", "DBInstanceIdentifier=db&DBSnapshotIdentifier=Last", 200, "<Status>creating</Status>"},
		{"rds", "CreateDBSnapshot", "DBInstanceIdentifier=db&DBSnapshotIdentifier=last", 400, "DBSnapshotAlreadyExists"},
		{"cloudcontrolapi", "DeleteResource", `{"TypeName":"AWS::RDS::DBInstance","Identifier":"db"}`, 200, ""},
		{"rds", "DescribeDBSnapshots", "DBSnapshotIdentifier=last", 200, "<Status>available</Status>"},
		{"rds", "DeleteDBSnapshot", "DBSnapshotIdentifier=last", 200, ""},
		{"rds", "DescribeDBSnapshots", "DBSnapshotIdentifier=last", 404, "DBSnapshotNotFound"},
	},
	"a database's delete wants a word on its final snapshot": {
		creating("AWS::RDS::DBCluster", `{"DBClusterIdentifier":"db"}`),
		creating("AWS::RDS::DBInstance", `{"DBInstanceIdentifier":"one","DBClusterIdentifier":"db"}`),
		{"rds", "DeleteDBCluster", "DBClusterIdentifier=db", 400, "InvalidParameterCombination"},
		{"rds", "DeleteDBCluster", "DBClusterIdentifier=db&SkipFinalSnapshot=true", 400, "InvalidDBClusterStateFault"},
		{"rds", "DeleteDBInstance", "DBInstanceIdentifier=one", 200, "deleting"},
		{"rds", "DeleteDBInstance", "DBInstanceIdentifier=one", 400, "InvalidDBInstanceState"},
		{"cloudcontrolapi", "ListResourceRequests", `{}`, 200, ""},
		{"rds", "DeleteDBCluster", "DBClusterIdentifier=db&FinalDBSnapshotIdentifier=last", 200, "deleting"},
		{"rds", "DescribeDBClusterSnapshots", "DBClusterIdentifier=db", 200, ">last<"},
	},
	"a cache without cluster mode is saved by one of its nodes": {
		creating("AWS::ElastiCache::ReplicationGroup", `{"ReplicationGroupId":"hot","ReplicationGroupDescription":"d"}`),
		{"elasticache", "CreateSnapshot", "SnapshotName=last&ReplicationGroupId=hot", 400, "InvalidParameterCombination"},
		{"elasticache", "DescribeReplicationGroups", "ReplicationGroupId=hot", 200, "<ClusterId>hot-001</ClusterId>"},
		{"elasticache", "CreateSnapshot", "SnapshotName=last&CacheClusterId=hot-002", 404, "CacheClusterNotFound"},
		{"elasticache", "CreateSnapshot", "SnapshotName=last&CacheClusterId=hot-001", 200, "<SnapshotStatus>creating<"},
	},
	"a volume and a warehouse have snapshots": {
		creating("AWS::EC2::Volume", `{"AvailabilityZone":"eu-west-1a"}`),
		{"ec2", "CreateSnapshot", "VolumeId={first}", 200, "<status>pending<"},
		creating("AWS::Redshift::Cluster", `{"ClusterIdentifier":"dw","MasterUsername":"u","NodeType":"n","ClusterType":"t","DBName":"d"}`),
		{"ec2", "DescribeSnapshots", "", 200, "<status>completed<"},
		{"redshift", "CreateClusterSnapshot", "SnapshotIdentifier=last&ClusterIdentifier=dw", 200, "<Status>creating<"},
		{"redshift", "DescribeClusterSnapshots", "SnapshotIdentifier=other", 404, "ClusterSnapshotNotFound"},
	},
	"a key waits 7 to 30 days": {
		creating("AWS::KMS::Key", `{}`),
		{"kms", "ScheduleKeyDeletion", `{"KeyId":"{first}","PendingWindowInDays":6}`, 400, "ValidationException"},
		{"kms", "ScheduleKeyDeletion", `{"KeyId":"{first}","PendingWindowInDays":7}`, 200, "PendingDeletion"},
	},
	"only force deletes a repository with images": {
		{"ecr", "CreateRepository", `{"repositoryName":"web"}`, 200, ""},
		{"ecr", "PutImage", `{"repositoryName":"web","imageTag":"v1"}`, 200, ""},
		{"cloudcontrolapi", "DeleteResource", `{"TypeName":"AWS::ECR::Repository","Identifier":"web"}`, 200, ""},
		{"cloudcontrolapi", "ListResourceRequests", `{}`, 200, "still contains images"},
		{"ecr", "DeleteRepository", `{"repositoryName":"web"}`, 400, "RepositoryNotEmptyException"},
		{"ecr", "DeleteRepository", `{"repositoryName":"web","force":true}`, 200, ""},
	},
	"a policy gets the oldest version": {
		{"sqs", "CreateQueue", `{"QueueName":"q","Attributes":{"Policy":"{\"Statement\":[]}"}}`, 200, ""},
		{"sqs", "GetQueueAttributes", `{"QueueUrl":"{first}","AttributeNames":["Policy"]}`, 200, "2008-10-17"},
	},
	"an endpoint's password is never shown": {
		{"sns", "CreateTopic", "Name=t", 200, ""},
		{"sns", "Subscribe", "TopicArn={first}&Protocol=https&Endpoint=" + percentEncode("https://me:sesame@example.com/in"), 200, ""},
		{"sns", "ListSubscriptions", "", 200, "https://me:****@example.com/in"},
	},
	"a secret is found by its name": {
		{"secretsmanager", "CreateSecret", `{"Name":"db","SecretString":"s"}`, 200, ":secret:db-"},
		{"secretsmanager", "GetSecretValue", `{"SecretId":"db"}`, 200, `"SecretString":"s"`},
		{"secretsmanager", "GetSecretValue", `{"SecretId":"none"}`, 400, "ResourceNotFoundException"},
	},
	"a project is made once": {
		{"codebuild", "CreateProject", project, 200, "project/build"},
		{"codebuild", "CreateProject", project, 400, "ResourceAlreadyExistsException"},
		{"codebuild", "BatchGetProjects", `{"names":["build","none"]}`, 200, `"projectsNotFound":["none"]`},
	},
	"a table wants its database": {{"glue", "CreateTable", `{"DatabaseName":"none","TableInput":{"Name":"t"}}`, 400, "EntityNotFoundException"}},
	"a key wants its API":        {{"appsync", "POST /v1/apis/none/apikeys", `{}`, 404, "not found"}},
	"rules stand in their order": {
		{"ses", "CreateReceiptRuleSet", "RuleSetName=in", 200, ""},
		{"ses", "CreateReceiptRule", "RuleSetName=in&Rule.Name=first", 200, ""},
		{"ses", "CreateReceiptRule", "RuleSetName=in&Rule.Name=second&After=first", 200, ""},
		{"ses", "DescribeReceiptRuleSet", "RuleSetName=in", 200, "<member><Name>first</Name></member><member><Name>second</Name></member>"},
	},
}

func TestServicesHaveTheirHabits(t *testing.T) {
	for name, steps := range stories {
		t.Run(name, func(t *testing.T) {
			var ahead atomic.Int64
			start := time.Date(2026, 8, 1, 12, 0, 0, 0, time.UTC)
			s, url := newCloud(t, Config{Now: func() time.Time { return start.Add(time.Duration(ahead.Load())) }})
			for _, step := range steps {
				for _, r := range s.State().Resources {
					step.ask = strings.ReplaceAll(step.ask, "{first}", r.ID)
					step.body = strings.ReplaceAll(step.body, "{first}", r.ID)
					break
				}
				status, body := say(t, url, step)
				if step.service == "cloudcontrolapi" {
					ahead.Add(int64(time.Second)) // its requests take time
				}
				if status != step.status || !strings.Contains(body, step.says) {
					t.Fatalf("%s %s: %d %s\nwant %d and %q", step.service, step.ask, status, body, step.status, step.says)
				}
			}
		})
	}
}

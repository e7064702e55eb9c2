package sandbox

import (
	"cmp"
	"fmt"
	"time"

	"reclaim/providers/awssim"
)

const workerRole = "arn:aws:iam::123456789012:role/shop-worker"

var shopTemplate = fmt.Sprintf(`{"Resources": {
	"Role": {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "shop-worker", "AssumeRolePolicyDocument": {"Version": "2012-10-17",
		"Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}},
	"Worker": {"Type": "AWS::Lambda::Function", "DependsOn": "Role", "Properties": %s},
	"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": "/shop/worker", "RetentionInDays": 14}},
	"Data": {"Type": "AWS::CloudFormation::Stack", "Properties": {"TemplateURL": %q}}}}`, worker(128), awssim.NestedURL(1))

var dataTemplate = fmt.Sprintf(`{"Resources": {"Jobs": {"Type": "AWS::SQS::Queue", "Properties": %s}}}`, jobs(30))

func worker(memory int) string {
	return fmt.Sprintf(`{"FunctionName": "shop-worker", "Runtime": "python3.13", "Handler": "index.handler", "Role": %q, "MemorySize": %d,
		"Code": {"ZipFile": "def handler(event, context): pass"}}`, workerRole, memory)
}

func jobs(timeout int) string {
	return fmt.Sprintf(`{"QueueName": "shop-jobs", "VisibilityTimeout": %d}`, timeout)
}

// Stick leaves a CloudFormation stack in UPDATE_ROLLBACK_FAILED, and returns what happened, step by step.
func (s *Sandbox) Stick(stack string) (story []string, err error) {
	return []string{
		"an update of the CloudFormation stack " + stack + " dropped a bucket that was not empty, and CloudFormation forgot it",
		"the next update changed a function and a queue, and failed at a log group",
		"someone deleted the queue, so the rollback failed too",
	}, StickStack(s.cloud, stack)
}

// StickStack makes the objects and the history of Stick's story in a cloud of the default account and region.
func StickStack(cloud *awssim.Server, stack string) error {
	const bucket = "AWS::S3::Bucket"
	return cmp.Or(
		cloud.BuildStack(stack, nil, shopTemplate, dataTemplate),
		cloud.Do(awssim.Action{
			Service: "s3",
			Op:      "CreateBucket",
			Params: map[string]any{
				"Bucket": "shop-uploads",
				"Body":   "<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>",
			},
		}),
		enlargeWorker(cloud),
		cloud.Do(awssim.Action{
			Op:     "DeleteQueue",
			Params: map[string]any{"QueueUrl": "https://sqs.eu-west-1.amazonaws.com/123456789012/shop-jobs"},
		}),
		cloud.Narrate(stack, []awssim.StackEvent{
			{Status: "CREATE_IN_PROGRESS", Reason: "User Initiated"},
			{ID: "Worker", Status: "CREATE_COMPLETE", Properties: worker(128)},
			{ID: "Data/Jobs", Status: "CREATE_COMPLETE", Properties: jobs(30)},
			{Status: "CREATE_COMPLETE"},

			{Status: "UPDATE_IN_PROGRESS", Reason: "User Initiated"},
			{Status: "UPDATE_COMPLETE_CLEANUP_IN_PROGRESS"},
			{
				ID:       "Uploads",
				Type:     bucket,
				Physical: "shop-uploads",
				Status:   "DELETE_FAILED",
				Reason:   "The bucket you tried to delete is not empty",
			},
			{Status: "UPDATE_COMPLETE"},

			{Status: "UPDATE_IN_PROGRESS", Reason: "User Initiated"},
			{ID: "Data/", Status: "UPDATE_IN_PROGRESS"},
			{ID: "Data/Jobs", Status: "UPDATE_COMPLETE", Properties: jobs(60)},
			{ID: "Data", Status: "UPDATE_COMPLETE"},
			{ID: "Worker", Status: "UPDATE_COMPLETE", Properties: worker(512)},
			{
				ID:         "Logs",
				Status:     "UPDATE_FAILED",
				Reason:     "10 is not a valid retention",
				Properties: `{"LogGroupName": "/shop/worker", "RetentionInDays": "10"}`,
			},
			{Status: "UPDATE_ROLLBACK_IN_PROGRESS", Reason: "The following resource(s) failed to update: [Logs]."},
			{ID: "Logs", Status: "UPDATE_COMPLETE"},
			{ID: "Data", Status: "UPDATE_IN_PROGRESS"},
			{ID: "Data/", Status: "UPDATE_ROLLBACK_IN_PROGRESS"},
			{ID: "Data/Jobs", Status: "UPDATE_IN_PROGRESS"},
			{ID: "Data/Jobs", Status: "UPDATE_FAILED", Reason: "The specified queue does not exist"},
			{ID: "Data/", Status: "UPDATE_ROLLBACK_FAILED", Reason: "The following resource(s) failed to update: [Jobs]."},
			{ID: "Data", Status: "UPDATE_FAILED", Reason: "Embedded stack was not successfully updated."},
			{Status: "UPDATE_ROLLBACK_FAILED", Reason: "The following resource(s) failed to update: [Data]."},
		}...))
}

// enlargeWorker tries for a while, since a new function refuses updates at first.
func enlargeWorker(cloud *awssim.Server) (err error) {
	for range 200 {
		err = cloud.Do(awssim.Action{
			Op:     "UpdateFunctionConfiguration",
			Params: map[string]any{"FunctionName": "shop-worker", "MemorySize": 512},
		})
		if err == nil {
			break
		}
		time.Sleep(50 * time.Millisecond)
	}
	return err
}

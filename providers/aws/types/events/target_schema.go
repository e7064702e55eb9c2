package events

import (
	"math"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/prop"
)

func target() prop.Prop {
	return prop.Object("Targets", "What the rule calls. Each target is written as a whole. Those that others add are kept.",
		prop.Text("Id", "ID of the target within the rule.").Required().Between(1, 64).Pattern(`[\.\-_A-Za-z0-9]+`),
		prop.Text("Arn", "ARN of the target.").Required().Max(1600),
		prop.Text("RoleArn", "Role used to call the target, if it needs one.").Max(1600),
		prop.Text("Input", "JSON text to send instead of the event.").Max(8192).Equal(resource.JSONDoc),
		prop.Text("InputPath", "JSONPath of the part of the event to send.").Max(256),
		prop.Object("InputTransformer", "Builds the input from parts of the event.",
			prop.Text("InputPathsMap", "JSONPaths of the parts, by name.").Map().OrEmpty(),
			prop.Text("InputTemplate", "The input, with the names of parts in angle brackets.").Required().Max(8192)),
		prop.Object("DeadLetterConfig", "Where undelivered events go.", prop.Text("Arn", "ARN of the SQS queue.").Max(1600)),
		prop.Object("RetryPolicy", "Limits on retries.",
			prop.Int("MaximumEventAgeInSeconds", "Age at which retries end.").Between(60, 86400),
			prop.Int("MaximumRetryAttempts", "Maximum number of retries.").Between(0, 185)),
		prop.Object("SqsParameters", "For a FIFO queue.", prop.Text("MessageGroupId", "Message group of the events.")),
		prop.Object("KinesisParameters", "For a stream.",
			prop.Text("PartitionKeyPath", "JSONPath of the partition key, instead of the event ID.").Required().Max(256)),
		prop.Object("HttpParameters", "For an API Gateway endpoint or an API destination.",
			prop.Text("HeaderParameters", "Headers, by name.").Map().OrEmpty(),
			prop.Text("PathParameterValues", "Values for the asterisks in the path, in order.").List().OrEmpty(),
			prop.Text("QueryStringParameters", "Query parameters, by name.").Map().OrEmpty()),
		prop.Object("RunCommandParameters", "For a Systems Manager command.",
			prop.Object("RunCommandTargets", "Instances that run it.",
				prop.Text("Key", "tag:NAME or InstanceIds.").Required().Max(128),
				prop.Text("Values", "Tag values or instance IDs.").List().OrEmpty().Required()).List().OrEmpty().Required()),
		prop.Object("BatchParameters", "For a Batch job queue.",
			prop.Text("JobDefinition", "ARN or name of the job definition.").Required(),
			prop.Text("JobName", "Name of the job.").Required(),
			prop.Object("ArrayProperties", "Makes it an array job.", prop.Int("Size", "Array size.").Default(0).Between(0, math.MaxInt32)),
			prop.Object("RetryStrategy", "Job retries.", prop.Int("Attempts", "From 1 to 10.").Default(0).Between(0, math.MaxInt32))),
		ecsParameters(),
		prop.Object("SageMakerPipelineParameters", "For a SageMaker pipeline.",
			prop.Object("PipelineParameterList", "Parameters of the run.",
				prop.Text("Name", "Parameter name.").Required().Max(256),
				prop.Text("Value", "Parameter value.").Required().Max(1024)).List().OrEmpty()),
		prop.Object("RedshiftDataParameters", "For a Redshift cluster or workgroup.",
			prop.Text("Database", "Name of the database.").Required().Max(64),
			prop.Text("DbUser", "Database user, for temporary credentials.").Max(128),
			prop.Text("SecretManagerArn", "ARN or JSONPath of the secret with the credentials.").Max(1600),
			prop.Text("Sql", "Statement to run.").Max(100000),
			prop.Text("Sqls", "Statements to run, in order.").List().OrEmpty(),
			prop.Text("StatementName", "Name of the statement.").Max(500),
			prop.Bool("WithEvent", "Sends an event when the statement is done.").Default(false)),
		prop.Object("AppSyncParameters", "For an AppSync API.", prop.Text("GraphQLOperation", "Operation to run.").Required().Max(1048576)))
}

func ecsParameters() prop.Prop {
	return prop.Object("EcsParameters", "For an ECS cluster: the task to run.",
		prop.Text("TaskDefinitionArn", "ARN of the task definition.").Required().Max(1600),
		prop.Int("TaskCount", "Number of tasks.").Between(1, math.MaxInt32),
		prop.Text("LaunchType", "Where tasks run.").OneOf("EC2", "FARGATE", "EXTERNAL"),
		prop.Object("CapacityProviderStrategy", "Capacity providers, instead of a launch type.",
			prop.Text("CapacityProvider", "Name of the provider.").Required().Max(255),
			prop.Int("Weight", "Its share of the tasks.").Default(0).Between(0, 1000),
			prop.Int("Base", "Its minimum number of tasks.").Default(0).Between(0, 100000)).List().OrEmpty(),
		prop.Object("NetworkConfiguration", "Network of tasks in awsvpc mode.",
			prop.Object("AwsVpcConfiguration", "Subnets and security groups.",
				prop.Text("Subnets", "Subnets of the tasks.").Set().OrEmpty().Required(),
				prop.Text("SecurityGroups", "Security groups of the tasks.").Set().OrEmpty(),
				prop.Text("AssignPublicIp", "Whether tasks get a public address.").OneOf("ENABLED", "DISABLED"))),
		prop.Bool("EnableECSManagedTags", "Whether ECS tags the tasks.").Default(false),
		prop.Bool("EnableExecuteCommand", "Allows running commands in the containers.").Default(false),
		prop.Text("Group", "Task group.").Max(255),
		prop.Object("PlacementConstraints", "Limits on where tasks are placed.",
			prop.Text("Type", "Kind of constraint.").OneOf("distinctInstance", "memberOf"),
			prop.Text("Expression", "Expression for memberOf.").Max(2000)).List().OrEmpty(),
		prop.Object("PlacementStrategies", "How tasks are placed, in order.",
			prop.Text("Type", "Kind of strategy.").OneOf("random", "spread", "binpack"),
			prop.Text("Field", "Field that it applies to.").Max(255)).List().OrEmpty(),
		prop.Text("PlatformVersion", "Version of the Fargate platform."),
		prop.Text("PropagateTags", "Copies the task definition's tags to the tasks.").OneOf("TASK_DEFINITION"),
		prop.Text("ReferenceId", "Reference ID of the tasks.").Max(1024),
		prop.Tag("TagList", "Tags of the tasks.").ListBy("Key").OrEmpty())
}

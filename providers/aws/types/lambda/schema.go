package lambda

import (
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/wire"
)

// FunctionType is the CloudFormation name of the type.
const FunctionType = "AWS::Lambda::Function"

const noManagedInstances = "Reclaim cannot deploy to Lambda Managed Instances yet, because it neither publishes " +
	"$LATEST.PUBLISHED nor waits for instances; use an on-demand function"

func functionSchema() *resource.Schema {
	s := &resource.Schema{
		Doc:      "A Lambda function with its code, settings and role.",
		Identity: resource.Named,
		Check:    checkFunction,
		Key:      []string{"FunctionName"},
		Params:   slices.Concat(functionParams(), settingParams()),
		Outputs: []resource.Output{
			{Name: "Arn", Doc: "ARN of the function."},
			{
				Name:    "SnapStartResponse",
				Doc:     "What SnapStart is set to, and whether it works.",
				Follows: []value.Path{"SnapStart"},
			},
			{Name: "SnapStartResponse.ApplyOn", Doc: "What SnapStart is set to.", Follows: []value.Path{"SnapStart"}},
			{
				Name:    "SnapStartResponse.OptimizationStatus",
				Doc:     "Whether SnapStart works.",
				Follows: []value.Path{"SnapStart"},
			},
		},
		Name: &resource.NameRule{Param: "FunctionName", Max: 64, NoDot: true},
		Unsupported: map[string]string{
			"AcceleratorConfig":        noManagedInstances,
			"RuntimeConfig":            "Reclaim cannot deploy a customer-managed runtime yet; set Runtime, or use an image",
			"CapacityProviderConfig":   noManagedInstances,
			"FunctionScalingConfig":    noManagedInstances,
			"PublishToLatestPublished": noManagedInstances,
		},
		Tags:      resource.TagList,
		Derived:   map[string][]string{"CodeSha256": {"Code"}},
		Witness:   resource.Witness{Name: "CodeSha256", Sources: []string{"Code"}},
		RoleGrant: resource.RoleGrant{RoleType: "AWS::IAM::Role", Role: "Role", Decrypts: "Environment.Variables"},
		Losses:    []resource.Loss{{Param: "DurableConfig", What: "older execution history", When: shorterHistory}},
		Serial:    resource.Serial{Of: FunctionType, By: []string{"FunctionName"}},
		Window:    10 * time.Second,
		Deadlines: resource.Deadlines{Call: time.Minute, Settle: 10 * time.Minute, Delete: time.Minute},
	}
	s.Keeping = &resource.Keeping{For: resource.OwnCode, Join: func(e resource.Edit) value.Map { return joinConfigurations(s, e) }}
	return s
}

func shorterHistory(have, want value.Value) bool {
	const days = "RetentionPeriodInDays"
	return have.IsSet() && resource.Shorter(have.Get(days), want.Get(days))
}

func functionParams() []resource.Field {
	return prop.All(
		prop.Text("FunctionName", "Name, unique in the account and region.").Key().Between(1, 64).Pattern(`[a-zA-Z0-9_-]+`),
		prop.Object("Code", "One of LocalPath, ZipFile, S3Bucket and ImageUri. Archives are compared by hash, except those in S3.",
			prop.Text("LocalPath", "An archive on this machine, such as the Path of a Std::FS::Zip.").LocalPath(),
			prop.Text("Sha256", "Expected SHA-256 of LocalPath in base64, such as the Sha256 of a Std::FS::Zip."),
			prop.Text("ZipFile", "Node.js or Python source, packed as index.js (never .mjs) or index.py.").Max(maxInline),
			prop.Text("S3Bucket", "Bucket of an archive, in the function's region."),
			prop.Text("S3Key", "Key of the archive."),
			prop.Text("S3ObjectVersion", "Version of the archive."),
			prop.Text("S3ObjectStorageMode", "Whether Lambda copies the archive or refers to it.").OneOf("COPY", "REFERENCE"),
			prop.Text("ImageUri", "URI of a container image in ECR."),
			prop.Text("SourceKMSKeyArn", "ARN of the key that encrypts the archive. Not for images.")).Required(),
		prop.Text("CodeSha256", "SHA-256 of the archive, in base64. It is computed, so a template cannot set it."),
		prop.Text("Role", "ARN of the execution role.").Required().Pattern(`arn:(aws[a-zA-Z-]*)?:iam::\d{12}:role/?[a-zA-Z_0-9+=,.@\-_/]+`),
		prop.Text("PackageType", "An archive or a container image.").Immutable().Default("Zip").OneOf("Zip", "Image"),
		prop.Text("Runtime", "Runtime of an archive, such as nodejs22.x or python3.13."),
		prop.Text("Handler", "Method that Lambda calls, such as index.handler.").Max(128).Pattern(`[^\s]+`),
		prop.Text("Description", "Description of the function.").Default("").Max(256),
		prop.Int("Timeout", "Longest run, in seconds.").Default(3).Between(1, 5400),
		prop.Int("MemorySize", "Memory, in MiB.").Default(128).Between(128, 32768),
		prop.Object("EphemeralStorage", "The function's /tmp folder.",
			prop.Int("Size", "Size, in MiB.").Required().Default(512).Between(512, 32768)).Default(wire.Object("Size", 512)),
		prop.Text("Architectures", "x86_64 or arm64.").OneOf("x86_64", "arm64").List().Default([]string{"x86_64"}).Between(1, 1),
	)
}

func settingParams() []resource.Field {
	return prop.All(
		prop.Object("Environment", "Environment variables.", prop.Text("Variables", "Values by name, 4 KB in all.").Map()).OrEmpty(),
		prop.Text("KmsKeyArn", "ARN of the key that encrypts the environment variables.").Default("").OrEmpty(),
		prop.Object("VpcConfig", "The VPC that the function connects to. Empty lists mean none.",
			prop.Text("SubnetIds", "Subnets of the VPC.").Set(),
			prop.Text("SecurityGroupIds", "Security groups of the VPC.").Set(),
			prop.Bool("Ipv6AllowedForDualStack", "Allows IPv6 in dual-stack subnets.").Default(false)).OrEmpty(),
		prop.Object("FileSystemConfigs", "File systems to mount.",
			prop.Text("Arn", "ARN of the access point.").Required(),
			prop.Text("LocalMountPath", "Path under /mnt.").Required().Pattern(`/mnt/[a-zA-Z0-9-_.]+`),
			prop.Object("S3FilesConfig", "How a file system of S3 Files is read.",
				prop.Text("DirectS3Read", "Whether reads go straight to the bucket.").OneOf("AUTO", "ENABLED", "DISABLED")),
		).ListBy("LocalMountPath").OrEmpty(),
		prop.Text("Layers", "ARNs of layer versions, unpacked in this order.").List().OrEmpty(),
		prop.Object("ImageConfig", "Overrides the settings of a container image.",
			prop.Text("Command", "Arguments of the entry point.").List(),
			prop.Text("EntryPoint", "The program and its first arguments.").List(),
			prop.Text("WorkingDirectory", "Working directory.").Max(1000).OrEmpty()).OrEmpty(),
		prop.Object("LoggingConfig", "Destination and format of logs.",
			prop.Text("LogFormat", "Log format.").Default("Text").OneOf("JSON", "Text"),
			prop.Text("ApplicationLogLevel", "Lowest level of the function's messages (JSON only).").
				Default("INFO").OneOf("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"),
			prop.Text("SystemLogLevel", "Lowest level of Lambda's messages (JSON only).").Default("INFO").OneOf("DEBUG", "INFO", "WARN"),
			prop.Text("LogGroup", "Log group. Defaults to /aws/lambda/NAME.").Between(1, 512).Pattern(`[\.\-_/#A-Za-z0-9]+`)),
		prop.Object("TracingConfig", "Tracing with X-Ray.",
			prop.Text("Mode", "Whether requests are sampled.").Required().Default("PassThrough").OneOf("Active", "PassThrough"),
		).Default(wire.Object("Mode", "PassThrough")),
		prop.Object("SnapStart", "Starts published versions from a snapshot.",
			prop.Text("ApplyOn", "What it applies to.").Required().Default("None").OneOf("PublishedVersions", "None"),
		).Default(wire.Object("ApplyOn", "None")),
		prop.Object("DeadLetterConfig", "Where failed asynchronous events go.", prop.Text("TargetArn", "ARN of a queue or topic.").OrEmpty()).OrEmpty(),
		prop.Object("DurableConfig", "Durable executions. It can change, but cannot be added or removed later.",
			prop.Int("ExecutionTimeout", "Longest execution, in seconds.").Required().Between(1, 31622400),
			prop.Text("KMSKeyArn", "ARN of the key that encrypts its history.").OrEmpty(),
			prop.Int("RetentionPeriodInDays", "Days to keep its history.").Default(14).Between(1, 90)),
		prop.Object("TenancyConfig", "Tenant isolation.",
			prop.Text("TenantIsolationMode", "Isolation mode.").Required().OneOf("PER_TENANT")).Immutable(),
		prop.Int("ReservedConcurrentExecutions", "Reserved and maximum concurrency. 0 stops the function.").Unfilled().Min(0),
		prop.Text("RecursiveLoop", "What happens when the function invokes itself.").Default("Terminate").OneOf("Allow", "Terminate"),
		prop.Object("RuntimeManagementConfig", "Runtime updates.",
			prop.Text("UpdateRuntimeOn", "When to update.").Required().Default("Auto").OneOf("Auto", "FunctionUpdate", "Manual"),
			prop.Text("RuntimeVersionArn", "Pinned version (Manual only).").OrEmpty()).Default(wire.Object("UpdateRuntimeOn", "Auto")),
		prop.Text("CodeSigningConfigArn", "ARN of the code signing configuration.").Default("").OrEmpty(),
		prop.Object("Tags", "Tags. Those that others add are kept.",
			prop.Text("Key", "Tag key.").Required().Between(1, 128),
			prop.Text("Value", "Tag value.").Max(256)).ListBy("Key").Shared(),
	)
}

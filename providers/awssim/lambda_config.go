package awssim

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/providers/aws/registry"
)

// Shapes and defaults of Lambda's model.
var (
	functionRole     = newShape(0, 0, `arn:(aws[a-zA-Z-]*)?:iam::\d{12}:role/?[a-zA-Z_0-9+=,.@\-_/]+`)
	handlerShape     = newShape(0, 128, `[^\s]+`)
	lambdaKeyShape   = newShape(0, 10000, `(arn:(aws[a-zA-Z-]*)?:[a-z0-9-.]+:.*)|()`)
	deadLetterShape  = newShape(0, 0, `(arn:(aws[a-zA-Z-]*)?:[a-z0-9-.]+:.*)|()`)
	layerShape       = newShape(1, 140, `arn:aws[a-zA-Z-]*:lambda:[a-z0-9-]+:\d{12}:layer:[a-zA-Z0-9-_]+:[0-9]+`)
	mountShape       = newShape(0, 160, `/mnt/[a-zA-Z0-9-_.]+`)
	lambdaGroupShape = newShape(1, 512, `[\.\-_/#A-Za-z0-9]+`)
	signingShape     = newShape(0, 200,
		`arn:(aws[a-zA-Z-]*)?:lambda:[a-z]{2}((-gov)|(-iso([a-z]?)))?-[a-z]+-\d{1}:\d{12}:code-signing-config:csc-[a-z0-9]{17}`)
	subnetShape    = newShape(0, 1024, `subnet-[0-9a-z]*`)
	groupShape     = newShape(0, 1024, `sg-[0-9a-zA-Z]*`)
	variableName   = pattern(`^[a-zA-Z][a-zA-Z0-9_]+$`)
	imageReference = pattern(`^\d{12}\.dkr\.ecr\.[a-z0-9-]+\.amazonaws\.com/[a-z0-9._/-]+(:[\w.-]+|@sha256:[0-9a-f]{64})$`)
)

// snapStarts are the prefixes of runtimes that support SnapStart.
var snapStarts = []string{"java1", "java2", "python3.12", "python3.13", "python3.14", "dotnet"}

// reservedVariables cannot be set by functions.
var reservedVariables = []string{"_HANDLER", "_X_AMZN_TRACE_ID", "AWS_DEFAULT_REGION", "AWS_REGION", "AWS_EXECUTION_ENV", "AWS_LAMBDA_FUNCTION_NAME",
	"AWS_LAMBDA_FUNCTION_MEMORY_SIZE", "AWS_LAMBDA_FUNCTION_VERSION", "AWS_LAMBDA_INITIALIZATION_TYPE", "AWS_LAMBDA_LOG_GROUP_NAME",
	"AWS_LAMBDA_LOG_STREAM_NAME", "AWS_ACCESS_KEY", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_LAMBDA_RUNTIME_API",
	"LAMBDA_TASK_ROOT", "LAMBDA_RUNTIME_DIR"}

const maxVariables = 4 << 10 // bytes of compact JSON

// FunctionConfig is what UpdateFunctionConfiguration can change, and what only a create sets.
type FunctionConfig struct {
	Description       string            `json:"description"`
	Role              string            `json:"role"`
	Handler           string            `json:"handler,omitempty"`
	Runtime           string            `json:"runtime,omitempty"`
	Timeout           int               `json:"timeout"`    // seconds
	MemorySize        int               `json:"memorySize"` // MiB
	PackageType       string            `json:"packageType"`
	Architectures     []string          `json:"architectures"`
	Environment       *Environment      `json:"environment,omitempty"`
	VpcConfig         *VpcConfig        `json:"vpcConfig,omitempty"`
	Layers            []string          `json:"layers,omitempty"`
	LoggingConfig     LoggingConfig     `json:"loggingConfig"`
	TracingConfig     Tracing           `json:"tracingConfig"`
	EphemeralStorage  Storage           `json:"ephemeralStorage"`
	DeadLetterConfig  *DeadLetter       `json:"deadLetterConfig,omitempty"`
	FileSystemConfigs []FileSystem      `json:"fileSystemConfigs,omitempty"`
	ImageConfig       *ImageConfig      `json:"imageConfig,omitempty"`
	KMSKeyArn         string            `json:"kmsKeyArn,omitempty"`
	SnapStart         SnapStart         `json:"snapStart"`
	DurableConfig     *DurableConfig    `json:"durableConfig,omitempty"`
	TenancyConfig     *TenancyIsolation `json:"tenancyConfig,omitempty"`
}

// The parts of a function's configuration, spelled as the API does.
type (
	Environment struct{ Variables map[string]string }
	VpcConfig   struct {
		SubnetIds, SecurityGroupIds []string
		Ipv6AllowedForDualStack     bool
	}
	LoggingConfig struct {
		LogFormat           string
		ApplicationLogLevel string `json:",omitempty"`
		SystemLogLevel      string `json:",omitempty"`
		LogGroup            string
	}
	Tracing    struct{ Mode string }
	Storage    struct{ Size int } // MiB
	DeadLetter struct{ TargetArn string }
	FileSystem struct {
		Arn, LocalMountPath string
		S3FilesConfig       *S3Files `json:",omitempty"`
	}
	S3Files struct {
		DirectS3Read string `json:",omitempty"`
	}
	ImageConfig struct {
		EntryPoint       []string `json:",omitempty"`
		Command          []string `json:",omitempty"`
		WorkingDirectory string   `json:",omitempty"`
	}
	SnapStart     struct{ ApplyOn string }
	DurableConfig struct {
		ExecutionTimeout      *int    `json:",omitempty"` // seconds
		RetentionPeriodInDays *int    `json:",omitempty"`
		KMSKeyArn             *string `json:",omitempty"`
	}
	TenancyIsolation struct{ TenantIsolationMode string }
)

func newFunctionConfig(name string) FunctionConfig {
	return FunctionConfig{
		Timeout:          3,
		MemorySize:       128,
		PackageType:      "Zip",
		Architectures:    []string{"x86_64"},
		TracingConfig:    Tracing{"PassThrough"},
		EphemeralStorage: Storage{512},
		SnapStart:        SnapStart{"None"},
		LoggingConfig:    LoggingConfig{LogFormat: "Text", LogGroup: "/aws/lambda/" + name},
	}
}

// set applies the sent members and validates the result.
func (f *Function) set(in *functionInput) *failure {
	put(&f.Description, in.Description)
	put(&f.Role, in.Role)
	put(&f.Handler, in.Handler)
	put(&f.Runtime, in.Runtime)
	put(&f.KMSKeyArn, in.KMSKeyArn)
	put(&f.Timeout, in.Timeout)
	put(&f.MemorySize, in.MemorySize)
	put(&f.EphemeralStorage, in.EphemeralStorage)
	if in.TracingConfig != nil && in.TracingConfig.Mode != "" {
		f.TracingConfig = *in.TracingConfig
	}
	if in.SnapStart != nil && in.SnapStart.ApplyOn != "" {
		f.SnapStart = *in.SnapStart
	}
	f.Environment = cmp.Or(in.Environment, f.Environment)
	f.VpcConfig = cmp.Or(in.VpcConfig, f.VpcConfig)
	if in.Layers != nil {
		f.Layers = in.Layers
	}
	if in.FileSystemConfigs != nil {
		f.FileSystemConfigs = in.FileSystemConfigs
	}
	f.ImageConfig = cmp.Or(in.ImageConfig, f.ImageConfig)
	if d := in.DeadLetterConfig; d != nil {
		f.DeadLetterConfig = d
		if d.TargetArn == "" {
			f.DeadLetterConfig = nil
		}
	}
	f.TenancyConfig = cmp.Or(in.TenancyConfig, f.TenancyConfig)
	return cmp.Or(f.setDurable(in), f.setLogging(in.LoggingConfig), f.setArchitectures(in.Architectures), f.checkPackage(), f.checkParts())
}

// setDurable changes a durable function's settings. Only a create can make a function durable.
func (f *Function) setDurable(in *functionInput) *failure {
	if in.DurableConfig == nil {
		return nil
	}
	if in.Code == nil && f.DurableConfig == nil {
		return badFunction("Durable execution can only be enabled when a function is created.")
	}
	// An update keeps each member that it omits. Source: go-to-k/cdkd#7881.
	sent, kept := in.DurableConfig, cmp.Or(f.DurableConfig, &DurableConfig{RetentionPeriodInDays: new(14)})
	f.DurableConfig = &DurableConfig{
		ExecutionTimeout:      cmp.Or(sent.ExecutionTimeout, kept.ExecutionTimeout),
		RetentionPeriodInDays: cmp.Or(sent.RetentionPeriodInDays, kept.RetentionPeriodInDays),
		KMSKeyArn:             cmp.Or(sent.KMSKeyArn, kept.KMSKeyArn),
	}
	if key := sent.KMSKeyArn; key != nil && *key == "" {
		f.DurableConfig.KMSKeyArn = nil
	}
	return nil
}

func (f *Function) setLogging(in *LoggingConfig) *failure {
	if in == nil {
		return nil
	}
	l := f.LoggingConfig
	l.LogFormat = cmp.Or(in.LogFormat, l.LogFormat)
	l.ApplicationLogLevel = cmp.Or(in.ApplicationLogLevel, l.ApplicationLogLevel)
	l.SystemLogLevel = cmp.Or(in.SystemLogLevel, l.SystemLogLevel)
	l.LogGroup = cmp.Or(in.LogGroup, l.LogGroup)
	if l.LogFormat == "Text" {
		if in.ApplicationLogLevel != "" || in.SystemLogLevel != "" {
			return badFunction("Log levels can only be set when the log format is JSON.")
		}
		l.ApplicationLogLevel = ""
		l.SystemLogLevel = ""
	} else {
		l.ApplicationLogLevel = cmp.Or(l.ApplicationLogLevel, "INFO")
		l.SystemLogLevel = cmp.Or(l.SystemLogLevel, "INFO")
	}
	f.LoggingConfig = l
	return nil
}

func (f *Function) setArchitectures(in []string) *failure {
	if in == nil {
		return nil
	}
	if len(in) != 1 || !slices.Contains([]string{"x86_64", "arm64"}, in[0]) {
		return validation("1 validation error detected: Value '%v' at 'architectures' failed to satisfy constraint: "+
			"Member must have length 1 and satisfy enum value set: [x86_64, arm64]", in)
	}
	f.Architectures = in
	return nil
}

// checkPackage checks the members that archives need and images must not have.
func (f *Function) checkPackage() *failure {
	if f.PackageType == "Image" {
		if f.Handler != "" || f.Runtime != "" || len(f.Layers) > 0 {
			return badFunction("Please don't provide Handler or Runtime or Layer when the intended function PackageType is Image.")
		}
		return nil
	}
	takesSnapStart := slices.ContainsFunc(snapStarts, func(prefix string) bool { return strings.HasPrefix(f.Runtime, prefix) })
	switch {
	case f.Handler == "" || f.Runtime == "":
		return badFunction("Runtime and Handler are mandatory parameters for functions created with deployment packages.")
	case registry.IsRetiredRuntime(f.Runtime):
		return badFunction("The runtime parameter of %s is no longer supported for creating or updating AWS Lambda functions.", f.Runtime)
	case !slices.Contains(registry.Runtimes(), f.Runtime):
		return badFunction("Value %s at 'runtime' failed to satisfy constraint: Member must satisfy enum value set: %v or be a valid ARN",
			f.Runtime, registry.Runtimes())
	case f.ImageConfig != nil:
		return badFunction("Please don't provide ImageConfig when the intended function PackageType is Zip.")
	case f.SnapStart.ApplyOn != "None" && !takesSnapStart:
		return badFunction("%s is not supported for SnapStart enabled functions.", f.Runtime)
	}
	return nil
}

// checkParts checks the network, layers, file systems and variables of a function.
func (f *Function) checkParts() *failure {
	if v := f.VpcConfig; v != nil && (len(v.SubnetIds) == 0) != (len(v.SecurityGroupIds) == 0) {
		return badFunction("SubnetIds and SecurityIds must coexist or be both empty list.")
	}
	if len(f.Layers) > 5 {
		return badFunction("Cannot reference more than 5 layers.")
	}
	if len(f.FileSystemConfigs) > 0 && (f.VpcConfig == nil || len(f.VpcConfig.SubnetIds) == 0) {
		return badFunction("Function must be configured to execute in a VPC to reference access points.")
	}
	if f.Environment == nil {
		return nil
	}
	for _, k := range sortedKeys(f.Environment.Variables) {
		switch {
		case !variableName().MatchString(k):
			return validation("1 validation error detected: Value at 'environment.variables' failed to satisfy constraint: " +
				"Map keys must satisfy regular expression pattern: [a-zA-Z]([a-zA-Z0-9_])+")
		case slices.Contains(reservedVariables, k):
			return badFunction("Lambda was unable to configure your environment variables because the environment variables you "+
				"have provided contains reserved "+
				"keys that are currently not supported for modification. Reserved keys used in this request: %s", k)
		}
	}
	if measured := compactJSON(f.Environment.Variables); len(measured) > maxVariables {
		return badFunction("Lambda was unable to configure your environment variables because the environment variables you have "+
			"provided exceeded the 4KB limit. String measured: %s", measured)
	}
	return nil
}

// compactJSON encodes variables without the escapes that Go adds for HTML.
func compactJSON(variables map[string]string) string {
	return strings.NewReplacer(`\\`, `\\`, `\u003c`, "<", `\u003e`, ">", `\u0026`, "&").Replace(string(mustJSON(variables)))
}

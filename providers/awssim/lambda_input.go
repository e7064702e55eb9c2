package awssim

import "encoding/json"

// functionInput is a create or update request. Members that were not sent are nil.
type functionInput struct {
	CodeInput
	Code                                             *CodeInput
	Description, Role, Handler, Runtime, KMSKeyArn   *string
	Timeout, MemorySize                              *int
	PackageType, CodeSigningConfigArn                string
	Architectures, Layers                            []string
	Environment                                      *Environment
	VpcConfig                                        *VpcConfig
	LoggingConfig                                    *LoggingConfig
	TracingConfig                                    *Tracing
	EphemeralStorage                                 *Storage
	DeadLetterConfig                                 *DeadLetter
	FileSystemConfigs                                []FileSystem
	ImageConfig                                      *ImageConfig
	SnapStart                                        *SnapStart
	DurableConfig                                    *DurableConfig
	TenancyConfig                                    *TenancyIsolation
	Tags                                             map[string]string
	CapacityProviderConfig, RuntimeConfig, PublishTo any
	Publish                                          bool
}

// functionInput reads a request and checks each member's bounds.
func (c *call) functionInput() (*functionInput, *failure) {
	in := &functionInput{}
	if err := json.Unmarshal(mustJSON(c.params), in); err != nil {
		return nil, reject("SerializationException", "The request has a member of another type than the model says.")
	}
	publishes := in.PublishTo != nil || in.Publish
	if publishes || in.CapacityProviderConfig != nil || in.RuntimeConfig != nil {
		return nil, badFunction("The simulated cloud has no versions, capacity providers and custom runtimes.")
	}
	c.text("description", in.Description, shape{max: 256})
	c.text("role", in.Role, functionRole)
	c.text("handler", in.Handler, handlerShape)
	c.text("kMSKeyArn", in.KMSKeyArn, lambdaKeyShape)
	c.bounds("timeout", in.Timeout, 1, 5400)
	c.bounds("memorySize", in.MemorySize, 128, 10240)
	c.oneOf("packageType", in.PackageType, "Zip", "Image")
	if in.CodeSigningConfigArn != "" {
		c.check("codeSigningConfigArn", in.CodeSigningConfigArn, signingShape)
	}
	for _, arn := range in.Layers {
		c.check("layers", arn, layerShape)
	}
	if e := in.EphemeralStorage; e != nil {
		c.bounds("ephemeralStorage.size", &e.Size, 512, 32768)
	}
	if t := in.TracingConfig; t != nil {
		c.oneOf("tracingConfig.mode", t.Mode, "Active", "PassThrough")
	}
	if d := in.DeadLetterConfig; d != nil {
		c.check("deadLetterConfig.targetArn", d.TargetArn, deadLetterShape)
	}
	for _, f := range in.FileSystemConfigs {
		c.check("fileSystemConfigs.localMountPath", f.LocalMountPath, mountShape)
	}
	c.vpc(in.VpcConfig)
	c.logging(in.LoggingConfig)
	c.checkExtras(in)
	for k, v := range in.Tags {
		c.check("tags", k, tagKeyShape)
		c.check("tags", v, tagValueShape)
	}
	return in, c.violations()
}

func (c *call) vpc(v *VpcConfig) {
	if v == nil {
		return
	}
	for _, id := range v.SubnetIds {
		c.check("vpcConfig.subnetIds", id, subnetShape)
	}
	for _, id := range v.SecurityGroupIds {
		c.check("vpcConfig.securityGroupIds", id, groupShape)
	}
	if len(v.SubnetIds) > 16 || len(v.SecurityGroupIds) > 5 {
		c.breaks("vpcConfig", "lists", "Member must have length less than or equal to 16 subnets and 5 security groups")
	}
}

func (c *call) logging(l *LoggingConfig) {
	if l == nil {
		return
	}
	c.oneOf("loggingConfig.logFormat", l.LogFormat, "JSON", "Text")
	c.oneOf("loggingConfig.applicationLogLevel", l.ApplicationLogLevel, "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL")
	c.oneOf("loggingConfig.systemLogLevel", l.SystemLogLevel, "DEBUG", "INFO", "WARN")
	if l.LogGroup != "" {
		c.check("loggingConfig.logGroup", l.LogGroup, lambdaGroupShape)
	}
}

func (c *call) checkExtras(in *functionInput) {
	if s := in.SnapStart; s != nil {
		c.oneOf("snapStart.applyOn", s.ApplyOn, "PublishedVersions", "None")
	}
	if d := in.DurableConfig; d != nil {
		c.bounds("durableConfig.executionTimeout", d.ExecutionTimeout, 1, 31622400)
		c.bounds("durableConfig.retentionPeriodInDays", d.RetentionPeriodInDays, 1, 90)
	}
	if t := in.TenancyConfig; t != nil {
		c.oneOf("tenancyConfig.tenantIsolationMode", t.TenantIsolationMode, "PER_TENANT")
		if t.TenantIsolationMode == "" {
			c.missing("tenancyConfig.tenantIsolationMode")
		}
	}
}

package providers

import (
	"maps"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/custom"
)

const accepted = "accepted"

// waits lists the types that AWS takes its time for. Their deadlines are in their schemas.
// Routes, listeners and policies are made on the UsableEarly ones in cdkd's published deploys without waits (its benchmarks).
// An ECS service is active as soon as it exists; only its tasks take time.
var waits = map[string]resource.Wait{
	"AWS::AppSync::GraphQLSchema":               {Until: "compiled"},
	"AWS::CertificateManager::Certificate":      {Until: "issued", Skippable: true},
	"AWS::CloudFront::Distribution":             {Until: "deployed", Skippable: true, UsableEarly: true},
	"AWS::DynamoDB::Table":                      {Until: "active", Skippable: true},
	"AWS::EC2::Instance":                        {Until: "running", Skippable: true},
	"AWS::EC2::NatGateway":                      {Until: "available", Skippable: true, UsableEarly: true},
	"AWS::ECS::Service":                         {Until: "stable", Skippable: true, UsableEarly: true},
	"AWS::EKS::Cluster":                         {Until: "active", Skippable: true},
	"AWS::EKS::Nodegroup":                       {Until: "active", Skippable: true},
	"AWS::ElastiCache::ReplicationGroup":        {Until: "available", Skippable: true},
	"AWS::ElastiCache::ServerlessCache":         {Until: "available", Skippable: true},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {Until: "active", Skippable: true, UsableEarly: true},
	"AWS::Kinesis::Stream":                      {Until: "active", Skippable: true},
	"AWS::Lambda::EventSourceMapping":           {Until: "on or off", Skippable: true},
	"AWS::Lambda::Function":                     {Until: "active", Skippable: true},
	"AWS::MSK::Cluster":                         {Until: "active", Skippable: true},
	"AWS::OpenSearchService::Domain":            {Until: "active", Skippable: true},
	"AWS::RDS::DBCluster":                       {Until: "available", Skippable: true},
	"AWS::RDS::DBInstance":                      {Until: "available", Skippable: true},
	"AWS::Redshift::Cluster":                    {Until: "available", Skippable: true},
	"AWS::Route53::RecordSet":                   {Until: accepted, Full: "in sync"},
	"AWS::Route53::RecordSetGroup":              {Until: accepted, Full: "in sync"},
	custom.Type:                                 {Until: "answered"},
	resource.WaitCondition:                      {Until: "signalled"},
}

// reliances lists the types that need less, or more, of what they refer to than most do.
var reliances = map[string]resource.Reliance{
	"AWS::CloudWatch::Alarm":     resource.OnName,
	"AWS::CloudWatch::Dashboard": resource.OnName,
	"AWS::IAM::ManagedPolicy":    resource.OnName,
	"AWS::IAM::Policy":           resource.OnName,
	"AWS::IAM::Role":             resource.OnName,
	"AWS::IAM::RolePolicy":       resource.OnName,
	"AWS::S3::BucketPolicy":      resource.OnName,

	"AWS::ECS::TaskDefinition": resource.OnNameForNow,
	"AWS::Lambda::Function":    resource.OnNameForNow,
	"AWS::SSM::Parameter":      resource.OnNameForNow,

	"AWS::AutoScaling::AutoScalingGroup": resource.OnReady, // its instances run their user data once
	"AWS::EC2::Instance":                 resource.OnReady,
	"AWS::EKS::Nodegroup":                resource.OnReady,
}

// Slow returns the types that have a wait of their own, sorted.
func Slow() []string { return slices.Sorted(maps.Keys(waits)) }

// Wait says what a deploy waits for.
func Wait(typ string) resource.Wait {
	w := ownWait(typ)
	w.Relies = reliances[typ]
	if resource.IsCustom(typ) {
		w.Relies = resource.OnReady
	}
	return w
}

// ownWait returns what a deploy waits for in an object of the type itself.
func ownWait(typ string) resource.Wait {
	if w, listed := waits[typ]; listed {
		return w
	}
	s, own := nativeSchema(typ)
	switch {
	case own && s.Settles:
		return resource.Wait{Until: "ready"}
	case own, typ == resource.WaitHandle:
		return resource.Wait{Until: accepted}
	case resource.IsCustom(typ):
		return waits[custom.Type]
	}
	return resource.Wait{Until: "done"} // as Cloud Control reports it
}

// timed returns the schema with the user's deadline for its type, if there is one.
func timed(s *resource.Schema, timeouts map[string]time.Duration) *resource.Schema {
	d, ok := timeouts[s.Type]
	if !ok {
		return s
	}
	c := *s // schemas are shared
	c.Deadlines.Settle = d
	c.Deadlines.Delete = d
	c.Deadlines.Follow = d
	return &c
}

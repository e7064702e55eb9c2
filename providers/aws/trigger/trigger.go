// Package trigger says which types pass events or requests on to a target, so that a plan can show what stops when one is deleted.
// It also says which types a rollback must restore before anything sends to their sources, and which do
// nothing on their own.
//
// The source is AWS's resource schemas.
package trigger

import (
	"slices"

	"reclaim/engine/model/resource"
)

const (
	invokes    = "invokes"
	deliversTo = "delivers to"
)

var byType = map[string]resource.Trigger{
	"AWS::ApiGateway::Method":         {Verb: invokes, Target: "Integration.Uri"},
	"AWS::ApiGatewayV2::Integration":  {Verb: invokes, Target: "IntegrationUri", IsRelay: true},
	"AWS::ApiGatewayV2::Route":        {Verb: invokes, Target: "Target"},
	"AWS::Events::Rule":               {Source: "ScheduleExpression", Verb: invokes, Target: "Targets.Arn"},
	"AWS::Lambda::EventSourceMapping": {Source: "EventSourceArn", Verb: invokes, Target: "FunctionName"},
	"AWS::Logs::SubscriptionFilter":   {Source: "LogGroupName", Verb: deliversTo, Target: "DestinationArn"},
	"AWS::Pipes::Pipe":                {Source: "Source", Verb: deliversTo, Target: "Target"},
	"AWS::SNS::Subscription":          {Source: "TopicArn", Verb: deliversTo, Target: "Endpoint"},
	"AWS::Scheduler::Schedule":        {Source: "ScheduleExpression", Verb: invokes, Target: "Target.Arn"},
}

// entryPoints has the property in which a route, a method, an integration or a permission names its API or function.
var entryPoints = map[string]string{
	"AWS::ApiGateway::Method":        "RestApiId",
	"AWS::ApiGatewayV2::Integration": "ApiId",
	"AWS::ApiGatewayV2::Route":       "ApiId",
	"AWS::Lambda::Permission":        "FunctionName",
}

// backups has the property in which a type selects the resources that it backs up.
var backups = map[string]string{"AWS::Backup::BackupSelection": "BackupSelection", "AWS::DLM::LifecyclePolicy": "PolicyDetails"}

// permittedCallers has the property in which a permission names what may call its function.
var permittedCallers = map[string]string{"AWS::Lambda::Permission": "SourceArn"}

// publishers has the types that put routes live, each with the property that names its API. An HTTP API's routes and
// integrations are among them, because its stage usually has AutoDeploy.
var publishers = map[string]string{
	"AWS::ApiGateway::Deployment":    "RestApiId",
	"AWS::ApiGatewayV2::Deployment":  "ApiId",
	"AWS::ApiGatewayV2::Integration": "ApiId",
	"AWS::ApiGatewayV2::Route":       "ApiId",
}

// passive has the types whose objects do nothing unless something calls or uses them. A rollback creates such a resource
// again although the release's own may stay. It does not for a schedule, an alarm or a service, which would act twice.
var passive = []string{
	"AWS::ApiGateway::Authorizer", "AWS::ApiGateway::Method", "AWS::ApiGateway::Model", "AWS::ApiGateway::RequestValidator",
	"AWS::ApiGateway::Resource", "AWS::ApiGateway::RestApi", "AWS::ApiGateway::Stage",
	"AWS::ApiGatewayV2::Api", "AWS::ApiGatewayV2::Authorizer", "AWS::ApiGatewayV2::Integration", "AWS::ApiGatewayV2::Route",
	"AWS::ApiGatewayV2::Stage",
	"AWS::EC2::SecurityGroup",
	"AWS::Events::EventBus",
	"AWS::IAM::InstanceProfile", "AWS::IAM::ManagedPolicy", "AWS::IAM::Policy", "AWS::IAM::Role", "AWS::IAM::RolePolicy",
	"AWS::Lambda::Alias", "AWS::Lambda::EventInvokeConfig", "AWS::Lambda::Function", "AWS::Lambda::Permission", "AWS::Lambda::Url",
	"AWS::SNS::Topic", "AWS::SNS::TopicPolicy",
	"AWS::SQS::QueuePolicy",
	"AWS::SSM::Parameter",
	"AWS::StepFunctions::StateMachine",
}

// Describe marks the schema of a trigger, a backup, a consumer, its source, an entry point, a publisher of routes or a
// passive type.
func Describe(s *resource.Schema) {
	s.Trigger = byType[s.Type]
	s.BacksUp = backups[s.Type]
	s.Consumer = consumers[s.Type]
	s.KeptLimits = keptLimits[s.Type]
	s.Passive = slices.Contains(passive, s.Type)
	s.ExpiresUnread = expiring[s.Type]
	s.EntryPointOf = entryPoints[s.Type]
	s.PermitsCaller = permittedCallers[s.Type]
	s.PublishesTo = publishers[s.Type]
}

package awssim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// stackObject is an existing object as a stack sees it, wherever the simulated cloud keeps it.
type stackObject struct {
	ref        string
	attributes map[string]any
	tags       *map[string]string // of a dedicated struct, if it has any
	generic    *Resource
	remove     Action // for one that neither stackedTypes nor Cloud Control can delete
}

// findObject looks an object up by its primary identifier, whose parts are joined with |. It returns nil if there is none.
func (s *Server) findObject(c *call, typ, id string) *stackObject {
	if o := cmp.Or(s.findNamed(c, typ, id), s.findAttached(c, typ, id), s.findOfAPI(c, typ, id)); o != nil {
		return o
	}
	if r := s.resource(c, typ, id); r != nil {
		return &stackObject{ref: refOf(r), attributes: merged(r.Model, nil), generic: r}
	}
	return nil
}

// refParts has the part that Ref gives, for the types whose identifier has several. Ref gives the whole identifier of any other.
var refParts = map[string]string{
	"AWS::ApiGateway::Authorizer":                "AuthorizerId",
	"AWS::ApiGateway::Deployment":                "DeploymentId",
	"AWS::ApiGateway::Model":                     "Name",
	"AWS::ApiGateway::RequestValidator":          "RequestValidatorId",
	"AWS::ApiGateway::Resource":                  "ResourceId",
	"AWS::ApiGateway::Stage":                     "StageName",
	"AWS::AppConfig::ConfigurationProfile":       "ConfigurationProfileId",
	"AWS::AppConfig::Environment":                "EnvironmentId",
	"AWS::AppConfig::HostedConfigurationVersion": "VersionNumber",
	"AWS::ApplicationAutoScaling::ScalingPolicy": "Arn",
	"AWS::CodeDeploy::DeploymentGroup":           "DeploymentGroupName",
	"AWS::Cognito::UserPoolClient":               "ClientId",
	"AWS::Cognito::UserPoolDomain":               "Domain",
	"AWS::Cognito::UserPoolGroup":                "GroupName",
	"AWS::Cognito::UserPoolUser":                 "Username",
	"AWS::EC2::EIP":                              "PublicIp",
	"AWS::ECS::Service":                          "ServiceArn",
	"AWS::Logs::LogStream":                       "LogStreamName",
	"AWS::Logs::MetricFilter":                    "FilterName",
	"AWS::Logs::SubscriptionFilter":              "FilterName",
}

func refOf(r *Resource) string { return orText(r.Model[refParts[r.Type]], r.ID) }

// findNamed finds an object that has a dedicated struct and a name of its own.
func (s *Server) findNamed(c *call, typ, id string) *stackObject {
	named := func(arn string, tags *map[string]string) *stackObject {
		return &stackObject{ref: id, attributes: map[string]any{"Arn": arn}, tags: tags}
	}
	switch typ {
	case "AWS::IAM::Role":
		if role := s.findRole(c.account, id); role != nil {
			o := named(role.ARN, &role.Tags)
			o.attributes["RoleId"] = role.ID
			return o
		}
	case "AWS::Lambda::Function":
		if fn := s.findFunction(c.account, c.region, id); fn != nil {
			return named(fn.arn(), &fn.Tags)
		}
	case "AWS::Logs::LogGroup":
		if g := s.findGroup(c, id); g != nil {
			return named(g.arn()+":*", &g.Tags)
		}
	case "AWS::DynamoDB::Table":
		if t := s.findTable(c, id); t != nil {
			o := named(t.arn(), &t.Tags)
			o.attributes["StreamArn"] = t.streamARN()
			return o
		}
	case "AWS::Events::Rule":
		isIt := func(r *Rule) bool { return r.arn() == id && r.isOn(c.account, c.region, r.Bus) }
		if rule := find(s.state.Rules, isIt); rule != nil {
			o := named(id, &rule.Tags)
			o.ref = strings.TrimPrefix(rule.Bus+"|"+rule.Name, defaultBus+"|")
			return o
		}
	}
	return nil
}

// findAttached finds a policy or a statement, which the simulated cloud keeps inside its holder.
func (s *Server) findAttached(c *call, typ, id string) *stackObject {
	first, second, _ := strings.Cut(id, "|")
	switch typ {
	case "AWS::IAM::RolePolicy":
		if role := s.findRole(c.account, second); role != nil && role.Inline[first] != "" {
			params := map[string]any{"RoleName": second, "PolicyName": first}
			return &stackObject{ref: id, remove: Action{Service: "iam", Op: "DeleteRolePolicy", Params: params}}
		}
	case "AWS::Lambda::Permission":
		name, _, _ := strings.Cut(nameOf(first), ":")
		fn := s.findFunction(c.account, c.region, name)
		if fn != nil && slices.ContainsFunc(fn.Policy, func(p *Permission) bool { return p.Sid == second }) {
			params := map[string]any{"FunctionName": first, "StatementId": second}
			return &stackObject{ref: second, remove: Action{Service: "lambda", Op: "RemovePermission", Params: params}}
		}
	case "AWS::S3::BucketPolicy":
		if bucket := s.resource(c, bucketType, id); bucket != nil && bucket.Parts["part policy"] != nil {
			return &stackObject{ref: id, remove: Action{Service: "s3", Op: "DeleteBucketPolicy", Params: map[string]any{"Bucket": id}}}
		}
	}
	return nil
}

// findOfAPI finds an HTTP API, or one of its children.
func (s *Server) findOfAPI(c *call, typ, id string) *stackObject {
	noun, ofAPI := strings.CutPrefix(typ, "AWS::ApiGatewayV2::")
	apiID, own, _ := strings.Cut(id, "|")
	if noun == "Authorizer" { // the registry has its two parts the other way round
		apiID, own = own, apiID
	}
	api := s.findApi(c.account, c.region, apiID)
	if !ofAPI || api == nil {
		return nil
	}
	params := map[string]any{"ApiId": apiID}
	o := &stackObject{ref: own, remove: Action{Service: "apigateway", Op: "Delete" + noun, Params: params}}
	switch {
	case noun == "Api":
		o.ref = apiID
		o.tags = &api.Tags
		o.attributes = map[string]any{"ApiId": apiID, "ApiEndpoint": "https://" + apiID + ".execute-api." + c.region + ".amazonaws.com"}
	case noun == "Stage" && findChild(api.Stages, own) != nil:
		o.tags = &findChild(api.Stages, own).Tags
		params["StageName"] = own
	case noun == "Route" && findChild(api.Routes, own) != nil,
		noun == "Integration" && findChild(api.Integrations, own) != nil,
		noun == "Authorizer" && findChild(api.Authorizers, own) != nil:
		o.attributes = map[string]any{noun + "Id": own}
		params[noun+"Id"] = own
	default:
		return nil
	}
	return o
}

// objectOf finds the object of one of the stack's resources. It has an identifier if its Ref may not be one.
func (r *stackRun) objectOf(made map[string]any) *stackObject {
	return r.s.findObject(r.c, models.Text(made, "Type"), orText(made["Identifier"], models.Text(made, "Ref")))
}

// retag adds tags to an object and removes others. An object that takes no tags stays as it is.
func (o *stackObject) retag(add map[string]any, remove []string) {
	switch {
	case o == nil:
	case o.tags != nil:
		tags := merged(*o.tags, nil)
		for key, text := range add {
			tags[key] = fmt.Sprint(text)
		}
		maps.DeleteFunc(tags, func(key, _ string) bool { return slices.Contains(remove, key) })
		*o.tags = tags
	case o.generic != nil && o.generic.Type != stackType && typeOf(o.generic.Type).Tags.Property == "Tags":
		wantsMap := typeOf(o.generic.Type).Root.Field("Tags").Kind == registry.Object
		if wantsMap && o.generic.Model["Tags"] == nil {
			o.generic.Model["Tags"] = map[string]any{}
		}
		retag(o.generic, add, remove)
	}
}

// ownerTags say which stack has a resource.
func (r *stackRun) ownerTags(id string) map[string]string {
	return map[string]string{
		"aws:cloudformation:stack-id":   r.stack.ID,
		"aws:cloudformation:logical-id": id,
		"aws:cloudformation:stack-name": models.Text(r.stack.Model, "StackName"),
	}
}

// setStackTags gives the stack its tags, and passes them on to its resources. A resource's own tag of the same key wins.
// If the tags stay the same, only the resources that changes adds or imports get them: an update repairs no drift.
func (r *stackRun) setStackTags(tags, changes map[string]any) {
	before := asObject(r.stack.Parts["Tags"])
	all := merged(before, tags)
	if len(all) == 0 {
		return
	}
	r.stack.Parts["Tags"] = tags
	for id, item := range asObject(r.stack.Parts["Resources"]) {
		action := models.Text(asObject(changes[id]), "Action")
		isNew := action == "Add" || action == "Import"
		if !isNew && maps.Equal(before, tags) {
			continue
		}
		made := asObject(item)
		own := tagsOf(&Resource{Model: asObject(made["Properties"])})
		add := merged(tags, nil)
		maps.DeleteFunc(add, func(key string, _ any) bool { return own[key] != nil })
		dropped := filter(sortedKeys(all), func(key string) bool { return tags[key] == nil && own[key] == nil })
		r.objectOf(made).retag(add, dropped)
	}
}

// stackTagsOf returns the tags that a call gives a stack. A call without any keeps the present ones, and an empty list removes them.
func stackTagsOf(c *call, stack *Resource) map[string]any {
	if c.has("Tags") {
		return tagPairs(c.params["Tags"])
	}
	return merged(asObject(stack.Parts["Tags"]), nil)
}

package cloudcontrol

import (
	"crypto/rand"

	"reclaim/engine/model/resource"
)

// settings has the types that overwrite the one value of a parent or a Region, and hide that behind an assigned ID.
// docs/dev/aws.md has the sources of their IDs.
var settings = map[string]*resource.Setting{
	"AWS::ApiGateway::Account": {Value: "CloudWatchRoleArn", Target: roleOf, SetCommand: setLogRoleCommand},

	"AWS::Cognito::IdentityPoolRoleAttachment": {Value: "Roles", Parent: "IdentityPoolId"},
	"AWS::Cognito::LogDeliveryConfiguration":   {Value: "LogConfigurations", Parent: "UserPoolId"},
	"AWS::SecretsManager::ResourcePolicy":      {Value: "ResourcePolicy", Parent: "SecretId"},
}

func roleOf(arn string) resource.Object {
	return resource.Object{Type: "AWS::IAM::Role", Key: resource.Key{"RoleName": lastSegment(arn)}}
}

func setLogRoleCommand(arn string) []string {
	patch := "op=replace,path=/cloudwatchRoleArn,value=" + arn
	return []string{"aws", "apigateway", "update-account", "--patch-operations", patch}
}

// withoutCall returns the result of a create that leaves the Region's setting as it is. The handler makes up the ID
// too, and a read under any ID shows the setting.
func (p *provider) withoutCall(c resource.Create) resource.Created {
	id := rand.Text()
	key := resource.Key{p.schema.Key[0]: id}
	return resource.Created{Key: key, Identity: identityOf(p.schema, key, c.Params), Output: keyOutputs(p.schema, key, id)}
}

package awssim

// Some types only set a value of their parent or their Region, and a second create overwrites that value. The settings
// of a parent have the parent's ID; see models/habits.txt. Sources: SetIdentityPoolRoles, SetLogDeliveryConfiguration
// and PutResourcePolicy in the API models, and aws-cloudformation/cloudformation-coverage-roadmap#1571.

// apiAccountType is the one setting of a Region. Each create returns a new ID, and every ID addresses the setting.
const apiAccountType = "AWS::ApiGateway::Account"

var settingTypes = []string{
	apiAccountType,
	gatewayResponseType,
	registryPolicyType,
	"AWS::ECR::ReplicationConfiguration",
	"AWS::Cognito::IdentityPoolRoleAttachment",
	"AWS::Cognito::LogDeliveryConfiguration",
	"AWS::SecretsManager::ResourcePolicy",
}

// asAddressed returns an object with the ID under which it was read.
func asAddressed(r *Resource, id string) *Resource {
	if r.Type != apiAccountType {
		return r
	}
	shown := *r
	shown.ID = id
	shown.Model = merged(r.Model, map[string]any{"Id": id})
	return &shown
}

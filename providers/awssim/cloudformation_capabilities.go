package awssim

import (
	"slices"

	"reclaim/providers/awssim/models"
)

// iamTypes need a capability. Each maps to the property that gives it a custom name, if any.
var iamTypes = map[string]string{
	"AWS::IAM::AccessKey":           "",
	"AWS::IAM::Policy":              "",
	"AWS::IAM::UserToGroupAddition": "",
	"AWS::IAM::Group":               "GroupName",
	"AWS::IAM::InstanceProfile":     "InstanceProfileName",
	"AWS::IAM::ManagedPolicy":       "ManagedPolicyName",
	"AWS::IAM::Role":                "RoleName",
	"AWS::IAM::User":                "UserName",
}

// readableTemplate returns nil for a template that cannot be read. Its expansion reports that.
func readableTemplate(body string) map[string]any {
	text, _ := templateJSON(body)
	template, _ := models.Decode(text)
	return template
}

// checkIAM refuses a template with IAM resources that the call does not acknowledge.
func checkIAM(c *call, body string) *failure {
	template := readableTemplate(body)
	var f *failure
	for _, r := range asObject(template["Resources"]) {
		name, isIAM := iamTypes[models.Text(asObject(r), "Type")]
		switch {
		case isIAM && asObject(asObject(r)["Properties"])[name] != nil:
			return needCapability(c, "CAPABILITY_NAMED_IAM")
		case isIAM:
			f = needCapability(c, "CAPABILITY_IAM", "CAPABILITY_NAMED_IAM")
		}
	}
	return f
}

// checkMacros refuses to expand macros without a change set, unless the call allows that.
func checkMacros(c *call, body string) *failure {
	if template := readableTemplate(body); template["Transform"] == nil && innerMacros(template) == nil {
		return nil
	}
	return needCapability(c, "CAPABILITY_AUTO_EXPAND")
}

// needCapability refuses a call that acknowledges none of the capabilities.
func needCapability(c *call, anyOf ...string) *failure {
	suffices := func(given string) bool { return slices.Contains(anyOf, given) }
	if slices.ContainsFunc(texts(c.params["Capabilities"]), suffices) {
		return nil
	}
	return reject("InsufficientCapabilitiesException", "Requires capabilities : [%s]", anyOf[0])
}

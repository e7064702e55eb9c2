package awssim

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

const versionType = "AWS::Lambda::Version"

// splitFunction returns the name and the qualifier in a function's name, partial ARN or ARN.
func splitFunction(reference string) (name, qualifier string) {
	if _, rest, isARN := strings.Cut(reference, ":function:"); isARN {
		reference = rest
	}
	name, qualifier, _ = strings.Cut(reference, ":")
	return name, qualifier
}

// belongsTo reports whether a version or an alias is of the function with that name.
func belongsTo(r *Resource, function string) bool {
	name, _ := splitFunction(r.ID)
	return name == function
}

// refuseVersion refuses a version that declares other code than its function has. It also refuses a second version of what was
// published last, for which PublishVersion would return the first one again.
func (s *Server) refuseVersion(c *call, model map[string]any) *failure {
	name, _ := splitFunction(models.Text(model, "FunctionName"))
	fn := s.findFunction(c.account, c.region, name)
	isUpdate := model["Version"] != nil
	if fn == nil || isUpdate {
		return nil
	}
	if declared := models.Text(model, "CodeSha256"); declared != "" && declared != fn.CodeSha256 {
		return fail("InvalidRequest", 0, "CodeSHA256 (%s) is different from current CodeSHA256 in $LATEST (%s).", declared, fn.CodeSha256)
	}
	for _, version := range s.resources(c, versionType) {
		if belongsTo(version, name) && version.CreatedAt.After(fn.ModifiedAt) {
			return fail("AlreadyExists", 0, "A version for this Lambda function exists ( %s ). Modify the function to create a new version.",
				models.Text(version.Model, "Version"))
		}
	}
	return nil
}

// freezeFunction gives a new version the code and configuration that its function has now. Later updates of the function do not
// change the version. A read shows only the code's hash, as in the recordings of github.com/go-to-k/cdk-real-drift.
func (s *Server) freezeFunction(c *call, version *Resource) {
	name, _ := splitFunction(version.ID)
	fn := s.findFunction(c.account, c.region, name)
	if fn == nil {
		return
	}
	version.Model["CodeSha256"] = fn.CodeSha256
	version.Frozen = properties{"codeSha256": fn.CodeSha256, "configuration": clone[any](fn.FunctionConfig)}
}

func (s *Server) refuseVersionInUse(c *call, version *Resource) *failure {
	return cmp.Or(s.refuseWithAlias(c, version), s.refuseReplicated(c, version))
}

// refuseWithAlias keeps a version to which an alias sends traffic.
func (s *Server) refuseWithAlias(c *call, version *Resource) *failure {
	function, number := splitFunction(version.ID)
	routesHere := func(route any) bool { return models.Text(asObject(route), "FunctionVersion") == number }
	for _, alias := range s.resources(c, aliasType) {
		routes := append([]any{map[string]any(alias.Model)}, several(alias.Model["RoutingConfig"], "AdditionalVersionWeights")...)
		if belongsTo(alias, function) && slices.ContainsFunc(routes, routesHere) {
			return fail("InvalidRequest", 0, "Unable to delete version because the following aliases reference it: [%s]",
				models.Text(alias.Model, "Name"))
		}
	}
	return nil
}

// setURLTarget identifies a URL by its function and its alias, which either property may give.
func (s *Server) setURLTarget(c *call, model map[string]any) *failure {
	name, qualifier := splitFunction(models.Text(model, "TargetFunctionArn"))
	arn := (&Function{Account: c.account, Region: c.region, Name: name}).arn()
	if alias := cmp.Or(models.Text(model, "Qualifier"), qualifier); alias != "" {
		arn += ":" + alias
	}
	model["FunctionArn"] = arn
	return nil
}

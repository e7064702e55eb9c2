package providers

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/access"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/alarms"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/custom"
	"reclaim/providers/aws/lookup"
)

// everyStack are the reads that any stack in AWS may cause: a look for a CloudFormation stack of its name and for its tags, the schema of a
// newer type, exports, an orphan's new owner, and the zones that have a default subnet. None of them shows the content of a resource.
var everyStack = []string{
	"cloudformation:DescribeStackResources", "cloudformation:DescribeStacks", "cloudformation:DescribeType", "cloudformation:ListExports",
	"ec2:DescribeAvailabilityZones", "ec2:DescribeSubnets", "tag:GetResources",
}

// taggingActions write the ownership tags of Cloud Control types in an import, a take-over, a move or an export.
var taggingActions = []string{"tag:TagResources", "tag:UntagResources"}

// ownBucket matches the bucket for local code and large templates, in any account and region.
var ownBucket = asset.Bucket(resource.Scope{Account: "*", Region: "*"})

// Permissions returns what IAM must allow for a usage. The actions of types apply to any resource, since most names are made up in the deploy.
// Only a planner's reads of code and settings are limited by name.
func Permissions(u access.Usage) []access.Statement {
	if !u.InAWS && !slices.ContainsFunc(u.Types, inAWS) {
		return nil
	}
	allowed := slices.Concat(forTypes(u), forTemplates(u), forStagedTemplates(u), forHandlers(u), forAssets(u), forAssetList(u), forExport(u))
	if u.PlanOnly {
		allowed = append(allowed, forOwnNames(u)...)
		return slices.Concat(decryptionLimits(allowed), forAPIKeys(u, allowed), allowed)
	}
	return allowed
}

// forTypes has one statement for each service.
func forTypes(u access.Usage) (statements []access.Statement) {
	all := slices.Clone(everyStack)
	if !u.PlanOnly {
		all = append(all, taggingActions...)
	}
	if u.CDKLookups {
		all = append(all, lookup.ContextActions...)
	}
	if u.Alarms && !u.PlanOnly {
		all = append(all, alarms.Action)
	}
	for _, typ := range u.Types {
		for call, actions := range Actions(typ) {
			switch {
			case !u.PlanOnly:
				all = append(all, actions...)
			case onlyReads(call):
				all = append(all, lists.Filter(actions, func(action string) bool { return plansOnEveryResource(typ, action) })...)
			}
		}
	}
	if u.PlanOnly {
		all = lists.Filter(all, PlannerMay)
	}
	byService := map[string][]string{}
	for _, action := range all {
		service, _, _ := strings.Cut(action, ":")
		sid := strings.ToLower(strings.ReplaceAll(service, "-", "")) // a Sid has only letters and digits
		byService[sid] = append(byService[sid], action)
	}
	for _, sid := range slices.Sorted(maps.Keys(byService)) {
		statements = append(statements, access.Allow(sid, byService[sid], "*"))
	}
	return statements
}

// plansOnEveryResource reports whether a planner gets an action of a type's read without a limit.
func plansOnEveryResource(typ, action string) bool {
	isNeedless := action == cloudcontrol.SecretValueAction && cloudcontrol.PlansWithoutSecretValue(typ)
	return !isNeedless && !isPrivateRead(typ, action)
}

// forTemplates allows what reading the templates takes: their parameters, secrets, files, applications and macros.
func forTemplates(u access.Usage) []access.Statement {
	var values, versions, objects []string
	if u.Parameters && !u.PlanOnly { // A planner gets them from forOwnNames.
		values = append(values, parameterReads.actions...)
	}
	if u.Secrets && !u.PlanOnly { // Only a deploy resolves a reference to a secret.
		values = append(values, cloudcontrol.SecretValueAction)
	}
	for _, name := range u.BootstrapVersions {
		versions = append(versions, parameterARNs(name)...)
	}
	for _, url := range u.Objects {
		path, _, _ := strings.Cut(strings.TrimPrefix(url, "s3://"), "?versionId=")
		objects = append(objects, s3ARN(path))
	}
	statements := []access.Statement{
		access.Allow("TemplateValues", values, "*"),
		access.Allow("BootstrapVersion", []string{"ssm:GetParameters"}, versions...),
		access.Allow("TemplateFiles", []string{"s3:GetObject", "s3:GetObjectVersion"}, objects...),
		access.Allow("Applications", lookup.ApplicationActions, u.Applications...),
	}
	if u.Macros {
		expand := []string{"cloudformation:CreateChangeSet", "cloudformation:DeleteStack", "cloudformation:DescribeChangeSet", "cloudformation:GetTemplate"}
		statements = append(statements,
			access.Allow("Macros", expand, "arn:*:cloudformation:*:*:stack/reclaim-expand-*", "arn:*:cloudformation:*:aws:transform/*"))
	}
	return statements
}

// forStagedTemplates allows passing a large template to CloudFormation through Reclaim's bucket. That bucket also
// contains deployed code, so a planner may access only the keys of the templates that it expands.
func forStagedTemplates(u access.Usage) []access.Statement {
	if !u.Macros && !u.Export {
		return nil
	}
	bucket := s3ARN(ownBucket)
	objects := bucket // The final wildcard also matches every key.
	if u.PlanOnly {
		objects = bucket + "/reclaim-expand-*"
	}
	return []access.Statement{
		access.Allow("TemplateBucket", []string{"s3:CreateBucket", "s3:GetEncryptionConfiguration", "s3:ListBucket", "s3:TagResource"}, bucket),
		access.Allow("LargeTemplates", []string{"s3:DeleteObject", "s3:GetObject", "s3:PutObject"}, objects),
	}
}

// forHandlers allows reading the encrypted NoEcho values of custom resources, which a plan needs too.
func forHandlers(u access.Usage) []access.Statement {
	if !slices.ContainsFunc(u.Types, resource.IsCustom) {
		return nil
	}
	objects := lists.Map(custom.SecretObjects(), s3ARN)
	return []access.Statement{access.Allow("HandlerSecrets", []string{"s3:GetObject"}, objects...)}
}

// forExport allows an export and its cancelling. CloudFormation's handlers act with the caller's rights, most of which forTypes has.
func forExport(u access.Usage) []access.Statement {
	if !u.Export {
		return nil
	}
	actions := []string{
		"cloudformation:CreateChangeSet", "cloudformation:DeleteChangeSet", "cloudformation:DeleteStack", "cloudformation:DescribeChangeSet",
		"cloudformation:DescribeStackEvents", "cloudformation:ExecuteChangeSet", "cloudformation:GetStackPolicy", "cloudformation:GetTemplate",
		"cloudformation:ListImports", "cloudformation:ListStackResources", "cloudformation:UpdateTerminationProtection",
	}
	for _, typ := range u.Types {
		actions = append(actions, exportReads[typ]...)
	}
	return []access.Statement{access.Allow("Export", actions, "*")}
}

// forAssets allows both ways to upload, because a role that cannot be assumed leaves it to the caller's own rights.
func forAssets(u access.Usage) []access.Statement {
	var buckets, repositories, roles, own []string
	if u.LocalCode {
		own = []string{s3ARN(ownBucket)}
	}
	for _, upload := range u.Uploads {
		if upload.Image {
			repositories = append(repositories, "arn:*:ecr:*:*:repository/"+upload.Store)
		} else {
			buckets = append(buckets, s3ARN(upload.Store), s3ARN(upload.Store+"/*"))
		}
		if upload.Role != "" {
			roles = append(roles, upload.Role)
		}
	}
	findFile := []string{"s3:ListBucket"}
	findImage := []string{"ecr:DescribeImages"}
	if u.PlanOnly { // the roles may write, so a plan does without them
		return []access.Statement{
			access.Allow("Code", findFile, slices.Concat(own, buckets)...),
			access.Allow("Images", findImage, repositories...),
		}
	}
	// Lambda reads the code with the caller's rights, and docker pushes in several calls.
	putFile := append(findFile, "s3:GetEncryptionConfiguration", "s3:GetObject", "s3:PutObject")
	putImage := append(findImage, "ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:CompleteLayerUpload", "ecr:GetDownloadUrlForLayer",
		"ecr:InitiateLayerUpload", "ecr:PutImage", "ecr:UploadLayerPart")
	statements := []access.Statement{
		access.Allow("CodeBucket", []string{"s3:CreateBucket", "s3:TagResource"}, own...),
		access.Allow("Code", putFile, slices.Concat(own, buckets)...),
		access.Allow("Images", putImage, repositories...),
		access.Allow("PublishingRoles", []string{"sts:AssumeRole"}, roles...),
	}
	if len(repositories) > 0 {
		statements = append(statements, access.Allow("ImageLogin", []string{"ecr:GetAuthorizationToken"}, "*"))
	}
	return statements
}

// forAssetList allows writing the stacks that list assets for cdk gc. A plan does not read the list.
func forAssetList(u access.Usage) []access.Statement {
	if !u.AssetList || u.PlanOnly {
		return nil
	}
	stacks := "arn:*:cloudformation:*:*:stack/" + cfn.AssetListPrefix + "*"
	actions := []string{"cloudformation:CreateStack", "cloudformation:DeleteStack", "cloudformation:GetTemplate", "cloudformation:TagResource",
		"cloudformation:UpdateStack"}
	return []access.Statement{access.Allow("AssetList", actions, stacks)}
}

func s3ARN(path string) string { return "arn:*:s3:::" + path }

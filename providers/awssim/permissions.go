package awssim

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"reclaim/providers/aws/registry"
)

// Restrict gives callers only what an identity policy allows; "" lifts that. Strangers and assumed roles stay free.
//
// It checks each operation's own action, and for Cloud Control also the actions that the registry lists for the handler. It knows the resource only
// for S3, STS, applications, SSM parameters, functions and their versions, API keys and CloudFormation's stacks; any other call needs "*".
// It does not check what AWS demands on the side, such as iam:PassRole.
func (s *Server) Restrict(policy string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.restriction = newRestriction(policy)
	if policy == "" {
		s.restriction = nil
	}
}

// Lacking returns what calls were denied since Restrict, as "ACTION on RESOURCE". A caller may have gone on without it.
func (s *Server) Lacking() (lacking []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.restriction == nil {
		return nil
	}
	for need, granted := range s.restriction.granted {
		if !granted {
			lacking = append(lacking, need[0]+" on "+need[1])
		}
	}
	slices.Sort(lacking)
	return lacking
}

type restriction struct {
	policy  string
	granted map[[2]string]bool // by action and resource; evaluating is slow
}

func newRestriction(policy string) *restriction {
	return &restriction{policy: policy, granted: map[[2]string]bool{}}
}

// permits reports whether the policy of Restrict or of a web identity's role, if any, allows a call.
func (s *Server) permits(c *call, o operation) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.restrictionOf(c)
	if r == nil || o.name == "GetCallerIdentity" || o.name == webIdentityOperation || c.isApplicationDownload() {
		return true
	}
	allowed := true
	for _, resource := range resourcesOf(c) {
		for _, action := range actionsOf(c, o.name) {
			need := [2]string{action, resource}
			if _, known := r.granted[need]; !known {
				grants, denies := grantsOf(r.policy, action, resource, viaService(c))
				r.granted[need] = grants && !denies
			}
			allowed = allowed && r.granted[need]
		}
	}
	return allowed
}

// viaService returns the service through which a call would reach KMS, or "" for a direct call.
func viaService(c *call) string {
	if c.service == "kms" {
		return ""
	}
	return c.service + "." + c.region + ".amazonaws.com"
}

// restrictionOf returns the policy that limits a call, or nil.
func (s *Server) restrictionOf(c *call) *restriction {
	if c.session != nil {
		return c.session.restriction
	}
	return s.restriction
}

// refuseDecryption fails if a call would decrypt a SecureString, and its policy denies that. No Allow is needed, because
// the policy of the key aws/ssm allows everybody in the account.
func (s *Server) refuseDecryption(c *call, parameter map[string]any) *failure {
	r := s.restrictionOf(c)
	decrypts := c.params["WithDecryption"] == true && parameter["Type"] == "SecureString"
	if r == nil || !decrypts {
		return nil
	}
	if _, denies := grantsOf(r.policy, "kms:Decrypt", "*", viaService(c)); !denies {
		return nil
	}
	who, _ := c.who()
	return reject("AccessDeniedException", "User: %s is not authorized to perform: kms:Decrypt with an explicit deny in an identity-based policy", who)
}

// resourcesOf is resourceOf for a call that may specify several resources.
func resourcesOf(c *call) (arns []string) {
	if c.service != "ssm" || !c.has("Names") {
		return []string{resourceOf(c)}
	}
	for _, name := range texts(c.params["Names"]) {
		arns = append(arns, c.parameterResource(name))
	}
	return arns
}

// parameterResource returns the ARN of a parameter, without the version or label that may follow its name.
func (c *call) parameterResource(name string) string {
	if strings.HasPrefix(name, "arn:") {
		return name
	}
	name, _, _ = strings.Cut(name, ":")
	return "arn:aws:ssm:" + c.region + ":" + c.account + ":parameter/" + strings.TrimPrefix(name, "/")
}

// functionResource returns the ARN of the function or version that a text names, or "*".
func (c *call) functionResource(text string) string {
	ref, ok := parseFunctionRef(text)
	if !ok {
		return "*"
	}
	return strings.TrimSuffix("arn:aws:lambda:"+c.region+":"+c.account+":function:"+ref.name+":"+ref.qualifier, ":")
}

// handlerResource returns the ARN that the calls of a Cloud Control handler are about.
func (c *call) handlerResource() string {
	switch c.str("TypeName") {
	case "AWS::Lambda::Version":
		var parent struct{ FunctionName string }
		if json.Unmarshal([]byte(c.str("ResourceModel")), &parent) == nil { // Only a list has a model.
			return c.functionResource(parent.FunctionName)
		}
		return c.functionResource(c.str("Identifier"))
	case "AWS::ApiGateway::ApiKey":
		return "arn:aws:apigateway:" + c.region + "::/apikeys/" + c.str("Identifier")
	}
	return "*"
}

// resourceOf returns the ARN that a policy must allow a call on.
func resourceOf(c *call) string {
	switch c.service {
	case "s3":
		return "arn:aws:s3:::" + strings.TrimSuffix(c.str("Bucket")+"/"+c.str("Key"), "/")
	case "serverlessrepo":
		return c.str("applicationId")
	case "ssm":
		if c.has("Name") {
			return c.parameterResource(c.str("Name"))
		}
	case "lambda":
		return c.functionResource(c.str("FunctionName"))
	case "cloudcontrolapi":
		return c.handlerResource()
	case "sts":
		return c.str("RoleArn")
	case "cloudformation":
		if name := c.str("StackName"); !strings.HasPrefix(name, "arn:") {
			return "arn:aws:cloudformation:" + c.region + ":" + c.account + ":stack/" + name + "/id"
		}
		return c.str("StackName")
	}
	return "*"
}

// The names below are those of AWS's Service Authorization Reference.

// actionPrefixes are the services that IAM knows by another name than their signatures do.
var actionPrefixes = map[string]string{"cloudcontrolapi": "cloudformation", "tagging": "tag", "monitoring": "cloudwatch"}

// actionNames are the operations whose action has another name.
var actionNames = map[string]string{
	"lambda:Invoke":           "InvokeFunction",
	"budgets:CreateBudget":    "ModifyBudget",
	"budgets:UpdateBudget":    "ModifyBudget",
	"budgets:DeleteBudget":    "ModifyBudget",
	"budgets:DescribeBudget":  "ViewBudget",
	"budgets:DescribeBudgets": "ViewBudget",

	"s3:HeadBucket":           "ListBucket",
	"s3:ListObjects":          "ListBucket",
	"s3:ListObjectsV2":        "ListBucket",
	"s3:ListObjectVersions":   "ListBucketVersions",
	"s3:ListMultipartUploads": "ListBucketMultipartUploads",
	"s3:ListBuckets":          "ListAllMyBuckets",
	"s3:HeadObject":           "GetObject",
	"s3:DeleteObjects":        "DeleteObjectVersion",
	"s3:DeleteBucketPolicy":   "DeleteBucketPolicy",
	"s3:DeleteBucketWebsite":  "DeleteBucketWebsite",
	"s3:DeleteBucket":         "DeleteBucket",
	"s3:DeleteObject":         "DeleteObject",
}

// bucketSettings are the settings of a bucket whose actions have another name after Get and Put.
var bucketSettings = map[string]string{
	"BucketEncryption":                      "EncryptionConfiguration",
	"PublicAccessBlock":                     "BucketPublicAccessBlock",
	"BucketCors":                            "BucketCORS",
	"BucketLifecycle":                       "LifecycleConfiguration",
	"BucketLifecycleConfiguration":          "LifecycleConfiguration",
	"BucketNotificationConfiguration":       "BucketNotification",
	"BucketReplication":                     "ReplicationConfiguration",
	"BucketAccelerateConfiguration":         "AccelerateConfiguration",
	"ObjectLockConfiguration":               "BucketObjectLockConfiguration",
	"BucketAnalyticsConfiguration":          "AnalyticsConfiguration",
	"BucketInventoryConfiguration":          "InventoryConfiguration",
	"BucketMetricsConfiguration":            "MetricsConfiguration",
	"BucketIntelligentTieringConfiguration": "IntelligentTieringConfiguration",
}

// httpVerbs are API Gateway's actions, by the start of an operation's name.
var httpVerbs = map[string]string{
	"Get":      "GET",
	"Create":   "POST",
	"Tag":      "POST",
	"Update":   "PATCH",
	"Import":   "PUT",
	"Reimport": "PUT",
	"Delete":   "DELETE",
	"Untag":    "DELETE",
}

// handlerNames are the handlers that Cloud Control runs with the caller's rights.
var handlerNames = map[string]string{
	"CreateResource": "create",
	"GetResource":    "read",
	"UpdateResource": "update",
	"DeleteResource": "delete",
	"ListResources":  "list",
}

// actionsOf returns a call's own action, and those of the handler that Cloud Control runs for it.
func actionsOf(c *call, operation string) []string {
	actions := []string{actionOf(c.service, operation)}
	if typ, ok := registry.Lookup(c.str("TypeName")); ok && c.service == "cloudcontrolapi" {
		actions = append(actions, typ.Handlers[handlerNames[operation]].Permissions...)
	}
	onlyReads := operation == "GetResource" || operation == "ListResources"
	isUnused := func(action string) bool {
		// Many types list the same actions for every handler. That a read uses none of the writes is an assumption.
		isWrite := !registry.IsRead(action) && action != "kms:Decrypt"
		return registry.IsUnlisted(action) || (onlyReads && isWrite)
	}
	return slices.Concat(actions[:1], slices.DeleteFunc(actions[1:], isUnused))
}

// Action returns the IAM action that the request needs.
func (r Request) Action() string { return actionOf(r.Service, r.Operation) }

func actionOf(service, operation string) string {
	name := operation
	renamed := actionNames[service+":"+operation]
	switch {
	case renamed != "":
		name = renamed
	case service == "s3":
		name = bucketAction(operation)
	case service == "apigateway":
		for start, verb := range httpVerbs {
			if strings.HasPrefix(operation, start) {
				name = verb
			}
		}
	}
	return cmp.Or(actionPrefixes[service], service) + ":" + name
}

// bucketAction follows S3's habits: a setting is deleted by the action that puts it, and listed by the one that gets it.
func bucketAction(operation string) string {
	for verb, action := range map[string]string{"Get": "Get", "List": "Get", "Put": "Put", "Delete": "Put"} {
		if setting, ok := strings.CutPrefix(operation, verb); ok {
			return action + cmp.Or(bucketSettings[setting], bucketSettings[strings.TrimSuffix(setting, "s")], setting)
		}
	}
	return operation
}

package providers

import (
	"slices"
	"strings"

	"reclaim/engine/model/access"
	"reclaim/providers/aws/registry"
)

// This file limits a planner to reading, because every pull request runs with that role. AWS's list for a read handler
// often has more: that of a web ACL association includes wafv2:DisassociateWebACL.

// plannerExceptions are the actions that a read needs and that change nothing, although IAM classes them as writes.
var plannerExceptions = []string{
	// A service decrypts a resource's configuration with the caller's permissions. See decryptionLimits.
	access.Decrypt,
	// Kafka describes a topic only over a connection. Using the topic takes other actions.
	"kafka-cluster:Connect",
	// These only return tags and permissions.
	"bcm-pricing-calculator:ListTagsForResource", "route53globalresolver:ListTagsForResource",
	"quicksight:DescribeKnowledgeBasePermissions", "quicksight:DescribeSpacePermissions",
}

// listFunctions returns the variables of every function in the account. IAM cannot limit it, and no plan calls it.
const listFunctions = "lambda:ListFunctions"

// PlannerMay reports whether a planner may have an action on every resource.
func PlannerMay(action string) bool {
	isException := func(exception string) bool { return strings.EqualFold(exception, action) }
	isHarmlessRead := registry.IsRead(action) && !strings.EqualFold(action, listFunctions)
	return isHarmlessRead || slices.ContainsFunc(plannerExceptions, isException)
}

// decryptionLimits keep a planner with these statements from decrypting anything but a resource's configuration. SSM
// returns a SecureString's ciphertext to any reader, so a direct call to KMS would reveal the value too. They must be
// explicit denials, because a key's own policy can allow the call, as that of the default key aws/ssm does.
func decryptionLimits(allowed []access.Statement) []access.Statement {
	if !slices.ContainsFunc(allowed, readsCiphertext) {
		return nil
	}
	return []access.Statement{
		access.Deny("NoSecureStrings", access.Decrypt, access.Condition{"StringLike": {access.ViaService: "ssm.*"}}),
		access.Deny("NoDirectDecryption", access.Decrypt, access.Condition{"Null": {access.ViaService: "true"}}),
	}
}

// readsCiphertext reports whether a statement allows decryption, or reading SSM parameters.
func readsCiphertext(s access.Statement) bool {
	reads := func(action string) bool {
		return strings.EqualFold(action, access.Decrypt) || strings.HasPrefix(action, "ssm:GetParameter")
	}
	return len(s.Resource) > 0 && slices.ContainsFunc(s.Action, reads)
}

package cloudcontrol

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// checkGroupQuery warns of a resource group that selects the resources of its own CloudFormation stack, which does not exist.
// According to CloudFormation's reference, that is also the meaning of a group without a query, and of a query without a stack.
func checkGroupQuery(params value.Map) []resource.Problem {
	warning := resource.Problem{
		Param:   "ResourceQuery",
		Text:    "the group selects the resources of this CloudFormation stack, but Reclaim does not create a CloudFormation stack",
		Hint:    "Use a TAG_FILTERS_1_0 query with a tag that you set on the stack's resources",
		Warning: true,
		Unsure:  true,
	}
	query := params["ResourceQuery"].Get("Query")
	hasNoSelection := !wire.Set(params["ResourceQuery"]) && !wire.Set(params["Configuration"])
	selectsStack := params["ResourceQuery"].Fields().Text("Type") == "CLOUDFORMATION_STACK_1_0" && !query.HasUnknown()
	if hasNoSelection || selectsStack {
		warning.IfOwnStack = query.Get("StackIdentifier")
		return []resource.Problem{warning}
	}
	return nil
}

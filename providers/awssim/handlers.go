package awssim

import (
	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// typeHandler is what a type's handlers do beyond models/habits.txt, because it takes a calculation or other objects. Each part may be nil.
type typeHandler struct {
	write   func(s *Server, c *call, model map[string]any) *failure         // refuses or rewrites the model of a create or an update
	update  func(s *Server, c *call, read, updated map[string]any) *failure // refuses an update before write sees it
	made    func(s *Server, c *call, r *Resource)
	updated func(s *Server, c *call, r *Resource)
	read    func(s *Server, c *call, r *Resource, shown map[string]any)
	forms   func(r *Resource, shown map[string]any)        // adds the second form of a value to a read, in a used account
	keep    func(s *Server, c *call, r *Resource) *failure // refuses a delete
	deleted func(s *Server, c *call, r *Resource)
}

// handlerOf returns a type's handler. Most types have the empty one.
func handlerOf(typeName string) typeHandler {
	switch typeName {
	case vpcType:
		return typeHandler{read: (*Server).showVpcRanges}
	case vpcRangeType:
		return typeHandler{write: (*Server).provideIpv6Range}
	case subnetType:
		return typeHandler{write: (*Server).refuseOverlap, read: (*Server).showSubnetRanges}
	case inbound.ruleType(), outbound.ruleType():
		return typeHandler{read: (*Server).showRule}
	case natGatewayType:
		return typeHandler{read: (*Server).showNatMode}
	case routeType:
		return typeHandler{write: (*Server).setRouteDestination, read: (*Server).showRouteTarget}
	case attachmentType:
		return typeHandler{write: (*Server).setAttachmentType}
	case "AWS::ElasticLoadBalancingV2::Listener":
		return typeHandler{write: (*Server).refuseTwoDestinations}
	case "AWS::ElasticLoadBalancingV2::ListenerRule":
		return typeHandler{write: (*Server).refuseTwoDestinations, update: (*Server).refuseTwoConditionValues, forms: showConditionValues}
	case loadBalancerType:
		return typeHandler{update: (*Server).refuseLongAttributeList, forms: showSubnetMappings}
	case "AWS::WAFv2::WebACL", "AWS::WAFv2::RuleGroup":
		return typeHandler{update: (*Server).refuseTwoSearchStrings, forms: showSearchStrings}
	case "AWS::AppSync::Resolver", "AWS::AppSync::FunctionConfiguration":
		return typeHandler{write: (*Server).fetchResolverCode}
	case "AWS::ApiGateway::RestApi":
		return typeHandler{write: (*Server).takePolicyFromBody, update: (*Server).takeNewPolicyFromBody}
	case machineType:
		return typeHandler{write: (*Server).assembleDefinition}
	case machineVersionType:
		return typeHandler{write: (*Server).refuseUnchangedMachine, made: (*Server).freezeMachine}
	case machineAliasType:
		return typeHandler{write: (*Server).routeMachineAlias}
	case restDeploymentType:
		return typeHandler{write: (*Server).refuseDeployment, made: (*Server).deployAPI}
	case dbInstanceType:
		return typeHandler{write: (*Server).forgetManagedPassword, made: (*Server).startInstance, updated: (*Server).rebootIfPending,
			deleted: (*Server).takeUnaskedSnapshot}
	case dbClusterType:
		return typeHandler{write: (*Server).forgetManagedPassword, deleted: (*Server).takeUnaskedSnapshot}
	case dbParameterGroupType, dbClusterParameterGroupType:
		return typeHandler{updated: (*Server).applyParameters}
	case secretType:
		return typeHandler{write: (*Server).keepNewestValue}
	case scalingGroupType:
		return typeHandler{write: (*Server).advanceBeforeUpdate, update: (*Server).refuseSubnetOutsideZones}
	case aliasType:
		return typeHandler{write: (*Server).refuseConcurrencyWithWeights}
	case versionType:
		return typeHandler{write: (*Server).refuseVersion, made: (*Server).freezeFunction, keep: (*Server).refuseVersionInUse}
	case "AWS::Lambda::Url":
		return typeHandler{write: (*Server).setURLTarget}
	case globalTableType:
		return typeHandler{write: (*Server).admitGlobalTable}
	case "AWS::Cognito::UserPool":
		return typeHandler{write: (*Server).refuseRepeatedAttribute, update: (*Server).refuseEditedAttribute, read: (*Server).showAttributeNames}
	case "AWS::ElastiCache::CacheCluster":
		return typeHandler{read: (*Server).showMemcachedVersion}
	case "AWS::KinesisFirehose::DeliveryStream":
		return typeHandler{read: (*Server).showProcessorRetries, forms: showExtendedDestination}
	case "AWS::Glue::Database":
		return typeHandler{write: (*Server).nameDatabase}
	case distributionType:
		return typeHandler{write: (*Server).noteEdgeUse, deleted: (*Server).endEdgeUse}
	case "AWS::Cognito::UserPoolDomain":
		return typeHandler{write: (*Server).refuseSecondDomain}
	case mailTemplateType:
		return typeHandler{keep: (*Server).missMailTemplate}
	case repositoryType:
		return typeHandler{keep: (*Server).refuseWithImages}
	}
	return typeHandler{}
}

// admit lets a type's handler refuse or rewrite a model that is about to be stored.
func (s *Server) admit(c *call, typeName string, model map[string]any) *failure {
	if write := handlerOf(typeName).write; write != nil {
		return write(s, c, model)
	}
	return nil
}

// admitUpdate lets a type's handler refuse an update, by the read that the update started from and the patched model.
func (s *Server) admitUpdate(c *call, t *registry.Type, read, updated map[string]any) *failure {
	if path := models.NotUpdatable(t, read, updated); path != "" {
		return fail("NotUpdatable", 0, "Resource handler returned message: %s cannot be updated in place", path)
	}
	if path := models.ChangedConstant(t, read, updated); path != "" {
		return fail("InvalidRequest", 0, "Invalid request provided: Updates are not allowed for property - %s.", path)
	}
	if reason := models.RefusedUpdate(t, read, updated); reason != "" {
		return fail("InvalidRequest", 0, "%s", reason)
	}
	if refuse := handlerOf(t.Name).update; refuse != nil {
		f := refuse(s, c, read, updated)
		if f != nil {
			return f
		}
	}
	if models.RefusesRemoval(t, read, updated) { // The measurements lack AWS's words, so these name no property.
		return fail("InvalidRequest", 0, "The service rejected the request")
	}
	return nil
}

// place says where an object is made, and counts its revisions.
func (s *Server) place(c *call) models.Place {
	next := func(series string) int {
		if s.state.Revisions == nil {
			s.state.Revisions = map[string]int{}
		}
		key := c.account + " " + c.region + " " + series
		s.state.Revisions[key]++
		return s.state.Revisions[key]
	}
	return models.Place{Account: c.account, Region: c.region, Now: c.now, Next: next}
}

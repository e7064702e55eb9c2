// Package ec2 has the native types of a network: what every VPC comes with.
//
// Cloud Control manages them too, but its handlers take seconds where EC2's own calls answer at once. Releases have recorded these
// types through Cloud Control, so each keeps the key, the attributes and the Ref that it has there.
//
// Start with noun.go, which has what all objects with an ID and tags share, and with gateway.go, the smallest of them.
// The names of operations, members and error codes are those of EC2's API model and of "Error codes for the Amazon EC2 API".
package ec2

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
)

// alreadyAssociated refuses an attachment or association because one of its two ends has another.
const alreadyAssociated = "Resource.AlreadyAssociated"

// EC2 answers "not found" for some moments after a create, also to a change. The engine knows that, and retries within the window.
var service = api.Service{ID: "EC2", Host: "ec2", Speaks: api.EC2Query("2016-11-15"), Codes: map[string]resource.Kind{
	"Gateway.NotAttached":                         resource.NotFound,
	"InvalidAddress.NotFound":                     resource.NotFound,
	"InvalidAllocationID.NotFound":                resource.NotFound,
	"InvalidAssociationID.NotFound":               resource.NotFound,
	"InvalidEgressOnlyInternetGatewayId.NotFound": resource.NotFound,
	"InvalidGatewayID.NotFound":                   resource.NotFound,
	"InvalidGroup.NotFound":                       resource.NotFound,
	"InvalidInstanceID.NotFound":                  resource.NotFound,
	"InvalidInternetGatewayID.NotFound":           resource.NotFound,
	"InvalidNatGatewayID.NotFound":                resource.NotFound,
	"InvalidNetworkAclEntry.NotFound":             resource.NotFound,
	"InvalidNetworkAclID.NotFound":                resource.NotFound,
	"InvalidNetworkInterfaceID.NotFound":          resource.NotFound,
	"InvalidPrefixListID.NotFound":                resource.NotFound,
	"InvalidRoute.NotFound":                       resource.NotFound,
	"InvalidRouteTableID.NotFound":                resource.NotFound,
	"InvalidSecurityGroupRuleId.NotFound":         resource.NotFound,
	"InvalidSubnetID.NotFound":                    resource.NotFound,
	"InvalidTransitGatewayID.NotFound":            resource.NotFound,
	"InvalidVpcEndpointId.NotFound":               resource.NotFound,
	"InvalidVpcID.NotFound":                       resource.NotFound,
	"InvalidVpcPeeringConnectionID.NotFound":      resource.NotFound,
	"InvalidVpnGatewayAttachment.NotFound":        resource.NotFound,
	"InvalidVpnGatewayID.NotFound":                resource.NotFound,
	"NatGatewayNotFound":                          resource.NotFound,

	"InvalidGroup.Duplicate":       resource.AlreadyExists,
	"InvalidPermission.Duplicate":  resource.AlreadyExists,
	"NetworkAclEntryAlreadyExists": resource.AlreadyExists,
	"RouteAlreadyExists":           resource.AlreadyExists,

	"DependencyViolation":         resource.Busy,
	"ConcurrentTagAccess":         resource.Busy,
	"IncorrectState":              resource.Busy,
	"InvalidIPAddress.InUse":      resource.Busy,
	"IdempotentParameterMismatch": resource.Uncertain, // an earlier request with this token has run
}}

// define adds a type with the schema that it has in Cloud Control, as adapt corrects it.
func define(name string, adapt func(*resource.Schema), open native.Opener) {
	native.Define(name, service, func() *resource.Schema { return adapted(name, adapt) }, open)
}

const deleteDeadline = 5 * time.Minute

func adapted(name string, adapt func(*resource.Schema)) *resource.Schema {
	known, ok := cloudcontrol.Described(name)
	if !ok {
		panic("the registry lacks " + name)
	}
	s := *known
	s.Params = slices.Clone(known.Params)
	s.Outputs = slices.Clone(known.Outputs)
	s.TokenLife = 0
	s.Deadlines = resource.Deadlines{Call: 30 * time.Second, Settle: 10 * time.Minute, Delete: deleteDeadline}
	if s.FreedLate {
		s.Deadlines.Delete = known.Deadlines.Delete
	}
	adapt(&s)
	s.HarmlessDuplicate = s.Taggable() && !s.DataBearing
	_, page, _ := strings.Cut(known.Doc, ". ") // where AWS describes the properties
	s.Doc += " " + page
	return &s
}

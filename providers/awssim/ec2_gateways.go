package awssim

import (
	"cmp"
	"slices"

	"reclaim/providers/awssim/models"
)

const (
	internetGatewayType = "AWS::EC2::InternetGateway"
	egressGatewayType   = "AWS::EC2::EgressOnlyInternetGateway"
	attachmentType      = "AWS::EC2::VPCGatewayAttachment"
)

// attachable is a kind of gateway that is attached to a VPC.
type attachable struct {
	typeName, idParam string
	attached          string // the state of an attachment
	notAttached       string // the code for a detach of what is not attached
}

var (
	internetGateways = attachable{internetGatewayType, "InternetGatewayId", "available", "Gateway.NotAttached"}
	vpnGateways      = attachable{"AWS::EC2::VPNGateway", "VpnGatewayId", "attached", "InvalidVpnGatewayAttachment.NotFound"}
)

func gatewayOperations() []operation {
	vpc := []string{"VpcId"}
	const egressID = "EgressOnlyInternetGatewayId"
	gateway := ec2Named(internetGatewayType, "InternetGatewayId")
	egressGateway := ec2Named(egressGatewayType, egressID)
	return []operation{
		{"CreateInternetGateway", nil, (*Server).createInternetGateway},
		{"DescribeInternetGateways", nil, (*Server).describeInternetGateways},
		{"DeleteInternetGateway", []string{"InternetGatewayId"}, on(gateway, (*Server).ec2Delete)},
		{"AttachInternetGateway", vpc, internetGateways.attach},
		{"DetachInternetGateway", vpc, internetGateways.detach},
		{"DescribeVpnGateways", nil, (*Server).describeVpnGateways},
		{"AttachVpnGateway", vpc, vpnGateways.attach},
		{"DetachVpnGateway", vpc, vpnGateways.detach},
		{"CreateEgressOnlyInternetGateway", vpc, (*Server).createEgressGateway},
		{"DescribeEgressOnlyInternetGateways", nil, (*Server).describeEgressGateways},
		{"DeleteEgressOnlyInternetGateway", []string{egressID}, on(egressGateway, (*Server).ec2Delete)},
	}
}

func (s *Server) createInternetGateway(c *call) (any, *failure) {
	r, f := s.ec2Create(c, internetGatewayType, "internet-gateway", properties{})
	if f != nil {
		return nil, f
	}
	return tree{"internetGateway": internetGateways.show(s, c, r, "attachmentSet")}, nil
}

func (s *Server) describeInternetGateways(c *call) (any, *failure) {
	found, f := internetGateways.describe(s, c, "attachmentSet")
	return tree{"internetGatewaySet": items(found)}, f
}

func (s *Server) describeVpnGateways(c *call) (any, *failure) {
	found, f := vpnGateways.describe(s, c, "attachments")
	return tree{"vpnGatewaySet": items(found)}, f
}

// describe selects gateways. A response has their attachments under the given member.
func (k attachable) describe(s *Server, c *call, member string) ([]any, *failure) {
	gateways := s.visible(c, k.typeName)
	for _, id := range s.outsideIDs(c, k.typeName, k.idParam, attachmentType) {
		gateways = append(gateways, &Resource{ID: id})
	}
	all := mapped(gateways, func(r *Resource) tree { return k.show(s, c, r, member) })
	filters := map[string]string{"attachment.vpc-id": member + ".vpcId", "attachment.state": member + ".state"}
	if k == vpnGateways { // An internet gateway has no state of its own.
		filters["state"] = "state"
		all = mapped(all, func(gateway tree) tree { return merged(gateway, tree{"state": "available"}) })
	}
	return selected(c, k.idParam, lowerFirst(k.idParam), ec2Missing[k.typeName], filters, all)
}

func (k attachable) show(s *Server, c *call, gateway *Resource, member string) tree {
	own := filter(s.visible(c, attachmentType), func(r *Resource) bool { return r.Model[k.idParam] == any(gateway.ID) })
	attachments := mapped(own, func(r *Resource) tree { return tree{"vpcId": r.Model["VpcId"], "state": k.attached} })
	return tree{lowerFirst(k.idParam): gateway.ID, "tagSet": tagSet(gateway), member: items(attachments)}
}

func (k attachable) attach(s *Server, c *call) (any, *failure) {
	c.require("VpcId", k.idParam)
	if f := cmp.Or(c.violations(), s.ec2Refer(c, vpcType, "VpcId"), s.ec2Refer(c, k.typeName, k.idParam)); f != nil {
		return nil, f
	}
	taken := slices.ContainsFunc(s.resources(c, attachmentType), func(r *Resource) bool {
		return r.Model[k.idParam] == c.params[k.idParam]
	})
	if taken {
		return nil, reject("Resource.AlreadyAssociated", "resource %s is already attached to a network", c.str(k.idParam))
	}
	if _, f := s.ec2Create(c, attachmentType, "", ec2Model(c, attachmentType, "VpcId", k.idParam)); f != nil {
		return nil, reject("InvalidParameterValue", "Network %s already has a gateway of this kind attached", c.str("VpcId"))
	}
	return ec2Done, nil
}

func (k attachable) detach(s *Server, c *call) (any, *failure) {
	r := find(s.resources(c, attachmentType), func(r *Resource) bool {
		return r.Model["VpcId"] == c.params["VpcId"] && models.Text(r.Model, k.idParam) == c.str(k.idParam) && c.has(k.idParam)
	})
	if r == nil {
		return nil, reject(k.notAttached, "resource %s is not attached to network %s", c.str(k.idParam), c.str("VpcId"))
	}
	if k == internetGateways && s.hasPublicNat(c, c.str("VpcId")) {
		return nil, reject("DependencyViolation",
			"Network %s has some mapped public address(es). Please unmap those public address(es) before detaching the gateway.", c.str("VpcId"))
	}
	return s.ec2Delete(c, r)
}

// hasPublicNat reports whether a NAT gateway maps a public address in a VPC.
func (s *Server) hasPublicNat(c *call, vpc string) bool {
	inVpc := func(r *Resource) bool { return models.Text(r.Model, "VpcId") == vpc }
	subnets := mapped(filter(s.resources(c, subnetType), inVpc), func(r *Resource) string { return r.ID })
	return slices.ContainsFunc(s.resources(c, natGatewayType), func(nat *Resource) bool {
		isInside := inVpc(nat) || slices.Contains(subnets, models.Text(nat.Model, "SubnetId"))
		return isInside && models.Text(nat.Model, "ConnectivityType") != "private"
	})
}

func (s *Server) createEgressGateway(c *call) (any, *failure) {
	c.require("VpcId")
	if f := cmp.Or(c.violations(), s.ec2Refer(c, vpcType, "VpcId")); f != nil {
		return nil, f
	}
	r, f := s.ec2Create(c, egressGatewayType, "egress-only-internet-gateway", ec2Model(c, egressGatewayType, "VpcId"))
	if f != nil {
		return nil, f
	}
	return tree{"egressOnlyInternetGateway": showEgressGateway(r)}, nil
}

func showEgressGateway(r *Resource) tree {
	return tree{
		"egressOnlyInternetGatewayId": r.ID,
		"tagSet":                      tagSet(r),
		"attachmentSet":               items([]tree{{"vpcId": r.Model["VpcId"], "state": "attached"}}),
	}
}

func (s *Server) describeEgressGateways(c *call) (any, *failure) {
	all := mapped(s.visible(c, egressGatewayType), showEgressGateway)
	found, f := selected(c, "EgressOnlyInternetGatewayId", "egressOnlyInternetGatewayId", ec2Missing[egressGatewayType], nil, all)
	return tree{"egressOnlyInternetGatewaySet": items(found)}, f
}

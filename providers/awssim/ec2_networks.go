package awssim

import (
	"cmp"
	"fmt"
	"net/netip"

	"reclaim/providers/awssim/models"
)

const (
	vpcType      = "AWS::EC2::VPC"
	vpcRangeType = "AWS::EC2::VPCCidrBlock"
	subnetType   = "AWS::EC2::Subnet"
)

var (
	rangesOfVpc    = models.Link{Type: vpcRangeType, Property: "VpcId"}
	rangesOfSubnet = models.Link{Type: "AWS::EC2::SubnetCidrBlock", Property: "SubnetId"}
)

// provideIpv6Range gives a block that asks for Amazon's addresses a range that its VPC does not have yet.
func (s *Server) provideIpv6Range(c *call, model map[string]any) *failure {
	if model["AmazonProvidedIpv6CidrBlock"] != true || model["Ipv6CidrBlock"] != nil {
		return nil
	}
	taken := map[any]bool{}
	for _, block := range s.resources(c, vpcRangeType) {
		if block.Model["VpcId"] == model["VpcId"] {
			taken[block.Model["Ipv6CidrBlock"]] = true
		}
	}
	for n := 1; model["Ipv6CidrBlock"] == nil; n++ {
		if candidate := fmt.Sprintf("2001:db8:0:%x00::/56", n); !taken[candidate] {
			model["Ipv6CidrBlock"] = candidate
		}
	}
	return nil
}

// showVpcRanges adds the ranges that were associated with a VPC after its create, once reads show them.
func (s *Server) showVpcRanges(c *call, vpc *Resource, shown map[string]any) {
	for _, block := range s.linked(c, rangesOfVpc, vpc) {
		if !c.sees(block.Birth) {
			continue
		}
		if ipv6 := block.Model["Ipv6CidrBlock"]; ipv6 != nil {
			appendTo(shown, "Ipv6CidrBlocks", ipv6)
		} else {
			appendTo(shown, "CidrBlockAssociations", block.Model["Id"])
		}
	}
}

// showSubnetRanges lists a subnet's own IPv6 range, and those that were associated later.
func (s *Server) showSubnetRanges(c *call, subnet *Resource, shown map[string]any) {
	shown["Ipv6CidrBlocks"] = []any{}
	for _, r := range append([]*Resource{subnet}, s.linked(c, rangesOfSubnet, subnet)...) {
		if ipv6 := r.Model["Ipv6CidrBlock"]; ipv6 != nil {
			appendTo(shown, "Ipv6CidrBlocks", ipv6)
		}
	}
}

func appendTo(model map[string]any, name string, item any) {
	items, _ := model[name].([]any)
	model[name] = append(items, item)
}

// refuseOverlap refuses a subnet that shares addresses with another one of its VPC (EC2's InvalidSubnet.Conflict).
func (s *Server) refuseOverlap(c *call, model map[string]any) *failure {
	if taken := s.takenRange(c, model); taken != "" {
		return fail("AlreadyExists", 0, "The CIDR '%s' conflicts with another subnet (Service: Ec2, Status Code: 400)", taken)
	}
	return nil
}

// takenRange returns a range of a subnet that overlaps another subnet's, or "".
func (s *Server) takenRange(c *call, model map[string]any) string {
	for _, other := range s.resources(c, subnetType) {
		if other.Model["VpcId"] != model["VpcId"] || other.ID == models.Text(model, "SubnetId") {
			continue
		}
		for _, name := range []string{"CidrBlock", "Ipv6CidrBlock"} {
			if wanted := models.Text(model, name); rangesOverlap(wanted, models.Text(other.Model, name)) {
				return wanted
			}
		}
	}
	return ""
}

func rangesOverlap(a, b string) bool {
	first, errFirst := netip.ParsePrefix(a)
	second, errSecond := netip.ParsePrefix(b)
	return errFirst == nil && errSecond == nil && first.Overlaps(second)
}

// setRouteDestination lets a table have one route to each destination: CidrBlock is a part of the identifier.
func (s *Server) setRouteDestination(_ *call, model map[string]any) *failure {
	if prefix, err := netip.ParsePrefix(models.Text(model, "DestinationCidrBlock")); err == nil { // CreateRoute's reference says that EC2 does so.
		model["DestinationCidrBlock"] = prefix.Masked().String()
	}
	model["CidrBlock"] = cmp.Or(model["DestinationCidrBlock"], model["DestinationIpv6CidrBlock"], model["DestinationPrefixListId"])
	return nil
}

// showRouteTarget shows a gateway or an endpoint under both names, as Cloud Control was seen to do by go-to-k/cdk-real-drift.
func (s *Server) showRouteTarget(_ *call, _ *Resource, shown map[string]any) {
	if target := cmp.Or(shown["GatewayId"], shown["VpcEndpointId"]); target != nil {
		shown["GatewayId"] = target
		shown["VpcEndpointId"] = target
	}
}

// setAttachmentType lets a VPC have one gateway of each kind: the type is a part of the identifier.
func (s *Server) setAttachmentType(_ *call, model map[string]any) *failure {
	model["AttachmentType"] = "IGW"
	if model["VpnGatewayId"] != nil {
		model["AttachmentType"] = "VGW"
	}
	return nil
}

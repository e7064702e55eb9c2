package awssim

import (
	"fmt"
	"path"

	"reclaim/providers/awssim/models"
)

// builtIn returns the objects of a type that AWS makes unasked. Cloud Control lists them, but they are not in the state.
func (s *Server) builtIn(c *call, typeName string) []*Resource {
	switch typeName {
	case vpcType:
		return s.defaultVpcs(c)
	case subnetType:
		return s.defaultSubnets(c)
	case "AWS::Events::EventBus":
		return []*Resource{{Type: typeName, ID: defaultBus, Model: properties{"Name": defaultBus, "Arn": c.eventARN("event-bus/" + defaultBus)}}}
	case "AWS::IAM::ManagedPolicy":
		return s.awsPolicies()
	}
	partOf, ok := partsOfVpc[typeName]
	if !ok {
		return nil
	}
	return mapped(append(s.resources(c, vpcType), s.defaultVpcs(c)...), func(vpc *Resource) *Resource {
		part := partOf(c, vpc)
		part.Type = typeName
		part.Birth = vpc.Birth
		return part
	})
}

// partsOfVpc has, by type, what every VPC comes with.
var partsOfVpc = map[string]func(c *call, vpc *Resource) *Resource{
	"AWS::EC2::RouteTable": func(c *call, vpc *Resource) *Resource {
		id := stableID(c, "rtb", vpc.ID)
		return &Resource{ID: id, Model: properties{"RouteTableId": id, "VpcId": vpc.ID}}
	},
	// The main route table is associated with no subnet, and the read handler fails on that. Seen on AWS by evatt-labs/kraai.
	"AWS::EC2::SubnetRouteTableAssociation": func(c *call, vpc *Resource) *Resource {
		id := stableID(c, "rtbassoc", vpc.ID)
		refusal := reject("InvalidRequestException", "The RouteTableAssociation does not belong to a subnet")
		return &Resource{ID: id, Model: properties{"Id": id}, Refusal: refusal}
	},
	groupType: defaultGroup,
	"AWS::EC2::NetworkAcl": func(_ *call, vpc *Resource) *Resource {
		id := models.Text(vpc.Model, "DefaultNetworkAcl")
		return &Resource{ID: id, Model: properties{"Id": id, "VpcId": vpc.ID}}
	},
}

// defaultVpcs has the VPC that DescribeVpcs calls the default, if the account is a used one.
func (s *Server) defaultVpcs(c *call) []*Resource {
	if !s.cfg.used() {
		return nil
	}
	return []*Resource{defaultVpc(c)}
}

func defaultVpc(c *call) *Resource {
	id := stableID(c, "vpc", "")
	return &Resource{
		Type: vpcType,
		ID:   id,
		Model: properties{
			"VpcId":                id,
			"CidrBlock":            "172.31.0.0/16",
			"DefaultSecurityGroup": stableID(c, "sg", id),
			"DefaultNetworkAcl":    stableID(c, "acl", id),
			"EnableDnsHostnames":   true,
			"EnableDnsSupport":     true,
			"InstanceTenancy":      "default",
		},
	}
}

func (s *Server) defaultSubnets(c *call) []*Resource {
	if !s.cfg.used() {
		return nil
	}
	return subnetsOfDefaultVpc(c)
}

func subnetsOfDefaultVpc(c *call) (all []*Resource) {
	for i, zone := range zones(c) {
		id := stableID(c, "subnet", zone)
		all = append(all, &Resource{
			Type: subnetType,
			ID:   id,
			Model: properties{
				"SubnetId":            id,
				"VpcId":               defaultVpc(c).ID,
				"AvailabilityZone":    zone,
				"CidrBlock":           fmt.Sprintf("172.31.%d.0/20", i*16),
				"MapPublicIpOnLaunch": true,
			},
		})
	}
	return all
}

// awsPolicies are in the list of a used account's managed policies. Source: welldone-cloud/aws-list-resources, which filters them out.
func (s *Server) awsPolicies() []*Resource {
	if !s.cfg.used() {
		return nil
	}
	return mapped(managedPolicies, func(pathAndName string) *Resource {
		arn := "arn:aws:iam::aws:policy" + pathAndName
		folder, name := path.Split(pathAndName)
		return &Resource{
			Type:  "AWS::IAM::ManagedPolicy",
			ID:    arn,
			Model: properties{"PolicyArn": arn, "ManagedPolicyName": name, "Path": folder},
		}
	})
}

package awssim

import (
	"cmp"
	"net/netip"
	"slices"

	"reclaim/providers/awssim/models"
)

func vpcOperations() []operation {
	target := []string{"VpcId"}
	vpc := ec2Named(vpcType, "VpcId")
	return []operation{
		{"CreateVpc", nil, (*Server).createVpc},
		{"DescribeVpcs", nil, (*Server).describeVpcs},
		{"DescribeDhcpOptions", nil, (*Server).describeDhcpOptions},
		{"DescribeVpcAttribute", target, (*Server).describeVpcAttribute},
		{"ModifyVpcAttribute", target, on(vpc, (*Server).modifyVpcAttribute)},
		{"ModifyVpcTenancy", target, on(vpc, (*Server).modifyVpcTenancy)},
		{"DeleteVpc", target, on(vpc, (*Server).ec2Delete)},
	}
}

func (s *Server) createVpc(c *call) (any, *failure) {
	model := ec2Model(c, vpcType, "CidrBlock", "InstanceTenancy", "Ipv4IpamPoolId", "Ipv4NetmaskLength")
	if control := asObject(c.params["VpcEncryptionControl"]); control != nil {
		model["VpcEncryptionControl"] = models.Copy(control)
	}
	if c.has("Ipv4IpamPoolId") && !c.has("CidrBlock") {
		model["CidrBlock"] = "10.0.0.0/" + cmp.Or(c.str("Ipv4NetmaskLength"), "16")
	}
	if model["CidrBlock"] == nil {
		return nil, reject("MissingParameter", "Either 'cidrBlock' or 'ipv4IpamPoolId' should be provided.")
	}
	if f := refuseRange(model, "InvalidVpc.Range"); f != nil {
		return nil, f
	}
	r, f := s.ec2Create(c, vpcType, "vpc", model)
	if f != nil {
		return nil, f
	}
	return tree{"vpc": s.showVpc(c, r)}, nil
}

// refuseRange refuses an IPv4 range that is too large or too small for a VPC or a subnet.
func refuseRange(model map[string]any, code string) *failure {
	const widest, narrowest = 16, 28
	text := models.Text(model, "CidrBlock")
	prefix, err := netip.ParsePrefix(text)
	if err == nil && (prefix.Bits() < widest || prefix.Bits() > narrowest) {
		return reject(code, "The CIDR '%s' is invalid.", text)
	}
	return nil
}

func (s *Server) showVpc(c *call, r *Resource) tree {
	vpc, shown := s.ec2Show(c, r, "VpcId", "CidrBlock", "InstanceTenancy")
	associations := mapped(texts(shown["CidrBlockAssociations"]), func(id string) tree {
		return tree{"associationId": id, "cidrBlockState": tree{"state": "associated"}}
	})
	return merged(vpc, tree{
		"state":                       "available",
		"ownerId":                     c.account,
		"dhcpOptionsId":               s.dhcpOptionsOf(c, r),
		"isDefault":                   r.ID == stableID(c, "vpc", ""),
		"encryptionControl":           lowerMembers(shown["VpcEncryptionControl"]),
		"cidrBlockAssociationSet":     items(associations),
		"ipv6CidrBlockAssociationSet": ipv6Associations(c, "vpc-cidr-assoc", texts(shown["Ipv6CidrBlocks"])),
	})
}

func ipv6Associations(c *call, prefix string, ranges []string) list {
	return items(mapped(ranges, func(block string) tree {
		return tree{
			"associationId":      stableID(c, prefix, block),
			"ipv6CidrBlock":      block,
			"ipv6CidrBlockState": tree{"state": "associated"},
		}
	}))
}

// listedVpcs has the default VPC in an empty account too, because templates look it up.
func (s *Server) listedVpcs(c *call) []*Resource {
	return append([]*Resource{defaultVpc(c)}, s.visible(c, vpcType)...)
}

func (s *Server) describeVpcs(c *call) (any, *failure) {
	all := mapped(s.listedVpcs(c), func(r *Resource) tree { return s.showVpc(c, r) })
	filters := map[string]string{
		"vpc-id":     "vpcId",
		"is-default": "isDefault",
		"isDefault":  "isDefault",
		"owner-id":   "ownerId",
		"cidr":       "cidrBlock",
	}
	found, f := selected(c, "VpcId", "vpcId", ec2Missing[vpcType], filters, all)
	return tree{"vpcSet": items(found)}, f
}

var vpcAttributes = []string{"EnableDnsHostnames", "EnableDnsSupport"}

func (s *Server) describeVpcAttribute(c *call) (any, *failure) {
	id := c.str("VpcId")
	member := c.str("Attribute")
	r := find(s.listedVpcs(c), func(r *Resource) bool { return r.ID == id })
	if r == nil {
		return nil, ec2NotFound(vpcType, id)
	}
	at := slices.IndexFunc(vpcAttributes, func(name string) bool { return lowerFirst(name) == member })
	if at < 0 {
		return nil, reject("InvalidParameterValue", "Value (%s) for parameter attribute is invalid. Unknown attribute.", member)
	}
	return tree{"vpcId": id, member: tree{"value": r.Model[vpcAttributes[at]]}}, nil
}

func (s *Server) modifyVpcAttribute(c *call, r *Resource) (any, *failure) {
	name, f := c.oneAttribute(vpcAttributes)
	if f != nil {
		return nil, f
	}
	r.Model[name] = c.turnsOn(name)
	return ec2Done, nil
}

// oneAttribute returns which of the attributes a request sets. EC2 changes exactly one in a call.
func (c *call) oneAttribute(names []string) (string, *failure) {
	sent := filter(names, c.has)
	if len(sent) != 1 {
		return "", reject("InvalidParameterCombination", "Exactly one attribute must be specified, not %d.", len(sent))
	}
	return sent[0], nil
}

// turnsOn reads a boolean attribute, which EC2 wraps in Value.
func (c *call) turnsOn(name string) bool { return asObject(c.params[name])["Value"] == any("true") }

func (s *Server) modifyVpcTenancy(c *call, r *Resource) (any, *failure) {
	if c.str("InstanceTenancy") != "default" {
		return nil, reject("InvalidParameterValue", "The tenancy value %s is not supported.", c.str("InstanceTenancy"))
	}
	r.Model["InstanceTenancy"] = "default"
	return ec2Done, nil
}

package awssim

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

func networkOperations() []operation {
	acl := []string{"NetworkAclId"}
	own := []operation{
		{"DescribeAvailabilityZones", nil, (*Server).describeZones},
		{"DescribeImages", nil, (*Server).describeMachineImages},
		{"DescribeNetworkInterfaces", nil, (*Server).describeNetworkInterfaces},
		{"DescribeLaunchTemplateVersions", nil, (*Server).describeLaunchTemplateVersions},
		{"DescribeNetworkAcls", acl, (*Server).describeNetworkAcls},
		{"CreateNetworkAclEntry", acl, on((*Server).entryOf, (*Server).createAclEntry)},
		{"ReplaceNetworkAclEntry", acl, (*Server).replaceAclEntry},
		{"DeleteNetworkAclEntry", acl, (*Server).deleteAclEntry},
	}
	return slices.Concat(vpcOperations(), subnetOperations(), routeTableOperations(), addressOperations(), natOperations(), own)
}

// stableID returns a stable ID for an account and region, such as that of the default VPC.
func stableID(c *call, prefix, of string) string {
	sum := sha256.Sum256([]byte(c.account + c.region + of))
	return prefix + "-" + hex.EncodeToString(sum[:])[:17]
}

func zones(c *call) []string { return []string{c.region + "a", c.region + "b", c.region + "c"} }

func (s *Server) describeZones(c *call) (any, *failure) {
	var all []tree
	for i, zone := range zones(c) {
		all = append(all, tree{
			"zoneName":    zone,
			"zoneState":   "available",
			"regionName":  c.region,
			"zoneId":      fmt.Sprintf("%s-az%d", c.region, i+1),
			"zoneType":    "availability-zone",
			"optInStatus": "opt-in-not-required",
		})
	}
	filters := map[string]string{
		"zone-name":     "zoneName",
		"state":         "zoneState",
		"region-name":   "regionName",
		"zone-type":     "zoneType",
		"opt-in-status": "optInStatus",
	}
	found, f := selected(c, "ZoneName", "zoneName", "InvalidParameterValue", filters, all)
	return tree{"availabilityZoneInfo": list{"item", found}}, f
}

// networkAcl finds a network ACL: one that was created, or the one that a VPC came with.
func (s *Server) networkAcl(c *call, id string) *Resource {
	if r := s.resource(c, "AWS::EC2::NetworkAcl", id); r != nil {
		return r
	}
	return find(s.resources(c, "AWS::EC2::VPC"), func(r *Resource) bool { return r.Model["DefaultNetworkAcl"] == any(id) })
}

func entryKey(c *call) string {
	return "entry " + c.str("RuleNumber") + " " + orText(c.params["Egress"], "false")
}

func (s *Server) entryOf(c *call) (*Resource, *failure) {
	id := c.need("NetworkAclId", shape{min: 1})
	c.need("RuleNumber", newShape(1, 5, `\d+`))
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := s.networkAcl(c, id)
	if r == nil {
		return nil, reject("InvalidNetworkAclID.NotFound", "The network ACL '%s' does not exist", id)
	}
	if r.Parts == nil {
		r.Parts = properties{}
	}
	return r, nil
}

func (s *Server) createAclEntry(c *call, r *Resource) (any, *failure) {
	if r.Parts[entryKey(c)] != nil {
		return nil, reject("NetworkAclEntryAlreadyExists", "The network acl entry identified by %s already exists.", c.str("RuleNumber"))
	}
	r.Parts[entryKey(c)] = c.params
	return tree{"return": "true"}, nil
}

func (s *Server) replaceAclEntry(c *call) (any, *failure) {
	r, f := s.aclWithEntry(c)
	if f == nil {
		r.Parts[entryKey(c)] = c.params
	}
	return tree{"return": "true"}, f
}

func (s *Server) deleteAclEntry(c *call) (any, *failure) {
	r, f := s.aclWithEntry(c)
	if f == nil {
		delete(r.Parts, entryKey(c))
	}
	return tree{"return": "true"}, f
}

// aclWithEntry finds the network ACL of an entry that must exist.
func (s *Server) aclWithEntry(c *call) (*Resource, *failure) {
	r, f := s.entryOf(c)
	if f == nil && r.Parts[entryKey(c)] == nil {
		f = reject("InvalidNetworkAclEntry.NotFound", "The network acl entry identified by %s does not exist.", c.str("RuleNumber"))
	}
	return r, f
}

// entryForAll is an entry that AWS makes, which matches all traffic in one direction.
func entryForAll(number int, action, egress string) tree {
	return tree{
		"ruleNumber": number,
		"ruleAction": action,
		"protocol":   "-1",
		"egress":     egress,
		"cidrBlock":  "0.0.0.0/0",
	}
}

// describeNetworkAcls adds the final deny-all entry to each ACL.
func (s *Server) describeNetworkAcls(c *call) (any, *failure) {
	var all []tree
	for _, r := range slices.Concat(s.resources(c, "AWS::EC2::NetworkAcl"), s.resources(c, vpcType), s.defaultVpcs(c), s.outsideVpcs(c)) {
		if !c.sees(r.Birth) {
			continue
		}
		id := r.ID
		isDefault := r.Type == "AWS::EC2::VPC"
		if isDefault {
			id = models.Text(r.Model, "DefaultNetworkAcl")
		}
		var entries []any
		for _, key := range sortedKeys(r.Parts) {
			if entry, ok := r.Parts[key].(map[string]any); ok && strings.HasPrefix(key, "entry ") {
				entries = append(entries, shownEntry(entry))
			}
		}
		for _, egress := range []string{"true", "false"} {
			if isDefault {
				entries = append(entries, entryForAll(100, "allow", egress))
			}
			entries = append(entries, entryForAll(32767, "deny", egress))
		}
		acl := tree{
			"networkAclId": id,
			"vpcId":        r.Model["VpcId"],
			"default":      isDefault,
			"ownerId":      c.account,
			"entrySet":     items(entries),
		}
		if isDefault {
			acl["associationSet"] = s.aclAssociations(c, r)
		}
		all = append(all, acl)
	}
	filters := map[string]string{
		"network-acl-id":        "networkAclId",
		"vpc-id":                "vpcId",
		"default":               "default",
		"association.subnet-id": "associationSet.subnetId",
	}
	found, f := selected(c, "NetworkAclId", "networkAclId", "InvalidNetworkAclID.NotFound", filters, all)
	return tree{"networkAclSet": list{"item", found}}, f
}

// aclAssociations ties every subnet of a VPC to its default ACL. An AWS::EC2::SubnetNetworkAclAssociation does not move it.
func (s *Server) aclAssociations(c *call, vpc *Resource) list {
	inVpc := filter(s.visible(c, subnetType), func(subnet *Resource) bool { return subnet.Model["VpcId"] == any(vpc.ID) })
	return items(mapped(inVpc, func(subnet *Resource) tree {
		return tree{
			"networkAclAssociationId": subnet.Model["NetworkAclAssociationId"],
			"subnetId":                subnet.ID,
			"networkAclId":            vpc.Model["DefaultNetworkAcl"],
		}
	}))
}

// outsideVpcs stand in for the VPCs that subnets name although the cloud has not made them.
func (s *Server) outsideVpcs(c *call) []*Resource {
	return mapped(s.outsideIDs(c, vpcType, "VpcId", subnetType), func(id string) *Resource {
		return &Resource{Type: vpcType, ID: id, Model: properties{"VpcId": id, "DefaultNetworkAcl": stableID(c, "acl", id)}}
	})
}

func shownEntry(entry map[string]any) tree {
	out := tree{
		"egress":        orText(entry["Egress"], "false"),
		"ruleNumber":    entry["RuleNumber"],
		"ruleAction":    entry["RuleAction"],
		"protocol":      entry["Protocol"],
		"cidrBlock":     entry["CidrBlock"],
		"ipv6CidrBlock": entry["Ipv6CidrBlock"],
	}
	if icmp, ok := entry["Icmp"].(map[string]any); ok {
		out["icmpTypeCode"] = tree{"code": icmp["Code"], "type": icmp["Type"]}
	}
	if ports, ok := entry["PortRange"].(map[string]any); ok {
		out["portRange"] = tree{"from": ports["From"], "to": ports["To"]}
	}
	return out
}

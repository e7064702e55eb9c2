package ec2

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

func init() { define("AWS::EC2::NetworkAclEntry", aclEntrySchema, native.Table(aclEntry)) }

func aclEntrySchema(s *resource.Schema) {
	s.Doc = "One rule of a network ACL. An ACL has at most one rule of a number in each direction."
	s.Data = ""
	s.Identity = resource.Named
	s.Key = []string{"NetworkAclId", "Egress", "RuleNumber"}
	s.Ends = []string{"NetworkAclId"}
	s.Ref = "RuleNumber"
	s.Parent = nil
	for _, name := range s.Key {
		s.Param(name).Mode = resource.KeyParam
	}
	s.Outputs = nil
	s.Aliases = []resource.Alias{native.IDIsRef}
	s.Param("RuleAction").Equal = resource.FoldCase
}

func aclEntry(*api.Client) native.Type {
	return native.Type{
		SilentCreate: true, Normalize: effectiveEntry,
		Create: native.Op{Name: "CreateNetworkAclEntry"},
		Read: native.Op{Name: "DescribeNetworkAcls", Items: "networkAclSet", Pick: pickEntry,
			Members: func(m value.Map) value.Map { return value.Map{"NetworkAclId": value.ListOf(m["NetworkAclId"])} }},
		Delete: native.Op{Name: "DeleteNetworkAclEntry"},
		Writes: []native.Write{{Op: native.Op{Name: "ReplaceNetworkAclEntry"}, Everything: true}},
	}
}

// effectiveEntry fills in the direction, which is part of the key, and drops what EC2 ignores for the protocol.
func effectiveEntry(params value.Map) value.Map {
	if !params["Egress"].HasUnknown() {
		params = params.With("Egress", value.Of(strings.EqualFold(params["Egress"].Reveal(), "true")))
	}
	switch params.Text("Protocol") {
	case "": // not known yet
		return params
	case "6", "17":
		return params.Without("Icmp")
	case "1", "58":
		return params.Without("PortRange")
	}
	return params.Without("Icmp", "PortRange")
}

func pickEntry(answer, at value.Map) value.Map {
	acl := native.First(answer["networkAclSet"], func(acl value.Map) bool { return acl.Text("networkAclId") == at.Text("NetworkAclId") })
	entry := native.First(acl["entrySet"], func(e value.Map) bool {
		return e.Text("ruleNumber") == at.Text("RuleNumber") && e.Text("egress") == at.Text("Egress")
	})
	if entry == nil {
		return nil
	}
	return capitalized(native.Rename("icmpTypeCode", "icmp")(entry))
}

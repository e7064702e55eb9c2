package exposed

import "reclaim/engine/model/exposure"

var firewalls = map[string][]exposure.Rule{
	"AWS::EC2::SecurityGroup":        {ingress("SecurityGroupIngress"), egress("SecurityGroupEgress")},
	"AWS::EC2::SecurityGroupIngress": {ingress("", "GroupId", "GroupName")},
	"AWS::EC2::SecurityGroupEgress":  {egress("", "GroupId")},
	"AWS::EC2::NetworkAclEntry": {exposure.Firewall{
		Holders:    []string{"NetworkAclId"},
		OutboundIf: "Egress",
		Action:     "RuleAction",
		Rank:       "RuleNumber",
		Protocol:   "Protocol",
		From:       "PortRange.From",
		To:         "PortRange.To",
		Peers:      []string{"CidrBlock", "Ipv6CidrBlock"},
	}},
	"AWS::Lightsail::Instance": {exposure.Firewall{
		List:     "Networking.Ports",
		Protocol: "Protocol",
		From:     "FromPort",
		To:       "ToPort",
		Peers:    []string{"Cidrs", "Ipv6Cidrs", "CidrListAliases"},
	}},
}

// ingress reads the inbound rules in a list, or the resource itself if list is "". groups are the properties that name its group.
func ingress(list string, groups ...string) exposure.Firewall {
	rule := groupRule(list, groups)
	rule.Peers = []string{"CidrIp", "CidrIpv6", "SourcePrefixListId", "SourceSecurityGroupId", "SourceSecurityGroupName"}
	return rule
}

// egress is ingress for outbound rules.
func egress(list string, groups ...string) exposure.Firewall {
	rule := groupRule(list, groups)
	rule.Outbound = true
	rule.StartsOpen = list != ""
	rule.Peers = []string{"CidrIp", "CidrIpv6", "DestinationPrefixListId", "DestinationSecurityGroupId"}
	return rule
}

func groupRule(list string, groups []string) exposure.Firewall {
	return exposure.Firewall{
		List:     list,
		Holders:  groups,
		Protocol: "IpProtocol",
		From:     "FromPort",
		To:       "ToPort",
		Note:     "Description",
	}
}

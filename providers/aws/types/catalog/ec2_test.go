package catalog_test

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestNetworkAclEntry(t *testing.T) {
	const typ = "AWS::EC2::NetworkAclEntry"
	b := providertest.Sim(t)
	vpc := parent(t, b, "AWS::EC2::VPC", params("CidrBlock", "10.0.0.0/16"))["VpcId"]
	acl := parent(t, b, "AWS::EC2::NetworkAcl", params("VpcId", vpc))["Id"]
	of := func(protocol int, ignored string) providertest.Case {
		c := fullCase(typ, "DescribeNetworkAcls", func(n int) value.Map {
			return params("NetworkAclId", acl, "RuleNumber", 1000*protocol+n, "Protocol", protocol, ignored, value.Value{})
		})
		c.Changed, c.Disagrees = c.Changed.Without(ignored), map[string]string{"not visible yet": "an entry is seen with its ACL"}
		c.Together = c.Changed.Keys()
		return c
	}
	runFull(t, b, typ, of(6, "Icmp"), of(1, "PortRange"))
}

package ec2_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestInternetGateway(t *testing.T) {
	conform(t, providertest.Sim(t), "AWS::EC2::InternetGateway", tagged(providertest.Case{
		Sample: func(int) value.Map { return value.Map{} },
		Absent: resource.Key{"InternetGatewayId": "igw-00000000000000000"},
		ReadOp: "DescribeInternetGateways", ListOp: "DescribeInternetGateways",
	}))
}

func TestEgressOnlyInternetGateway(t *testing.T) {
	b := providertest.Sim(t)
	vpc := makeVpc(t, b)
	conform(t, b, "AWS::EC2::EgressOnlyInternetGateway", tagged(providertest.Case{
		Sample: func(int) value.Map { return params("VpcId", vpc) },
		Absent: resource.Key{"Id": "eigw-00000000000000000"},
		ReadOp: "DescribeEgressOnlyInternetGateways", ListOp: "DescribeEgressOnlyInternetGateways",
	}))
}

func TestGatewayAttachment(t *testing.T) {
	b := providertest.Sim(t)
	of := func(kind, param, noun string) providertest.Case {
		return providertest.Case{Name: kind,
			// The simulated cloud takes IDs that it has not given out for those of objects elsewhere.
			Sample: func(n int) value.Map {
				return params("VpcId", fmt.Sprintf("vpc-%s%d", kind, n), param, fmt.Sprintf("%s-%d", kind, n))
			},
			Changed:          params(param, kind+"-other"),
			With:             map[string]value.Map{param: {}}, // A second create then names the same gateway.
			GoneBetweenCalls: true,
			Needs:            map[string]string{param: "an attachment has a gateway"},
			Absent:           resource.Key{"AttachmentType": kind, "VpcId": "vpc-00000000000000000"},
			CreateOp:         "Attach" + noun, DeleteOp: "Detach" + noun, ReadOp: "Describe" + noun + "s", ListOp: "Describe" + noun + "s",
		}
	}
	conform(t, b, "AWS::EC2::VPCGatewayAttachment", of("IGW", "InternetGatewayId", "InternetGateway"), of("VGW", "VpnGatewayId", "VpnGateway"))
}

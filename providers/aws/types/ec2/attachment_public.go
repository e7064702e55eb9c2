package ec2

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// carriesPublicAddress reports whether an object has a public address in the VPC of an internet gateway. EC2 then refuses to detach that.
func carriesPublicAddress(attachment value.Map, typ string, other *resource.Observation, paramsOf func(id string) value.Map) bool {
	vpc := attachment.Text("VpcId")
	if vpc == "" || kindOf(attachment) != internetKind || !hasPublicAddress(typ, other) {
		return false
	}
	namesVpc := other.Params.Text("VpcId") == vpc || other.Output.Text("VpcId") == vpc
	return namesVpc || slices.ContainsFunc(subnetsOf(other.Params), func(id string) bool { return paramsOf(id).Text("VpcId") == vpc })
}

func hasPublicAddress(typ string, o *resource.Observation) bool {
	switch typ {
	case "AWS::EC2::NatGateway":
		return o.Params.Text("ConnectivityType") != "private" && !o.Failed
	case "AWS::EC2::Instance":
		return o.Output.Text("PublicIp") != ""
	case "AWS::ElasticLoadBalancing::LoadBalancer", "AWS::ElasticLoadBalancingV2::LoadBalancer":
		return o.Params.Text("Scheme") != "internal" && o.Params.Text("Type") != "gateway"
	}
	return false
}

func subnetsOf(params value.Map) []string {
	ids := wire.Strings(params["Subnets"])
	for _, place := range slices.Concat([]value.Map{params}, objects(params["SubnetMappings"]), objects(params["NetworkInterfaces"])) {
		if id := place.Text("SubnetId"); id != "" {
			ids = append(ids, id)
		}
	}
	return ids
}

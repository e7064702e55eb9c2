package ec2

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

var _ resource.DependentFinder = vpcProvider{}

// vpcDependents lists the common kinds of objects that prevent the delete of a VPC, each with its filter for the VPC.
var vpcDependents = []struct {
	noun
	label, filter string
}{
	{subnets, "subnet", "vpc-id"},
	{groups, "security group", "vpc-id"},
	{routeTables, "route table", "vpc-id"},
	{noun{describe: "DescribeNetworkAcls", set: "networkAclSet", id: "NetworkAclId"}, "network ACL", "vpc-id"},
	{internetGateways, "internet gateway", "attachment.vpc-id"},
}

// Dependents implements resource.DependentFinder. EC2's refusal does not say what uses the VPC.
func (p vpcProvider) Dependents(ctx context.Context, key resource.Key) (found []string) {
	for _, kind := range vpcDependents {
		request := api.Request{Operation: kind.describe, Members: filtered(filter(kind.filter, key["VpcId"]))}
		response, _, err := p.Client.Call(ctx, request)
		if err != nil { // The other kinds may still explain the refusal.
			continue
		}
		for _, object := range api.Items(response[kind.set]) {
			if !isDeletedWithVpc(object.Fields()) {
				found = append(found, "the "+kind.label+" "+object.Fields().Text(native.Lower(kind.id)))
			}
		}
	}
	return found
}

// isDeletedWithVpc reports whether an object is a VPC's default security group, default network ACL or main route table.
func isDeletedWithVpc(object value.Map) bool {
	isMain := func(association value.Value) bool { return association.Get("main").Reveal() == "true" }
	isDefault := object.Text("groupName") == "default" || object["default"].Reveal() == "true"
	return isDefault || slices.ContainsFunc(api.Items(object["associationSet"]), isMain)
}

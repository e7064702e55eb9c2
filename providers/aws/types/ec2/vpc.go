package ec2

import (
	"cmp"
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

func init() { define("AWS::EC2::VPC", vpcSchema, openVpc) }

var vpcs = noun{describe: "DescribeVpcs", set: "vpcSet", id: "VpcId", tagAs: "vpc"}

const defaultTenancy = "default"

func vpcSchema(s *resource.Schema) {
	s.Doc = "A private network. It comes with a main route table, a default security group and a default network ACL."
	// The deletes of the subnets have already waited for lingering network interfaces. What still uses the VPC
	// afterwards rarely goes away without help.
	s.Deadlines.Delete = deleteDeadline
	tenancy := s.Param("InstanceTenancy")
	tenancy.Mode = resource.Mutable
	tenancy.Default = value.Of(defaultTenancy)
	s.Replaces = func(have, want value.Map) []value.Path {
		wanted := cmp.Or(want.Text("InstanceTenancy"), defaultTenancy)
		if wanted == defaultTenancy || wanted == cmp.Or(have.Text("InstanceTenancy"), wanted) { // ModifyVpcTenancy takes nothing but the default
			return nil
		}
		return []value.Path{"InstanceTenancy"}
	}
}

func vpcTable() native.Type {
	return vpcs.complete(native.Type{
		Create: native.Op{Name: "CreateVpc", In: "vpc"},
		Delete: native.Op{Name: "DeleteVpc"},
		Parts:  []native.Part{vpcAttribute("EnableDnsSupport"), vpcAttribute("EnableDnsHostnames")},
		Writes: []native.Write{
			modifyVpcAttribute("EnableDnsSupport"), // first, because host names need it
			modifyVpcAttribute("EnableDnsHostnames"),
			{Op: native.Op{Name: "ModifyVpcTenancy"}, Params: []string{"InstanceTenancy"}},
		},
		FromAPI: vpcProperties,
		Ready: func(vpc value.Map) (bool, string) {
			return vpc.Text("state") == "available", "the VPC is " + vpc.Text("state")
		},
	})
}

func vpcProperties(vpc value.Map) value.Map {
	vpc = native.Join(vpc, value.Map{
		"CidrBlockAssociations": column(associated(vpc["CidrBlockAssociationSet"], "CidrBlockState"), "AssociationId"),
		"Ipv6CidrBlocks":        column(associated(vpc["Ipv6CidrBlockAssociationSet"], "Ipv6CidrBlockState"), "Ipv6CidrBlock"),
		"VpcEncryptionControl":  vpc["EncryptionControl"],
	})
	return withMembersOf(vpc, "VpcEncryptionControl")
}

// vpcAttribute reads a boolean that DescribeVpcs leaves out. EC2 gives one in a call.
func vpcAttribute(param string) native.Part {
	member := native.Lower(param)
	return native.Part{
		Op: native.Op{Name: "DescribeVpcAttribute", Needs: member + ".value",
			Members: func(m value.Map) value.Map { return m.With("Attribute", value.Of(member)) }},
		Params: []string{param},
		Store: func(o *resource.Observation, answer value.Map) {
			o.Params[param] = value.Of(answer[member].Get("value").Reveal() == "true")
		},
	}
}

func modifyVpcAttribute(param string) native.Write {
	members := func(m value.Map) value.Map { return m.With(param, attribute(m[param])) }
	return native.Write{Op: native.Op{Name: "ModifyVpcAttribute", Members: members}, Params: []string{param}, AfterCreate: true}
}

// vpcDefaults are the objects that EC2 makes with a VPC, and that GetAtt can name.
var vpcDefaults = []farOutput{
	defaultOfVpc("DefaultSecurityGroup", "DescribeSecurityGroups", "securityGroupInfo", "groupId", filter("group-name", "default")),
	defaultOfVpc("DefaultNetworkAcl", "DescribeNetworkAcls", "networkAclSet", "networkAclId", filter("default", "true")),
}

func defaultOfVpc(output, operation, set, id string, isDefault value.Value) farOutput {
	return farOutput{name: output, read: native.Op{Name: operation, Items: set,
		Members: func(m value.Map) value.Map { return filtered(filter("vpc-id", m.Text("VpcId")), isDefault) },
		Pick:    func(answer, _ value.Map) value.Map { return value.Map{output: first(answer[set])[id]} },
	}}
}

type vpcProvider struct{ *provider }

func openVpc(c *api.Client, s *resource.Schema) resource.Provider {
	return vpcProvider{newProvider(c, s, vpcTable())}
}

// Read implements resource.Provider. A new VPC is not ready before its defaults show, because dependents may need their IDs.
func (p vpcProvider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	o, err := p.readWith(ctx, key, vpcDefaults...)
	if err != nil {
		return nil, err
	}
	for _, output := range vpcDefaults {
		if o.Ready && !o.Output[output.name].IsSet() {
			o.Ready = false
			o.NotReady = "its " + output.name + " is not visible yet"
		}
	}
	return o, nil
}

// Find implements resource.Finder.
func (p vpcProvider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	return p.findTagged(ctx, q, p.Read)
}

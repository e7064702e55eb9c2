package ec2

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

func init() { define("AWS::EC2::EIP", addressSchema, openAddress) }

var addresses = noun{describe: "DescribeAddresses", set: "addressesSet", id: "AllocationId", tagAs: "elastic-ip"}

// vpcDomain is the only Domain since EC2-Classic has ended. EC2 gives it to an address that asks for "standard", too.
const vpcDomain = "vpc"

const acceptTransfer = "AcceptAddressTransfer"

func addressSchema(s *resource.Schema) {
	s.Doc = "A public IPv4 address that stays yours until it is deleted."
	for name, initial := range map[string]string{"Domain": vpcDomain, "PublicIpv4Pool": "amazon"} {
		s.Param(name).Mode = resource.Immutable // the registry lets them change, but no operation does
		s.Param(name).Default = value.Of(initial)
	}
	s.Operations = func(params value.Map) (creates, deletes string) {
		if wire.Empty(params["TransferAddress"]) {
			return "AllocateAddress", "ReleaseAddress"
		}
		return acceptTransfer, "ReleaseAddress"
	}
}

func addressTable(c *api.Client) native.Type {
	disassociate := native.Op{Name: "DisassociateAddress", Fill: findAddressAssociation(c)}
	return addresses.complete(native.Type{
		Create: native.Op{Name: "AllocateAddress", Request: acceptIfTransferred, Then: findTransferred(c)},
		Delete: native.Op{Name: "ReleaseAddress"},
		Writes: []native.Write{{Op: native.Op{Name: "AssociateAddress"}, Params: []string{"InstanceId"}, AfterCreate: true,
			Steps: instanceSteps(disassociate), Others: []native.Op{disassociate}}},
		BeforeDelete: refuseIfOnInstance,
		UniqueID:     "Identifier",
		Required:     []string{"PublicIp"},
		FromAPI:      addressProperties,
		Normalize: func(params value.Map) value.Map {
			if params.Text("Domain") == "" {
				return params
			}
			return params.With("Domain", value.Of(vpcDomain))
		},
		// EC2 says "you do not have permission" of an address that a NAT gateway or a load balancer still has.
		InUse: func(_ context.Context, err error, _ resource.Key) error {
			return native.Retype(err, "AuthFailure", func(e *resource.Error) { e.Kind = resource.Busy })
		},
	})
}

// refuseIfOnInstance keeps an address that an instance still has. In a default VPC, ReleaseAddress would take it off unasked.
// The refusal is retried, because the read may not show yet that our own association has ended.
func refuseIfOnInstance(_ context.Context, o *resource.Observation, _ value.Map) (underWay bool, err error) {
	if instance := o.Params.Text("InstanceId"); instance != "" {
		return false, session.NotSent(resource.Busy, "ReleaseAddress", "the instance "+instance+" uses the address; disassociate it first")
	}
	return false, nil
}

func addressProperties(address value.Map) value.Map {
	if address.Text("PublicIp") == "" { // in a Wavelength zone
		address = address.With("PublicIp", address["CarrierIp"])
	}
	if address.Text("InstanceId") == "" {
		address = address.Without("InstanceId")
	}
	return address.With("Identifier", value.Of(address.Text("PublicIp")+"|"+address.Text("AllocationId")))
}

// acceptIfTransferred turns the create into the operation that takes an address which another account has offered.
func acceptIfTransferred(r *api.Request) {
	if offered := r.Members["TransferAddress"]; wire.Set(offered) {
		r.Operation = acceptTransfer
		r.Members = value.Map{"Address": offered, "TagSpecification": r.Members["TagSpecification"]}
	}
}

// findTransferred returns a Then that reads an accepted address, because the transfer does not name its new allocation.
func findTransferred(c *api.Client) func(context.Context, value.Map) (value.Map, error) {
	return func(ctx context.Context, answer value.Map) (value.Map, error) {
		ip := answer["addressTransfer"].Get("publicIp")
		if !ip.IsSet() {
			return answer, nil
		}
		byIP := native.Op{Name: addresses.describe, Items: addresses.set,
			Pick: func(answer, _ value.Map) value.Map { return first(answer[addresses.set]) }}
		address, err := describe(ctx, c, byIP, value.Map{"PublicIp": value.ListOf(ip)})
		if err != nil {
			return nil, session.Unacknowledged(acceptTransfer, session.Reply{}, "it succeeded, but the address cannot be read yet: "+err.Error())
		}
		return address, nil
	}
}

// instanceSteps moves the address to the template's instance, or takes it off the one that it is on.
func instanceSteps(disassociate native.Op) func(resource.Change, []string) []native.Step {
	return func(c resource.Change, _ []string) []native.Step {
		have, want := c.Observed.Params["InstanceId"], c.Desired["InstanceId"]
		switch {
		case !wire.Empty(want):
			// Without AllowReassociation=false, EC2 would also take it from a network interface that the plan has not shown.
			members := value.Map{"InstanceId": want, "AllowReassociation": value.Of(wire.Set(have))}
			return []native.Step{{Detail: "InstanceId", Members: members}}
		case wire.Set(have) && value.Equal(have, c.Recorded["InstanceId"]):
			return []native.Step{{Op: disassociate, Detail: have.Reveal(), Members: value.Map{"InstanceId": have}}}
		}
		return nil
	}
}

// findAddressAssociation returns a Fill that turns an address and its instance into the ID by which EC2 parts them.
func findAddressAssociation(c *api.Client) func(context.Context, value.Map) (value.Map, error) {
	return func(ctx context.Context, params value.Map) (value.Map, error) {
		address, err := addresses.fetch(ctx, c, params)
		if err != nil {
			return nil, err
		}
		if address.Text("InstanceId") != params.Text("InstanceId") {
			return nil, native.Rejected("DisassociateAddress", "the address has left its instance since it was read; plan again")
		}
		return value.Map{"AssociationId": address["AssociationId"]}, nil
	}
}

type addressProvider struct{ *provider }

func openAddress(c *api.Client, s *resource.Schema) resource.Provider {
	return addressProvider{newProvider(c, s, addressTable(c))}
}

// Unmake implements resource.Provider. It takes the address off the instance that the record names. Any other use blocks the delete.
func (p addressProvider) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	if o == nil {
		return nil, nil
	}
	return p.Sync(resource.Change{Key: d.Key, Recorded: d.Recorded, Observed: o, Write: []string{"InstanceId"}})
}

// Delete implements resource.Provider. An address in a local zone is released only under the name of its group.
func (p addressProvider) Delete(ctx context.Context, d resource.Delete) error {
	return p.deleteNaming(ctx, d, "NetworkBorderGroup")
}

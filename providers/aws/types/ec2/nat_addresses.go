package ec2

import (
	"context"
	"slices"
	"strconv"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// natDeadline is above the longest MaxDrainDurationSeconds, 4,000, and the hour that a regional gateway may take for a new zone.
const natDeadline = 2 * time.Hour

var (
	associateNatAddress = native.Op{Name: "AssociateNatGatewayAddress", Members: inSingular}
	unassignNatAddress  = native.Op{Name: "UnassignPrivateNatGatewayAddress", Members: inSingular}
	// A request for a number of addresses is not retried, because each try would add that many.
	assignNatAddress = native.Op{Name: "AssignPrivateNatGatewayAddress", Members: inSingular, Request: func(r *api.Request) { r.Once = true }}
)

// inSingular names the lists of a step as EC2 does. Under those names, they would be taken for the gateway's own params.
func inSingular(m value.Map) value.Map {
	return native.Join(m.Without("Allocations", "IPs"), value.Map{"AllocationId": m["Allocations"], "PrivateIpAddress": m["IPs"]})
}

// natAddressWrite changes the addresses of a NAT gateway. It removes first, because a gateway has room for only a few.
func natAddressWrite(c *api.Client) native.Write {
	disassociate := native.Op{Name: "DisassociateNatGatewayAddress", Fill: findNatAssociations(c)}
	return native.Write{Op: associateNatAddress, Others: []native.Op{disassociate, assignNatAddress, unassignNatAddress},
		Params: []string{secondaryAllocations, secondaryIPs, secondaryCount, zoneAddresses, drainSeconds},
		Steps: func(c resource.Change, write []string) []native.Step {
			change := addressChange{have: c.Observed.Params, want: c.Desired, disassociate: disassociate}
			switch {
			case slices.Equal(write, []string{drainSeconds}):
				return nil
			case change.have.Text("AvailabilityMode") == "regional":
				return change.regional()
			case change.have.Text("ConnectivityType") == "private":
				return change.private()
			}
			return change.public()
		}}
}

// addressChange plans the steps from the params that a NAT gateway has to those that it should have.
type addressChange struct {
	have, want   value.Map
	disassociate native.Op
}

// public pairs each elastic IP with a private address: that of the template, or else one that EC2 chooses.
func (c addressChange) public() []native.Step {
	missing := wire.Strings(c.want[secondaryAllocations])
	freeIPs := wire.Strings(c.want[secondaryIPs])
	anyIP := len(freeIPs) == 0
	haveIPs := wire.Strings(c.have[secondaryIPs])
	var extra []string
	for i, allocation := range wire.Strings(c.have[secondaryAllocations]) {
		var ip string // a read has both lists in one order
		if i < len(haveIPs) {
			ip = haveIPs[i]
		}
		ipFits := anyIP || slices.Contains(freeIPs, ip)
		if ipFits && slices.Contains(missing, allocation) {
			missing = except(missing, []string{allocation})
			freeIPs = except(freeIPs, []string{ip})
		} else {
			extra = append(extra, allocation)
		}
	}
	steps := c.remove(c.disassociate, "Allocations", extra)
	return append(steps, stepFor(associateNatAddress, "Allocations", missing, value.Map{"IPs": value.Of(freeIPs)})...)
}

// private has the addresses that the template lists, or as many as it asks for.
func (c addressChange) private() []native.Step {
	have, want := wire.Strings(c.have[secondaryIPs]), wire.Strings(c.want[secondaryIPs])
	count, err := strconv.Atoi(c.want[secondaryCount].Reveal())
	switch {
	case err != nil || len(want) > 0:
		return append(c.remove(unassignNatAddress, "IPs", except(have, want)), stepFor(assignNatAddress, "IPs", except(want, have), nil)...)
	case count > len(have):
		return []native.Step{{Op: assignNatAddress, Detail: secondaryCount, Members: value.Map{"PrivateIpAddressCount": value.Of(count - len(have))}}}
	}
	return c.remove(unassignNatAddress, "IPs", have[max(count, 0):])
}

// regional has its elastic IPs by zone, and takes those of one zone in a call.
func (c addressChange) regional() []native.Step {
	inZone := func(params, zone value.Map) []string {
		return wire.Strings(native.First(params[zoneAddresses], func(other value.Map) bool { return sameZone(zone, other) })["AllocationIds"])
	}
	var steps []native.Step
	for _, zone := range objects(c.have[zoneAddresses]) {
		steps = append(steps, c.remove(c.disassociate, "Allocations", except(inZone(c.have, zone), inZone(c.want, zone)))...)
	}
	for _, zone := range objects(c.want[zoneAddresses]) {
		missing := except(wire.Strings(zone["AllocationIds"]), inZone(c.have, zone))
		steps = append(steps, stepFor(associateNatAddress, "Allocations", missing, zone.Without("AllocationIds"))...)
	}
	return steps
}

func (c addressChange) remove(op native.Op, member string, which []string) []native.Step {
	return stepFor(op, member, which, wire.Pick(c.want, []string{drainSeconds}))
}

// stepFor returns the step that sends some addresses with further members, or none if there are no addresses.
func stepFor(op native.Op, member string, which []string, with value.Map) []native.Step {
	if len(which) == 0 {
		return nil
	}
	count := words.Plural(len(which), "address", "addresses") // The addresses themselves may be secrets (S32).
	return []native.Step{{Op: op, Detail: count, Members: with.With(member, value.Of(which))}}
}

func except(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(item string) bool { return slices.Contains(some, item) })
}

// findNatAssociations returns a Fill that turns a gateway's elastic IPs into the IDs by which EC2 takes them away.
func findNatAssociations(c *api.Client) func(context.Context, value.Map) (value.Map, error) {
	return func(ctx context.Context, params value.Map) (value.Map, error) {
		gateway, err := natGateways.fetch(ctx, c, params)
		if err != nil {
			return nil, err
		}
		stays := func(address value.Map) bool {
			return !slices.Contains(wire.Strings(params["Allocations"]), address.Text("AllocationId"))
		}
		return params.Without("Allocations").With("AssociationId", column(slices.DeleteFunc(natAddresses(gateway), stays), "AssociationId")), nil
	}
}

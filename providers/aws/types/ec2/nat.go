package ec2

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

func init() { define("AWS::EC2::NatGateway", natSchema, fromTable(natGateway)) }

var natGateways = noun{describe: "DescribeNatGateways", set: "natGatewaySet", id: "NatGatewayId", tagAs: "natgateway"}

// The params that say which addresses a NAT gateway has besides its first, and how long their connections may last after a removal.
const (
	secondaryAllocations = "SecondaryAllocationIds"
	secondaryIPs         = "SecondaryPrivateIpAddresses"
	secondaryCount       = "SecondaryPrivateIpAddressCount"
	zoneAddresses        = "AvailabilityZoneAddresses"
	drainSeconds         = "MaxDrainDurationSeconds"
)

func natSchema(s *resource.Schema) {
	s.Doc = "Lets private subnets reach the internet or another network from shared addresses."
	s.TokenLife = tokenLife
	s.Deadlines.Settle = natDeadline
	s.Deadlines.Delete = natDeadline
	s.Param(drainSeconds).NeedsNoCall = true // it only goes with later removals
	s.Replaces = func(have, want value.Map) []value.Path {
		// A regional gateway either chooses its addresses or is given them, for life.
		isGiven, toBeGiven := wire.Set(have[zoneAddresses]), !wire.Empty(want[zoneAddresses])
		if have.Text("AvailabilityMode") == "regional" && isGiven != toBeGiven {
			return []value.Path{zoneAddresses}
		}
		return nil
	}
}

func natGateway(c *api.Client) native.Type {
	table := natGateways.complete(native.Type{
		Create:   native.Op{Name: "CreateNatGateway", In: "natGateway", Members: natMembers},
		Delete:   native.Op{Name: "DeleteNatGateway"},
		Writes:   []native.Write{natAddressWrite(c)},
		FromAPI:  natProperties,
		Ready:    natReady,
		Adjust:   func(o *resource.Observation, gateway value.Map) { o.Failed = gateway.Text("state") == "failed" },
		Deleting: func(gateway value.Map) bool { return gateway.Text("state") == "deleting" },
	})
	listed := table.Read.Pick
	table.Read.Pick = func(answer, at value.Map) value.Map {
		gateway := listed(answer, at)
		if gateway.Text("state") == "deleted" { // EC2 lists it for another hour
			return nil
		}
		return gateway
	}
	return table
}

// natMembers spells the lists of a create in the singular, as EC2 wants them.
func natMembers(m value.Map) value.Map {
	m = native.Edit(m, zoneAddresses, native.Rename("AllocationIds", "AllocationId"))
	return native.Join(m.Without(secondaryAllocations, secondaryIPs, zoneAddresses, drainSeconds), value.Map{
		"SecondaryAllocationId":     m[secondaryAllocations],
		"SecondaryPrivateIpAddress": m[secondaryIPs],
		"AvailabilityZoneAddress":   m[zoneAddresses],
	})
}

func natReady(gateway value.Map) (bool, string) {
	switch state := gateway.Text("state"); state {
	case "available":
	case "failed":
		reason := strings.Trim(gateway.Text("failureCode")+": "+gateway.Text("failureMessage"), ": .")
		return false, cmp.Or(reason, "the gateway has failed")
	default:
		return false, "the gateway is " + state
	}
	for _, address := range objects(gateway["natGatewayAddressSet"]) {
		if status := address.Text("status"); status != "" && status != "succeeded" && status != "failed" {
			return false, "the gateway is " + status + " an address"
		}
	}
	return true, ""
}

// natAddresses returns the addresses of a gateway, without those that it could not get.
func natAddresses(gateway value.Map) []value.Map {
	return slices.DeleteFunc(objects(gateway["NatGatewayAddressSet"]), func(a value.Map) bool { return a.Text("Status") == "failed" })
}

func natProperties(gateway value.Map) value.Map {
	if gateway.Text("AvailabilityMode") == "regional" {
		if gateway.Text("AutoProvisionZones") == "enabled" {
			return gateway
		}
		return gateway.With(zoneAddresses, byZone(natAddresses(gateway)))
	}
	isPrimary := func(address value.Map) bool { return address.Text("IsPrimary") != "false" }
	primary := native.First(gateway["NatGatewayAddressSet"], isPrimary)
	gateway = native.Join(gateway, value.Map{
		"AllocationId":     primary["AllocationId"],
		"PrivateIpAddress": primary["PrivateIp"],
		"EniId":            primary["NetworkInterfaceId"],
	})
	secondary := slices.DeleteFunc(natAddresses(gateway), isPrimary)
	if len(secondary) == 0 {
		return gateway
	}
	gateway = gateway.With(secondaryIPs, column(secondary, "PrivateIp"))
	if gateway.Text("ConnectivityType") == "private" {
		return gateway.With(secondaryCount, value.Of(len(secondary)))
	}
	return gateway.With(secondaryAllocations, column(secondary, "AllocationId"))
}

// byZone groups the addresses of a regional gateway as its template does.
func byZone(all []value.Map) value.Value {
	var zones []value.Map
	for _, address := range all {
		at := slices.IndexFunc(zones, func(zone value.Map) bool { return sameZone(zone, address) })
		if at < 0 {
			at = len(zones)
			zones = append(zones, wire.Pick(address, []string{"AvailabilityZone", "AvailabilityZoneId"}))
		}
		allocations := append(wire.Strings(zones[at]["AllocationIds"]), address.Text("AllocationId"))
		zones[at] = zones[at].With("AllocationIds", value.Of(allocations))
	}
	return value.ListOf(lists.Map(zones, value.OfMap)...)
}

// sameZone compares two zones by their names or their IDs. A template gives one of the two.
func sameZone(a, b value.Map) bool {
	same := func(name string) bool { return a.Text(name) != "" && a.Text(name) == b.Text(name) }
	return same("AvailabilityZone") || same("AvailabilityZoneId")
}

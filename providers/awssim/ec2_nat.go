package awssim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"reclaim/providers/awssim/models"
)

const natGatewayType = "AWS::EC2::NatGateway"

func natOperations() []operation {
	target := []string{"NatGatewayId"}
	gateway := ec2Named(natGatewayType, "NatGatewayId")
	return []operation{
		{"CreateNatGateway", []string{"SubnetId", "VpcId"}, (*Server).createNatGateway},
		{"DescribeNatGateways", nil, (*Server).describeNatGateways},
		{"AssociateNatGatewayAddress", target, on(gateway, (*Server).addNatAddresses)},
		{"AssignPrivateNatGatewayAddress", target, on(gateway, (*Server).addNatAddresses)},
		{"DisassociateNatGatewayAddress", target, on(gateway, (*Server).removeNatAddresses)},
		{"UnassignPrivateNatGatewayAddress", target, on(gateway, (*Server).removeNatAddresses)},
		{"DeleteNatGateway", target, on(gateway, (*Server).ec2Delete)},
	}
}

// natAddress is an address of a NAT gateway other than the primary one. Those of a regional gateway have a zone.
type natAddress struct{ allocation, ip, zone, zoneID string }

func (a natAddress) association(c *call) string { return stableID(c, "eipassoc", a.allocation) }

// natAddressesOf reads the addresses from the properties that list them.
func natAddressesOf(model map[string]any) []natAddress {
	all := pairNatAddresses(texts(model["SecondaryAllocationIds"]), texts(model["SecondaryPrivateIpAddresses"]),
		number(model["SecondaryPrivateIpAddressCount"]), nil)
	zones, _ := model["AvailabilityZoneAddresses"].([]any)
	for _, zone := range mapped(zones, asObject) {
		all = append(all, zoneAddresses(zone, "AllocationIds")...)
	}
	return all
}

func zoneAddresses(zone map[string]any, member string) []natAddress {
	return mapped(texts(zone[member]), func(allocation string) natAddress {
		return natAddress{
			allocation: allocation,
			zone:       models.Text(zone, "AvailabilityZone"),
			zoneID:     models.Text(zone, "AvailabilityZoneId"),
		}
	})
}

// pairNatAddresses adds at least count addresses to those that a gateway has. It chooses the private ones that are not given.
func pairNatAddresses(allocations, ips []string, count int, all []natAddress) []natAddress {
	for i := range max(len(allocations), len(ips), count) {
		var next natAddress
		if i < len(allocations) {
			next.allocation = allocations[i]
		}
		if i < len(ips) {
			next.ip = ips[i]
		}
		for host := 100; next.ip == ""; host++ {
			free := fmt.Sprintf("10.0.0.%d", host)
			if !slices.ContainsFunc(all, func(a natAddress) bool { return a.ip == free }) {
				next.ip = free
			}
		}
		all = append(all, next)
	}
	return all
}

// setNatAddresses is the reverse of natAddressesOf.
func setNatAddresses(model map[string]any, all []natAddress) {
	for _, name := range []string{"SecondaryAllocationIds", "SecondaryPrivateIpAddresses", "SecondaryPrivateIpAddressCount",
		"AvailabilityZoneAddresses"} {
		delete(model, name)
	}
	for _, a := range all {
		if a.ip == "" {
			appendTo(model, "AvailabilityZoneAddresses", map[string]any{
				"AvailabilityZone":   a.zone,
				"AvailabilityZoneId": a.zoneID,
				"AllocationIds":      []any{a.allocation},
			})
			continue
		}
		appendTo(model, "SecondaryPrivateIpAddresses", a.ip)
		if a.allocation != "" {
			appendTo(model, "SecondaryAllocationIds", a.allocation)
		}
	}
}

func (s *Server) createNatGateway(c *call) (any, *failure) {
	if f := cmp.Or(s.ec2Refer(c, subnetType, "SubnetId"), s.ec2Refer(c, addressType, "AllocationId")); f != nil {
		return nil, f
	}
	model := ec2Model(c, natGatewayType, "SubnetId", "VpcId", "AllocationId", "AvailabilityMode", "ConnectivityType", "PrivateIpAddress")
	all := pairNatAddresses(texts(c.params["SecondaryAllocationId"]), texts(c.params["SecondaryPrivateIpAddress"]),
		number(c.params["SecondaryPrivateIpAddressCount"]), nil)
	zones, _ := c.params["AvailabilityZoneAddress"].([]any)
	for _, zone := range mapped(zones, asObject) {
		all = append(all, zoneAddresses(zone, "AllocationId")...)
	}
	setNatAddresses(model, all)
	r, f := s.ec2Create(c, natGatewayType, "natgateway", model)
	if f != nil {
		return nil, f
	}
	if c.fate != nil && c.fate.Kind == HalfMade { // EC2 accepts the create, and fails later
		r.Parts = properties{
			"failureCode":    cmp.Or(c.fate.Code, "InternalError"),
			"failureMessage": cmp.Or(c.fate.Message, "The network interface of this NAT gateway is in an invalid state"),
		}
	}
	return tree{"natGateway": s.showNatGateway(c, r)}, nil
}

func (s *Server) showNatGateway(c *call, r *Resource) tree {
	gateway, shown := s.ec2Show(c, r, "NatGatewayId", "SubnetId", "VpcId", "ConnectivityType", "AvailabilityMode")
	gateway["state"] = s.natState(c, r)
	gateway["failureCode"] = r.Parts["failureCode"]
	gateway["failureMessage"] = r.Parts["failureMessage"]
	var all []tree
	if shown["AvailabilityMode"] == any("regional") {
		automatic := "enabled"
		if shown["AvailabilityZoneAddresses"] != nil {
			automatic = "disabled"
		}
		gateway = merged(gateway, tree{
			"autoProvisionZones": automatic,
			"autoScalingIps":     automatic,
			"routeTableId":       shown["RouteTableId"],
		})
	} else {
		all = []tree{{
			"isPrimary":          true,
			"allocationId":       shown["AllocationId"],
			"privateIp":          shown["PrivateIpAddress"],
			"networkInterfaceId": shown["EniId"],
			"status":             "succeeded",
		}}
	}
	for _, a := range natAddressesOf(r.Model) {
		address := tree{
			"isPrimary":          false,
			"status":             "succeeded",
			"allocationId":       a.allocation,
			"privateIp":          a.ip,
			"associationId":      a.association(c),
			"availabilityZone":   a.zone,
			"availabilityZoneId": a.zoneID,
		}
		maps.DeleteFunc(address, func(_ string, v any) bool { return v == "" })
		all = append(all, address)
	}
	gateway["natGatewayAddressSet"] = items(all)
	return gateway
}

func (s *Server) natState(c *call, r *Resource) string {
	switch {
	case !r.exists(c.now):
		return "deleted"
	case !r.GoneAt.IsZero():
		return "deleting"
	case c.now.Before(r.CreatedAt.Add(s.takes("nat-gateway"))):
		return "pending"
	case r.Parts["failureCode"] != nil:
		return "failed"
	}
	return "available"
}

// describeNatGateways lists deleted gateways too, as EC2 does for about an hour.
func (s *Server) describeNatGateways(c *call) (any, *failure) {
	gateways := filter(s.state.Resources, func(r *Resource) bool {
		inScope := r.Account == c.account && r.Region == c.region
		return inScope && r.Type == natGatewayType && c.sees(r.Birth)
	})
	all := mapped(gateways, func(r *Resource) tree { return s.showNatGateway(c, r) })
	found, f := selected(c, "NatGatewayId", "natGatewayId", ec2Missing[natGatewayType], map[string]string{"state": "state"}, all)
	return tree{"natGatewaySet": items(found)}, f
}

func (s *Server) addNatAddresses(c *call, r *Resource) (any, *failure) {
	all := natAddressesOf(r.Model)
	if r.Model["AvailabilityMode"] == any("regional") {
		all = append(all, zoneAddresses(c.params, "AllocationId")...)
	} else {
		all = pairNatAddresses(texts(c.params["AllocationId"]), texts(c.params["PrivateIpAddress"]), number(c.params["PrivateIpAddressCount"]), all)
	}
	setNatAddresses(r.Model, all)
	return tree{"natGatewayId": r.ID}, nil
}

func (s *Server) removeNatAddresses(c *call, r *Resource) (any, *failure) {
	named := slices.Concat(texts(c.params["AssociationId"]), texts(c.params["PrivateIpAddress"]))
	before := natAddressesOf(r.Model)
	after := filter(before, func(a natAddress) bool {
		return !slices.Contains(named, a.ip) && !slices.Contains(named, a.association(c))
	})
	if len(named) == 0 || len(before)-len(after) != len(named) {
		return nil, reject("InvalidParameterValue", "The NAT gateway %s does not have all of these addresses.", r.ID)
	}
	setNatAddresses(r.Model, after)
	return tree{"natGatewayId": r.ID}, nil
}

// showNatMode leaves out the attributes of the other availability mode, which a new model gets like all read-only ones.
func (s *Server) showNatMode(_ *call, _ *Resource, shown map[string]any) {
	if shown["AvailabilityMode"] == any("regional") {
		delete(shown, "EniId")
		return
	}
	delete(shown, "AutoProvisionZones")
	delete(shown, "AutoScalingIps")
	delete(shown, "RouteTableId")
}

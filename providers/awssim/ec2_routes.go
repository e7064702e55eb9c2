package awssim

import (
	"cmp"
	"slices"

	"reclaim/providers/awssim/models"
)

const (
	routeTableType       = "AWS::EC2::RouteTable"
	routeType            = "AWS::EC2::Route"
	tableAssociationType = "AWS::EC2::SubnetRouteTableAssociation"
)

var (
	routeDestinations = []string{"DestinationCidrBlock", "DestinationIpv6CidrBlock", "DestinationPrefixListId"}
	routeTargets      = []string{"CarrierGatewayId", "CoreNetworkArn", "EgressOnlyInternetGatewayId", "GatewayId", "InstanceId", "LocalGatewayId",
		"NatGatewayId", "NetworkInterfaceId", "OdbNetworkArn", "TransitGatewayId", "VpcEndpointId", "VpcPeeringConnectionId"}
)

func routeTableOperations() []operation {
	table := []string{"RouteTableId"}
	association := ec2Named(tableAssociationType, "AssociationId")
	return []operation{
		{"CreateRouteTable", []string{"VpcId"}, (*Server).createRouteTable},
		{"DescribeRouteTables", nil, (*Server).describeRouteTables},
		{"DeleteRouteTable", table, on(ec2Named(routeTableType, "RouteTableId"), (*Server).ec2Delete)},
		{"CreateRoute", table, (*Server).createNetworkRoute},
		{"ReplaceRoute", table, on((*Server).networkRoute, (*Server).replaceNetworkRoute)},
		{"DeleteRoute", table, on((*Server).networkRoute, (*Server).ec2Delete)},
		{"AssociateRouteTable", []string{"SubnetId"}, (*Server).associateRouteTable},
		{"DisassociateRouteTable", []string{"AssociationId"}, on(association, (*Server).ec2Delete)},
	}
}

func (s *Server) createRouteTable(c *call) (any, *failure) {
	c.require("VpcId")
	if f := cmp.Or(c.violations(), s.ec2Refer(c, vpcType, "VpcId")); f != nil {
		return nil, f
	}
	r, f := s.ec2Create(c, routeTableType, "route-table", ec2Model(c, routeTableType, "VpcId"))
	if f != nil {
		return nil, f
	}
	return tree{"routeTable": showRouteTable(r, nil, nil)}, nil
}

func (s *Server) describeRouteTables(c *call) (any, *failure) {
	tables := s.ec2Listed(c, routeTableType)
	if !s.cfg.used() { // EC2 shows the default VPC in an empty account too; see listedVpcs.
		tables = append(tables, partsOfVpc[routeTableType](c, defaultVpc(c)))
	}
	for _, id := range s.outsideIDs(c, routeTableType, "RouteTableId", routeType, tableAssociationType) {
		tables = append(tables, &Resource{ID: id})
	}
	routes := s.byRouteTable(c, routeType)
	associations := s.byRouteTable(c, tableAssociationType)
	all := mapped(tables, func(r *Resource) tree {
		table := showRouteTable(r, routes[r.ID], associations[r.ID])
		vpc := models.Text(r.Model, "VpcId")
		isMain := r.ID == stableID(c, "rtb", vpc)
		if isMain {
			main := tree{"main": true, "routeTableAssociationId": stableID(c, "rtbassoc", vpc), "routeTableId": r.ID}
			table["associationSet"] = items(append(table["associationSet"].(list).items, main))
		}
		return table
	})
	filters := map[string]string{
		"route-table-id":                         "routeTableId",
		"vpc-id":                                 "vpcId",
		"association.main":                       "associationSet.main",
		"association.subnet-id":                  "associationSet.subnetId",
		"association.route-table-association-id": "associationSet.routeTableAssociationId",
	}
	found, f := selected(c, "RouteTableId", "routeTableId", ec2Missing[routeTableType], filters, all)
	return tree{"routeTableSet": items(found)}, f
}

// byRouteTable groups the routes or associations that reads see.
func (s *Server) byRouteTable(c *call, typeName string) map[string][]*Resource {
	groups := map[string][]*Resource{}
	for _, r := range s.visible(c, typeName) {
		table := models.Text(r.Model, "RouteTableId")
		groups[table] = append(groups[table], r)
	}
	return groups
}

func showTableAssociation(table, association *Resource) tree {
	return tree{
		"routeTableAssociationId": association.ID,
		"routeTableId":            table.ID,
		"subnetId":                association.Model["SubnetId"],
		"main":                    false,
		"associationState":        tree{"state": "associated"},
	}
}

func showRouteTable(table *Resource, routes, associations []*Resource) tree {
	shown := mapped(associations, func(r *Resource) tree { return showTableAssociation(table, r) })
	return tree{
		"routeTableId":   table.ID,
		"vpcId":          table.Model["VpcId"],
		"tagSet":         tagSet(table),
		"routeSet":       items(mapped(routes, showNetworkRoute)),
		"associationSet": items(shown),
	}
}

// showNetworkRoute shows an endpoint as a gateway, since EC2's response has no member for one.
func showNetworkRoute(r *Resource) tree {
	route := tree{"origin": "CreateRoute", "state": "active"}
	for _, name := range slices.Concat(routeDestinations, routeTargets) {
		route[lowerFirst(name)] = r.Model[name]
	}
	route["gatewayId"] = cmp.Or(route["gatewayId"], route["vpcEndpointId"])
	delete(route, "vpcEndpointId")
	return route
}

// routeModel reads a route from a request.
func (s *Server) routeModel(c *call) (properties, *failure) {
	c.require("RouteTableId")
	if f := cmp.Or(c.violations(), s.ec2Refer(c, routeTableType, "RouteTableId")); f != nil {
		return nil, f
	}
	if len(filter(routeDestinations, c.has)) != 1 {
		return nil, reject("InvalidParameterCombination", "The request must contain exactly one destination.")
	}
	model := ec2Model(c, routeType, slices.Concat([]string{"RouteTableId"}, routeDestinations, routeTargets)...)
	return model, s.setRouteDestination(c, model)
}

func (s *Server) refuseRouteTarget(c *call) *failure {
	if len(filter(routeTargets, c.has)) != 1 {
		return reject("InvalidParameterCombination", "The request must contain exactly one target.")
	}
	if s.ec2Refer(c, internetGatewayType, "GatewayId") != nil {
		return reject("InvalidGatewayID.NotFound", "The gateway ID '%s' does not exist", c.str("GatewayId"))
	}
	if s.ec2Refer(c, natGatewayType, "NatGatewayId") != nil {
		return reject("InvalidNatGatewayID.NotFound", "The natGateway ID '%s' does not exist", c.str("NatGatewayId"))
	}
	return nil
}

func (s *Server) createNetworkRoute(c *call) (any, *failure) {
	model, f := s.routeModel(c)
	if f := cmp.Or(f, s.refuseRouteTarget(c)); f != nil {
		return nil, f
	}
	if _, f := s.ec2Create(c, routeType, "", model); f != nil {
		return nil, reject("RouteAlreadyExists", "The route identified by %s already exists.", model["CidrBlock"])
	}
	return ec2Done, nil
}

func (s *Server) networkRoute(c *call) (*Resource, *failure) {
	model, f := s.routeModel(c)
	if f != nil {
		return nil, f
	}
	r := s.resource(c, routeType, models.Identifier(typeOf(routeType), model))
	if r == nil {
		return nil, reject("InvalidRoute.NotFound", "no route with destination %s in route table %s", model["CidrBlock"], model["RouteTableId"])
	}
	return r, nil
}

func (s *Server) replaceNetworkRoute(c *call, r *Resource) (any, *failure) {
	model, f := s.routeModel(c)
	if f := cmp.Or(f, s.refuseRouteTarget(c)); f != nil {
		return nil, f
	}
	r.Model = model
	return ec2Done, nil
}

func (s *Server) associateRouteTable(c *call) (any, *failure) {
	c.require("RouteTableId", "SubnetId")
	if f := cmp.Or(c.violations(), s.ec2Refer(c, routeTableType, "RouteTableId"), s.ec2Refer(c, subnetType, "SubnetId")); f != nil {
		return nil, f
	}
	r, f := s.ec2Create(c, tableAssociationType, "", ec2Model(c, tableAssociationType, "RouteTableId", "SubnetId"))
	if f != nil {
		return nil, reject("Resource.AlreadyAssociated", "the specified association for route table %s conflicts with an existing association",
			c.str("RouteTableId"))
	}
	return tree{"associationId": r.ID, "associationState": tree{"state": "associated"}}, nil
}

package lookup

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A VPC's description must equal the CDK CLI's, including its order: an app that takes the first private subnet would
// otherwise move a resource. "make cdk-handlers" compares the two.

type vpcQuery struct {
	Filter                  ec2Filters
	ReturnAsymmetricSubnets bool
	ReturnVpnGateways       *bool // nil means true
	SubnetGroupNameTag      string
}

type vpcDescription struct {
	ID           string        `json:"vpcId"`
	CIDR         string        `json:"vpcCidrBlock"`
	Owner        string        `json:"ownerAccountId,omitempty"`
	Zones        [0]string     `json:"availabilityZones"` // The CDK takes the zones from the subnet groups.
	VPNGateway   string        `json:"vpnGatewayId,omitempty"`
	SubnetGroups []subnetGroup `json:"subnetGroups"`
}

type subnetGroup struct {
	groupKey
	Subnets []subnet `json:"subnets"`
}

type groupKey struct {
	Name string     `json:"name"`
	Type subnetType `json:"type"`
}

type subnet struct {
	ID         string `json:"subnetId"`
	CIDR       string `json:"cidr,omitempty"` // empty if the subnet has only IPv6
	Zone       string `json:"availabilityZone"`
	RouteTable string `json:"routeTableId"`

	group groupKey
}

type subnetType string

const (
	public   subnetType = "Public"
	private  subnetType = "Private"
	isolated subnetType = "Isolated"
)

// The CDK puts these tags on the subnets that it creates.
const (
	subnetTypeTag = "aws-cdk:subnet-type"
	subnetNameTag = "aws-cdk:subnet-name"
)

// vpc describes the only VPC that matches a query.
func (r *Reader) vpc(ctx context.Context, q vpcQuery) (any, error) {
	if !q.ReturnAsymmetricSubnets { // Vpc.fromLookup always sets it.
		return nil, errors.ErrUnsupported
	}
	found, err := r.ec2List(ctx, "DescribeVpcs", "vpcSet", q.Filter)
	if err != nil {
		return nil, err
	}
	vpc, err := onlyMatch(found, "VPC", "vpcId")
	if err != nil {
		return nil, err
	}
	described := vpcDescription{ID: vpc.Text("vpcId"), CIDR: vpc.Text("cidrBlock"), Owner: vpc.Text("ownerId")}
	described.SubnetGroups, err = r.subnetGroups(ctx, described.ID, q.SubnetGroupNameTag)
	if err != nil {
		return nil, err
	}
	if q.ReturnVpnGateways == nil || *q.ReturnVpnGateways {
		described.VPNGateway, err = r.vpnGateway(ctx, described.ID)
	}
	return described, err
}

// vpnGateway returns the ID of a VPC's VPN gateway, or "" unless exactly one is attached.
func (r *Reader) vpnGateway(ctx context.Context, vpc string) (string, error) {
	attached := ec2Filters{"attachment.vpc-id": vpc, "attachment.state": "attached", "state": "available"}
	gateways, err := r.ec2List(ctx, "DescribeVpnGateways", "vpnGatewaySet", attached)
	if err != nil || len(gateways) != 1 {
		return "", err
	}
	return gateways[0].Text("vpnGatewayId"), nil
}

// subnetGroups groups a VPC's subnets by type and name, in EC2's order, and sorts each group by zone.
func (r *Reader) subnetGroups(ctx context.Context, vpc, nameTag string) ([]subnetGroup, error) {
	listed, err := r.ec2List(ctx, "DescribeSubnets", "subnetSet", ec2Filters{"vpc-id": vpc})
	if err != nil {
		return nil, err
	}
	tables, err := r.ec2List(ctx, "DescribeRouteTables", "routeTableSet", ec2Filters{"vpc-id": vpc})
	if err != nil {
		return nil, err
	}
	subnets := make([]subnet, len(listed))
	for i := range listed {
		subnets[i], err = describeSubnet(listed[i], tables, nameTag)
		if err != nil {
			return nil, err
		}
	}
	groups := []subnetGroup{}
	for _, members := range lists.GroupBy(subnets, func(s subnet) groupKey { return s.group }) {
		slices.SortStableFunc(members, func(a, b subnet) int { return cmp.Compare(a.Zone, b.Zone) })
		groups = append(groups, subnetGroup{members[0].group, members})
	}
	return groups, nil
}

// describeSubnet finds a subnet's route table and group. If nameTag is set, the subnet must have that tag.
func describeSubnet(listed value.Map, tables []value.Map, nameTag string) (subnet, error) {
	s := subnet{ID: listed.Text("subnetId"), CIDR: listed.Text("cidrBlock"), Zone: listed.Text("availabilityZone")}
	table := routeTableOf(s.ID, tables)
	s.RouteTable = table.Text("routeTableId")

	tags := map[string]string{}
	for _, tag := range objectsIn(listed["tagSet"]) {
		tags[tag.Text("key")] = tag.Text("value")
	}
	s.group.Type = inferSubnetType(listed, objectsIn(table["routeSet"]))
	if tagged, hasTag := tags[subnetTypeTag]; hasTag {
		s.group.Type = subnetType(tagged)
	}
	s.group.Name = cmp.Or(tags[cmp.Or(nameTag, subnetNameTag)], string(s.group.Type))

	switch {
	case !slices.Contains([]subnetType{public, private, isolated}, s.group.Type):
		return s, words.LookupSubnetType.With(s.ID, subnetTypeTag, strconv.Quote(tags[subnetTypeTag]))
	case nameTag != "" && tags[nameTag] == "":
		return s, words.LookupSubnetUnnamed.With(s.ID, nameTag)
	case s.RouteTable == "":
		return s, words.LookupSubnetUnrouted.With(s.ID)
	}
	return s, nil
}

// routeTableOf returns a subnet's own route table, or else the VPC's main table, or nil.
func routeTableOf(subnetID string, tables []value.Map) value.Map {
	var main value.Map
	for _, table := range tables {
		switch associations := table["associationSet"]; {
		case hasItem(associations, "subnetId", subnetID):
			return table
		case hasItem(associations, "main", "true"):
			main = table
		}
	}
	return main
}

func inferSubnetType(listed value.Map, routes []value.Map) subnetType {
	usesInternetGateway := func(route value.Map) bool { return strings.HasPrefix(route.Text("gatewayId"), "igw-") }
	isDefaultEgress := func(route value.Map) bool {
		usesGateway := route.Text("natGatewayId") != "" || route.Text("transitGatewayId") != ""
		return usesGateway && route.Text("destinationCidrBlock") == "0.0.0.0/0"
	}
	switch {
	case listed.Text("mapPublicIpOnLaunch") == "true", slices.ContainsFunc(routes, usesInternetGateway):
		return public
	case slices.ContainsFunc(routes, isDefaultEgress):
		return private
	}
	return isolated
}

package ec2

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

func init() {
	define("AWS::EC2::RouteTable", routeTableSchema, fromTable(routeTable))
	define("AWS::EC2::SubnetRouteTableAssociation", associationSchema, fromTable(association))
}

var routeTables = noun{describe: "DescribeRouteTables", set: "routeTableSet", id: "RouteTableId", tagAs: "route-table"}

func routeTableSchema(s *resource.Schema) {
	s.Doc = "A table of routes in a VPC. Its routes, and the subnets that use it, are resources of their own."
	s.TokenLife = tokenLife
}

func routeTable(*api.Client) native.Type {
	return routeTables.complete(native.Type{
		Create: native.Op{Name: "CreateRouteTable", In: "routeTable"},
		Delete: native.Op{Name: "DeleteRouteTable"},
	})
}

func associationSchema(s *resource.Schema) {
	s.Doc = "Makes a subnet use a route table instead of the VPC's main one. A subnet has at most one."
	s.Identity = resource.Named
	s.Natural = []string{"SubnetId"}
	s.Ends = []string{"SubnetId", "RouteTableId"}
}

func association(c *api.Client) native.Type {
	return native.Type{
		UniqueID: "Id", FromAPI: capitalized, ExistsCodes: []string{alreadyAssociated},
		Create: native.Op{Name: "AssociateRouteTable", Pick: func(answer, sent value.Map) value.Map {
			return sent.With("Id", answer["associationId"])
		}},
		Read:   readAssociation("Id", "association.route-table-association-id", "routeTableAssociationId"),
		Delete: native.Op{Name: "DisassociateRouteTable", Members: native.Rename("Id", "AssociationId")},
		Lookup: func(ctx context.Context, q resource.Query) (resource.Key, error) {
			if q.Key["SubnetId"] == "" {
				return nil, &resource.PartialSearch{}
			}
			bySubnet := readAssociation("SubnetId", "association.subnet-id", "subnetId")
			found, err := describe(ctx, c, bySubnet, native.KeyParams(q.Key))
			if found.Text("Id") == "" {
				return nil, err
			}
			return resource.Key{"Id": found.Text("Id")}, err
		},
	}
}

// readAssociation finds an association by a param, which EC2 knows under the name of a filter and of a member.
func readAssociation(param, filterName, member string) native.Op {
	return native.Op{Name: routeTables.describe, Items: routeTables.set,
		Members: func(m value.Map) value.Map { return filtered(filter(filterName, m.Text(param))) },
		Pick: func(answer, at value.Map) value.Map {
			for _, table := range objects(answer[routeTables.set]) {
				found := native.First(table["associationSet"], func(a value.Map) bool { return a.Text(member) == at.Text(param) && isOfSubnet(a) })
				if found != nil {
					return value.Map{"Id": found["routeTableAssociationId"], "SubnetId": found["subnetId"], "RouteTableId": table["routeTableId"]}
				}
			}
			return nil
		}}
}

// isOfSubnet tells a subnet's association from that of the main table or a gateway, and from one that has ended.
func isOfSubnet(association value.Map) bool {
	state := association["associationState"].Get("state").Reveal()
	return association.Text("subnetId") != "" && state != "disassociated" && state != "failed"
}

package ec2

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

func init() { define("AWS::EC2::Route", routeSchema, fromTable(route)) }

// A route has no ID. Its key is its table and CidrBlock, which stands for whichever of the three destinations it has.

func routeSchema(s *resource.Schema) {
	s.Doc = "One route of a route table. A table has at most one for each destination."
	s.Identity = resource.Named
	s.Natural = []string{"RouteTableId", "DestinationCidrBlock"}
	s.Locators = []string{"DestinationCidrBlock", "DestinationIpv6CidrBlock", "DestinationPrefixListId"}
	for _, f := range s.Params { // its table, and whichever target it has
		if !slices.Contains(s.Locators, f.Name) {
			s.Ends = append(s.Ends, f.Name)
		}
	}
	s.Param("GatewayId").Mirror = true // see routeProperties
	s.Param("VpcEndpointId").Mirror = true
}

func route(*api.Client) native.Type {
	return native.Type{
		Create: native.Op{Name: "CreateRoute", Pick: func(_, sent value.Map) value.Map {
			return sent.With("CidrBlock", value.Of(canonical(destinationOf(sent))))
		}},
		Read: native.Op{Name: routeTables.describe, Items: routeTables.set, Pick: pickRoute,
			Members: func(m value.Map) value.Map { return value.Map{"RouteTableId": value.ListOf(m["RouteTableId"])} }},
		Delete: native.Op{Name: "DeleteRoute"},
		Writes: []native.Write{{Op: native.Op{Name: "ReplaceRoute"}, Everything: true}},
		Address: func(_ context.Context, key value.Map) (value.Map, error) {
			return value.Map{"RouteTableId": key["RouteTableId"], destinationParam(key.Text("CidrBlock")): key["CidrBlock"]}, nil
		},
		Lookup:    lookUpRoute,
		Normalize: withCanonicalDestination,
		FromAPI:   routeProperties,
		// A gateway whose attachment is still under way "belongs to a different network".
	}
}

func destinationOf(route value.Map) string {
	return cmp.Or(route.Text("DestinationCidrBlock"), route.Text("DestinationIpv6CidrBlock"), route.Text("DestinationPrefixListId"))
}

// destinationParam names the param that takes such a destination.
func destinationParam(destination string) string {
	switch {
	case strings.HasPrefix(destination, "pl-"):
		return "DestinationPrefixListId"
	case strings.Contains(destination, ":"):
		return "DestinationIpv6CidrBlock"
	}
	return "DestinationCidrBlock"
}

// canonical spells a range of addresses as EC2 keeps it: 100.68.0.18/18 becomes 100.68.0.0/18. Any other text stays as it is.
func canonical(text string) string {
	prefix, err := netip.ParsePrefix(text)
	if err != nil {
		return text
	}
	return prefix.Masked().String()
}

func withCanonicalDestination(route value.Map) value.Map {
	for _, name := range []string{"DestinationCidrBlock", "DestinationIpv6CidrBlock"} {
		if text, isKnown := route[name].Str(); isKnown && !route[name].HasSecret() {
			route = route.With(name, value.Of(canonical(text)))
		}
	}
	return route
}

func lookUpRoute(_ context.Context, q resource.Query) (resource.Key, error) {
	table := q.Key["RouteTableId"]
	destination := cmp.Or(q.Key["DestinationCidrBlock"], destinationOf(q.Like))
	if table == "" || destination == "" {
		return nil, &resource.PartialSearch{}
	}
	return resource.Key{"RouteTableId": table, "CidrBlock": canonical(destination)}, nil
}

// learnedOrigins mark the routes that a table gets from a gateway or a route server. One can have the destination of a route of ours.
var learnedOrigins = map[string]bool{"EnableVgwRoutePropagation": true, "Advertisement": true}

func pickRoute(answer, at value.Map) value.Map {
	table := capitalized(routeTables.read().Pick(answer, at))
	found := native.First(table["RouteSet"], func(route value.Map) bool {
		return canonical(destinationOf(route)) == canonical(destinationOf(at)) && !learnedOrigins[route.Text("Origin")]
	})
	if found == nil {
		return nil
	}
	return native.Join(found, value.Map{"RouteTableId": at["RouteTableId"], "CidrBlock": value.Of(destinationOf(at))})
}

// routeProperties shows a gateway as an endpoint too. EC2's response has one member for both, and Cloud Control does the same,
// so the echo in an earlier release's record has both.
func routeProperties(route value.Map) value.Map {
	return native.Join(route, value.Map{
		"VpcEndpointId": route["GatewayId"],
		"Ref":           value.Of(route.Text("RouteTableId") + "|" + route.Text("CidrBlock")),
	})
}

package lambda

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

var ec2 = api.Service{ID: "EC2", Host: "ec2", Speaks: api.EC2Query("2016-11-15")}

// networkInterface is one that Lambda made. All functions with its subnet and exactly its security groups share it.
type networkInterface struct{ id, subnet string }

// StillUsed implements resource.LingeringProvider. Lambda deletes a network interface some minutes after its last function, and with that
// function's role. If the role goes first, the interface stays for good and blocks its subnet and groups.
func (p *function) StillUsed(ctx context.Context, key resource.Key, params value.Map) (string, error) {
	vpc := params["VpcConfig"]
	if wire.Empty(vpc.Get("SubnetIds")) || vpc.HasHash() {
		return "", nil
	}
	interfaces, err := p.networkInterfaces(ctx, vpc)
	if session.Unserved(err) {
		return "", nil
	}
	if err != nil || len(interfaces) == 0 {
		return "", err
	}
	shared, err := p.subnetsInUse(ctx, key["FunctionName"], wire.Strings(vpc.Get("SecurityGroupIds")))
	if err != nil {
		return "", err
	}
	var ids []string
	for _, one := range interfaces {
		if !slices.Contains(shared, one.subnet) {
			ids = append(ids, "the network interface "+one.id)
		}
	}
	return strings.Join(ids, ", "), nil
}

// networkInterfaces returns those that a function with this VpcConfig uses.
func (p *function) networkInterfaces(ctx context.Context, vpc value.Value) (found []networkInterface, err error) {
	const operation = "DescribeNetworkInterfaces"
	groups := wire.Strings(vpc.Get("SecurityGroupIds"))
	filter := func(name string, values any) value.Value {
		return value.OfMap(value.Map{"Name": value.Of(name), "Value": value.Of(values)})
	}
	filters := []value.Value{filter("subnet-id", wire.Strings(vpc.Get("SubnetIds")))}
	if len(groups) > 0 {
		filters = append(filters, filter("group-id", groups))
	}
	client := api.Open(p.Client.Session, ec2)
	err = session.Pages(operation, "NextToken", value.Map{"Filter": value.ListOf(filters...)}, func(in value.Map) (string, error) {
		page, _, err := client.Call(ctx, api.Request{Operation: operation, Members: in})
		for _, item := range api.Items(page["networkInterfaceSet"]) {
			if one := item.Fields(); one.Text("interfaceType") == "lambda" && !hasOtherGroups(one, groups) {
				found = append(found, networkInterface{id: one.Text("networkInterfaceId"), subnet: one.Text("subnetId")})
			}
		}
		return page.Text("nextToken"), err
	})
	return found, err
}

// hasOtherGroups reports whether an interface lists security groups, and not exactly these. EC2's filter matches any one of them.
func hasOtherGroups(networkInterface value.Map, groups []string) bool {
	listed := wire.Index(networkInterface["groupSet"], "groupId").Keys()
	return len(listed) > 0 && !sameSet(listed, groups)
}

// subnetsInUse returns the subnets of the other functions, and of their versions, that have exactly these security groups.
func (p *function) subnetsInUse(ctx context.Context, except string, groups []string) (subnets []string, err error) {
	const operation = "ListFunctions"
	err = session.Pages(operation, "Marker", value.Map{"FunctionVersion": value.Of("ALL")}, func(in value.Map) (string, error) {
		page, _, err := p.Client.Call(ctx, api.Request{
			Operation: operation,
			Method:    http.MethodGet,
			Path:      functions,
			Members:   in,
		})
		for _, other := range page["Functions"].Items() {
			vpc := other.Get("VpcConfig")
			if other.Fields().Text("FunctionName") != except && sameSet(wire.Strings(vpc.Get("SecurityGroupIds")), groups) {
				subnets = append(subnets, wire.Strings(vpc.Get("SubnetIds"))...)
			}
		}
		return page.Text("NextMarker"), err
	})
	return subnets, err
}

func sameSet(a, b []string) bool {
	sorted := func(list []string) []string { return slices.Compact(slices.Sorted(slices.Values(list))) }
	return slices.Equal(sorted(a), sorted(b))
}

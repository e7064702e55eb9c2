package cloudcontrol

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// A slot says how to ask a service what a create would displace. Cloud Control cannot: it reads an association only by
// both of its ends, and shows an API's default responses like those that somebody has set. docs/dev/aws.md has the sources.
type slot struct {
	*resource.Slot
	service api.Service
	read    func(context.Context, *api.Client, value.Map) (resource.Key, error)
}

var (
	restAPIs = api.Service{ID: "API Gateway", Host: "apigateway", Speaks: api.RESTJSON,
		Codes: map[string]resource.Kind{"NotFoundException": resource.NotFound}}
	ec2 = api.Service{ID: "EC2", Host: "ec2", Speaks: api.EC2Query("2016-11-15")}
	waf = api.Service{ID: "WAFV2", Host: "wafv2", Speaks: api.JSON("1.1", "AWSWAF_20190729"),
		Codes: map[string]resource.Kind{"WAFNonexistentItemException": resource.NotFound}}
)

var slots = map[string]slot{
	"AWS::ApiGateway::GatewayResponse":    {&resource.Slot{Parent: "RestApiId"}, restAPIs, customResponse},
	"AWS::EC2::VPCDHCPOptionsAssociation": {&resource.Slot{Parent: "VpcId", IsAssociation: true}, ec2, customDHCPOptions},
	"AWS::ECR::RegistryPolicy":            {&resource.Slot{}, api.ECR, registryPolicy},
	"AWS::WAFv2::WebACLAssociation":       {&resource.Slot{Parent: "ResourceArn", IsAssociation: true}, waf, associatedWebACL},
}

// Occupant implements resource.SlotReader.
func (p *provider) Occupant(ctx context.Context, params value.Map) (resource.Key, error) {
	if setting, ok := accountSettings[p.schema.Type]; ok {
		return p.accountOccupant(ctx, setting)
	}
	s := slots[p.schema.Type]
	key, err := s.read(ctx, api.Open(p.session, s.service), params)
	return key, session.SkipGone(err)
}

func customResponse(ctx context.Context, c *api.Client, params value.Map) (resource.Key, error) {
	id, kind := params.Text("RestApiId"), params.Text("ResponseType")
	if kind == "" {
		return nil, nil
	}
	path := "restapis/" + url.PathEscape(id) + "/gatewayresponses/" + url.PathEscape(kind)
	answer, _, err := c.Call(ctx, api.Request{Operation: "GetGatewayResponse", Method: http.MethodGet, Path: path})
	if err != nil || answer["defaultResponse"].IsTrue() {
		return nil, err
	}
	return resource.Key{"Id": id + ":" + kind}, nil
}

func registryPolicy(ctx context.Context, c *api.Client, _ value.Map) (resource.Key, error) {
	answer, _, err := c.Call(ctx, api.Request{Operation: "GetRegistryPolicy", Members: value.Map{}})
	if err != nil || answer.Text("policyText") == "" {
		return nil, err
	}
	return resource.Key{"RegistryId": answer.Text("registryId")}, nil
}

func associatedWebACL(ctx context.Context, c *api.Client, params value.Map) (resource.Key, error) {
	answer, _, err := c.Call(ctx, api.Request{Operation: "GetWebACLForResource", Members: value.Map{"ResourceArn": params["ResourceArn"]}})
	acl := answer["WebACL"].Fields().Text("ARN")
	if acl == "" {
		return nil, err
	}
	return resource.Key{"ResourceArn": params.Text("ResourceArn"), "WebACLArn": acl}, nil
}

func customDHCPOptions(ctx context.Context, c *api.Client, params value.Map) (resource.Key, error) {
	vpc, err := describeOne(ctx, c, "DescribeVpcs", "VpcId", params.Text("VpcId"), "vpcSet")
	id := vpc.Text("dhcpOptionsId")
	if id == "" || id == "default" { // EC2 calls it "default" if the VPC has no options.
		return nil, err
	}
	options, err := describeOne(ctx, c, "DescribeDhcpOptions", "DhcpOptionsId", id, "dhcpOptionsSet")
	if !slices.ContainsFunc(api.Items(options["dhcpConfigurationSet"]), isCustomDHCPOption) {
		return nil, err
	}
	return resource.Key{"DhcpOptionsId": id, "VpcId": params.Text("VpcId")}, nil
}

// describeOne returns the object with an ID from one of EC2's lists, or nil.
func describeOne(ctx context.Context, c *api.Client, operation, idMember, id, list string) (value.Map, error) {
	answer, _, err := c.Call(ctx, api.Request{Operation: operation, Members: value.Map{idMember: value.ListOf(value.Of(id))}})
	found := api.Items(answer[list])
	if len(found) == 0 {
		return nil, err
	}
	return found[0].Fields(), nil
}

// isCustomDHCPOption reports whether an option differs from those that every new VPC gets: Amazon's DNS server, and a
// domain such as ec2.internal or eu-west-1.compute.internal.
func isCustomDHCPOption(option value.Value) bool {
	return slices.ContainsFunc(api.Items(option.Get("valueSet")), func(v value.Value) bool {
		text := v.Fields().Text("value")
		switch option.Fields().Text("key") {
		case "domain-name-servers":
			return text != "AmazonProvidedDNS"
		case "domain-name":
			return text != "ec2.internal" && !strings.HasSuffix(text, ".compute.internal")
		}
		return true
	})
}

package awssim

import (
	"cmp"

	"reclaim/providers/awssim/models"
)

// The reads that show what a parent or a Region has in one of its slots. docs/dev/aws.md has the sources.

const (
	gatewayResponseType = "AWS::ApiGateway::GatewayResponse"
	registryPolicyType  = "AWS::ECR::RegistryPolicy"
	dhcpOptionsType     = "AWS::EC2::DHCPOptions"
)

// lastWith returns the newest visible object of a type whose property has a value, or nil.
func (s *Server) lastWith(c *call, typeName, property, text string) *Resource {
	found := filter(s.visible(c, typeName), func(r *Resource) bool { return models.Text(r.Model, property) == text })
	if len(found) == 0 {
		return nil
	}
	return found[len(found)-1]
}

func gatewayResponseOperations() []operation {
	return []operation{{"GetGatewayResponse", []string{"restApiId"}, (*Server).getGatewayResponse}}
}

func (s *Server) getGatewayResponse(c *call) (any, *failure) {
	id, kind := c.str("restApiId"), c.str("responseType")
	if s.seen(c, "AWS::ApiGateway::RestApi", id) == nil {
		return nil, notFound("NotFoundException", "Invalid API identifier specified %s:%s", c.account, id)
	}
	return map[string]any{"responseType": kind, "defaultResponse": s.seen(c, gatewayResponseType, id+":"+kind) == nil}, nil
}

func (s *Server) getRegistryPolicy(c *call) (any, *failure) {
	r := s.seen(c, registryPolicyType, c.account)
	if r == nil {
		return nil, reject("RegistryPolicyNotFoundException", "Registry policy does not exist in the registry with id '%s'", c.account)
	}
	return map[string]any{"registryId": r.ID, "policyText": string(mustJSON(r.Model["PolicyText"]))}, nil
}

func webACLOperations() []operation {
	return []operation{{"GetWebACLForResource", []string{"ResourceArn"}, (*Server).getWebACLForResource}}
}

func (s *Server) getWebACLForResource(c *call) (any, *failure) {
	association := s.lastWith(c, "AWS::WAFv2::WebACLAssociation", "ResourceArn", c.str("ResourceArn"))
	if association == nil {
		return map[string]any{}, nil
	}
	return map[string]any{"WebACL": map[string]any{"ARN": association.Model["WebACLArn"]}}, nil
}

// dhcpOptionsOf returns the ID of a VPC's options. A new VPC has the Region's default set.
func (s *Server) dhcpOptionsOf(c *call, vpc *Resource) string {
	if association := s.lastWith(c, "AWS::EC2::VPCDHCPOptionsAssociation", "VpcId", vpc.ID); association != nil {
		return models.Text(association.Model, "DhcpOptionsId")
	}
	return stableID(c, "dopt", "")
}

func (s *Server) describeDhcpOptions(c *call) (any, *failure) {
	defaults := &Resource{ID: stableID(c, "dopt", ""),
		Model: map[string]any{"DomainName": c.region + ".compute.internal", "DomainNameServers": []any{"AmazonProvidedDNS"}}}
	all := mapped(append(s.visible(c, dhcpOptionsType), defaults), showDhcpOptions)
	found, f := selected(c, "DhcpOptionsId", "dhcpOptionsId", "InvalidDhcpOptionID.NotFound", nil, all)
	return tree{"dhcpOptionsSet": items(found)}, f
}

func showDhcpOptions(r *Resource) tree {
	var options []tree
	add := func(key string, values ...string) {
		if cmp.Or(values...) != "" {
			options = append(options, tree{"key": key, "valueSet": items(mapped(values, func(v string) tree { return tree{"value": v} }))})
		}
	}
	add("domain-name", models.Text(r.Model, "DomainName"))
	add("domain-name-servers", texts(r.Model["DomainNameServers"])...)
	add("ntp-servers", texts(r.Model["NtpServers"])...)
	return tree{"dhcpOptionsId": r.ID, "dhcpConfigurationSet": items(options)}
}

package integration

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/inventory"
	"reclaim/providers/providertest"
)

func TestOnlyAnObjectsOwnARNIsTagged(t *testing.T) {
	b := providertest.Sim(t)
	for _, c := range []struct {
		typ, attribute string
		isTagged       bool
	}{
		{"AWS::KMS::Key", "Arn", true},
		{"AWS::RDS::DBCluster", "DBClusterArn", true},
		{"AWS::SecretsManager::Secret", "Id", true},
		{"AWS::RDS::DBCluster", "KmsKeyId", false},
		{"AWS::NetworkFirewall::LoggingConfiguration", "FirewallArn", false},
		{"AWS::CloudFormation::Stack", "StackId", false},
	} {
		schema, _ := cloudcontrol.Described(c.typ)
		read := &resource.Observation{Output: value.Map{c.attribute: value.Of("arn:aws:service:::name")}}
		change := resource.TagChange{Remove: []string{resource.TagNonce}}
		calls, err := resource.TagCalls(cloudcontrol.Provider(b.Session, schema), read, change)
		if (err == nil) != c.isTagged || (len(calls) == 1) != c.isTagged {
			t.Errorf("%s with %s: %d calls, %v", c.typ, c.attribute, len(calls), err)
		}
	}
}

func TestMotoServesTheTaggingCalls(t *testing.T) {
	s := providertest.Moto(t).Session
	rds := api.Open(s, api.Service{ID: "RDS", Host: "rds", Speaks: api.Query("2014-10-31")})
	call := func(operation string, in map[string]string) value.Map {
		t.Helper()
		out, _, err := rds.Call(t.Context(), api.Request{Operation: operation, Members: value.Of(in).Fields()})
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	created := call("CreateDBParameterGroup", map[string]string{
		"DBParameterGroupName":   "orders",
		"DBParameterGroupFamily": "postgres16",
		"Description":            "orders",
	})
	arn := created["DBParameterGroup"].Fields().Text("DBParameterGroupArn")
	change := resource.TagChange{
		Set:    resource.Tags{resource.TagResource: "Orders", resource.TagNonce: "old"},
		Remove: []string{resource.TagNonce},
	}
	for _, c := range inventory.TagCalls(s, arn, change) {
		err := c.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
	}
	tags := call("ListTagsForResource", map[string]string{"ResourceName": arn})["TagList"]
	if tags.Get("Tag").Fields().Text("Value") != "Orders" {
		t.Errorf("the tags are %v, want only the address", tags)
	}
	for _, c := range inventory.TagCalls(s, "arn:aws:pipes:eu-west-1:123456789012:pipe/urgent", change) {
		err := c.Run(t.Context())
		if !resource.Is(err, resource.Uncertain) {
			t.Errorf("%s of an unsupported type: got %v, want an internal error", c.Name, err)
		}
	}
}

package cloudcontrol

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/wire"
)

// offline returns a provider that can build calls, but not send them.
func offline(typ string) *provider {
	facts, _ := registry.Lookup("AWS::" + typ)
	return &provider{schema: schemaOf(facts), facts: facts}
}

func paramsFrom(t *testing.T, text string) value.Map {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v.Fields()
}

func TestAnErrorNamesTheUndeclaredPropertiesThatItMentions(t *testing.T) {
	b := offline("RDS::DBInstance").build(resource.Change{
		Write:   []string{"DBInstanceClass"},
		Desired: paramsFrom(t, `{"DBInstanceClass":"b"}`),
		Observed: &resource.Observation{Params: paramsFrom(t, `{"DBInstanceClass":"a","Iops":3000,"StorageThroughput":125,"DBName":"shop",
			"MasterUserSecret":{"KmsKeyId":"k"},"Port":"5432","Domain":"d"}`)},
	})
	for message, want := range map[string][]value.Path{
		"You can't specify IOPS or storage throughput for this DB instance class.": {"Iops", "StorageThroughput"},
		"KMS key ID k is not supported. Report it.":                                {"MasterUserSecret.KmsKeyId"},
		"DBName is invalid. (Service: Domain, Status Code: 400)":                   nil,
	} {
		e := b.explain(&resource.Error{Kind: resource.Rejected, Err: errors.New(message)})
		if !slices.Equal(e.Undeclared, want) {
			t.Errorf("%q names %v, want %v", message, e.Undeclared, want)
		}
	}
}

func TestAnOmittedMemberOfAListItemRewritesTheList(t *testing.T) {
	b := offline("CloudFront::Distribution").build(resource.Change{
		Write:    []string{"DistributionConfig"},
		Desired:  paramsFrom(t, `{"DistributionConfig":{"Comment":"a"}}`),
		Observed: &resource.Observation{Params: paramsFrom(t, `{"DistributionConfig":{"Origins":[{"Id":"a","ConnectionAttempts":3}]}}`)},
		Omit:     []value.Path{"DistributionConfig.Origins[0].ConnectionAttempts"},
	})
	const want = `[{"op":"add","path":"/DistributionConfig/Comment","value":"a"},` +
		`{"op":"add","path":"/DistributionConfig/Origins","value":[{"Id":"a"}]}]`
	if got, err := encode(b.steps); err != nil || string(got) != want {
		t.Errorf("got  %s, %v\nwant %s", got, err, want)
	}
}

func TestEditsGoDirectlyToTheServiceOnlyWhereThatCanMakeThem(t *testing.T) {
	many := map[string]string{}
	for n := range attributesPerCall + 1 {
		many[fmt.Sprint("key", n)] = "new"
	}
	manyJSON, err := encode(wire.TagList(many).Plain())
	if err != nil {
		t.Fatal(err)
	}
	const balancer, domain = "ElasticLoadBalancingV2::LoadBalancer", "OpenSearchService::Domain"
	for name, c := range map[string]struct {
		typ, param, was, want string
		calls                 []string
	}{
		"more attributes than one request takes": {balancer, "LoadBalancerAttributes", `[]`, string(manyJSON),
			[]string{"ModifyLoadBalancerAttributes", "ModifyLoadBalancerAttributes"}},
		"a removed attribute with an unknown default": {balancer, "LoadBalancerAttributes", `[{"Key":"new.key","Value":"1"}]`, `[]`, nil},
		"a removed option": {domain, "ClusterConfig", `{"InstanceCount":2,"WarmEnabled":true}`, `{"InstanceCount":3}`,
			[]string{"UpdateResource"}},
		"encryption is turned on": {domain, "EncryptionAtRestOptions", `{"Enabled":false}`, `{"Enabled":true}`,
			[]string{"UpdateDomainConfig"}},
		"encryption is turned off": {domain, "EncryptionAtRestOptions", `{"Enabled":true}`, `{"Enabled":false}`,
			[]string{"UpdateResource"}},
	} {
		p := offline(c.typ)
		before := paramsFrom(t, fmt.Sprintf(`{%q:%s}`, c.param, c.was))
		calls, err := p.Sync(resource.Change{
			Key:      resource.Key{p.schema.Key[0]: "it"},
			Write:    []string{c.param},
			Recorded: before,
			Desired:  paramsFrom(t, fmt.Sprintf(`{%q:%s}`, c.param, c.want)),
			Observed: &resource.Observation{Params: before},
		})
		var names []string
		for _, call := range calls {
			names = append(names, call.Name)
		}
		if err != nil || !slices.Equal(names, c.calls) {
			t.Errorf("%s: the calls are %v, %v; want %v", name, names, err, c.calls)
		}
	}
}

func TestAPolicyIsPromisedOnlyIfTheDeployedOneReadsAsExpected(t *testing.T) {
	body := func(path string) value.Map {
		return paramsFrom(t, `{"Body":{"x-amazon-apigateway-policy":{"Resource":"execute-api:/`+path+`"}}}`)
	}
	const arn = "arn:aws:execute-api:eu-west-1:123456789012:a1b2/"
	for live, want := range map[string]value.Value{
		`{"Resource":"` + arn + `old"}`:   wire.Object("Resource", arn+"new"),
		`{"Resource":["` + arn + `old"]}`: {},
	} {
		read := &resource.Observation{Params: value.Map{"Policy": value.Of(live)}}
		if got := nextPolicy(resource.Change{Acknowledged: body("old"), Desired: body("new"), Observed: read}); !value.Equal(got, want) {
			t.Errorf("with the live policy %s, the promise is %s; want %s", live, got, want)
		}
	}
}

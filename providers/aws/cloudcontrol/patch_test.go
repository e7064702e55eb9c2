package cloudcontrol

import (
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

func TestPatchDocuments(t *testing.T) {
	const login = `[{"AuthenticateOidcConfig":{"ClientId":"a","ClientSecret":"s"}}]`
	for name, tt := range map[string]struct{ typ, write, was, want, read, patch string }{
		"one leaf, tested first": {"EC2::VPCEndpoint", "DnsOptions", `{}`, `{"DnsOptions":{"DnsRecordIpType":"ipv6"}}`,
			`{"DnsOptions":{"DnsRecordIpType":"ipv4","PrivateDnsPreference":"ALL_DOMAINS"}}`,
			`[{"op":"test","path":"/DnsOptions/DnsRecordIpType","value":"ipv4"},{"op":"add","path":"/DnsOptions/DnsRecordIpType","value":"ipv6"}]`},
		"a secret is not tested": {"AppConfig::Application", "Description", `{"Description":"{{resolve:secretsmanager:a}}"}`,
			`{"Description":"b"}`, `{"Description":"s"}`,
			`[{"op":"add","path":"/Description","value":"b"}]`},
		"what no read shows is not removed": {"AppConfig::Application", "Description", `{"Description":"a"}`, `{}`, `{}`, `null`},
		"members of others stay": {"IAM::User", "Groups", `{"Groups":["old"]}`, `{"Groups":["new"]}`, `{"Groups":["theirs","old"]}`,
			`[{"op":"add","path":"/Groups","value":["theirs","new"]}]`},
		"a write-only value in a list is sent again": {"ElasticLoadBalancingV2::Listener", "Port", `{}`, `{"Port":1,"DefaultActions":` + login + `}`,
			`{"DefaultActions":[{"AuthenticateOidcConfig":{"ClientId":"a"}}]}`,
			`[{"op":"add","path":"/Port","value":1},{"op":"add","path":"/DefaultActions","value":` + login + `}]`},
		"a password is not generated again": {"SecretsManager::Secret", "Description", `{}`,
			`{"Description":"a","GenerateSecretString":{"PasswordLength":9}}`, `{}`,
			`[{"op":"add","path":"/Description","value":"a"}]`},
		"empty objects of the read go": {"Lambda::EventSourceMapping", "BatchSize", `{}`, `{"BatchSize":5}`, `{"DestinationConfig":{"OnFailure":{}}}`,
			`[{"op":"add","path":"/BatchSize","value":5},{"op":"remove","path":"/DestinationConfig"}]`},
		"a removal writes the nested default": {"ECR::Repository",
			"ImageScanningConfiguration", `{"ImageScanningConfiguration":{"ScanOnPush":true}}`, `{}`,
			`{"ImageScanningConfiguration":{"ScanOnPush":true}}`, `[{"op":"add","path":"/ImageScanningConfiguration/ScanOnPush","value":false}]`},
		"a change of tags is never dropped": {"AppFlow::Flow", "Tags", `{}`, `{"Tags":[{"Key":"a","Value":"b"}]}`, `{}`,
			`[{"op":"add","path":"/Tags","value":[{"Key":"a","Value":"b"}]}]`},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(text string) value.Map {
				v, err := value.ParseJSON([]byte(text))
				if err != nil {
					t.Fatal(err)
				}
				return v.Fields()
			}
			facts, _ := registry.Lookup("AWS::" + tt.typ)
			p := &provider{schema: schemaOf(facts), facts: facts}
			b := p.build(resource.Change{Write: []string{tt.write}, Recorded: parse(tt.was), Desired: parse(tt.want),
				Observed: &resource.Observation{Params: parse(tt.read)}})
			if got, err := encode(b.steps); err != nil || string(got) != tt.patch {
				t.Errorf("got  %s, %v\nwant %s", got, err, tt.patch)
			}
		})
	}
}

func TestTheValueOfAnAPIKeyIsSecret(t *testing.T) {
	facts, _ := registry.Lookup("AWS::ApiGateway::ApiKey")
	o, err := observe(schemaOf(facts), "k1", []byte(`{"Value":"generated"}`), time.Time{})
	if err != nil || !o.Output["Value"].Sensitive() {
		t.Errorf("read %+v, %v", o, err)
	}
}

func TestAScheduleThatCannotBeReadIsRefused(t *testing.T) {
	s, _ := Schema("AWS::Scheduler::Schedule")
	for group, want := range map[string]int{"default": 0, "nightly": 1} {
		if got := s.Check(value.Map{"GroupName": value.Of(group)}); len(got) != want {
			t.Errorf("group %s: %v", group, got)
		}
	}
}

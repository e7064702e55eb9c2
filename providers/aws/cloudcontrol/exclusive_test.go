package cloudcontrol

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

func TestExclusivesNameRealParams(t *testing.T) {
	for typ, list := range exclusives {
		s, ok := Described(typ)
		if !ok {
			t.Errorf("the registry lacks %s", typ)
			continue
		}
		for _, e := range list {
			for _, name := range slices.Concat(e.Within, []string{e.Param}) {
				if s.Param(name) == nil {
					t.Errorf("%s has no param %s", typ, name)
				}
			}
		}
	}
}

func TestHoldersAreRealTypes(t *testing.T) {
	for typ, holders := range blockingUsers {
		for _, name := range slices.Concat(holders, []string{typ}) {
			isService := strings.Count(name, "::") == 1
			if _, ok := registry.Lookup(name); !ok && !isService {
				t.Errorf("%s: the registry lacks %s", typ, name)
			}
		}
	}
}

func TestWhatClashesWithoutBeingEqual(t *testing.T) {
	type params = map[string]any
	for _, c := range []struct {
		typ  string
		a, b params
		want string
	}{
		{"EC2::Subnet", params{"CidrBlock": "10.0.0.0/23"}, params{"CidrBlock": "10.0.1.0/24"}, "CidrBlock"},
		{"EC2::Subnet", params{"CidrBlock": "10.0.0.0/24"}, params{"CidrBlock": "10.0.1.0/24"}, ""},
		{"EC2::VPCGatewayAttachment", params{"InternetGatewayId": value.Wait("New")}, params{"InternetGatewayId": "igw-1"}, "InternetGatewayId"},
		{"Lambda::EventSourceMapping", params{"EventSourceArn": "jobs", "FunctionName": "work"},
			params{"EventSourceArn": "jobs", "FunctionName": "arn:aws:lambda:eu-west-1:123456789012:function:work"}, "EventSourceArn"},
		{"Lambda::EventSourceMapping", params{"EventSourceArn": "jobs", "FunctionName": "work"},
			params{"EventSourceArn": "jobs", "FunctionName": "123456789012:function:work:live"}, ""},
		{"Lambda::Alias", params{"Name": "live", "FunctionName": "work"},
			params{"Name": "live", "FunctionName": "123456789012:function:work"}, "Name"},
		{"Lambda::Url", params{"TargetFunctionArn": "work"},
			params{"TargetFunctionArn": "arn:aws:lambda:eu-west-1:123456789012:function:work"}, "TargetFunctionArn"},
		{"EC2::VPCGatewayAttachment", params{"VpnGatewayId": "vgw-1"}, params{"InternetGatewayId": "igw-1"}, ""},
		{"CloudFront::CachePolicy", params{"CachePolicyConfig": params{"Name": "a", "MinTTL": 1}},
			params{"CachePolicyConfig": params{"Name": "a"}}, "CachePolicyConfig"},
	} {
		s, _ := Described("AWS::" + c.typ)
		if got := s.Contested(value.Of(c.a).Fields(), value.Of(c.b).Fields()); got != c.want {
			t.Errorf("%s: %v and %v contest %q, want %q", c.typ, c.a, c.b, got, c.want)
		}
	}
}

package models

import (
	"strings"
	"testing"
)

func TestRecordedAdditionsNamePropertiesThatAreThere(t *testing.T) {
	for name, all := range additions() {
		typ := typeOf(t, name)
		for _, a := range all {
			property := typ.Root.Field(strings.Split(a.path, "/")...)
			if a.how == "newer" && property == nil {
				continue
			}
			if property == nil || (a.when.Name != "" && typ.Root.Field(a.when.Name) == nil) {
				t.Errorf("%s has no %s, or no %s", name, a.path, a.when.Name)
				continue
			}
			v := a.apply(property, map[string]any{}, "member", somewhere)
			if v != nil && property.Kind != 0 && property.Kind&kindOf(v) == 0 {
				t.Errorf("%s: %s cannot be %s", name, a.path, encode(v))
			}
		}
	}
}

func TestARecordedReadAddsOnlyWhatIsMissing(t *testing.T) {
	m := model(t, `{"Protocol":"TCP","ListenerAttributes":[{"Key":"tcp.idle_timeout.seconds","Value":"60"}],
		"DefaultActions":[{"TargetGroupArn":"blue"},{"RedirectConfig":{"Host":"example.com"}}]}`)
	AsRecorded(typeOf(t, "AWS::ElasticLoadBalancingV2::Listener"), m, somewhere)
	want := model(t, `{"Protocol":"TCP","ListenerAttributes":[{"Key":"tcp.idle_timeout.seconds","Value":"60"}],
		"DefaultActions":[
			{"TargetGroupArn":"blue","ForwardConfig":{"TargetGroupStickinessConfig":{"Enabled":false},"TargetGroups":[{"TargetGroupArn":"blue"}]}},
			{"RedirectConfig":{"Host":"example.com","Path":"/#{path}","Port":"#{port}","Query":"#{query}"}}]}`)
	if encode(m) != encode(want) {
		t.Errorf("got  %s\nwant %s", encode(m), encode(want))
	}
}

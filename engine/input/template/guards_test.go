package template

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// withGroup adds the type Test::Group, which rolls on an edit of Text and boots from a Test::Any.
func withGroup(in *Binding) {
	group := *schemas["Test::Any"]
	group.Type = "Test::Group"
	group.UpdatePolicySupport = resource.UpdatePolicySupport{
		Update: map[string]func(value.Value) resource.UpdateGuard{
			"Roll": func(setting value.Value) resource.UpdateGuard {
				return resource.UpdateGuard{Rollout: resource.RollMachines, Triggers: []string{"Text"}, Signals: setting.Get("Wait").IsTrue()}
			},
		},
		SignalOptions: []string{"Share"},
		BootsFrom:     []string{"Test::Any"},
	}
	in.Schemas = func(typ string) (*resource.Schema, bool) {
		if typ == group.Type {
			return &group, true
		}
		return lookup(typ)
	}
}

func TestWhatCannotBeCarriedOut(t *testing.T) {
	const head = `
Parameters: {None: {Type: Number, Default: 0}}
Conditions: {Always: !Equals [a, a], Never: !Equals [a, b]}
Resources:
  Image: {Type: Test::Any, Metadata: {AWS::CloudFormation::Init: {}}}
  R: {Type: Test::Group, %s}`
	for attributes, want := range map[string][]words.Code{
		"UpdatePolicy: {Roll: {}}":                                    nil,
		"UpdatePolicy: {Roll: {Wait: true}}":                          {words.NoSignals},
		"UpdatePolicy: !If [Always, {Rol: {}}, !Ref AWS::NoValue]":    {words.NoUpdateKey},
		"UpdatePolicy: !If [Never, {Rol: {}}, !Ref AWS::NoValue]":     nil,
		"UpdatePolicy: {Rol: !If [Never, {}, !Ref AWS::NoValue]}":     nil,
		"UpdatePolicy: {Rol: {}}":                                     {words.NoUpdateKey},
		"UpdatePolicy: {StopBeforeUpdate: false}":                     nil,
		"UpdatePolicy: {EnableVersionUpgrade: true}":                  nil,
		"UpdatePolicy: null":                                          nil,
		"CreationPolicy: {ResourceSignal: {Timeout: PT5M}}":           {words.NoSignals},
		"CreationPolicy: {ResourceSignal: {Count: !Ref None}}":        nil,
		"CreationPolicy: {Share: {Percent: 50}}":                      nil,
		"CreationPolicy: {StartFleet: true}":                          {words.NoCreationKey},
		"Metadata: {AWS::CloudFormation::Init: {}}":                   {words.NoInit},
		"Metadata: !If [Always, {AWS::CloudFormation::Init: {}}, {}]": {words.NoInit},
		"Properties: {Text: !Ref Image}":                              {words.NoInitThrough},
		"DependsOn: Image":                                            nil,
	} {
		g := bind(t, fmt.Sprintf(head, attributes), withGroup)
		var got []words.Code
		for _, u := range g.Unmet(g.Resource("R")) {
			got = append(got, u.Why.Code)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", attributes, got, want)
		}
	}
}

func TestPoliciesAreEvaluatedLikeProperties(t *testing.T) {
	g := bind(t, `
Conditions: {Never: !Equals [a, b]}
Resources:
  R: {Type: Test::Group, UpdatePolicy: {Roll: {Name: !Ref A}, UseOnlineResharding: !If [Never, true, false]}}
  A: {Type: Test::Any}`, withGroup)
	if r := g.Resource("R"); len(r.DependsOn) > 0 || r.KeptInPlace() {
		t.Errorf("depends on %v, kept in place: %v", r.DependsOn, r.KeptInPlace())
	}
	if got := problems(t, "Resources: {R: {Type: Test::Any, UpdatePolicy: Retain}}"); got[0].Code != words.PolicyNoMap {
		t.Errorf("a policy that is no map: %v", got)
	}
}

package providers_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/registry"
	"reclaim/providers/providertest"
)

// ownProperties are those that Reclaim adds on purpose. "reclaim types TYPE" lists them.
var ownProperties = map[string][]string{"AWS::Config::ConfigurationRecorder": {"Recording", "Tags"}, "AWS::Glue::Connection": {"Name"}}

// This fails when the registry's facts gain a member, until somebody has decided about it.
func TestEveryMemberOfANativeTypeIsSupportedOrRefusedWithAReason(t *testing.T) {
	for _, s := range providertest.Native(t) {
		facts, ok := registry.Lookup(s.Type)
		if !ok {
			continue // no CloudFormation type
		}
		for name, member := range facts.Root.Fields {
			checkDecided(t, s.Type+"."+name, s.Gives(name), s.Unsupported[name])
			checkMembers(t, s.Type+"."+name, member, s.Param(name), nil)
		}
		for _, path := range facts.ReadOnly {
			top, _, _ := strings.Cut(path, "/")
			if s.Param(top) == nil && !strings.Contains(path, "*") {
				checkDecided(t, s.Type+" attribute "+path, s.Gives(strings.ReplaceAll(path, "/", ".")), s.Unsupported[top])
			}
		}
		for _, f := range s.Params {
			if facts.Root.Field(f.Name) == nil && s.Derived[f.Name] == nil && !slices.Contains(ownProperties[s.Type], f.Name) {
				t.Errorf("%s.%s is no property of the type", s.Type, f.Name)
			}
		}
		for _, alias := range s.Aliases {
			if alias.Of != "" && !s.Gives(alias.Of) {
				t.Errorf("%s.%s stands for %s, which the type lacks", s.Type, alias.Name, alias.Of)
			}
		}
	}
}

func checkDecided(t *testing.T, path string, supported bool, whyNot string) {
	t.Helper()
	if supported == (whyNot != "") {
		t.Errorf("%s is supported: %t, and refused because %q", path, supported, whyNot)
	}
}

// checkMembers descends into a property as far as the type describes it. A document or a map takes any member.
func checkMembers(t *testing.T, path string, property *registry.Property, f *resource.Field, above []*registry.Property) {
	t.Helper()
	switch {
	case property == nil || f == nil || slices.Contains(above, property):
	case f.Type == resource.TList:
		checkMembers(t, path, property.Elem, f.Elem, append(above, property))
	case f.Type == resource.TObject:
		for name, member := range property.Fields {
			checkDecided(t, path+"."+name, f.Lookup(name) != nil, f.Unsupported[name])
			checkMembers(t, path+"."+name, member, f.Lookup(name), append(above, property))
		}
	}
}

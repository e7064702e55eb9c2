package providers_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/providers"
	"reclaim/providers/providertest"
)

// onlyOwnershipTags are the types whose service takes tags, although CloudFormation has no property for them.
var onlyOwnershipTags = []string{"AWS::EC2::SecurityGroupEgress", "AWS::EC2::SecurityGroupIngress", "AWS::IAM::InstanceProfile"}

func TestSchemasSayWhatTheEngineNeeds(t *testing.T) {
	for _, s := range providertest.Native(t) {
		if again, _ := providers.Lookup(s.Type); again != s {
			t.Errorf("%s has another schema each time", s.Type)
		}
		if s.Doc == "" || s.Identity == "" || s.Space == "" || len(s.Key) == 0 || s.Deadlines.Call == 0 || s.Deadlines.Delete == 0 {
			t.Errorf("%s: doc, identity, space, key or deadlines are missing", s.Type)
		}
		for _, k := range slices.Concat(s.Key, []string{s.Ref}) {
			if k != "Machine" && s.Param(k) == nil && !s.HasOutput(k) {
				t.Errorf("%s: %s is neither param nor output", s.Type, k)
			}
		}
		hasTagParam := s.Param(s.TagParam) != nil || slices.Contains(onlyOwnershipTags, s.Type)
		if s.HasTags() != hasTagParam {
			t.Errorf("%s: tag style %q and param %q do not fit", s.Type, s.Tags, s.TagParam)
		}
		if s.Name != nil && (s.Param(s.Name.Param) == nil || s.Name.Max == 0) {
			t.Errorf("%s: name rule %+v names no param, or no limit", s.Type, *s.Name)
		}
		if s.DataBearing != (s.Data != "") {
			t.Errorf("%s: data-bearing %v, data %q", s.Type, s.DataBearing, s.Data)
		}
		for _, f := range s.Params {
			checkField(t, s.Type+"."+f.Name, f, true)
		}
		for _, o := range s.Outputs {
			if o.Doc == "" && !s.Params[0].Loose { // the registry describes none
				t.Errorf("%s.%s has no doc", s.Type, o.Name)
			}
		}
	}
}

func checkField(t *testing.T, at string, f resource.Field, top bool, above ...*resource.Field) {
	t.Helper()
	if f.Type == "" || f.Doc == "" && !f.Loose || strings.Count(f.Doc, "\n") > 0 {
		t.Errorf("%s: type %q, doc %q: want both, the doc on one line", at, f.Type, f.Doc)
	}
	if top != (f.Mode != "") && !f.Loose {
		t.Errorf("%s: mode %q: top-level params have one, nested fields none", at, f.Mode)
	}
	if nested := f.Nested(); len(nested) > 0 {
		if slices.Contains(above, &nested[0]) {
			return // it contains itself
		}
		above = append(above, &nested[0])
	}
	for _, n := range f.Fields {
		checkField(t, at+"."+n.Name, n, false, above...)
	}
	if f.Elem == nil {
		return
	}
	for _, n := range f.Elem.Fields {
		checkField(t, at+"[]."+n.Name, n, false, above...)
	}
	if f.ItemKey != "" && f.Elem.Lookup(f.ItemKey) == nil {
		t.Errorf("%s: items are told apart by %s, which they do not have", at, f.ItemKey)
	}
}

func TestAnUnknownTypeHasNeitherSchemaNorProvider(t *testing.T) {
	if _, ok := providers.Lookup("AWS::Nothing::Here"); ok {
		t.Error("it has a schema")
	}
	providertest.Sim(t).Listen(t)
	c, err := providers.Open(t.Context(), providers.Config{Machine: "m1"}, []string{"AWS::Nothing::Here"})
	if err != nil {
		t.Fatalf("open: %v", err)
	}
	if _, ok := c.Provider("AWS::Nothing::Here"); ok {
		t.Error("it has a provider")
	}
}

// A local stack reads no AWS configuration.
func TestLocalTypesNeedNoCloud(t *testing.T) {
	t.Setenv("AWS_REGION", "")
	t.Setenv("AWS_DEFAULT_REGION", "")
	t.Setenv("AWS_CONFIG_FILE", os.DevNull)
	t.Setenv("AWS_PROFILE", "no-such-profile")
	c, err := providers.Open(t.Context(), providers.Config{Machine: "m1"}, []string{"Std::FS::File", "Std::FS::Zip"})
	if err != nil {
		t.Fatalf("open: %v", err)
	}
	scope, err := c.Verify(t.Context())
	if err != nil {
		t.Fatalf("verify: %v", err)
	}
	if d := cmp.Diff(resource.Scope{Partition: resource.LocalPartition, Account: "m1"}, scope); d != "" {
		t.Errorf("scope (-want +got):\n%s", d)
	}
	if c.Machine() != "m1" {
		t.Errorf("machine %q, want m1", c.Machine())
	}
	if _, ok := c.Provider("Std::FS::File"); !ok {
		t.Error("Std::FS::File has no provider")
	}
	if _, ok := c.Provider("AWS::IAM::Role"); ok {
		t.Error("AWS::IAM::Role has a provider, with no cloud opened")
	}
	if _, err := providers.Open(t.Context(), providers.Config{Machine: "m1"}, []string{"Std::FS::File", "AWS::IAM::Role"}); err == nil {
		t.Error("with one AWS type it was opened, though the profile does not exist")
	}
}

func TestEveryTypeHasAProviderOfItsOwnSchema(t *testing.T) {
	providertest.Sim(t).Listen(t)
	types := providers.Native()
	c, err := providers.Open(t.Context(), providers.Config{Machine: "m1"}, types)
	if err != nil {
		t.Fatalf("open: %v", err)
	}
	for _, typ := range types {
		p, ok := c.Provider(typ)
		if !ok || p.Schema().Type != typ {
			t.Errorf("%s has no provider, or one of another type", typ)
			continue
		}
		again, _ := c.Provider(typ)
		if p != again {
			t.Errorf("%s has another provider each time", typ)
		}
		if _, ok := p.(resource.Finder); !ok && p.Schema().Taggable() && !p.Schema().Local {
			t.Errorf("%s cannot be looked up by its tags", typ)
		}
	}
	scope, err := c.Verify(t.Context())
	if err != nil || scope.Account != "111122223333" || scope.Region != "eu-west-1" || scope.Endpoint == "" {
		t.Errorf("scope %v, %v; want the simulated account, region and endpoint", scope, err)
	}
}

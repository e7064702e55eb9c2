package identity

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestAPhysicalIDMayFollowFromTheParams(t *testing.T) {
	const function = "arn:aws:lambda:eu-west-1:123456789012:function:f1"
	schema := &resource.Schema{
		Key:    []string{"Arn"},
		Params: []resource.Field{{Name: "Parent", Mode: resource.Immutable}, {Name: "Name", Mode: resource.Immutable}},
	}
	for name, c := range map[string]struct{ physical, parent, want string }{
		"an alias":           {function + ":live", "f1", "Name"},
		"a function's URL":   {function, function, "Parent"},
		"a data source":      {"arn:aws:appsync:eu-west-1:123456789012:apis/a1/datasources/live", "a1", "Name"},
		"not a version":      {function + ":3", function, ""},
		"nor a secret":       {"arn:aws:secretsmanager:eu-west-1:123456789012:secret:live-SaxVMW", "", ""},
		"nor a web ACL":      {"live|0f3a-77|REGIONAL", "REGIONAL", ""},
		"nor what has no ID": {"", "", ""},
	} {
		old := value.Map{"Parent": value.Of(c.parent), "Name": value.Of("live")}
		if got := SharedAddress(schema, c.physical, old, old); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
		if got := SharedAddress(schema, c.physical, old, old.With("Parent", value.Of("other"))); got != "" {
			t.Errorf("%s: one of another parent shares its %s", name, got)
		}
	}
}

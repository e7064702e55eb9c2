package lossy

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestOnlyARuleThatReachesFurtherExpiresMore(t *testing.T) {
	type fields = map[string]any
	lifecycle := func(filter fields, days int) value.Value {
		rule := value.Of(filter).Fields().With("ExpirationInDays", value.Of(days))
		return value.Of(fields{"Rules": []any{value.OfMap(rule)}})
	}
	draft := fields{"Key": "draft", "Value": "yes"}
	team := fields{"Key": "team", "Value": "shop"}
	for _, c := range []struct{ wide, narrow fields }{
		{fields{}, fields{"Prefix": "tmp/"}},
		{fields{"Prefix": "tmp/"}, fields{"Prefix": "tmp/old/"}},
		{fields{}, fields{"TagFilters": []any{draft}}},
		{fields{"TagFilters": []any{draft}}, fields{"TagFilters": []any{team, draft}}},
		{fields{}, fields{"ObjectSizeLessThan": "9"}},
		{fields{"ObjectSizeLessThan": "10"}, fields{"ObjectSizeLessThan": "9"}},
		{fields{"ObjectSizeGreaterThan": 9}, fields{"ObjectSizeGreaterThan": 10}},
	} {
		if expiresMoreObjects(lifecycle(c.wide, 7), lifecycle(c.narrow, 7)) {
			t.Errorf("narrowing %v to %v is a loss", c.wide, c.narrow)
		}
		if !expiresMoreObjects(lifecycle(c.wide, 7), lifecycle(c.narrow, 6)) {
			t.Errorf("narrowing %v to %v hides an earlier expiry", c.wide, c.narrow)
		}
		if !expiresMoreObjects(lifecycle(c.narrow, 7), lifecycle(c.wide, 7)) {
			t.Errorf("widening %v to %v is no loss", c.narrow, c.wide)
		}
	}
	if !expiresMoreObjects(lifecycle(fields{"Status": "Disabled"}, 7), lifecycle(fields{"Status": "Enabled", "Prefix": "tmp/"}, 7)) {
		t.Error("a disabled rule covers an enabled one")
	}
}

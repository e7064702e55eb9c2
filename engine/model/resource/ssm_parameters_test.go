package resource

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestACustomResourceReadsAParameterThatItNames(t *testing.T) {
	for _, c := range []struct {
		typ      string
		property any
		want     bool
	}{
		{"Custom::Thing", "/shop/mode", true},
		{"Custom::Thing", []any{"other", "/shop/mode"}, true},
		{"Custom::Thing", map[string]any{"/shop/mode": "live"}, true},
		{"Custom::Thing", `{"parameters": {"Names": ["\/shop\/mode"]}}`, true},
		{"Custom::Thing", "/shop/mode/old", false},
		{"Custom::Thing", `{"Name": "/old/shop/mode"}`, false},
		{ExportWriterType, "/shop/mode", false},
		{ParameterType, "/shop/mode", false},
	} {
		properties := value.Map{ServiceToken: value.Of("arn"), "Input": value.Of(c.property)}
		if got := ReadsParameter(c.typ, properties, "/shop/mode"); got != c.want {
			t.Errorf("%s with %v: got %t", c.typ, c.property, got)
		}
	}
}

package oneway

import (
	"testing"

	"reclaim/providers/aws/registry"
)

func TestEveryListedTypeExists(t *testing.T) {
	for typ := range byType {
		if _, exists := registry.Lookup(typ); !exists {
			t.Errorf("the registry has no type %s", typ)
		}
	}
}

func TestWhichValuesAreLower(t *testing.T) {
	for _, c := range []struct {
		a, b  string
		lower bool
	}{
		{"20", "100", true},
		{"8.0.9", "8.0.45", true},
		{"8.0", "8.0.45", false},
		{"6.x", "6.2", false},
		{"1.9", "1.30", true},
		{"8.0.mysql_aurora.3.05.2", "8.0.mysql_aurora.3.10.0", true},
		{"Elasticsearch_7.10", "OpenSearch_1.0", true},
		{"OpenSearch_2.9", "OpenSearch_2.11", true},
	} {
		if got := isOlderSearchEngine(c.a, c.b); got != c.lower {
			t.Errorf("%s is lower than %s: got %v", c.a, c.b, got)
		}
		if isOlderSearchEngine(c.b, c.a) {
			t.Errorf("%s counts as lower than %s", c.b, c.a)
		}
	}
}

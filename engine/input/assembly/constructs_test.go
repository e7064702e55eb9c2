package assembly

import (
	"maps"
	"testing"
)

func TestNestedStacksMayUseTheSameLogicalID(t *testing.T) {
	got := constructsByID(map[string]string{
		"App/Jobs/Resource":                                "Jobs1",
		"App/Data.NestedStack/Data.NestedStackResource":    "Data2",
		"App/Data/Jobs/Resource":                           "Jobs1",
		"App/Data/Old.NestedStack/Old.NestedStackResource": "Old3",
		"App/Data/Old/Jobs/Resource":                       "Jobs1",
	})
	want := map[string]string{
		"Jobs1":            "App/Jobs/Resource",
		"Data2":            "App/Data.NestedStack/Data.NestedStackResource",
		"Data2/Jobs1":      "App/Data/Jobs/Resource",
		"Data2/Old3":       "App/Data/Old.NestedStack/Old.NestedStackResource",
		"Data2/Old3/Jobs1": "App/Data/Old/Jobs/Resource",
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

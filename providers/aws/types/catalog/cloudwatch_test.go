package catalog_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

const detector = "AWS::CloudWatch::AnomalyDetector"

func TestAnomalyDetector(t *testing.T) {
	s := native.Types[detector].Schema()
	configured := func(day int) value.Value {
		at := fmt.Sprintf("2030-01-%02dT", day)
		return object("MetricTimeZone", fmt.Sprint("Etc/GMT+", day), "ExcludedTimeRanges", list(object("StartTime", at+"00:00:00", "EndTime", at+"12:00:00")),
			"AdaptationSpeed", []string{"FAST", "SLOW"}[day%2], "OutlierFilteringStrength", []string{"MINIMAL", "STRICT"}[day%2])
	}
	watching := func(name string, what func(metric string) value.Map) providertest.Case {
		return providertest.Case{
			Name: name, ReadOp: "DescribeAnomalyDetectors", Absent: resource.Key{"Watches": "nothing"},
			Sample: func(n int) value.Map {
				return both(what(fmt.Sprint(name, n)), params("Configuration", configured(1), "MetricCharacteristics", object("PeriodicSpikes", true)))
			},
			Changed: params("Configuration", configured(2)),
		}
	}
	plain := func(metric string) value.Map {
		return params("Namespace", "Shop", "MetricName", metric, "Stat", "Sum", "Dimensions", list(object("Name", "b", "Value", "1"), object("Name", "a", "Value", "2")))
	}
	single := func(metric string) value.Map {
		return params("SingleMetricAnomalyDetector", plain(metric).With("AccountId", value.Of("444455556666")))
	}
	math := func(metric string) value.Map {
		query := filled(s.Param("MetricMathAnomalyDetector").Lookup("MetricDataQueries").Elem, 0).Fields()
		return params("MetricMathAnomalyDetector", object("MetricDataQueries", list(value.OfMap(query.With("Expression", value.Of(metric))))))
	}
	runFull(t, providertest.Sim(t), detector, watching("plain", plain), watching("single", single), watching("math", math))
}

// Records keep the fingerprint, so it may never change.
func TestADetectorsKeyDependsOnlyOnWhatItWatches(t *testing.T) {
	p := native.Types[detector].Open(nil).(resource.Expander)
	key := func(params value.Map) value.Value {
		expanded, _ := p.Expand(t.Context(), params)
		return expanded["Watches"]
	}
	a, b := object("Name", "a", "Value", "1"), object("Name", "b", "Value", "2")
	orders := params("Namespace", "Shop", "MetricName", "Orders", "Stat", "Sum", "Dimensions", list(a, b))
	const pinned = "65943bff6164bdea"
	for name, same := range map[string]value.Map{
		"the older form":   orders,
		"the newer form":   params("SingleMetricAnomalyDetector", orders),
		"in another order": orders.With("Dimensions", list(b, a)),
		"configured":       orders.With("Configuration", object("MetricTimeZone", "UTC")),
	} {
		if got := key(same).Reveal(); got != pinned {
			t.Errorf("%s has the key %s, want %s", name, got, pinned)
		}
	}
	if got := key(orders.With("Stat", value.Of("Average"))).Reveal(); got == pinned {
		t.Error("another statistic has the same key")
	}
	if got := key(orders.With("MetricName", value.Wait("Metric"))); !got.HasUnknown() {
		t.Errorf("an unknown metric has the key %v", got)
	}
}

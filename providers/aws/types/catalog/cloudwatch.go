package catalog

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var cloudWatch = api.Service{
	ID:     "CloudWatch",
	Host:   "monitoring",
	Speaks: api.Query("2010-08-01"),
	Codes:  map[string]resource.Kind{"ResourceNotFoundException": resource.NotFound},
}

func init() { define("AWS::CloudWatch::AnomalyDetector", cloudWatch, detectorSchema, newDetector) }

const (
	singleMetric = "SingleMetricAnomalyDetector"
	metricMath   = "MetricMathAnomalyDetector"
)

// plainMetric are the older properties that say the same as SingleMetricAnomalyDetector.
var plainMetric = []string{"Namespace", "MetricName", "Dimensions", "Stat"}

// detectorSchema makes a fingerprint the key. A detector has no name: CloudWatch knows it by what it watches.
func detectorSchema(s *resource.Schema) {
	s.Doc = "Learns the usual values of a metric, for alarms on unusual ones. A metric has at most one for each statistic."
	s.Data = ""
	s.Params = append(s.Params, resource.Field{
		Name: "Watches",
		Type: resource.TString,
		Doc:  "A fingerprint of the metric or the expression.",
	})
	keyedBy(s, "Watches")
	s.Identity = resource.Upsert
	s.Derived = map[string][]string{"Watches": append([]string{singleMetric, metricMath}, plainMetric...)}
	inPlace(s, "Configuration")
	defaults(s, map[string]any{"Configuration.AdaptationSpeed": "NORMAL", "Configuration.OutlierFilteringStrength": "MODERATE"})
	refuse(s, "Reclaim knows a detector only by what it watches", "AnomalyDetectorId")
	for _, path := range []string{"Dimensions", singleMetric + ".Dimensions", metricMath + ".MetricDataQueries.MetricStat.Metric.Dimensions"} {
		field(s, path).Set = true
	}
	s.Check = func(params value.Map) []resource.Problem {
		ways := wire.Compact(wire.Pick(params, []string{singleMetric, metricMath, "MetricName"}))
		if len(ways) == 1 {
			return nil
		}
		return []resource.Problem{{
			Text: "it must watch exactly one thing",
			Hint: "Set one of " + singleMetric + ", " + metricMath + " and MetricName",
		}}
	}
}

func newDetector(c *api.Client, s *resource.Schema) resource.Provider {
	var p *native.Provider
	put := native.Op{
		Name: "PutAnomalyDetector",
		Members: func(m value.Map) value.Map {
			return eachExcludedTime(m.Without("Watches", "Account"), inUTC)
		},
	}
	p = native.New(c, s, native.Type{
		SilentCreate: true,
		Renames:      map[string]string{"MetricTimeZone": "MetricTimezone"},
		Normalize:    withFingerprint,
		FromAPI:      func(m value.Map) value.Map { return eachExcludedTime(m, withoutUTC) },
		Create:       put,
		Address: func(ctx context.Context, key value.Map) (value.Map, error) {
			scope, err := c.Session.Verify(ctx)
			return key.With("Account", value.Of(scope.Account)), err
		},
		Read: native.Op{
			Name:  "DescribeAnomalyDetectors",
			Items: "AnomalyDetectors",
			Pick:  pickDetector,
			Members: func(m value.Map) value.Map {
				return m.Without("Watches", "Account").With("AnomalyDetectorTypes", value.Of([]string{"SINGLE_METRIC", "METRIC_MATH"}))
			},
		},
		Writes: []native.Write{{
			Op: put,
			Steps: func(c resource.Change, params []string) []native.Step {
				return []native.Step{{Detail: "Configuration", Params: params, Members: c.Desired}}
			},
		}},
		Matches: func(recorded value.Map, o *resource.Observation) bool { // the key has compared the rest
			configured := recorded["Configuration"]
			return len(recorded) > 0 && (!wire.Set(configured) || value.Equal(configured, o.Params["Configuration"]))
		},
		Delete: native.Op{
			Name: "DeleteAnomalyDetector",
			Fill: func(ctx context.Context, at value.Map) (value.Map, error) {
				o, _, err := p.Head(ctx, resource.Key{"Watches": at.Text("Watches")})
				if err != nil {
					return nil, err
				}
				return wire.Pick(o.Params, []string{singleMetric, metricMath}), nil
			},
		},
	})
	return p
}

// withFingerprint adds the key, and spells times as a read does.
func withFingerprint(params value.Map) value.Map {
	params = eachExcludedTime(params, withoutUTC)
	watched := value.OfMap(wire.Pick(params, append([]string{singleMetric, metricMath}, plainMetric...)))
	switch {
	case watched.HasUnknown():
		return params.With("Watches", value.Wait(watched.Waits()...))
	case watched.HasHash(): // a record has the fingerprint already
		return params
	}
	return params.With("Watches", value.Of(watchedBy(params, "")))
}

// pickDetector finds the detector with the key's fingerprint. CloudWatch may add our own account where the template names none.
// The result has a single metric in both forms, whichever the template uses.
func pickDetector(page, at value.Map) value.Map {
	detector := native.First(page["AnomalyDetectors"], func(d value.Map) bool {
		watches := at.Text("Watches")
		return watchedBy(d, "") == watches || watchedBy(d, at.Text("Account")) == watches
	})
	if detector == nil {
		return nil
	}
	detector = detector.With("Watches", at["Watches"])
	if !wire.Empty(detector[metricMath]) {
		return detector
	}
	metric := singleMetricOf(detector)
	return native.Join(detector, wire.Pick(metric, plainMetric)).With(singleMetric, value.OfMap(metric))
}

// singleMetricOf returns the metric of a detector, in whichever of the two forms it is written.
func singleMetricOf(detector value.Map) value.Map {
	if !wire.Empty(detector[singleMetric]) {
		return detector[singleMetric].Fields()
	}
	return wire.Pick(detector, plainMetric)
}

// watchedBy fingerprints a template's or a response's detector. It leaves out what CloudWatch may fill in or drop, such as labels,
// and counts the implied account as none.
func watchedBy(detector value.Map, implied string) string {
	account := func(m value.Map) string {
		if id := m["AccountId"].Reveal(); id != implied {
			return id
		}
		return ""
	}
	var parts []string
	for _, item := range api.Items(detector[metricMath].Get("MetricDataQueries")) {
		query := item.Fields()
		stat := query["MetricStat"].Fields()
		parts = append(parts, quoted(query["Id"].Reveal(), query["Expression"].Reveal(), account(query),
			metricText(stat["Metric"].Fields()), stat["Stat"].Reveal(), stat["Period"].Reveal()))
	}
	if len(parts) == 0 {
		metric := singleMetricOf(detector)
		parts = []string{quoted(account(metric), metricText(metric), metric["Stat"].Reveal())}
	}
	slices.Sort(parts)
	return fingerprint(value.Of(strings.Join(parts, "\n")))
}

// metricText writes a metric as text that does not depend on the order of its dimensions.
func metricText(metric value.Map) string {
	var dimensions []string
	for _, d := range api.Items(metric["Dimensions"]) {
		dimensions = append(dimensions, quoted(d.Get("Name").Reveal(), d.Get("Value").Reveal()))
	}
	slices.Sort(dimensions)
	return quoted(append(dimensions, metric["Namespace"].Reveal(), metric["MetricName"].Reveal())...)
}

func quoted(texts ...string) string { return fmt.Sprintf("%q", texts) }

// eachExcludedTime converts the start and the end of each range.
func eachExcludedTime(m value.Map, convert func(string) string) value.Map {
	return native.Edit(m, "Configuration.ExcludedTimeRanges", func(times value.Map) value.Map {
		for name, v := range times {
			if text, known := v.Str(); known {
				times = times.With(name, value.Of(convert(text)))
			}
		}
		return times
	})
}

// withoutUTC spells a time as CloudFormation's manual does: 2030-01-31T12:00:00.
func withoutUTC(text string) string {
	if at := wire.Time(value.Of(text)); !at.IsZero() {
		return at.Format("2006-01-02T15:04:05")
	}
	return text
}

func inUTC(text string) string { return withoutUTC(text) + "Z" }

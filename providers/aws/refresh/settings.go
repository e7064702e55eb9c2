package refresh

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// A rule says what one setting of a policy may be.
type rule struct {
	wanted string // in words that follow "must be"
	fits   func(value.Value) bool
	inner  rules // of a map
}

type rules map[string]rule

const noLimit = math.MaxInt32

var (
	percent = whole(0, 100)

	rollingRules = rules{
		"MaxBatchSize":                  whole(1, noLimit),
		"MinInstancesInService":         whole(0, noLimit),
		"MinActiveInstancesPercent":     percent,
		"MinSuccessfulInstancesPercent": percent, // It tolerates failed signals, and a refresh tolerates no unhealthy instance.
		"PauseTime":                     durationUpTo(time.Hour),
		"SuspendProcesses":              listOf(anyName),
		"WaitOnResourceSignals":         onOrOff,
	}

	// AutoRollback is missing on purpose: it would return to the values that were just written.
	refreshRules = rules{
		"Strategy": oneOf(rolling, rootVolume),
		"Preferences": mapOf(rules{
			"AlarmSpecification":        mapOf(rules{"Alarms": listOf(anyName)}),
			"BakeTime":                  whole(0, 172800),
			"CheckpointDelay":           whole(0, 172800),
			"CheckpointPercentages":     listOf(whole(1, 100)),
			"InstanceWarmup":            whole(0, noLimit),
			"MaxHealthyPercentage":      whole(100, 200),
			"MinHealthyPercentage":      percent,
			"ScaleInProtectedInstances": oneOf("Refresh", "Ignore", "Wait"),
			"SkipMatching":              onOrOff,
			"StandbyInstances":          oneOf("Terminate", "Ignore", "Wait"),
		}),
	}

	creationRules = rules{
		"ResourceSignal":            mapOf(rules{"Count": whole(0, noLimit), "Timeout": durationUpTo(12 * time.Hour)}),
		"AutoScalingCreationPolicy": mapOf(rules{"MinSuccessfulInstancesPercent": percent}),
	}

	anyName = rule{wanted: "a name", fits: func(v value.Value) bool { return v.IsScalar() && v.Reveal() != "" }}
	onOrOff = rule{wanted: "true or false", fits: func(v value.Value) bool {
		return v.IsScalar() && slices.Contains([]string{"true", "false"}, strings.ToLower(v.Reveal()))
	}}
)

func whole(least, most int64) rule {
	wanted := fmt.Sprintf("a whole number from %d to %d", least, most)
	if most == noLimit {
		wanted = fmt.Sprintf("a whole number from %d", least)
	}
	return rule{wanted: wanted, fits: func(v value.Value) bool {
		n, ok := v.Int()
		return ok && least <= n && n <= most
	}}
}

func oneOf(names ...string) rule {
	return rule{wanted: strings.Join(names, " or "), fits: func(v value.Value) bool { return slices.Contains(names, v.Reveal()) }}
}

func durationUpTo(most time.Duration) rule {
	return rule{wanted: fmt.Sprintf("a duration such as PT5M30S, of PT%.0fH at most", most.Hours()), fits: func(v value.Value) bool {
		d, ok := parseDuration(v)
		return ok && d <= most
	}}
}

func listOf(item rule) rule {
	return rule{wanted: "a list in which each is " + item.wanted, fits: func(v value.Value) bool {
		misfit := func(e value.Value) bool { return e.Kind() != value.Unknown && !item.fits(e) }
		return v.Kind() == value.List && !slices.ContainsFunc(v.Items(), misfit)
	}}
}

func mapOf(inner rules) rule {
	return rule{wanted: "a map", fits: func(v value.Value) bool { return v.Kind() == value.Object }, inner: inner}
}

// check returns why a setting cannot be carried out, or nil. What is not known yet passes, since the run checks again.
func (r rule) check(path string, v value.Value) error {
	switch {
	case v.IsNil() || v.Kind() == value.Unknown:
		return nil
	case r.inner == nil && v.HasSensitive(): // A record would keep what is computed from it, and a plan would show that.
		return words.GroupSettingSecret.With(path)
	case !r.fits(v):
		return words.GroupSettingBad.With(path, r.wanted, v.String())
	}
	for _, name := range v.Fields().Keys() {
		inner, known := r.inner[name]
		if !known {
			return words.GroupSettingUnknown.With(path + "." + name)
		}
		if err := inner.check(path+"."+name, v.Get(name)); err != nil {
			return err
		}
	}
	return nil
}

// parseDuration reads the part of ISO 8601 that CloudFormation takes: PT#H#M#S.
func parseDuration(v value.Value) (time.Duration, bool) {
	rest, isTime := strings.CutPrefix(v.Reveal(), "PT")
	if !isTime || strings.Trim(rest, "0123456789HMS") != "" || strings.Contains(rest, "MS") {
		return 0, false
	}
	d, err := time.ParseDuration(strings.ToLower(rest))
	return d, err == nil
}

// number returns a setting that has passed its rule, or absent if it is not given.
func number(v value.Value, absent int64) int64 {
	if n, ok := v.Int(); ok {
		return n
	}
	return absent
}

// seconds is number for a duration.
func seconds(v value.Value, absent time.Duration) int64 {
	d, ok := parseDuration(v)
	if !ok {
		d = absent
	}
	return int64(d / time.Second)
}

// shown lists settings as the template gives them, for a plan.
func shown(settings value.Map) (parts []string) {
	for _, name := range settings.Keys() {
		switch v := settings[name]; {
		case v.Kind() == value.Object:
			parts = append(parts, shown(v.Fields())...)
		case v.IsScalar():
			parts = append(parts, name+" "+v.Reveal()) // check has refused secrets
		case !v.IsNil():
			parts = append(parts, name+" "+v.String())
		}
	}
	return parts
}

package deploy

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// trouble is an alarm that fails the deploy.
type trouble struct {
	alarm  plan.Alarm
	why    words.Fact
	firing bool
}

// alarmTarget is what an entry under alarms stands for at one moment.
type alarmTarget struct {
	alarm     plan.Alarm
	name, arn string // name is "" for an alarm that has none yet, and arn is "" unless the entry is one
	mayLack   bool
}

// outsideTarget is the target of an entry that is not one of the stack's own alarms.
func outsideTarget(a plan.Alarm) alarmTarget {
	name, isARN := resource.AlarmName(a.Name)
	if isARN {
		return alarmTarget{alarm: a, name: name, arn: a.Name}
	}
	return alarmTarget{alarm: a, name: name}
}

// readAlarms reads all targets in one call, and returns those that fire or are missing.
func readAlarms(ctx context.Context, cloud resource.Cloud, scope resource.Scope, targets []alarmTarget) (troubles []trouble, _ error) {
	reader, hasAlarms := cloud.(resource.AlarmReader)
	names := lists.Filter(lists.Map(targets, func(t alarmTarget) string { return t.name }), func(name string) bool { return name != "" })
	var found []resource.Alarm
	if hasAlarms && len(names) > 0 {
		var err error
		found, err = reader.Alarms(ctx, names)
		if err != nil {
			return nil, err
		}
	}
	for _, t := range targets {
		a := t.alarm
		at := slices.IndexFunc(found, func(f resource.Alarm) bool { return f.Name == t.name && (t.arn == "" || f.ARN == t.arn) })
		switch {
		case at < 0 && !t.mayLack && !a.Lifted: // One that is on its way out may have gone first.
			troubles = append(troubles, trouble{alarm: a, why: words.AlarmMissing.With(a.Name, scope)})
		case at >= 0 && found[at].Firing:
			troubles = append(troubles, trouble{alarm: a, why: words.AlarmFires.With(a.Name, found[at].Reason), firing: true})
		}
	}
	return troubles, nil
}

// FiringAlarms names the alarms of a plan that fire before its run, except those that the user has passed, and says why they do.
// It leaves an alarm that is missing or cannot be read to the run's own watch.
func FiringAlarms(ctx context.Context, cloud resource.Cloud, p *plan.Plan, passed []string) (names []string, why words.Facts) {
	counted := lists.Filter(p.Watch.Alarms, func(a plan.Alarm) bool { return !slices.Contains(passed, a.Name) })
	targets := lists.Map(counted, func(a plan.Alarm) alarmTarget {
		if a.ID == "" {
			return outsideTarget(a)
		}
		return alarmTarget{alarm: a, name: p.Item(a.ID, 0).Physical}
	})
	troubles, _ := readAlarms(ctx, cloud, p.Stack.Scope, targets)
	for _, t := range lists.Filter(troubles, func(t trouble) bool { return t.firing }) {
		names = append(names, t.alarm.Name)
		why = append(why, t.why)
	}
	return names, why
}

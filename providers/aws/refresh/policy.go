package refresh

import (
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/updatepolicy"
)

// The strategies of a refresh.
const (
	rolling    = "Rolling"
	rootVolume = "ReplaceRootVolume"
)

// signalTime is how long CloudFormation waits for signals unless the policy says otherwise.
const signalTime = 5 * time.Minute

// uncompared are the launch params that SkipMatching does not look at. With it, an edit of one would reach no instance.
var uncompared = []string{"VPCZoneIdentifier", "PlacementGroup", "LaunchConfigurationName"}

// FollowUp implements resource.RolloutProvider. A refresh also shows that a new group is healthy, so no change calls for both.
func (*follower) FollowUp(c resource.Change) (*resource.FollowUp, error) {
	work, err := refreshAfter(c)
	if work == nil && err == nil && c.Policy.New {
		return healthAfter(c)
	}
	return work, err
}

// refreshAfter returns the refresh that a change calls for, or nil. Its Request has the members of StartInstanceRefresh that the template
// decides. That of a rolling update also has Batches and Pause, from which the group's size and warm-up make further preferences.
func refreshAfter(c resource.Change) (work *resource.FollowUp, err error) {
	if c.Policy.Back && c.Policy.Replaces && updatepolicy.WillReplace(c.Policy.Update) { // The old group is gone, and a rollback creates none.
		c.Policy.Update = value.Map{updatepolicy.InstanceRefresh: value.OfMap(value.Map{"Strategy": value.Of(rolling)})}
	}
	update := c.Policy.Update
	triggers := lists.Filter(c.Write, func(param string) bool { return slices.Contains(updatepolicy.LaunchParams, param) })
	rolls := !update[updatepolicy.RollingUpdate].IsNil()
	refreshes := !update[updatepolicy.InstanceRefresh].IsNil()
	work = &resource.FollowUp{Kind: resource.RollMachines, Key: c.Key, Triggers: triggers,
		Call: "StartInstanceRefresh", Cancel: "CancelInstanceRefresh"}
	switch {
	case len(triggers) == 0, !rolls && !refreshes, updatepolicy.WillReplace(update):
		return nil, nil
	case rolls && refreshes:
		return nil, words.GroupTwoPolicies.With()
	case rolls:
		err = describeRolling(work, update)
	default:
		err = describeRefresh(work, c)
	}
	if err != nil {
		return nil, err
	}
	return work, nil
}

func skipsMatching(work *resource.FollowUp) value.Value {
	return value.Of(!slices.ContainsFunc(work.Triggers, func(param string) bool { return slices.Contains(uncompared, param) }))
}

func describeRolling(work *resource.FollowUp, update value.Map) error {
	policy := update[updatepolicy.RollingUpdate]
	if err := mapOf(rollingRules).check(updatepolicy.RollingUpdate, policy); err != nil {
		return err
	}
	var pause time.Duration
	if updatepolicy.WaitsOnSignals(update) {
		pause = signalTime
	}
	work.Request = value.Map{
		"Strategy": value.Of(rolling),
		"Preferences": value.OfMap(value.Map{
			"SkipMatching":              skipsMatching(work),
			"ScaleInProtectedInstances": value.Of("Refresh"),
			"StandbyInstances":          value.Of("Ignore"),
		}),
		"Batches": value.OfMap(value.Map{
			"Size":          value.Of(number(policy.Get("MaxBatchSize"), 1)),
			"InService":     value.Of(number(policy.Get("MinInstancesInService"), 0)),
			"ActivePercent": value.Of(number(policy.Get("MinActiveInstancesPercent"), 0)),
		}),
		"Pause": value.Of(seconds(policy.Get("PauseTime"), pause)),
	}
	followed := policy.Fields().Without("SuspendProcesses", "WaitOnResourceSignals", "MinSuccessfulInstancesPercent")
	if followed["MaxBatchSize"].IsNil() {
		followed = followed.With("MaxBatchSize", value.Of(1))
	}
	settings := shown(followed)
	if len(policy.Get("SuspendProcesses").Items()) > 0 {
		settings = append(settings, words.GroupSuspendsNothing.With().String())
	}
	if number(policy.Get("MinSuccessfulInstancesPercent"), 100) < 100 {
		settings = append(settings, words.GroupToleratesNothing.With().String())
	}
	work.Settings = strings.Join(settings, ", ")
	return nil
}

func describeRefresh(work *resource.FollowUp, c resource.Change) error {
	policy := c.Policy.Update[updatepolicy.InstanceRefresh]
	if err := mapOf(refreshRules).check(updatepolicy.InstanceRefresh, policy); err != nil {
		return err
	}
	preferences := value.Map{"SkipMatching": skipsMatching(work)}
	for name, v := range policy.Get("Preferences").Fields() {
		if !v.IsNil() {
			preferences[name] = v
		}
	}
	if err := checkTogether(preferences); err != nil {
		return err
	}
	if skip := preferences["SkipMatching"]; skip.IsScalar() { // A template may spell it "True".
		preferences["SkipMatching"] = value.Of(strings.EqualFold(skip.Reveal(), "true"))
	}
	if c.Policy.Back { // The alarm that has failed the deploy may still fire, and pauses would prolong the outage.
		preferences = preferences.Without("AlarmSpecification", "CheckpointPercentages", "CheckpointDelay", "BakeTime")
	}
	strategy := value.Of(rolling)
	if given := policy.Get("Strategy"); !given.IsNil() {
		strategy = given
	}
	work.Request = value.Map{"Strategy": strategy, "Preferences": value.OfMap(preferences)}
	work.Settings = strings.Join(append(shown(value.Map{"Strategy": strategy}), shown(preferences)...), ", ")
	if strategy.Reveal() != rootVolume {
		return nil
	}
	mixed := c.Desired["MixedInstancesPolicy"]
	if mixed.IsNil() {
		return words.GroupNeedsSetting.With(rootVolume, "the property MixedInstancesPolicy")
	}
	work.Request["DesiredConfiguration"] = value.OfMap(value.Map{"MixedInstancesPolicy": mixed})
	return nil
}

// checkTogether finds preferences that AWS refuses together. It would do so only after the group's write.
func checkTogether(preferences value.Map) error {
	least, hasLeast := preferences["MinHealthyPercentage"].Int()
	most, hasMost := preferences["MaxHealthyPercentage"].Int()
	switch {
	case hasLeast && hasMost && most-least > widestRange:
		return words.GroupSettingBad.With("MaxHealthyPercentage", "at most 100 above MinHealthyPercentage", most)
	case preferences["CheckpointDelay"].IsSet() && !preferences["CheckpointPercentages"].IsSet():
		return words.GroupNeedsSetting.With("CheckpointDelay", "CheckpointPercentages")
	}
	return nil
}

// healthAfter returns the wait that stands in for the signals of a new group, or nil.
// Its Request has Percent, Timeout in seconds, and Count unless the group's desired capacity counts.
func healthAfter(c resource.Change) (*resource.FollowUp, error) {
	policy := maps.Clone(c.Policy.Creation)
	maps.DeleteFunc(policy, func(key string, _ value.Value) bool { return creationRules[key].fits == nil }) // The engine names the others.
	signal := policy["ResourceSignal"]
	count := number(signal.Get("Count"), -1)
	signals := !signal.IsNil() && count != 0
	swaps := c.Policy.Replaces && updatepolicy.WillReplace(c.Policy.Update)
	if !signals && !swaps && !updatepolicy.WaitsOnSignals(c.Policy.Update) {
		return nil, nil
	}
	if err := mapOf(creationRules).check("CreationPolicy", value.OfMap(policy)); err != nil {
		return nil, err
	}
	request := value.Map{
		"Percent": value.Of(number(policy["AutoScalingCreationPolicy"].Get("MinSuccessfulInstancesPercent"), 100)),
		"Timeout": value.Of(seconds(signal.Get("Timeout"), signalTime)),
	}
	if count > 0 {
		request["Count"] = value.Of(count)
	}
	if count == 0 { // That asks for no signal, but another policy asks for health.
		policy["ResourceSignal"] = value.OfMap(signal.Fields().Without("Count"))
	}
	settings := shown(policy)
	if signal.Get("Timeout").IsNil() {
		settings = append(settings, "Timeout PT5M")
	}
	return &resource.FollowUp{Kind: resource.AwaitHealth, Key: c.Key, Request: request, Settings: strings.Join(settings, ", ")}, nil
}

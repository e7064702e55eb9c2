package refresh

import (
	"errors"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// AWS rounds the instances that must stay up, and those that may exist down.
func TestTheHealthyRangeKeepsWhatARollingUpdateKeeps(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		desired := rapid.OneOf(rapid.Int64Range(0, 120), rapid.Int64Range(0, 5000)).Draw(t, "desired")
		b := batches{
			size:          rapid.Int64Range(1, desired+3).Draw(t, "size"),
			inService:     rapid.Int64Range(0, desired+3).Draw(t, "inService"),
			activePercent: rapid.Int64Range(0, 100).Draw(t, "activePercent"),
		}
		least, most := b.healthyRange(desired)
		if least < 0 || least > 100 || most < 100 || most > 200 || most-least > 100 {
			t.Fatalf("AWS refuses %d to %d", least, most)
		}
		n := max(desired, 1)
		enough := func(stay int64) bool {
			return stay >= n || (stay >= b.inService && n-stay <= b.size && 100*stay >= b.activePercent*n)
		}
		staying := func(percent int64) (stay int64) {
			for 100*stay < percent*n {
				stay++
			}
			return stay
		}
		stay := staying(least)
		surge := n*most/100 - n
		switch {
		case !enough(stay):
			t.Fatalf("%d percent keeps only %d", least, stay)
		case n <= 100 && stay > 0 && enough(stay-1):
			t.Fatalf("%d percent keeps %d, but fewer would do", least, stay)
		case surge > b.size, surge > 0 && enough(n-1):
			t.Fatalf("%d percent starts %d more", most, surge)
		case n <= 100 && stay == n && most == 100:
			t.Fatal("all must stay, but none may come first")
		}
	})
}

func parsed(t *testing.T, text string) value.Map {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v.Fields()
}

func TestPoliciesBecomePreferences(t *testing.T) {
	const ofRolling = `"ScaleInProtectedInstances":"Refresh","StandbyInstances":"Ignore"`
	const careful = `{"AutoScalingInstanceRefresh":{"Preferences":{"AlarmSpecification":{"Alarms":["5xx"]},"BakeTime":60,` +
		`"CheckpointPercentages":[50,100],"CheckpointDelay":9,"MinHealthyPercentage":0,"SkipMatching":"False"}}}`
	maintained := group{desired: 3, maintenance: value.Map{"MinHealthyPercentage": value.Of("80")}}
	for name, c := range map[string]struct {
		policy, edit string
		back         bool
		group        group
		want         string
	}{
		"one at a time": {`{"AutoScalingRollingUpdate":{"PauseTime":"PT1M"}}`, "LaunchTemplate", false, group{desired: 3, warmUp: 60},
			`{"MinHealthyPercentage":66,"MaxHealthyPercentage":100,"SkipMatching":true,` + ofRolling + `}`},
		"all must stay": {`{"AutoScalingRollingUpdate":{"MinInstancesInService":"4","MaxBatchSize":2,"PauseTime":"PT1M1S"}}`,
			"VPCZoneIdentifier", false, group{desired: 4, warmUp: 60},
			`{"MinHealthyPercentage":100,"MaxHealthyPercentage":150,"InstanceWarmup":61,"SkipMatching":false,` + ofRolling + `}`},
		"signals in an empty group": {`{"AutoScalingRollingUpdate":{"WaitOnResourceSignals":"True"}}`, "LaunchConfigurationName", false, group{},
			`{"MinHealthyPercentage":0,"MaxHealthyPercentage":100,"InstanceWarmup":300,"SkipMatching":false,` + ofRolling + `}`},
		"defaults": {`{"AutoScalingInstanceRefresh":{"Strategy":"Rolling"}}`, "LaunchTemplate", false, group{desired: 3},
			`{"MinHealthyPercentage":100,"MaxHealthyPercentage":110,"SkipMatching":true}`},
		"a maintenance policy": {`{"AutoScalingInstanceRefresh":{}}`, "PlacementGroup", false, maintained, `{"SkipMatching":false}`},
		"an upper bound alone": {`{"AutoScalingInstanceRefresh":{"Preferences":{"MaxHealthyPercentage":150}}}`, "LaunchTemplate", false, maintained,
			`{"MinHealthyPercentage":80,"MaxHealthyPercentage":150,"SkipMatching":true}`},
		"root volumes": {`{"AutoScalingInstanceRefresh":{"Strategy":"ReplaceRootVolume"}}`, "MixedInstancesPolicy", false, group{desired: 3},
			`{"MinHealthyPercentage":90,"MaxHealthyPercentage":100,"SkipMatching":true}`},
		"passed on": {careful, "LaunchTemplate", false, group{desired: 3}, `{"AlarmSpecification":{"Alarms":["5xx"]},"BakeTime":60,` +
			`"CheckpointPercentages":[50,100],"CheckpointDelay":9,"MinHealthyPercentage":0,"MaxHealthyPercentage":100,"SkipMatching":false}`},
		"in a rollback": {careful, "LaunchTemplate", true, group{desired: 3}, `{"MinHealthyPercentage":0,"MaxHealthyPercentage":100,"SkipMatching":false}`},
	} {
		work, err := new(follower).FollowUp(resource.Change{
			Write:   []string{c.edit, "MaxSize"},
			Desired: parsed(t, `{"MixedInstancesPolicy":{}}`),
			Policy:  resource.Policy{Update: parsed(t, c.policy), Back: c.back},
		})
		if err != nil || work == nil {
			t.Fatalf("%s: %v, %v", name, work, err)
		}
		if got := value.OfMap(preferencesFor(work.Request, &c.group)); !value.Equal(got, value.OfMap(parsed(t, c.want))) {
			t.Errorf("%s: got %v, want %s", name, got, c.want)
		}
	}
}

func TestWhichWorkFollows(t *testing.T) {
	const rolls, swaps = `"AutoScalingRollingUpdate":{}`, `"AutoScalingReplacingUpdate":{"WillReplace":true}`
	for name, c := range map[string]struct {
		update, creation, edit string
		isNew, replaces        bool
		want                   resource.Rollout
	}{
		"no policy":                {edit: "LaunchTemplate"},
		"another edit":             {update: rolls, edit: "MinSize"},
		"a new image":              {update: rolls, edit: "LaunchTemplate", want: resource.RollMachines},
		"WillReplace wins":         {update: rolls + "," + swaps, edit: "LaunchTemplate"},
		"a first group":            {update: rolls + "," + swaps, isNew: true},
		"its successor":            {update: swaps, isNew: true, replaces: true, want: resource.AwaitHealth},
		"signals":                  {creation: `"ResourceSignal":{}`, isNew: true, want: resource.AwaitHealth},
		"none of them":             {creation: `"ResourceSignal":{"Count":"0"}`, isNew: true},
		"signals of an old group":  {creation: `"ResourceSignal":{}`, edit: "LaunchTemplate"},
		"signals in updates":       {update: `"AutoScalingRollingUpdate":{"WaitOnResourceSignals":true}`, isNew: true, want: resource.AwaitHealth},
		"a mended unhealthy group": {update: rolls, creation: `"ResourceSignal":{}`, edit: "LaunchTemplate", isNew: true, want: resource.RollMachines},
	} {
		policy := resource.Policy{Update: parsed(t, "{"+c.update+"}"), Creation: parsed(t, "{"+c.creation+"}"), New: c.isNew, Replaces: c.replaces}
		work, err := new(follower).FollowUp(resource.Change{Write: []string{c.edit}, Policy: policy})
		got := resource.NoRollout
		if work != nil {
			got = work.Kind
		}
		if err != nil || got != c.want {
			t.Errorf("%s: got %q and %v, want %q", name, got, err, c.want)
		}
	}
}

func TestWhatCannotBeCarriedOutIsNamed(t *testing.T) {
	why := func(update value.Map) words.Code {
		_, err := new(follower).FollowUp(resource.Change{Write: []string{"LaunchTemplate"}, Policy: resource.Policy{Update: update}})
		message, _ := errors.AsType[words.Message](err)
		return message.Code
	}
	for policy, want := range map[string]words.Code{
		`"AutoScalingRollingUpdate":true`:                                                                    words.GroupSettingBad,
		`"AutoScalingRollingUpdate":{"MaxBatchSize":0}`:                                                      words.GroupSettingBad,
		`"AutoScalingRollingUpdate":{"PauseTime":"5 minutes"}`:                                               words.GroupSettingBad,
		`"AutoScalingRollingUpdate":{"PauseTime":"PT5MS"}`:                                                   words.GroupSettingBad,
		`"AutoScalingRollingUpdate":{"PauseTime":"PT1H1S"}`:                                                  words.GroupSettingBad,
		`"AutoScalingRollingUpdate":{"MaxBatch":2}`:                                                          words.GroupSettingUnknown,
		`"AutoScalingRollingUpdate":{},"AutoScalingInstanceRefresh":{}`:                                      words.GroupTwoPolicies,
		`"AutoScalingInstanceRefresh":{"Preferences":{"AutoRollback":true}}`:                                 words.GroupSettingUnknown,
		`"AutoScalingInstanceRefresh":{"Preferences":{"CheckpointDelay":5}}`:                                 words.GroupNeedsSetting,
		`"AutoScalingInstanceRefresh":{"Strategy":"ReplaceRootVolume"}`:                                      words.GroupNeedsSetting,
		`"AutoScalingInstanceRefresh":{"Preferences":{"MinHealthyPercentage":9,"MaxHealthyPercentage":110}}`: words.GroupSettingBad,
	} {
		if got := why(parsed(t, "{"+policy+"}")); got != want {
			t.Errorf("%s: got %q, want %q", policy, got, want)
		}
	}
	batchOf := func(size value.Value) value.Map {
		return value.Map{"AutoScalingRollingUpdate": value.OfMap(value.Map{"MaxBatchSize": size})}
	}
	if got := why(batchOf(value.Of(2).AsSensitive())); got != words.GroupSettingSecret {
		t.Errorf("a secret: got %q", got)
	}
	if got := why(batchOf(value.Wait("Other"))); got != "" {
		t.Errorf("a value that only the run knows: got %q", got)
	}
}

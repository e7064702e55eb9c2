package refresh_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/updatepolicy"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

const (
	rollingUpdate = `{"AutoScalingRollingUpdate":{"MaxBatchSize":2,"PauseTime":"PT5M"}}`
	everySetting  = `{"AutoScalingInstanceRefresh":{"Strategy":"ReplaceRootVolume","Preferences":{"AlarmSpecification":{"Alarms":["5xx"]},
		"BakeTime":60,"CheckpointDelay":9,"CheckpointPercentages":[50,100],"InstanceWarmup":5,"MaxHealthyPercentage":100,
		"MinHealthyPercentage":50,"ScaleInProtectedInstances":"Wait","SkipMatching":false,"StandbyInstances":"Terminate"}}}`
	mixed = `{"MixedInstancesPolicy":{"InstancesDistribution":{"OnDemandBaseCapacity":1},"LaunchTemplate":{
		"LaunchTemplateSpecification":{"LaunchTemplateName":"web","Version":"2"},"Overrides":[{"ImageId":"ami-2","InstanceType":"t3.micro"}]}}}`
)

var key = resource.Key{"AutoScalingGroupName": "web"}

// fleet is a group called web, and its follower.
type fleet struct {
	resource.RolloutProvider
	*providertest.Backend
	t *testing.T
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func parsed(text string) value.Map { return must(value.ParseJSON([]byte(text))).Fields() }

// simulated runs a test against a new group of 4, on a clock that costs no time. It returns the requests.
func simulated(t *testing.T, test func(f *fleet)) (log []awssim.Request) {
	synctest.Test(t, func(t *testing.T) {
		b := providertest.Sim(t)
		f := &fleet{b.Provider(t, updatepolicy.Group, "").(resource.RolloutProvider), b, t}
		f.do("CreateResource", map[string]any{"TypeName": updatepolicy.Group, "DesiredState": `{"AutoScalingGroupName":"web","MinSize":"4","MaxSize":"8"}`})
		time.Sleep(time.Second)
		b.Sim.State() // This lets the create run.
		test(f)
		log = b.Sim.Log()
	})
	return log
}

func (f *fleet) do(operation string, params map[string]any) {
	f.t.Helper()
	if err := f.Sim.Do(awssim.Action{Op: operation, Params: params}); err != nil {
		f.t.Fatal(err)
	}
}

func (f *fleet) strangerRefreshes() {
	f.do("StartInstanceRefresh", map[string]any{"AutoScalingGroupName": "web"})
}

// prepared returns the job of a new image under an UpdatePolicy.
func (f *fleet) prepared(policy string) resource.Job {
	c := resource.Change{Key: key, Desired: parsed(mixed), Write: []string{"VPCZoneIdentifier"}, Policy: resource.Policy{Update: parsed(policy)}}
	work := must(f.FollowUp(c))
	return resource.Job{FollowUp: *work, Before: must(f.Prepare(f.t.Context(), *work)).Before}
}

func (f *fleet) started(policy string) resource.Job {
	j := f.prepared(policy)
	j.ID = must(f.Start(f.t.Context(), j))
	return j
}

func (f *fleet) is(j resource.Job, want resource.JobState) resource.Progress {
	f.t.Helper()
	p := must(f.Poll(f.t.Context(), j))
	if p.State != want {
		f.t.Fatalf("the work is %+v, want %s", p, want)
	}
	return p
}

func TestARefreshSucceedsFailsAndIsStopped(t *testing.T) {
	log := simulated(t, func(f *fleet) {
		for _, policy := range []string{rollingUpdate, everySetting} {
			j := f.started(policy)
			f.is(j, resource.JobRunning)
			time.Sleep(time.Second)
			f.is(j, resource.JobSucceeded)
		}

		f.Sim.AddFault(awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.NeverReady})
		failed := f.started(rollingUpdate)
		time.Sleep(time.Second)
		f.is(failed, resource.JobFailed)

		f.Sim.AddFault(awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.Slow, Delay: time.Hour})
		stalled := f.started(rollingUpdate)
		must(0, f.Stop(f.t.Context(), failed)) // That must not hit the later one.
		time.Sleep(time.Second)
		f.is(stalled, resource.JobRunning)
		must(0, f.Stop(f.t.Context(), stalled))
		time.Sleep(time.Second)
		f.is(stalled, resource.JobFailed)
	})
	actions := providers.Actions(updatepolicy.Group)
	for _, r := range log {
		allowed := actions["read"]
		if r.Changing {
			allowed = actions["update"]
		}
		if !slices.Contains(allowed, r.Action()) {
			t.Errorf("the printed policy lacks %s", r.Action())
		}
	}
	providertest.CheckRequests(t, log)
}

func TestALostStartIsSearchedFor(t *testing.T) {
	for _, policy := range []string{rollingUpdate, everySetting} {
		simulated(t, func(f *fleet) {
			f.started(policy)
			time.Sleep(time.Second)
			lost := f.prepared(policy)
			f.is(lost, resource.JobAbsent) // The earlier one has the same preferences.

			f.Sim.AddFault(awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.ExecutedUnanswered})
			if _, err := f.Start(f.t.Context(), lost); err == nil || resource.DefinitelyNotExecuted(err) {
				f.t.Fatalf("a start without an answer gave %v", err)
			}
			if p := f.is(lost, resource.JobRunning); p.ID == "" || !p.Presumed {
				f.t.Errorf("found %+v, want a presumed ID", p)
			}

			time.Sleep(time.Second)
			f.started(policy)
			f.is(lost, resource.JobBusy) // Either of the two may be a stranger's.
			time.Sleep(time.Second)
			f.is(lost, resource.JobAbsent)
		})
	}
}

func TestAStrangersRefreshIsNotOurs(t *testing.T) {
	simulated(t, func(f *fleet) {
		j := f.prepared(rollingUpdate)
		f.strangerRefreshes()
		if p := must(f.Prepare(f.t.Context(), j.FollowUp)); p.Busy == "" {
			f.t.Error("nothing is said to be in the way")
		}
		if _, err := f.Start(f.t.Context(), j); !resource.Is(err, resource.Busy) || !resource.DefinitelyNotExecuted(err) {
			f.t.Errorf("the start gave %v, want a refusal as busy", err)
		}
		f.is(j, resource.JobBusy)
		time.Sleep(time.Second)
		f.is(j, resource.JobAbsent)
	})
}

func TestOnlyProcessesThatARefreshNeedsMustRun(t *testing.T) {
	for process, stalls := range map[string]bool{"Launch": true, "Terminate": true, "InstanceRefresh": true, "AZRebalance": false} {
		simulated(t, func(f *fleet) {
			work := f.prepared(rollingUpdate).FollowUp
			f.do("SuspendProcesses", map[string]any{"AutoScalingGroupName": "web", "ScalingProcesses": []string{process}})
			_, err := f.Prepare(f.t.Context(), work)
			if why, _ := errors.AsType[words.Message](err); (why.Code == words.GroupSuspended) != stalls {
				f.t.Errorf("%s is suspended: %v", process, err)
			}
		})
	}
}

func TestHealthStandsInForSignals(t *testing.T) {
	waitFor := func(f *fleet, creation string) resource.Job {
		work := must(f.FollowUp(resource.Change{Key: key, Policy: resource.Policy{Creation: parsed(creation), New: true}}))
		return resource.Job{FollowUp: *work, SentAt: time.Now()}
	}
	simulated(t, func(f *fleet) {
		f.is(waitFor(f, `{"ResourceSignal":{}}`), resource.JobSucceeded)
		f.is(waitFor(f, `{"ResourceSignal":{"Count":5},"AutoScalingCreationPolicy":{"MinSuccessfulInstancesPercent":80}}`), resource.JobSucceeded)
		f.is(waitFor(f, `{"ResourceSignal":{"Count":5},"AutoScalingCreationPolicy":{"MinSuccessfulInstancesPercent":81}}`), resource.JobRunning)

		f.Sim.AddFault(awssim.Fault{Operation: "DescribeAutoScalingGroups", Kind: awssim.NeverReady, Times: -1})
		sick := waitFor(f, `{"ResourceSignal":{"Timeout":"PT1M"}}`)
		time.Sleep(59 * time.Second)
		f.is(sick, resource.JobRunning)
		time.Sleep(2 * time.Second)
		f.is(sick, resource.JobFailed)
	})
}

// ministack ends each refresh at once, and shows no preferences.
func TestMinistack(t *testing.T) {
	b := providertest.Ministack(t)
	client := api.Open(b.Session, api.Service{ID: "Auto Scaling", Host: "autoscaling", Speaks: api.Query("2011-01-01")})
	launch := parsed(`{"LaunchConfigurationName":"web","ImageId":"ami-12345678","InstanceType":"t3.micro"}`)
	group := parsed(`{"AutoScalingGroupName":"web","LaunchConfigurationName":"web","MinSize":2,"MaxSize":4,"DesiredCapacity":2,
		"AvailabilityZones":["eu-west-1a"]}`)
	for _, create := range []api.Request{{Operation: "CreateLaunchConfiguration", Members: launch}, {Operation: "CreateAutoScalingGroup", Members: group}} {
		if _, _, err := client.Call(t.Context(), create); err != nil {
			t.Fatal(err)
		}
	}
	f := &fleet{b.Provider(t, updatepolicy.Group, "").(resource.RolloutProvider), b, t}
	for _, policy := range []string{rollingUpdate, everySetting} {
		j := f.prepared(policy)
		f.is(j, resource.JobAbsent)
		id := must(f.Start(t.Context(), j))
		if found := f.is(j, resource.JobSucceeded); found.ID != id {
			t.Errorf("the search found %q, want %q", found.ID, id)
		}
		j.ID = id
		f.is(j, resource.JobSucceeded)
	}
}

package deploy_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/planner"
)

// logChain is n log groups. Each has a tag with the value link, in which %d is the number of the one before.
func logChain(n int, link string) string {
	text := stack("  L0: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: l0}}\n")
	for i := 1; i < n; i++ {
		text += fmt.Sprintf("  L%d: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: l%[1]d, Tags: [{Key: k, Value: "+link+"}]}}\n", i, i-1)
	}
	return text
}

// wantParallelReads delays reads that find an object until n are under way.
func (h *hookedType) wantParallelReads(t *testing.T, n int32) {
	var arrived atomic.Int32
	all := make(chan struct{})
	h.read = func(obs *resource.Observation, err error) (*resource.Observation, error) {
		if err != nil {
			return nil, err
		}
		if arrived.Add(1) == n {
			close(all)
		}
		select {
		case <-all:
		case <-time.After(time.Minute):
			t.Error("the reads wait for each other")
		}
		return obs, nil
	}
}

// S45
func TestTheReadsOfAChainDoNotWaitForEachOther(t *testing.T) {
	testtool.Concurrent(t)
	w, text := newWorld(t), logChain(3, "!Ref L%d")
	h := w.hookLogGroups()
	h.wantParallelReads(t, 3)
	wantDone(t, w.deployWith(text, deploy.Request{Parallel: 16}))
	h.wantParallelReads(t, 3)
	w.wantNoop(text)

	w.tamper(func(r *record.Record) { r.Status = record.Creating })
	h.wantParallelReads(t, 3)
	if found := w.findings(); len(found) != 3 {
		t.Errorf("%d findings", len(found))
	}
}

// S45
func TestADependentWaitsForTheOutputItNeeds(t *testing.T) {
	testtool.Concurrent(t)
	w, text := newWorld(t), logChain(3, `!Select [6, !Split [":", !GetAtt L%d.Arn]]`)
	wantDone(t, w.deployWith(text, deploy.Request{Parallel: 16}))
	w.wantNoop(text)
	p := w.planDestroy()
	wantDone(t, w.run(deploy.Request{Plan: p, Approvals: approveAll(p), Parallel: 16}))
}

// S45
func TestAnEarlyReadIsJudgedByItsOwnTime(t *testing.T) {
	testtool.Concurrent(t)
	w, text := newWorld(t), logChain(2, "!Ref L%d")
	wantDone(t, w.deploy(text))
	w.hookLogGroups().read = func(*resource.Observation, error) (*resource.Observation, error) {
		w.elapse()
		return nil, &resource.Error{Kind: resource.NotFound}
	}
	env := w.planEnv()
	env.Parallel = 1
	p, err := planner.Make(t.Context(), env, w.graph(text), w.stack, planner.Options{})
	if must(t, err); p.Items[0].Action != action.Wait {
		t.Errorf("absence inside the window leads to %s", p.Items[0].Action)
	}
}

// S29
func TestEveryCreateRecordsWhatTheServiceFilledIn(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t, quickCloud)
	text := stack("  Gateway: {Type: AWS::EC2::InternetGateway}\n", "  Topic: {Type: AWS::SNS::Topic}\n",
		"  Bucket: {Type: AWS::S3::Bucket, Properties: {VersioningConfiguration: {Status: Enabled}}}\n")
	wantDone(t, w.deploy(text))
	for id, r := range w.records() {
		if r.Echo == nil {
			t.Errorf("%s has no baseline", id)
		}
	}
	if n := w.plan(w.graph(text)).CountOutside(); n != 0 {
		t.Errorf("%d values count as set outside", n)
	}
}

// S33, S46
func TestAnInterruptedTakeoverWaitIsNotSkipped(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	w.tamper(func(r *record.Record) {
		r.Status = record.Updating
		r.InFlight = &record.InFlight{Call: "PutRetentionPolicy", RunID: "e-far", SentAt: w.clock.Now().Add(-time.Hour), Deadline: time.Minute}
	})
	_, err := w.store.Acquire(t.Context(), record.Lock{Stack: w.stack, RunID: "e-far", Verb: "deploy", Owner: record.Owner{Host: "elsewhere"}})
	must(t, err)
	wantDone(t, w.recover(deploy.RecoverRequest{TakeLock: "e-far"}))

	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	w.clock.wake = interrupt
	_, err = deploy.Run(ctx, w.env(), approved(w.planDestroy(), nil))
	if must(t, err); w.executed("DeleteLogGroup") != 0 {
		t.Fatal("it deleted without waiting")
	}
	w.clock.skew = 0 // the interrupted sleep did not pass
	if wantDone(t, w.destroy()); w.clock.skew < 30*time.Second {
		t.Errorf("the next run waited %s", w.clock.skew)
	}
}

// S5
func TestAPlanReadsNoKeyThatContainsANewlyGeneratedName(t *testing.T) {
	testtool.Concurrent(t)
	const (
		role = "  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: " +
			"[{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}%s}}\n"
		policy = "  Policy: {Type: AWS::IAM::Policy, Properties: {PolicyName: data, PolicyDocument: {Statement: " +
			"[{Effect: Allow, Action: s3:GetObject, Resource: '*'}]}, %s}}\n"
	)
	for name, c := range map[string]struct {
		roleName, holders string
		reads             bool
	}{
		"only a new role":         {holders: "Roles: [!Ref Role]"},
		"a role with a name":      {holders: "Roles: [!Ref Role]", roleName: ", RoleName: shop", reads: true},
		"a new and another role":  {holders: "Roles: [!Ref Role, admins]", reads: true},
		"a new role and one user": {holders: "Roles: [!Ref Role], Users: [alice]", reads: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			text := stack(fmt.Sprintf(role, c.roleName) + fmt.Sprintf(policy, c.holders))
			calls := w.during(func() { w.plan(w.graph(text)) })
			if slices.Contains(calls, "GetRolePolicy") != c.reads {
				t.Errorf("the plan sent %v, want GetRolePolicy: %t", calls, c.reads)
			}
		})
	}
}

package deploy_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

const (
	distributionType = "AWS::CloudFront::Distribution"
	distribution     = `  Slow:
    Type: AWS::CloudFront::Distribution
    Properties:
      DistributionConfig:
        Enabled: true
        Origins: [{Id: a, DomainName: example.org, CustomOriginConfig: {OriginProtocolPolicy: https-only}}]
        DefaultCacheBehavior: {TargetOriginId: a, ViewerProtocolPolicy: allow-all, CachePolicyId: 658327ea-f89d-4fab-a63d-7e88639e58f6}
`
	// AWS is not known to accept the ID of this one early.
	clusterType = "AWS::ECS::Cluster"
	slowCluster = "  Slow: {Type: AWS::ECS::Cluster}\n"

	namingRole = `  User:
    Type: AWS::IAM::Role
    Properties:
      Description: !Ref Slow
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
`
	namingParameter = "  User: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Slow}}\n"
	namingGroup     = "  User: {Type: AWS::Logs::LogGroup, Properties: {Tags: [{Key: of, Value: !Ref Slow}]}}\n"
)

// slowly makes the next create of a type take ten minutes and end as kind says. It returns a request that does not wait for that type.
func (w *customWorld) slowly(typ string, kind awssim.FaultKind) deploy.Request {
	w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Target: typ, Kind: kind, Code: "NotStabilized", Delay: 10 * time.Minute})
	return deploy.Request{NoWait: func(other string) bool { return other == typ }, Waits: providers.Wait}
}

// S45
func TestADependentStartsOnceItHasWhatItNeeds(t *testing.T) {
	testtool.Long(t)
	customAfter := handlerNamed("Fn") + "  Thing: {Type: Custom::Thing, DependsOn: User, Properties: {ServiceToken: !GetAtt Fn.Arn}}\n"
	groupAfter := "  Later: {Type: AWS::Logs::LogGroup, DependsOn: User}\n"
	awaitingGroup := strings.Replace(namingGroup, "Properties:", "DependsOn: Slow, Properties:", 1)
	for name, c := range map[string]struct {
		typ, before, text string
		waits             bool
	}{
		"a role only names it":              {typ: clusterType, text: slowCluster + namingRole},
		"a parameter is made with the name": {typ: clusterType, text: slowCluster + namingParameter + groupAfter},
		"AWS accepts the ID early":          {typ: distributionType, text: distribution + namingGroup},
		"code runs after a mere mention":    {typ: distributionType, text: distribution + namingRole + customAfter},
		"AWS may not accept the ID early":   {typ: clusterType, text: slowCluster + namingGroup, waits: true},
		"the template says DependsOn":       {typ: distributionType, text: distribution + awaitingGroup, waits: true},
		"code runs on what is built on it":  {typ: distributionType, text: distribution + namingGroup + customAfter, waits: true},
		"something in use is switched to it": {typ: distributionType, text: distribution + namingParameter, waits: true,
			before: strings.Replace(namingParameter, "!Ref Slow", "old", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			w := newCustomWorld(t)
			if c.before != "" {
				w.exits(0, w.deploy(stack(c.before)))
			}
			w.exits(0, w.deployWith(stack(c.text), w.slowly(c.typ, awssim.Slow)))
			if waited := w.records()["Slow"].Running == ""; waited != c.waits {
				t.Errorf("waited: %v", waited)
			}
			w.exits(0, w.deploy(stack(c.text)))
			w.wantNoop(stack(c.text))
		})
	}
}

func TestAFailureAfterDependentsStartedShowsInTheNextDeploy(t *testing.T) {
	w, text := newCustomWorld(t), stack(distribution, namingRole)
	impatient := w.slowly(distributionType, awssim.HalfMade)
	for range 2 {
		w.exits(0, w.deployWith(text, impatient))
	}
	w.exits(4, w.deploy(text))
	if r := w.records()["Slow"]; r.Incomplete == "" || w.executed("CreateResource") != 1 || w.executed("CreateRole") != 1 {
		t.Fatalf("%+v", r)
	}
	w.exits(0, w.destroy())
	if left := w.objects(); len(left) > 0 {
		t.Error(left)
	}
}

// S45: whatever was done before the slow resource had ended, the next deploy finishes the stack with one object of each.
func TestADeployThatDoesNotWaitCanBeKilledAnywhere(t *testing.T) {
	testtool.Long(t)
	text := stack(distribution, namingRole)
	for acts := 2; ; acts++ {
		w := newCustomWorld(t)
		impatient, r := w.slowly(distributionType, awssim.Slow), w.request(text)
		r.NoWait = impatient.NoWait
		r.Waits = impatient.Waits
		e := w.env()
		(&mortal{left: acts}).wrap(&e)
		if _, err := deploy.Run(t.Context(), e, r); err != nil && !errors.Is(err, errDead) {
			t.Fatal(err)
		}
		if w.state().Lock == nil { // No point is left at which it could die.
			if acts < 10 {
				t.Errorf("it took only %d acts", acts)
			}
			return
		}
		w.pass(time.Hour)
		w.recoverFromKill()
		w.exits(0, w.deploy(text))
		w.wantNoop(text)
		if w.live("CloudFront::Distribution") != 1 || w.executed("CreateRole") != 1 {
			t.Fatalf("after %d acts: %v", acts, w.objects())
		}
	}
}

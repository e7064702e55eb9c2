//go:build long

package values

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

const role = `
  Role:
    Type: AWS::IAM::Role
    Properties:
      RoleName: worker
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]`

const worker = role + `
  Worker:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.13
      Handler: index.run
      Role: !GetAtt Role.Arn
      Code: {ZipFile: "def run(event, context): pass"}
      Environment: {Variables: {%s}}`

const jobs = `
  Jobs: {Type: AWS::SQS::Queue}`

// S64
func TestAnEditBesideAnUnknownValueIsShownAndDeployed(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(worker, "LEVEL: info"))
		change := s.plan(fmt.Sprintf(worker, "LEVEL: debug, QUEUE: !Ref Jobs") + jobs)
		it := s.wantAction(change, "Worker", action.Update)
		var changes []string
		for _, f := range it.Fields {
			if f.Changes() {
				changes = append(changes, fmt.Sprint(f.Path, " ", f.Verdict == diff.Unknown))
			}
		}
		if want := []string{"Environment.Variables.LEVEL false", "Environment.Variables.QUEUE true"}; !slices.Equal(changes, want) {
			s.Errorf("the changes, and whether they are unknown: %q", changes)
		}
		if !slices.Equal(it.Calls, []string{"later Environment"}) || it.MayFollow != nil {
			s.Errorf("calls %q, may follow %q", it.Calls, it.MayFollow)
		}
		s.apply(change)
	})
}

const attached = role + `
      Description: works
      ManagedPolicyArns: [!Ref Read]
  Read:
    Type: AWS::IAM::ManagedPolicy
    Properties:
      PolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "*"}]}`

// S17: a member of a set is compared by its position while it is unknown, and by its value afterwards.
func TestAnUnknownMemberMakesNoPlanStale(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(role)
		s.deploy(attached)
	})
}

func TestAStrangersChangeBesideAnUnknownMemberMakesThePlanStale(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(role)
		change := s.plan(attached)
		s.must(s.cloud.Do(awssim.Action{Op: "UpdateRole", Params: map[string]any{"RoleName": "worker", "Description": "mine"}}))
		s.wantResult(s.run(change), "Role", event.Stale)
	})
}

const firewall = `
  %[1]s: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: %[2]s}}
  Https:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !GetAtt %[1]s.GroupId, IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/8}
  Audit:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: !Sub "/rules/${Https.Id}"}`

// S64
func TestAReferenceToANewObjectIsPlannedAsAReplacement(t *testing.T) {
	for name, edited := range map[string]string{
		"new":      fmt.Sprintf(firewall, "WebFirewall", "one"),
		"replaced": fmt.Sprintf(firewall, "Firewall", "two"),
	} {
		t.Run(name, func(t *testing.T) {
			withStack(t, func(s *stack) {
				s.deploy(fmt.Sprintf(firewall, "Firewall", "one"))
				change := s.plan(edited)
				s.wantAction(change, "Https", action.Replace)
				if it := s.wantAction(change, "Audit", action.Replace); !slices.Contains(it.Needs, plan.ApprovalDataLoss) {
					s.Errorf("the replacement at the end of the chain needs only %v", it.Needs)
				}
				s.apply(change)
				s.wantProperty("AWS::EC2::SecurityGroupIngress", "GroupId", s.object("AWS::EC2::SecurityGroup").ID)
			})
		})
	}
}

const task = `
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      Cpu: "256"
      Tags: [{Key: team, Value: %s}]
      TaskRoleArn: %s
      ContainerDefinitions: [{Name: web, Image: "web:1"}]`

func TestAForeseenReplacementEndsAsAnUpdateIfTheValueStays(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(task, "one", "arn:aws:iam::123456789012:role/worker"))
		before := s.object("AWS::ECS::TaskDefinition").ID
		change := s.plan(fmt.Sprintf(task, "two", "!GetAtt Role.Arn") + role)
		s.wantAction(change, "Task", action.Replace)
		s.apply(change)
		if after := s.object("AWS::ECS::TaskDefinition").ID; after != before {
			s.Errorf("%s was replaced by %s", before, after)
		}
	})
}

func TestAForeseenReplacementNeedsItsApproval(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(task, "one", "arn:aws:iam::123456789012:role/worker"))
		change := s.plan(fmt.Sprintf(task, "two", "!GetAtt Role.Arn") + role)
		request := rig.Approved(change)
		request.Approvals = slices.DeleteFunc(request.Approvals, func(a plan.ApprovedItem) bool { return a.ID == "Task" })
		result, err := rig.Apply(s.Context(), s.app, change, request, prepare.Control{})
		s.must(err)
		s.wantResult(result, "Task", event.Blocked)
	})
}

func TestAnEditInsideAnUnknownImmutableValueIsPlannedAsAReplacement(t *testing.T) {
	const versioned = launchTemplate + `
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      ContainerDefinitions: [{Name: web, Image: "web:1", Command: [%s, !GetAtt Template.LatestVersionNumber]}]`
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(versioned, "t3.micro", "serve"))
		s.wantAction(s.plan(fmt.Sprintf(versioned, "t3.small", "serve")), "Task", action.Update)
		change := s.plan(fmt.Sprintf(versioned, "t3.small", "work"))
		s.wantAction(change, "Task", action.Replace)
		s.apply(change)
	})
}

//go:build long

package values

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

const serviceType = "AWS::ECS::Service"

// service takes its count of tasks, and another property to edit.
const service = `
  Cluster: {Type: AWS::ECS::Cluster}
  Web:
    Type: AWS::ECS::Service
    Metadata: {"aws:cdk:path": Prod/Api/Service/Resource}
    Properties: {Cluster: !Ref Cluster, ServiceName: web, TaskDefinition: "web:1", DesiredCount: %d, HealthCheckGracePeriodSeconds: %d}`

const scaling = `
  Scaling:
    Type: AWS::ApplicationAutoScaling::ScalableTarget
    Properties:
      MinCapacity: 1
      MaxCapacity: 20
      ServiceNamespace: ecs
      ScalableDimension: ecs:service:DesiredCount
      ResourceId: !Sub service/${Cluster}/${Web.Name}`

func (s *stack) wantManaged(fields []diff.Field, path, by string) {
	s.Helper()
	shown := func(f diff.Field) bool { return string(f.Path) == path && strings.Contains(f.ManagedBy, by) }
	if !slices.ContainsFunc(fields, shown) {
		s.Errorf("%s is not shown as managed by %s: %+v", path, by, fields)
	}
}

func (s *stack) driftFields(id string) []diff.Field {
	for _, it := range s.drift().Items {
		if it.ID == id {
			return it.Fields
		}
	}
	return nil
}

// eachManager runs a test for each way to hand over the service's count. more is what the template needs for it.
func eachManager(t *testing.T, test func(s *stack, more, by string)) {
	for name, c := range map[string]struct{ more, ignore, by string }{
		"scalable target": {more: scaling, by: "auto scaling (Scaling)"},
		"logical ID":      {ignore: "Web", by: "reclaim.yaml"},
		"construct path":  {ignore: "Prod/Api", by: "reclaim.yaml"},
		"type":            {ignore: serviceType, by: "reclaim.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			withStack(t, func(s *stack) {
				if c.ignore != "" {
					s.write("reclaim.yaml", "ignore:\n  "+c.ignore+": DesiredCount\n")
				}
				s.deploy(fmt.Sprintf(service, 1, 10) + c.more)
				s.move(serviceType, "DesiredCount", 12)
				test(s, c.more, c.by)
			})
		})
	}
}

// S66
func TestAManagedValueIsShownAndIsNeitherChangeNorDrift(t *testing.T) {
	eachManager(t, func(s *stack, more, by string) {
		s.wantSettled()
		s.wantManaged(s.plan(fmt.Sprintf(service, 1, 10)+more).Plan.Item("Web", 0).Fields, "DesiredCount", by)
		s.wantManaged(s.driftFields("Web"), "DesiredCount", by)
	})
}

func TestAnUpdateOfAnotherPropertyKeepsAManagedValue(t *testing.T) {
	eachManager(t, func(s *stack, more, _ string) {
		s.deploy(fmt.Sprintf(service, 1, 20) + more)
		s.wantProperty(serviceType, "HealthCheckGracePeriodSeconds", "20")
		s.wantProperty(serviceType, "DesiredCount", "12")
	})
}

func TestAnEditOfAManagedValueIsSent(t *testing.T) {
	eachManager(t, func(s *stack, more, _ string) {
		change := s.plan(fmt.Sprintf(service, 2, 10) + more)
		s.move(serviceType, "DesiredCount", 13)
		s.apply(change)
		s.wantProperty(serviceType, "DesiredCount", "2")
	})
}

// reopen binds a plan as a later process does.
func (s *stack) reopen(change *prepare.Change) (*prepare.Change, error) {
	saved, err := s.app.StackInfo.LoadPlan(s.Context(), change.Plan.Fingerprint)
	s.must(err)
	return rig.Reopen(s.Context(), s.app, saved)
}

// S17
func TestAManagedValueMakesNoSavedPlanStale(t *testing.T) {
	eachManager(t, func(s *stack, more, _ string) {
		s.move(serviceType, "DesiredCount", 1)
		planned := s.plan(fmt.Sprintf(service, 1, 20) + more)
		s.move(serviceType, "DesiredCount", 7)
		s.must(os.RemoveAll(filepath.Join(s.dir, "reclaim.yaml"))) // the plan names what it leaves alone
		change, err := s.reopen(planned)
		s.must(err)
		s.wantResult(s.run(change), "Web", event.Done)
		s.wantProperty(serviceType, "DesiredCount", "7")
	})
}

func TestASavedPlanWritesNothingThatIsIgnoredSince(t *testing.T) {
	withStack(t, func(s *stack) {
		s.undoDrift()
		s.deploy(fmt.Sprintf(service, 1, 10))
		s.move(serviceType, "DesiredCount", 12)
		planned := s.plan(fmt.Sprintf(service, 1, 10))
		s.wantAction(planned, "Web", action.Update)
		s.write("reclaim.yaml", "ignore: {Web: DesiredCount}")
		if _, err := s.reopen(planned); err == nil || !strings.Contains(err.Error(), "DesiredCount of Web") {
			s.Errorf("the saved plan gives %v", err)
		}
	})
}

func TestAValueIsTheTemplatesAgainOnceItsHandoverIsDropped(t *testing.T) {
	withStack(t, func(s *stack) {
		s.undoDrift()
		s.deploy(fmt.Sprintf(service, 1, 10) + scaling)
		s.move(serviceType, "DesiredCount", 12)
		s.deploy(fmt.Sprintf(service, 1, 10))
		s.wantProperty(serviceType, "DesiredCount", "1")
	})
}

func TestAHandoverCoversOnlyItsOwnObject(t *testing.T) {
	const namesake = `
  Spare: {Type: AWS::ECS::Cluster}
  Other: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Spare, ServiceName: web, TaskDefinition: "web:1", DesiredCount: %d}}`
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(service, 1, 10) + scaling + fmt.Sprintf(namesake, 1))
		change := s.plan(fmt.Sprintf(service, 2, 10) + scaling + fmt.Sprintf(namesake, 2))
		if web, other := change.Plan.Item("Web", 0), change.Plan.Item("Other", 0); !web.Manages("DesiredCount") || other.Manages("DesiredCount") {
			s.Errorf("Web has %v, and Other %v", web.Managed, other.Managed)
		}
	})
}

func TestUpgradesAndStorageGrowthStay(t *testing.T) {
	const database = `
  Db:
    Type: AWS::RDS::DBInstance
    Properties: {Engine: postgres, EngineVersion: "16.3", DBInstanceClass: %s, AllocatedStorage: "20", MaxAllocatedStorage: 200,
      MasterUsername: boss, ManageMasterUserPassword: true}`
	const typ = "AWS::RDS::DBInstance"
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(database, "db.t3.micro"))
		s.move(typ, "EngineVersion", "16.8")
		s.move(typ, "AllocatedStorage", "50")
		s.deploy(fmt.Sprintf(database, "db.t3.small"))
		s.wantProperty(typ, "EngineVersion", "16.8")
		s.wantProperty(typ, "AllocatedStorage", "50")
	})
}

// UpdateTable takes both capacities together, so the request has to repeat the one that is managed.
func TestARequestRepeatsThePresentValueOfAManagedPart(t *testing.T) {
	const table = `
  Table:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: orders
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      ProvisionedThroughput: {ReadCapacityUnits: 5, WriteCapacityUnits: %d}
  Reads:
    Type: AWS::ApplicationAutoScaling::ScalableTarget
    Properties: {MinCapacity: 5, MaxCapacity: 90, ServiceNamespace: dynamodb, ScalableDimension: "dynamodb:table:ReadCapacityUnits",
      ResourceId: !Sub "table/${Table}"}`
	withStack(t, func(s *stack) {
		s.deploy(fmt.Sprintf(table, 5))
		s.must(s.cloud.Do(awssim.Action{Op: "UpdateTable", Params: map[string]any{"TableName": "orders",
			"ProvisionedThroughput": map[string]any{"ReadCapacityUnits": 80, "WriteCapacityUnits": 5}}}))
		time.Sleep(time.Hour)
		s.deploy(fmt.Sprintf(table, 6))
		var sent []string
		for _, r := range s.cloud.Log() {
			if r.Operation == "UpdateTable" {
				sent = append(sent, fmt.Sprint(r.Params["ProvisionedThroughput"]))
			}
		}
		if want := []string{"map[ReadCapacityUnits:80 WriteCapacityUnits:6]"}; !slices.Equal(sent, want) {
			s.Errorf("sent %q, want %q", sent, want)
		}
	})
}

func TestARecordLearnsTheConstructPathThatIsIgnored(t *testing.T) {
	withStack(t, func(s *stack) {
		template := fmt.Sprintf(service, 1, 10)
		s.deploy(strings.Replace(template, "Prod/Api", "Prod/Old", 1))
		s.wantAction(s.plan(template), "Web", action.Noop)
		s.write("reclaim.yaml", "ignore: {Prod/Api: DesiredCount}")
		s.move(serviceType, "DesiredCount", 12)
		s.deploy(template) // which also finds no drift
		s.wantProperty(serviceType, "DesiredCount", "12")
	})
}

func TestARecoveryLeavesAnIgnoredValueAlone(t *testing.T) {
	withStack(t, func(s *stack) {
		s.write("reclaim.yaml", "ignore: {Role: Description}")
		change := s.plan(role + "\n      Description: first")
		s.cloud.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.ExecutedUnanswered})
		request := rig.Approved(change)
		request.Strict = true
		result, err := rig.Apply(s.Context(), s.app, change, request, prepare.Control{})
		s.must(err)
		s.wantResult(result, "Role", event.Uncertain)
		s.must(s.cloud.Do(awssim.Action{Op: "UpdateRole", Params: map[string]any{"RoleName": "worker", "Description": "theirs"}}))

		result, err = s.app.Repair.Recover(s.Context(), deploy.RecoverRequest{Stack: change.Plan.Stack, Auto: true}, prepare.Control{})
		s.must(err)
		s.wantResult(result, "Role", event.Done)
		if got := *s.cloud.State().Roles[0].Description; got != "theirs" {
			s.Errorf("the description is %q", got)
		}
		s.wantSettled()
	})
}

func TestAPlanRefusesAnIgnoredPathThatDoesNotExist(t *testing.T) {
	withStack(t, func(s *stack) {
		s.write("web.yaml", "Resources:"+fmt.Sprintf(service, 1, 10))
		s.write("reclaim.yaml", "ignore:\n  Web: DesiredCuont\n")
		if _, err := s.planAgain(); err == nil || !strings.Contains(err.Error(), "reclaim.yaml:2:8") {
			s.Errorf("the plan gives %v", err)
		}
	})
}

package scenarios

import (
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	parameterType      = "AWS::SSM::Parameter"
	taskDefinitionType = "AWS::ECS::TaskDefinition"
)

// S24
func TestARollbackRestoresAValueThatWasFixedByHand(t *testing.T) {
	warning := words.RollbackRestoresLive.With("Setting", "Value")
	for _, next := range []string{"fixed", "another"} {
		t.Run("the next release has "+next, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(withLevel, "Level=bad")
				w.setOutside(parameterType, "Value", "fixed")

				back := w.planRollback(w.deploy(withLevel, "Level="+next))
				result := w.Apply(back, rig.Approved(back), deploy.ExitDone)
				w.wantLevel("fixed")
				if !says(back.Plan.Notes, warning) || !says(result.Notes, warning) {
					w.Errorf("the plan's notes are %q, and the result's are %q", back.Plan.Notes, result.Notes)
				}
			})
		})
	}
}

// S24. The rollback recreates the task definition, so its plan does not know the value that the service returns to.
func TestARollbackReturnsAServiceToARevisionThatWasSetByHand(t *testing.T) {
	testtool.Long(t)
	const template = `Parameters: {Image: {Type: String}}
Resources:
  Cluster: {Type: AWS::ECS::Cluster}
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties: {Family: web, ContainerDefinitions: [{Name: web, Memory: 128, Image: !Sub "web:${Image}"}]}
  Service: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task}}`
	fixByHand := func(w rollbackWorld) {
		w.Must(w.Cloud.Do(awssim.Action{Op: "CreateResource", Params: map[string]any{
			"TypeName":     taskDefinitionType,
			"DesiredState": `{"Family": "web", "ContainerDefinitions": [{"Name": "web", "Image": "hotfix"}]}`,
		}}))
		time.Sleep(time.Hour)
		w.setOutside(serviceType, "TaskDefinition", w.objects(taskDefinitionType)[1].ID)
	}
	// failing deploys a release whose update of the service fails, and which is rolled back automatically.
	failing := func(kind awssim.FaultKind, times int) func(rollbackWorld) {
		return func(w rollbackWorld) {
			w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: serviceType, Kind: kind,
				Code: "GeneralServiceException", Times: times})
			w.failAndRollBack(w.plan(template, "Image=failing"), deploy.ExitError)
			time.Sleep(time.Hour)
		}
	}
	for _, c := range []struct {
		name   string
		before []func(rollbackWorld)
		warns  bool
	}{
		{"nothing was fixed", nil, false},
		{"the service has a hotfix", []func(rollbackWorld){fixByHand}, true},
		{"the circuit breaker has returned to the hotfix",
			[]func(rollbackWorld){fixByHand, failing(awssim.RolledBack, 1)}, true},
		{"a failed release has overwritten the hotfix",
			[]func(rollbackWorld){fixByHand, failing(awssim.NotStabilized, 2)}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(template, "Image=bad")
				for _, step := range c.before {
					step(w)
				}

				back := w.planRollback(w.deploy(template, "Image=next"))
				result := w.Apply(back, rig.Approved(back), deploy.ExitDone)
				warning := words.RollbackRestoresLive.With("Service", "TaskDefinition")
				if says(back.Plan.Notes, warning) != c.warns || says(result.Notes, warning) != c.warns {
					w.Errorf("the plan's notes are %q, and the result's are %q", back.Plan.Notes, result.Notes)
				}
			})
		})
	}
}

// S24
func TestARollbackToTheValueThatWasLiveWarnsOfNoManualFix(t *testing.T) {
	testtool.Long(t)
	for name, release := range map[string]func(w rollbackWorld) (run string){
		"an ordinary release": func(w rollbackWorld) string { return w.deploy(withLevel, "Level=bad") },
		"another property had drifted": func(w rollbackWorld) string {
			w.setOutside(parameterType, "Description", "by hand")
			return w.deploy(withLevel, "Level=bad")
		},
		"the fix came after the first undone release": func(w rollbackWorld) string {
			bad := w.deploy(withLevel, "Level=bad")
			w.setOutside(parameterType, "Value", "fixed")
			w.deploy(withLevel, "Level=fixed")
			return bad
		},
		"the fix was a release of its own": func(w rollbackWorld) string {
			w.setOutside(parameterType, "Value", "fixed")
			w.deploy(withLevel, "Level=fixed")
			return w.deploy(withLevel, "Level=bad")
		},
	} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(withLevel, "Level=good")
				back := w.planRollback(release(w))
				if !back.Plan.HasChanges() || back.Plan.HasNote(words.RollbackLosesManualFix) {
					w.Errorf("the plan has no changes, or a wrong note: %q", back.Plan.Notes)
				}
			})
		})
	}
}

// S17, S24
func TestARollbackDoesNotOverwriteAFixThatCameAfterItsPlan(t *testing.T) {
	const withDependency = `Parameters: {Level: {Type: String}}
Resources:
  Setting: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Level, Description: !Ref Source}}
  Source: `
	const taskDefinition = `
    Type: AWS::ECS::TaskDefinition
    Properties: {Family: web, ContainerDefinitions: [{Name: web, Memory: 128, Image: !Ref Level}]}`
	for name, template := range map[string]string{
		"alone":                       withLevel,
		"its dependency is updated":   withDependency + "{Type: AWS::SNS::Topic, Properties: {DisplayName: !Ref Level}}",
		"its dependency is recreated": withDependency + taskDefinition,
	} {
		t.Run(name, func(t *testing.T) {
			inRollbackWorld(t, func(w rollbackWorld) {
				w.deploy(template, "Level=good")
				back := w.planRollback(w.deploy(template, "Level=bad"))
				w.setOutside(parameterType, "Value", "fixed")

				w.apply(back, deploy.ExitBlocked)
				w.wantLevel("fixed")
			})
		})
	}
}

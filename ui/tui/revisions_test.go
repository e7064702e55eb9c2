package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// restRelease returns a REST API whose stage serves one method. As in the CDK, each release has a deployment with a new logical ID.
func restRelease(release int, backend string) []string {
	return []string{
		"Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}",
		"Get: {Type: AWS::ApiGateway::Method, Properties: {RestApiId: !Ref Api, ResourceId: !GetAtt Api.RootResourceId, HttpMethod: GET, " +
			"OperationName: " + backend + "}}",
		fmt.Sprintf("Deployment%d: {Type: AWS::ApiGateway::Deployment, DependsOn: Get, Properties: {RestApiId: !Ref Api}}", release),
		fmt.Sprintf("Stage: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: prod, DeploymentId: !Ref Deployment%d}}",
			release),
	}
}

func (w *world) wantServed(backend string) {
	w.Helper()
	time.Sleep(time.Hour)
	state := w.cloud.State()
	var served, deployments []string
	for _, r := range state.Resources {
		if publication := state.ServedBy(r); publication != nil {
			served = append(served, asJSON(publication.Frozen))
		}
		if r.Frozen != nil {
			deployments = append(deployments, r.ID)
		}
	}
	if len(served) != 1 || !strings.Contains(served[0], backend) || len(deployments) != 1 {
		w.Errorf("the stage serves %v of the deployments %v, want %s and no other deployment", served, deployments, backend)
	}
}

func TestDAndYFixForwardOrRevertAFailedRelease(t *testing.T) {
	for backend, release := range map[string]int{"fixed": 2, "good": 1} {
		t.Run(backend, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.deploy("shop.yaml", restRelease(1, "good")...)
				time.Sleep(time.Hour)
				w.write("shop.yaml", append(restRelease(2, "typo"), with("DependsOn: Stage", role("Late", "")))...)
				w.fault(awssim.Denied, "CreateRole", 1)
				u := w.open("shop.yaml").press("D Y").finish()
				time.Sleep(time.Hour)
				w.write("shop.yaml", restRelease(release, backend)...)
				u.press("D").press("D Y").finish()
				w.wantServed(backend)
			})
		})
	}
}

func TestZRecreatesTheDeploymentOfAFinishedRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", restRelease(1, "good")...)
		w.deploy("shop.yaml", restRelease(2, "bad")...)
		time.Sleep(time.Hour)
		w.open("").press("h Z").press("D Y").finish().seesNo("in part")
		w.wantServed("good")
	})
}

func TestEPlansTheDeployThatABlockedRollbackSuggests(t *testing.T) {
	for screen, keys := range map[string]func(*user) *user{
		"the rollback's plan":   func(u *user) *user { return u },
		"the rollback's result": func(u *user) *user { return u.press("D Y").finish() },
	} {
		t.Run(screen, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.deploy("shop.yaml", logs("Kept", 30), logs("Gone", 30))
				w.deploy("shop.yaml", logs("Kept", 7))
				time.Sleep(time.Hour)
				keys(w.open("").press("h Z")).press("D Y").finish()
				if groups := len(w.cloud.State().LogGroups); groups != 2 {
					w.Errorf("%d log groups, want the deleted one back", groups)
				}
			})
		})
	}
}

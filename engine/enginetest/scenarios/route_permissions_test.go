package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// A release puts no route live without the Lambda permission that the same plan gives it (S61).

// permittedAPI has a function, a route such as "POST /old", and the permission Invoke for only that route.
type permittedAPI func(release int, route string) string

func permittedFunction(stage, route string) string {
	return fmt.Sprintf(`Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.12, Handler: index.h, Role: !GetAtt Role.Arn, Code: {ZipFile: pass}}
  Invoke:
    Type: AWS::Lambda::Permission
    Properties:
      FunctionName: !Ref Fn
      Action: lambda:InvokeFunction
      Principal: apigateway.amazonaws.com
      SourceArn: !Sub "arn:aws:execute-api:eu-west-1:123456789012:${Api}/%s/%s"`, stage, strings.ReplaceAll(route, " ", ""))
}

// restAPIWithBody has its route in the API's Body, as SAM's Api events do.
func restAPIWithBody(permittedStage string) permittedAPI {
	return func(release int, route string) string {
		method, path, _ := strings.Cut(route, " ")
		return permittedFunction(permittedStage, route) + fmt.Sprintf(`
  Api:
    Type: AWS::ApiGateway::RestApi
    Properties: {Name: shop, Body: {paths: {%s: {%s: {x-amazon-apigateway-integration: {uri: !GetAtt Fn.Arn}}}}}}
  Release%d: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api}}
  Live: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: live, DeploymentId: !Ref Release%[3]d}}
Outputs: {Stage: {Value: !Ref Live}}`,
			path, strings.ToLower(method), release)
	}
}

func httpAPIWithRoute(id, route string) string {
	return permittedFunction("*", route) + fmt.Sprintf(`
  Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}
  Live: {Type: AWS::ApiGatewayV2::Stage, Properties: {ApiId: !Ref Api, StageName: live, AutoDeploy: true}}
  Proxy:
    Type: AWS::ApiGatewayV2::Integration
    Properties: {ApiId: !Ref Api, IntegrationType: AWS_PROXY, IntegrationUri: !GetAtt Fn.Arn, PayloadFormatVersion: "2.0"}
  %s: {Type: AWS::ApiGatewayV2::Route, Properties: {ApiId: !Ref Api, RouteKey: %s, Target: !Sub "integrations/${Proxy}"}}`,
		id, route)
}

func withNewHTTPRoute(release int, route string) string {
	return httpAPIWithRoute(fmt.Sprint("Route", release), route)
}

func withEditedHTTPRoute(_ int, route string) string { return httpAPIWithRoute("Route", route) }

var (
	routeInBody     = regexp.MustCompile(`"(/\w+)":\{"(\w+)"`)
	routeInPolicies = regexp.MustCompile(`(POST|PUT)(/\w+)`)
)

// wantLive checks the routes that callers get, and the routes that the function permits.
func (w world) wantLive(served, permitted string) {
	w.Helper()
	var live, allowed []string
	for _, stage := range w.objects("AWS::ApiGateway::Stage") {
		found := routeInBody.FindStringSubmatch(w.json(w.Cloud.State().ServedBy(stage).Frozen))
		live = append(live, strings.ToUpper(found[2])+" "+found[1])
	}
	for _, api := range w.Cloud.State().Apis { // Its stage has AutoDeploy.
		for _, route := range api.Routes {
			live = append(live, route.RouteKey)
		}
	}
	for _, found := range routeInPolicies.FindAllStringSubmatch(w.json(w.Cloud.State().Functions[0].Policy), -1) {
		allowed = append(allowed, found[1]+" "+found[2])
	}
	slices.Sort(allowed)
	w.want("the live routes", strings.Join(live, ", "), served)
	w.want("the permitted routes", strings.Join(allowed, ", "), permitted)
}

const anyReplacement = " --allow-replace *"

func TestARouteWaitsForTheApprovalOfItsPermission(t *testing.T) {
	for name, api := range map[string]permittedAPI{
		"a REST API":                        restAPIWithBody("*"),
		"a permission that names the stage": restAPIWithBody("${Live}"),
		"a new HTTP route":                  withNewHTTPRoute,
		"an edited HTTP route":              withEditedHTTPRoute,
	} {
		t.Run(name, func(t *testing.T) {
			testtool.Long(t)
			inWorld(t, func(w world) {
				routes := []string{"POST /old", "POST /new", "PUT /new"}
				w.deployExcept(deploy.ExitDone, api(0, routes[0]))
				for release := 1; release < len(routes); release++ {
					before, after := routes[release-1], routes[release]
					w.deployExcept(deploy.ExitBlocked, api(release, after), "Invoke")
					w.wantLive(before, before)

					w.deployExcept(deploy.ExitDone, api(release, after))
					w.wantLive(after, after)
				}
			})
		})
	}
}

// deployExcept approves every change of a template, except those of some resources.
func (w world) deployExcept(exit int, template string, ids ...string) {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("web.yaml", template), Moves: []string{plan.MoveNone}})
	w.Must(err)
	consent := rig.Approved(change)
	consent.Approvals = slices.DeleteFunc(consent.Approvals, func(a plan.ApprovedItem) bool { return slices.Contains(ids, a.ID) })
	w.Apply(change, consent, exit)
}

func TestARouteStaysOfflineIfItsPermissionFails(t *testing.T) {
	for name, api := range map[string]permittedAPI{"REST": restAPIWithBody("*"), "HTTP": withNewHTTPRoute} {
		t.Run(name, func(t *testing.T) {
			testtool.Long(t)
			inWorld(t, func(w world) {
				w.command(deploy.ExitDone, deployWeb, api(1, "POST /old"))
				w.Cloud.AddFault(awssim.Fault{Operation: "AddPermission", Kind: awssim.Throttled, Times: -1})
				w.command(deploy.ExitError, deployWeb+anyDelete+anyReplacement, api(2, "POST /new"))
				w.wantLive("POST /old", "POST /old")
			})
		})
	}
}

// The permission names the stage, as the CDK's does, so it can only follow the switch.
func TestAnInterruptStillCreatesThePermissionOfALiveRoute(t *testing.T) {
	inWorld(t, func(w world) {
		api := restAPIWithBody("${Live}")
		first := planTemplate(w, api(1, "POST /old"))
		w.Apply(first, rig.Approved(first), deploy.ExitDone)

		interrupt := make(chan struct{})
		pressCtrlC := sync.OnceFunc(func() { close(interrupt) })
		atSwitch := event.SinkFunc(func(e event.Envelope) {
			if call, isCall := e.Event.(event.Called); isCall && call.ID == "Live" {
				pressCtrlC()
			}
		})
		second := planTemplate(w, api(2, "POST /new"))
		_, err := rig.Apply(w.Context(), w.App, second, rig.Approved(second), prepare.Control{Sink: atSwitch, Stop: interrupt})
		w.Must(err)
		w.wantLive("POST /new", "POST /new, POST /old") // The clean-up has not started.
	})
}

func TestAnHTTPRouteWaitsForNoPermissionOfAFunctionThatItDoesNotCall(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		const other = `
  Other: {Type: AWS::ApiGatewayV2::Route, Properties: {ApiId: !Ref Api, RouteKey: GET /other}}`
		w.deployExcept(deploy.ExitDone, withEditedHTTPRoute(1, "POST /old"))
		w.deployExcept(deploy.ExitBlocked, withEditedHTTPRoute(2, "POST /new")+other, "Invoke")
		w.wantLive("POST /old, GET /other", "POST /old")
	})
}

func TestOnlySelectsAStageWithItsPermission(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		api := restAPIWithBody("*")
		w.command(deploy.ExitDone, deployWeb, api(1, "POST /old"))
		w.command(deploy.ExitDone, deployWeb+" --only Live", api(2, "POST /new"))
		w.wantLive("POST /new", "POST /new")
	})
}

func TestYesAloneRollsARouteBackWithItsPermission(t *testing.T) { // S91
	for name, c := range map[string]struct {
		api         permittedAPI
		release     string
		releaseExit int
	}{
		"a REST API":        {restAPIWithBody("*"), deployWeb, deploy.ExitDone},
		"an HTTP API":       {withEditedHTTPRoute, deployWeb, deploy.ExitDone},
		"a kept deployment": {restAPIWithBody("*"), "deploy --stack web" + keepsRevisions, deploy.ExitBlocked},
	} {
		t.Run(name, func(t *testing.T) {
			testtool.Long(t)
			inWorld(t, func(w world) {
				w.command(deploy.ExitDone, deployWeb, c.api(1, "POST /old"))
				w.command(c.releaseExit, c.release+anyReplacement, c.api(2, "POST /new"))
				w.wantNoCaveat(w.command(deploy.ExitDone, "rollback "+w.lastRun().ID, ""))
				w.wantLive("POST /old", "POST /old")
			})
		})
	}
}

package tui

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// cdkRestAPI returns what the CDK makes of a REST API whose paths call one function.
func cdkRestAPI(release int, paths ...string) []string {
	api := "RestApiId: !Ref " + cdkID("Api")
	deployment := fmt.Sprint("Deployment", release)
	resources := []string{role("Web", ""), function("Web", 128, "pass"), cdkResource("Api", "ApiGateway::RestApi", "Name: shop")}
	var methods []string
	for _, path := range paths {
		at := "Api/Default/" + path
		methods = append(methods, cdkID(at+"/GET"))
		resources = append(resources,
			cdkResource(at, "ApiGateway::Resource", api+", ParentId: !GetAtt "+cdkID("Api")+".RootResourceId, PathPart: "+path),
			cdkResource(at+"/GET", "ApiGateway::Method", api+", ResourceId: !Ref "+cdkID(at)+", HttpMethod: GET"),
			cdkResource(at+"/GET/Permission", "Lambda::Permission", "FunctionName: !Ref WebFn, Action: 'lambda:InvokeFunction', "+
				"Principal: apigateway.amazonaws.com, SourceArn: 'arn:aws:execute-api:eu-west-1:123456789012:*/*/GET/"+path+"'"))
	}
	return append(resources,
		deployment+": {Type: AWS::ApiGateway::Deployment, DependsOn: ["+strings.Join(methods, ", ")+"], Properties: {"+api+"}}",
		"Stage: {Type: AWS::ApiGateway::Stage, Properties: {"+api+", StageName: prod, DeploymentId: !Ref "+deployment+"}}")
}

// servedRoutes returns the sorted routes of the only stage.
func (w *world) servedRoutes() []string {
	state := w.cloud.State()
	for _, r := range state.Resources {
		if publication := state.ServedBy(r); publication != nil {
			return slices.Sorted(maps.Keys(publication.Frozen))
		}
	}
	return nil
}

// wantRoutes checks which routes the stage serves, and that the function has a permission for each.
func (w *world) wantRoutes(want ...string) {
	w.Helper()
	served := w.servedRoutes()
	if permissions := len(w.cloud.State().Functions[0].Policy); !slices.Equal(served, want) || permissions != len(want) {
		w.Errorf("the stage serves %q with %d permissions, want %q", served, permissions, want)
	}
}

func (w *world) addRoute() *user {
	return w.edited(cdkRestAPI(1, "notes"), cdkRestAPI(2, "notes", "tags")).size(120, 40).press("D Y").finish().wait(time.Hour)
}

func TestZDAndYTakeANewRouteOffTheStage(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.addRoute().press("Z D").sees("DELETES OR REPLACES 1 - GET /tags").seesNo("LEFT OUT")
		u.press("Y").finish().seesNo("in part", "caveat")
		w.wantRoutes("GET /notes")
	})
}

func TestARouteThatIsUntickedKeepsItsPermissionAndIsReported(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.addRoute().press("esc Z right down down right down").sees(">[x] - GET deletes the route:").press("space D Y").finish()
		u.sees("The stage still serves Api/Default/tags/GET", "deploys the API again.")
		w.wantRoutes("GET /notes", "GET /tags")
		u.press("esc Z space D Y").finish().seesNo("NOT LIVE", "caveat")
		if routes := w.servedRoutes(); !slices.Equal(routes, []string{"GET /notes"}) {
			w.Errorf("the stage serves %q after the second rollback", routes)
		}
	})
}

func TestTheRollbackOfAFailureReturnsToTheRoutesOfAPartialDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		isNewPermission := func(resource string) bool { return strings.Contains(resource, "tags/GET/Permission") }
		routeOnly := slices.DeleteFunc(cdkRestAPI(1, "notes", "tags"), isNewPermission)
		w.deploy("shop.yaml", append(cdkRestAPI(1, "notes"), logs("PayLogs", 7))...)
		w.write("shop.yaml", append(routeOnly, logs("PayLogs", 7))...)
		w.deployOnly("shop.yaml", cdkID("Api/Default/tags/GET"))
		routes := w.servedRoutes()
		permissions := len(w.cloud.State().Functions[0].Policy)
		w.failWith(cdkRestAPI(1, "notes", "tags")...)
		w.open("").size(120, 40).press("Z D Y").finish()
		if got := w.servedRoutes(); !slices.Equal(got, routes) {
			w.Errorf("the stage serves %q, and served %q before the failed deploy", got, routes)
		}
		if got := len(w.cloud.State().Functions[0].Policy); got != permissions {
			w.Errorf("the function has %d permissions, and had %d before the failed deploy", got, permissions)
		}
	})
}

// samRestAPI returns what SAM makes of a function with one Api event.
func samRestAPI(release int, path string) []string {
	deployment := fmt.Sprint("Deployment", release)
	return []string{role("Web", ""), function("Web", 128, "pass"),
		"Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop, Body: {paths: {" + path +
			": {get: {x-amazon-apigateway-integration: {uri: !GetAtt WebFn.Arn}}}}}}}",
		"Invoke: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref WebFn, Action: 'lambda:InvokeFunction', " +
			"Principal: apigateway.amazonaws.com, SourceArn: !Sub 'arn:aws:execute-api:eu-west-1:123456789012:${Api}/*/GET" + path + "'}}",
		deployment + ": {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api}}",
		"Stage: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: prod, DeploymentId: !Ref " + deployment + "}}",
	}
}

// movePath releases the path /new in place of /old, and opens the plan of the rollback.
func (w *world) movePath() *user {
	u := w.edited(samRestAPI(1, "/old"), samRestAPI(2, "/new")).size(120, 40)
	return u.press("D Y").finish().wait(time.Hour).press("Z")
}

// wantPath checks the path that the stage serves, and the sorted paths that the function permits.
func (w *world) wantPath(served string, permitted ...string) {
	w.Helper()
	state := w.cloud.State()
	var paths []string
	for _, statement := range state.Functions[0].Policy {
		paths = append(paths, "/"+path.Base(statement.SourceARN))
	}
	slices.Sort(paths)
	if !slices.Equal(paths, permitted) {
		w.Errorf("the function permits %q, want %q", paths, permitted)
	}
	for _, r := range state.Resources {
		if publication := state.ServedBy(r); publication != nil && !strings.Contains(fmt.Sprint(publication.Frozen), served) {
			w.Errorf("the stage serves %v, want %s", publication.Frozen, served)
		}
	}
}

const lacksPermission = "Until the permission Invoke is restored"

func TestZDAndYRestoreARouteWithItsPermission(t *testing.T) { // S90
	inWorld(t, func(w *world) {
		u := w.movePath().press("D").sees("OPENS ACCESS", "+- Invoke replaces it").seesNo("LEFT OUT", lacksPermission)
		u.press("Y").finish().seesNo("caveat")
		w.wantPath("/old", "/old")
	})
}

func TestARouteWaitsForItsUntickedPermission(t *testing.T) { // S91
	inWorld(t, func(w *world) {
		u := w.movePath().on("Invoke").press("space D").sees("waits for Invoke")
		u.on("Api").sees("must change together with Invoke").seesNo(lacksPermission)
		w.wantPath("/new", "/new")
	})
}

func TestARollbackWarnsOfARouteThatIsLiveWithoutItsPermission(t *testing.T) { // S91
	ofStage := func(resource string) string { return strings.Replace(resource, "${Api}/*/", "${Api}/${Stage}/", 1) }
	app := func(release int, path string) []string {
		return append(lists.Map(samRestAPI(release, path), ofStage), role("Mail", "Description: "+path))
	}
	inWorld(t, func(w *world) {
		u := w.edited(app(1, "/old"), app(2, "/new")).size(120, 40)
		u.press("D Y").finish().wait(time.Hour)
		w.fault(awssim.Denied, "AddPermission", 1) // A permission that names the stage can only follow it.
		u.press("Z").on("MailRole").press("space D Y").finish().sees("rollback failed", "lambda:AddPermission")
		u.size(110, 40).press("P").on("MailRole").press("B").on("Invoke").sees(lacksPermission).press("space D").sees("NOT TICKED", lacksPermission)
		u.press("Y").finish().sees("caveat", lacksPermission)
		w.wantPath("/old", "/new")
	})
}

func TestARollbackOfARouteWaitsForItsUntickedStage(t *testing.T) { // S90
	inWorld(t, func(w *world) {
		w.movePath().on("Api").press("right down").sees(">[x] ~ Stage").press("space D").sees("waits for Stage").asked(false)
		w.wantPath("/new", "/new")
	})
}

func TestRowsClaimNeitherUnsentCodeNorAnOutdatedValue(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Web", ""), function("Web", 512, "v1"))
		w.write("shop.yaml", role("Web", ""), function("Web", 640, "v2"))
		w.fault(awssim.Denied, "UpdateFunctionCode", -1)
		keepsNewMemory := awssim.Fault{Operation: "UpdateFunctionConfiguration", Kind: awssim.Denied, Skip: 1}
		w.cloud.AddFault(keepsNewMemory)
		u := w.open("shop.yaml").size(120, 40).press("D Y").finish().press("Z D Y").finish()
		u.sent("UpdateFunctionConfiguration", "UpdateFunctionCode", "UpdateFunctionConfiguration", "UpdateFunctionConfiguration")
		u.sees("code restored if changed, memory 640 → 512", "sent again unless AWS still has it")

		// AWS has 640 again, but so would a read that lags behind the rollback.
		w.cloud.AddFault(keepsNewMemory)
		u.press("P").on("WebFn").press("space D Y").enters("rolled-back").finish()
		u.saves("shop.yaml", "v2", "v3").press("P").sees("code v1 → v3, memory set to 640")
	})
}

func TestARowThatIsDoneInPartHasNoCheckMark(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.addRoute().press("Z right down space D Y").finish()
		result := u.m.top().(*runScreen) // Return to the moment before the stored steps split the row.
		result.edits.stored = nil
		result.edits.hasSteps = false
		result.arrange()
		u.sees("· - GET /tags deletes the route 2 of 3 done")
	})
}

func TestAnEditThatIsDoneInPartDoesNotCountAsDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.edited(cdkRestAPI(1, "notes"), cdkRestAPI(2, "notes", "tags")).size(120, 40)
		u.on("GET /tags").press("right down space D Y").finish()
		u.sees("deployed: 0 of 1 edit, 1 in part")
	})
}

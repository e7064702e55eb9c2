package scenarios

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// A release removes a route from its stage, because the route is deleted just before the new deployment (S60).

const routeType = "AWS::ApiGateway::Method"

// routedAPI has a path with a method for each name, and a deployment with a logical ID of its own for each release.
type routedAPI func(release int, paths ...string) string

// withStageResource declares the stage, as the CDK does.
func withStageResource(release int, paths ...string) string {
	return apiWithPaths(paths) + fmt.Sprintf(`
  Release%d: {Type: AWS::ApiGateway::Deployment, DependsOn: [%s], Properties: {RestApiId: !Ref Api}}
  Live: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: live, DeploymentId: !Ref Release%[1]d}}`,
		release, strings.Join(paths, ", "))
}

// withStageName lets the deployment create the stage, as the Serverless Framework does.
func withStageName(release int, paths ...string) string {
	return apiWithPaths(paths) + fmt.Sprintf(`
  Release%d: {Type: AWS::ApiGateway::Deployment, DependsOn: [%s], Properties: {RestApiId: !Ref Api, StageName: live}}`,
		release, strings.Join(paths, ", "))
}

var routedAPIs = map[string]routedAPI{"a stage resource": withStageResource, "a stage name": withStageName}

func apiWithPaths(paths []string) string {
	text := "Resources:\n  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}"
	for _, path := range paths {
		text += fmt.Sprintf(`
  %[1]sPath:
    Type: AWS::ApiGateway::Resource
    Properties: {RestApiId: !Ref Api, ParentId: !GetAtt Api.RootResourceId, PathPart: %[1]s}
  %[1]s:
    Type: AWS::ApiGateway::Method
    Properties: {RestApiId: !Ref Api, AuthorizationType: NONE, ResourceId: !Ref %[1]sPath, HttpMethod: GET, Integration: {Type: MOCK}}`, path)
	}
	return text
}

// servedPaths returns the sorted paths that the only stage serves.
func (w world) servedPaths() string {
	served := w.Cloud.State().ServedBy(w.objects("AWS::ApiGateway::Stage")[0])
	if served == nil {
		return ""
	}
	return strings.ReplaceAll(strings.Join(slices.Sorted(maps.Keys(served.Frozen)), " "), "GET /", "")
}

func (w world) wantRoutes(served string, declared int) {
	w.Helper()
	w.want("the paths that the stage serves", w.servedPaths(), served)
	if got := len(w.objects(routeType)); got != declared {
		w.Errorf("the API has %d routes, want %d", got, declared)
	}
}

func (w world) wantNoCaveat(out string) {
	w.Helper()
	if strings.Contains(out, "caveat") || strings.Contains(out, "NOT LIVE") {
		w.Errorf("the command has a caveat:\n%s", out)
	}
}

// appOfCommands returns a new application with the store that commands use.
func (w world) appOfCommands(cloud http.RoundTripper) *app.App {
	a := rig.NewApp(w.Dir, cloud)
	a.StorePath = filepath.Join(w.Dir, ".reclaim")
	return a
}

// lastRun returns the latest run of the stack web.
func (w world) lastRun() record.Run {
	w.Helper()
	a := w.appOfCommands(w.Cloud)
	change, err := rig.Plan(w.Context(), a, rig.Request{Target: filepath.Join(w.Dir, "web.yaml")})
	w.Must(err)
	runs, err := a.Runs(w.Context(), change.Plan.Stack)
	w.Must(err)
	w.Must(a.Close())
	return runs[len(runs)-1]
}

const (
	deployWeb  = "deploy --stack web --allow-revisions --move none"
	undoUpdate = " --undo-updates"

	keepsRevisions = " --allow-revisions=false"
	// aDayLater is when --yes no longer deletes what a live release has created.
	aDayLater = 25 * time.Hour
)

func forEachRoutedAPI(t *testing.T, test func(w world, api routedAPI)) {
	for name, api := range routedAPIs {
		t.Run(name, func(t *testing.T) {
			testtool.Long(t)
			inWorld(t, func(w world) { test(w, api) })
		})
	}
}

func TestADeploymentWaitsForTheApprovalOfARoutesDelete(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart", "Old", "Older"))
		routes := w.json(w.objects(routeType))
		out := w.command(deploy.ExitBlocked, deployWeb+" --allow-delete Older", api(2, "Cart", "New"))
		w.wantText(out, "needs --allow-delete Old")
		w.wantRoutes("Cart Old Older", 3)
		w.want("the routes, which wait with their deployment (S61)", w.json(w.objects(routeType)), routes)

		w.wantNoCaveat(w.command(deploy.ExitDone, deployWeb+anyDelete, api(2, "Cart", "New")))
		w.wantRoutes("Cart New", 2)
	})
}

func TestAnAutomaticRollbackRestoresADeletedRoute(t *testing.T) { // S24
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		const rollsBack = deployWeb + anyDelete + " --on-failure rollback" + undoUpdate
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart", "Old"))
		w.command(deploy.ExitError, rollsBack, api(2, "Cart", "New")+failsAfter("Release2"))
		w.wantRoutes("Cart Old", 2)

		withOtherVerb := strings.Replace(api(2, "Cart", "Old"), "OldPath, HttpMethod: GET", "OldPath, HttpMethod: PUT", 1)
		w.command(deploy.ExitError, rollsBack+" --allow-replace Old", withOtherVerb+failsAfter("Release2"))
		w.wantRoutes("Cart Old", 2)

		withOtherPath := strings.Replace(api(2, "Cart", "Old"), "PathPart: Old", "PathPart: Other", 1)
		w.command(deploy.ExitError, rollsBack+" --allow-replace *", withOtherPath+failsAfter("Release2"))
		w.wantRoutes("Cart Old", 2)

		w.command(deploy.ExitDone, deployWeb+" --allow-replace Old", withOtherVerb)
		w.wantRoutes("Cart PUT /Old", 2)
	})
}

func TestARollbackRestoresTheStageWithoutAnApprovalToDelete(t *testing.T) { // S91
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		edited := strings.ReplaceAll(api(2, "Cart", "New"), "Type: MOCK", "Type: MOCK, TimeoutInMillis: 500")
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart"))
		w.command(deploy.ExitDone, deployWeb, edited)
		rollBack := "rollback " + w.lastRun().ID + undoUpdate
		time.Sleep(aDayLater)

		w.wantSays(w.command(deploy.ExitBlocked, rollBack, ""), words.RollbackKeepsRoute)
		w.wantRoutes("Cart New", 2)
		served := w.Cloud.State().ServedBy(w.objects("AWS::ApiGateway::Stage")[0])
		if strings.Contains(w.json(served.Frozen["GET /Cart"]), "500") {
			w.Errorf("the stage still serves the release: %s", w.json(served.Frozen))
		}

		w.wantNoCaveat(w.command(deploy.ExitDone, rollBack+anyDelete, ""))
		w.wantRoutes("Cart", 1)
	})
}

func TestARollbackWhoseDeploymentFailsCanStillTakeARouteOffTheStage(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart"))
		w.command(deploy.ExitDone, deployWeb, api(2, "Cart", "New"))
		rollBack := "rollback " + w.lastRun().ID + undoUpdate
		time.Sleep(aDayLater)

		w.Cloud.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Denied})
		out := w.command(deploy.ExitBlocked, rollBack, "")
		if testtool.Says(out, words.RollbackKeepsRoute.With()) {
			w.Errorf("the rollback created no deployment, but says that one has kept the route:\n%s", out)
		}
		w.command(deploy.ExitDone, rollBack+anyDelete, "")
		w.wantRoutes("Cart", 1)
	})
}

func TestTheRollbackOfAFailedReleaseRestoresTheStageWithOnlyYes(t *testing.T) { // S91
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart", "Old"))
		withOtherVerb := strings.Replace(api(2, "Cart", "New"), "CartPath, HttpMethod: GET", "CartPath, HttpMethod: PUT", 1)
		w.command(deploy.ExitError, deployWeb+anyDelete+" --allow-replace Cart", withOtherVerb+failsAfter("Release2"))
		rollBack := "rollback " + w.lastRun().ID + undoUpdate + " --allow-revisions"
		w.command(deploy.ExitBlocked, rollBack, "")
		w.wantRoutes("Cart Old", 2) // The new route is gone, and the replaced one waits for its approval.
		w.command(deploy.ExitDone, rollBack+anyDelete+" --allow-replace Cart", "")
		w.wantRoutes("Cart Old", 2)
	})
}

func TestAnApprovedRollbackTakesANewRouteOutOfTheStage(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart"))
		w.command(deploy.ExitDone, deployWeb, api(2, "Cart", "New"))
		w.command(deploy.ExitDone, "rollback "+w.lastRun().ID+undoUpdate+anyDelete, "")
		w.wantRoutes("Cart", 1)
	})
}

func TestADeploymentWaitsForRoutesThatItDoesNotDependOn(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.command(deploy.ExitDone, deployWeb, withStageName(1, "Cart", "Old"))
		w.command(deploy.ExitDone, deployWeb+anyDelete, strings.Replace(withStageName(2, "Cart", "New"), "[Cart, New]", "[]", 1))
		w.wantRoutes("Cart New", 2)
	})
}

func TestARouteThatIsLetGoStaysInTheNewDeployment(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.command(deploy.ExitDone, deployWeb, withStageResource(1, "Cart", "Old"))
		w.wantNoCaveat(w.command(deploy.ExitDone, deployWeb+" --decide Old=let-go", withStageResource(2, "Cart")))
		w.wantRoutes("Cart Old", 2)
	})
}

func TestADeploymentOfASharedAPIDeletesOnlyItsOwnStacksRoutes(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		const exports = `
Outputs:
  Api: {Value: !Ref Api, Export: {Name: api}}
  Root: {Value: !GetAtt Api.RootResourceId, Export: {Name: root}}`
		onSharedAPI := strings.NewReplacer("\n  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}", "",
			"!Ref Api", "!ImportValue api", "!GetAtt Api.RootResourceId", "!ImportValue root").Replace
		w.command(deploy.ExitDone, "deploy --stack shop", withStageName(1, "Cart")+exports)
		w.command(deploy.ExitDone, deployWeb, onSharedAPI(withStageName(1, "Home", "Old")))
		w.command(deploy.ExitDone, deployWeb+anyDelete, onSharedAPI(withStageName(2, "Home")))
		w.wantRoutes("Cart Home", 2)
	})
}

func TestAFailedDeleteOfARouteLeavesTheOldDeploymentInService(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		w.command(deploy.ExitDone, deployWeb, api(1, "Cart", "Old"))
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteResource", Kind: awssim.Denied})
		w.command(deploy.ExitError, deployWeb+anyDelete, api(2, "Cart", "New"))
		w.wantRoutes("Cart Old", 3)
		w.command(deploy.ExitDone, deployWeb+anyDelete, api(2, "Cart", "New"))
		w.wantRoutes("Cart New", 2)
	})
}

// mortalCloud sends the changing calls of a run that can be killed.
type mortalCloud struct {
	cloud *awssim.Server
	life  *rig.Life
}

func (c mortalCloud) RoundTrip(r *http.Request) (*http.Response, error) {
	if rig.Changes(r) {
		return c.life.Change(r, c.cloud.RoundTrip)
	}
	return c.cloud.RoundTrip(r)
}

// killDeploy is killRun for the deploy of a template.
func (w world) killDeploy(template string, n int32) (wasKilled bool) {
	w.Helper()
	return w.killRun(n, func(ctx context.Context, a *app.App) (*prepare.Change, error) {
		return rig.Plan(ctx, a, rig.Request{Target: w.WriteFile("web.yaml", template)})
	})
}

// killRollback is killRun for the rollback of a run and its updates.
func (w world) killRollback(run string, n int32) (wasKilled bool) {
	w.Helper()
	return w.killRun(n, func(ctx context.Context, a *app.App) (*prepare.Change, error) {
		return rig.PlanRollback(ctx, a, run, true)
	})
}

// killRun runs a plan, and kills the run at its nth commit, call or response. It returns false if the run has fewer of
// those.
func (w world) killRun(n int32, makePlan func(context.Context, *app.App) (*prepare.Change, error)) (wasKilled bool) {
	w.Helper()
	var occasions atomic.Int32
	life, ctx := rig.NewLife(func() bool { return occasions.Add(1) == n })
	defer life.End()
	a := w.appOfCommands(mortalCloud{w.Cloud, life})
	a.Parallel = 1
	life.Bind(&a.Env)
	change, err := makePlan(ctx, a)
	w.Must(err)
	_, err = rig.Apply(ctx, a, change, rig.Approved(change), prepare.Control{})
	wasKilled = ctx.Err() != nil
	if !wasKilled {
		w.Must(err)
	}
	w.Must(a.Close())
	time.Sleep(time.Hour)
	return wasKilled
}

// killAtEachPoint kills a release that removes the route Old at each point, and recovers. It then calls finish.
func killAtEachPoint(t *testing.T, finish func(w world, api routedAPI, killed record.Run)) {
	testtool.Long(t)
	t.Parallel()
	for name, api := range routedAPIs {
		killAt := func(w world, point int32) (wasKilled bool) {
			w.Logf("with %s, killed at point %d", name, point)
			w.command(deploy.ExitDone, deployWeb, api(1, "Cart", "Old"))
			if !w.killDeploy(api(2, "Cart"), point) {
				return false
			}
			killed := w.lastRun()
			w.wantOldOrNewRelease(killed)
			w.command(deploy.ExitDone, "recover web --take-lock "+killed.ID, "")
			finish(w, api, killed)
			return true
		}
		forEachKillPoint(t, killAt)
	}
}

// forEachKillPoint calls killAt with a new world and the next point, until the run ends before that point.
func forEachKillPoint(t *testing.T, killAt func(w world, point int32) (wasKilled bool)) {
	var point int32
	for wasKilled := true; wasKilled; {
		point++
		synctest.Test(t, func(t *testing.T) { wasKilled = killAt(world{library.New(t)}, point) })
	}
	testtool.WantPlayed(t, "kills", int(point), 10)
}

// wantOldOrNewRelease checks that the stage serves one whole release, and that the killed run is live only with the new one.
func (w world) wantOldOrNewRelease(killed record.Run) {
	w.Helper()
	if killed.Outcome() != record.RunUnfinished || w.servedPaths() != "Cart Old" {
		w.wantRoutes("Cart", 1)
	}
}

func TestAKilledReleaseThatRemovesARouteCanBeContinued(t *testing.T) {
	killAtEachPoint(t, func(w world, api routedAPI, _ record.Run) {
		w.command(deploy.ExitDone, deployWeb+anyDelete, api(2, "Cart"))
		w.wantRoutes("Cart", 1)
	})
}

func TestAKilledReleaseThatRemovesARouteCanBeRolledBack(t *testing.T) { // S24
	killAtEachPoint(t, func(w world, _ routedAPI, killed record.Run) {
		rollBack := "rollback " + killed.ID + undoUpdate + " --allow-revisions"
		if w.servedPaths() == "Cart" { // The clean-up may have begun.
			rollBack += " --recreate"
		}
		w.command(deploy.ExitDone, rollBack, "")
		w.wantRoutes("Cart Old", 2)
	})
}

func TestAKilledRollbackThatRestoresAReplacedRouteCanBeRepeated(t *testing.T) { // S24
	testtool.Long(t)
	t.Parallel()
	withOtherVerb := strings.Replace(withStageResource(2, "Cart"), "HttpMethod: GET", "HttpMethod: PUT", 1)
	forEachKillPoint(t, func(w world, point int32) (wasKilled bool) {
		w.Logf("killed at point %d", point)
		w.command(deploy.ExitDone, deployWeb, withStageResource(1, "Cart"))
		w.command(deploy.ExitError, deployWeb+" --allow-replace Cart", withOtherVerb+failsAfter("Release2"))
		failed := w.lastRun().ID
		if !w.killRollback(failed, point) {
			return false
		}
		rollBack := "rollback " + failed + undoUpdate + anyDelete + " --allow-revisions --allow-replace Cart"
		w.command(deploy.ExitDone, rollBack+" --take-lock "+w.lastRun().ID, "")
		w.wantRoutes("Cart", 1)
		return true
	})
}

func TestACanaryDeploymentLeavesItsStageAlone(t *testing.T) { // S92
	testtool.Long(t)
	inWorld(t, func(w world) {
		const canary = `
  Canary:
    Type: AWS::ApiGateway::Deployment
    Properties: {RestApiId: !Ref Api, StageName: live, DeploymentCanarySettings: {PercentTraffic: 10}}`
		w.command(deploy.ExitDone, deployWeb, withStageName(1, "Cart"))
		withNewRoute := strings.Replace(withStageName(1, "Cart", "New"), "[Cart, New]", "[Cart]", 1)
		w.command(deploy.ExitDone, deployWeb, withNewRoute+canary)
		w.wantRoutes("Cart", 2)

		out := w.command(deploy.ExitDone, deployWeb+anyDelete, apiWithPaths([]string{"Cart", "New"})+canary)
		w.wantSays(out, words.StageKeepsServing)
		w.wantRoutes("Cart", 2)
	})
}

// The failed release is a revert, which has returned the stage to a deployment whose delete was denied (S23, S89).
func TestAnAutomaticRollbackReturnsToTheDeploymentThatARevertHasLeft(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		const refused = "\n  Bad: {Type: AWS::Logs::LogGroup, DependsOn: Live, Properties: {KmsKeyId: nonsense}}"
		api := func(route string) string {
			return fmt.Sprintf(`Resources:
  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop, Body: {paths: {/%s: {get: {}}}}}}
  Release: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api}}
  Live: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: live, DeploymentId: !Ref Release}}`, route)
		}
		w.command(deploy.ExitDone, deployWeb, api("old"))
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteResource", Kind: awssim.Denied})
		w.command(deploy.ExitError, deployWeb, api("new"))

		w.wantNoCaveat(w.command(deploy.ExitError, deployWeb+" --on-failure rollback", api("old")+refused))
		w.wantIn(w.Cloud.State().ServedBy(w.objects("AWS::ApiGateway::Stage")[0]).Frozen, "/new")
	})
}

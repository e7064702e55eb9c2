package scenarios

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// A deployment's record says what the deployment has copied (S23, S89).

// withCheckout makes the route Order call a function with a generated name.
func withCheckout(api string) string {
	const call = "OrderPath, HttpMethod: GET, Integration: {Type: AWS_PROXY, Uri: !GetAtt Checkout.Arn}"
	return strings.Replace(api, "OrderPath, HttpMethod: GET, Integration: {Type: MOCK}", call, 1) + `
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
  Checkout:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Code: {ZipFile: pass}}`
}

func (w world) servedRoutes() string {
	return w.json(w.Cloud.State().ServedBy(w.objects("AWS::ApiGateway::Stage")[0]).Frozen)
}

// wantPlanToPublish checks that a template replaces an outdated deployment. Only JSON has a row for every deployment.
func (w world) wantPlanToPublish(template string) {
	w.Helper()
	args := []string{"plan", w.WriteFile("web.yaml", template), "--json"}
	w.wantSays(w.runCommand(w.Cloud, deploy.ExitDone, args), words.Publishes)
}

func TestARevertReplacesADeploymentWhoseFunctionWasDeleted(t *testing.T) {
	for _, approval := range []string{
		"--allow-revisions --allow-delete Release2",
		"--allow-delete Release1,Release2",
		"--allow-delete AWS::ApiGateway::Deployment --no-refresh",
	} {
		t.Run(approval, func(t *testing.T) {
			forEachRoutedAPI(t, func(w world, api routedAPI) {
				const command = "deploy --stack web --move none "
				good := strings.Replace(withCheckout(api(1, "Cart", "Order")), "[Cart, Order]", "[]", 1)
				w.command(deploy.ExitDone, command, good)
				w.command(deploy.ExitBlocked, command+"--allow-delete Order,OrderPath,Checkout,Role"+keepsRevisions, api(2, "Cart"))

				w.wantPlanToPublish(good)
				w.command(deploy.ExitBlocked, command+"--all-or-nothing"+keepsRevisions, good)
				w.wantNoCaveat(w.command(deploy.ExitDone, command+approval, good))
				w.wantText(w.servedRoutes(), w.Cloud.State().Functions[0].Name)
				w.wantText(w.command(deploy.ExitDone, command, good), "No changes.")
			})
		})
	}
}

// withSecondStage pins the deployment, so that an edit of a route does not publish it.
func withSecondStage(release int, paths ...string) string {
	return withStageResource(release, paths...) + fmt.Sprintf(`
  Test: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: test, DeploymentId: !Ref Release%d}}`, release)
}

func TestARevertReplacesAPinnedDeploymentThatItsStagesReturnTo(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		const command = "deploy --stack web --move none "
		good := strings.Replace(withCheckout(withSecondStage(1, "Cart", "Order")), "[Cart, Order]", "[]", 1)
		w.command(deploy.ExitDone, command, good)
		const leavesRelease1 = "--allow-delete Order,OrderPath,Checkout,Role --allow-unguarded Checkout"
		w.command(deploy.ExitBlocked, command+leavesRelease1+keepsRevisions, withSecondStage(2, "Cart"))

		w.wantNoCaveat(w.command(deploy.ExitDone, command+"--allow-delete Release1,Release2", good))
		w.wantText(w.servedRoutes(), w.Cloud.State().Functions[0].Name)
	})
}

func TestTheFirstEditAfterAnUpgradeLeavesAPinnedDeploymentALastingCaveat(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		template := withSecondStage(1, "Cart")
		w.commandOfVersion05(deploy.ExitDone, deployWeb, template)
		w.wantSays(w.command(deploy.ExitDone, deployWeb, withAuthorization(template)), words.StageNotLive)
		w.wantSays(w.command(deploy.ExitDone, deployWeb, withAuthorization(template)), words.StageNotLive)
		w.wantNoCaveat(w.command(deploy.ExitDone, deployWeb, template))
	})
}

// The second attempt repeats the first request, so the deployment may be from before or after the fix.
func TestAFixIsServedWhereverItsReleaseWasKilled(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	withTimeout := func(millis string) string {
		return strings.Replace(withStageResource(2, "Cart"), "Type: MOCK", "Type: MOCK, TimeoutInMillis: "+millis, 1)
	}
	forEachKillPoint(t, func(w world, point int32) (wasKilled bool) {
		w.Logf("killed at point %d", point)
		w.command(deploy.ExitDone, deployWeb, withStageResource(1, "Cart"))
		if !w.killDeploy(withTimeout("5001"), point) {
			return false
		}
		killed := w.lastRun()
		out := w.command(deploy.ExitDone, deployWeb+" --take-lock "+killed.ID, withTimeout("7001"))
		w.wantNoCaveat(out)
		w.wantText(w.servedRoutes(), "7001")
		return true
	})
}

// storeOfVersion05 writes records as Reclaim 0.5 does, which drops the members that it does not know.
type storeOfVersion05 struct{ workspace.Store }

func (s storeOfVersion05) Write(ctx context.Context, fence record.Fence, write func(record.Tx) error) error {
	return s.Store.Write(ctx, fence, func(tx record.Tx) error { return write(txOfVersion05{tx}) })
}

type txOfVersion05 struct{ record.Tx }

func (tx txOfVersion05) PutRecord(r *record.Record, step record.Step) error {
	r.Contents = nil
	return tx.Tx.PutRecord(r, step)
}

func (tx txOfVersion05) DropRecord(r *record.Record, tombstone *record.Tombstone, step record.Step) error {
	if tombstone != nil {
		tombstone.Contents = nil
	}
	return tx.Tx.DropRecord(r, tombstone, step)
}

// commandOfVersion05 is like command, but stores what Reclaim 0.5 stored.
func (w world) commandOfVersion05(exit int, line, template string) string {
	w.Helper()
	a := rig.NewApp(w.Dir, w.Cloud)
	open := a.OpenStore
	a.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
		st, err := open(location, o)
		return storeOfVersion05{st}, err
	}
	args := strings.Fields(line + " --yes --scope 123456789012/eu-west-1")
	return w.runCommandIn(a.Env, exit, append(args, w.WriteFile("web.yaml", template)))
}

func withAuthorization(template string) string {
	return strings.Replace(template, "AuthorizationType: NONE", "AuthorizationType: AWS_IAM", 1)
}

func TestAnUpgradePublishesOnlyWithTheFirstEdit(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		template := api(1, "Cart")
		w.commandOfVersion05(deploy.ExitDone, deployWeb, template)
		w.wantText(w.command(deploy.ExitDone, deployWeb, template), "No changes.")
		w.wantPlanToPublish(withAuthorization(template))
		w.command(deploy.ExitDone, deployWeb, withAuthorization(template))
		w.wantText(w.servedRoutes(), "AWS_IAM")
		w.wantText(w.command(deploy.ExitDone, deployWeb, withAuthorization(template)), "No changes.")
		w.wantNoCaveat(w.command(deploy.ExitDone, deployWeb, template))
	})
}

func TestAnEditThatFailedToGoLiveBeforeAnUpgradeIsPublished(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		template := withStageResource(1, "Cart")
		w.commandOfVersion05(deploy.ExitDone, deployWeb, template)
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Denied})
		w.commandOfVersion05(deploy.ExitError, deployWeb, withAuthorization(template))
		w.wantNoCaveat(w.command(deploy.ExitDone, deployWeb, withAuthorization(template)))
		w.wantText(w.servedRoutes(), "AWS_IAM")
	})
}

func TestAFailedReleaseFromBeforeAnUpgradeIsRevertedOrRolledBack(t *testing.T) {
	const command = deployWeb + anyDelete
	t.Run("reverted", func(t *testing.T) {
		forEachRoutedAPI(t, func(w world, api routedAPI) {
			w.commandOfVersion05(deploy.ExitDone, command, api(1, "Cart"))
			w.commandOfVersion05(deploy.ExitError, command, withAuthorization(api(2, "Cart"))+failsAfter("Release2"))
			w.wantNoCaveat(w.command(deploy.ExitDone, command, api(1, "Cart")))
			w.wantRoutes("Cart", 1)
		})
	})
	t.Run("rolled back", func(t *testing.T) {
		forEachRoutedAPI(t, func(w world, api routedAPI) {
			w.commandOfVersion05(deploy.ExitDone, command, api(1, "Cart"))
			w.Cloud.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Denied})
			w.commandOfVersion05(deploy.ExitError, command, withAuthorization(api(2, "Cart")))
			w.wantNoCaveat(w.command(deploy.ExitDone, "rollback "+w.lastRun().ID+undoUpdate+anyDelete, ""))
			w.wantNoCaveat(w.command(deploy.ExitDone, command, api(1, "Cart")))
			w.wantText(w.command(deploy.ExitDone, command, api(1, "Cart")), "No changes.")
		})
	})
}

// The route's edit waits for its function, so the run has no reason to store the contents of the older version's deployment.
func TestAnUnapprovedReleaseAfterAnUpgradeCountsAsNotStarted(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		w.commandOfVersion05(deploy.ExitDone, deployWeb, withCheckout(api(1, "Order")))
		renamed := strings.Replace(withCheckout(api(2, "Order")), "Runtime:", "FunctionName: pay, Runtime:", 1)
		w.command(deploy.ExitBlocked, deployWeb, renamed)
		w.wantText(w.runCommand(w.Cloud, deploy.ExitDone, []string{"history", "web"}), "not approved (exit 4)")
	})
}

package scenarios

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/store"
)

// S4
func TestOwnershipTagsNeverRunAnUpdateHandler(t *testing.T) {
	testtool.Long(t)
	for name, denied := range map[string][]string{"allowed": nil, "denied": {"TagResources", "UntagResources"}} {
		t.Run(name, func(t *testing.T) {
			inTagWorld(t, func(w tagWorld) { playOwnershipChanges(w, denied) })
		})
	}
}

// playOwnershipChanges runs each command that changes ownership, without editing a property.
func playOwnershipChanges(w tagWorld, denied []string) {
	w.deny(denied...)
	after := func(step, address string) {
		w.Helper()
		if updates := w.sent("UpdateResource"); len(updates) > 0 {
			w.Fatalf("%s has sent an update: %v", step, updates[0].Params)
		}
		if len(denied) > 0 {
			address = ""
		}
		w.want("the address after "+step, tagOn(w.only(databaseType), resource.TagResource), address)
		w.wantIn(w.only(pipeType), "only-urgent")
	}
	queue := "Work: " + plainQueue
	all := []string{"Orders: " + retainedDatabase, "Pipe: " + filteredPipe, "Api: " + restAPI, "Pool: " + userPool, queue}
	w.createStack(all...)
	takeOver := "--take-over=Orders=" + w.only(databaseType).ID

	w.importStack(0, "--keep-stack")
	after("a trial", "Orders")
	w.approved(0, "destroy", "shop")
	after("the trial's end", "")
	w.importStack(0)
	after("an import", "Orders")

	w.declare("Sales: "+retainedDatabase, "Filter: "+filteredPipe, "Front: "+restAPI, "Users: "+userPool, queue)
	moved := w.deploy(0, "--move=Orders=Sales", "--move=Pipe=Filter", "--move=Api=Front", "--move=Pool=Users")
	after("a move", "Sales")
	w.wantNoChanges()
	run := runID.FindStringSubmatch(moved)[1]
	w.approved(0, "rollback", run, "--undo-updates")
	after("the move's rollback", "Orders")

	w.declare(all[1:]...)
	w.deploy(0, "--end-hold", run)
	after("a retain", "Orders")
	w.declare(all...)
	w.deploy(0, takeOver)
	after("a take-over", "Orders")

	w.Cloud.AddFault(awssim.Fault{Operation: "UntagQueue", Kind: awssim.Expired}) // The export stops in its last step.
	w.approved(1, "export", "shop", "--to-cloudformation")
	w.approved(0, "export", "shop", "--to-cloudformation", "--cancel")
	after("a cancelled export", "Orders")
	w.wantNoChanges()
	w.approved(0, "export", "shop", "--to-cloudformation")
	after("an export", "")
}

func TestOwnershipTagsThatAreMissingGetOneWarningAndJoinNoUpdate(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.createStack("Pipe: "+filteredPipe, "Api: "+restAPI)
		out := w.importStack(0)
		w.wantSays(out, words.TagsNotSet, words.TagsNeedARN, words.ImportEndsHooks)
		w.wantText(out, "urgent (reclaim:resource=Pipe)")
		w.want("warnings", strings.Count(out, "reclaim:store="), "1")
		w.wantSent("TagResources", 1) // The pipe's internal error is not retried.

		w.declare("Pipe: "+filteredPipe, "Front: "+strings.Replace(restAPI, "store", "front", 1))
		w.deploy(0, "--move=Api=Front")
		w.wantSent("UpdateResource", 1)
		w.want("the API's address", tagOn(w.only("AWS::ApiGateway::RestApi"), resource.TagResource), "")
	})
}

func TestOwnershipTagsOfAMoveAreTriedOnceAndThenWaitForARealUpdate(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.declare("Pipe: " + filteredPipe)
		w.deploy(0)
		w.declare("Filter: " + filteredPipe)
		w.wantSays(w.deploy(0, "--move=Pipe=Filter"), words.TagsNotSet)
		w.wantNoChanges()
		w.wantSent("UpdateResource", 0)

		w.declare("Filter: " + strings.Replace(filteredPipe, ":out", ":other", 1))
		w.deploy(0)
		w.want("the address after an edit", tagOn(w.only(pipeType), resource.TagResource), "Filter")
		w.declare("Last: " + filteredPipe)
		w.deploy(0, "--move=Filter=Last")
		w.want("the address after a move with an edit", tagOn(w.only(pipeType), resource.TagResource), "Last")
		w.wantSent("TagResources", 1)
		w.wantSent("UpdateResource", 2)
	})
}

// S88
func TestOwnershipTagsOfAMoveDoNotClearTheFailureOfAnEdit(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.declare("Pool: " + userPool)
		w.deploy(0)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.NotStabilized})
		w.deploy(1, "--tags", "team=sales")
		w.declare("Users: " + userPool)
		w.wantSays(w.deploy(4, "--move=Pool=Users", "--tags", "team=sales"), words.WillBeBlocked)
		w.wantSent("UpdateResource", 1)
	})
}

func TestOwnershipTagsThatFailedInAnEarlierReleaseNoLongerBlockTheStack(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.declare("Api: " + restAPI)
		w.deploy(0)
		w.declare("Front: " + restAPI)
		w.deploy(0, "--move=Api=Front")
		w.editRecord(func(r *record.Record) {
			r.Status = record.Updating
			r.Pending = r.Params
			r.TagsBehind = true
			r.FailedUpdate = &record.FailedUpdate{Reason: "the API is in use"}
		})
		w.wantSays(w.deploy(0), words.TagsFailureCleared)
		w.wantNoChanges()
		w.wantSent("UpdateResource", 0)
	})
}

// editRecord changes the stack's only record in the store.
func (w tagWorld) editRecord(edit func(*record.Record)) {
	w.Helper()
	a := rig.NewApp(w.Dir, w.Cloud)
	stack, err := a.FindStack(w.Context(), "shop")
	w.Must(err)
	w.Must(a.Close())
	st, err := store.Open(filepath.Join(w.Dir, w.store), store.Options{})
	w.Must(err)
	lock, err := st.Acquire(w.Context(), record.Lock{Stack: stack, RunID: "e-00000001", Verb: record.VerbRecover})
	w.Must(err)
	w.Must(st.Write(w.Context(), lock.Fence(), func(tx record.Tx) error {
		records, _, err := tx.Records(stack)
		if err != nil {
			return err
		}
		edit(&records[0])
		return tx.PutRecord(&records[0], record.Step{Name: record.StepPersist(records[0].ID)})
	}))
	w.Must(st.Release(w.Context(), lock.Fence(), lock.Begun()))
	w.Must(st.Close())
}

func TestOwnershipTagsOfAFormerOwnerAreReplacedByAPlannedUpdateOnlyIfNeeded(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.declare("Orders: "+retainedDatabase, "Pipe: "+filteredPipe)
		w.deploy(0)
		other := w.withStore("other")
		flags := []string{"--stack=copy", "--take-over=Pipe=urgent", "--take-over=Orders=" + w.only(databaseType).ID}
		plan := other.reclaim(0, append([]string{"plan", w.template(), "--json"}, flags...)...)
		w.wantText(plan, "UpdateResource (Tags, SourceParameters) if tagging fails")

		other.deploy(0, flags...)
		for _, r := range []*awssim.Resource{w.only(databaseType), w.only(pipeType)} {
			w.wantText(tagOn(r, resource.TagStack), "copy@")
			w.want("the nonce of "+r.ID, tagOn(r, resource.TagNonce), "")
		}
		for _, update := range w.sent("UpdateResource") {
			w.wantIn(update.Params, pipeType, "only-urgent")
		}
		w.wantSays(w.reclaim(4, "plan", w.template()), words.Retagged)
	})
}

func TestOwnershipTagsOfAFormerOwnerAreNotPatchedWithoutTheTemplate(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.declare("Pipe: " + filteredPipe)
		w.deploy(0)
		other := w.withStore("other")
		w.deny("UpdateResource")
		other.deploy(3, "--stack=copy", "--take-over=Pipe=urgent")
		w.Cloud.ClearFaults()

		out := other.approved(3, "recover", "copy")
		w.wantSays(out, words.TagsNeedTemplate)
		w.wantText(out, "reclaim plan")
		w.wantIn(w.only(pipeType), "only-urgent")
		other.deploy(0, "--stack=copy")
		w.wantIn(w.only(pipeType), "only-urgent", "copy@")
	})
}

func TestOwnershipTagsReachAHundredImportsUnderTheQuota(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		cloud, err := awssim.New(awssim.Config{LikeAWS: true})
		w := tagWorld{world{library.New(t)}, "store"}
		w.Must(err)
		w.Cloud = cloud
		var secrets []string
		for i := range 100 {
			secrets = append(secrets, fmt.Sprintf("Secret%d: {Type: %s}", i, secretType))
		}
		w.createStack(secrets...)
		cloud.AddFault(awssim.Fault{Operation: "TagResources", Kind: awssim.HandlerFails, Code: "ThrottlingException", Times: 10})
		w.importStack(0, "--keep-stack")
		w.want("tagged secrets", strings.Count(w.json(w.objects(secretType)), resource.TagStore), "100")
		w.Must(cloud.Close())
	})
}

// S50
func TestOwnershipTagsThatAServiceDeniesKeepAnImportOnTrial(t *testing.T) {
	for name, c := range map[string]struct {
		resource string
		denial   awssim.Fault
	}{
		"native":      {plainQueue, awssim.Fault{Operation: "TagQueue", Kind: awssim.Denied}},
		"common code": {userPool, awssim.Fault{Operation: "TagResources", Kind: awssim.HandlerFails, Code: "AccessDeniedException"}},
		"own code":    {userPool, awssim.Fault{Operation: "TagResources", Kind: awssim.HandlerFails, Code: "Nope", Status: 403}},
	} {
		t.Run(name, func(t *testing.T) {
			inTagWorld(t, func(w tagWorld) {
				w.createStack("Thing: " + c.resource)
				c.denial.Times = -1
				w.Cloud.AddFault(c.denial)
				w.wantSays(w.importStack(0, "--keep-stack"), words.TagsNotSet)
				w.wantSays(w.importStack(4), words.ImportWritesDenied)
				w.approved(0, "destroy", "shop")
				w.wantSays(w.importStack(4), words.ImportWritesDenied)
				w.wantSent("CreateChangeSet", 0)

				w.Cloud.ClearFaults()
				w.importStack(0)
				w.wantSent("DeleteStack", 1)
				w.wantIn(w.Cloud.State().Resources, resource.TagStore)
			})
		})
	}
}

func TestOwnershipTagsOnOneResourceLetAnImportFinish(t *testing.T) {
	inTagWorld(t, func(w tagWorld) {
		w.createStack("Jobs: "+plainQueue, "Pool: "+userPool)
		w.deny("TagQueue")
		w.importStack(0)
		w.wantSent("DeleteStack", 1)
	})
}

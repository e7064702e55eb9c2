package deploy

import (
	"errors"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/invariant"
)

// S72. CloudFormation's template does not show what a trial has changed, so the next import needs a tombstone.
func TestAnEndedTrialRemembersEveryObjectThatItMayHaveChanged(t *testing.T) {
	imported := record.Run{ID: "run-1", Verb: record.VerbImport, Ended: fakes.Now.Add(-time.Minute)}
	recordedBy := func(run string, options ...recordOption) premise {
		return ifRecorded("Orders", append(options, func(r *record.Record) { r.CreatedBy = run })...)
	}
	when := safetyRule(t, func(s *situation) bool { return s.tombstoneAfterTrial(s.ctx, s.record()) != nil },
		ifStoreIsCanned, ifEarlierRuns(imported, record.Run{ID: "run-2", Verb: record.VerbDeploy, Ended: fakes.Now}))
	when("it is as it was imported", false, recordedBy("run-1"))
	when("a deploy has written it", true, recordedBy("run-1", justTouched))
	when("it was renamed", true, recordedBy("run-1", func(r *record.Record) { r.MovedFrom = []record.Departure{{Gen: 1}} }))
	when("a deploy has recorded it", true, recordedBy("run-2"))
	when("the history cannot be read", true, recordedBy("run-1"), ifStoreCannotRead("Executions"))
	when("it is a custom resource", false,
		recordedBy("run-1", justTouched, func(r *record.Record) { r.Custom = &record.Custom{} }))
}

// S50. The CloudFormation stack is gone. The user must see once that a resource may have gone with it.
func TestAnImportEndsWithALostResourceOnlyAfterItHasSaidSo(t *testing.T) {
	var (
		exists     = stackMoment{status: "UPDATE_COMPLETE", policy: "Retain"}
		gone       = stackMoment{}
		unreadable = stackMoment{fails: resource.AccessDenied}
	)
	imported := record.ImportedStack{ID: "orders", Digest: (&cfn.Stack{Resources: importedResources}).Digest()}
	type attempt struct {
		stack stackMoment
		read  resource.Kind // how a read of the resource fails
		want  event.Result
	}
	for name, attempts := range map[string][]attempt{
		"nothing is lost":          {{exists, "", event.Done}},
		"a resource is missing":    {{exists, resource.NotFound, event.Blocked}, {gone, resource.NotFound, event.Done}},
		"a resource is unreadable": {{gone, resource.AccessDenied, event.Blocked}, {unreadable, "", event.Failed}},
		"the first try has failed": {{unreadable, "", event.Failed}, {gone, resource.NotFound, event.Blocked}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBareStore(t)
			lock := b.lock("orders", record.VerbImport, "me", bareRecord("orders", "Orders"))
			lock.Basis.Imported = []record.ImportedStack{imported}
			b.unlock(lock)
			// The refusal of another command must not count as the warning.
			deploy := b.lock("orders", record.VerbDeploy, "me")
			b.must(releaseUnstarted(t.Context(), b.env, deploy, nil, errors.New("refused"), true))
			ours := showing(tagShown(resource.TagStore, b.env.Store.ID())).object
			for n, a := range attempts {
				s := newSituation(t, []premise{ifReads(reading{object: ours, fails: a.read})})
				b.env.Cloud = s.env.Cloud
				service := &scriptedStack{s: s, moments: []stackMoment{a.stack}, deleted: []stackMoment{gone}}
				o := invariant.Must(LetGo(t.Context(), b.env, LastStep{Stack: fakes.Stack, Service: service}))
				if got := o.Items[0]; got.Result != a.want {
					t.Errorf("try %d: got %s (%s), want %s", n+1, got.Result, got.Reason, a.want)
				}
			}
		})
	}
}

package app

import (
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// S15: after a retry, the first request runs late.
func TestADuplicateFromALateRequestIsAnOrphan(t *testing.T) {
	const typ = "AWS::ApiGatewayV2::Api"
	for name, c := range map[string]struct {
		clear func(*world, repair.Orphan)
		left  int
	}{
		"deleted": {func(w *world, _ repair.Orphan) {
			answer := repair.Answer{CheckedOrphan: must(w.Repair.OrphansOfStage(w.ctx, "", repair.CheckAll))[0], To: action.Delete}
			must(w.Repair.CleanUp(w.ctx, []repair.Answer{answer}, prepare.Control{Sink: event.SinkFunc(func(event.Envelope) {})}))
		}, 1},
		"dismissed": {func(w *world, o repair.Orphan) {
			must(w.Repair.Forget(w.ctx, must(w.Repair.PrepareForget(w.ctx, repair.ForgetRequest{Stack: o.Stack, ID: o.ID, Gen: o.Gen, Tombstones: true})), prepare.Control{}))
		}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				id := w.unanswered(keyedByService[typ], typ, awssim.ExecutedLate, time.Hour, action.Retry)
				live := must(w.Records(w.ctx, id)).Records[0]
				if early := w.checkedOrphans(); len(early) > 0 {
					t.Errorf("before the request ran: %+v", early)
				}
				time.Sleep(time.Hour)
				plain := must(w.Repair.Orphans(w.ctx, repair.OrphanQuery{}))
				if n := len(plain.Orphans) + plain.Hidden + must(w.StackInfo.Status(w.ctx, id)).Tombstones + must(w.Repair.Counts(w.ctx, id)).Orphans; n > 0 {
					t.Errorf("the store alone shows %d", n)
				}
				o := w.onlyOrphan()
				if !o.Seen.Duplicate || o.Physical == "" || o.Physical == live.Physical || o.Gen == live.Gen {
					t.Fatalf("%+v: %+v", o, o.Seen)
				}
				c.clear(w, o)
				time.Sleep(time.Hour)
				if apis, orphans := w.cloud.State().Apis, w.checkedOrphans(); len(apis) != c.left || len(orphans) > 0 {
					t.Errorf("%d APIs and these orphans are left: %+v", len(apis), orphans)
				}
				items := w.plan(keyedByService[typ]).Plan.Items
				if len(items) != 1 || items[0].Action != action.Noop || items[0].Physical != live.Physical {
					t.Errorf("the next plan: %+v", items)
				}
			})
		})
	}
}

func TestADuplicateKeepsItsOwnNameOnceTheRecordedOneIsDeleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, typ := newWorld(t), "AWS::ApiGatewayV2::Api"
		w.unanswered(keyedByService[typ], typ, awssim.ExecutedLate, time.Hour, action.Retry)
		w.apply(0, w.plan(logGroup), plan.ApprovalDelete)
		time.Sleep(time.Hour)
		if o := w.onlyOrphan(); !o.Seen.Duplicate || o.Physical != w.cloud.State().Apis[0].ID || o.Tombstone.Why == record.WhyLate {
			t.Errorf("%+v: %+v", o, o.Seen)
		}
	})
}

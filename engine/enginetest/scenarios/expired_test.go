package scenarios

import (
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

func TestExpiredCredentialsEndTheWaitForACreateAndForADelete(t *testing.T) {
	const template = `Resources:
  Carts:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: user, AttributeType: S}]
      KeySchema: [{AttributeName: user, KeyType: HASH}]
`
	inWorld(t, func(w world) {
		expireDuring(w, "settle", planTemplate(w, template))
		again := planTemplate(w, template)
		w.Apply(again, rig.Approved(again), deploy.ExitDone)
		w.wantSent("CreateTable", 1)
		destroy, err := rig.PlanDestroy(w.Context(), w.App, again.Plan.Stack)
		w.Must(err)
		expireDuring(w, "confirm", destroy)
	})
}

// expireDuring runs a plan with credentials that expire when a phase begins. The run must fail at its next poll.
func expireDuring(w world, phase string, change *prepare.Change) {
	w.Helper()
	var expiredAt time.Time
	sink := event.SinkFunc(func(e event.Envelope) {
		if p, ok := e.Event.(event.Phase); ok && p.Phase == phase && expiredAt.IsZero() {
			expiredAt = time.Now()
			w.Cloud.AddFault(awssim.Fault{Operation: "*", Kind: awssim.Expired, Times: -1})
		}
	})
	result, err := rig.Apply(w.Context(), w.App, change, rig.Approved(change), prepare.Control{Sink: sink})
	w.Must(err)
	if waited := time.Since(expiredAt); result.Exit != deploy.ExitError || waited > time.Second {
		w.Errorf("%s: exit %d after %s: %+v", phase, result.Exit, waited, result.Items)
	}
	w.Cloud.ClearFaults()
}

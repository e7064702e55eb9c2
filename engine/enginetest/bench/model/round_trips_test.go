//go:build long

package model

import (
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// On the simulated clock, only calls and pauses take time. So the time of a command, divided by that of a call, is the
// number of round trips that the command makes one after the other.
func TestRoundTripsOfAServerlessApp(t *testing.T) {
	template, err := os.ReadFile("testdata/api.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		scale           float64 // of the time that the services need for their work
		deploy, destroy int
	}{
		"ready at once":      {scale: 0.00001, deploy: 17, destroy: 18},
		"ready after a poll": {scale: 0.06, deploy: 24, destroy: 21},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				cloud, err := awssim.New(awssim.Config{Latency: callTime, Scale: c.scale})
				w := &world{T: t, cloud: cloud, dir: t.TempDir()}
				w.must(err)
				p, took := w.deploy(string(template), false)
				w.wantTrips("first deploy", took, c.deploy)
				w.wantTrips("destroy", w.destroy(p.Stack), c.destroy)
				w.must(cloud.Close())
			})
		})
	}
}

// S29
func TestThePollThatFindsAnObjectReadyIsItsEcho(t *testing.T) {
	const tableCreate = 4 * time.Second // as in timing.txt
	inWorld(t, func(w *world) {
		p, _ := w.deploy(`Resources:
  Table:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
`, false)
		calls := w.cloud.Log()
		create := calls[slices.IndexFunc(calls, func(r awssim.Request) bool { return r.Operation == "CreateTable" })]
		readsOfReady := lists.Filter(calls, func(r awssim.Request) bool {
			return r.Operation == "DescribeTable" && r.At.Sub(create.At) >= tableCreate
		})
		if len(readsOfReady) != 1 {
			w.Errorf("the table was read %d times after it had become ready", len(readsOfReady))
		}
		w.timed(func(a *app.App) {
			found, err := a.Records(w.Context(), p.Stack)
			w.must(err)
			if found.Records[0].Echo == nil {
				w.Error("the table has no echo")
			}
		})
	})
}

// destroy plans a stack's destroy and applies it with all approvals. It returns the time of both.
func (w *world) destroy(stack record.StackID) time.Duration {
	w.Helper()
	return w.timed(func(a *app.App) {
		change, err := rig.PlanDestroy(w.Context(), a, stack)
		w.must(err)
		result, err := rig.Apply(w.Context(), a, change, rig.Approved(change), prepare.Control{})
		w.must(err)
		if result.Exit != deploy.ExitDone {
			w.Fatalf("exit %d: %s\n%+v", result.Exit, result.Summary, result.Items)
		}
	})
}

func (w *world) wantTrips(command string, took time.Duration, most int) {
	w.Helper()
	trips := int(took / callTime)
	w.Logf("%s: %d round trips in a row", command, trips)
	if trips > most {
		w.Errorf("%s takes more than %d round trips", command, most)
	}
}

package scenarios

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// outageTemplate takes the number of a release. Each release updates every resource, one after the other.
const outageTemplate = `Resources:
  Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: %[1]d}}
  Mail: {Type: AWS::SQS::Queue, DependsOn: Logs, Properties: {DelaySeconds: %[1]d}}
  Cluster: {Type: AWS::ECS::Cluster, DependsOn: Mail, Properties: {Tags: [{Key: release, Value: "%[1]d"}]}}
`

// An outageWorld has deployed release 1, and passes the calls of later commands to the cloud.
type outageWorld struct {
	world
	notes []string

	mu    sync.Mutex
	calls int           // since release 1
	gapAt int           // the call at which the network fails for ten seconds; 0 for none
	stall time.Duration // delays the queue's next update
}

func newOutageWorld(t *testing.T) *outageWorld {
	w := &outageWorld{world: world{library.New(t)}}
	first := w.planRelease(1)
	w.Apply(first, rig.Approved(first), deploy.ExitDone)
	w.Must(w.App.Close())
	w.App = rig.NewApp(w.Dir, w)
	w.App.Notify = func(note string) { w.notes = append(w.notes, note) }
	return w
}

func (w *outageWorld) RoundTrip(r *http.Request) (*http.Response, error) {
	w.mu.Lock()
	w.calls++
	if w.calls == w.gapAt {
		w.Cloud.AddFault(awssim.Fault{Operation: "*", Kind: awssim.NotExecutedUnanswered, Times: -1})
		time.AfterFunc(10*time.Second, w.Cloud.ClearFaults)
	}
	var stall time.Duration
	if strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".SetQueueAttributes") {
		stall = w.stall
		w.stall = 0
	}
	w.mu.Unlock()
	time.Sleep(stall)
	return w.Cloud.RoundTrip(r)
}

func (w *outageWorld) planRelease(n int) *prepare.Change {
	w.Helper()
	return planTemplate(w.world, fmt.Sprintf(outageTemplate, n))
}

// deployNext deploys release 3 as a pipeline does, with an automatic rollback.
func (w *outageWorld) deployNext(ctl prepare.Control) runner.Result {
	w.Helper()
	change := w.planRelease(3)
	consent := rig.Approved(change)
	consent.OnFailure = "rollback"
	result, err := rig.Apply(w.Context(), w.App, change, consent, ctl)
	w.Must(err)
	return result
}

func planTemplate(w world, template string) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("shop.yaml", template)})
	w.Must(err)
	return change
}

func TestAReleaseOutlastsATenSecondGapAtAnyCall(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	var calls int
	synctest.Test(t, func(t *testing.T) {
		w := newOutageWorld(t)
		w.deployNext(prepare.Control{})
		calls = w.calls
	})
	testtool.WantPlayed(t, "calls", calls, 10)
	for n := 2; n <= calls; n++ { // A command's first call gets only three attempts.
		synctest.Test(t, func(t *testing.T) {
			w := newOutageWorld(t)
			w.gapAt = n
			result := w.deployNext(prepare.Control{})
			if result.Exit != deploy.ExitDone {
				t.Fatalf("gap at call %d: exit %d: %+v", n, result.Exit, result.Items)
			}
			isRepeated := len(slices.Compact(slices.Sorted(slices.Values(w.notes)))) < len(w.notes)
			if isRepeated || !testtool.Says(strings.Join(w.notes, "\n"), words.ServiceOutage.With()) {
				t.Errorf("gap at call %d: want one note for each service, got %q", n, w.notes)
			}
			if w.planRelease(3).Plan.HasChanges() {
				t.Errorf("gap at call %d: the cloud differs from the release", n)
			}
		})
	}
}

// S33: the next owner of the lock relies on the deadline.
func TestAnUpdateIsRetriedForHalfOfItsDeadlineAndStaysUnanswered(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newOutageWorld(t)
		w.stall = 6 * time.Second // The limit must count from the first attempt's start, not from its failure.
		w.Cloud.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.ExecutedUnanswered, Times: -1})
		change := w.planRelease(3)
		w.Apply(change, rig.Approved(change), deploy.ExitError)
		found, err := w.App.Records(w.Context(), change.Plan.Stack)
		w.Must(err)
		unanswered := lists.Where(found.Records, func(r *record.Record) bool { return r.InFlight.Unanswered() })
		if len(unanswered) != 1 {
			t.Fatalf("%d records have an unanswered call, want 1", len(unanswered))
		}
		call := unanswered[0].InFlight
		attempts := w.sent("SetQueueAttributes")
		last := attempts[len(attempts)-1].At.Sub(call.SentAt)
		if last != call.Deadline/2 {
			t.Errorf("the last attempt was sent after %s of %s", last, call.Deadline)
		}
	})
}

func TestAnInterruptEndsTheRetriesAndStartsNoRollback(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const interruptAfter = 8 * time.Second
		w := newOutageWorld(t)
		w.Cloud.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.NotExecutedUnanswered, Times: -1})
		stop := make(chan struct{})
		time.AfterFunc(interruptAfter, func() { close(stop) })
		began := time.Now()
		result := w.deployNext(prepare.Control{Stop: stop})
		if took := time.Since(began); took != interruptAfter || result.Rollback != nil {
			t.Errorf("the run took %s: %s", took, result.Summary)
		}
	})
}

func TestAPolicyUpdateOutlastsServerErrorsAndSaysForHowLong(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	operations := map[string]string{"Policy": "PutRolePolicy", "QueuePolicy": "SetQueueAttributes", "TopicPolicy": "SetTopicAttributes"}
	for id, operation := range operations {
		t.Run(id, func(t *testing.T) {
			inStopWorld(t, func(w *stopWorld) {
				var notes []string
				w.App.Notify = func(note string) { notes = append(notes, note) }
				w.deploy(sampleResources(id, 1))
				w.Cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Refused, Status: 503, Times: 3})
				w.deploy(sampleResources(id, 2))
				w.wantLive(sampleResources(id, 2))
				w.wantText(strings.Join(notes, "\n"), "retrying for up to 15s")
			})
		})
	}
}

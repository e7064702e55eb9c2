//go:build crash

package crashtest

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// The delays of both queues tell the releases apart. Only the good release has a topic in each stack.
const (
	goodDelay  = 1
	badDelay   = 2
	laterDelay = 3
)

// The shell that Reclaim starts reads these tests, so $PPID is Reclaim.
const (
	passingTest = "true"
	// failingTest marks its place among the crash points, or kills Reclaim at that place.
	failingTest = `echo ` + duringTest + ` >>"${RECLAIM_CRASH_RECORD:-/dev/null}"
[ "$RECLAIM_CRASH_AT" != ` + duringTest + ` ] || kill -9 $PPID
exit 1`
	duringTest = "test@-#1"
)

// A bad release is killed at each point from its test to the end of its rollback. No later deploy may send more of it, or
// delete the topics that it drops, although each has the approval for those deletes (S80, S97). A team store has a log
// for each stack, so a kill can leave the verdict in only one of them.
func TestABadReleaseIsKilledFromItsTestToTheEndOfItsRollback(t *testing.T) {
	t.Parallel()
	for _, isTeam := range []bool{false, true} {
		t.Run(fmt.Sprint("team store ", isTeam), func(t *testing.T) {
			t.Parallel()
			w := newSimWorld(t)
			if isTeam {
				w.shareStore()
			}
			w.killBadRelease()
		})
	}
}

func (w *simWorld) killBadRelease() {
	t := w.t
	w.writeTestedApp(goodDelay, passingTest)
	w.exits(0, w.deployTested("reclaim.yaml")...)
	topics := w.topics()
	w.writeTestedApp(badDelay, failingTest)
	start := t.TempDir()
	w.save(start)

	deploy := w.deployTested("reclaim.yaml", "--allow-delete", "*")
	if a := w.reclaim([]string{"RECLAIM_CRASH_RECORD=" + w.path("points")}, deploy...); a.Exit != 1 {
		t.Fatalf("the bad release ended with %d:\n%s", a.Exit, a.text)
	}
	w.wantRelease(goodDelay, topics)
	points := w.passed()
	points = points[slices.Index(points, duringTest):]
	t.Log(points)
	// The stacks store the verdict side by side, so the last can be about to commit before the first has.
	ofVerdict := points[:slices.Index(points, "before-release@-#1")]
	mayPrecedeVerdict := func(point string) bool {
		return point == duringTest || (slices.Contains(ofVerdict, point) && strings.HasPrefix(point, "before-commit@"))
	}

	unjudged, judged := 0, 0
	for _, point := range points {
		w.restore(start)
		if !w.killAnew(point, deploy) {
			continue
		}
		t.Log("killed at", point)
		if len(w.heldRuns()) > 0 {
			judged++
		} else {
			if !mayPrecedeVerdict(point) {
				t.Fatal("the verdict was stored, but nothing is held")
			}
			unjudged++
			w.wantRelease(badDelay, topics)
			w.exits(1, append(deploy, "--resume")...) // It runs the test again, although it has nothing to update.
		}
		w.wantHeldUntilRolledBack(topics)
	}
	testtool.WantPlayed(t, "kills before the verdict", unjudged, 1)
	testtool.WantPlayed(t, "kills after the verdict", judged, 8)
}

// wantHeldUntilRolledBack merges an edit whose test would pass, and then finishes the rollback.
func (w *simWorld) wantHeldUntilRolledBack(topics []string) {
	w.t.Helper()
	held := w.heldRuns()
	if len(held) != 1 {
		w.t.Fatalf("the holds are %q, want one", held)
	}
	w.writeTestedApp(laterDelay, passingTest)
	wantStopped := func(target string) {
		w.t.Helper()
		a := w.reclaim(nil, w.deployTested(target, "--allow-delete", "*", "--resume")...)
		if a.Exit != 4 || slices.Contains(w.delays(), fmt.Sprint(laterDelay)) || !slices.Equal(w.topics(), topics) {
			w.t.Fatalf("a later deploy leaves the delays %q and the topics %q:\n%s", w.delays(), w.topics(), a.text)
		}
	}
	for _, target := range []string{"work", stack, "reclaim.yaml"} {
		wantStopped(target)
	}
	w.exits(0, slices.Concat([]string{"rollback", held[0], "--release", "--resume"}, w.consent())...)
	w.wantRelease(goodDelay, topics)
	wantStopped("reclaim.yaml")
}

func (w *simWorld) deployTested(args ...string) []string {
	return slices.Concat([]string{"deploy"}, args, w.consent())
}

func (w *simWorld) writeTestedApp(delay int, test string) {
	w.t.Helper()
	template := fmt.Sprintf("Resources:\n  Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}\n", delay)
	if delay == goodDelay {
		template += "  Old: {Type: AWS::SNS::Topic}\n"
	}
	for name, text := range map[string]string{
		"reclaim.yaml": "{verify: . ./smoke.sh, stacks: {orders: {template: app.yaml}, work: {template: app.yaml}}}",
		"app.yaml":     template,
		"smoke.sh":     test,
	} {
		must(w.t, os.WriteFile(w.path("stack/"+name), []byte(text), 0o600))
	}
}

// wantRelease checks that both queues have a release's delay, and that the topics are still the same.
func (w *simWorld) wantRelease(delay int, topics []string) {
	w.t.Helper()
	want := slices.Repeat([]string{fmt.Sprint(delay)}, 2)
	if !slices.Equal(w.delays(), want) || !slices.Equal(w.topics(), topics) {
		w.t.Fatalf("the cloud has the delays %q and the topics %q, want %q and %q", w.delays(), w.topics(), want, topics)
	}
}

func (w *simWorld) delays() []string {
	return lists.Map(w.living("AWS::SQS::Queue"), func(r *awssim.Resource) string { return fmt.Sprint(r.Model["DelaySeconds"]) })
}

// topics identifies the topics, so that one which was deleted and created again differs.
func (w *simWorld) topics() []string {
	return lists.Map(w.living("AWS::SNS::Topic"), func(r *awssim.Resource) string { return fmt.Sprint(r.ID, r.CreatedAt.UnixNano()) })
}

// heldRuns returns the releases that status shows as held.
func (w *simWorld) heldRuns() []string {
	w.t.Helper()
	var stacks []struct{ Holds []plan.Hold }
	must(w.t, json.Unmarshal(w.reclaim(nil, "status").Result, &stacks))
	var holds []plan.Hold
	for _, s := range stacks {
		holds = append(holds, s.Holds...)
	}
	return plan.RunsOf(holds)
}

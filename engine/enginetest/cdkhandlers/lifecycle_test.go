//go:build cdkhandlers

package cdkhandlers

import (
	"cmp"
	"encoding/json"
	"regexp"
	"testing"

	"reclaim/providers/awssim"
)

// An app is one of the apps in testdata/apps.js.
type app struct {
	name string
	// live returns the release that the cloud shows, such as "release-1", or "" if the handler's work is missing.
	live func(awssim.State) string

	hasGlobalStack   bool
	hasFile          bool // the test uploads a file after the first deploy
	editsPolicy      bool // the handler's Delete adds a statement to the bucket's policy
	handledByReclaim bool
}

var apps = []app{
	{name: "notifications", live: releaseOf("AWS::S3::Bucket", "files")},
	{name: "autoDelete", live: releaseOfFilledBucket, hasFile: true, handledByReclaim: true},
	{name: "autoDeleteInvoked", live: releaseOfFilledBucket, hasFile: true, editsPolicy: true},
	{name: "logRetention", live: releaseOfLogGroup, handledByReclaim: true},
	{name: "logRetentionInvoked", live: releaseOfLogGroup},
	{name: "sdkCalls", live: releaseOf("AWS::SSM::Parameter", "/shop/mode")},
	{name: "edgeFunction", live: releaseAtTheEdge, hasGlobalStack: true},
	{name: "crossRegion", live: releaseOf("AWS::SSM::Parameter", "/shop/mode"), hasGlobalStack: true},
}

func (a app) regions() []string {
	if a.hasGlobalStack {
		return []string{edgeRegion, homeRegion}
	}
	return []string{homeRegion}
}

func TestLifecycle(t *testing.T) {
	for _, a := range apps {
		t.Run(a.name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, a)
			w.deploy("Jobs-1")
			if a.hasFile {
				file := map[string]any{"Bucket": "files", "Key": "invoice", "Body": "paid"}
				check(t, w.cloud.Do(awssim.Action{Op: "PutObject", Params: file}))
			}
			w.wantLive("the create", "release-1")

			run := w.deploy("Jobs-2")
			w.wantLive("the update", "release-2")

			w.apply("rollback " + run + " --release --allow-revisions")
			w.wantLive("the rollback", "release-1")

			w.deploy("Orders-1")
			w.wantLive("the rename", "release-1")

			w.deploy("Sales-2")
			w.wantLive("the rename with an edit", "release-2")

			if a.editsPolicy { // Reclaim would refuse to delete the edited policy, and ask the user to do so (S20).
				check(t, w.cloud.Do(awssim.Action{Op: "DeleteBucketPolicy", Params: map[string]any{"Bucket": "files"}}))
			}
			w.apply(w.next("destroy cdk.out" + w.unattended()))
			w.wantLive("the destroy", "")
			if n := w.requests.Load(); (n == 0) != a.handledByReclaim {
				t.Errorf("the handlers got %d requests", n)
			}
		})
	}
}

func (w *world) wantLive(step, want string) {
	w.t.Helper()
	if got := w.app.live(w.cloud.State()); got != want {
		w.t.Fatalf("after %s, the cloud has %q, want %q", step, got, want)
	}
}

var (
	releaseName = regexp.MustCompile(`release-\d`)
	versionARN  = regexp.MustCompile(`arn:aws:lambda:[^"]+`)
)

// findIn returns the first match of a pattern in a resource, or "". An empty id selects any resource of the type.
func findIn(s awssim.State, typ, id string, pattern *regexp.Regexp) string {
	for _, r := range s.Resources {
		isSelected := r.Type == typ && (id == "" || r.ID == id)
		if isSelected && r.GoneAt.IsZero() {
			return string(pattern.Find(must(json.Marshal(r))))
		}
	}
	return ""
}

func releaseOf(typ, id string) func(awssim.State) string {
	return func(s awssim.State) string { return findIn(s, typ, id, releaseName) }
}

func releaseOfFilledBucket(s awssim.State) string {
	release := findIn(s, "AWS::S3::Bucket", "files", releaseName)
	if release != "" && findIn(s, "AWS::S3::Bucket", "files", regexp.MustCompile("invoice")) == "" {
		return "an empty bucket"
	}
	return release
}

func releaseOfLogGroup(s awssim.State) string {
	for _, group := range s.LogGroups {
		if group.Name == "/shop" {
			return cmp.Or(map[int]string{14: "release-1", 7: "release-2"}[group.RetentionInDays], "another retention")
		}
	}
	return ""
}

// releaseAtTheEdge returns the description of the Lambda version that the distribution uses.
func releaseAtTheEdge(s awssim.State) string {
	version := findIn(s, "AWS::CloudFront::Distribution", "", versionARN)
	if version == "" {
		return ""
	}
	return findIn(s, "AWS::Lambda::Version", version, releaseName)
}

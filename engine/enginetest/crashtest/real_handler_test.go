//go:build crash

package crashtest

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/s3"
	"reclaim/providers/providertest"
)

// siteWorld has the stack of testdata/handler, whose handler runs in Python on ministack. ministack checks the signature of its answer.
type siteWorld struct {
	*world
	files *s3.Client
}

const siteBucket = "site"

// S47
func TestARealHandlerOutlivesKilledRunsOnMinistack(t *testing.T) {
	b := providertest.Ministack(t)
	scope, err := b.Session.Verify(t.Context())
	must(t, err)
	w := &siteWorld{world: newWorld(t, "0.2", "4"), files: s3.Open(b.Session)}
	w.cloud = emulated{Backend: b, at: scope.String()}
	must(t, os.CopyFS(w.path("stack"), os.DirFS("../../../testdata/handler")))
	must(t, w.files.CreateBucket(t.Context(), siteBucket))
	answers := "reclaim-answers-" + scope.Account + "-" + scope.Region

	// The answer arrives while nothing runs.
	w.killWhileHandlerWorks("Create-first", w.deploy("first"))
	w.release("Create-first")
	w.await("the answer", func() bool { return len(w.list(answers, "answers/")) == 1 })
	w.exits(0, append(w.deploy("first"), "--resume")...)
	w.wantPage("first")

	// The answer arrives while the next run waits for it.
	w.killWhileHandlerWorks("Update-second", w.deploy("second"))
	killed := w.lock().RunID
	next := w.start(nil, append(w.deploy("second"), "--resume")...)
	w.await("the next run", func() bool {
		lock := w.lock()
		return lock != nil && lock.RunID != killed
	})
	w.release("Update-second")
	if a := next.wait(); a.Exit != 0 {
		t.Fatal(a.text)
	}
	w.wantPage("second")

	// The handler fails after the kill. A recovery tells why, and the next deploy has another text.
	w.killWhileHandlerWorks("Update-broken", w.deploy("broken"))
	w.release("Update-broken")
	if a := w.exits(1, w.recoverArgs(w.lock())...); !strings.Contains(a.text, "this text is broken") {
		t.Errorf("the handler's reason is missing:\n%s", a.text)
	}
	w.release("Update-third")
	w.exits(0, w.deploy("third")...)
	w.wantPage("third")

	destroy := append([]string{"destroy", stack, "--allow-delete", "*", "--allow-data-loss", "Page"}, w.consent()...)
	w.killWhileHandlerWorks("Delete-third", destroy)
	w.release("Delete-third")
	w.exits(0, append(destroy, "--resume")...)

	var requests []string
	for _, key := range w.list(siteBucket, "began/") {
		requests = append(requests, strings.Split(key, "/")[1])
	}
	if want := []string{"Create-first", "Delete-third", "Update-broken", "Update-second", "Update-third"}; !slices.Equal(requests, want) {
		t.Errorf("the handler got %v, want %v", requests, want)
	}
	if left := slices.Concat(w.list(siteBucket, "index.html"), w.list(answers, "answers/")); len(left) > 0 || len(w.records()) > 0 {
		t.Errorf("the objects %v and %d records are left", left, len(w.records()))
	}
}

func (w *siteWorld) deploy(text string) []string {
	return append([]string{"deploy", "site.yaml", "--stack", stack, "--parameters", "Text=" + text}, w.consent()...)
}

// killWhileHandlerWorks leaves the handler in the middle of a request, and checks that the request is known to be open.
func (w *siteWorld) killWhileHandlerWorks(request string, command []string) {
	w.t.Helper()
	run := w.start(nil, command...)
	defer run.cmd.Process.Kill()
	w.await(request, func() bool { return len(w.list(siteBucket, "began/"+request)) > 0 })
	must(w.t, run.cmd.Process.Kill())
	if a := run.wait(); !a.killed {
		w.t.Fatalf("the run did not wait for its handler:\n%s", a.text)
	}
	if findings := w.findings(); len(findings) != 1 || findings[0].Row != "r4" {
		w.t.Fatalf("the findings are %+v", findings)
	}
}

// release lets the handler finish a request.
func (w *siteWorld) release(request string) {
	w.t.Helper()
	must(w.t, w.files.Put(w.t.Context(), siteBucket, "go/"+request, strings.NewReader("go"), nil))
}

// wantPage checks the handler's work, the attribute of its answer, and that nothing is left to do.
func (w *siteWorld) wantPage(text string) {
	w.t.Helper()
	page, err := w.files.Get(w.t.Context(), siteBucket, "index.html", "")
	must(w.t, err)
	output := w.exits(0, "output", stack, "Published")
	if published, _ := json.Marshal("published " + text); string(page) != text || !strings.Contains(string(output.Result), string(published)) {
		w.t.Errorf("the page has %q, want %q; the output is %s", page, text, output.Result)
	}
	w.exits(0, "plan", "site.yaml", "--stack", stack, "--detailed-exitcode")
}

// list returns the keys with a prefix, in order.
func (w *siteWorld) list(bucket, prefix string) (keys []string) {
	w.t.Helper()
	err := w.files.Versions(w.t.Context(), bucket, prefix, func(page []s3.Version) error {
		for _, version := range page {
			keys = append(keys, version.Key)
		}
		return nil
	})
	if !resource.Is(err, resource.NotFound) {
		must(w.t, err)
	}
	slices.Sort(keys)
	return keys
}

func (w *siteWorld) await(what string, happened func() bool) {
	w.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !happened(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			w.t.Fatalf("gave up waiting for %s", what)
		}
	}
}

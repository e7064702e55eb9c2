package e2e

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/network"
	"reclaim/engine/enginetest/testtool"
)

// answeringFunction has its code in S3. Lambda gets its limit only after the code.
const answeringFunction = `
Parameters:
  Release: {Type: String}
  Limit: {Type: String}
Conditions:
  IsLimited: !Not [!Equals [!Ref Limit, none]]
Resources:
  Api:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: api
      Role: arn:aws:iam::000000000000:role/api
      Runtime: python3.12
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${Release}.zip"}
      ReservedConcurrentExecutions: !If [IsLimited, !Ref Limit, !Ref AWS::NoValue]
`

const (
	apiFunction = "/2015-03-31/functions/api"
	unlimited   = "none"
	limited     = "5"
)

// Only a call of the function shows what runs. A record, a plan and a read may all agree on code that never arrived.
func TestEachReleaseAnswersWithItsOwnCodeOnMinistack(t *testing.T) {
	t.Parallel()
	f := newFunctionStory(t)
	f.releases("first")

	f.call(http.MethodPut, apiFunction+"/code", fmt.Appendf(nil, `{"S3Bucket": "code", "S3Key": %q}`, f.upload("hotfix")))
	f.answers("hotfix")
	f.releases("after-hotfix")

	f.killedOnceCodeIsSent("killed")
	f.exits(0, f.deploy("killed", unlimited, "--resume")...) // It waits out the dead call, which takes a minute.
	f.answers("killed")
	f.releases("after-kill")

	f.failsOnceCodeIsSent("failed")
	f.releases("after-failure")

	run := f.failsOnceCodeIsSent("rolled-back")
	f.exits(0, slices.Concat([]string{"rollback", run, "--undo-updates"}, ministackConsent)...)
	f.answers("after-failure")
	f.releases("after-rollback", "--allow-overwrite", "rolled-back")

	f.exits(0, "plan", "api.yaml", "--detailed-exitcode")
	f.exits(0, "drift", "api", "--detailed-exitcode")
}

// Lambda answers a call of a function that has raised an error with status 200, so the test reads the body.
func TestAFunctionThatReturnsAnErrorIsRolledBackOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "curl")
	f := newFunctionStory(t)
	f.file("reclaim.yaml", "verify: sh smoke.sh\n")
	f.file("smoke.sh", `set -e
curl --fail --silent --show-error --data '{}' --output answer "`+f.ministack+apiFunction+`/invocations"
cat answer
! grep -q errorMessage answer
`)
	f.releases("first")

	f.uploadSource("broken", `def handler(event, context): raise ValueError("no such order")`)
	wants(t, "the log", f.exits(1, f.deploy("broken", unlimited)...).stderr, "no such order")
	f.answers("first")

	f.exits(4, f.deploy("broken", unlimited)...)
	f.answers("first")

	held := runID.FindString(f.exits(4, f.deploy("fixed", unlimited)...).stderr)
	f.releases("fixed", "--end-hold", held)
	f.releases("next")
}

var ministackConsent = []string{"--yes", "--scope", "000000000000/us-east-1"}

// functionStory deploys a function that answers with the name of its release.
type functionStory struct {
	*world
	ministack string
	dooms     atomic.Bool   // the next deploy that sends code dies of it
	doomed    chan *process // has that deploy, once it has started
}

func newFunctionStory(t *testing.T) *functionStory {
	f := &functionStory{ministack: testtool.Ministack(t), doomed: make(chan *process, 1)}
	to, err := url.Parse(f.ministack)
	must(t, err)
	link := httptest.NewServer(f.inFrontOf(network.Buffered(httputil.NewSingleHostReverseProxy(to))))
	t.Cleanup(link.Close)
	f.world = onMinistack(t, link.URL, "api").world
	f.file("api.yaml", answeringFunction)
	f.call(http.MethodPut, "/code", nil)
	return f
}

// inFrontOf causes the mishaps. It denies every limit, and kills a doomed deploy before that learns that its code has arrived.
func (f *functionStory) inFrontOf(ministack http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		isPut := r.Method == http.MethodPut
		switch {
		case isPut && strings.HasSuffix(r.URL.Path, "/concurrency"):
			w.Header().Set("X-Amzn-Errortype", "AccessDeniedException")
			http.Error(w, `{"Message": "nobody may set a limit"}`, http.StatusForbidden)
		case isPut && strings.HasSuffix(r.URL.Path, "/code") && f.dooms.Load():
			ministack.ServeHTTP(httptest.NewRecorder(), r)
			f.dooms.Store(false)
			(<-f.doomed).cmd.Process.Kill()
		default:
			ministack.ServeHTTP(w, r)
		}
	}
}

func (f *functionStory) deploy(release, limit string, flags ...string) []string {
	return slices.Concat([]string{"deploy", "api.yaml", "--parameters", "Release=" + release, "Limit=" + limit}, flags, ministackConsent)
}

func (f *functionStory) releases(release string, flags ...string) {
	f.t.Helper()
	f.upload(release)
	f.exits(0, f.deploy(release, unlimited, flags...)...)
	f.answers(release)
}

func (f *functionStory) killedOnceCodeIsSent(release string) {
	f.t.Helper()
	f.upload(release)
	f.dooms.Store(true)
	run := f.start(f.deploy(release, unlimited)...)
	f.doomed <- run
	if exit := run.wait(); exit != 128+int(syscall.SIGKILL) {
		f.t.Fatalf("the deploy exits %d without sending its code:\n%s", exit, run.stdout.String())
	}
	f.answers(release)
}

// failsOnceCodeIsSent returns the ID of the failed run.
func (f *functionStory) failsOnceCodeIsSent(release string) string {
	f.t.Helper()
	f.upload(release)
	var outcome struct {
		RunID string `json:"execution"`
	}
	f.exits(1, f.deploy(release, limited, "--json")...).decode(f.t, &outcome)
	f.answers(release)
	return outcome.RunID
}

// upload puts the code of a release into the bucket, and returns its key.
func (f *functionStory) upload(release string) string {
	f.t.Helper()
	return f.uploadSource(release, fmt.Sprintf("def handler(event, context): return %q", release))
}

func (f *functionStory) uploadSource(release, python string) string {
	f.t.Helper()
	var content bytes.Buffer
	archive := zip.NewWriter(&content)
	source, err := archive.Create("index.py")
	must(f.t, err)
	fmt.Fprintln(source, python)
	must(f.t, archive.Close())
	key := release + ".zip"
	f.call(http.MethodPut, "/code/"+key, content.Bytes())
	return key
}

// answers invokes the function, once Lambda has applied the last change.
func (f *functionStory) answers(want string) {
	f.t.Helper()
	f.until("the function is updated", func() bool {
		var function struct{ LastUpdateStatus string }
		must(f.t, json.Unmarshal(f.call(http.MethodGet, apiFunction+"/configuration", nil), &function))
		return function.LastUpdateStatus == "Successful"
	})
	if answer := f.call(http.MethodPost, apiFunction+"/invocations", []byte("{}")); string(answer) != strconv.Quote(want) {
		f.t.Fatalf("the function answers %s, want %q", answer, want)
	}
}

// call goes straight to ministack, which needs no signature.
func (f *functionStory) call(method, path string, body []byte) []byte {
	f.t.Helper()
	request, err := http.NewRequestWithContext(f.t.Context(), method, f.ministack+path, bytes.NewReader(body))
	must(f.t, err)
	response, err := http.DefaultClient.Do(request)
	must(f.t, err)
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	must(f.t, err)
	if response.StatusCode != http.StatusOK {
		f.t.Fatalf("%s %s: %s\n%s", method, path, response.Status, answer)
	}
	return answer
}

//go:build crash

package crashtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
	"reclaim/store"
)

const stack = "orders"

// cloud inspects the service directly. Any error fails the test.
type cloud interface {
	url() string
	scope() string // as --scope takes it
	// objects lists the stack's objects, unsorted; whole lists the sorted kinds of a complete stack.
	objects(t *testing.T) []object
	whole() []string
	// made returns the objects of a resource whose ID the service assigns.
	made(t *testing.T, id string) []string
	// assigned counts the creates of such objects so far.
	assigned(t *testing.T) int
	// touched describes changes to strangers' objects.
	touched(t *testing.T) string
}

type object struct {
	kind     string // "role", "api"
	physical string // as a record names it
	identity string // changes when it is recreated
}

func kinds(list []object) []string {
	var out []string
	for _, o := range list {
		out = append(out, o.kind)
	}
	slices.Sort(out)
	return out
}

// world is a folder, its store and a cloud. Its methods act as a user.
type world struct {
	t        *testing.T
	cloud    cloud
	dir      string
	scale    string // of windows, deadlines and delays
	parallel string
	texts    map[string]string
	team     string // URL of a team store, or ""

	undoUpdates bool // its rollbacks return to the last complete deploy
}

// newWorld prepares the folder; the caller sets the cloud.
func newWorld(t *testing.T, scale, parallel string) *world {
	t.Helper()
	w := &world{t: t, dir: t.TempDir(), scale: scale, parallel: parallel, texts: templates(t)}
	must(t, os.Mkdir(w.path("stack"), 0o755))
	must(t, os.CopyFS(w.path("stack/src"), os.DirFS("../../../testdata/stacks/src")))
	return w
}

func (w *world) path(name string) string { return filepath.Join(w.dir, name) }

// templates are variants of the orders stack. Each edit must match.
func templates(t *testing.T) map[string]string {
	t.Helper()
	b, err := os.ReadFile("../../../testdata/stacks/orders.yaml")
	must(t, err)
	first := string(b)
	change := func(text string, pairs ...string) string {
		for i := 0; i < len(pairs); i += 2 {
			if !strings.Contains(text, pairs[i]) {
				t.Fatalf("testdata/stacks/orders.yaml no longer holds %q, which this test changes", pairs[i])
			}
			text = strings.Replace(text, pairs[i], pairs[i+1], 1)
		}
		return text
	}
	// moto neither serves authorizers whole nor keeps where a function logs, and cannot update a stage (docs/dev/simulated-cloud.md).
	forMoto := change(first, authorizerOf(t, first), "", "      AuthorizationType: JWT\n      AuthorizerId: !Ref OrdersAuthorizer\n", "",
		"      LoggingConfig: {LogFormat: JSON, LogGroup: !Ref OrdersLogs}\n", "")
	updated := []string{"dev: {Days: 14}", "dev: {Days: 30}", "MaxSessionDuration: 3600", "MaxSessionDuration: 7200",
		"logs:CreateLogStream, logs:PutLogEvents", "logs:PutLogEvents", "Description: Takes orders and tells their state\n      Runtime",
		"Description: Takes orders\n      Runtime", "Timeout: 10", "Timeout: 20", "AllowMethods: [GET, POST]", "AllowMethods: [GET]",
		"TimeoutInMillis: 15000", "TimeoutInMillis: 16000", "RouteKey: GET /orders", "RouteKey: GET /orders/{id}", "rate(1 hour)", "rate(2 hours)",
		"close-unpaid", "close-old", "ORDERS_URL=", "URL="}
	moved := []string{"Description: Runs the code", "Path: /orders/\n      Description: Runs the code"}
	replaced := append(moved, "LogGroupName: !Sub /orders/${Stage}", "LogGroupName: !Sub /orders/${Stage}\n      LogGroupClass: INFREQUENT_ACCESS",
		"${OrdersApi}/*", "${OrdersApi}/$default/*", "/orders.env", "/settings.env")
	return map[string]string{
		"first": first,
		"updated": change(first, append(updated, "Audience: [orders]", "Audience: [shop]",
			"ThrottlingBurstLimit: 100", "ThrottlingBurstLimit: 200")...),
		"replaced":          change(first, replaced...),
		"moved":             change(first, moved...),
		"failing":           change(first, append(moved, "Timeout: 10", "Timeout: 20", "Outputs:\n", failingResource+"Outputs:\n")...),
		"first for moto":    forMoto,
		"updated for moto":  change(forMoto, updated...),
		"replaced for moto": change(forMoto, replaced...),
	}
}

// failingResource is refused once the role is replaced, and the function has moved to the new one.
const failingResource = `  Refused:
    Type: AWS::Logs::LogGroup
    DependsOn: [OrdersFn, OrdersTracing]
    Properties: {KmsKeyId: nonsense}

`

// authorizerOf is the part of a template that makes the authorizer.
func authorizerOf(t *testing.T, text string) string {
	t.Helper()
	_, rest, found := strings.Cut(text, "  OrdersAuthorizer:\n")
	part, _, ended := strings.Cut(rest, "\n\n")
	if !found || !ended {
		t.Fatal("testdata/stacks/orders.yaml no longer has its authorizer")
	}
	return "  OrdersAuthorizer:\n" + part + "\n\n"
}

// answer is what --json prints.
type answer struct {
	Exit     int             `json:"exit"`
	Result   json.RawMessage `json:"result"`
	Problems json.RawMessage `json:"problems"`
	killed   bool
	text     string
}

type run struct {
	w     *world
	cmd   *exec.Cmd
	out   bytes.Buffer
	notes bytes.Buffer
}

// start starts the program. env adds to its environment.
func (w *world) start(env []string, args ...string) *run {
	w.t.Helper()
	program, err := buildProgram()
	if err != nil {
		w.t.Fatal(err)
	}
	r := &run{w: w, cmd: exec.Command(program, append(args, "--json")...)}
	r.cmd.Dir = w.path("stack")
	r.cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + w.dir, "RECLAIM_STORE=" + w.path("store"), "RECLAIM_TIME_SCALE=" + w.scale,
		"AWS_ENDPOINT_URL=" + w.cloud.url(), "AWS_REGION=" + region, "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test",
		"AWS_EC2_METADATA_DISABLED=true"}, append(w.teamEnv(), env...)...)
	r.cmd.Stdout, r.cmd.Stderr = &r.out, &r.notes
	must(w.t, r.cmd.Start())
	return r
}

// wait waits for the run's end and reads its answer; a run that was killed has none.
func (r *run) wait() answer {
	r.w.t.Helper()
	err := r.cmd.Wait()
	a := answer{text: fmt.Sprintf("%s\n%s%s", strings.Join(r.cmd.Args, " "), r.out.String(), r.notes.String())}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.Sys().(syscall.WaitStatus).Signaled() {
		a.killed = exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGKILL
		return a
	}
	if jerr := json.Unmarshal(r.out.Bytes(), &a); jerr != nil {
		r.w.t.Fatalf("%v; answer: %v", a.text, jerr)
	}
	return a
}

func (w *world) reclaim(env []string, args ...string) answer {
	w.t.Helper()
	return w.start(env, args...).wait()
}

func (w *world) use(name string) {
	w.t.Helper()
	must(w.t, os.WriteFile(w.path("stack/orders.yaml"), []byte(w.texts[name]), 0o644))
}

// consent are the flags that every changing verb gets.
func (w *world) consent() []string {
	return []string{"--yes", "--scope", w.cloud.scope(), "--parallel", w.parallel}
}

// verb returns the fully approved arguments for a template's name, "destroy" or "rollback".
func (w *world) verb(name string) []string {
	w.t.Helper()
	if name == "rollback" {
		return w.rollbackArgs(w.lastDeploy())
	}
	args := append(w.consent(), "--allow-delete", "*")
	for _, r := range w.records() { // an unneeded approval is an error
		if r.ID == "OrdersLogs" || r.ID == "OrdersTable" {
			args = append(args, "--allow-data-loss", r.ID)
		}
		if r.Origin == record.Presumed { // a file that was killed between its link and its acknowledgement
			args = append(args, "--allow-probably-yours", r.ID)
		}
	}
	if name == "destroy" {
		return append([]string{"destroy", stack}, args...)
	}
	w.use(name)
	if name == "moved" || name == "failing" {
		args = append(args, "--allow-replace", "OrdersRole", "--allow-replace", "OrdersTracing")
	}
	if name == "replaced" {
		// The log group keeps its name, so it is deleted first, and so are its replaced dependents (S60).
		for _, id := range []string{"OrdersLogs", "OrdersRole", "OrdersTracing", "Settings"} {
			args = append(args, "--allow-replace", id+"=delete-first")
		}
		args = append(args, "--allow-replace", "ApiMayCall")
	}
	return append([]string{"deploy", "orders.yaml"}, args...)
}

// reads opens the store directly, to save a process start. It skips f if nothing was committed.
func (w *world) reads(f func(record.View, record.StackID) error) {
	w.t.Helper()
	w.readsEach(func(v record.View, of record.StackID) error {
		if of.Name != stack {
			return nil
		}
		return f(v, of)
	})
}

// readsEach is reads for the stacks of any name.
func (w *world) readsEach(f func(record.View, record.StackID) error) {
	w.t.Helper()
	s, err := store.Open(w.storeDir(), store.Options{ReadOnly: true})
	if errors.Is(err, record.ErrNoStore) {
		return
	}
	must(w.t, err)
	defer s.Close()
	must(w.t, s.Read(w.t.Context(), func(v record.View) error {
		stacks, err := v.Stacks()
		for _, of := range stacks {
			if err == nil {
				err = f(v, of)
			}
		}
		return err
	}))
}

// status returns the records and the lock, if any.
func (w *world) status() (records []record.Record, lock *record.Lock) {
	w.t.Helper()
	w.reads(func(v record.View, of record.StackID) error {
		list, bad, err := v.Records(of)
		if len(bad) > 0 {
			w.t.Fatalf("records that cannot be used: %+v", bad)
		}
		h, held, lockErr := v.Lock(of)
		if records = list; held {
			lock = &h
		}
		return errors.Join(err, lockErr)
	})
	return records, lock
}

func (w *world) records() []record.Record {
	w.t.Helper()
	records, _ := w.status()
	return records
}

func (w *world) lock() *record.Lock {
	w.t.Helper()
	_, lock := w.status()
	return lock
}

func (w *world) findings() []recovery.Finding {
	w.t.Helper()
	var e struct {
		Findings []recovery.Finding `json:"findings"`
	}
	if a := w.reclaim(nil, "recover", stack); len(a.Result) > 0 {
		must(w.t, json.Unmarshal(a.Result, &e))
	}
	return e.Findings
}

// recoverArgs also take over a crashed run's lock.
func (w *world) recoverArgs(lock *record.Lock) []string {
	args := append([]string{"recover", stack}, w.consent()...)
	if lock != nil {
		args = append(args, "--take-lock", lock.RunID)
	}
	return args
}

func (w *world) recover() {
	w.t.Helper()
	w.decide(w.recoverAlone())
}

// recoverAlone runs the automatic recovery (S19) and counts its creates of objects with assigned IDs.
func (w *world) recoverAlone() (a answer, created int) {
	w.t.Helper()
	lock := w.lock()
	if lock == nil && len(w.findings()) == 0 {
		return answer{}, 0
	}
	before := w.cloud.assigned(w.t)
	a = w.reclaim(nil, w.recoverArgs(lock)...)
	return a, w.cloud.assigned(w.t) - before
}

// decide answers the open questions from the cloud's true state. Nothing may have been sent for them yet.
func (w *world) decide(a answer, created int) {
	w.t.Helper()
	if a.Exit == 0 || a.Exit == 4 && a.wantsSecrets() {
		return
	}
	if a.Exit != 3 {
		w.t.Fatalf("recover ended with %d:\n%s", a.Exit, a.text)
	}
	var decide []string
	for _, f := range w.findings() {
		if f.Auto && (f.ID == "Secret" || f.ID == "OrdersFn") {
			continue // see wantsSecrets
		}
		if f.Class == resource.Assigned && created != 0 {
			w.t.Fatalf("a create of %s was sent although its first may have been executed", f.ID)
		}
		decide = append(decide, "--decide", f.ID+"="+w.rightChoice(f, a))
	}
	if len(decide) == 0 {
		return
	}
	if a := w.reclaim(nil, append(w.recoverArgs(nil), decide...)...); a.Exit != 0 && !a.wantsSecrets() {
		w.t.Fatalf("recover with decisions ended with %d:\n%s", a.Exit, a.text)
	}
}

// wantsSecrets reports whether only retries that need a secret remain. The next deploy does those.
func (a answer) wantsSecrets() bool {
	var res struct {
		Items []struct{ Result, Reason string } `json:"items"`
	}
	if json.Unmarshal(a.Result, &res) != nil {
		return false
	}
	return !slices.ContainsFunc(res.Items, func(it struct{ Result, Reason string }) bool {
		secrets := testtool.Says(it.Reason, words.RunRetryNeedsSecrets.With()) || testtool.Says(it.Reason, words.RunFinishNeedsSecrets.With())
		return it.Result != "done" && !(it.Result == "blocked" && secrets)
	})
}

// rightChoice returns the correct decision, given the cloud's true state.
func (w *world) rightChoice(f recovery.Finding, after answer) string {
	w.t.Helper()
	if f.Row != "14" {
		w.t.Fatalf("%s is left to an operator by row %s (%s): %s\n%s", f.ID, f.Row, f.Verdict, f.Summary, after.text)
	}
	if there := w.cloud.made(w.t, f.ID); len(there) > 0 {
		w.t.Fatalf("the cloud holds %v for %s and recover did not find it", there, f.ID)
	}
	return string(action.Retry)
}

// waited reports whether a run stopped only because it needs a new plan after a wait.
func (a answer) waited() bool {
	var res struct {
		Items []struct{ Action, Result string } `json:"items"`
	}
	if json.Unmarshal(a.Result, &res) != nil {
		return false
	}
	waited := false
	for _, it := range res.Items {
		switch {
		case it.Action == "wait" && (it.Result == "blocked" || it.Result == "stale"):
			waited = true
		case it.Result == "blocked" || it.Result == "stale" || it.Result == "failed":
			return false
		}
	}
	return waited
}

// finish reruns the command and checks the final state.
func (w *world) finish(name string) {
	w.t.Helper()
	w.rerun(name)
	w.wantEnd(name)
}

// rerun runs the verb again until nothing is left to do.
func (w *world) rerun(name string) {
	w.t.Helper()
	a := w.reclaim(nil, w.verb(name)...)
	for try := 0; try < 3 && a.Exit == 4 && a.waited(); try++ { // plan again after the wait
		a = w.reclaim(nil, w.verb(name)...)
	}
	if a.Exit != 0 {
		w.t.Fatalf("the rerun ended with %d:\n%s", a.Exit, a.text)
	}
	if name != "destroy" && name != "rollback" {
		w.exits(0, "plan", "orders.yaml", "--detailed-exitcode")
	}
}

// wantEnd checks the final state. A rollback is expected to leave nothing.
func (w *world) wantEnd(name string) {
	w.t.Helper()
	if name != "destroy" && name != "rollback" {
		w.wantOnce()
		return
	}
	if left := w.records(); len(left) != 0 {
		w.t.Fatalf("records are left: %+v", left)
	}
	w.wantDestroyed()
}

// whole lists the kinds of a complete stack.
var whole = []string{"api", "attachment", "authorizer", "function", "integration", "log group", "permission", "permission", "role", "route", "route",
	"rule", "stage", "table"}

// wantOnce checks that each resource exists once and strangers' objects are unchanged.
func (w *world) wantOnce() {
	w.t.Helper()
	if got, want := kinds(w.cloud.objects(w.t)), w.cloud.whole(); !slices.Equal(got, want) {
		w.t.Fatalf("the cloud holds %v, want %v", got, want)
	}
	for _, f := range []string{"webhook.key", "orders.zip"} {
		if _, err := os.Stat(w.path("stack/out/" + f)); err != nil {
			w.t.Fatal(err)
		}
	}
	w.wantStrangersUntouched()
}

func (w *world) wantDestroyed() {
	w.t.Helper()
	if got := w.cloud.objects(w.t); len(got) != 0 {
		w.t.Fatalf("the cloud still holds %v", got)
	}
	left, _ := os.ReadDir(w.path("stack/out"))
	if len(left) != 0 {
		w.t.Fatalf("files are left: %v", left)
	}
	w.wantStrangersUntouched()
}

func (w *world) wantStrangersUntouched() {
	w.t.Helper()
	if diff := w.cloud.touched(w.t); diff != "" {
		w.t.Fatalf("a stranger's object changed (-before +after):\n%s", diff)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// exits runs the program and wants an exit code.
func (w *world) exits(code int, args ...string) answer {
	w.t.Helper()
	a := w.reclaim(nil, args...)
	if a.Exit != code {
		w.t.Fatalf("%v ended with %d, want %d:\n%s", args, a.Exit, code, a.text)
	}
	return a
}

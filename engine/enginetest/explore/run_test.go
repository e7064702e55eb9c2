//go:build long

package explore_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/store"
)

var stackID = record.StackID{Name: "orders", Scope: scope}

// secret is the value of a NoEcho parameter. No file of the store may hold it.
const secret = "s3cr3t-0f-the-0rders"

// run is the state of one running schedule.
type run struct {
	choices
	clock    *clock
	cloud    *cloud
	dir      string
	store    *store.Store
	seal     value.Sealer
	known    *state.Stack // cache of state; nil after a commit
	trace    []string
	failures []string
	explored bool // another schedule has been in the present state, and has tried what follows

	text   stack // the template; nil if it is gone
	asleep *process
	holder string // the run that has the lock
	epoch  uint64
	late   []func()        // requests that reach the service with the next call
	sent   map[string]sent // by the object's nonce

	owed map[string]*process // by nonce: unrecorded acknowledgements that must become evidence

	adopt        map[string]string // the user's --take-over flags
	risked       map[string]bool   // IDs for which the operator took the risk of a duplicate
	respelled    map[string]bool   // IDs of which a run said that the service stored a value differently
	gaveUp       map[string]bool   // IDs that the operator abandoned
	unwanted     map[string]bool   // IDs that the user will abandon
	accepts      map[string]bool   // IDs whose failed request the user accepts with --decide
	tried        map[string]int    // number of decisions, by ID and row
	rolled       string            // the run that is rolled back
	first        string            // the first run's ID; "" if it never got the lock
	skipRecovery bool              // the operator's next run comes without a recovery
	back         bool              // the operator's next run is the rollback
}

func (x *run) note(format string, a ...any) {
	x.trace = append(x.trace, x.clock.now.Format("15:04:05.00 ")+fmt.Sprintf(format, a...))
}

func (x *run) broken(format string, a ...any) {
	x.failures = append(x.failures, fmt.Sprintf(format, a...))
	x.note("BROKEN: "+format, a...)
}

// world is a snapshot of the store and the cloud.
type world struct {
	files map[string]file
	cloud *cloud
	now   time.Time
	epoch uint64
	first string // the run that made what is there
}

var began = time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC)

// open makes a run from a world.
func (w *world) open(c choices) (*run, error) {
	dir, err := os.MkdirTemp("", "store-")
	if err != nil {
		return nil, err
	}
	x := &run{choices: c, clock: &clock{now: w.now}, dir: dir, epoch: w.epoch, sent: map[string]sent{},
		adopt: map[string]string{}, risked: map[string]bool{}, gaveUp: map[string]bool{}, unwanted: map[string]bool{},
		respelled: map[string]bool{}, accepts: map[string]bool{},
		tried: map[string]int{}, owed: map[string]*process{}, rolled: w.first}
	x.cloud = w.cloud.clone(x.clock)
	for name, f := range w.files {
		if err := f.write(filepath.Join(dir, name)); err != nil {
			return nil, err
		}
	}
	if x.store, err = store.Open(dir, store.Options{Create: len(w.files) == 0}); err != nil {
		return nil, err
	}
	x.seal, err = x.store.SealerOf(context.Background(), record.StackID{})
	return x, err
}

// file is a sparse file's data. Most of a store is holes, and every schedule copies it.
type file struct {
	size  int64
	parts map[int64][]byte // by where each begins
}

// SEEK_DATA and SEEK_HOLE of Linux.
const seekData, seekHole = 3, 4

func readFile(path string) (file, error) {
	out := file{parts: map[int64][]byte{}}
	f, err := os.Open(path)
	if err != nil {
		return out, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return out, err
	}
	out.size = info.Size()
	for at := int64(0); at < out.size; {
		from, to := at, out.size
		if runtime.GOOS == "linux" {
			if from, err = f.Seek(at, seekData); errors.Is(err, syscall.ENXIO) {
				break // nothing but a hole from here on
			} else if err == nil {
				to, err = f.Seek(from, seekHole)
			}
			if err != nil {
				return out, err
			}
		}
		part := make([]byte, to-from)
		if _, err := f.ReadAt(part, from); err != nil {
			return out, err
		}
		out.parts[from], at = part, to
	}
	return out, nil
}

func (f *file) write(path string) error {
	to, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer to.Close()
	for at, part := range f.parts {
		if _, err := to.WriteAt(part, at); err != nil {
			return err
		}
	}
	return to.Truncate(f.size)
}

func (x *run) close() {
	x.store.Close()
	os.RemoveAll(x.dir)
}

// world is a snapshot of the store and the cloud.
func (x *run) world() (*world, error) {
	w := &world{files: map[string]file{}, cloud: x.cloud, now: x.clock.now, epoch: x.epoch}
	if err := x.store.Close(); err != nil {
		return nil, err
	}
	defer os.RemoveAll(x.dir)
	entries, err := os.ReadDir(x.dir)
	for _, e := range entries {
		if e.Type().IsRegular() {
			w.files[e.Name()], err = readFile(filepath.Join(x.dir, e.Name()))
		}
	}
	return w, err
}

// process runs one process of ours to its end, or until it stalls.
func (x *run) process(name string, f func(*process)) {
	p := &process{x: x, name: name, readAt: map[string]int{}, unseen: map[string]string{}, paused: make(chan struct{}), over: make(chan struct{})}
	x.note("%s begins", name)
	go func() {
		defer close(p.over)
		f(p)
	}()
	p.wait()
}

func (p *process) wait() {
	select {
	case <-p.over:
	case <-p.paused:
	}
}

// mayWake lets the schedule wake the stalled process before another's next step.
func (x *run) mayWake(by *process, where string) {
	if x.asleep != nil && x.asleep != by && x.free(by.name+": before "+where+" the stalled process wakes", 2) == 1 {
		x.wake()
	}
}

// wake resumes the stalled process and waits for it.
func (x *run) wake() {
	p := x.asleep
	x.asleep = nil
	close(p.stalled)
	p.wait()
}

// deliverLate delivers the delayed requests.
func (x *run) deliverLate() {
	late := x.late
	x.late = nil
	for _, f := range late {
		f()
	}
}

func (x *run) env(p *process) deploy.Env {
	return deploy.Env{Store: processStore{x.store, p}, Cloud: processCloud{p}, Clock: p, Sealer: x.seal,
		Owner: record.Owner{User: "ops", Host: "here", PID: 1}, Alive: func(record.Owner) resource.Tri { return resource.Perhaps },
		Sink: event.SinkFunc(func(e event.Envelope) { x.onEvent(p, e) })}
}

// onEvent checks events and adds them to the trace.
func (x *run) onEvent(p *process, e event.Envelope) {
	switch ev := e.Event.(type) {
	case event.Judged:
		x.note("  %s: %s %d is judged by row %s (%s): %s", p.name, ev.ID, ev.Gen, ev.Row, ev.Verdict, ev.Choice)
		if absent := []string{"8", "9", "10", "11", "12", "13", "14"}; slices.Contains(absent, ev.Row) && p.unseen[x.typeOf(ev.ID, ev.Gen)] != "" {
			x.broken("S2: %s is judged absent (row %s) by a look of which %s", ev.ID, ev.Row, p.unseen[x.typeOf(ev.ID, ev.Gen)])
		}
		if n := x.countWithNonce(p, ev.ID, ev.Gen); ev.Row == "2" && n > 1 {
			x.broken("row 3: %s is judged ours, and %d objects carry its nonce", ev.ID, n)
		}
	case event.Warning:
		x.noteDisclosure(ev)
		if testtool.Says(ev.Text, words.StoredDifferently.With()) {
			x.respelled[ev.ID] = true
		}
	case event.Settled:
		x.note("  %s: %s %d %s: %s %s", p.name, ev.ID, ev.Gen, ev.Action, ev.Result, ev.Reason)
	}
}

// typeOf is the type of a recorded generation.
func (x *run) typeOf(id string, gen int) string {
	for _, r := range x.state().Records() {
		if r.ID == id && r.Gen == gen {
			return r.Type
		}
	}
	return ""
}

// countWithNonce counts the objects that carry a record's nonce and were there when the process last looked.
func (x *run) countWithNonce(p *process, id string, gen int) (n int) {
	for _, r := range x.state().Records() {
		for _, o := range x.cloud.objects {
			if v := o.seen(x.clock.now); v != nil && r.ID == id && r.Gen == gen && r.Intent != nil &&
				v.tags[resource.TagNonce] == r.Intent.Nonce && v.n <= p.lastReadOfNonce(o, r.Intent.Nonce) && schemas[r.Type].Taggable() {
				n++
			}
		}
	}
	return n
}

// lastReadOfNonce is lastRead without the later searches for other nonces, such as a note's, which cannot show the object.
func (p *process) lastReadOfNonce(o *object, nonce string) int {
	if at, searched := p.readAt[searchFor(nonce)]; searched {
		return max(at, p.readAt[place(o.typ, o.key())])
	}
	return p.lastRead(o.typ, o.key())
}

func (x *run) planEnv(p *process) decide.Env {
	return decide.Env{Store: processStore{x.store, p}, Cloud: processCloud{p}, Sealer: x.seal, Now: p.Now, Sleep: p.Sleep, Parallel: 1,
		Drift: x.driftSetting()}
}

// driftSetting is the default until somebody has changed or deleted an object. The stack then converges only under undo.
// A late delete looks the same, once another run has found its object intact.
func (x *run) driftSetting() command.DriftMode {
	for _, o := range x.cloud.objects {
		if o.goneLate || slices.ContainsFunc(o.versions, func(v version) bool { return v.stranger }) {
			return command.DriftUndo
		}
	}
	return ""
}

// endOfTime lets the checks see times as they are stored.
var endOfTime = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// state returns the stack's cached state. Callers must not change it.
func (x *run) state() *state.Stack {
	if x.known == nil {
		s, err := state.Read(context.Background(), x.store, stackID, endOfTime)
		if err != nil {
			x.broken("state cannot be read: %v", err)
		}
		x.known = s
	}
	return x.known
}

// stack is a template.
type stack []res

// res is one resource of it. A param that is "!ID" is a Ref.
type res struct {
	id, typ, policy string
	params          map[string]string
}

func (s stack) find(id string) *res {
	for i := range s {
		if s[i].id == id {
			return &s[i]
		}
	}
	return nil
}

func (s stack) String() string {
	var b strings.Builder
	b.WriteString("Parameters: {Secret: {Type: String, NoEcho: true, Default: " + secret + "}}\nResources:\n")
	for _, r := range s {
		fmt.Fprintf(&b, "  %s:\n    Type: %s\n", r.id, r.typ)
		if r.policy != "" {
			fmt.Fprintf(&b, "    DeletionPolicy: %[1]s\n    UpdateReplacePolicy: %[1]s\n", r.policy)
		}
		b.WriteString("    Properties:\n")
		for _, k := range slices.Sorted(maps.Keys(r.params)) {
			v := r.params[k]
			if id, ref := strings.CutPrefix(v, "!"); ref {
				v = "!Ref " + id
			}
			fmt.Fprintf(&b, "      %s: %s\n", k, v)
		}
	}
	return b.String()
}

var graphs sync.Map // text to *template.Graph, which does not change

func (s stack) graph() (*template.Graph, error) {
	text := s.String()
	if g, ok := graphs.Load(text); ok {
		return g.(*template.Graph), nil
	}
	t, err := template.Parse("stack.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	g, err := t.Bind(template.Binding{Stack: stackID.Name, Scope: scope, Base: "/", Schemas: schemaOf})
	if err == nil {
		graphs.Store(text, g)
	}
	return g, err
}

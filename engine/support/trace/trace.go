// Package trace says who makes a call to the cloud, and writes the calls into a file if the user asks for that.
//
// The context carries the [Tracer], the run and the resource, so a provider needs to know none of them. redact.go keeps secrets out of the file.
package trace

import (
	"context"
	"encoding/json"
	"io"
	"sync"
	"time"

	"reclaim/engine/model/value"
)

// A Tracer serves one invocation of the program. It is safe for concurrent use, and nil is one that writes nothing.
type Tracer struct {
	version string

	mu     sync.Mutex
	file   io.Writer // nil without --trace
	err    error     // of the first write that failed
	filter filter
}

// New returns a Tracer for this version of the program. It writes nothing before Start.
func New(version string) *Tracer {
	return &Tracer{version: version}
}

// Start writes a line that names the command, and from then on one for each call.
func (t *Tracer) Start(file io.Writer, command string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.file = file
	t.write(struct {
		Trace   int       `json:"trace"` // the format's version
		Time    time.Time `json:"time"`
		Version string    `json:"version"`
		Command string    `json:"command"`
	}{1, time.Now().UTC(), t.version, command})
}

// End writes how the command ended, and nothing after that. It returns the first error of any write.
func (t *Tracer) End(exit int, problems []string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.write(struct {
		Exit     int      `json:"exit"`
		Problems []string `json:"problems,omitempty"`
	}{exit, problems})
	t.file = nil
	return t.err
}

// Writing reports whether calls are written.
func (t *Tracer) Writing() bool {
	if t == nil {
		return false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.file != nil
}

// write hands the file a whole line at once, so that neither a kill nor a second process tears it. The caller locks t.
func (t *Tracer) write(line any) {
	if t.file == nil || t.err != nil {
		return
	}
	encoder := json.NewEncoder(t.file)
	encoder.SetEscapeHTML(false)
	t.err = encoder.Encode(line)
}

// UserAgent names the program and the run, so that the cloud's own audit log shows who made a call.
func (t *Tracer) UserAgent(ctx context.Context) string {
	agent := "reclaim"
	if t != nil && t.version != "" {
		agent += "/" + t.version
	}
	if run := text(ctx, runKey); run != "" {
		agent += " run/" + run
	}
	return agent
}

// Call is one request and what came of it. A retry is a call of its own.
type Call struct {
	Service, Operation, Region string
	Began                      time.Time
	Path                       string // with its query, where the operation has one
	// Request and Answer are absent where a body is a file, or is not ours to parse.
	Request, Answer value.Value
	Status          int // 0 without an answer
	RequestID       string
	Code, Message   string // of a refusal; Message also says why there is no answer
}

type callLine struct {
	Time      time.Time `json:"time"`
	Run       string    `json:"run,omitempty"`
	Resource  string    `json:"resource,omitempty"`
	Service   string    `json:"service"`
	Operation string    `json:"operation"`
	Region    string    `json:"region,omitempty"`
	Millis    int64     `json:"ms"`
	Status    int       `json:"status"`
	RequestID string    `json:"requestId,omitempty"`
	Code      string    `json:"code,omitempty"`
	Message   string    `json:"message,omitempty"`
	Path      string    `json:"path,omitempty"`
	Request   any       `json:"request,omitempty"`
	Answer    any       `json:"answer,omitempty"`
}

// Record writes a call that has just ended.
func (t *Tracer) Record(ctx context.Context, c Call) {
	if !t.Writing() {
		return
	}
	line := callLine{Time: c.Began.UTC(), Run: text(ctx, runKey), Resource: text(ctx, resourceKey), Service: c.Service, Operation: c.Operation,
		Region: c.Region, Millis: time.Since(c.Began).Milliseconds(), Status: c.Status, RequestID: c.RequestID, Code: c.Code}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.filter.addContent(&line, c)
	t.write(line)
}

// NoticeStack tells the tracer all that a stack has declared and recorded. Until then it hides every text.
func (t *Tracer) NoticeStack(all ...value.Map) {
	t.updateFilter(func(f *filter) {
		f.notice(all)
		f.seenStack = true
	})
}

// Notice adds values that only a run finds out, before they are sent.
func (t *Tracer) Notice(all ...value.Map) { t.updateFilter(func(f *filter) { f.notice(all) }) }

// AssumeSecrets is for a stack that cannot be read in full.
func (t *Tracer) AssumeSecrets() { t.updateFilter(func(f *filter) { f.seenSecret = true }) }

func (t *Tracer) updateFilter(update func(*filter)) {
	if !t.Writing() {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	update(&t.filter)
}

type key int

const (
	tracerKey key = iota
	runKey
	resourceKey
)

// With attaches a tracer.
func With(ctx context.Context, t *Tracer) context.Context {
	return context.WithValue(ctx, tracerKey, t)
}

// From returns the attached tracer, or nil.
func From(ctx context.Context) *Tracer {
	t, _ := ctx.Value(tracerKey).(*Tracer)
	return t
}

// WithRun marks the calls of a run with its ID.
func WithRun(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, runKey, id)
}

// WithResource marks the calls for a resource with its logical ID.
func WithResource(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, resourceKey, id)
}

func text(ctx context.Context, k key) string {
	s, _ := ctx.Value(k).(string)
	return s
}

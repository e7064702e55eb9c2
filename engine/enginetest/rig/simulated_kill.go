package rig

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"regexp"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
)

// A Life lets a test kill a run of the program that is no process of its own. From the kill on, the run can change neither the cloud
// nor the store. The occasions for a kill are the moments before a commit, before a changing call, and before that call's answer.
type Life struct {
	ctx  context.Context
	kill context.CancelFunc
	dies func() bool
}

var errDead = errors.New("the process is dead")

// NewLife returns a life that asks dies at each occasion, from any goroutine. The context is for the run, and ends with the kill.
func NewLife(dies func() bool) (*Life, context.Context) {
	ctx, kill := context.WithCancel(context.Background())
	return &Life{ctx, kill, dies}, ctx
}

// End kills the run now.
func (l *Life) End() { l.kill() }

// survive counts one occasion for a kill. It fails from the kill on.
func (l *Life) survive() error {
	if l.dies() {
		l.kill()
	}
	if l.ctx.Err() != nil {
		return errDead
	}
	return nil
}

// Change sends a changing call, between two occasions for a kill.
func (l *Life) Change(r *http.Request, send func(*http.Request) (*http.Response, error)) (*http.Response, error) {
	if err := l.survive(); err != nil {
		return nil, err
	}
	response, err := send(r)
	if err := l.survive(); err != nil {
		return nil, err
	}
	return response, err
}

// Bind makes each store that env opens die with the run.
func (l *Life) Bind(env *workspace.Env) {
	open := env.OpenStore
	env.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
		store, err := open(location, o)
		if err != nil {
			return nil, err
		}
		return mortalStore{store, l}, nil
	}
}

// mortalStore writes nothing once its run is dead.
type mortalStore struct {
	workspace.Store
	life *Life
}

func (s mortalStore) Write(ctx context.Context, fence record.Fence, write func(record.Tx) error) error {
	if err := s.life.survive(); err != nil {
		return err
	}
	return s.Store.Write(ctx, fence, write)
}

func (s mortalStore) Release(ctx context.Context, fence record.Fence, run record.Run) error {
	if err := s.life.survive(); err != nil {
		return err
	}
	return s.Store.Release(ctx, fence, run)
}

// AddEvidence and Emergency are called only when a write has failed, which here means that the run is dead.
func (mortalStore) AddEvidence(context.Context, record.Evidence) error { return errDead }

func (mortalStore) Emergency([]record.Evidence) (string, error) { return "", errDead }

// reading matches the target header, or the form, of an operation that changes nothing.
var reading = regexp.MustCompile(`(^\w+\.|(^|&)Action=)(Get|List|Describe)`)

// Changes reports whether a request may change the cloud.
func Changes(r *http.Request) bool {
	if r.Method == http.MethodGet || r.Method == http.MethodHead {
		return false
	}
	return !reading.MatchString(r.Header.Get("X-Amz-Target")) && !reading.Match(BodyOf(r))
}

// BodyOf reads a request's body, and leaves it readable.
func BodyOf(r *http.Request) []byte {
	if r.Body == nil {
		return nil
	}
	body, _ := io.ReadAll(r.Body) // It is in memory.
	r.Body = io.NopCloser(bytes.NewReader(body))
	return body
}

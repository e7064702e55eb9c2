//go:build long

package edits

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/app"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

// A process is one start of the program. It stands between the application and both cloud and store, to let a mishap happen.
type process struct {
	*app.App
	ctx          context.Context
	life         *rig.Life
	cloud        *awssim.Server
	earlierCalls int // how many the cloud had logged when the mishap was armed
	// turn lets one call at a time through while a fault is due. The cloud may sleep in a call, and a mutex would stop the clock.
	turn chan struct{}

	mu      sync.Mutex
	mishap  mishap // its count goes down
	replica replica
}

// start starts a process. With a team store two machines take turns, so that each starts from an outdated copy.
func (w *world) start() *process {
	w.processes++
	p := &process{cloud: w.cloud, turn: make(chan struct{}, 1), replica: replica{latest: map[string]answer{}}}
	p.life, p.ctx = rig.NewLife(func() bool { return p.due(killed) })
	p.App = rig.NewApp(w.dir, p)
	if w.team {
		rig.JoinTeam(p.App, w.dir, w.processes%2)
	}
	if w.forgetsUnapplied {
		forgetUnapplied(&p.Env)
	}
	p.life.Bind(&p.Env)
	return p
}

func (p *process) end() {
	p.life.End()
	p.Close()
}

// expect arms a mishap. If it counts calls, they go out one at a time, so that it hits the same one in each run of a story.
func (p *process) expect(m mishap) {
	p.mishap = m
	p.earlierCalls = len(p.cloud.Log())
	if !m.harmless() {
		p.Parallel = 1
	}
}

// due counts one occasion for a kind of mishap, and reports whether it strikes now.
func (p *process) due(kind mishapKind) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.mishap.kind != kind {
		return false
	}
	p.mishap.after--
	return p.mishap.after == -1
}

// struck reports whether a mishap that counts occasions has happened.
func (p *process) struck() bool { return p.mishap.after < 0 }

// RoundTrip hands a request to the cloud.
func (p *process) RoundTrip(r *http.Request) (*http.Response, error) {
	if _, isFault := faults[p.mishap.kind]; isFault {
		p.turn <- struct{}{}
		defer func() { <-p.turn }()
	}
	if !rig.Changes(r) {
		return p.read(r)
	}
	return p.life.Change(r, p.write)
}

func (p *process) read(r *http.Request) (*http.Response, error) {
	request := fmt.Sprint(r.URL, r.Header.Get("X-Amz-Target"), string(rig.BodyOf(r)))
	response, err := p.cloud.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.replica.remember(request, response)
	return response, nil
}

// ignorable matches writes that a read can verify, and whose answer says nothing.
var ignorable = regexp.MustCompile(`\.(SetQueueAttributes|TagQueue|PutRetentionPolicy|TagResource|AddTagsToResource)$`)

// mayBeIgnored leaves out the write that deletes a queue's policy. No deploy repeats an ignored delete: its object becomes an orphan (S21).
func mayBeIgnored(r *http.Request) bool {
	return ignorable.MatchString(r.Header.Get("X-Amz-Target")) && !bytes.Contains(rig.BodyOf(r), []byte(`"Policy":""`))
}

// faultFor counts a changing call if it is an occasion for the process's fault, and reports whether that strikes now.
func (p *process) faultFor(r *http.Request) (fault awssim.Fault, strikes bool) {
	kind := p.mishap.kind
	fault = awssim.Fault{Operation: "*", Kind: faults[kind]}
	switch kind {
	case halfApplied:
		fault.Code = "AccessDenied" // It sounds as if nothing had been done.
		isUpdate := strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".UpdateResource")
		return fault, isUpdate && (p.struck() || p.due(kind))
	case partlyRefused:
		fault.Code = "InvalidRequest"
		fault.Message = refusalText
		isUpdate := strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".UpdateResource")
		return fault, isUpdate && (p.struck() || p.due(kind))
	case unstable:
		target := r.Header.Get("X-Amz-Target")
		isWrite := strings.HasSuffix(target, ".CreateResource") || strings.HasSuffix(target, ".UpdateResource")
		return fault, isWrite && p.due(kind)
	case codeFails:
		return fault, strings.HasSuffix(r.URL.Path, "/code") && (p.struck() || p.due(kind)) // The first try may meet a conflict.
	case deniedAfterCode:
		return fault, p.hasSentCode() && p.due(kind)
	}
	return fault, fault.Kind != "" && p.due(kind)
}

func (p *process) hasSentCode() bool {
	return slices.ContainsFunc(p.cloud.LogAfter(p.earlierCalls), func(call awssim.Request) bool {
		return call.Operation == "UpdateFunctionCode" && call.Executed
	})
}

func (p *process) write(r *http.Request) (*http.Response, error) {
	if mayBeIgnored(r) && p.due(ignored) {
		return answer{http.StatusOK, http.Header{awssim.SimHeader: {p.cloud.ID()}}, []byte("{}")}.response(r), nil
	}
	if fault, strikes := p.faultFor(r); strikes {
		p.cloud.AddFault(fault)
		defer p.cloud.ClearFaults()
	}
	if p.due(killedAfterCall) {
		defer p.life.End()
	}
	if p.mishap.kind == lagging {
		p.mu.Lock()
		p.replica.fallBehind()
		p.mu.Unlock()
	}
	return p.cloud.RoundTrip(r)
}

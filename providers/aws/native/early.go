package native

import (
	"context"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// earlyCalls are the calls for an object's parts that are sent together with the object's own read.
// They save a round trip if the object exists, and are wasted otherwise. The zero value has none.
type earlyCalls struct {
	calls     map[string]earlyCall       // by the name of the part, or tagsPart
	obstacles func() []resource.Obstacle // nil unless they were asked for
}

type earlyCall struct {
	at     value.Map
	result func() callResult // waits for the call to end
}

type callResult struct {
	answer value.Map
	err    error
}

// tagsPart names the call for the tags among the early calls.
const tagsPart = "tags"

// name tells the parts of a type apart. Two of them may share an operation.
func (part Part) name() string {
	return part.Op.Name + " " + strings.Join(part.Params, ",") + " " + string(part.Path)
}

// startEarly sends the calls that do not depend on the object's own response, if the caller expects the object to
// exist. running counts the calls that are under way.
func (p *Provider) startEarly(ctx context.Context, running *sync.WaitGroup, key resource.Key) (early earlyCalls) {
	need := resource.NeedOf(ctx)
	if !need.Expected || need.Brief || need.UntilReady {
		return early
	}
	at, err := p.address(ctx, key)
	if err != nil { // The object's own read returns this error.
		return early
	}
	early.calls = map[string]earlyCall{}
	send := func(name string, op Op, at value.Map) {
		early.calls[name] = earlyCall{at, inBackground(running, func() callResult {
			answer, err := p.All(ctx, op, at)
			return callResult{answer, err}
		})}
	}
	for _, part := range p.Parts {
		if part.If == nil && slices.ContainsFunc(part.Params, need.Param) {
			send(part.name(), part.Op, at)
		}
	}
	if p.Tags.Read.Name != "" && !p.Tags.Inline {
		if tagsAt, err := p.tagAddress(ctx, key, need.LastOutput); err == nil && isWholeAddress(tagsAt) {
			send(tagsPart, p.Tags.Read, tagsAt)
		}
	}
	if p.Obstacles != nil && need.Obstacles {
		early.obstacles = inBackground(running, func() []resource.Obstacle { return p.Obstacles(ctx, at) })
	}
	return early
}

// isWholeAddress is false if an address lacks an output, or has only the hash of one.
func isWholeAddress(at value.Map) bool {
	for _, part := range at {
		if wire.Empty(part) || part.HasHash() {
			return false
		}
	}
	return true
}

// inBackground starts f, and returns a function that waits for its result.
func inBackground[T any](running *sync.WaitGroup, f func() T) func() T {
	var result T
	done := make(chan struct{})
	running.Go(func() {
		defer close(done)
		result = f()
	})
	return func() T {
		<-done
		return result
	}
}

// readPart returns the response of the early call for a part. It sends the call itself if there was no early one, or
// if that went to another address, as it does when a new object has taken the recorded one's name.
func (p *Provider) readPart(ctx context.Context, early earlyCalls, name string, op Op, at value.Map) (value.Map, error) {
	call, wasSent := early.calls[name]
	if !wasSent || !value.Equal(value.OfMap(call.at), value.OfMap(at)) {
		return p.All(ctx, op, at)
	}
	result := call.result()
	return result.answer, result.err
}

package main

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/enginetest/network"
	"reclaim/providers/awssim"
)

// A moment is where the deploy of an assembly is killed.
type moment string

const (
	inUpload moment = "upload" // the first upload is lost
	inCreate moment = "create" // a create is executed and not answered
	inInvoke moment = "invoke" // the handler starts, and the invoke is not answered
	inAnswer moment = "answer" // the program waits for the handler, whose answer is on its way
)

// These end the operations of Lambda.
const (
	invokes     = "/invocations"
	codeUpdates = "/code"
)

// trap watches the changing calls of the program, and kills it at a moment.
type trap struct {
	sim *awssim.Server

	mu      sync.Mutex
	at      moment
	process *os.Process
	calls   []string
	creates map[string]int // requests to handlers, by stack ID and logical ID
}

// spring runs a command that has to be killed.
func (t *trap) spring(at moment, start func() (*command, error)) error {
	t.mu.Lock()
	c, err := start()
	t.at = at
	t.process = c.cmd.Process
	t.mu.Unlock()
	if err != nil {
		return err
	}
	a, err := c.wait()
	if err == nil {
		return fmt.Errorf("the deploy ended before the %s: %w", at, a)
	}
	if errors.Is(err, errKilled) {
		return nil
	}
	return err
}

// kill kills the program if this is the moment for it, and reports whether it did.
func (t *trap) kill(at moment) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.at != at {
		return false
	}
	t.at = ""
	return t.process.Kill() == nil
}

func (t *trap) carry(call *network.Call) {
	t.mu.Lock()
	t.calls = append(t.calls, call.Operation)
	t.mu.Unlock()
	if strings.HasPrefix(call.Operation, "PUT /") {
		if killed := t.kill(inUpload); killed {
			return // The upload is lost.
		}
	}
	if strings.HasSuffix(call.Operation, invokes) {
		t.kill(inInvoke)
	} else if strings.HasPrefix(call.Operation, "Create") {
		t.kill(inCreate)
	}
	call.Deliver()
}

// handle plays the handler of all custom resources.
func (t *trap) handle(r *awssim.CustomRequest) {
	t.mu.Lock()
	if r.RequestType == "Create" {
		t.creates[r.StackID+" "+r.LogicalID]++
	}
	armed := t.at == inAnswer
	t.mu.Unlock()
	if armed {
		t.awaitPoll(r)
	}
	t.kill(inAnswer)
	r.AnswerByDefault()
}

// awaitPoll returns once the program has looked for the answer to a request.
func (t *trap) awaitPoll(r *awssim.CustomRequest) {
	isPoll := func(c awssim.Request) bool { return !c.Changing && strings.Contains(c.Target, r.RequestID) }
	end := time.Now().Add(localTimeout)
	for time.Now().Before(end) && !slices.ContainsFunc(t.sim.Log(), isPoll) {
		time.Sleep(10 * time.Millisecond)
	}
}

// count returns how many calls so far end in suffix. Assuming a role changes nothing.
func (t *trap) count(suffix string) (n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, operation := range t.calls {
		if strings.HasSuffix(operation, suffix) && operation != "AssumeRole" {
			n++
		}
	}
	return n
}

func (t *trap) requestedTwice() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for id, n := range t.creates {
		if n > 1 {
			return fmt.Errorf("%s got %d Create requests", id, n)
		}
	}
	return nil
}

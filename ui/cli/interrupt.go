package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"

	"reclaim/engine/deploy"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/signin"
)

// exitTerminated is the exit code after SIGTERM or SIGHUP.
const exitTerminated = 143

// interrupts handles signals. By default the first one cancels the command's context. Each signal also withdraws
// the prompts of sign-ins.
type interrupts struct {
	code    atomic.Int32
	stderr  io.Writer
	handler atomic.Pointer[func(os.Signal) bool]
	signIns *signin.Coordinator
	cancel  context.CancelFunc // of the command

	handling sync.Mutex // a prompt reports Ctrl-C from its own goroutine
}

// listen handles signals until the command ends.
func (in *interrupts) listen(ctx context.Context, signals <-chan os.Signal) {
	for {
		select {
		case <-ctx.Done():
			return
		case sig := <-signals:
			in.signal(sig)
		}
	}
}

func (in *interrupts) signal(sig os.Signal) {
	in.handling.Lock()
	defer in.handling.Unlock()
	code := int32(exitTerminated)
	if sig == os.Interrupt {
		code = deploy.ExitInterrupted
	}
	in.code.CompareAndSwap(0, code)
	if handle := in.handler.Load(); handle == nil || !(*handle)(sig) {
		in.cancel()
		fileutil.StopPipes()
	}
	in.signIns.Withdraw()
}

// Code returns the exit code for the first signal, or 0.
func (in *interrupts) Code() int { return int(in.code.Load()) }

// handle offers each signal to f first. f reports whether it has handled it.
func (in *interrupts) handle(f func(os.Signal) bool) { in.handler.Store(&f) }

func (in *interrupts) reset() { in.handler.Store(nil) }

// graceful makes the next signal close the returned channel. The one after that cancels the context.
func (in *interrupts) graceful() <-chan struct{} {
	stop := make(chan struct{})
	in.handle(func(sig os.Signal) bool {
		in.reset()
		fmt.Fprintf(in.stderr, "reclaim: %s: finishing the running calls, starting nothing new;\n  press Ctrl-C again to stop now\n", sig)
		close(stop)
		return true
	})
	return stop
}

// forward passes signals on to a child process. The terminal sends it Ctrl-C directly.
func (in *interrupts) forward(child *os.Process) {
	in.handle(func(sig os.Signal) bool {
		if sig != os.Interrupt {
			_ = child.Signal(sig) // fails only if it has exited
		}
		return true
	})
}

package crash

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"sync"
	"syscall"
	"time"
)

// Enable makes [At] and [Scale] obey the environment. Only an init function behind the build tag "crash" may call it,
// so that the linker leaves this file out of every other program.
func Enable() {
	k := &killer{
		fatal:  os.Getenv("RECLAIM_CRASH_AT"),
		record: os.Getenv("RECLAIM_CRASH_RECORD"),
		passed: map[string]int{},
	}
	at = k.pass
	factor, err := strconv.ParseFloat(os.Getenv("RECLAIM_TIME_SCALE"), 64)
	if err == nil && factor > 0 {
		scale = func(d time.Duration) time.Duration { return time.Duration(float64(d) * factor) }
	}
}

type killer struct {
	fatal  string // the instance to die at
	record string // the file that collects the instances

	mu     sync.Mutex
	passed map[string]int
}

// pass records the instance and, if it is the one to die at, kills this process.
func (k *killer) pass(ctx context.Context, p Point) {
	k.mu.Lock()
	defer k.mu.Unlock()
	name := string(p) + "@" + ID(ctx)
	k.passed[name]++
	name = fmt.Sprintf("%s#%d", name, k.passed[name])
	if k.record != "" {
		f, err := os.OpenFile(k.record, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err == nil {
			fmt.Fprintln(f, name)
			f.Close()
		}
	}
	if name == k.fatal {
		syscall.Kill(os.Getpid(), syscall.SIGKILL)
		select {} // the signal is on its way
	}
}

package main

import (
	"runtime/debug"
	"syscall"
)

// abortOnCrash makes a panic, or a lack of memory, end the process with SIGABRT. Go's own exit code is 2, which a pipeline reads as "changes found".
func abortOnCrash() {
	// A core file would hold credentials and secrets. Where the limit cannot be set, the system's own applies.
	var core syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_CORE, &core) == nil {
		core.Cur = 0
		_ = syscall.Setrlimit(syscall.RLIMIT_CORE, &core)
	}
	debug.SetTraceback("crash")
}

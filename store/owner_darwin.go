package store

import (
	"fmt"
	"io/fs"

	"golang.org/x/sys/unix"
)

// zombie is the state SZOMB in <sys/proc.h>: the process has ended, and its parent has not collected its exit code.
const zombie = 5

// bootID returns the ID that the kernel generated when it booted, or "" if the ID cannot be read.
// The boot time would not identify a boot, because macOS adjusts that time whenever the clock is set.
func bootID() string {
	id, err := unix.Sysctl("kern.bootsessionuuid")
	if err != nil {
		return ""
	}
	return id
}

// pidSpace returns "", because macOS has no PID namespaces.
func pidSpace() string { return "" }

// startTick returns the time that the kernel recorded when a process started.
// It returns fs.ErrNotExist if the process has ended, which includes a zombie.
func startTick(pid int) (string, error) {
	// SysctlKinfoProc reports a missing process as an I/O error. The list is empty instead, which is unambiguous.
	found, err := unix.SysctlKinfoProcSlice("kern.proc.pid", pid)
	if err != nil {
		// The error is not wrapped, because ENOENT would match fs.ErrNotExist and yet says nothing about the process.
		return "", fmt.Errorf("read process %d: %s", pid, err.Error())
	}
	if len(found) == 0 || found[0].Proc.P_stat == zombie {
		return "", fs.ErrNotExist
	}
	started := found[0].Proc.P_starttime
	return fmt.Sprintf("%d.%06d", started.Sec, started.Usec), nil
}

//go:build !darwin

package store

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
)

// bootID returns the ID that the kernel generated when it booted, or "" if the ID cannot be read.
func bootID() string {
	b, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(b))
}

// pidSpace returns this process's PID namespace, or "".
func pidSpace() string {
	s, _ := os.Readlink("/proc/self/ns/pid")
	return s
}

// startTick returns a process's start time in clock ticks since boot: field 22 of /proc/PID/stat.
// It returns fs.ErrNotExist if the process has ended, which includes a zombie.
func startTick(pid int) (string, error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return "", err
	}
	// Field 2, the command, may itself contain spaces and parentheses.
	fields := strings.Fields(string(b[bytes.LastIndexByte(b, ')')+1:]))
	if len(fields) < 20 {
		return "", errors.New("read process: unknown format of /proc")
	}
	if fields[0] == "Z" || fields[0] == "X" {
		return "", fs.ErrNotExist
	}
	return fields[19], nil
}

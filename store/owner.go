package store

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/resource"
)

// Owner describes this process, so that another can tell later whether it still runs.
func Owner() record.Owner {
	o := record.Owner{PID: os.Getpid(), BootID: bootID(), Space: pidSpace(), Job: jobURL()}
	o.Host, _ = os.Hostname()
	if u, err := user.Current(); err == nil {
		o.User = u.Username
	}
	o.StartTick, _ = startTick(o.PID)
	return o
}

// Alive reports whether a process still runs. It compares host, boot and start time, and returns Perhaps unless it is certain.
func Alive(o record.Owner) resource.Tri {
	host, err := os.Hostname()
	boot := bootID()
	if err != nil || o.Host != host || o.BootID == "" || boot == "" || o.StartTick == "" {
		return resource.Perhaps
	}
	if o.BootID != boot {
		return resource.No // the machine has rebooted
	}
	if o.Space != pidSpace() {
		return resource.Perhaps // its PID is from another namespace
	}
	tick, err := startTick(o.PID)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return resource.No
	case err != nil:
		return resource.Perhaps
	case tick != o.StartTick:
		return resource.No // the PID was reused
	default:
		return resource.Yes
	}
}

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

// startTick returns a process's start time in clock ticks since boot: field 22 of /proc/PID/stat. A zombie counts as gone.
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

// MachineID returns a stable ID of 16 hexadecimal digits. It hashes the system's machine ID, which is confidential.
// The fallbacks are a random ID in the user's config folder, then the host name.
func MachineID() string {
	if b, err := os.ReadFile("/etc/machine-id"); err == nil && len(bytes.TrimSpace(b)) >= 32 {
		return hashID("machine-id", string(bytes.TrimSpace(b)))
	}
	if config, err := os.UserConfigDir(); err == nil {
		if id, err := keptID(filepath.Join(config, "reclaim", "machine-id")); err == nil {
			return id
		}
	}
	host, _ := os.Hostname()
	return hashID("host", host)
}

// keptID returns the ID in a file, and creates the file if needed.
func keptID(path string) (string, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", err
	}
	if _, err := place(path, func(tmp string) error { return writeSynced(tmp, []byte(randomID()+"\n")) }); err != nil {
		return "", err
	}
	b, err := os.ReadFile(path)
	if err != nil || len(bytes.TrimSpace(b)) == 0 {
		return "", errors.Join(err, errors.New("read machine ID: the file is empty"))
	}
	return hashID("kept", string(bytes.TrimSpace(b))), nil
}

func hashID(kind, text string) string {
	sum := sha256.Sum256([]byte("reclaim " + kind + "\x00" + text))
	return hex.EncodeToString(sum[:8])
}

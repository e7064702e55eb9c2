package fs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"
	"sync"

	"golang.org/x/sys/unix"
)

// procFD reports whether an open file can be named through /proc, which linking it needs.
var procFD = sync.OnceValue(func() bool {
	_, err := os.Stat("/proc/self/fd")
	return err == nil
})

// openUnnamed opens a file that vanishes unless it is linked, so a killed process leaves nothing. The umask applies to its mode.
// It returns errors.ErrUnsupported if the file system cannot do that.
func openUnnamed(dir string, mode os.FileMode) (*os.File, error) {
	if !procFD() {
		return nil, errors.ErrUnsupported
	}
	fd, err := unix.Open(dir, unix.O_TMPFILE|unix.O_RDWR|unix.O_CLOEXEC, uint32(mode.Perm()))
	switch {
	case errors.Is(err, unix.EOPNOTSUPP), errors.Is(err, unix.EISDIR), errors.Is(err, unix.EINVAL):
		return nil, fmt.Errorf("open an unnamed file in %s: %w", dir, errors.ErrUnsupported)
	case err != nil:
		return nil, &fs.PathError{Op: "open", Path: dir, Err: err}
	}
	return os.NewFile(uintptr(fd), dir), nil
}

// linkUnnamed gives the file its name. It fails if the path exists, even as a dangling link.
func linkUnnamed(f *os.File, target string) error {
	err := unix.Linkat(int(f.Fd()), "", unix.AT_FDCWD, target, unix.AT_EMPTY_PATH)
	if errors.Is(err, unix.ENOENT) { // before Linux 6.10 only a privileged process may
		err = linkByProc(f, target)
	}
	if err != nil {
		return &fs.PathError{Op: "link", Path: target, Err: err}
	}
	return nil
}

// linkByProc is slower, but needs no privilege.
func linkByProc(f *os.File, target string) error {
	return unix.Linkat(unix.AT_FDCWD, "/proc/self/fd/"+strconv.Itoa(int(f.Fd())), unix.AT_FDCWD, target, unix.AT_SYMLINK_FOLLOW)
}

package fs

import (
	"errors"
	"io"
	"os"

	"golang.org/x/sys/unix"
)

// Reads make their own system calls. Package os would register each file with the poller and the garbage collector,
// which is a third of the time that a small file takes.

// fileInfo is what stat says of a file. Two are equal while it is the same file, and unchanged.
type fileInfo struct {
	id       fileID
	mode     uint32
	size     int64
	modified unix.Timespec
}

type fileID struct{ device, inode uint64 }

func infoOf(st *unix.Stat_t) fileInfo {
	return fileInfo{id: fileID{uint64(st.Dev), st.Ino}, mode: uint32(st.Mode), size: st.Size, modified: st.Mtim} //nolint:unconvert // macOS has narrower types
}

func (i fileInfo) isRegular() bool { return i.mode&unix.S_IFMT == unix.S_IFREG }

// permissions include the bits that Mode cannot set, such as setuid.
func (i fileInfo) permissions() uint32 { return i.mode &^ unix.S_IFMT }

func (i fileInfo) fileType() os.FileMode {
	switch i.mode & unix.S_IFMT {
	case unix.S_IFDIR:
		return os.ModeDir
	case unix.S_IFLNK:
		return os.ModeSymlink
	case unix.S_IFIFO:
		return os.ModeNamedPipe
	case unix.S_IFSOCK:
		return os.ModeSocket
	case unix.S_IFCHR, unix.S_IFBLK:
		return os.ModeDevice
	}
	return os.ModeIrregular
}

func lstat(path string) (fileInfo, error) {
	var st unix.Stat_t
	err := retried("lstat", path, func() error { return unix.Lstat(path, &st) })
	return infoOf(&st), err
}

// rawFile is open for reading.
type rawFile struct {
	fd   int
	path string
}

func openRaw(path string) (f rawFile, err error) {
	f.path = path
	err = retried("open", path, func() (err error) {
		f.fd, err = unix.Open(path, plainRead|unix.O_CLOEXEC, 0)
		return err
	})
	return f, err
}

func (f rawFile) stat() (fileInfo, error) {
	var st unix.Stat_t
	err := retried("stat", f.path, func() error { return unix.Fstat(f.fd, &st) })
	return infoOf(&st), err
}

func (f rawFile) Read(b []byte) (n int, err error) {
	err = retried("read", f.path, func() (err error) {
		n, err = unix.Read(f.fd, b)
		return err
	})
	if n == 0 && err == nil && len(b) > 0 {
		return 0, io.EOF
	}
	return max(n, 0), err
}

func (f rawFile) close() { unix.Close(f.fd) }

// retried makes a system call again while signals interrupt it. Its error is like those of package os.
func retried(op, path string, call func() error) error {
	for {
		switch err := call(); {
		case err == nil:
			return nil
		case !errors.Is(err, unix.EINTR):
			return &os.PathError{Op: op, Path: path, Err: err}
		}
	}
}

package store

import (
	"os"

	"golang.org/x/sys/unix"
)

// memFile returns a file in memory that goes away when it is closed.
func memFile() (*os.File, error) {
	fd, err := unix.MemfdCreate("store copy", unix.MFD_CLOEXEC)
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(fd), "store copy"), nil
}

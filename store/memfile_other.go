//go:build !linux

package store

import "os"

// memFile returns a file without a name that goes away when it is closed.
func memFile() (*os.File, error) {
	f, err := os.CreateTemp("", "reclaim-copy-")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(f.Name()); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

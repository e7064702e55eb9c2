//go:build !linux

package fs

import (
	"errors"
	"os"
)

// openUnnamed needs Linux. Elsewhere temporary files have names.
func openUnnamed(string, os.FileMode) (*os.File, error) { return nil, errors.ErrUnsupported }

func linkUnnamed(*os.File, string) error { return errors.ErrUnsupported }

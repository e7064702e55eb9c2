package fs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"syscall"

	"golang.org/x/sys/unix"

	"reclaim/engine/model/resource"
)

// refuse is the error for an invalid request. Nothing was changed.
func refuse(op, format string, args ...any) error {
	return &resource.Error{Kind: resource.Rejected, Op: op, Executed: resource.No, Err: fmt.Errorf(format, args...)}
}

// mismatch is the error for an unexpected file at the path. Nothing was changed.
func mismatch(op, format string, args ...any) error {
	return &resource.Error{Kind: resource.IdentityMismatch, Op: op, Executed: resource.No, Err: fmt.Errorf(format, args...)}
}

// failed classifies an OS error, unless it already has a kind. executed says whether the target had changed by then.
func failed(op string, executed resource.Tri, err error) error {
	if e, ok := errors.AsType[*resource.Error](err); ok {
		return e
	}
	e := &resource.Error{Kind: kindOf(err, executed), Op: op, Executed: executed, Err: err}
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		e.Code = unix.ErrnoName(errno)
	}
	return e
}

func kindOf(err error, executed resource.Tri) resource.Kind {
	switch {
	case executed != resource.No:
		return resource.Uncertain
	case errors.Is(err, context.Canceled):
		return resource.Uncertain
	case errors.Is(err, context.DeadlineExceeded): // the disk was busy and nothing changed, so a retry may work
		return resource.Busy
	case errors.Is(err, fs.ErrExist):
		return resource.AlreadyExists
	case errors.Is(err, fs.ErrPermission):
		return resource.AccessDenied
	default:
		return resource.Rejected // out of space, name too long, read-only file system, a file where a folder is wanted
	}
}

// readFailed is failed for reads, where a missing file or folder means not found.
func readFailed(op string, err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return &resource.Error{Kind: resource.NotFound, Op: op, Executed: resource.No, Err: err}
	}
	return failed(op, resource.No, err)
}

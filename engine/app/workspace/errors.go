package workspace

import (
	"errors"
	"fmt"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

type exitError struct {
	code int
	err  error
}

func (e *exitError) Error() string { return e.err.Error() }
func (e *exitError) Unwrap() error { return e.err }

// WithExit attaches an exit code to an error.
func WithExit(code int, err error) error { return &exitError{code, err} }

// Blocked formats an error with the exit code for "blocked or stale".
func Blocked(format string, args ...any) error { return BlockedBy(fmt.Errorf(format, args...)) }

// BlockedBy gives an error the exit code for "blocked or stale".
func BlockedBy(err error) error { return WithExit(deploy.ExitBlocked, err) }

// Sentinel returns a sentinel error for use with errors.Is. It wraps the message, because a words.Message is not
// comparable.
func Sentinel(c words.Code) error { return fmt.Errorf("%w", c.With()) }

// ExitCode returns the exit code for an error.
func ExitCode(err error) int {
	if e, ok := errors.AsType[*exitError](err); ok {
		return e.code
	}
	if _, ok := errors.AsType[*record.LockedError](err); ok {
		return deploy.ExitLocked
	}
	if words.IsRefusal(err) {
		return deploy.ExitBlocked
	}
	switch {
	case errors.Is(err, record.ErrWrite):
		return deploy.ExitStore
	case errors.Is(err, record.ErrStale), errors.Is(err, record.ErrConflict):
		return deploy.ExitBlocked
	default:
		return deploy.ExitError
	}
}

// MaxListed is how many names a message lists.
const MaxListed = 10

// ShortList joins the first few names and counts the rest.
func ShortList(names []string) string { return words.Some(names, MaxListed) }

package workspace

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
)

func TestErrorsMapToExitCodes(t *testing.T) {
	for want, err := range map[int]error{
		deploy.ExitLocked: &record.LockedError{}, deploy.ExitStore: record.ErrWrite, deploy.ExitBlocked: record.ErrConflict,
		deploy.ExitError: record.ErrNoStore,
	} {
		if got := ExitCode(err); got != want {
			t.Errorf("%v: code %d, want %d", err, got, want)
		}
	}
}

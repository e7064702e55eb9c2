package fs

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A missed deadline changes nothing and is reported as busy, so the engine retries.
func TestACallThatCameTooLateIsComeBackTo(t *testing.T) {
	ctx, cancel := context.WithDeadline(t.Context(), time.Now().Add(-time.Second))
	defer cancel()
	path := filepath.Join(t.TempDir(), "f")
	_, err := files().Create(ctx, resource.Create{Key: keyOf(path), Params: value.Map{"Path": value.Of(path), "Content": value.Of("x")}})
	if !resource.DefinitelyNotExecuted(err) || !resource.Is(err, resource.Busy) {
		t.Errorf("got %v (%s), want busy and nothing done", err, resource.KindOf(err))
	}
}

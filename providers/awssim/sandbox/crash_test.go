package sandbox

import (
	"context"
	"os/exec"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

func TestADeployThatEndsEarlyIsAnError(t *testing.T) {
	s, err := Start("127.0.0.1:0", awssim.Config{Region: "eu-west-1"})
	if err != nil {
		t.Fatal(err)
	}
	defer s.cloud.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Second)
	defer cancel()
	deploy := func(string) *exec.Cmd { return s.Command("false") }
	if _, err := s.StageDemo(ctx, t.TempDir(), deploy); err == nil || ctx.Err() != nil {
		t.Errorf("got %v; waited until the deadline: %v", err, ctx.Err())
	}
}

package sandbox

import (
	"context"
	"errors"
	"os/exec"
	"sync"
	"time"
)

// StageDemo runs the function StageDemo with real processes. deploy returns the command that deploys a file in dir.
func (s *Sandbox) StageDemo(ctx context.Context, dir string, deploy func(file string) *exec.Cmd) (story []string, err error) {
	return StageDemo(s.cloud, dir, func(file string, killWhen func() bool) error {
		return runUntil(ctx, deploy(file), killWhen)
	})
}

// Crash runs the deploy of the demo's next release, and kills it once its creates hang.
func (s *Sandbox) Crash(ctx context.Context, deploy *exec.Cmd) error {
	return runUntil(ctx, deploy, func() bool { return hangingCreates(s.cloud) == len(hangingOperations) })
}

// AwaitHang returns once a create of the demo's next release hangs.
func (s *Sandbox) AwaitHang(ctx context.Context) error {
	for hangingCreates(s.cloud) == 0 {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
	return nil
}

// AfterKill runs the function AfterKill.
func (s *Sandbox) AfterKill() (story []string, err error) { return AfterKill(s.cloud) }

// runUntil runs a deploy to its end, or kills it as soon as killWhen reports true. killWhen may be nil.
func runUntil(ctx context.Context, deploy *exec.Cmd, killWhen func() bool) error {
	if err := deploy.Start(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	ended := make(chan error, 1)
	var running sync.WaitGroup
	running.Go(func() { ended <- deploy.Wait() })
	defer running.Wait()
	defer deploy.Process.Kill()
	for killWhen == nil || !killWhen() {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-ended:
			if killWhen != nil {
				return errors.New("the deploy did not reach its creates")
			}
			return err
		case <-time.After(5 * time.Millisecond):
		}
	}
	return nil
}

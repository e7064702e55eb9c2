package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"reclaim/engine/deploy"
	"reclaim/ui/app"
	"reclaim/ui/tui"
)

// ui opens the terminal UI, or line mode with --plain. A FILE or --stack opens that plan first.
func (s *session) ui(ctx context.Context, source *sourceFlags, args []string) error {
	r, err := source.request(args)
	var first *app.PlanRequest
	if r.Target+r.Stack != "" || len(r.Parameters) > 0 {
		first = &r
	}
	switch {
	case err != nil:
		return err
	case s.json:
		return fmt.Errorf("--json needs a command, for example: %s", s.app.Line("status", "--json"))
	case first != nil && !s.interactive():
		return fmt.Errorf("the UI needs a terminal. Next: %s", s.app.Line("plan", cmp.Or(r.Target, r.Stack)))
	case s.plain:
		return s.lineMode(ctx, first)
	}
	in, _ := s.Stdin.(*os.File)
	out, _ := s.Stdout.(*os.File)
	if !s.interactive() || in == nil || out == nil {
		return tui.ErrNoTerminal
	}
	o := tui.Options{Plan: first, AfterDemo: s.app.Getenv("RECLAIM_DEMO") != "", Theme: s.theme, NoColor: s.noColor, In: in, Out: out}
	if self, err := os.Executable(); err == nil {
		o.Demo = func() *exec.Cmd { return exec.Command(self, "demo") }
	}
	err = tui.Run(ctx, s.app, o)
	s.rep.codes = append(s.rep.codes, s.interrupt.Code())
	if _, ok := errors.AsType[*tui.StoppedError](err); ok {
		return app.WithExit(deploy.ExitInterrupted, err)
	}
	return err
}

package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"time"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/term"
)

// killDelay is how long the user sees the hanging deploy before the demo kills the UI.
const killDelay = 3 * time.Second

// The demo's cloud has no late requests and no stale reads, so the user need not wait 30 seconds for either.
const (
	demoCallDeadline    = killDelay + 4*time.Second // The hanging creates must not time out before the kill.
	demoVisibilityDelay = 2 * time.Second
)

// exitKilled is the exit code of a child that SIGKILL has ended.
const exitKilled = 128 + int(syscall.SIGKILL)

// tour opens the UI on the plan of the next release, kills it during the deploy, and opens it again for the recovery.
func (s *session) tour(ctx context.Context, d *demoRun) error {
	colour := fmt.Sprint("--no-color=", s.noColor)
	untilKill, kill := context.WithCancel(context.WithoutCancel(ctx))
	var killer sync.WaitGroup
	var isKilled bool
	killer.Go(func() {
		isKilled = d.awaitKill(untilKill)
		kill()
	})
	err := s.runUI(untilKill, d.command(demoStack, colour, s.themeFlag()))
	kill()
	killer.Wait()
	if err != nil || !isKilled || *s.exit != exitKilled {
		return err
	}
	if code := s.interrupt.Code(); code != 0 { // The UI was waiting for its deploy in order to quit.
		s.exit = &code
		return nil
	}
	_, err = d.cloud.AfterKill() // The UI tells the story.
	if err != nil {
		return err
	}
	s.note("the demo has killed the UI with SIGKILL, and starts it again")
	return s.runUI(context.WithoutCancel(ctx), d.command(colour, s.themeFlag()))
}

// awaitKill reports true once the user's deploy has hung for killDelay, and false if ctx ends first.
func (d *demoRun) awaitKill(ctx context.Context) bool {
	if d.cloud.AwaitHang(ctx) != nil {
		return false
	}
	select {
	case <-ctx.Done():
		return false
	case <-time.After(killDelay):
		return true
	}
}

// resetScreen undoes the modes that the UI sets. A killed UI cannot do that itself.
var resetScreen = ansi.ResetModeSynchronizedOutput + ansi.ResetModifyOtherKeys + ansi.PopKittyKeyboard(1) +
	ansi.ResetModeAltScreenSaveCursor + ansi.ResetModeMouseButtonEvent + ansi.ResetModeMouseExtSgr +
	ansi.ResetModeBracketedPaste + ansi.ResetModeUnicodeCore + ansi.ResetStyle + ansi.ShowCursor + ansi.SetWindowTitle("")

// runUI is runChild for a UI that is killed when ctx ends. It restores the terminal if any signal has ended the UI.
func (s *session) runUI(ctx context.Context, ui *exec.Cmd) error {
	in, isFile := s.Stdin.(*os.File)
	if !isFile {
		return s.runChildUntil(ctx, ui)
	}
	modes, err := term.GetState(int(in.Fd()))
	if err != nil {
		return fmt.Errorf("read the terminal's settings: %w", err)
	}
	err = s.runChildUntil(ctx, ui)
	if err != nil || ui.ProcessState.Exited() {
		return err
	}
	_, err = io.WriteString(s.Stdout, resetScreen)
	return errors.Join(err, term.Restore(int(in.Fd()), modes))
}

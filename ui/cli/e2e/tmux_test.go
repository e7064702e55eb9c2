package e2e

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// screen is a terminal in tmux with a shell in it, on a tmux server of its own.
type screen struct {
	w      *world
	socket string
	asked  int // commands whose output was asked for
}

// prompt is what the shell writes when it waits for a command.
const prompt = "shell>"

// terminal opens a terminal of a size in the world's folder; without tmux the test is skipped.
func (w *world) terminal(columns, rows int) *screen {
	w.t.Helper()
	if _, err := exec.LookPath("tmux"); err != nil {
		w.t.Skip("skipped: needs tmux")
	}
	s := &screen{w: w, socket: filepath.Join(w.t.TempDir(), "tmux")}
	w.t.Cleanup(func() { s.tmux("kill-server") }) // ends the server on this socket alone
	s.must("-f", "/dev/null", "new-session", "-d", "-x", fmt.Sprint(columns), "-y", fmt.Sprint(rows),
		"PS1='"+prompt+"' PS2= ENV= exec sh -i")
	s.shows(prompt)
	return s
}

func (s *screen) tmux(args ...string) (string, error) {
	cmd := exec.Command("tmux", append([]string{"-S", s.socket}, args...)...)
	cmd.Dir, cmd.Env = s.w.dir, s.w.env
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (s *screen) must(args ...string) string {
	s.w.t.Helper()
	out, err := s.tmux(args...)
	if err != nil {
		s.w.t.Fatalf("tmux %q: %v\n%s", args, err, out)
	}
	return out
}

// press sends keys by tmux's names for them: "Enter", "C-c", "R".
func (s *screen) press(keys ...string) {
	s.w.t.Helper()
	s.must(append([]string{"send-keys"}, keys...)...)
}

func (s *screen) types(text string) {
	s.w.t.Helper()
	s.must("send-keys", "-l", text)
}

// command types a command at the shell.
func (s *screen) command(line string) {
	s.w.t.Helper()
	s.types(line)
	s.press("Enter")
}

func (s *screen) text() string {
	s.w.t.Helper()
	return s.must("capture-pane", "-p")
}

// shows waits until every part is on the screen at once, and returns the screen.
func (s *screen) shows(parts ...string) string {
	s.w.t.Helper()
	return s.await(s.text, parts...)
}

// await waits until every part is in what read returns.
func (s *screen) await(read func() string, parts ...string) string {
	s.w.t.Helper()
	var text string
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		text = read()
		all := true
		for _, p := range parts {
			all = all && strings.Contains(text, p)
		}
		if all {
			return text
		}
	}
	s.w.t.Fatalf("the screen never shows %q:\n%s", parts, text)
	return ""
}

// ask runs a shell command and returns its output, including scrollback.
func (s *screen) ask(line string) string {
	s.w.t.Helper()
	s.asked++
	begin, end := fmt.Sprintf("begin %d\n", s.asked), fmt.Sprintf("\nend %d", s.asked)
	s.command(fmt.Sprintf("clear; echo be''gin %d; %s; echo e''nd %d", s.asked, line, s.asked))
	text := s.await(func() string { return s.must("capture-pane", "-p", "-J", "-S", "-") }, begin, end)
	_, text, _ = strings.Cut(text, begin)
	text, _, _ = strings.Cut(text, end[1:])
	return text
}

// restored checks for the prompt, echo and the main screen.
func (s *screen) restored(exit int) {
	s.w.t.Helper()
	s.shows(prompt)
	s.command("echo code=$?=")
	s.shows(fmt.Sprintf("code=%d=", exit))
	s.sane()
}

// sane checks that the terminal's modes are reset.
func (s *screen) sane() {
	s.w.t.Helper()
	if on := strings.TrimSpace(s.must("display-message", "-p", "#{alternate_on}#{mouse_any_flag}#{cursor_flag}")); on != "001" {
		s.w.t.Errorf("alternate screen, mouse and cursor are %q, want 001", on)
	}
	state := s.ask("stty -a")
	for _, want := range []string{" icanon", " echo ", " isig", " icrnl", " opost"} {
		if !strings.Contains(" "+strings.ReplaceAll(state, "\n", " "), want) {
			s.w.t.Errorf("stty lacks%q: %s", want, state)
		}
	}
}

func TestTheTerminalHarnessSeesAnAlternateScreen(t *testing.T) {
	t.Parallel()
	s := newWorld(t).terminal(80, 24)
	s.command(`printf '\033[?1049h'`)
	s.await(func() string { return "alternate " + s.must("display-message", "-p", "#{alternate_on}") }, "alternate 1")
}

// Type-ahead during a command must reach the shell.
func TestWhatIsTypedAheadIsForTheShell(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(100, 30)
	w.example("checkout.yaml")
	release := w.hold("CreateRole")
	s.command("reclaim deploy checkout.yaml")
	s.shows("type ")
	s.types("yes")
	s.press("Enter")
	w.until("CreateRole is under way", func() bool { return w.sent("CreateRole") == 1 })
	s.command("echo ty''ped ahead")
	release()
	s.shows("4 done", "typed ahead")
}

// key presses one key and waits for its effect.
func (s *screen) key(name string, shows ...string) string {
	s.w.t.Helper()
	s.press(name)
	return s.shows(shows...)
}

// confirms presses D and then Y, which only counts once there was time to read the question.
func (s *screen) confirms() {
	s.w.t.Helper()
	asked := s.w.changes()
	s.key("D", "Go back")
	s.w.until("the question is complete", func() bool { return !strings.Contains(s.text(), "checking your credentials") })
	time.Sleep(350 * time.Millisecond)
	if s.w.changes() != asked {
		s.w.t.Error("something was sent before Y")
	}
	s.press("Y")
}

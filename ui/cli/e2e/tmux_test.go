package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
)

// screen is a terminal in tmux with a shell in it, on a tmux server of its own.
type screen struct {
	w      *world
	socket string
	asked  int // commands whose output was asked for
}

// prompt is what the shell writes when it waits for a command.
const prompt = "shell>"

// Labels by which the tests know where they are. The tests of ui/tui check the wording around them.
const (
	letGo               = "let it go"
	demoStory           = "What just happened"
	checkingCredentials = "checking your"
)

// terminal opens a terminal of a size in the world's folder.
func (w *world) terminal(columns, rows int) *screen {
	w.t.Helper()
	testtool.Need(w.t, "tmux")
	dir, err := os.MkdirTemp("", "") // the test's own folder is too long for a socket
	must(w.t, err)
	s := &screen{w: w, socket: filepath.Join(dir, "tmux")}
	w.t.Cleanup(func() {
		// After a mere hangup, a program would still write to the folder that is being removed. The whole process group
		// is killed, because sim and demo start the UI as their child.
		for _, job := range s.jobs() {
			syscall.Kill(job, syscall.SIGKILL)
			syscall.Kill(-job, syscall.SIGKILL)
		}
		_, _ = s.tmux("kill-server") // ends the server on this socket alone
	})
	s.must("-f", "/dev/null", "new-session", "-d", "-x", fmt.Sprint(columns), "-y", fmt.Sprint(rows),
		"PS1='"+prompt+"' PS2= ENV= exec sh -i")
	s.idle()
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
	return s.until(fmt.Sprintf("shows %q", parts), read, func(text string) bool {
		return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
	})
}

func (s *screen) until(what string, read func() string, matches func(string) bool) (text string) {
	s.w.t.Helper()
	if !eventually(func() bool { text = read(); return matches(text) }) {
		s.w.t.Fatalf("the screen never %s:\n%s", what, text)
	}
	return text
}

func (s *screen) hides(part string) {
	s.w.t.Helper()
	s.until("hides "+part, s.text, func(text string) bool { return !strings.Contains(text, part) })
}

// idle waits for a new prompt. An old one shows while the program still reads the keys.
func (s *screen) idle() {
	s.w.t.Helper()
	s.until("ends with the prompt", s.text, func(text string) bool { return strings.HasSuffix(strings.TrimSpace(text), prompt) })
}

// signal signals the programs that the terminal's shell runs, if any.
func (s *screen) signal(sig syscall.Signal) {
	for _, job := range s.jobs() {
		syscall.Kill(job, sig)
	}
}

// jobs returns the IDs of the processes that the terminal's shell has started.
func (s *screen) jobs() (pids []int) {
	shell, err := s.tmux("display-message", "-p", "#{pane_pid}")
	if err != nil || strings.TrimSpace(shell) == "" {
		return nil // the window is closed
	}
	children, _ := exec.Command("pgrep", "-P", strings.TrimSpace(shell)).Output() // fails if there is none
	for child := range strings.FieldsSeq(string(children)) {
		pid, err := strconv.Atoi(child)
		must(s.w.t, err)
		pids = append(pids, pid)
	}
	return pids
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
	s.idle()
	s.command("echo code=$?=")
	s.shows(fmt.Sprintf("code=%d=", exit))
	s.sane()
}

// sane checks that the terminal's modes are reset.
func (s *screen) sane() {
	s.w.t.Helper()
	s.idle()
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
	release := w.stall("CreateRole")
	s.command("reclaim deploy checkout.yaml")
	s.shows("type ")
	s.types("yes")
	s.press("Enter")
	w.until("CreateRole is under way", func() bool { return w.sent("CreateRole") == 1 })
	s.command("echo ty''ped ahead")
	release()
	s.shows("deployed: 4 new resources", "typed ahead")
}

// key presses one key and waits for its effect.
func (s *screen) key(name string, shows ...string) string {
	s.w.t.Helper()
	s.press(name)
	return s.shows(shows...)
}

var selectedAnswer = regexp.MustCompile(`>[○●] .*`)

// chooses opens the answers of the selected row, moves down to the one with a name, and chooses it.
func (s *screen) chooses(name string) {
	s.w.t.Helper()
	selected := func() string { return selectedAnswer.FindString(s.text()) }
	s.key("Enter", "enter choose", " "+name)
	for at := selected(); !strings.Contains(at, "○ "+name) && !strings.Contains(at, "● "+name); {
		s.press("Down")
		at = s.until("selects another answer than "+at, selected, func(now string) bool { return now != at && now != "" })
	}
	s.press("Enter")
	s.hides("enter choose")
}

// confirms presses D and then Y, which only counts once there was time to read the question.
func (s *screen) confirms() {
	s.w.t.Helper()
	s.confirmsAfter("D")
}

// isRefused presses a key that does nothing until the screen says why. A busy machine can miss one such notice, because it fades.
func (s *screen) isRefused(name, notice string) {
	s.w.t.Helper()
	s.until("says "+notice, s.text, func(text string) bool {
		isShown := strings.Contains(text, notice)
		if !isShown {
			s.press(name)
		}
		return isShown
	})
}

// turnsMouseOn presses m, and waits until the terminal reports the mouse.
func (s *screen) turnsMouseOn() {
	s.w.t.Helper()
	s.press("m")
	s.await(func() string { return s.must("display-message", "-p", "mouse: #{mouse_any_flag}") }, "mouse: 1")
}

// answersYes presses Y until the open question closes. A question ignores Y while the UI sees another command's lock.
func (s *screen) answersYes() {
	s.w.t.Helper()
	s.until("closes the question", s.text, func(text string) bool {
		if strings.Contains(text, "[ Y ") {
			s.press("Y")
		}
		return !strings.Contains(strings.ToLower(text), "go back")
	})
}

// confirmsAfter is confirms for another key that opens a question.
func (s *screen) confirmsAfter(key string) {
	s.w.t.Helper()
	s.answersAfter(key, "Y")
}

// answersAfter opens a question with a key, leaves time to read it, and presses the key of an answer.
func (s *screen) answersAfter(key, answer string) {
	s.w.t.Helper()
	asked := s.w.changes()
	s.key(key, "Go back")
	s.hides(checkingCredentials)
	time.Sleep(350 * time.Millisecond)
	if s.w.changes() != asked {
		s.w.t.Error("something was sent before " + answer)
	}
	s.press(answer)
}

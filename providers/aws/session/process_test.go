package session_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/signin"
	"reclaim/providers/aws/session"
)

// withProcess configures the profile "tool", whose process logs whether it has a terminal. The process prints the key
// that is in the file "key". The mfa_serial is for the process, so Reclaim must not ask for a code.
func withProcess(t *testing.T, key string) (home string) {
	url, err := simulated(t).Listen("127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	home = configured(t, url, `[profile tool]
credential_process = sh $HOME/tool.sh
mfa_serial = arn:aws:iam::123456789012:mfa/ops
`)
	writeIn(t, home, "key", key)
	writeIn(t, home, "tool.sh", `cd "$HOME"
if (: </dev/tty) 2>/dev/null; then echo terminal; else echo none; fi >>runs
printf '{"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "x", "Expiration": "`+
		time.Now().Add(time.Hour).Format(time.RFC3339)+`"}' "$(cat key)"`)
	return home
}

func writeIn(t *testing.T, dir, name, content string) {
	if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

func verifyTool(ctx context.Context, t *testing.T) (*session.Session, error) {
	s, err := session.Open(ctx, session.Config{Profile: "tool"})
	if err != nil {
		t.Fatal(err)
	}
	_, err = s.Verify(ctx)
	return s, err
}

// undisturbedScreen is a UI that must never be suspended.
type undisturbedScreen struct{ t *testing.T }

func (undisturbedScreen) IsFullScreen() bool { return true }

func (s undisturbedScreen) Lend(context.Context, func(signin.Console) error) error {
	s.t.Error("the UI was suspended")
	return signin.ErrWithdrawn
}

func TestASilentProcessRunsOnceAndAnEarlyRenewalHasNoTerminal(t *testing.T) {
	testtool.Concurrent(t)
	home := withProcess(t, "GOOD")
	signIns := signin.New()
	signIns.SetTerminal(undisturbedScreen{t})
	ctx := signin.With(t.Context(), signIns)
	for _, needed := range []time.Duration{time.Minute, 2 * time.Hour} {
		s, err := verifyTool(ctx, t)
		if err != nil {
			t.Fatal(err)
		}
		s.RenewBefore(ctx, needed)
	}
	runs, err := os.ReadFile(filepath.Join(home, "runs"))
	if err != nil || string(runs) != "terminal\nnone\n" {
		t.Errorf("the process ran with %q (error: %v)", runs, err)
	}
}

func TestSharedKeysThatAWSRejectsAreForgotten(t *testing.T) {
	home := withProcess(t, "EXPIREDKEY")
	signIns := signin.New()
	ctx := signin.With(t.Context(), signIns)
	if _, err := verifyTool(ctx, t); !resource.Is(err, resource.Expired) {
		t.Fatalf("got %v, want expired credentials", err)
	}
	writeIn(t, home, "key", "GOOD")
	signIns.AllowRetry()
	if _, err := verifyTool(ctx, t); err != nil {
		t.Error(err)
	}
}

// lentTerminal is a command's terminal, on which nobody types.
type lentTerminal struct{ signin.TTY }

func (lentTerminal) IsFullScreen() bool { return false }

func (l lentTerminal) Lend(_ context.Context, use func(signin.Console) error) error {
	return use(l.TTY)
}

// A program that outlived its prompt would read the user's next password, or the next command for the shell.
func TestAWithdrawnPromptEndsTheChildrenOfItsProcess(t *testing.T) {
	testtool.Need(t, "ps")
	home := withProcess(t, "GOOD")
	writeIn(t, home, "tool.sh", `cd "$HOME"; sh ask.sh; exit 1`)
	writeIn(t, home, "ask.sh", `trap 'echo ended >events; exit 1' TERM
sleep 30 &
echo asks >events
wait
echo "was left running" >events`)
	pipe := openFIFO(t, filepath.Join(home, "events"))
	null, err := os.OpenFile(os.DevNull, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer null.Close()
	signIns := signin.New()
	signIns.SetTerminal(lentTerminal{signin.TTY{In: null, Out: null}})
	s, err := session.Open(signin.With(t.Context(), signIns), session.Config{Profile: "tool"})
	if err != nil {
		t.Fatal(err)
	}
	verified := make(chan error)
	go func() {
		_, err := s.Verify(t.Context())
		verified <- err
	}()

	lines := bufio.NewScanner(pipe)
	lines.Scan()
	signIns.Withdraw()
	if err := <-verified; !errors.Is(err, signin.ErrWithdrawn) {
		t.Errorf("got %v, want a cancelled sign-in", err)
	}
	lines.Scan()
	if lines.Text() != "ended" {
		t.Errorf("the child %s", lines.Text())
	}
}

// The child stands for a browser that the sign-in has opened. The child keeps the process's output open, and answers
// only after the keys have been accepted.
func TestAChildOutlivesASuccessfulProcess(t *testing.T) {
	for name, terminal := range map[string]signin.Terminal{"command": nil, "UI": undisturbedScreen{t}} {
		t.Run(name, func(t *testing.T) {
			home := withProcess(t, "GOOD")
			writeIn(t, home, "tool.sh", `cd "$HOME"
(read -r question <&4; echo "a late line"; echo "$question" >&3) 3>answers 4<questions &
echo '{"Version": 1, "AccessKeyId": "GOOD", "SecretAccessKey": "x"}'`)
			questions := openFIFO(t, filepath.Join(home, "questions"))
			answers := openFIFO(t, filepath.Join(home, "answers"))
			signIns := signin.New()
			signIns.SetTerminal(terminal)
			if _, err := verifyTool(signin.With(t.Context(), signIns), t); err != nil {
				t.Fatal(err)
			}

			fmt.Fprintln(questions, "alive")
			giveUp := time.AfterFunc(time.Minute, func() { fmt.Fprintln(answers, "ended") })
			defer giveUp.Stop()
			lines := bufio.NewScanner(answers)
			lines.Scan()
			if lines.Text() != "alive" {
				t.Errorf("the child has %s", lines.Text())
			}
		})
	}
}

// openFIFO creates a named pipe, and opens both its ends, so that a reader never reaches the end of the file.
func openFIFO(t *testing.T, path string) *os.File {
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	pipe, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { pipe.Close() })
	return pipe
}

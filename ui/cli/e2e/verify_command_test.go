package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These tests are about the command under verify as a process, and about what a script learns of its result.

var deployTested = slices.Concat([]string{"deploy", "reclaim.yaml"}, consent)

const smokeToken = "tok-5f1c9a7e3b2d4c68"

// newTestedWorld has deployed two stacks, and has edited the delay of both their queues from 1 to 2. Only the stack api
// knows smokeToken.
func newTestedWorld(t *testing.T) *world {
	w := newWorld(t)
	w.configureTest("sh smoke.sh")
	w.file("smoke.sh", "")
	w.writeDelays(1)
	w.exits(0, withToken(deployTested)...)
	w.writeDelays(2)
	return w
}

func withToken(args []string, more ...string) []string {
	return slices.Concat(args, []string{"--parameters", "api:Token=" + smokeToken}, more)
}

func (w *world) configureTest(verify string) {
	w.file("reclaim.yaml", "verify: "+verify+"\nstacks: {api: {template: api.yaml}, work: {template: work.yaml}}\n")
}

func (w *world) writeDelays(seconds int) {
	queue := fmt.Sprintf("Resources:\n  Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}\n", seconds)
	w.file("work.yaml", queue)
	w.file("api.yaml", queue+`  Key: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Token}}
Parameters: {Token: {Type: String, NoEcho: true}}
`)
}

func (w *world) hasDelays(seconds string) {
	w.t.Helper()
	var delays []string
	for _, r := range w.sim.State().Resources {
		if r.Type == "AWS::SQS::Queue" {
			delays = append(delays, fmt.Sprint(r.Model["DelaySeconds"]))
		}
	}
	if !slices.Equal(delays, []string{seconds, seconds}) {
		w.t.Fatalf("the queues have the delays %q, want %s", delays, seconds)
	}
}

// Each process of the test inherits a pipe, so the pipe ends when the last of them has.
func TestTheProcessesOfATestEndWithItOrWithReclaim(t *testing.T) {
	t.Parallel()
	const startsServer = "exec 9>alive; (trap '' INT TERM; exec sleep 600) & echo >&9; "
	for name, c := range map[string]struct {
		verify, script string
		signal         syscall.Signal // for Reclaim
		exit           int
		delays         string
	}{
		"it passes":              {script: "true", exit: 0, delays: "2"},
		"it fails":               {script: "false", exit: 1, delays: "1"},
		"it exceeds its limit":   {verify: "{run: sh smoke.sh, timeout: 5s}", script: "wait", exit: 1, delays: "1"},
		"Reclaim is interrupted": {script: "wait", signal: syscall.SIGINT, exit: 130, delays: "2"},
		"Reclaim is killed":      {script: "wait", signal: syscall.SIGKILL, exit: 137, delays: "2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newTestedWorld(t)
			if c.verify != "" {
				w.configureTest(c.verify)
			}
			w.file("smoke.sh", startsServer+c.script)
			must(t, syscall.Mkfifo(w.path("alive"), 0o600))
			alive, err := os.OpenFile(w.path("alive"), os.O_RDONLY|syscall.O_NONBLOCK, 0)
			must(t, err)
			defer alive.Close()
			read := func() (int, error) { return alive.Read(make([]byte, 1)) }

			deploy := w.start(withToken(deployTested)...)
			w.until("the test has started its server", func() bool {
				n, _ := read() // The pipe has an end of file until the test opens it.
				return n > 0
			})
			if c.signal != 0 {
				deploy.signal(c.signal)
			}
			if got := deploy.result(); got.code != c.exit {
				t.Errorf("the deploy exits %d, want %d:\n%s", got.code, c.exit, got.stderr)
			}
			w.until("the server has ended", func() bool {
				_, err := read()
				return errors.Is(err, io.EOF)
			})
			w.hasDelays(c.delays)
		})
	}
}

func TestTheTextOfATestIsOnlyShownAndHasNoSecret(t *testing.T) {
	t.Parallel()
	const remark = "the-customer-is-mona"
	w := newTestedWorld(t)
	w.env = append(w.env, "TOKEN="+smokeToken, "REMARK="+remark)
	w.file("smoke.sh", `echo "401 for $TOKEN"; printf "$REMARK has $TOKEN" >&2; exit 3`)

	deployed := w.exits(1, withToken(deployTested, "--events", "events.ndjson")...)
	wants(t, "the log", deployed.stderr, "401 for ", remark)
	if strings.Contains(deployed.stdout+deployed.stderr, smokeToken) {
		t.Errorf("the log has the secret:\n%s%s", deployed.stdout, deployed.stderr)
	}
	w.hasDelays("1")

	comment := w.run(withToken([]string{"plan", "reclaim.yaml", "--markdown"})...).stdout
	if !testtool.Says(comment, words.TestFailed.With(3)) {
		t.Errorf("the comment lacks the hold's reason:\n%s", comment)
	}
	w.file("comment.md", comment)
	w.file("status.json", w.run("status", "--json").stdout)
	must(t, filepath.WalkDir(w.dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		if strings.Contains(string(content), remark) || strings.Contains(string(content), smokeToken) {
			t.Errorf("%s has the test's text", path)
		}
		return err
	}))
}

// A testedReply is the reply of a deploy or a rollback of several stacks.
type testedReply struct {
	Command  string
	Exit     int
	Rollback *testedReply
	Result   struct {
		Stacks    []testedReply
		Execution string
	}
}

func (w *world) deployForReply(exit int, flags ...string) (reply testedReply) {
	w.t.Helper()
	printed := w.exits(exit, withToken(deployTested, append(flags, "--json")...)...)
	must(w.t, json.Unmarshal([]byte(printed.stdout), &reply)) // A second document would be an error.
	return reply
}

func TestTheReplyOfADeployContainsThatOfItsRollback(t *testing.T) {
	t.Parallel()
	t.Run("rolled back", func(t *testing.T) {
		t.Parallel()
		w := newTestedWorld(t)
		w.file("smoke.sh", "echo 500; exit 1")
		deployed := w.deployForReply(1)
		w.hasDelays("1")
		undone := deployed.Rollback
		if undone == nil || undone.Command != "rollback" || undone.Exit != 0 {
			t.Fatalf("the rollback's reply is %+v", undone)
		}
		for _, reply := range []testedReply{deployed, *undone} {
			if len(reply.Result.Stacks) != 2 {
				t.Fatalf("the reply is %+v", reply)
			}
			for _, stack := range reply.Result.Stacks {
				history := w.exits(0, "history", stack.Result.Execution).stdout
				if stack.Command != reply.Command || !strings.Contains(history, reply.Command) {
					t.Errorf("the %s has the reply %+v, of this run:\n%s", reply.Command, stack, history)
				}
			}
		}
	})
	t.Run("the rollback fails", func(t *testing.T) {
		t.Parallel()
		w := newTestedWorld(t)
		w.file("smoke.sh", "touch testing; while [ -e testing ]; do sleep 0.1; done; exit 1")
		deploy := w.start(withToken(deployTested, "--json")...)
		w.until("the test runs", func() bool { return exists(w.path("testing")) })
		w.sim.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.Denied, Times: -1})
		must(t, os.Remove(w.path("testing")))
		var deployed testedReply
		must(t, json.Unmarshal([]byte(deploy.result().stdout), &deployed))
		if deployed.Exit != 1 || deployed.Rollback == nil || deployed.Rollback.Exit != 1 {
			t.Errorf("the reply is %+v, and the rollback's is %+v", deployed, deployed.Rollback)
		}
		w.hasDelays("2")
	})
	t.Run("left to a person", func(t *testing.T) {
		t.Parallel()
		w := newTestedWorld(t)
		w.file("smoke.sh", "exit 1")
		if undone := w.deployForReply(1, "--on-failure", "stop").Rollback; undone != nil {
			t.Errorf("the rollback's reply is %+v", undone)
		}
		w.hasDelays("2")
	})
}

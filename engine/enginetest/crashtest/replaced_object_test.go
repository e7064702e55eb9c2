//go:build crash

package crashtest

import (
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

const (
	reusedName = "orders-worker"
	// namedRole has an inline policy, whose removal is a call between the run's read and the delete.
	namedRole = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      RoleName: ` + reusedName + `
      AssumeRolePolicyDocument: ` + trustsEC2 + `
      Policies: [{PolicyName: read, PolicyDocument: {Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "*"}]}}]
`
	// suspension is the age from which a read no longer serves a delete. A busy machine only makes the read older.
	suspension = time.Second
)

// S20: somebody deletes the role and creates their own with its name, after the plan has shown ours.
func TestAnObjectThatIsReplacedBeforeItsDeleteSurvives(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		afterRead, suspends bool
		exit                int
	}{
		"before the run's read":                 {},
		"while suspended before the run's read": {suspends: true},
		"while suspended after the run's read":  {afterRead: true, suspends: true, exit: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newSimWorld(t)
			w.writeStacks(namedRole, onlyLogs)
			w.exits(0, append([]string{"deploy", "orders"}, w.consent()...)...)
			destroy := slices.Concat([]string{"destroy", "orders", "--allow-delete", "*"}, w.consent())

			a := w.interruptRun(c.afterRead, destroy, func(p *os.Process) error {
				if !c.suspends {
					return w.replaceRole()
				}
				stopErr := p.Signal(syscall.SIGSTOP)
				replaceErr := w.replaceRole()
				time.Sleep(suspension)
				return errors.Join(stopErr, replaceErr, p.Signal(syscall.SIGCONT))
			})
			if a.Exit != c.exit {
				t.Errorf("the destroy ended with %d, want %d:\n%s", a.Exit, c.exit, a.text)
			}

			w.exits(0, destroy...)
			isStrangers := func(r *awssim.Role) bool { return r.Name == reusedName && r.MadeBy == 0 }
			if !slices.ContainsFunc(w.sim.State().Roles, isStrangers) || len(w.sent("DeleteRole")) > 0 {
				t.Errorf("the stranger's role is missing, or a delete was sent: %+v", w.sent("DeleteRole"))
			}
			if left := w.records(); len(left) > 0 {
				t.Errorf("the stack still has the records %+v", left)
			}
		})
	}
}

func (w *simWorld) replaceRole() error {
	var emptyErr error
	if len(w.sent("DeleteRolePolicy")) == 0 {
		emptyErr = w.sim.Do(awssim.Action{Op: "DeleteRolePolicy", Params: map[string]any{"RoleName": reusedName, "PolicyName": "read"}})
	}
	deleteErr := w.sim.Do(awssim.Action{Op: "DeleteRole", Params: map[string]any{"RoleName": reusedName}})
	createErr := w.sim.Do(awssim.Action{Op: "CreateRole", Params: map[string]any{"RoleName": reusedName, "AssumeRolePolicyDocument": trustsEC2}})
	return errors.Join(emptyErr, deleteErr, createErr)
}

// interruptRun runs a destroy, and calls interrupt before the cloud serves the run's first request, or else once it has
// served the call that follows the read. The response waits meanwhile.
func (w *simWorld) interruptRun(afterRead bool, command []string, interrupt func(*os.Process) error) answer {
	w.t.Helper()
	process := make(chan *os.Process, 1)
	interrupted := make(chan error, 1)
	var once sync.Once
	interruptOnce := func() { once.Do(func() { interrupted <- interrupt(<-process) }) }
	front := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		_, err := os.Stat(w.path("points")) // The first crash point is that of the lock.
		if err == nil && !afterRead {
			interruptOnce()
		}
		served := httptest.NewRecorder()
		w.sim.ServeHTTP(served, r)
		if len(w.sent("DeleteRolePolicy")) > 0 {
			interruptOnce()
		}
		maps.Copy(out.Header(), served.Header())
		out.WriteHeader(served.Code)
		out.Write(served.Body.Bytes())
	}))
	defer front.Close()
	r := w.start([]string{"AWS_ENDPOINT_URL=" + front.URL, "RECLAIM_CRASH_RECORD=" + w.path("points")}, command...)
	process <- r.cmd.Process
	a := r.wait()
	select {
	case err := <-interrupted:
		must(w.t, err)
	default:
		w.t.Fatalf("the run was not interrupted:\n%s", a.text)
	}
	return a
}

package e2e

import (
	"encoding/json"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"syscall"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/providers/awssim"
)

type cloudKey struct{}

func cloudOf(ts *testscript.TestScript) *cloud { return ts.Value(cloudKey{}).(*cloud) }

// sim points the script at its simulated cloud. sim SCALE starts that afresh, with a factor on its delays.
func useCloud(ts *testscript.TestScript, _ bool, args []string) {
	if len(args) > 0 {
		scale, err := strconv.ParseFloat(args[0], 64)
		ts.Check(err)
		scaled, err := awssim.New(awssim.Config{ID: "sim-script", Scale: scale})
		ts.Check(err)
		cloudOf(ts).sim.Close()
		cloudOf(ts).sim = scaled
	}
	cloudOf(ts).sim.AddMacro(awssim.SAM, awssim.Recorded(ts.MkAbs("expanded.json")))
	cloudOf(ts).export(ts.Setenv)
}

// fault JSON arms a fault of the simulated cloud.
func addFault(ts *testscript.TestScript, _ bool, args []string) {
	var f awssim.Fault
	ts.Check(json.Unmarshal([]byte(args[0]), &f))
	cloudOf(ts).sim.AddFault(f)
}

// faultless clears all faults.
func dropFaults(ts *testscript.TestScript, _ bool, _ []string) { cloudOf(ts).sim.ClearFaults() }

// action JSON has a stranger do something in the simulated cloud. With !, the cloud must answer with an error.
func strangerActs(ts *testscript.TestScript, neg bool, args []string) {
	var a awssim.Action
	ts.Check(json.Unmarshal([]byte(args[0]), &a))
	if err := cloudOf(ts).sim.Do(a); (err != nil) != neg {
		ts.Fatalf("the action's error is %v", err)
	}
}

// cloud prints the state of the simulated cloud as JSON.
func printCloud(ts *testscript.TestScript, _ bool, _ []string) {
	ts.Check(json.NewEncoder(ts.Stdout()).Encode(cloudOf(ts).sim.State()))
}

// waits DURATION lets time pass, which costs nothing on the simulated clock.
func waits(ts *testscript.TestScript, _ bool, args []string) {
	duration, err := time.ParseDuration(args[0])
	ts.Check(err)
	time.Sleep(duration)
}

// serves NAME REGEXP checks what the alias or REST API stage of that name serves: the JSON of what its publication has copied.
func serves(ts *testscript.TestScript, neg bool, args []string) {
	state := cloudOf(ts).sim.State()
	for _, entry := range state.Resources {
		publication := state.ServedBy(entry)
		if publication == nil || (entry.Model["Name"] != args[0] && entry.Model["StageName"] != args[0]) {
			continue
		}
		served, err := json.Marshal(publication.Frozen)
		ts.Check(err)
		if regexp.MustCompile(args[1]).Match(served) == neg {
			ts.Fatalf("%s serves %s, which has %s", args[0], publication.ID, served)
		}
		return
	}
	ts.Fatalf("no alias or stage %s serves anything", args[0])
}

// settled waits until CloudFormation has executed its change sets and deleted its stacks.
func awaitStacks(ts *testscript.TestScript, _ bool, _ []string) {
	isBusy := func(r *awssim.Resource) bool {
		hasWork := r.Parts["Executing"] != nil || !r.GoneAt.IsZero()
		return r.Type == "AWS::CloudFormation::Stack" && hasWork
	}
	if !eventually(func() bool { return !slices.ContainsFunc(cloudOf(ts).sim.State().Resources, isBusy) }) {
		ts.Fatalf("a stack of CloudFormation stays in progress")
	}
}

// sent N OPERATION checks how many such requests the cloud got.
func wasSent(ts *testscript.TestScript, neg bool, args []string) {
	if n := cloudOf(ts).sent(args[1]); (strconv.Itoa(n) == args[0]) == neg {
		ts.Fatalf("%s was sent %d times, want %s", args[1], n, args[0])
	}
}

// interrupts CODE SIGNAL OPERATION COMMAND ARGS… signals the command during the operation and checks its exit code.
func interrupts(ts *testscript.TestScript, _ bool, args []string) {
	sig, ok := map[string]syscall.Signal{"INT": syscall.SIGINT, "TERM": syscall.SIGTERM, "KILL": syscall.SIGKILL}[args[1]]
	if !ok {
		ts.Fatalf("no signal %s", args[1])
	}
	during(ts, args[0], args[2], args[3:], func(p *os.Process) {
		before := drains(ts.MkAbs("."))
		ts.Check(p.Signal(sig))
		if sig != syscall.SIGKILL && !eventually(func() bool { return drains(ts.MkAbs(".")) > before }) {
			ts.Fatalf("the run does not drain")
		}
	})
}

// loses-store CODE OPERATION COMMAND ARGS… removes the store's file during the operation and restores it afterwards.
func losesStore(ts *testscript.TestScript, _ bool, args []string) {
	during(ts, args[0], args[1], args[2:], func(*os.Process) { ts.Check(hideStore(ts.MkAbs(".reclaim/store.db"))) })
	ts.Check(restoreStore(ts.MkAbs(".reclaim/store.db")))
}

// meanwhile CODE OPERATION LINE COMMAND ARGS… runs a shell line during the command's operation, and checks the command's exit code.
func meanwhile(ts *testscript.TestScript, _ bool, args []string) {
	during(ts, args[0], args[1], args[3:], func(*os.Process) { ts.Check(ts.Exec("sh", "-c", args[2])) })
}

// during runs a command and calls do while the cloud delays the answer to an operation.
func during(ts *testscript.TestScript, code, operation string, command []string, do func(*os.Process)) {
	cloud := cloudOf(ts)
	before, release := cloud.sent(operation), cloud.stall(operation)
	c := exec.Command(command[0], command[1:]...)
	c.Dir, c.Env, c.Stdout, c.Stderr = ts.MkAbs("."), cleanEnv(ts.Getenv("HOME")), ts.Stdout(), ts.Stderr()
	cloud.export(func(name, value string) { c.Env = append(c.Env, name+"="+value) })
	ts.Check(c.Start())
	defer c.Process.Kill()
	if !eventually(func() bool { return cloud.sent(operation) > before }) {
		ts.Fatalf("%s was not sent", operation)
	}
	do(c.Process)
	release()
	if err := c.Wait(); strconv.Itoa(c.ProcessState.ExitCode()) != code {
		ts.Fatalf("it ended with %v, want exit code %s", err, code)
	}
}

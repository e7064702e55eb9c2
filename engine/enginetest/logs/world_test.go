package logs

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

func TestMain(m *testing.M) { rig.Main(m) }

// A world runs the real commands against the simulated cloud, on a simulated clock.
type world struct {
	*testing.T
	dir   string
	cloud *awssim.Server
	env   map[string]string
	skew  time.Duration // how far AWS's clock is ahead of the machine's
}

func inWorld(t *testing.T, story func(*world)) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, dir: dir, env: map[string]string{"AWS_REGION": "eu-west-1", "RECLAIM_STORE": filepath.Join(dir, "store")}}
		w.env["AWS_ENDPOINT_URL"] = os.Getenv("AWS_ENDPOINT_URL")
		cloud, err := awssim.New(awssim.Config{ID: "sim-logs", Now: func() time.Time { return time.Now().Add(w.skew) }})
		w.must(err)
		w.cloud = cloud
		defer time.Sleep(time.Hour) // Every timer runs out.
		defer cloud.Close()
		story(w)
	})
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// An output is what a command has printed.
type output struct {
	*world
	exit           int
	stdout, stderr string
}

// start runs a command in the background. The function that it returns waits for the end, after Ctrl-C if interrupts is set.
func (w *world) start(args ...string) (wait func(interrupts bool) output) {
	a := rig.NewApp(w.dir, w.cloud)
	a.Getenv = func(name string) string { return w.env[name] }
	var stdout, stderr strings.Builder
	signals := make(chan os.Signal, 1)
	program := cli.App{Env: a.Env, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr,
		Signals: func() (<-chan os.Signal, func()) { return signals, func() {} }}
	exit := make(chan int, 1)
	go func() { exit <- program.Run(context.WithoutCancel(w.Context()), args) }()
	return func(interrupts bool) output {
		if interrupts {
			signals <- os.Interrupt
		}
		code := <-exit
		return output{w, code, stdout.String(), stderr.String()}
	}
}

func (w *world) run(exit int, args ...string) output {
	w.Helper()
	o := w.start(args...)(false)
	if o.exit != exit {
		w.Fatalf("%q: exit %d\n%s%s", args, o.exit, o.stdout, o.stderr)
	}
	return o
}

// follow starts "logs --follow". The function that it returns lets the follower catch up, and ends it.
func (w *world) follow(args ...string) (end func() output) {
	wait := w.start(append([]string{"logs", "--follow"}, args...)...)
	time.Sleep(10 * time.Second)
	return func() output {
		time.Sleep(30 * time.Second)
		return wait(true)
	}
}

const role = `Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: [{Effect: Allow,
    Action: "sts:AssumeRole", Principal: {Service: [lambda.amazonaws.com, states.amazonaws.com]}}]}}}`

func function(id string, more ...string) string {
	return fmt.Sprintf(`%s: {Type: AWS::Lambda::Function, Properties: {FunctionName: %s, Runtime: python3.12, Handler: index.run,
    Role: !GetAtt Role.Arn, Code: {ZipFile: pass}, %s}}`, id, strings.ToLower(id), strings.Join(more, ", "))
}

// deploy deploys some resources and a role. parameters are values for the NoEcho parameter Key and the plain one Team.
func (w *world) deploy(stack string, resources []string, parameters ...string) {
	w.Helper()
	declared := map[string]string{"Key": "Key: {Type: String, NoEcho: true}", "Team": "Team: {Type: String}"}
	file := filepath.Join(w.dir, stack+".yaml")
	args := []string{"deploy", file, "--yes", "--scope", "123456789012/eu-west-1", "--allow-delete", "*"}
	var declarations []string
	for _, parameter := range parameters {
		name, _, _ := strings.Cut(parameter, "=")
		declarations = append(declarations, declared[name])
		args = append(args, "--parameters", parameter)
	}
	text := "Parameters: {" + strings.Join(declarations, ", ") + "}\nResources:\n  " + role + "\n  " + strings.Join(resources, "\n  ")
	w.must(os.WriteFile(file, []byte(text), 0o600))
	w.run(0, args...)
}

// put sends messages that were written some time ago. It creates the group and the stream if they are missing.
func (w *world) put(group, stream string, age time.Duration, messages ...string) {
	w.Helper()
	at := map[string]any{"logGroupName": group, "logStreamName": stream}
	for _, op := range []string{"CreateLogGroup", "CreateLogStream"} {
		if err := w.cloud.Do(awssim.Action{Op: op, Params: at}); err != nil && !strings.Contains(err.Error(), "AlreadyExists") {
			w.Fatal(err)
		}
	}
	at["logEvents"] = lists.Map(messages, func(message string) any {
		return map[string]any{"timestamp": time.Now().Add(w.skew - age).UnixMilli(), "message": message}
	})
	w.must(w.cloud.Do(awssim.Action{Op: "PutLogEvents", Params: at}))
}

// log is put for a function's default group.
func (w *world) log(function string, age time.Duration, messages ...string) {
	w.Helper()
	w.put("/aws/lambda/"+function, "2000/01/01/[$LATEST]a1", age, messages...)
}

func (w *world) searches() []awssim.Request {
	return lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == "FilterLogEvents" })
}

var lineTime = regexp.MustCompile(`(?m)^(-- )?\d{4}-\S+Z `)

// is checks the lines of the events, without their times.
func (o output) is(want ...string) output {
	o.Helper()
	lines := strings.Split(strings.TrimSuffix(lineTime.ReplaceAllString(o.stdout, "$1"), "\n"), "\n")
	events := lists.Filter(lines, func(line string) bool { return !strings.HasPrefix(line, "-- ") })
	if got := strings.Join(events, "\n"); got != strings.Join(want, "\n") {
		o.Errorf("got\n%s\nwant\n%s\n%s", got, strings.Join(want, "\n"), o.stderr)
	}
	return o
}

func (o output) says(message words.Message) output {
	o.Helper()
	if !testtool.Says(o.stderr, message) {
		o.Errorf("stderr lacks %q:\n%s", message, o.stderr)
	}
	return o
}

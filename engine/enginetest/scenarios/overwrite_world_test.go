package scenarios

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/ui/cli"
)

// A team shares a repository and the stack app, which has two queues and two functions.
type team struct {
	world
	hasTeamStore bool
	clones       int
}

// teamTemplate has empty lines, so that git merges the edits of different queues.
const teamTemplate = `Parameters: {Delay: {Type: Number, Default: 0}}
Resources:
  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}}}
  Orders: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: a.run, Code: Orders}}
  Billing: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: a.run, Code: Billing}}

  Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 30, DelaySeconds: !Ref Delay}}

  Mail: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 30}}

`

// inTeam runs a test after a pipeline has deployed the first commit.
func inTeam(t *testing.T, hasTeamStore bool, test func(*team)) {
	inWorld(t, func(w world) {
		tm := &team{world: w, hasTeamStore: hasTeamStore}
		if hasTeamStore {
			w.Must(rig.InitTeamStore(w.Dir))
		}
		testtool.Git(w, w.Dir, "init", "--bare", "--initial-branch", "main", "origin.git")
		founder := tm.clone("founder")
		for _, file := range []string{"Orders/a.py", "Orders/b.py", "Billing/a.py", "Billing/b.py", "README.md"} {
			founder.write(file, "# start\n")
		}
		founder.write(".gitattributes", "*.py merge=union\n*.md merge=union\n")
		founder.write("app.yaml", teamTemplate)
		founder.git("symbolic-ref HEAD refs/heads/main")
		founder.commit().git("push origin main")
		tm.pipeline().deploy()
		test(tm)
	})
}

// A clone is a checkout of the team's repository, on a machine of its own.
type clone struct {
	*team
	user, dir string
	machine   int
	variables map[string]string
	typed     string // on a terminal; "" for none
}

func (tm *team) clone(user string, options ...string) *clone {
	tm.clones++
	c := &clone{team: tm, user: user, machine: tm.clones, dir: filepath.Join(tm.Dir, fmt.Sprint(user, tm.clones))}
	testtool.Git(tm, tm.Dir, append(append([]string{"clone"}, options...), "file://"+filepath.Join(tm.Dir, "origin.git"), c.dir)...)
	return c
}

// pipeline returns the shallow clone of a new job.
func (tm *team) pipeline() *clone {
	job := tm.clone("ci", "--depth", "1")
	job.variables = map[string]string{"CI": "true"}
	return job
}

func (c *clone) git(commands ...string) *clone {
	c.Helper()
	for _, line := range commands {
		time.Sleep(time.Minute)
		testtool.GitAt(c, time.Now(), c.dir, strings.Fields(line)...)
	}
	time.Sleep(time.Minute)
	return c
}

func (c *clone) commit() *clone { return c.git("add --all", "commit --allow-empty --message edit") }

func (c *clone) read(file string) string {
	text, err := os.ReadFile(filepath.Join(c.dir, file))
	c.Must(err)
	return string(text)
}

func (c *clone) write(file, text string) *clone {
	path := filepath.Join(c.dir, file)
	c.Must(os.MkdirAll(filepath.Dir(path), 0o700))
	c.Must(os.WriteFile(path, []byte(text), 0o600))
	return c
}

func (c *clone) appendTo(file, line string) *clone { return c.write(file, c.read(file)+line+"\n") }

func timeoutOf(queue string) *regexp.Regexp {
	return regexp.MustCompile(`(` + queue + `: .*VisibilityTimeout: )(\d+)`)
}

func (c *clone) setTimeout(queue string, seconds int) *clone {
	return c.write("app.yaml", timeoutOf(queue).ReplaceAllString(c.read("app.yaml"), fmt.Sprint("${1}", seconds)))
}

// run runs a command, checks its exit code, and returns its stdout and its stderr.
func (c *clone) run(exit int, args ...string) (stdout, stderr string) {
	c.Helper()
	got, stdout, stderr := c.try(args...)
	if got != exit {
		c.Fatalf("%s: %s exits %d, want %d:\n%s%s", c.user, args, got, exit, stdout, stderr)
	}
	return stdout, stderr
}

// try runs a command, whatever its exit code.
func (c *clone) try(args ...string) (exit int, stdout, stderr string) {
	a := rig.NewApp(c.Dir, c.Cloud)
	if c.hasTeamStore {
		rig.JoinTeam(a, c.Dir, c.machine)
	}
	var out, notes strings.Builder
	program := cli.App{Env: a.Env, Stdin: strings.NewReader(c.typed), Stdout: &out, Stderr: &notes}
	program.Terminal = cli.Terminal{In: c.typed != "", Out: c.typed != "", Width: 200}
	program.Signals = func() (<-chan os.Signal, func()) { return nil, func() {} }
	program.Getwd = func() (string, error) { return c.dir, nil }
	program.Getenv = func(name string) string { return c.variables[name] }
	program.Owner = func() record.Owner { return record.Owner{User: c.user, Host: fmt.Sprint("host", c.machine), PID: 4821} }
	exit = program.Run(c.Context(), append(args, "--store", a.StorePath))
	time.Sleep(time.Hour)
	return exit, out.String(), notes.String()
}

func (c *clone) template() string { return filepath.Join(c.dir, "app.yaml") }

const teamScope = "123456789012/eu-west-1"

// deploy deploys with --yes, and returns all that it has printed.
func (c *clone) deploy(flags ...string) string {
	c.Helper()
	stdout, stderr := c.run(0, c.deployArgs(flags...)...)
	return stdout + stderr
}

func (c *clone) deployArgs(flags ...string) []string {
	return append([]string{"deploy", c.template(), "--stack", "app", "--yes", "--scope", teamScope}, flags...)
}

func (c *clone) plan(flags ...string) *plan.Plan {
	c.Helper()
	stdout, _ := c.run(0, append([]string{"plan", c.template(), "--stack", "app", "--json"}, flags...)...)
	var printed struct{ Result *plan.Plan }
	c.Must(json.Unmarshal([]byte(stdout), &printed))
	return printed.Result
}

// marks returns the marks of a new plan, by logical ID.
func (c *clone) marks(flags ...string) map[string]*plan.Overwrite {
	c.Helper()
	marks := map[string]*plan.Overwrite{}
	for _, it := range c.plan(flags...).Items {
		if it.Overwrites != nil {
			marks[it.ID] = it.Overwrites
		}
	}
	return marks
}

// wantMarks checks the marks of a new plan, such as "map[Mail:ana commit]".
func (c *clone) wantMarks(want string, flags ...string) {
	c.Helper()
	got := map[string]string{}
	for id, mark := range c.marks(flags...) {
		got[id] = fmt.Sprint(mark.User, " ", mark.Lacks)
	}
	c.want("the marks of "+c.user, got, want)
}

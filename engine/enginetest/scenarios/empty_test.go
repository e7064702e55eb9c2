package scenarios

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// A precious resource is retained, and must never be doubled by accident.
type precious struct {
	id         string
	isDeclared bool
	inUse      string // the physical ID that the app must use whenever it declares the resource; "" if any will do
}

// An editedShop is an app with a table, a key and a schedule, which a story edits.
type editedShop struct {
	world
	stack             string
	table, key, job   precious
	jobIsInOtherStack bool
	leftJobs          int // schedules that a destroy has retained
	edits             int
}

const (
	retained      = "DeletionPolicy: Retain, UpdateReplacePolicy: Retain"
	tableSettings = "{BillingMode: PAY_PER_REQUEST, KeySchema: [{AttributeName: id, KeyType: HASH}], " +
		"AttributeDefinitions: [{AttributeName: id, AttributeType: S}]}"
	jobSettings = `{ScheduleExpression: rate(1 day), Targets: [{Id: a, Arn: "arn:aws:lambda:eu-west-1:123456789012:function:bill"}]}`
)

func (s *editedShop) write() {
	main, other := "Resources:\n", "Resources:\n  News: {Type: AWS::SNS::Topic}\n"
	declare := func(template *string, p precious, typ, settings string) string {
		if !p.isDeclared {
			return "none"
		}
		*template += fmt.Sprintf("  %s: {Type: %s, %s, Properties: %s}\n", p.id, typ, retained, settings)
		return "!Ref " + p.id
	}
	table := declare(&main, s.table, "AWS::DynamoDB::Table", tableSettings)
	key := declare(&main, s.key, "AWS::KMS::Key", "{EnableKeyRotation: true}")
	if s.jobIsInOtherStack {
		declare(&other, s.job, "AWS::Events::Rule", jobSettings)
	} else {
		declare(&main, s.job, "AWS::Events::Rule", jobSettings)
	}
	main += `  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Version: "2012-10-17", Statement: [
    {Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}}}
  Api: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run,
    Code: {ZipFile: "def run(e, c): pass"}, Environment: {Variables: {TABLE: ` + table + ", KEY: " + key + "}}}}\n"
	s.WriteFile("shop.yaml", main)
	s.WriteFile("other.yaml", other)
	s.WriteFile("reclaim.yaml", "stacks: {"+s.stack+": {template: shop.yaml}, other: {template: other.yaml}}\n")
}

// try runs a command, and kills it at its nth commit, call or response. It returns -1 after a kill.
func (w world) try(n int32, args ...string) (exit int, out string) {
	var occasions atomic.Int32
	return w.tryUntil(func() bool { return occasions.Add(1) == n }, args...)
}

// tryUntil is try with a function that is asked at each occasion whether to kill the command.
func (w world) tryUntil(dies func() bool, args ...string) (exit int, out string) {
	life, ctx := rig.NewLife(dies)
	defer life.End()
	a := rig.NewApp(w.Dir, mortalCloud{w.Cloud, life})
	variables := map[string]string{"RECLAIM_STORE": a.StorePath, "AWS_REGION": "eu-west-1"}
	a.Getenv = func(name string) string { return variables[name] }
	life.Bind(&a.Env)
	var printed strings.Builder
	program := cli.App{Env: a.Env, Stdin: strings.NewReader(""), Stdout: &printed, Stderr: &printed}
	program.Signals = func() (<-chan os.Signal, func()) { return nil, func() {} }
	exit = program.Run(ctx, args)
	if ctx.Err() != nil {
		exit = -1
	}
	time.Sleep(time.Hour)
	w.Logf("reclaim %s: exit %d", strings.Join(args, " "), exit)
	return exit, printed.String()
}

var unattended = []string{"--yes", "--scope", "123456789012/eu-west-1", "--parallel", "1"}

func (w world) mustRun(args ...string) {
	w.Helper()
	if exit, out := w.try(0, slices.Concat(args, unattended)...); exit != deploy.ExitDone {
		w.Fatalf("exit %d:\n%s", exit, out)
	}
}

// A shopStep is one edit, and how it is deployed.
type shopStep struct {
	Edit      string
	Resource  int
	IsSaved   bool
	KillAt    int32
	RollsBack bool
}

// deploy deploys the app with only --yes and the flags. It resumes after a kill.
func (s *editedShop) deploy(step shopStep, flags ...string) (exit int, out string) {
	app := filepath.Join(s.Dir, "reclaim.yaml")
	args := slices.Concat([]string{"deploy", app}, flags, unattended)
	first := args
	if step.IsSaved {
		saved := filepath.Join(s.Dir, fmt.Sprintf("%d-%d.plan", s.edits, len(flags)))
		exit, out = s.try(0, slices.Concat([]string{"plan", app, "--out", saved}, flags)...)
		if _, err := os.Stat(saved); err != nil {
			return exit, out
		}
		first = slices.Concat([]string{"deploy", saved}, unattended)
		if slices.Contains(flags, "--take-over") { // The flag is also the approval.
			first = append(first, flags...)
		}
	}
	exit, out = s.try(step.KillAt, first...)
	if exit < 0 {
		return s.try(0, append(args, "--resume")...)
	}
	return exit, out
}

// edit changes the app. It returns the flags that keep the original resources, or nil if the deploy must not stop.
func (s *editedShop) edit(step shopStep) (keep []string) {
	s.edits++
	p := []*precious{&s.table, &s.key, &s.job}[step.Resource]
	jobStack := func() string { return map[bool]string{false: s.stack, true: "other"}[s.jobIsInOtherStack] }
	stack := s.stack
	if p == &s.job {
		stack = jobStack()
	}
	isAway := func(p precious) bool { return !p.isDeclared && p.inUse != "" }
	switch {
	case step.Edit == "remove or add":
		p.isDeclared = !p.isDeclared
		if p.isDeclared && p.inUse != "" {
			return []string{"--take-over", stack + ":" + p.id + "=" + p.inUse}
		}
	case step.Edit == "rename" && p.isDeclared:
		old := p.id
		p.id = fmt.Sprint(strings.TrimRight(old, "0123456789"), s.edits)
		return []string{"--move", stack + ":" + old + "=" + p.id}
	case step.Edit == "move the job" && s.job.isDeclared:
		from := jobStack()
		s.jobIsInOtherStack = !s.jobIsInOtherStack
		return []string{"--move", from + ":" + s.job.id + "=" + jobStack() + ":" + s.job.id}
	case step.Edit == "rename the stack" && s.table.isDeclared && !isAway(s.key) && !isAway(s.job):
		old := s.stack
		s.stack = fmt.Sprint("shop", s.edits)
		return []string{"--move", old + ":*=" + s.stack + ":*"}
	case step.Edit == "destroy":
		s.mustRun("destroy", filepath.Join(s.Dir, "reclaim.yaml"), "--allow-delete", "*")
		s.leftJobs = len(s.Cloud.State().Rules)
		s.table.inUse, s.key.inUse, s.job.inUse = "", "", ""
	}
	return nil
}

// wantOriginals checks that the app uses the resources that it had, and remembers those that are new.
func (s *editedShop) wantOriginals() {
	s.Helper()
	state := s.Cloud.State()
	function := state.Functions[0]
	variables := function.Environment.Variables
	uses := map[*precious]string{&s.table: variables["TABLE"], &s.key: variables["KEY"]}
	if jobs := len(state.Rules) - s.leftJobs; jobs > 1 || (s.job.isDeclared && jobs == 0) {
		s.Fatalf("there are %d schedules", jobs)
	}
	if s.job.isDeclared {
		uses[&s.job] = "default|" + slices.MaxFunc(state.Rules, func(a, b *awssim.Rule) int { return a.CreatedAt.Compare(b.CreatedAt) }).Name
	}
	for p, used := range uses {
		switch {
		case !p.isDeclared:
		case p.inUse == "":
			p.inUse = used
		case p.inUse != used:
			s.Fatalf("the app uses %s as %s, and not %s", used, p.id, p.inUse)
		}
	}
}

func (s *editedShop) play(step shopStep) {
	s.Logf("%+v", step)
	keep := s.edit(step)
	s.write()
	exit, out := s.deploy(step)
	if exit == deploy.ExitBlocked && keep != nil {
		exit, out = s.deploy(step, keep...)
	}
	if exit != deploy.ExitDone {
		s.Fatalf("exit %d:\n%s", exit, out)
	}
	s.wantOriginals()
	p := []precious{s.table, s.key, s.job}[step.Resource]
	hasAdded := step.Edit == "remove or add" && p.isDeclared && keep == nil
	if !hasAdded || !step.RollsBack || step.KillAt > 0 {
		return
	}
	run := runInOutput.FindStringSubmatch(out)[1]
	s.mustRun("rollback", run)
	s.mustRun("deploy", filepath.Join(s.Dir, "reclaim.yaml"), "--end-hold", run)
	s.wantOriginals()
}

var runInOutput = regexp.MustCompile(`run (e-[0-9a-f]{8})`)

// With only --yes, a deploy that exits 0 leaves the original table and key in use, and one schedule. A deploy after a
// destroy never stops, and one after a rollback needs only the approval of the hold.
func TestYesNeverStartsEmptyByAccident(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	edits := []string{"remove or add", "remove or add", "remove or add", "rename", "move the job", "rename the stack", "destroy"}
	steps := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) shopStep {
		step := shopStep{
			Edit:      rapid.SampledFrom(edits).Draw(t, "edit"),
			Resource:  rapid.IntRange(0, 2).Draw(t, "resource"),
			IsSaved:   rapid.Bool().Draw(t, "saved"),
			RollsBack: rapid.Bool().Draw(t, "rollback"),
		}
		if rapid.IntRange(0, 2).Draw(t, "kill") == 2 {
			step.KillAt = rapid.Int32Range(1, 12).Draw(t, "kill at")
		}
		return step
	}), 6, 6)
	for seed := range 24 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			story := steps.Example(seed)
			inWorld(t, func(w world) {
				s := &editedShop{world: w, stack: "shop"}
				s.table = precious{id: "Orders", isDeclared: seed&1 == 0}
				s.key = precious{id: "Key", isDeclared: seed&2 == 0}
				s.job = precious{id: "Bill", isDeclared: seed&4 == 0}
				for _, step := range append([]shopStep{{}}, story...) {
					s.play(step)
				}
			})
		})
	}
}

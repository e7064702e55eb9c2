package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/network"
	"reclaim/engine/input/template"
)

// life is the test of one template, from the first plan to the destroy.
type life struct {
	*result
	program  string
	template string // its file's name
	given    []string
	secrets  []string // the part of given that the store does not keep
	at       *place
	log      io.Writer
	dice     *rand.Rand
	kill     bool
	out      *log.Logger
	// abort ends at the second interrupt, and kills the running command.
	abort context.Context

	step    string // that is under way
	stack   string // as the program names it: orders@123456789012/eu-west-1
	lastRun string
	cut     *cut

	mayExist bool              // a deploy has started
	away     bool              // CloudFormation may have the stack
	exported map[string]string // the physical IDs before the export, by logical ID
}

// begin records and prints the step that starts.
func (l *life) begin(step string) {
	l.step = step
	l.announce(step)
}

func (l *life) announce(what string) {
	l.out.Printf("%s  %-24s %s", time.Now().Format(time.TimeOnly), filepath.Base(l.dir), what)
}

func (l *life) live(ctx context.Context) error {
	l.step = "prepare"
	t, err := template.ParseFile(filepath.Join(l.dir, l.template))
	if t == nil {
		return err
	}
	for _, p := range t.Parameters() { // the program reports any other problem
		name, _ := p.Default.Str()
		expectsParameter := strings.HasPrefix(p.Type, "AWS::SSM::Parameter::Value") && name != "" && !strings.HasPrefix(name, "/aws/")
		if expectsParameter && !l.at.isReal() {
			parameter := map[string]any{"Name": name, "Type": "String", "Value": stored(p), "Overwrite": true}
			if err := l.at.ssm(ctx, "PutParameter", parameter); err != nil {
				return err
			}
			defer l.at.ssm(ctx, "DeleteParameter", map[string]any{"Name": name}) //nolint:errcheck // one that stays is reported as left in the cloud
		}
		if v, ok := plausible(&p); ok {
			l.given = append(l.given, "--parameters", p.Name+"="+v)
			if p.NoEcho {
				l.secrets = append(l.secrets, "--parameters", p.Name+"="+v)
			}
		}
	}
	l.cut = &cut{}
	if l.at.isReal() {
		l.given = append(l.given, "--stack", l.at.stack)
		l.given = append(l.given, cheapParameters[filepath.Base(l.file)]...)
	} else {
		srv, err := network.Start(l.at.url, func(c *network.Call) { l.cut.carry(c) })
		if err != nil {
			return err
		}
		defer srv.Close()
		l.at.via = srv.URL
	}
	if l.inquiry != nil {
		return l.steps(ctx, l.questionSteps()...)
	}
	defer l.unrestrict()
	return l.steps(ctx,
		l.restrict(l.with("policy", "--plan-only")),
		step{"plan", l.plan},
		l.restrict(l.with("policy")),
		step{"killed deploy", l.killedDeploy},
		step{"recover", l.recover},
		step{"deploy to the end", l.deploy},
		step{"plan without changes", l.unchanged},
		step{"update", l.update},
		step{"plan after the update", l.unchanged},
		step{"round trip", l.roundTrip},
		l.restrict(l.with("policy")),
		step{"edits", l.deployEdits},
		step{"destroy", l.destroy},
	)
}

type step struct {
	name string
	do   func(context.Context) error
}

// steps runs the steps until one fails. A call that the policy lacks is reported first, since it may be the cause.
func (l *life) steps(ctx context.Context, steps ...step) error {
	for _, s := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		l.begin(s.name)
		err := s.do(ctx)
		if err := cmp.Or(l.checkPolicy(), err); err != nil {
			return err
		}
	}
	return nil
}

// plan plans the first deploy and picks one of its calls for the kill.
func (l *life) plan(ctx context.Context) error {
	a, err := l.reclaim(ctx, l.with("plan")...)
	if err != nil {
		return err
	}
	if a.Exit != 0 {
		return a
	}
	l.stack = a.Stack
	calls := 0
	types := map[string]bool{}
	for _, it := range a.Result.Items {
		l.resources++
		if !strings.HasPrefix(it.Type, "Std::") {
			types[it.Type] = true
			calls += max(len(it.Calls), 1)
		}
	}
	l.types = len(types)
	l.cut = &cut{
		at:    1 + l.dice.IntN(max(calls, 1)),
		how:   interruptions[l.dice.IntN(len(interruptions))],
		after: time.Duration(l.dice.IntN(5)) * time.Millisecond,
	}
	return nil
}

func (l *life) killedDeploy(ctx context.Context) error {
	r, err := l.start(ctx, l.with("deploy", l.consent()...)...)
	if err != nil {
		return err
	}
	l.mayExist = true
	if l.kill {
		l.cut.arm(r.cmd.Process)
	}
	if l.at.isReal() {
		following, stop := context.WithCancel(ctx)
		defer stop()
		go l.cut.follow(following, filepath.Join(l.dir, traceName))
	}
	a, err := r.wait()
	l.killed = l.cut.disarm()
	if errors.Is(err, errKilled) {
		return nil
	}
	l.killed = "" // it had ended
	if err == nil && a.Exit != 0 {
		return a
	}
	return err
}

const (
	// rowWithoutTrace is the row of the decision table for a create that left no trace.
	rowWithoutTrace = "14"
	// maxRuns is how often a command may run before it has nothing left to do.
	maxRuns = 4
)

// recover recovers from the kill. It retries a create that left no trace, as a user would.
func (l *life) recover(ctx context.Context) error {
	a, err := l.reclaim(ctx, "recover", l.stack)
	if err != nil || a.Exit == 0 {
		return err
	}
	args := append([]string{"recover", l.stack}, l.consent()...)
	if h := a.Result.Lock; h != nil {
		args = append(args, "--take-lock", h.RunID)
	}
	a, err = l.reclaim(ctx, args...)
	if err != nil || a.Exit != deploy.ExitUncertain {
		return err // the next deploy shows whether a failure matters
	}
	a, err = l.reclaim(ctx, "recover", l.stack)
	if err != nil {
		return err
	}
	args = append([]string{"recover", l.stack}, l.consent()...)
	for _, f := range a.Result.Findings {
		switch {
		case f.Auto:
		case f.Row == rowWithoutTrace:
			l.asked = append(l.asked, f.ID)
			args = append(args, "--decide", f.ID+"=retry")
		default:
			return fmt.Errorf("%s %s needs a decision: %s: %s", f.Type, f.ID, f.Verdict, f.Summary)
		}
	}
	_, err = l.reclaim(ctx, args...)
	return err
}

// deploy deploys until nothing is left to do. What a plan could only wait for is done by the next run.
func (l *life) deploy(ctx context.Context) error {
	l.mayExist = true
	return l.repeat(ctx, l.with("deploy", l.consent()...))
}

func (l *life) unchanged(ctx context.Context) error {
	a, err := l.reclaim(ctx, l.with("plan", "--detailed-exitcode")...)
	if err == nil && a.Exit != 0 {
		return a
	}
	return err
}

// destroy deletes the stack with every approval that its plan asks for.
func (l *life) destroy(ctx context.Context) error {
	a, err := l.reclaim(ctx, "destroy", l.stack)
	if err != nil {
		return err
	}
	args := append([]string{"destroy", l.stack, "--allow-delete", "*"}, l.consent()...)
	for _, it := range a.Result.Items {
		if it.Action == "retain" && it.Physical != "" { // SAM adds this policy after the copy was made
			l.shared = append(l.shared, it.Physical)
			l.notes = append(l.notes, "retained by its policy: "+it.ID)
		}
		for need, flag := range map[string]string{"data-loss": "--allow-data-loss", "presumed": "--allow-probably-yours"} {
			if slices.Contains(it.Needs, need) {
				args = append(args, flag, it.ID)
			}
		}
	}
	return l.repeat(ctx, args)
}

// repeat repeats a command until it has nothing left to do.
func (l *life) repeat(ctx context.Context, args []string) error {
	for n := 1; ; n++ {
		a, err := l.reclaim(ctx, args...)
		if err != nil || a.Exit == 0 {
			return err
		}
		if !a.waited() || n == maxRuns {
			return a
		}
	}
}

// with returns the arguments of a command that reads the template.
func (l *life) with(verb string, more ...string) []string {
	return slices.Concat([]string{verb, l.template, "--transform"}, l.given, more)
}

// consent returns the flags that agree to a change in the stack's scope.
func (l *life) consent() []string {
	_, scope, _ := strings.Cut(l.stack, "@")
	return []string{"--yes", "--scope", scope}
}

// A way is how a kill interrupts a call.
type interruption string

const (
	lost       interruption = "lost"
	unanswered interruption = "executed and not answered"
	answered   interruption = "answered"
)

var interruptions = []interruption{lost, unanswered, answered}

// cut kills the program at one of the calls that change something.
type cut struct {
	at    int // the number of the call, from 1
	how   interruption
	after time.Duration // of the answer, where there is one

	mu      sync.Mutex
	process interface{ Kill() error } // nil: nothing is killed
	seen    int
	where   string
}

func (c *cut) arm(p interface{ Kill() error }) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.process = p
}

// disarm ends it and says where the kill was.
func (c *cut) disarm() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.process = nil
	return c.where
}

// carry delivers each changing call, and kills the program at the chosen one.
func (c *cut) carry(call *network.Call) {
	c.mu.Lock()
	c.seen++
	process := c.process
	now := c.process != nil && c.seen == c.at
	if now {
		c.where = call.Operation + ", " + string(c.how)
	}
	c.mu.Unlock()
	if !now {
		call.Deliver()
		return
	}
	kill := func() { _ = process.Kill() } // It may have ended.
	switch c.how {
	case lost:
		kill()
	case unanswered:
		call.Deliver()
		kill()
	case answered:
		call.Deliver()
		time.AfterFunc(c.after, kill)
	}
}

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"syscall"

	"reclaim/engine/deploy"
)

// Sim is a simulated cloud that serves until Close.
type Sim interface {
	ID() string
	URL() string
	// Env points a program at the cloud. Command runs one with no other AWS settings.
	Env() []string
	Command(name string, args ...string) *exec.Cmd
	// StageDemo writes the demo's templates into dir, deploys them with the commands that deploy returns, and says what
	// happened. The deploy of the next release then hangs in three creates, until AfterKill.
	StageDemo(ctx context.Context, dir string, deploy func(file string) *exec.Cmd) (story []string, err error)
	// Crash runs that deploy, and kills it once all three creates hang. AwaitHang only waits until one does.
	Crash(ctx context.Context, deploy *exec.Cmd) error
	AwaitHang(ctx context.Context) error
	// AfterKill ends the hang, meddles with the killed deploy's resources as a colleague would, and says what happened.
	AfterKill() (story []string, err error)
	// Stick leaves a CloudFormation stack in a failed rollback, and says what happened.
	Stick(stack string) (story []string, err error)
	// Drift leaves a CloudFormation stack that somebody has changed by hand, and returns an edit of its template.
	Drift(stack string) (edited string, err error)
	Close() error
}

// SimOptions say which cloud to simulate, and where.
type SimOptions struct {
	Address, Region string
	StateFile       string  // "" keeps the cloud in memory only
	DelayScale      float64 // factor on how long everything takes
	LikeAWS         bool    // it has the durations and rate limits of a model of AWS
	UsedAccount     bool    // the account starts full of other people's objects, not empty
}

const (
	anyPort   = "127.0.0.1:0"
	simRegion = "eu-west-1"

	// maxDelayScale makes the quickest change take minutes, and keeps the longest delay, a week, within a time.Duration.
	maxDelayScale = 10000
)

type simJSON struct {
	Env       []string `json:"env"`
	ID        string   `json:"id"`
	Simulated bool     `json:"simulated"`
	URL       string   `json:"url"`
}

var simCommand = spec{
	use:   "sim [-- COMMAND ARGS...]",
	short: "Run the simulated cloud",
	long: `Simulates AWS on this machine, so that you can try Reclaim without an account.

With COMMAND it runs that command against the simulation and exits with its
code. Otherwise it prints the variables to export and serves until interrupted.`,
	flags:     "listen state delay-scale like-aws used-account",
	completes: "FILE",
	anyArgs:   true,
	run:       (*session).sim,
}

func (s *session) sim(ctx context.Context) (err error) {
	if s.json && len(s.args) > 0 {
		return errors.New("sim --json takes no COMMAND: its output would mix with the JSON")
	}
	options := s.opt.sim
	options.Region = cmp.Or(s.app.Region, simRegion)
	if inRange := options.DelayScale > 0 && options.DelayScale <= maxDelayScale; !inRange {
		return fmt.Errorf("--delay-scale is %g: specify a factor above 0 and at most %d", options.DelayScale, maxDelayScale)
	}
	cloud, err := s.Sim(options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, cloud.Close()) }()
	s.note("this is a SIMULATED cloud (%s), not AWS; it serves on %s", cloud.ID(), cloud.URL())
	if len(s.args) > 0 {
		return s.runChild(cloud.Command(s.args[0], s.args[1:]...))
	}
	s.rep.result = simJSON{Env: cloud.Env(), ID: cloud.ID(), Simulated: true, URL: cloud.URL()}
	for _, variable := range cloud.Env() {
		s.printf("export %s", variable)
	}
	s.exit = new(deploy.ExitDone) // an interrupt is the normal way to end
	if err := s.print(); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// runChild gives a program the terminal, and takes over its exit code.
func (s *session) runChild(cmd *exec.Cmd) error { return s.runChildUntil(context.Background(), cmd) }

// runChildUntil is runChild, but kills the program with SIGKILL when ctx ends.
func (s *session) runChildUntil(ctx context.Context, cmd *exec.Cmd) error {
	cmd.Stdin = s.Stdin
	cmd.Stdout = s.Stdout
	cmd.Stderr = s.Stderr
	err := cmd.Start()
	if err == nil {
		s.interrupt.forward(cmd.Process)
		spare := context.AfterFunc(ctx, func() { _ = cmd.Process.Kill() }) // fails only if it has exited
		err = cmd.Wait()
		spare()
	}
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		return fmt.Errorf("run %s: %w", cmd.Args[0], err)
	}
	s.exit = new(cmd.ProcessState.ExitCode())
	if status, ok := cmd.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		*s.exit = 128 + int(status.Signal())
	}
	return nil
}

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
)

// SimConfig configures the simulated cloud.
type SimConfig struct {
	State  string // the file that keeps its state; "" for memory only
	Region string
}

// Sim is a simulated cloud.
type Sim interface {
	ID() string
	// Listen serves on a loopback address until Close. It returns the value for AWS_ENDPOINT_URL.
	Listen(addr string) (url string, err error)
	Close() error
}

type simOptions struct{ listen, state string }

func (s *session) simCommand() *cobra.Command {
	var o simOptions
	c := &cobra.Command{
		Use:   "sim [-- COMMAND ARGS…]",
		Short: "Run the simulated cloud",
		Long: `Simulates AWS on this machine, so that you can try Reclaim without an account.

With COMMAND it runs that command against the simulation and exits with its
code. Without, it prints the variables to export and serves until interrupted.`,
		RunE: s.reads(func(ctx context.Context, args []string) error { return s.sim(ctx, &o, args) }),
	}
	c.Flags().StringVar(&o.listen, "listen", "127.0.0.1:0", "loopback `ADDRESS` to serve on; port 0 picks a free one")
	c.Flags().StringVar(&o.state, "state", "", "keep the simulated resources in `FILE`")
	return c
}

func (s *session) sim(ctx context.Context, o *simOptions, args []string) error {
	if s.json && len(args) > 0 {
		return errors.New("sim --json takes no COMMAND: its output would mix with the JSON")
	}
	region := cmp.Or(s.app.Region, "eu-west-1")
	cloud, err := s.Sim(SimConfig{State: o.state, Region: region})
	if err != nil {
		return err
	}
	url, err := cloud.Listen(o.listen)
	if err != nil {
		return errors.Join(err, cloud.Close())
	}
	s.note("this is a SIMULATED cloud (%s), not AWS; it serves on %s", cloud.ID(), url)
	env := simEnv(url, region)
	if len(args) > 0 {
		code, err := s.runInSim(env, args)
		if err = errors.Join(err, cloud.Close()); err == nil {
			s.exit = &code
		}
		return err
	}
	s.rep.result = map[string]any{"simulated": true, "id": cloud.ID(), "url": url, "env": env}
	for _, kv := range env {
		s.rep.text += "export " + kv + "\n"
	}
	s.exit = new(deploy.ExitDone) // an interrupt is the normal way to end
	if err := s.print(); err != nil {
		return errors.Join(err, cloud.Close())
	}
	<-ctx.Done()
	return cloud.Close()
}

// simEnv points the AWS SDKs and CLI at the simulated cloud.
func simEnv(url, region string) []string {
	return []string{"AWS_ENDPOINT_URL=" + url, "AWS_ACCESS_KEY_ID=simulated", "AWS_SECRET_ACCESS_KEY=simulated",
		"AWS_REGION=" + region, "AWS_DEFAULT_REGION=" + region, "AWS_EC2_METADATA_DISABLED=true"}
}

// withoutAWS drops the user's AWS settings, since a profile or endpoint could lead to the real cloud.
func withoutAWS(environ []string) []string {
	return slices.DeleteFunc(slices.Clone(environ), func(kv string) bool { return strings.HasPrefix(kv, "AWS_") })
}

// runInSim runs a command against the simulated cloud and returns its exit code.
func (s *session) runInSim(env, args []string) (int, error) {
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = s.Stdin, s.Stdout, s.Stderr
	cmd.Env = append(withoutAWS(os.Environ()), env...)
	if err := cmd.Start(); err != nil {
		return deploy.ExitError, fmt.Errorf("run %s: %w", args[0], err)
	}
	s.interrupt.forward(cmd.Process)
	err := cmd.Wait()
	exit, failed := errors.AsType[*exec.ExitError](err)
	switch {
	case err == nil:
		return deploy.ExitDone, nil
	case !failed:
		return deploy.ExitError, fmt.Errorf("run %s: %w", args[0], err)
	}
	if ws, ok := exit.Sys().(syscall.WaitStatus); ok && ws.Signaled() {
		return 128 + int(ws.Signal()), nil
	}
	return exit.ExitCode(), nil
}

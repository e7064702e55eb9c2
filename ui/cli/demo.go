package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
)

func (s *session) demoCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "demo [FOLDER]",
		Short: "Practise recovering a killed deploy, in the simulated cloud",
		Long: `Deploys a small stack to the simulated cloud, kills the deploy halfway, and opens
the UI. You find a role that is yours, an API that exists twice, and a log group
that somebody else created. Without a terminal it prints what to try next.

Everything is in FOLDER (default: reclaim-demo). Delete it when you are done.`,
		Args: s.checkArgs,
		RunE: s.reads(s.demo),
	}
}

// demoStack is the template that the demo deploys.
const demoStack = "checkout.yaml"

// demoRun is a folder with a killed deploy, and its simulated cloud.
type demoRun struct {
	dir, self string
	cloud     Sim
	sim       simAdmin
	env       []string
	story     []string
}

func (s *session) demo(ctx context.Context, args []string) error {
	if s.json {
		return errors.New("demo has no JSON form")
	}
	dir := freeFolder("reclaim-demo")
	if len(args) == 1 {
		dir = args[0]
	}
	c, err := s.prepareDemo(dir)
	if err != nil {
		return err
	}
	if err := c.crash(ctx); err != nil {
		return errors.Join(err, c.cloud.Close())
	}
	if s.interactive() {
		return s.openDemoUI(c)
	}
	return s.printDemo(c)
}

// freeFolder adds a number to a name that is taken.
func freeFolder(name string) string {
	free := name
	for n := 2; ; n++ {
		if _, err := os.Lstat(free); errors.Is(err, fs.ErrNotExist) {
			return free
		}
		free = fmt.Sprintf("%s-%d", name, n)
	}
}

// prepareDemo makes the folder and starts the simulated cloud.
func (s *session) prepareDemo(dir string) (*demoRun, error) {
	if left, err := os.ReadDir(dir); err == nil && len(left) > 0 {
		return nil, fmt.Errorf("folder %s is not empty; remove it or name another: %s", dir, s.app.Line("demo", "FOLDER"))
	}
	self, err := os.Executable()
	if err != nil { // there is no /proc
		if self, err = exec.LookPath(os.Args[0]); err == nil {
			self, err = filepath.Abs(self)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("find this program: %w", err)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("make the demo's folder: %w", err)
	}
	text, err := fs.ReadFile(s.Stacks, demoStack)
	if err != nil {
		return nil, fmt.Errorf("read the demo's stack: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, demoStack), text, 0o644); err != nil {
		return nil, fmt.Errorf("write the demo's stack: %w", err)
	}
	const region = "eu-west-1"
	cloud, err := s.Sim(SimConfig{State: filepath.Join(dir, "cloud.json"), Region: region})
	if err != nil {
		return nil, err
	}
	url, err := cloud.Listen("127.0.0.1:0")
	if err != nil {
		return nil, errors.Join(err, cloud.Close())
	}
	return &demoRun{dir: dir, self: self, cloud: cloud, sim: simAdmin{url}, env: simEnv(url, region)}, nil
}

// crash deploys in a child process and kills it while the service has executed three creates and answered none.
func (c *demoRun) crash(ctx context.Context) error {
	stranger := map[string]any{"op": "CreateLogGroup", "region": "eu-west-1", "params": map[string]any{"logGroupName": "/shop/checkout"},
		"tags": map[string]string{"team": "search"}}
	for _, f := range []map[string]any{
		{"operation": "CreateRole", "kind": "answered-late", "delay": "1h"},
		{"operation": "CreateApi", "kind": "answered-late", "delay": "1h"},
		{"operation": "CreateLogGroup", "kind": "answered-late", "delay": "1h", "then": []any{stranger}},
	} {
		if err := c.sim.post(ctx, "faults", f); err != nil {
			return err
		}
	}
	log, err := os.Create(filepath.Join(c.dir, "deploy.log"))
	if err != nil {
		return fmt.Errorf("write the demo's log: %w", err)
	}
	defer log.Close()
	child := c.command("deploy", demoStack, "--yes", "--scope", "123456789012/eu-west-1")
	child.Stdout, child.Stderr = log, log
	if err := child.Start(); err != nil {
		return fmt.Errorf("start the demo's deploy: %w", err)
	}
	err = c.awaitCreates(ctx)
	child.Process.Kill()
	child.Wait()
	if err != nil {
		return fmt.Errorf("%w; the deploy's output is in %s", err, log.Name())
	}
	c.story = append(c.story, fmt.Sprintf("deployed %s to the simulated cloud, in process %d", demoStack, child.Process.Pid),
		"the cloud executed CreateRole and CreateApi, and answered neither",
		"someone else made the log group /shop/checkout just before CreateLogGroup arrived",
		fmt.Sprintf("killed process %d with SIGKILL: no answer was recorded", child.Process.Pid))
	return c.cloneAPI(ctx)
}

// cloneAPI creates a second API with the tags of the first.
func (c *demoRun) cloneAPI(ctx context.Context) error {
	state, err := c.sim.state(ctx)
	if err != nil {
		return err
	}
	if len(state.Apis) != 1 {
		return fmt.Errorf("the simulated cloud has %d APIs, want 1", len(state.Apis))
	}
	err = c.sim.post(ctx, "actions", map[string]any{"op": "CreateApi", "region": "eu-west-1", "tags": state.Apis[0].Tags,
		"params": map[string]any{"name": "checkout", "protocolType": "HTTP"}})
	c.story = append(c.story, "someone copied the new API, tags and all: there are two now")
	return errors.Join(err, c.sim.delete(ctx, "faults"))
}

// awaitCreates waits until the cloud has dealt with all three creates.
func (c *demoRun) awaitCreates(ctx context.Context) error {
	deadline := time.Now().Add(time.Minute)
	for time.Now().Before(deadline) {
		state, err := c.sim.state(ctx)
		if err != nil {
			return err
		}
		if len(state.Roles) == 1 && len(state.Apis) == 1 && len(state.Groups) == 1 {
			seen, err := c.sim.seen(ctx, "CreateLogGroup")
			if seen || err != nil {
				return err
			}
		}
		time.Sleep(5 * time.Millisecond)
	}
	return errors.New("the demo's deploy did not reach its creates within a minute")
}

// command runs this program in the demo's folder and cloud. It names the store, since one further up is the user's.
func (c *demoRun) command(args ...string) *exec.Cmd {
	cmd := exec.Command(c.self, args...)
	cmd.Dir, cmd.Stdin = c.dir, strings.NewReader("") // nil would need /dev/null
	cmd.Env = append(withoutAWS(os.Environ()), c.env...)
	cmd.Env = append(cmd.Env, "RECLAIM_STORE=.reclaim", "RECLAIM_DEMO=1")
	return cmd
}

// openDemoUI opens the UI in a child process.
func (s *session) openDemoUI(c *demoRun) error {
	var args []string
	if s.plain {
		args = []string{"--plain"}
	}
	cmd := c.command(args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = s.Stdin, s.Stdout, s.Stderr
	err := cmd.Start()
	if err == nil {
		s.interrupt.forward(cmd.Process)
		err = cmd.Wait()
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		s.rep.codes = append(s.rep.codes, exit.ExitCode())
		err = nil
	}
	s.rep.text = c.nextSteps("To come back:")
	return errors.Join(err, c.cloud.Close())
}

// printDemo prints what happened, the status, and the next commands.
func (s *session) printDemo(c *demoRun) error {
	status := c.command("status", "checkout")
	out, err := status.Output()
	if err != nil {
		return errors.Join(fmt.Errorf("status of the demo: %w", err), c.cloud.Close())
	}
	s.rep.result, s.rep.text = nil, "What happened:\n"
	for i, line := range c.story {
		s.rep.text += s.page().Wrap(fmt.Sprintf("  %d. %s", i+1, line)) + "\n"
	}
	s.rep.text += "\nWhat the store knows, without asking the cloud:\n\n" + string(out) + "\n" + c.nextSteps("Go on with:")
	s.rep.codes = append(s.rep.codes, deploy.ExitDone)
	return c.cloud.Close()
}

// nextSteps lists commands to try. Each one restarts the simulated cloud.
func (c *demoRun) nextSteps(title string) string {
	self := c.self
	if found, err := exec.LookPath("reclaim"); err == nil && found == self {
		self = "reclaim"
	}
	self = command.Quote(self)
	text := title + "\n\n  cd " + command.Quote(c.dir) + "\n"
	for _, l := range []struct{ args, what string }{
		{"", "the UI"},
		{"recover checkout", "the evidence, as text"},
		{"plan " + demoStack, "what a deploy would do now"},
	} {
		text += "\n" + l.what + ":\n  " + strings.TrimSpace(self+" sim --state cloud.json -- "+self+" "+l.args) + "\n"
	}
	return text
}

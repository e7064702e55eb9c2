// Command stacks tests each template of a folder with the real program: plan, deploy, kill, recover, deploy, update, and destroy, with a plan
// without changes after each deploy. Before the destroy, a template's stack goes to CloudFormation and back, unless it has an obstacle.
// Then it checks for leftovers. Except for that import, the simulated cloud allows only what "reclaim policy" prints.
// A folder with CDK assemblies in or below it stands for those.
//
//	go run ./engine/enginetest/stacks [-cloud sim|ministack] [-seed N] FOLDER|FILE ...
//	go run ./engine/enginetest/stacks -cloud aws -scope ACCOUNT/REGION FILE ...
//
// A test fails if the program asks for a decision although it has the evidence.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"time"
)

func main() {
	o := options{}
	flag.StringVar(&o.cloud, "cloud", "sim", "sim, the simulated cloud; ministack, which has to be installed; or aws, with your own AWS settings")
	scope := flag.String("scope", "", "the ACCOUNT/REGION of -cloud aws")
	flag.Uint64Var(&o.seed, "seed", uint64(time.Now().UnixNano()), "of the moments at which the deploys are killed")
	flag.IntVar(&o.parallel, "parallel", 4*runtime.NumCPU(), "templates at a time; most of a test is waiting")
	flag.BoolVar(&o.kill, "kill", true, "kill the first deploy")
	flag.Parse()
	if err := run(o, *scope, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(o options, scope string, args []string) error {
	files, err := templates(args)
	if err != nil {
		return err
	}
	if o.cloud == realCloud {
		o.account, err = openAccount(scope)
		if err != nil {
			return err
		}
		if err := o.account.ask(files, os.Stdin, os.Stdout); err != nil {
			return err
		}
	}
	dir, err := o.makeFolder()
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	o.program, err = o.build(ctx, dir)
	if err != nil {
		return err
	}
	fmt.Printf("%d templates on %s, repeat with: -seed %d; what is broken stays in %s\n", len(files), o.cloud, o.seed, dir)
	results, err := o.live(ctx, dir, files)
	if err != nil {
		return err
	}
	if broken := report(os.Stdout, results); broken > 0 {
		return fmt.Errorf("%d of %d templates failed", broken, len(files))
	}
	return os.RemoveAll(dir)
}

// makeFolder makes the folder of all lives. A real account's stores are the only record of what is there, so they stay out of the temporary one.
func (o options) makeFolder() (string, error) {
	if o.account == nil {
		return os.MkdirTemp("", "reclaim-stacks-")
	}
	dir, err := filepath.Abs(filepath.Join("bin", o.account.prefix))
	return dir, errors.Join(err, os.MkdirAll(dir, 0o700))
}

// build builds the program. For a local cloud, it has the switch that shortens windows and deadlines.
func (o options) build(ctx context.Context, dir string) (string, error) {
	program := filepath.Join(dir, "reclaim")
	tags := "crash"
	if o.account != nil {
		tags = ""
	}
	if out, err := exec.CommandContext(ctx, "go", "build", "-tags", tags, "-o", program, "reclaim").CombinedOutput(); err != nil {
		return "", fmt.Errorf("build reclaim: %w: %s", err, out)
	}
	return program, nil
}

// templates returns the given files, and the templates in the given folders.
func templates(args []string) ([]string, error) {
	var files []string
	for _, a := range args {
		info, err := os.Stat(a)
		if err != nil {
			return nil, err
		}
		if !info.IsDir() {
			files = append(files, a)
			continue
		}
		found, err := assemblies(a)
		if err != nil {
			return nil, err
		}
		files = append(files, found...)
		if len(found) > 0 {
			continue
		}
		entries, err := os.ReadDir(a)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if slices.Contains([]string{".yaml", ".yml", ".json", ".template"}, filepath.Ext(e.Name())) {
				files = append(files, filepath.Join(a, e.Name()))
			}
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no templates: name folders or files of them")
	}
	return files, nil
}

// Command stacks tests each template of a folder with the real program: plan, deploy, kill, recover, deploy, update, and destroy, with a plan
// without changes after each deploy. Before the destroy, a template's stack goes to CloudFormation and back, unless it has an obstacle.
// Then it checks for leftovers. Except for that import, the simulated cloud allows only what "reclaim policy" prints.
// In an account, the first stacks answer open questions instead (questions.go).
// A folder with CDK assemblies in or below it stands for those.
//
//	go run ./engine/enginetest/stacks [-cloud sim|ministack] [-seed N] FOLDER|FILE ...
//	go run ./engine/enginetest/stacks -cloud aws -scope ACCOUNT/REGION [FILE ...]
//
// A test fails if the program asks for a decision although it has the evidence.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

func main() {
	o := options{out: log.New(os.Stdout, "", 0)}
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
	if o.cloud == realCloud && len(args) == 0 {
		args = cheapStacks(filepath.Join("testdata", "stacks"))
	}
	files, err := templates(args)
	if err != nil {
		return err
	}
	if o.cloud == realCloud {
		o.account, err = openAccount(context.Background(), scope)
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
	o.out.Println("Building reclaim, which can take a few minutes.")
	o.program, err = o.build(dir)
	if err != nil {
		return err
	}
	interrupts := make(chan os.Signal, 2)
	signal.Notify(interrupts, os.Interrupt, syscall.SIGTERM)
	// A closed terminal or pipe must not end the run before its clean-up. For example, Ctrl-C also ends "| tee".
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP, syscall.SIGPIPE)
	o.interrupts = interrupts
	return o.testAndReport(context.Background(), dir, files)
}

// testAndReport tests the templates and prints the report, also after a failure or an interrupt.
func (o options) testAndReport(ctx context.Context, dir string, files []string) error {
	cloud := o.cloud
	if o.account != nil {
		cloud = cmp.Or(o.account.endpoint, cloud)
	}
	heading := fmt.Sprintf("%d templates on %s, repeat with: -seed %d", len(files), cloud, o.seed)
	o.out.Printf("%s; what is broken stays in %s", heading, dir)
	results, err := o.live(ctx, dir, files)

	var text strings.Builder
	fmt.Fprintf(&text, "%s\n\n", heading)
	reportAnswers(&text, results)
	if failed := report(&text, results); failed > 0 {
		err = errors.Join(err, fmt.Errorf("%d of %d templates did not pass", failed, len(files)))
	}
	if o.account != nil {
		o.account.reportNeverDeleted(&text, results)
	}
	o.out.Print("\n", &text)

	switch {
	case o.account != nil:
		return errors.Join(err, o.writeFolderToSend(dir, text.String(), results))
	case err != nil:
		return err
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
func (o options) build(dir string) (string, error) {
	program := filepath.Join(dir, "reclaim")
	tags := "crash"
	if o.account != nil {
		tags = ""
	}
	if out, err := exec.Command("go", "build", "-tags", tags, "-o", program, "reclaim").CombinedOutput(); err != nil {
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

package testtool

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// Tests that take over the working folder and the environment cannot run side by side in one process. This file starts
// the test binary once more for each further core, and gives each process a share of such tests.

// shareVariable tells a process which share is its own, counting from 0.
const shareVariable = "RECLAIM_TEST_SHARE"

// Share returns the cases of a top-level test that this process must run. Other processes run the rest, and t fails if
// they do. If -run selects subtests, this process gets all cases.
func Share[T any](t *testing.T, cases []T) []T {
	if strings.Contains(runPattern(), "/") {
		return cases
	}
	share, wait := startShares("-test.run=^" + t.Name() + "$")
	t.Cleanup(func() {
		if err := wait(); err != nil {
			t.Error(err)
		}
	})
	return shareOf(cases, share)
}

// RunOnAllCores is [Run] for a package whose top-level tests run one at a time. With -run or -short, it uses one process.
func RunOnAllCores(m *testing.M) {
	flag.Parse()
	isListing := flag.Lookup("test.list").Value.String() != ""
	if runPattern() != "" || isListing || isShort() {
		Run(m)
		return
	}
	names, err := exec.Command(os.Args[0], "-test.list=^(Test|Example|Fuzz)").Output()
	if err != nil {
		panic(err)
	}
	share, wait := startShares()
	own := shareOf(strings.Fields(string(names)), share)
	flag.Set("test.run", "^("+strings.Join(own, "|")+")$")
	Run(m)
	if err := wait(); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

func runPattern() string { return flag.Lookup("test.run").Value.String() }

func shareOf[T any](cases []T, share int) (own []T) {
	for i := share; i < len(cases); i += runtime.GOMAXPROCS(0) {
		own = append(own, cases[i])
	}
	return own
}

// startShares starts the other processes with this one's flags and those in more, unless this process is one of them.
// wait prints what they have printed.
func startShares(more ...string) (share int, wait func() error) {
	if share, err := strconv.Atoi(os.Getenv(shareVariable)); err == nil {
		return share, func() error { return nil }
	}
	// Only one process can write the log for Go's test cache, or a profile.
	namesFile := func(arg string) bool { return strings.Contains(arg, "file=") }
	args := append(slices.DeleteFunc(slices.Clone(os.Args[1:]), namesFile), more...)
	cores := runtime.GOMAXPROCS(0)
	ended := make(chan error, cores)
	for share := 1; share < cores; share++ {
		cmd := exec.Command(os.Args[0], args...)
		cmd.Env = append(os.Environ(), fmt.Sprint(shareVariable, "=", share), fmt.Sprint("GOMAXPROCS=", cores))
		out := new(bytes.Buffer)
		cmd.Stdout = out
		cmd.Stderr = out
		if err := cmd.Start(); err != nil {
			panic(err)
		}
		go func() {
			err := cmd.Wait()
			if err != nil || testing.Verbose() {
				fmt.Print(out)
			}
			if err != nil {
				err = fmt.Errorf("share %d of the tests: %w", share, err)
			}
			ended <- err
		}()
	}
	return 0, func() (err error) {
		for range cores - 1 {
			err = errors.Join(err, <-ended)
		}
		return err
	}
}

// Command mutants checks whether the tests notice a missing safety check. Run it with `make mutants`.
//
// A mutant is the program without one condition, which is one operand of && or ||. The command draws a seeded sample
// of conditions, and lists the survivors: the mutants that pass every test.
//
// General mutation tools compile and test once for each mutant, which takes minutes here, because most of the engine's
// tests are in other packages. This command compiles once, with every condition behind an environment switch, and runs
// each test with all remaining mutants at once. Only a test that fails is repeated, to find the mutant that caused the
// failure. If two mutants cancel each other out, they can be listed as survivors; -only checks one alone.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"reclaim/engine/enginetest/testtool"
)

type options struct {
	folders string
	seed    uint64
	count   int
	since   string
	only    string
	suites  []string
}

func main() {
	var o options
	flag.StringVar(&o.folders, "in", "", "drop conditions in these `folders`, separated by spaces")
	flag.Uint64Var(&o.seed, "seed", 1, "the seed of the sample")
	flag.IntVar(&o.count, "count", 40, "the size of the sample")
	flag.StringVar(&o.since, "since", "", "draw only from lines that have changed since this `commit`")
	flag.StringVar(&o.only, "only", "", "draw only conditions whose FILE:LINE:COLUMN matches this `regexp`")
	flag.Parse()
	o.suites = flag.Args()
	if err := run(o); err != nil {
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(1)
	}
}

func run(o options) error {
	if len(o.suites) == 0 || o.count < 1 {
		return errors.New("pass a positive -count, and the folders of the tests to run")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	dir, err := os.MkdirTemp(testtool.MemoryFolder(), "mutants-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	build := build{dir: dir, folders: strings.Fields(o.folders)}
	all, err := build.writeOverlay()
	if err != nil {
		return err
	}
	eligible, err := filter(ctx, all, o.only, o.since)
	if err != nil {
		return err
	}
	if len(eligible) == 0 {
		return errors.New("no condition matches; check -in, -only and -since")
	}
	sample := draw(eligible, o.seed, o.count)
	fmt.Printf("Seed %d draws %d of %d conditions.\n", o.seed, len(sample), len(eligible))

	search := newSearch(build, os.Stdout)
	for _, suite := range o.suites {
		if len(search.survivors(sample)) == 0 {
			break
		}
		tests, err := build.compile(ctx, suite)
		if err != nil {
			return err
		}
		if err := search.run(ctx, tests, sample); err != nil {
			return err
		}
	}
	survivors := search.survivors(sample)
	for _, c := range survivors {
		fmt.Printf("survived  %s\n", c)
	}
	fmt.Printf("The tests caught %d of %d mutants with seed %d.\n", len(sample)-len(survivors), len(sample), o.seed)
	return nil
}

package main

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"
)

// options configure the tests.
type options struct {
	program  string
	cloud    string
	seed     uint64
	parallel int
	kill     bool
}

// result is what became of one template.
type result struct {
	file      string
	types     int // deployed cloud resources
	resources int
	killed    string   // where the deploy was: "CreateRole, executed and not answered"; "" where it ended before
	asked     []string // uncertain creates that needed a user's decision
	step      string   // that broke, "" for none
	why       string
	took      time.Duration
	dir       string // where its store, its cloud and its log are
}

// live tests every template, then checks the cloud for leftovers.
func (o options) live(ctx context.Context, dir string, files []string) ([]*result, error) {
	cloud, err := openCloud(ctx, o.cloud, dir)
	if err != nil {
		return nil, err
	}
	results, places := make([]*result, len(files)), make([]*place, len(files))
	var wg sync.WaitGroup
	free := make(chan struct{}, max(o.parallel, 1))
	for i, file := range files {
		free <- struct{}{}
		wg.Go(func() {
			defer func() { <-free }()
			results[i], places[i] = o.one(ctx, cloud, filepath.Join(dir, fmt.Sprintf("%03d-%s", i+1, stem(file))), file, i)
		})
	}
	wg.Wait()
	left, err := cloud.left()
	if err != nil {
		return nil, fmt.Errorf("ask %s what is left: %w", o.cloud, err)
	}
	for i, r := range results {
		if r.step == "" && len(left[places[i]]) > 0 {
			r.step, r.why = "left in the cloud", strings.Join(left[places[i]], ", ")
		}
		if r.step == "" {
			if err := os.RemoveAll(r.dir); err != nil {
				return nil, err
			}
		}
	}
	return results, ctx.Err()
}

// one tests one template in its own folder and account.
func (o options) one(ctx context.Context, cloud cloud, dir, file string, n int) (*result, *place) {
	began, r := time.Now(), &result{file: file, dir: dir}
	defer func() { r.took = time.Since(began) }()
	fail := func(err error) {
		r.step, r.why = "prepare", err.Error()
	}
	if err := layOut(dir, file); err != nil {
		fail(err)
		return r, nil
	}
	at, err := cloud.open(dir, n)
	if err != nil {
		fail(err)
		return r, nil
	}
	log, err := os.Create(filepath.Join(dir, "log"))
	if err != nil {
		fail(err)
		return r, at
	}
	defer log.Close()
	name := fnv.New64()
	name.Write([]byte(filepath.Base(file))) //nolint:errcheck // it cannot fail
	l := &life{result: r, program: o.program, template: filepath.Base(file), at: at, log: log, kill: o.kill, dice: rand.New(rand.NewPCG(o.seed, name.Sum64()))}
	if err := l.live(ctx); err != nil {
		fmt.Fprintf(log, "\n%s: %v\n", l.step, err)
		r.step, r.why = l.step, err.Error()
	}
	return r, at
}

// kept matches the policies that would leave something behind on purpose.
var kept = regexp.MustCompile(`(DeletionPolicy["']?\s*:\s*["']?)(Retain(ExceptOnCreate)?|Snapshot)`)

// layOut copies the template and its neighbouring folders. It removes retain policies, so that destroy deletes everything.
func layOut(dir, file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	entries, err := os.ReadDir(filepath.Dir(file))
	for _, e := range entries {
		if err == nil && e.IsDir() {
			err = os.CopyFS(filepath.Join(dir, e.Name()), os.DirFS(filepath.Join(filepath.Dir(file), e.Name())))
		}
	}
	return errors.Join(err, os.WriteFile(filepath.Join(dir, filepath.Base(file)), kept.ReplaceAll(text, []byte("${1}Delete")), 0o644))
}

func stem(file string) string {
	name := filepath.Base(file)
	return strings.TrimSuffix(name, filepath.Ext(name))
}

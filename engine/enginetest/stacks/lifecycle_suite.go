package main

import (
	"context"
	"fmt"
	"hash/fnv"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/providers/awssim"
)

// options configure the tests.
type options struct {
	program  string
	cloud    string
	account  *account // set for the real cloud, once the user has agreed
	seed     uint64
	parallel int
	kill     bool

	out        *log.Logger // for the steps and the report
	interrupts <-chan os.Signal
}

// result is what became of one template.
type result struct {
	file      string
	types     int // deployed cloud resources
	resources int
	updated   int      // resources that the update changed
	killed    string   // where the deploy was: "CreateRole, executed and not answered"; "" where it ended before
	asked     []string // uncertain creates that needed a user's decision
	travelled bool     // to CloudFormation and back
	inquiry   *inquiry // nil unless the template is for a question, and the cloud is an account
	step      string   // that broke, "" for none
	why       string
	stopped   bool     // by an interrupt, and not by a failure
	functions []string // the names of its Lambda functions
	notes     []string
	left      []string // in the cloud at the end
	shared    []string // objects that belong to no stack
	took      time.Duration
	dir       string // where its store, its cloud and its log are
}

// live tests every template, then checks the cloud for leftovers.
func (o options) live(ctx context.Context, dir string, files []string) ([]*result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	tests, cleanUp := o.watchInterrupts(ctx)
	cloud, err := o.openCloud(cleanUp, dir)
	if err != nil {
		return nil, err
	}
	results := make([]*result, len(files))
	places := make([]*place, len(files))
	var wg sync.WaitGroup
	free := make(chan struct{}, max(o.parallel, 1))
	for i, file := range files {
		free <- struct{}{}
		wg.Go(func() {
			defer func() { <-free }()
			own := filepath.Join(dir, fmt.Sprintf("%03d-%s", i+1, stem(file)))
			results[i], places[i] = o.one(tests, cleanUp, cloud, own, file, i)
		})
	}
	wg.Wait()
	left, err := cloud.left()
	if err != nil {
		return results, fmt.Errorf("ask %s what is left: %w", o.cloud, err)
	}
	for i, r := range results {
		r.left = append(r.left, slices.DeleteFunc(left[places[i]], r.mayStay)...)
		if r.step == "" && len(r.left) > 0 {
			r.step = "left in the cloud"
			r.why = strings.Join(r.left, ", ")
		}
		if r.step == "" && o.account == nil {
			if err := os.RemoveAll(r.dir); err != nil {
				return results, err
			}
		}
	}
	return results, nil
}

// one tests one template in its own folder and account.
func (o options) one(ctx, cleanUp context.Context, cloud cloud, dir, file string, n int) (*result, *place) {
	began := time.Now()
	r := &result{file: file, dir: dir}
	if q := questionOf(file); q != nil && o.account != nil {
		r.inquiry = &inquiry{question: q}
	}
	defer func() { r.took = time.Since(began) }()
	if ctx.Err() != nil {
		r.step = "not started"
		r.stopped = true
		return r, nil
	}
	fail := func(err error) {
		r.step = "prepare"
		r.why = err.Error()
	}
	if err := layOut(filepath.Join(dir, sourceDir), file); err != nil {
		fail(err)
		return r, nil
	}
	at, err := cloud.open(dir, n)
	if err != nil {
		fail(err)
		return r, nil
	}
	logFile, err := os.Create(filepath.Join(dir, "log"))
	if err != nil {
		fail(err)
		return r, at
	}
	defer logFile.Close()
	name := fnv.New64()
	name.Write([]byte(filepath.Base(file))) // it cannot fail
	l := &life{
		result:   r,
		program:  o.program,
		template: filepath.Join(sourceDir, filepath.Base(file)),
		at:       at,
		log:      logFile,
		out:      o.out,
		abort:    cleanUp,
		kill:     o.kill,
		dice:     rand.New(rand.NewPCG(o.seed, name.Sum64())),
	}
	live := l.live
	if isAssembly(file) {
		live = (&cdkLife{life: l, trap: trap{sim: at.sim, creates: map[string]int{}}}).live
	} else if _, err := os.Stat(file + recording); err == nil && at.sim != nil {
		at.sim.AddMacro(awssim.SAM, awssim.Recorded(file+recording))
	}
	if err := live(ctx); err != nil {
		fmt.Fprintf(logFile, "\n%s: %v\n", l.step, err)
		r.step = l.step
		r.why = err.Error()
		r.stopped = ctx.Err() != nil
	}
	if at.isReal() {
		if r.step != "" {
			l.cleanUp(cleanUp)
		}
		l.noteRemains(cleanUp)
	}
	r.allowHandlerLogs(at.sim)
	return r, at
}

// allowHandlerLogs notes the log groups that Lambda creates when a function runs. CloudFormation leaves them too.
func (r *result) allowHandlerLogs(sim *awssim.Server) {
	if sim == nil {
		return
	}
	for _, g := range sim.State().LogGroups {
		if len(g.Tags) == 0 && strings.HasPrefix(g.Name, "/aws/lambda/") {
			r.shared = append(r.shared, g.Name)
			r.notes = append(r.notes, "stays, as Lambda made it: "+g.Name)
		}
	}
}

// mayStay reports whether an object belongs to no stack, like the buckets for assets and answers.
func (r *result) mayStay(object string) bool {
	return slices.ContainsFunc(append(r.shared, "reclaim-assets-", "reclaim-answers-"), func(name string) bool {
		return strings.Contains(object, name)
	})
}

func stem(file string) string {
	name := filepath.Base(file)
	return strings.TrimSuffix(name, filepath.Ext(name))
}

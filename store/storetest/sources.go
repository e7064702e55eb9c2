package storetest

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/record"
)

var sources = map[string]func(*fixture){
	"a source comes back byte by byte, in another process too, and only in its stack": func(f *fixture) {
		large := strings.Repeat("\x00\x01\xff", 1<<19) // more than a record may have
		f.deployWith("x1", "a", large, 0)
		f.must(f.other().Read(record.Latest(ctx), func(v record.View) error {
			if got, err := v.Source(orders, "a"); string(got) != large || err != nil {
				f.Errorf("got %d bytes, %v", len(got), err)
			}
			if got, err := v.Source(abroad, "a"); got != nil || err != nil {
				f.Errorf("another stack has %d bytes, %v", len(got), err)
			}
			return nil
		}))
	},
	"a release and the first attempt after it keep their plans, however many fail afterwards": func(f *fixture) {
		for i := range 25 {
			plan := fmt.Sprint("p", i)
			f.must(f.s.SavePlan(ctx, orders, plan, []byte("x")))
			f.deployWith(fmt.Sprint("x", i), plan, "text", min(i, 1))
		}
		f.view(func(v record.View) error {
			for plan, want := range map[string]bool{"p0": true, "p1": true, "p2": false, "p24": true} {
				if _, found, _ := v.Plan(plan); found != want {
					f.Errorf("plan %s found: %v", plan, found)
				}
			}
			return nil
		})
	},
	"the newest complete deploys keep their sources, however many fail after them": func(f *fixture) {
		all := strings.Fields("a b c d e f failed1 failed2 failed3 failed4")
		for i, digest := range all {
			exit := 0
			if strings.HasPrefix(digest, "failed") {
				exit = 1
			}
			f.deployWith(fmt.Sprint("x", i), digest, "text", exit)
		}
		f.view(func(v record.View) error {
			kept := slices.DeleteFunc(all, func(digest string) bool {
				packed, err := v.Source(orders, digest)
				f.must(err)
				return packed == nil
			})
			// Had the last run been a hotfix with --only, the one before it would have described the other resources.
			if want := "b c d e f failed3 failed4"; strings.Join(kept, " ") != want {
				f.Errorf("kept %v, want %s", kept, want)
			}
			return nil
		})
	},
}

// deployWith runs a deploy that only stores its source. The digest is its plan's fingerprint too. A deploy that
// fails leaves one resource unapplied.
func (f *fixture) deployWith(runID, digest, packed string, exit int) {
	f.Helper()
	wanted := lock(orders, runID)
	wanted.Plan = digest
	wanted.Basis.Source = digest
	wanted.Source = []byte(packed)
	h, err := f.s.Acquire(ctx, wanted)
	f.must(err)
	run := h.Begun()
	run.Ended = now.Add(1)
	run.Exit = exit
	run.Unapplied = []string{}
	if exit != 0 {
		run.Unapplied = []string{"Queue"}
	}
	f.must(f.s.Release(ctx, h.Fence(), run))
}

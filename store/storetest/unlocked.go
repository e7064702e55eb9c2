package storetest

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
)

// unlocked tests writes that need no lock, and the list of stacks.
var unlocked = map[string]func(*fixture){
	"a plan comes back byte by byte, and the last one is known": func(f *fixture) {
		for _, p := range []string{"p1", "p2"} {
			f.must(f.s.SavePlan(ctx, orders, p, []byte("{ \"plan\":  \""+p+"\" }\n")))
		}
		f.view(func(v record.View) error {
			got, found, err := v.Plan("p1")
			if string(got) != "{ \"plan\":  \"p1\" }\n" || !found {
				f.Errorf("got %q, %v", got, found)
			}
			if _, found, _ := v.Plan("p3"); found {
				f.Error("a plan nobody saved was found")
			}
			for prefix, want := range map[string]int{"p": 2, "p1": 1, "p3": 0} {
				if got, err := v.Fingerprints(prefix); len(got) != want || err != nil {
					f.Errorf("%s finds %q, %v", prefix, got, err)
				}
			}
			last, lastErr := v.LastPlan(orders)
			if last != "p2" {
				f.Errorf("the last plan is %q", last)
			}
			none, noneErr := v.LastPlan(abroad)
			if none != "" {
				f.Errorf("the last plan of another stack is %q", none)
			}
			return errors.Join(err, lastErr, noneErr)
		})
	},
	"a plan that is saved again is the last": func(f *fixture) {
		for _, p := range []string{"p1", "p2", "p1"} {
			f.must(f.s.SavePlan(ctx, orders, p, []byte(p)))
		}
		f.view(func(v record.View) error {
			if last, _ := v.LastPlan(orders); last != "p1" {
				f.Errorf("the last plan is %q", last)
			}
			_, found, err := v.Plan("p2")
			if !found {
				f.Error("the other one is gone")
			}
			return err
		})
	},
	"the last twenty plans of a stack are kept": func(f *fixture) {
		f.must(f.s.SavePlan(ctx, abroad, "other", []byte("x")))
		for i := range 22 {
			f.must(f.s.SavePlan(ctx, orders, fmt.Sprint("p", i), []byte("x")))
		}
		f.view(func(v record.View) error {
			for plan, want := range map[string]bool{"p0": false, "p1": false, "p2": true, "p21": true, "other": true} {
				if _, found, _ := v.Plan(plan); found != want {
					f.Errorf("plan %s found: %v", plan, found)
				}
			}
			return nil
		})
	},
	"a decision is kept without a lock, and its outcome with one": func(f *fixture) { // S17
		d := record.Decision{Stack: orders, ID: "A", Gen: 1, Rev: 3, InputHash: "f", Verdict: "ours", Choice: action.Reclaim,
			Who: "ann", At: now, Looks: []record.Look{{Call: "GetRole", At: now, Result: "found"}}}
		f.must(f.s.SaveDecision(ctx, d))
		later := d
		later.At = now.Add(1)
		later.Choice = action.Abandon
		f.must(f.s.SaveDecision(ctx, later))
		d.RunID = "x1"
		d.Outcome = "reclaimed"
		f.must(f.s.Write(ctx, f.acquire(orders, "x1"), func(t record.Tx) error { return t.PutDecision(d) }))
		f.view(func(v record.View) error {
			got, err := v.Decisions(orders)
			if diff := cmp.Diff([]record.Decision{d, later}, got); diff != "" {
				f.Error(diff)
			}
			return err
		})
	},
	"every known stack is listed once": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		r := role(orders, "A", 1, "")
		f.must(f.put(fence, &r))
		f.must(f.s.SavePlan(ctx, abroad, "p", []byte("x")))
		f.must(f.s.AddEvidence(ctx, record.Evidence{Stack: site, ID: "A", Gen: 1}))
		f.view(func(v record.View) error {
			got, err := v.Stacks()
			if d := cmp.Diff([]record.StackID{orders, abroad, site}, got); d != "" {
				f.Error(d)
			}
			return err
		})
	},
	"emergency evidence is in a private file that names the store": func(f *fixture) { // S36
		path, err := f.s.Emergency([]record.Evidence{{Stack: orders, ID: "A", Gen: 1, Nonce: "n-A"}})
		f.must(err)
		f.Cleanup(func() { os.Remove(path) })
		info, err := os.Stat(path)
		f.must(err)
		text, err := os.ReadFile(path)
		f.must(err)
		if info.Mode().Perm() != 0o600 || !strings.Contains(string(text), f.s.ID()) || !strings.Contains(string(text), "n-A") {
			f.Errorf("mode %v: %s", info.Mode(), text)
		}
	},
}

package deploy_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

// callsTable is the committed table of API calls; `make golden` writes it.
const callsTable = "../../testdata/calls.md"

const callsHead = `# The API calls of common types

The calls for one named resource with few properties, from the simulated cloud's log. Its dependencies and polling
are not counted. The templates are in testdata/calls; ` + "`make golden`" + ` writes this page, and a test
checks it. A deploy that finds nothing to do makes no changing call. A plan is part of each deploy.

`

// bindCalls binds a type's template for a create or an update.
func (w *world) bindCalls(file string, params map[string]string) *template.Graph {
	w.t.Helper()
	t, err := template.ParseFile(file)
	must(w.t, err)
	g, err := t.Bind(template.Binding{Stack: w.stack.Name, Scope: w.stack.Scope, Base: w.dir, Schemas: providers.Lookup, Parameters: params})
	must(w.t, err)
	return g
}

// during returns the operations that the cloud was sent while do ran, in the order of arrival.
func (w *world) during(do func()) []string {
	before := len(w.sim.Log())
	do()
	var out []string
	for _, r := range w.sim.Log()[before:] {
		out = append(out, r.Operation)
	}
	return out
}

// without subtracts one list of calls from another.
func without(calls, others []string) []string {
	out := slices.Clone(calls)
	for _, o := range others {
		if i := slices.Index(out, o); i >= 0 {
			out = slices.Delete(out, i, i+1)
		}
	}
	return out
}

// written formats calls as a table cell, with counts.
func written(calls []string) string {
	var cells []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(calls))) { // parallel reads have no order
		n := 0
		for _, c := range calls {
			if c == name {
				n++
			}
		}
		if n > 1 {
			name = fmt.Sprintf("%s ×%d", name, n)
		}
		cells = append(cells, name)
	}
	if len(cells) == 0 {
		return "–"
	}
	return strings.Join(cells, ", ")
}

// wantPlanned checks that the changing calls match the plan, in order.
func (w *world) wantPlanned(p *plan.Plan, before int) {
	w.t.Helper()
	var want []string
	for _, it := range p.Items {
		for _, c := range it.Calls {
			name, _, _ := strings.Cut(c, " (")
			want = append(want, name)
		}
	}
	got := w.changing(before)
	for i := range got {
		got[i], _, _ = strings.Cut(got[i], " ")
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("sent %v, planned %v", got, want)
	}
}

func callsOf(t *testing.T, typ string) string {
	w := newWorld(t, func(c *awssim.Config) { c.Scale = 0.00001 }) // no polling
	file, err := filepath.Abs(filepath.Join("../../testdata/calls", strings.ReplaceAll(typ, "::", "-")+".yaml"))
	must(t, err)
	run := func(params map[string]string) func() {
		return func() {
			g := w.bindCalls(file, params)
			p := w.plan(g)
			before := len(w.sim.Log())
			defer func() { w.wantPlanned(p, before) }()
			o := w.run(approved(p, g))
			for _, it := range o.Items {
				if it.Result != event.Done && it.Result != event.Unchanged {
					t.Fatalf("%s %s: %s", it.ID, it.Result, it.Reason)
				}
			}
		}
	}
	planning := func(params map[string]string) func() {
		return func() { w.plan(w.bindCalls(file, params)) }
	}
	made, changed := map[string]string{"Made": "yes"}, map[string]string{"Made": "yes", "Value": "two"}
	run(nil)() // the subject's dependencies
	w.elapse()
	planBase, runBase := w.during(planning(nil)), w.during(run(nil))
	row := []string{"`" + typ + "`",
		written(without(w.during(planning(made)), planBase)),
		written(without(w.during(run(made)), runBase))}
	w.elapse()
	noop := w.during(run(made))
	for _, r := range w.sim.Log()[len(w.sim.Log())-len(noop):] {
		if r.Changing {
			t.Errorf("a deploy of nothing sent %s", r.Operation)
		}
	}
	row = append(row, written(without(noop, runBase)))
	defer func() {
		p, before := w.planDestroy(), len(w.sim.Log())
		wantDone(t, w.run(approved(p, nil)))
		w.wantPlanned(p, before)
	}()
	if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), "!Ref Value") {
		return "| " + strings.Join(append(row, "no field can change: it is replaced"), " | ") + " |\n"
	}
	row = append(row, written(without(w.during(run(changed)), runBase)))
	return "| " + strings.Join(row, " | ") + " |\n"
}

// Every type with a template in testdata/calls has a row, and the table says what is really called.
func TestTheTableOfCallsIsTrue(t *testing.T) {
	testtool.Long(t)
	text := callsHead + "| type | plan of a create | create | no change | one field changed |\n|---|---|---|---|---|\n"
	files, err := os.ReadDir("../../testdata/calls")
	must(t, err)
	for _, file := range files {
		typ := strings.ReplaceAll(strings.TrimSuffix(file.Name(), ".yaml"), "-", "::")
		t.Run(typ, func(t *testing.T) { text += callsOf(t, typ) })
	}
	if os.Getenv("RECLAIM_GOLDEN") != "" {
		must(t, os.WriteFile(callsTable, []byte(text), 0o644))
		return
	}
	want, err := os.ReadFile(callsTable)
	must(t, err)
	if d := cmp.Diff(string(want), text); d != "" {
		t.Errorf("testdata/calls.md is not what is called; `make golden` writes it (-page +called):\n%s", d)
	}
}

package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// review is a plan with all that belongs to it. A new plan gets a new review, so that no tick outlives what it was given for.
type review struct {
	change  *app.Change
	plan    *plan.Plan
	groups  []*planRow
	rowOf   map[*plan.Item]*planRow
	users   map[string][]string
	records map[string]*record.Record // the current ones, for what the plan does not repeat
	due     []time.Time               // when waits end
	outside int                       // settings made by others

	ticked     map[*plan.Item]bool
	chosen     map[*plan.Item]bool   // ticked by hand, which splits an item from what is held back
	mayReplace map[*plan.Item]bool   // allowed in case it turns out to be needed
	was        map[*plan.Item]string // what a row said before r changed it
	waitsFor   map[*plan.Item]string // ticked, but needs this resource, which is left out
	ready      []*plan.Item          // what D would send
	since      app.Since
	stale      map[string]*record.Execution // who changed a resource after the plan

	onlyOutputs bool // no resource changes, but a deploy would save new outputs or parameters
	runnable    int
	changes     int
	preview     widget.Text // of what D would send
}

// planRow is one resource, or several with the same change.
type planRow struct {
	describe.Group
	key     string
	members []*planRow // nil for one resource
	open    bool
	values  func() string
	detail  *widget.Detail // made on first use
}

func itemID(it *plan.Item) string { return it.ID }

func (r *review) newRow(g describe.Group) *planRow {
	row := &planRow{Group: g, key: fmt.Sprint(g.Items[0].ID, "/", g.Items[0].Gen, len(g.Items) > 1),
		values: sync.OnceValue(func() string { return strings.Join(lists.Map(g.Items, searchText), "\n") })}
	if len(g.Items) > 1 {
		row.members = lists.Map(g.Members(), r.newRow)
	} else {
		r.rowOf[g.Items[0]] = row
	}
	return row
}

// readReview adds what the store knows to a change.
func readReview(ctx context.Context, a *app.App, c *app.Change) (*review, error) {
	selected, err := c.Plan.Select(nil)
	unticked, ticksErr := a.Ticks(c.Plan)
	since, sinceErr := a.ChangedSince(ctx, c.Plan)
	state, stateErr := a.State(ctx, c.Plan.Stack)
	if err := cmp.Or(err, ticksErr, sinceErr, stateErr); err != nil {
		return nil, err
	}
	r := newReview(c, selected, unticked, state.Records)
	r.setSince(since)
	r.onlyOutputs, err = a.OutputsDiffer(ctx, c.Plan)
	return r, err
}

// newReview does the costly wording, off the UI's goroutine.
func newReview(c *app.Change, p *plan.Plan, unticked []string, records []record.Record) *review {
	r := &review{change: c, plan: p, outside: p.CountOutside(), rowOf: map[*plan.Item]*planRow{}, users: map[string][]string{},
		ticked: map[*plan.Item]bool{}, chosen: map[*plan.Item]bool{}, mayReplace: map[*plan.Item]bool{}, was: map[*plan.Item]string{}}
	r.records = map[string]*record.Record{}
	for i := range records {
		if records[i].Current() {
			r.records[records[i].ID] = &records[i]
		}
	}
	counts, find := p.Counts(), p.Finder()
	r.changes = len(p.Items) - counts[action.Noop]
	r.runnable = r.changes - counts[action.Blocked]
	slices.Sort(unticked)
	for _, g := range describe.Groups(p.Items) {
		if it := g.Items[0]; find(it.ID, 0) != it {
			g.Name += " (old)"
		}
		r.groups = append(r.groups, r.newRow(g))
	}
	for i := range p.Items {
		it := &p.Items[i]
		_, leftOut := slices.BinarySearch(unticked, it.ID)
		r.ticked[it] = ordinary(it) && !leftOut
		for _, id := range it.DependsOn {
			if id != it.ID {
				r.users[id] = append(r.users[id], it.ID)
			}
		}
		if it.Finding != nil {
			r.due = append(r.due, it.Finding.Until)
		}
	}
	return r
}

func (r *review) setSince(since app.Since) {
	r.since, r.stale = since, map[string]*record.Execution{}
	for _, c := range since.Changed {
		r.stale[c.ID] = c.Run
	}
}

func (r *review) allTicked(items []*plan.Item) bool {
	return !slices.ContainsFunc(items, func(it *plan.Item) bool { return !r.ticked[it] })
}

func (r *review) itemsWhere(match func(*plan.Item) bool) []*plan.Item {
	return lists.Where(r.plan.Items, match)
}

// sortOut divides the ticked items into those that are ready and those that need something that is left out.
// The list, the question, the command and the run all take what is sent from here.
func (r *review) sortOut() {
	r.ready, r.waitsFor = nil, map[*plan.Item]string{}
	wanted := func(it *plan.Item) bool { return r.ticked[it] && r.stale[it.ID] == nil }
	held := r.plan.HeldBack(wanted, func(it *plan.Item) bool { return r.chosen[it] })
	missing := map[string]bool{}
	for i := range r.plan.Items {
		it := &r.plan.Items[i]
		waitsFor := held[it]
		makesWay := it.Removal && it.Order == plan.DeleteFirst // it does not wait for its dependents
		if j := slices.IndexFunc(it.DependsOn, func(id string) bool { return missing[id] }); j >= 0 && !makesWay {
			waitsFor = it.DependsOn[j]
		}
		switch {
		case wanted(it) && waitsFor == "":
			r.ready = append(r.ready, it)
		case wanted(it):
			r.waitsFor[it] = waitsFor
			missing[it.ID] = true
		case waitsFor != "" || it.Action != action.Noop:
			missing[it.ID] = true
		}
	}
}

func (r *review) waits(it *plan.Item) bool { return r.waitsFor[it] != "" }
func (r *review) sends(it *plan.Item) bool {
	return r.ticked[it] && r.stale[it.ID] == nil && !r.waits(it)
}
func (r *review) omits(it *plan.Item) bool { return it.Action != action.Noop && !r.sends(it) }

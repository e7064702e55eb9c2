//go:build long

package explore_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// makePlan returns the process's plan, or nil if planning failed.
func (x *run) makePlan(p *process, verb string) *plan.Plan {
	ctx := context.Background()
	p.text = x.text
	var made *plan.Plan
	var err error
	switch verb {
	case "destroy":
		made, err = planner.MakeDestroy(ctx, x.planEnv(p), stackID)
	case "rollback":
		made, err = planner.MakeRollback(ctx, x.planEnv(p), stackID, x.rolled)
	default:
		g, gerr := x.text.graph()
		if gerr != nil {
			x.broken("the stack file is refused: %v", gerr)
			return nil
		}
		made, err = planner.Make(ctx, x.planEnv(p), g, stackID, planner.Options{Adopt: x.adoptions()})
	}
	if err != nil {
		x.checkStartError(p, err)
		return nil
	}
	p.plan, p.planned = made, x.cloud.n
	return made
}

// adoptions returns the user's adoptions that the template still names.
func (x *run) adoptions() map[string]string {
	out := maps.Clone(x.adopt)
	maps.DeleteFunc(out, func(id, _ string) bool { return x.text.find(id) == nil })
	return out
}

// apply runs a plan with all approvals.
func (x *run) apply(p *process, made *plan.Plan) {
	if made == nil {
		return
	}
	r := deploy.Request{Plan: made, Parallel: 1, Adopt: x.adoptions()}
	if made.Verb == "deploy" {
		r.Graph, _ = x.text.graph()
	}
	for _, it := range made.Items {
		if it.CanRun() {
			approvals := it.Needs
			if len(it.MaybeReplace) > 0 {
				approvals = append(slices.Clone(approvals), plan.ApprovalReplace, plan.ApprovalDeleteFirst)
			}
			if x.accepts[it.ID] && it.MayAcceptFailure() {
				approvals = append(slices.Clone(approvals), plan.ApprovalReclaim)
			}
			r.Approvals = append(r.Approvals, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: approvals})
			o := x.cloud.at(it.Type, it.Key)
			copied := o != nil && slices.Contains(approvals, plan.ApprovalReclaim) && o.last().tags[resource.TagResource] == it.ID
			if copied || o != nil && slices.Contains(approvals, plan.ApprovalPresumed) {
				o.adopted = o.stranger // the user approved it knowing the weak evidence
			}
		}
	}
	o, err := deploy.Run(context.Background(), x.env(p), r)
	if err != nil {
		x.checkStartError(p, err)
		return
	}
	x.note("%s: exit %d: %s", p.name, o.Exit, o.Summary)
	x.checkRetried(p, o)
	x.checkRequests(p, o)
}

// checkStartError checks that a run failed to start for an expected reason.
func (x *run) checkStartError(p *process, err error) {
	x.note("%s: %v", p.name, err)
	_, held := errors.AsType[*record.LockedError](err)
	switch {
	case held, errors.Is(err, errDead), errors.Is(err, record.ErrWrite) && p.full, errors.Is(err, record.ErrNoLock):
	default:
		x.broken("%s did not begin: %v", p.name, err)
	}
}

// decided is a user's decision and the facts behind it.
type decided struct {
	id, typ string
	gen     int
	deletes bool
	on      string // what was there
	void    bool   // a later read showed other facts
	looked  bool
	unfound bool         // no search showed an object, so one without our tags is no fact of the decision
	at      resource.Key // the recorded key, if known
	sent    value.Map    // what the create set
}

// runRecovery takes over any lock and runs a recovery.
func (x *run) runRecovery(p *process) {
	ctx := context.Background()
	g := recovery.Gatherer{Store: processStore{x.store, p}, Cloud: processCloud{p}, Sealer: x.seal, Now: p.Now, Parallel: 1}
	found, err := g.Survey(ctx, stackID, true)
	if err != nil {
		x.checkStartError(p, err)
		return
	}
	r := deploy.RecoverRequest{Stack: stackID, Auto: true, Parallel: 1}
	if h := x.state().Lock; h != nil {
		r.TakeLock = h.RunID
	}
	for _, f := range found {
		if o, ok := x.decide(p, &f); ok {
			r.Decide = append(r.Decide, record.Decision{Stack: f.Stack, ID: f.ID, Gen: f.Gen, Rev: f.Rev, InputHash: f.InputHash, Verdict: f.Verdict,
				Choice: o.Choice, Physical: o.Physical, Who: "ops", At: x.clock.now, Looks: f.Looks})
			p.decided = append(p.decided, decided{id: f.ID, typ: f.Type, gen: f.Gen, deletes: o.Choice == action.Delete || o.Choice == action.Replace})
			d := &p.decided[len(p.decided)-1]
			d.unfound = f.Verdict == verdict.Uncertain
			for _, r := range x.state().Records() {
				if r.ID == f.ID && r.Gen == f.Gen {
					d.at = r.Key
					if r.Intent != nil {
						d.sent = r.Intent.Params
					}
				}
			}
			d.on = x.attributes(d)
		}
	}
	o, err := deploy.Recover(ctx, x.env(p), r)
	if err != nil {
		x.checkStartError(p, err)
		return
	}
	for _, d := range p.decided {
		for _, it := range o.Items {
			if it.ID == d.id && d.void && it.Result == event.Done {
				x.broken("S17: a decision on %s was carried out, though what it was made on had moved", d.id)
			}
		}
	}
	x.note("%s: exit %d: %s", p.name, o.Exit, o.Summary)
}

// decide returns the user's decision: the sensible option, unless the schedule picks another.
func (x *run) decide(p *process, f *recovery.Finding) (recovery.Option, bool) {
	options := slices.DeleteFunc(slices.Clone(f.Offered), func(o recovery.Option) bool {
		return slices.Contains([]action.Kind{action.Recheck, action.EnterID, action.Later, action.Adopt, action.Wait}, o.Choice)
	})
	x.note("%s: %s %d: row %s, %s", p.name, f.ID, f.Gen, f.Row, f.Verdict)
	if o := x.liveObject(f.ID); o != nil && o.typ == f.Type && o.last().shown.After(x.clock.now) &&
		slices.Contains([]string{"11", "12", "14"}, f.Row) {
		x.broken("S12: %s is judged absent inside its window (row %s), and it is there", f.ID, f.Row)
	}
	if o := x.liveObject(f.ID); o != nil && o.typ == f.Type && o.tagsHidden(x.clock.now) &&
		(f.Verdict == verdict.Foreign || f.Verdict == verdict.Unproven) {
		x.broken("row 7w: %s is judged %s while its tags are not visible yet", f.ID, f.Verdict)
	}
	x.checkAutomatic(p, f)
	if len(options) == 0 {
		if !f.Auto && f.Row != "11" {
			x.broken("S18: nothing that is offered for %s (row %s) resolves it", f.ID, f.Row)
		}
		return recovery.Option{}, false
	}
	rank := func(c action.Kind) int {
		return slices.Index([]action.Kind{action.Replace, action.Abandon, action.Delete, action.Retry, action.Continue, action.Reclaim}, c)
	}
	slices.SortStableFunc(options, func(a, b recovery.Option) int { return rank(b.Choice) - rank(a.Choice) })
	var others []string
	for _, o := range options[1:] {
		others = append(others, fmt.Sprintf("the operator decides for %s, row %s: %s", f.ID, f.Row, o.Choice))
	}
	if f.Auto {
		others = append(others, fmt.Sprintf("the operator decides for %s, row %s: %s", f.ID, f.Row, options[0].Choice))
	}
	what := x.fault(p.name+": decision", others...)
	o := options[0]
	if !f.Auto { // do not repeat a choice that did not help
		n := min(x.tried[f.ID+f.Row], len(options)-1)
		o = options[n]
		x.tried[f.ID+f.Row]++
	}
	switch i := slices.Index(others, what); {
	case i >= 0:
		o = options[(i+1)%len(options)]
	case x.unwanted[f.ID]:
		o = options[slices.IndexFunc(options, func(o recovery.Option) bool { return o.Choice == action.Abandon })]
	case f.Auto:
		return o, false
	}
	x.note("%s: decides %s %s for %s", p.name, o.Choice, o.Physical, f.ID)
	for _, c := range f.Candidates {
		if c.Observation == nil {
			continue
		}
		if taken := x.cloud.at(f.Type, c.Observation.Key); taken != nil && taken.stranger &&
			o.Choice != action.Abandon && cmp.Or(o.Physical, c.Physical) == c.Physical {
			taken.adopted = true // the user saw its tags and took it
		}
	}
	switch {
	case o.Choice == action.Retry && !f.Auto:
		x.risked[f.ID] = true
	case o.Choice == action.Abandon:
		x.gaveUp[f.ID] = true
	}
	return o, true
}

// attributes describes the visible objects that a decision may concern.
func (x *run) attributes(d *decided) string {
	var b strings.Builder
	others := slices.DeleteFunc(slices.Clone(x.state().Records()), func(r record.Record) bool { return r.ID == d.id && r.Gen == d.gen })
	for _, o := range x.cloud.objects {
		if slices.ContainsFunc(others, func(r record.Record) bool { return r.Type == o.typ && r.Key.Equal(o.key()) }) {
			continue
		}
		v := o.seen(x.clock.now)
		switch {
		case v == nil || o.typ != d.typ,
			(d.typ == typeAssigned || d.typ == typeKey) && v.tags[resource.TagResource] != d.id && (o.forID != d.id || d.unfound),
			schemas[d.typ].KeyByParams() && !o.key().Equal(d.at),
			d.typ == typeChild && v.params["Note"] != d.sent.Text("Note"): // only its params identify a child
			continue
		}
		id := o.id
		if o.typ == typeUpsert {
			id = "" // reads show no ID
		}
		fmt.Fprintln(&b, id, v.params["Note"], v.params["Kind"], v.tags[resource.TagStore], v.tags[resource.TagNonce])
	}
	return b.String()
}

// looked marks decisions as void if the process's first read shows other facts.
func (x *run) looked(p *process, typ string) {
	for i := range p.decided {
		if d := &p.decided[i]; d.typ == typ && !d.looked {
			d.looked, d.void = true, d.on != x.attributes(d)
		}
	}
}

// elapse passes all windows and deadlines. Tokens stay alive.
func (x *run) elapse() { x.clock.pass(2 * time.Minute) }

// tidy removes strangers' objects and members and repairs failed objects, so that the stack can converge.
func (x *run) tidy() {
	for _, o := range x.cloud.objects {
		o.failed, o.blocked = false, 0
		if o.stranger && o.live() {
			for _, gone := range x.cloud.remove(o, false) {
				gone.last().stranger = true
			}
		}
	}
}

// unblock resolves blocked items as an informed user would: by adopting or deleting the object.
func (x *run) unblock(made *plan.Plan) {
	for _, it := range made.Items {
		if it.Action == action.Delete {
			x.deleteStrays(x.cloud.at(it.Type, it.Key))
		}
		drifted := it.Action == action.Replace && it.Type == typeGroup // its delete is refused while it differs from its record (S20)
		if o := x.liveObject(it.ID); drifted && o != nil && o.last().stranger {
			x.cloud.remove(o, false)
		}
		if it.Action != action.Blocked {
			continue
		}
		o := x.liveObject(it.ID)
		switch {
		case it.Reason == verdict.DependencyBlocked:
			continue
		case it.Removal:
			o = x.cloud.at(it.Type, it.Key)
		}
		if old := x.leftoverInTheWay(it.ID); old != nil {
			x.takeAway(old)
			continue
		}
		if it.Why.Has(words.MayBeUnrecorded) {
			x.deleteUnrecorded(it.Type)
			continue
		}
		if o == nil {
			delete(x.adopt, it.ID)
			x.unwanted[it.ID] = it.Reason == verdict.Uncertain // nothing exists, so the user lets it go
			continue
		}
		if physical := schemas[o.typ].Physical(o.key()); !it.Removal && x.adopt[it.ID] != physical {
			x.adopt[it.ID] = physical
			x.note("the operator adopts %s as %s", physical, it.ID)
			continue
		}
		x.takeAway(o)
	}
}

// leftoverInTheWay returns the unmanaged object that has the name which a replacement needs, or nil.
// It cannot be taken over while the resource has another object, so the plan's advice is to free the name.
func (x *run) leftoverInTheWay(id string) *object {
	wanted, s := x.text.find(id), x.state()
	if wanted == nil || s.Current(id) == nil {
		return nil
	}
	o := x.atTemplateKey(wanted)
	if o == nil || x.trackedAs(s, o) != "tombstone" {
		return nil
	}
	return o
}

// takeAway deletes an object by hand, with its children.
func (x *run) takeAway(o *object) {
	x.note("the operator takes %s away", o.id)
	for _, gone := range x.cloud.remove(o, false) {
		gone.last().stranger = true
	}
}

// deleteStrays deletes unrecorded children that block a parent's delete.
func (x *run) deleteStrays(parent *object) {
	if parent == nil {
		return
	}
	s := x.state()
	for _, o := range x.cloud.children(parent) {
		if x.trackedAs(s, o) != "record" {
			x.takeAway(o)
		}
	}
}

// deleteUnrecorded deletes the objects of a type that a repeated or abandoned create has left. Without tags, such an object
// may look like another resource, whose create it then blocks.
func (x *run) deleteUnrecorded(typ string) {
	s := x.state()
	for _, o := range x.cloud.objects {
		wasRisked := x.risked[o.forID] || x.gaveUp[o.forID]
		if o.typ == typ && o.live() && wasRisked && x.trackedAs(s, o) != "record" {
			x.takeAway(o)
		}
	}
}

// liveObject returns the newest live object that we created for a resource.
func (x *run) liveObject(id string) *object {
	for _, o := range slices.Backward(x.cloud.objects) {
		if o.live() && !o.stranger && o.forID == id {
			return o
		}
	}
	return nil
}

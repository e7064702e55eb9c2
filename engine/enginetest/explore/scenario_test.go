//go:build long

package explore_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
)

// scenario is a change from one template to another.
type scenario struct {
	name     string
	from, to stack // a nil from is a first deploy; a nil to is a destroy
	// verb is "deploy", "destroy", "rollback", "stale" (another deploy overtakes the plan) or "back" (the template is reverted).
	verb string
	// given are faults that every schedule starts with; see choices.
	given []string
}

func one(id, typ string, params map[string]string) res { return res{id: id, typ: typ, params: params} }

// with returns the resource with some params changed.
func (r res) with(params map[string]string) res {
	r.params = maps.Clone(r.params)
	maps.Copy(r.params, params)
	return r
}

// without returns the resource without a param.
func (r res) without(param string) res {
	r.params = maps.Clone(r.params)
	delete(r.params, param)
	return r
}

func (r res) keeps() res { r.policy = "Retain"; return r }

var (
	named     = one("Named", typeNamed, map[string]string{"Name": "orders", "Note": "ours", "Kind": "a", "Secret": "!Secret"})
	made      = one("Named", typeNamed, map[string]string{"Note": "ours", "Kind": "a", "Secret": "!Secret"}) // its name is generated
	upsert    = one("Upsert", typeUpsert, map[string]string{"Name": "nightly", "Note": "ours"})
	tokened   = one("Token", typeToken, map[string]string{"Note": "ours", "Kind": "a"})
	queue     = one("Queue", typeQueue, map[string]string{"Note": "ours", "Kind": "a", "Secret": "!Secret"}) // its name is generated
	jobs      = one("Jobs", typeQueue, map[string]string{"Name": "jobs", "Note": "ours", "Kind": "a"})
	keyed     = one("Key", typeKey, map[string]string{"Note": "ours", "Kind": "a"})
	group     = one("Group", typeGroup, map[string]string{"Name": "admins", "Note": "ours", "Kind": "a"})
	assigned  = one("Assigned", typeAssigned, map[string]string{"Title": "orders", "Note": "ours", "Kind": "a"})
	natural   = one("Natural", typeNatural, map[string]string{"Path": "/orders", "Note": "ours"})
	child     = one("Child", typeChild, map[string]string{"Parent": "!Assigned", "Note": "ours", "Kind": "a"})
	duplicate = one("Twin", typeChild, child.params)

	other = map[string]string{"Note": "new"}
	kind  = map[string]string{"Kind": "b"}
)

// each lists one resource of each type, with a change that replaces it.
var each = []struct {
	r       res
	replace map[string]string
}{
	{named, kind}, {made, kind}, {upsert, map[string]string{"Name": "hourly"}}, {tokened, kind}, {queue, kind}, {assigned, kind},
	{natural, map[string]string{"Path": "/other"}}, {jobs, kind}, {keyed, kind}, {group, kind},
}

// scenarios returns every type with every command, then small stacks with dependencies.
func scenarios() []scenario {
	var out []scenario
	add := func(name, verb string, from, to stack) {
		out = append(out, scenario{name: name, from: from, to: to, verb: verb})
	}
	for _, e := range each {
		r := e.r
		name := r.id
		if r.params["Name"] == "" && r.typ == typeNamed {
			name = "Generated"
		}
		add(name+"/create", "deploy", nil, stack{r})
		add(name+"/update", "deploy", stack{r}, stack{r.with(other)})
		add(name+"/replace", "deploy", stack{r}, stack{r.with(e.replace)})
		add(name+"/leave", "deploy", stack{r, upsert.with(map[string]string{"Name": "other"}).named("Other")},
			stack{upsert.with(map[string]string{"Name": "other"}).named("Other")})
		add(name+"/destroy", "destroy", stack{r}, nil)
		add(name+"/rollback of a create", "rollback", nil, stack{r})
		add(name+"/stale plan", "stale", stack{r}, stack{r.with(other)})
	}
	// Every fault of these schedules meets the recovery's "replace", or what follows it.
	killedThenReplaced := []string{"it is executed, and the process dies", ": " + string(action.Replace)}
	for _, r := range []res{made.without("Secret"), jobs, keyed, assigned, natural} {
		out = append(out, scenario{name: r.id + "/made again by a recovery", to: stack{r}, verb: "deploy", given: killedThenReplaced})
	}
	out = append(out, scenario{name: "Assigned/successor made again by a recovery", from: stack{assigned}, to: stack{assigned.with(kind)},
		verb: "deploy", given: killedThenReplaced})
	add("Natural/lossy update", "deploy", stack{natural}, stack{natural.with(map[string]string{"Note": "shorter"})})
	add("Named/back to the name it had", "back", stack{named}, stack{named.with(map[string]string{"Name": "refunds"})})
	add("Upsert/back to the name it had", "back", stack{upsert}, stack{upsert.with(map[string]string{"Name": "hourly"})})
	add("Generated/back to what it was", "back", stack{made}, stack{made.with(kind)})
	add("Token/back to what it was", "back", stack{tokened}, stack{tokened.with(kind)})
	add("two/parent and child are made", "deploy", nil, stack{assigned, child})
	add("two/child is updated", "deploy", stack{assigned, child}, stack{assigned, child.with(other)})
	add("two/child is replaced", "deploy", stack{assigned, child}, stack{assigned, child.with(kind)})
	add("two/parent is replaced with its child", "deploy", stack{assigned, child}, stack{assigned.with(kind), child})
	add("two/destroyed", "destroy", stack{assigned, child}, nil)
	add("two/rolled back", "rollback", nil, stack{assigned, child})
	add("two/replacement rolled back", "rollback", stack{made}, stack{made.with(kind)})
	add("two/what is kept", "deploy", stack{made.keeps()}, stack{made.keeps().with(kind)})
	add("two/replaced with their dependency reversed", "deploy",
		stack{made.named("First"), made.named("Second").with(map[string]string{"Note": "!First"})},
		stack{made.named("Second").with(kind), made.named("First").with(map[string]string{"Note": "!Second", "Kind": "b"})})
	add("three/parent and equal twins", "deploy", nil, stack{assigned, child, duplicate})
	add("three/a chain is made", "deploy", nil, stack{made, upsert.with(map[string]string{"Note": "!Named"}), natural})
	add("three/a chain is replaced", "deploy", stack{made, upsert.with(map[string]string{"Note": "!Named"})},
		stack{made.with(kind), upsert.with(map[string]string{"Note": "!Named"})})
	add("three/destroyed", "destroy", stack{made, upsert.with(map[string]string{"Note": "!Named"}), natural}, nil)
	return out
}

func (r res) named(id string) res { r.id = id; return r }

// prepare builds the starting state, without faults.
func (s *scenario) prepare() (*world, error) {
	x, err := (&world{cloud: &cloud{}, now: began}).open(choices{quiet: true})
	if err != nil {
		return nil, err
	}
	deploys := func(text stack) {
		if x.text = text; text != nil {
			x.process("before", func(p *process) { x.apply(p, x.makePlan(p, "deploy")) })
			x.clock.pass(time.Hour)
		}
	}
	deploys(s.from)
	if s.verb == "rollback" {
		deploys(s.to)
	}
	first, err := lastRunID(x)
	if err != nil {
		return nil, err
	}
	if len(x.failures) > 0 {
		return nil, broken(x)
	}
	w, err := x.world()
	if err == nil {
		w.first = first
	}
	return w, err
}

// play runs one schedule. It stops early at a state that seen has met before.
func (s *scenario) play(x *run, seen func(at string) bool) {
	x.text = s.to
	x.given = s.given
	defer func() {
		if len(x.given) > 0 {
			x.broken("the scenario never came to %q", x.given[0])
		}
	}()
	end := s.to
	if s.verb == "rollback" {
		end = s.from
		if end == nil {
			end = stack{}
		}
	}
	x.process("the run", func(p *process) {
		if s.verb == "stale" {
			late := x.makePlan(p, "deploy")
			x.process("another run", func(q *process) {
				x.text = stack{s.from[0].with(map[string]string{"Note": "another"})}
				x.apply(q, x.makePlan(q, "deploy"))
			})
			x.text = s.to
			x.apply(p, late)
			return
		}
		verb := s.verb
		if verb == "back" {
			verb = "deploy"
		}
		x.apply(p, x.makePlan(p, verb))
		x.first = p.runID
	})
	if len(x.given) > 0 { // the recovery must find the object, or it only waits
		x.elapse()
	}
	if x.stop(seen, "run") {
		return
	}
	end = s.changeCourse(x, end)
	for round := range 12 {
		text := end
		if (round == 3 || round == 7) && (s.verb == "deploy" || s.verb == "back") && s.from != nil && end.String() == s.from.String() {
			text = s.to // finish the replacement first, because it still claims the old name
		}
		converged := s.round(x, seen, text, round) && text.String() == end.String()
		if converged || x.explored || len(x.failures) > 0 {
			return
		}
	}
	x.broken("the stack never converges")
}

// changeCourse lets the user change course after the first run, and returns the template to converge on.
func (s *scenario) changeCourse(x *run, end stack) stack {
	if s.verb == "back" {
		return s.from
	}
	const late = "he comes back when the tokens are forgotten"
	options := []string{"the stack file is gone: everything is destroyed", "everything is destroyed, and nothing is recovered first", late}
	if s.from != nil && s.verb != "rollback" {
		options = append(options, "the stack file says again what it said before")
	}
	const later = "he comes back when the requests are forgotten too"
	if len(x.cloud.requests) > 0 {
		options = append(options, later)
	}
	const back = "the run is rolled back"
	if s.verb == "deploy" && x.first != "" {
		options = append(options, back)
	}
	switch x.fault("the operator", options...) {
	case options[0]:
		return nil
	case options[1]:
		x.skipRecovery = true
		return nil
	case late:
		x.clock.pass(2 * tokenLife)
		return end
	case later:
		x.clock.pass(2 * requestLife)
		return end
	case back:
		x.rolled, x.back = x.first, true
	case "":
		return end
	}
	return s.from
}

// round is one recovery and one more deploy, or destroy. It reports whether the stack has converged.
func (s *scenario) round(x *run, seen func(string) bool, end stack, n int) bool {
	verb := "deploy"
	switch {
	case x.back:
		verb, x.back = "rollback", false
	case len(end) == 0:
		verb = "destroy"
	}
	if x.text = end; n > 0 { // recover at once, while requests may be in flight
		x.tidy()
		x.elapse()
	}
	if x.unfinished() && !x.skipRecovery {
		x.process("the recovery", x.runRecovery)
		if x.stop(seen, fmt.Sprintf("recovery, first round %v", n == 0)) {
			return false
		}
		x.elapse()
	}
	if h := x.state().Lock; x.skipRecovery && h != nil && x.asleep == nil {
		if err := x.store.ClearLock(context.Background(), stackID, h.RunID); err != nil {
			x.broken("a dead run's lock cannot be cleared: %v", err)
		}
		x.known = nil
	}
	x.skipRecovery = false
	x.process("the next run", func(p *process) { x.apply(p, x.makePlan(p, verb)) })
	if x.asleep != nil {
		x.wake()
	}
	if x.stop(seen, fmt.Sprintf("next run, first round %v", n == 0)) {
		return false
	}
	return n > 0 && x.finished(verb)
}

// unfinished reports whether there is something to recover.
func (x *run) unfinished() bool {
	s := x.state()
	for i := range s.Records() {
		if recovery.NeedsVerdict(&s.Records()[i], schemas[s.Records()[i].Type]) {
			return true
		}
	}
	return s.Lock != nil
}

// finished reports whether the next plan is empty, and if so runs the final checks.
func (x *run) finished(verb string) bool {
	x.deliverLate()
	x.elapse()
	was := x.quiet
	x.quiet = true
	defer func() { x.quiet = was }()
	x.tidy()
	idle := false
	x.process("the last plan", func(p *process) {
		made := x.makePlan(p, verb)
		if made == nil {
			return
		}
		idle = !x.unfinished()
		for _, it := range made.Items {
			if it.Action != action.Noop {
				idle = false
				x.note("left: %s %d %s (%s) %s", it.ID, it.Gen, it.Action, it.Reason, it.Detail)
			}
		}
		if !idle {
			x.unblock(made)
		}
	})
	if !idle {
		return false
	}
	x.checkConfirmed(verb)
	x.end()
	x.clock.pass(4 * tokenLife)
	x.check()
	return true
}

// stop runs the checks, and reports whether one failed or the state was seen before.
func (x *run) stop(seen func(string) bool, at string) bool {
	x.check()
	if slices.ContainsFunc(x.cloud.requests, func(r *request) bool { return r.how.half }) {
		x.checkSecrets() // a later commit may overwrite the record of a half-made object
	}
	if len(x.failures) > 0 {
		return true
	}
	x.explored = seen(at)
	return x.explored
}

func lastRunID(x *run) (id string, err error) {
	err = x.store.Read(context.Background(), func(v record.View) error {
		list, err := v.Runs(stackID)
		for _, run := range list {
			if run.Exit != deploy.ExitDone {
				return broken(x)
			}
			id = run.ID
		}
		return err
	})
	return id, err
}

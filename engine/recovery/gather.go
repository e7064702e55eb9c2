package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/look"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/schedule"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Gatherer collects evidence. It writes nothing and changes nothing.
type Gatherer struct {
	Store  record.Store
	Cloud  resource.Cloud // may be nil if only the store is read
	Sealer value.Sealer
	Now    func() time.Time
	// Config has the template's current params, if any. A create with secrets can be repeated only with them.
	Config value.Map
	// Removes is set if the resource is being removed, so that no create is repeated.
	Removes bool
	// Parallel is how many records Survey reads at once; 0: 16.
	Parallel int
}

// Gather collects the evidence about an unfinished record. With look, it also searches the cloud by key, nonces, tags and params. Cloud
// failures are evidence; an error means that the store could not be read.
func (g *Gatherer) Gather(ctx context.Context, r record.Record, look bool) (Evidence, error) {
	return g.gather(ctx, r, look, "", nil)
}

// Enter is Gather with an ID that the user typed, which is judged like any other candidate (S15). A malformed ID is an error.
func (g *Gatherer) Enter(ctx context.Context, r record.Record, physical string) (Evidence, error) {
	return g.gather(ctx, r, true, physical, nil)
}

// Survey judges every unfinished create of a stack, in the order of the journal.
func (g *Gatherer) Survey(ctx context.Context, stack record.StackID, look bool) ([]Finding, error) {
	var list []record.Record
	var steps []record.Step
	err := g.Store.Read(ctx, func(v record.View) error {
		all, _, err := v.Records(stack)
		if err != nil {
			return err
		}
		list = slices.DeleteFunc(all, func(r record.Record) bool { return !g.needsVerdict(&r) })
		if len(list) == 0 {
			return nil
		}
		steps, err = v.Steps(stack, 0, 0)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read unfinished records of %s: %w", stack, err)
	}
	slices.SortStableFunc(list, func(a, b record.Record) int { return cmp.Compare(a.Seq, b.Seq) })
	own := map[record.Ref][]record.Step{}
	for _, s := range steps {
		ref := record.Ref{ID: s.ID, Gen: s.Gen}
		own[ref] = append(own[ref], s)
	}
	out, errs := make([]Finding, len(list)), make([]error, len(list))
	schedule.Each(ctx, len(list), cmp.Or(g.Parallel, schedule.DefaultParallel), func(i int) {
		var e Evidence
		if e, errs[i] = g.gather(ctx, list[i], look, "", own[list[i].Ref()]); errs[i] == nil {
			out[i] = Judge(e)
		}
	})
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}
	return out, nil
}

// needsVerdict includes acknowledged upserts, whose success does not prove ownership (S9).
func (g *Gatherer) needsVerdict(r *record.Record) bool {
	if r.Uncertain() || r.Status != record.Acknowledged {
		return r.Uncertain()
	}
	p, ok := g.provider(r.Type)
	return ok && p.Schema().Identity == resource.Upsert
}

func (g *Gatherer) provider(typ string) (resource.Provider, bool) {
	if g.Cloud == nil {
		return nil, false
	}
	return g.Cloud.Provider(typ)
}

func (g *Gatherer) gather(ctx context.Context, r record.Record, toLook bool, entered string, steps []record.Step) (Evidence, error) {
	e := Evidence{Record: r, Now: g.Now(), Sealer: g.Sealer, Steps: steps}
	p, ok := g.provider(r.Type)
	if ok {
		e.Schema = p.Schema()
	}
	if err := g.Store.Read(ctx, func(v record.View) error { return recall(v, &e) }); err != nil {
		return Evidence{}, fmt.Errorf("read what is recorded of %s: %w", r.ID, err)
	}
	if !ok || !toLook {
		return e, nil
	}
	if r.OpenRequest() != nil {
		return g.gatherReply(ctx, e, p, entered), nil
	}
	e.Removes = g.Removes
	_, same := Identical(p, g.Sealer, e.StoreID, &r, g.Config)
	e.Repeatable = same && !g.Removes
	l := looker{From: look.From{Cloud: g.Cloud, Provider: p, Scope: r.Stack.Scope}, e: &e}
	if entered != "" {
		key, err := e.Schema.ParsePhysical(entered, g.Cloud.Machine())
		if err != nil {
			return Evidence{}, err
		}
		e.Entered = e.Schema.Physical(key)
		l.extra = append(l.extra, key)
	}
	l.look(ctx)
	if err := g.Store.Read(ctx, func(v record.View) error { return claims(v, &e) }); err != nil {
		return Evidence{}, fmt.Errorf("read who claims what was found for %s: %w", r.ID, err)
	}
	return e, nil
}

// recall reads the store. It overwrites its results, because the store may retry the read.
func recall(v record.View, e *Evidence) error {
	r := &e.Record
	e.StoreID, e.Ancestors = v.StoreID(), v.Ancestors()
	e.Retired, e.Rivals = nil, nil
	for gen := 1; gen < r.Gen; gen++ {
		old, ok, err := v.Record(r.Stack, r.ID, gen)
		if err != nil {
			return err
		}
		if ok {
			e.Retired = append(e.Retired, old)
		}
	}
	tombs, err := v.Tombstones(r.Stack)
	if err != nil {
		return err
	}
	e.Tombstones = slices.DeleteFunc(tombs, func(t record.Tombstone) bool { return t.ID != r.ID || t.Type != r.Type || t.Unconfirmed() })
	stray, err := v.Evidence(r.Stack)
	if err != nil {
		return err
	}
	e.Stray = slices.DeleteFunc(stray, func(s record.Evidence) bool { return s.ID != r.ID || s.Gen != r.Gen })
	if e.Schema == nil || e.Schema.Taggable() || e.Schema.KeyByParams() {
		return nil
	}
	return rivals(v, e)
}

// rivals finds other unfinished creates of an untaggable type, whose objects could be mistaken for ours (S13).
func rivals(v record.View, e *Evidence) error {
	stacks, err := v.Stacks()
	if err != nil {
		return err
	}
	for _, s := range stacks {
		list, _, err := v.Records(s)
		if err != nil {
			return err
		}
		for _, o := range list {
			self := o.Stack == e.Record.Stack && o.ID == e.Record.ID && o.Gen == e.Record.Gen
			if o.Type == e.Record.Type && !self && o.Status.Unfinished() && o.Intent != nil && len(o.Key) == 0 && sameParent(e, o) {
				e.Rivals = append(e.Rivals, o)
			}
		}
	}
	return nil
}

func sameParent(e *Evidence, o record.Record) bool {
	if e.Record.Intent == nil {
		return true
	}
	return !slices.ContainsFunc(e.Schema.Parent, func(p string) bool {
		a, b := e.Record.Intent.Params[p], o.Intent.Params[p]
		return a.IsSet() && b.IsSet() && !value.Equal(a, b)
	})
}

// claims finds the live records of other resources that claim what was found.
func claims(v record.View, e *Evidence) error {
	e.Claims = map[string]record.Record{}
	for _, c := range e.Candidates {
		by, ok, err := v.Claimant(e.Schema.Claim(e.Record.Stack.Scope, c.Key))
		if err != nil {
			return err
		}
		if ok && (by.Stack != e.Record.Stack || by.ID != e.Record.ID) {
			e.Claims[e.Schema.Physical(c.Key)] = by
		}
	}
	return nil
}

// looker makes the reads for one record and logs their results.
type looker struct {
	look.From
	e     *Evidence
	extra []resource.Key // more keys to read: typed IDs and stray acknowledgements
	known bool           // the service named the created object, and it exists
}

func (l *looker) look(ctx context.Context) {
	l.e.Looked = true
	if m := l.key().Machine(); m != "" && m != l.Cloud.Machine() {
		l.e.Wrong = words.CheckOtherMachine.With(m, l.Cloud.Machine()).String()
		return
	}
	for _, step := range []func(context.Context) error{l.requests, l.byKey, l.bySearch, l.others, l.Verify} {
		err := step(ctx)
		if place, elsewhere := errors.AsType[*look.Elsewhere](err); elsewhere {
			l.e.Wrong = place.Error()
			return
		}
		if l.e.LookErr = err; err != nil || l.e.running() != nil {
			return
		}
	}
}

// key returns the object's key from the record or its intent, or nil if only the cloud knows it.
func (l *looker) key() resource.Key {
	r := &l.e.Record
	if len(r.Key) > 0 {
		return r.Key
	}
	if r.Intent == nil {
		return nil
	}
	if len(r.Intent.Key) > 0 {
		return r.Intent.Key
	}
	key, _ := l.e.Schema.KeyOf(r.Intent.Params, l.Cloud.Machine())
	return key
}

func (l *looker) byKey(ctx context.Context) error {
	if key := l.key(); l.e.Schema.Complete(key) && !l.has(key) {
		return l.read(ctx, key)
	}
	return nil
}

// bySearch searches if the service assigns the ID, or if it answered "exists" and nothing is at our spelling of the key.
func (l *looker) bySearch(ctx context.Context) error {
	if _, ok := l.Provider.(resource.Finder); !ok || l.known || l.e.Schema.KeyByParams() && !(len(l.e.Candidates) == 0 && answeredExists(l.e.Record.Intent)) {
		return nil
	}
	for _, q := range l.queries() {
		a := l.Find(ctx, q)
		what := "nothing found"
		if len(a.Found) > 0 {
			what = words.Plural(len(a.Found), "object", "objects")
		} else if a.Err == nil {
			a.At = l.e.Now
		}
		if err := l.take(a, what+l.by(q)); err != nil {
			return err
		}
	}
	return nil
}

// by describes a search's criteria.
func (l *looker) by(q resource.Query) string {
	var by []string
	if l.e.Schema.Taggable() && q.Nonce != "" {
		by = append(by, "one-time tag "+short(q.Nonce))
	}
	if l.e.Schema.Taggable() && q.Resource != "" {
		by = append(by, "tags")
	}
	if len(q.Like) > 0 {
		by = append(by, "settings")
	}
	return strings.TrimSuffix(" by "+strings.Join(by, ", "), " by ")
}

func answeredExists(i *record.Intent) bool {
	return i != nil && slices.ContainsFunc(i.Attempts, func(a record.Attempt) bool { return a.Outcome == record.Exists })
}

// place returns the known parts of the object's address.
func (l *looker) place() resource.Key {
	r := &l.e.Record
	params := r.Params
	if r.Intent != nil && r.Intent.Params != nil {
		params = r.Intent.Params
	}
	place := l.e.Schema.Place(params)
	for name, text := range l.key() {
		if l.e.Schema.Param(name) != nil {
			place[name] = text
		}
	}
	return place
}

// queries returns one query for each nonce that the resource ever sent. The first also matches tags and params.
func (l *looker) queries() []resource.Query {
	r := &l.e.Record
	first := resource.Query{Stack: r.Stack.String(), Resource: r.ID, Key: l.place()}
	var nonces []string
	if r.Intent != nil {
		first.Nonce, first.Like = r.Intent.Nonce, r.Intent.Params
	}
	for _, f := range r.Former {
		nonces = append(nonces, f.Nonce)
	}
	for _, t := range l.e.Tombstones {
		nonces = append(nonces, t.Nonces...)
	}
	out := []resource.Query{first}
	for _, n := range nonces {
		asked := slices.ContainsFunc(out, func(q resource.Query) bool { return q.Nonce == n })
		if n != "" && !asked && l.e.Schema.Taggable() {
			out = append(out, resource.Query{Nonce: n, Key: first.Key})
		}
	}
	return out
}

// others reads the keys that the user typed or that stray acknowledgements name.
func (l *looker) others(ctx context.Context) error {
	for _, s := range l.e.Stray {
		if l.e.Schema.Complete(s.Key) {
			l.extra = append(l.extra, s.Key)
		}
	}
	for _, key := range l.extra {
		if l.has(key) {
			continue
		}
		if err := l.read(ctx, key); err != nil {
			return err
		}
	}
	return nil
}

// requests asks for the status of asynchronous creates, and reads the objects that they name.
func (l *looker) requests(ctx context.Context) error {
	r := &l.e.Record
	intents := r.Former
	if r.Intent != nil {
		intents = append(slices.Clone(intents), *r.Intent)
	}
	for _, in := range intents {
		name := in.Request()
		if name == "" || !slices.ContainsFunc(in.Attempts, record.Attempt.MaybeExecuted) {
			continue
		}
		//seed:request-status
		status, err := l.Request(ctx, name)
		look := record.Look{Call: "request status", At: status.ServedAt, Result: cmp.Or(string(status.State), "not known")}
		if err != nil {
			look.Result = string(resource.KindOf(err))
		}
		if l.e.Looks = append(l.e.Looks, look); err != nil {
			return err
		}
		l.e.Requests = append(l.e.Requests, Request{in.Nonce, name, status})
		if key := status.Key; l.e.Schema.Complete(key) && !l.has(key) {
			if err := l.read(ctx, key); err != nil {
				return err
			}
			l.known = l.known || status.State == resource.RequestDone && r.Intent != nil && in.Nonce == r.Intent.Nonce && l.has(key)
		}
	}
	return nil
}

// read looks at one key.
func (l *looker) read(ctx context.Context, key resource.Key) error {
	a := l.Read(ctx, key)
	what := words.CheckAbsent
	if len(a.Found) > 0 {
		what = words.CheckPresent
	}
	return l.take(a, what.With(l.e.Schema.Physical(key)).String())
}

// take keeps a read's candidates and logs its result.
func (l *looker) take(a look.Answer, says string) error {
	if a.Err != nil {
		says = string(resource.KindOf(a.Err))
	}
	l.e.Looks = append(l.e.Looks, record.Look{Call: a.Call, At: a.At, Result: says})
	for _, c := range a.Found {
		l.add(c)
	}
	return a.Err
}

// add keeps a candidate, merging duplicates.
func (l *looker) add(c resource.Candidate) {
	for i := range l.e.Candidates {
		have := &l.e.Candidates[i]
		if have.Key.Equal(c.Key) {
			have.ByNonce, have.ByTags = have.ByNonce || c.ByNonce, have.ByTags || c.ByTags
			have.ByKey, have.ByName = have.ByKey || c.ByKey, have.ByName || c.ByName
			return
		}
	}
	l.e.Candidates = append(l.e.Candidates, c)
}

func (l *looker) has(key resource.Key) bool {
	return slices.ContainsFunc(l.e.Candidates, func(c resource.Candidate) bool { return c.Key.Equal(key) })
}

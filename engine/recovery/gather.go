package recovery

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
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
	// HasTemplate is set in a plan or a deploy, which first brings the dependencies of a create up to date.
	HasTemplate bool
	// Parallel is how many records Survey reads at once. Zero means schedule.DefaultParallel.
	Parallel int
}

// Gather collects the evidence about an unfinished record. With readCloud, it also searches the cloud by key, nonces, tags and params. Cloud
// failures are evidence; an error means that the store could not be read.
func (g *Gatherer) Gather(ctx context.Context, r record.Record, readCloud bool) (Evidence, error) {
	return g.gather(ctx, Evidence{Record: r}, readCloud, "")
}

// Enter is Gather with an ID that the user typed, which is judged like any other candidate (S15). A malformed ID is an error.
func (g *Gatherer) Enter(ctx context.Context, r record.Record, physical string) (Evidence, error) {
	return g.gather(ctx, Evidence{Record: r}, true, physical)
}

// Survey judges every unfinished create of a stack, in the order of the journal.
func (g *Gatherer) Survey(ctx context.Context, stack record.StackID, readCloud bool) ([]Finding, error) {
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
	out := make([]Finding, len(list))
	errs := make([]error, len(list))
	schedule.Each(ctx, len(list), cmp.Or(g.Parallel, schedule.DefaultParallel), func(i int) {
		e, err := g.gather(ctx, Evidence{Record: list[i], Steps: own[list[i].Ref()]}, readCloud, "")
		if err != nil {
			errs[i] = err
			return
		}
		out[i] = Judge(e)
	})
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}
	return out, nil
}

// NeedsVerdict reports whether recovery must decide whose a record's object is. r may be nil.
// That includes an acknowledged upsert, whose success does not prove ownership (S9).
func NeedsVerdict(r *record.Record, s *resource.Schema) bool {
	if r == nil {
		return false
	}
	return r.Uncertain() || (r.Status == record.Acknowledged && s.Identity == resource.Upsert)
}

// needsVerdict is NeedsVerdict for a record whose type may be unknown.
func (g *Gatherer) needsVerdict(r *record.Record) bool {
	p, ok := g.provider(r.Type)
	if !ok {
		return r.Uncertain()
	}
	return NeedsVerdict(r, p.Schema())
}

func (g *Gatherer) provider(typ string) (resource.Provider, bool) {
	if g.Cloud == nil {
		return nil, false
	}
	return g.Cloud.Provider(typ)
}

// gather completes the evidence e from the store and, if readCloud is true, from the cloud. entered is an ID that the
// user typed, or "".
func (g *Gatherer) gather(ctx context.Context, e Evidence, readCloud bool, entered string) (Evidence, error) {
	r := e.Record
	ctx = trace.WithResource(ctx, r.ID)
	e.Now = g.Now()
	e.Sealer = g.Sealer
	p, ok := g.provider(r.Type)
	if ok {
		e.Schema = SchemaFor(&r, p.Schema())
	}
	if err := g.Store.Read(ctx, func(v record.View) error { return readStore(v, &e) }); err != nil {
		return Evidence{}, fmt.Errorf("read what is recorded of %s: %w", r.ID, err)
	}
	if !ok || !readCloud {
		return e, nil
	}
	if r.OpenRequest() != nil {
		return g.gatherReply(ctx, e, p, entered), nil
	}
	e.Removes = g.Removes
	_, same := Identical(p, g.Sealer, e.StoreID, &r, g.Config)
	var err error
	e.CapturesOther, err = g.capturesOtherState(ctx, &r, e.Schema)
	if err != nil {
		return Evidence{}, fmt.Errorf("read what %s depends on: %w", r.ID, err)
	}
	e.Repeatable = same && !g.Removes && !e.CapturesOther
	s := searcher{Reader: resource.Reader{Cloud: g.Cloud, Provider: p, Scope: r.Stack.Scope}, e: &e}
	if entered != "" {
		key, err := s.typedKey(ctx, entered)
		if err != nil {
			return Evidence{}, err
		}
		e.Entered = e.Schema.Physical(key)
		s.extra = append(s.extra, key)
	}
	s.run(ctx)
	if err := g.Store.Read(ctx, func(v record.View) error { return findClaims(v, &e) }); err != nil {
		return Evidence{}, fmt.Errorf("read who claims what was found for %s: %w", r.ID, err)
	}
	return e, nil
}

// readStore adds the store's related data to the evidence, such as earlier generations, tombstones and rival creates.
// It overwrites its earlier results, because the store may retry the read.
func readStore(v record.View, e *Evidence) error {
	r := &e.Record
	e.StoreID = v.StoreID()
	e.Ancestors = v.Ancestors()
	e.Retired = nil
	e.Rivals = nil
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
	e.Tombstones = lists.Filter(tombs, func(t record.Tombstone) bool { return t.ID == r.ID && t.Type == r.Type && !t.Unconfirmed() })
	stray, err := v.Evidence(r.Stack)
	if err != nil {
		return err
	}
	e.Stray = slices.DeleteFunc(stray, func(s record.Evidence) bool { return s.ID != r.ID || s.Gen != r.Gen })
	if err := findEnds(v, e); err != nil {
		return err
	}
	if err := findParent(v, e); err != nil {
		return err
	}
	if e.Schema == nil || e.Schema.Taggable() || e.Schema.KeyByParams() {
		return nil // Tags or the key tell whose an object is, so no other create can be mistaken for ours.
	}
	return findRivals(v, e)
}

// findRivals finds other unfinished creates of an untaggable type, whose objects could be mistaken for ours (S13).
func findRivals(v record.View, e *Evidence) error {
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
			awaitsID := o.Status.Unfinished() && o.Intent != nil && len(o.Key) == 0
			rival := o.Type == e.Record.Type && !self && awaitsID
			if rival && sameParent(e, o) {
				e.Rivals = append(e.Rivals, o)
			}
		}
	}
	return nil
}

// sameParent reports whether another create may be under the same parent as ours. In doubt it reports true.
func sameParent(e *Evidence, o record.Record) bool {
	if e.Record.Intent == nil {
		return true
	}
	return !slices.ContainsFunc(e.Schema.Parent, func(p string) bool {
		a := e.Record.Intent.Params[p]
		b := o.Intent.Params[p]
		return a.IsSet() && b.IsSet() && !value.Equal(a, b)
	})
}

// findClaims finds the other records that claim what was found. If the service assigns the ID, they include the later
// generations of this resource. An earlier generation is ruled out as a ReplacedVersion instead.
func findClaims(v record.View, e *Evidence) error {
	e.Claims = map[string]record.Record{}
	keys := slices.Clone(e.Unread)
	for _, c := range e.Candidates {
		keys = append(keys, c.Key)
	}
	for _, key := range keys {
		by, ok, err := v.Claimant(e.Schema.Claim(e.Record.Stack.Scope, key))
		if err != nil {
			return err
		}
		isOtherResource := by.Stack != e.Record.Stack || by.ID != e.Record.ID
		isLaterGeneration := by.Gen > e.Record.Gen && e.Schema.Identity == resource.Assigned
		if ok && (isOtherResource || isLaterGeneration) {
			e.Claims[e.Schema.Physical(key)] = by
		}
	}
	return nil
}

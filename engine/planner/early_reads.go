package planner

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/state"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
)

// earlyLife is the maximum age of an early read that a plan may reuse (S45).
const earlyLife = time.Minute

// EarlyReads holds reads of a stack's recorded objects that are made before its template is known, such as while a CDK
// app synthesizes. They are only an optimization: the plan reads any object that is missing here or may have changed
// since.
type EarlyReads struct {
	env    decide.Env
	stack  record.StackID
	writes []lastWrite // of all records in the scope, before the first read
	reads  []*earlyRead
}

type earlyRead struct {
	of       *EarlyReads
	record   *record.Record
	provider resource.Provider
	result   *decide.Prefetched // nil unless the read has shown an object that is ready
}

// A lastWrite identifies a record's latest write, so that a later change can be detected.
type lastWrite struct {
	stack    record.StackID
	ref      record.Ref
	rev, seq uint64
}

// lastWrites returns the latest write of every record in the scope. Other stacks are included because their resources
// can modify this stack's objects, as a policy modifies a role.
func lastWrites(records *state.Stack) (writes []lastWrite) {
	for r := range records.All {
		writes = append(writes, lastWrite{stack: r.Stack, ref: r.Ref(), rev: r.Rev, seq: r.Seq})
	}
	return writes
}

// PrepareEarlyReads chooses the objects of a stack that ReadEarly will read. known reports whether a type's schema is
// available offline. Other types are skipped, because fetching a schema cannot be interrupted.
func PrepareEarlyReads(ctx context.Context, env decide.Env, stack record.StackID, known func(typ string) bool) (*EarlyReads, error) {
	records, err := state.Read(ctx, env.Store, stack, env.Now())
	if err != nil {
		return nil, err
	}
	e := &EarlyReads{env: env, stack: stack, writes: lastWrites(records)}
	for _, r := range records.Records() {
		if !known(r.Type) || resource.IsCustom(r.Type) || !records.IsCurrent(r.Ref()) {
			continue
		}
		p, supported := env.Cloud.Provider(r.Type)
		if supported && !p.Schema().Local && atRest(&r, p.Schema(), env.Now()) {
			e.reads = append(e.reads, &earlyRead{of: e, record: &r, provider: p})
		}
	}
	return e, nil
}

// atRest reports whether a record's last write is finished and its eventual-consistency window has passed. Otherwise an
// early read could be outdated (S12).
func atRest(r *record.Record, schema *resource.Schema, now time.Time) bool {
	finished := r.Status == record.Created && r.Pending == nil && r.InFlight == nil && r.Running == ""
	return finished && !now.Before(r.TouchedAt.Add(crash.Scale(schema.Window)))
}

// ReadEarly performs the prepared reads until all are done or ctx ends. It returns only when no call is in flight.
func ReadEarly(ctx context.Context, stacks []*EarlyReads, parallel int) {
	var all []*earlyRead
	for _, e := range stacks {
		all = append(all, e.reads...)
	}
	schedule.Each(ctx, len(all), parallel, func(i int) {
		if ctx.Err() == nil {
			all[i].make(ctx)
		}
	})
}

// make performs the read, and keeps the result only if the object exists and is ready. In all other cases the plan
// reads the object again.
func (r *earlyRead) make(ctx context.Context) {
	read := decide.Prefetch(trace.WithResource(ctx, r.record.ID), r.of.env, r.provider, r.of.stack.Scope, r.record.Key, r.record)
	cutShort := ctx.Err() != nil // A cancelled read may return a partial result.
	if obs := read.Look.Obs; obs != nil && obs.Ready && !cutShort {
		r.result = read
	}
}

// usable returns the early reads that are still valid for a plan, by logical ID. e may be nil.
func (e *EarlyReads) usable(env decide.Env, records *state.Stack) map[string]*decide.Prefetched {
	usable := map[string]*decide.Prefetched{}
	if e == nil || e.stack != records.ID || !slices.Equal(e.writes, lastWrites(records)) {
		return usable
	}
	now := env.Now().Round(0) // The monotonic clock stands still while a laptop sleeps.
	for _, r := range e.reads {
		if r.result == nil {
			continue
		}
		age := now.Sub(r.result.Began)
		p, supported := env.Cloud.Provider(r.record.Type)
		sameSchema := supported && p.Schema() == r.provider.Schema() // The template may have needed a newer schema.
		if age >= 0 && age < earlyLife && sameSchema {
			usable[r.record.ID] = r.result
		}
	}
	return usable
}

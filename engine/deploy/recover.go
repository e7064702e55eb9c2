package deploy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// This file runs "reclaim recover". For example, a deploy is killed during CreateRole, and leaves its lock and an
// uncertain record. Recover takes the lock, and runs one task for each such record (resolve). The task waits for the
// killed call's deadline, and reads. It then reclaims the role, or sends the create again. The params come from the
// record's intent, the stored request, because a recovery has no template.

// Recover resolves a stack's uncertain records without a template, by the user's decisions and the automatic choices of S19.
// It returns an error only if the run did not start.
func Recover(ctx context.Context, env Env, r RecoverRequest) (Outcome, error) {
	lock := env.newLock(r.Stack, record.VerbRecover)
	ctx = trace.WithRun(ctx, lock.RunID)
	var err error
	if r.TakeLock != "" {
		lock, err = env.Store.Take(ctx, r.TakeLock, lock)
	} else {
		lock, err = env.Store.Acquire(ctx, lock)
	}
	if err != nil {
		return Outcome{}, err
	}
	if lock.Taken != nil {
		lock.Template = lock.Taken.Template
	}
	moves, err := recoverMoves(ctx, env, lock)
	if err != nil {
		return Outcome{}, abort(ctx, env, lock, err)
	}
	sh, err := begin(ctx, env, lock, nil, r.Parallel)
	if err != nil {
		return Outcome{}, abort(ctx, env, lock, err)
	}
	c := &recoveryRun{activeRun: sh, req: r, items: moves}
	return c.run(ctx, c.inDoubt()), nil
}

// Unlocking returns the request that only takes a run's lock and releases it. It neither changes a resource nor waits.
func Unlocking(stack record.StackID, run string) RecoverRequest {
	return RecoverRequest{Stack: stack, TakeLock: run, AllLater: true}
}

// recoveryRun is one run of recover.
type recoveryRun struct {
	*activeRun
	req RecoverRequest

	mu    sync.Mutex
	items []ItemResult
}

func (c *recoveryRun) run(ctx context.Context, records []record.Record) Outcome {
	defer c.watchDrain(ctx)()
	slices.SortFunc(records, func(a, b record.Record) int { return cmp.Or(cmp.Compare(a.Seq, b.Seq), cmp.Compare(a.ID, b.ID)) })
	awaited := lists.Filter(records, func(rec record.Record) bool { return !c.isPostponed(&rec) })
	began := event.Began{Stack: c.stack, Verb: record.VerbRecover, Owner: c.lock.Owner, Epoch: c.lock.Epoch, Waits: c.earlierCallsEnd(awaited)}
	var nodes []schedule.Node
	byName := map[string]*record.Record{}
	for i := range records {
		rec := &records[i]
		n := schedule.Node{Name: nodeName(rec.Ref())}
		byName[n.Name] = rec
		for _, d := range rec.DependsOn {
			n.After = append(n.After, nodeName(d))
		}
		nodes = append(nodes, n)
		began.Items = append(began.Items, event.Item{ID: rec.ID, Gen: rec.Gen, Type: rec.Type, Action: record.VerbRecover, Physical: rec.Physical})
	}
	c.announce(began, record.Names(c.atStart.Records()))
	schedule.Run(ctx, nodes, c.taskLimit(), func(ctx context.Context, name string) {
		res := c.resolve(ctx, byName[name])
		c.mu.Lock()
		c.items = append(c.items, res)
		c.mu.Unlock()
	})
	at := map[string]int{}
	for i := range records {
		at[records[i].ID] = i
	}
	sortResults(c.items, at)
	c.keepDecisions(ctx)
	c.confirmDeletes(ctx)
	return c.finish(ctx, c.items, nil)
}

// keepDecisions records each decision's run and result.
func (c *recoveryRun) keepDecisions(ctx context.Context) {
	if len(c.req.Decide) == 0 || c.halt.stopped() != nil {
		return
	}
	err := c.journal.st.Write(context.WithoutCancel(ctx), c.journal.fence, func(tx record.Tx) error {
		for _, d := range c.req.Decide {
			d.RunID = c.lock.RunID
			for _, it := range c.items {
				if it.ID == d.ID {
					d.Outcome = strings.TrimSuffix(string(it.Result)+": "+it.Reason, ": ")
				}
			}
			if err := tx.PutDecision(d); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		c.halt.onWrite(err)
	}
}

func nodeName(r record.Ref) string { return fmt.Sprintf("%s %d", r.ID, r.Gen) }

// inDoubt returns the records that need a verdict, and those whose rollout may be running.
func (c *recoveryRun) inDoubt() []record.Record {
	return c.records.Find(func(r *record.Record) bool {
		p, supported := c.env.Cloud.Provider(r.Type)
		if !supported {
			return r.Uncertain()
		}
		return recovery.NeedsVerdict(r, p.Schema()) || (r.PendingRollout.Started() && r.Current())
	})
}

// resolve finishes one uncertain record as far as evidence and decisions allow.
func (c *recoveryRun) resolve(ctx context.Context, rec *record.Record) ItemResult {
	item := &plan.Item{ID: rec.ID, Type: rec.Type, Gen: rec.Gen, Action: action.Reclaim, Physical: rec.Physical}
	t := &task{activeRun: c.activeRun, mode: recovering, planned: item}
	t.postponed = c.isPostponed(rec)
	t.decision = c.decision(rec)
	// Waiting does not resolve a record, so the automatic choice follows the wait (S19).
	waits := t.decision != nil && t.decision.Choice == action.Wait
	isUndecided := t.decision == nil || waits
	t.auto = (c.req.Auto || waits) && !t.postponed && !c.req.OnlyDecided
	t.dataLoss = slices.Contains(c.req.AllowDataLoss, rec.ID)
	afterRollback := rec.RolledBack || (c.lock.Taken != nil && c.lock.Taken.Of != "")
	t.noRetry = afterRollback && isUndecided // A retry would make what the rollback is to remove (S24).
	p, ok := c.env.Cloud.Provider(rec.Type)
	if !ok {
		return t.end(ends(event.Blocked, words.RunUnknownType.With(rec.Type)))
	}
	t.provider = p
	t.gen = rec.Gen
	if c.req.BeforeRollback && !afterRollback && !c.req.OnlyDecided {
		t.auto = t.auto || isUnservedPublication(rec, p.Schema())
	}
	if rec.PendingRollout.Started() && c.halt.workCancelled() != nil {
		return t.end(cmp.Or(t.awaitSuccess(ctx, rec), done))
	}
	if rec.PendingRollout.Started() {
		return t.end(t.reportWork(ctx, rec))
	}
	if t.auto && isUndecided && t.atStart.OutOfReach(rec, t.env.Cloud.Machine()) {
		return t.end(t.leaveUnfinished(ctx, rec))
	}
	guarded, err := t.takesOverGuarded(ctx, rec)
	if err != nil {
		return t.end(failed(err))
	}
	t.noWrite = guarded
	t.wanted = fromIntent(rec)
	if end := t.keepUnchosen(ctx); end.ended() {
		return t.end(end)
	}
	return t.reconcile(ctx)
}

// isUnservedPublication reports whether a record's create copies its source, as that of a Lambda version does, and sends no
// caller to the copy. Repeating such a create before a rollback is harmless. Afterwards it is impossible, because the
// source has changed (S19).
func isUnservedPublication(rec *record.Record, schema *resource.Schema) bool {
	if !schema.Captures || rec.Intent == nil {
		return false
	}
	return schema.Stage == nil || !rec.Intent.Params[schema.Stage.Param].IsSet()
}

// isPostponed reports whether the user has left a record for later, either explicitly or by deciding only about other
// records. The run only reads such a record, so it need not wait for an earlier run's call. The next run that changes
// the record waits instead (S33).
func (c *recoveryRun) isPostponed(rec *record.Record) bool {
	answersOthers := !c.req.Auto && len(c.req.Decide) > 0
	return c.decision(rec) == nil && (answersOthers || c.req.AllLater || slices.Contains(c.req.Later, rec.ID))
}

// decision returns the user's decision about a record, or nil.
func (c *recoveryRun) decision(rec *record.Record) *record.Decision {
	for i := range c.req.Decide {
		if d := &c.req.Decide[i]; d.ID == rec.ID && (d.Gen == rec.Gen || d.Gen == 0) {
			return d
		}
	}
	return nil
}

// fromIntent returns a source that uses the recorded params instead of a template. The record has only hashes of
// secrets, so a deploy must finish a resource that needs them.
func fromIntent(rec *record.Record) *source {
	return &source{
		resolve: func(_ context.Context, now *record.Record) (decide.Resolved, error) {
			if now == nil {
				now = rec
			}
			res := decide.Resolved{Desired: value.Map{}}
			if now.Intent != nil {
				res.Desired = now.Intent.Params
				res.Name = now.Intent.Name
				res.Generated = now.Intent.Name != ""
			}
			return res, nil
		}}
}

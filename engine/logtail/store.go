package logtail

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// How often a Tail without new events reads the store.
const (
	localStoreGap = 2 * time.Second
	teamStoreGap  = 5 * time.Second
)

// A storedStack is one read of a stack.
type storedStack struct {
	records  []record.Record
	runs     []record.Run
	names    *names.Table
	isLocked bool
}

// readStoreIfDue reads the store if events wait for that, or if the last read is old. A follower outlasts an unreachable
// team store and a busy local one.
func (t *Tail) readStoreIfDue(ctx context.Context) error {
	gap := localStoreGap
	if t.env.TeamStore {
		gap = teamStoreGap
	}
	switch {
	case t.storeErr != nil, t.env.Now().Sub(t.storeReadAt) >= gap:
		t.storeErr = t.readStore(ctx, t.request.Stacks)
	case len(t.unchecked) > 0:
		t.storeErr = t.readStore(ctx, []record.StackID{t.last.stack()})
	}
	mayPass := t.env.TeamStore || errors.Is(t.storeErr, record.ErrLocked)
	if t.storeErr != nil && t.request.Follow && mayPass {
		t.nextAt = t.env.Now().Add(gap)
		return nil
	}
	return t.storeErr
}

// readStore learns the new secrets, log groups and runs. The copy of a team store is first refreshed for some stacks,
// each of which costs a request.
func (t *Tail) readStore(ctx context.Context, refreshed []record.StackID) error {
	began := t.env.Now()
	if t.env.TeamStore {
		for _, id := range refreshed {
			if err := t.env.Store.Read(record.LatestOf(ctx, id), func(record.View) error { return nil }); err != nil {
				return err
			}
		}
	}
	var changed map[record.StackID]*storedStack
	err := t.env.Store.Read(ctx, func(v record.View) (err error) {
		changed, err = t.changedStacks(v)
		return err
	})
	if err != nil {
		return err
	}
	for id, stack := range changed {
		if err := t.learnSecrets(ctx, id, stack); err != nil {
			return err
		}
	}
	if len(changed) > 0 {
		maps.Copy(t.stacks, changed)
		t.updateGroups()
		t.addMarks()
	}
	if len(refreshed) == len(t.request.Stacks) {
		t.storeReadAt = began
	}
	return nil
}

// changedStacks reads the stacks that may have changed since the last read. Records change only during a run.
func (t *Tail) changedStacks(v record.View) (map[record.StackID]*storedStack, error) {
	ids, err := v.Stacks()
	if err != nil {
		return nil, err
	}
	changed := map[record.StackID]*storedStack{}
	for _, id := range lists.Unique(slices.Concat(t.request.Stacks, ids)) {
		if !slices.ContainsFunc(t.request.Stacks, func(asked record.StackID) bool { return asked.Scope == id.Scope }) {
			continue
		}
		runs, runErr := v.Runs(id)
		_, isLocked, lockErr := v.Lock(id)
		if known := t.stacks[id]; known != nil && !isLocked && !known.isLocked && endAlike(known.runs, runs) {
			continue
		}
		records, _, recordErr := v.Records(id)
		// A damaged run or lock must not hide the logs of all stacks.
		if err := cmp.Or(record.SkipDamaged(runErr), record.SkipDamaged(lockErr), recordErr); err != nil {
			return nil, err
		}
		changed[id] = &storedStack{records: records, runs: runs, names: record.Names(records), isLocked: isLocked}
	}
	return changed, nil
}

func endAlike(a, b []record.Run) bool {
	return len(a) == len(b) && (len(a) == 0 || a[len(a)-1].Ended.Equal(b[len(b)-1].Ended))
}

// records returns the records of all stacks, in a fixed order.
func (t *Tail) records() (all []*record.Record) {
	byName := func(a, b record.StackID) int { return cmp.Compare(a.String(), b.String()) }
	for _, id := range slices.SortedFunc(maps.Keys(t.stacks), byName) {
		all = append(all, lists.Where(t.stacks[id].records, func(*record.Record) bool { return true })...)
	}
	return all
}

// updateGroups starts to read the groups that are new in the store. A group that has left the store is read for another
// minute, and former sources are remembered, because the last events of a deleted function arrive late.
func (t *Tail) updateGroups() {
	handlers := t.findHandlers()
	found := slices.DeleteFunc(t.findGroups(t.selected()), func(g *foundGroup) bool { return handlers.groups[g.groupID] })
	since := t.request.Since
	if t.caughtUp { // The new source did not exist at the previous read, but its group may be old.
		since = latest(since, t.storeReadAt.Add(-DefaultAge))
	}
	isFound := map[*group]bool{}
	for _, f := range found {
		i := slices.IndexFunc(t.groups, func(g *group) bool { return g.groupID == f.groupID })
		if i < 0 {
			i = len(t.groups)
			t.groups = append(t.groups, &group{groupID: f.groupID, cursor: newCursor(since)})
		}
		g := t.groups[i]
		if g.isRetired {
			g.cursor.restartAt(since)
		}
		g.sources = lists.Unique(slices.Concat(f.sources, g.sources))
		g.activeAt = latest(g.activeAt, f.changedAt)
		g.droppedAt = time.Time{}
		g.isRetired = g.isOfHandler || g.isUnsearchable
		isFound[g] = true
	}
	for _, g := range t.groups {
		switch {
		case handlers.groups[g.groupID] && !g.isOfHandler:
			g.isOfHandler = true
			g.isRetired = true
			t.notes = append(t.notes, refusalOfHandler(g.label(), g.groupID))
		case !isFound[g] && g.droppedAt.IsZero():
			g.droppedAt = t.env.Now()
		}
	}
	slices.SortStableFunc(t.groups, byActivity)
}

type markKey struct {
	stack record.StackID
	run   string
	at    int64
	isEnd bool
}

// addMarks adds an entry for each start and end of a run in the request's period, once.
func (t *Tail) addMarks() {
	add := func(run *record.Run, at time.Time, isEnd bool) {
		key := markKey{run.Stack, run.ID, at.UnixNano(), isEnd}
		isTooLate := !t.request.Until.IsZero() && at.After(t.request.Until)
		if at.Before(t.request.Since) || isTooLate || t.marked[key] {
			return
		}
		t.marked[key] = true
		t.pending = append(t.pending, Entry{At: at, Stack: run.Stack, Run: new(*run), IsEnd: isEnd})
	}
	for _, id := range t.request.Stacks {
		runs := t.stacks[id].runs
		for i := range runs {
			add(&runs[i], runs[i].Began, false)
			add(&runs[i], runs[i].Ended, true)
		}
	}
}

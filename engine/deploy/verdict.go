package deploy

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file stores the verdict of a Verification in the runs that wait for it. Start at decide.
//
// A bad verdict is the hold, so it is stored before anything else happens. If the job is killed a second later, the next
// merge still finds the release held. While the runs only wait, they also offer their locks to a rollback.

// A Verdict is how a verification has ended. If it is neither good, bad nor postponed, the release is not verified.
type Verdict struct {
	IsGood, IsBad bool
	// Awaits postpones the verdict, and all deletes, until the command has deployed this stack once more.
	Awaits string
	Why    words.Message // if it has failed
	// Hold names the hold that a bad verdict has started, or is "".
	Hold string
	// Alarms is that hold's record.BadVerdict.Alarms.
	Alarms []string
	// IsTaken is set if a rollback has taken one of the release's locks.
	IsTaken bool
	// FollowsDeletes is set if the release had passed before its clean-up.
	FollowsDeletes bool
	// NewAlarm is the alarm of a bad verdict, if it has been quiet since the release began.
	NewAlarm string

	id    string // event.WatchID or event.TestID
	alarm string // that fires; see record.BadVerdict.Alarms
}

// HasFailed reports whether the verdict, which may be nil, stops the command.
func (v *Verdict) HasFailed() bool { return v != nil && !v.IsGood && v.Awaits == "" }

func taken() Verdict {
	return Verdict{IsTaken: true, Why: words.VerificationTaken.With(), id: event.WatchID}
}

// Verdict returns nil until there is one. v may be nil.
func (v *Verification) Verdict() *Verdict {
	if v == nil {
		return nil
	}
	return v.verdict.Load()
}

// join adds a run to those that store the verdict.
func (v *Verification) join(ctx context.Context, d *deployment) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.runs[d] = ctx
	v.first = cmp.Or(v.first, d.lock.RunID)
}

func (v *Verification) leave(d *deployment) {
	v.mu.Lock()
	defer v.mu.Unlock()
	delete(v.runs, d)
}

// decide keeps only the first verdict. A good one needs all locks, so that no stack deletes after a rollback has taken one.
func (v *Verification) decide(verdict Verdict) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.Verdict() != nil {
		return
	}
	var err error
	switch {
	case verdict.IsBad && v.Holds && len(v.runs) > 0:
		verdict.Hold = cmp.Or(v.HoldName, v.first)
		verdict.Alarms = lists.Unique(lists.Without(append(v.firingCauses(), verdict.alarm), ""))
		err = v.storeBad(verdict)
	case verdict.IsGood && v.offersLocks.Load():
		err = v.amendRuns(func(_ *deployment, run *record.Run) {
			run.Verifying = false
			run.CleanUpUnverified = true // until the run ends
		})
	}
	switch {
	case errors.Is(err, record.ErrStale):
		verdict = taken()
	case err != nil && verdict.IsGood:
		verdict = Verdict{Why: words.VerdictNotStored.With(err), id: event.WatchID}
	}
	v.verdict.Store(&verdict)
	v.endWaiting()
}

// storeBad stores a bad verdict in the runs that have a part of the release, or in all if none has. The caller holds v.mu.
func (v *Verification) storeBad(verdict Verdict) error {
	bad := &record.BadVerdict{Hold: verdict.Hold, At: v.Clock.Now().UTC(), Why: verdict.Why.String(), Alarms: verdict.Alarms}
	all := slices.Collect(maps.Keys(v.runs))
	hasRelease := func(d *deployment) bool { return d.part.HasChanges() || d.owes.watch }
	for _, d := range lists.Or(lists.Filter(all, hasRelease), all) {
		d.bad.Store(bad)
	}
	return v.amendRuns(func(d *deployment, run *record.Run) { run.Bad = d.bad.Load() })
}

// offerLocks stores that no run has anything in flight. Until their ends, they all owe the verification.
func (v *Verification) offerLocks() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.offersLocks.Store(true)
	err := v.amendRuns(func(_ *deployment, run *record.Run) {
		run.Verifying = true
		run.CleanUpUnverified = v.FollowsDeletes
		run.Basis.NeedsWatch = true
	})
	if err != nil && v.Verdict() == nil { // A bad verdict could not be stored either.
		v.verdict.Store(&Verdict{Why: words.VerdictNotStored.With(err), id: event.WatchID})
		v.endWaiting()
	}
}

// hasLostLock reports whether a rollback has taken a lock that offerLocks has offered. A failed read shows nothing.
func (v *Verification) hasLostLock(ctx context.Context) bool {
	if !v.offersLocks.Load() {
		return false
	}
	v.mu.Lock()
	runs := slices.Collect(maps.Keys(v.runs))
	v.mu.Unlock()
	return slices.ContainsFunc(runs, func(d *deployment) bool {
		var lock record.Lock
		err := d.env.Store.Read(record.LatestOf(ctx, d.stack), func(view record.View) (err error) {
			lock, _, err = view.Lock(d.stack)
			return err
		})
		return err == nil && lock.RunID != d.lock.RunID
	})
}

// amendRuns edits the stored summary of each run, and stops those whose write fails. The caller holds v.mu.
func (v *Verification) amendRuns(edit func(*deployment, *record.Run)) (all error) {
	errs := make(chan error)
	for d, ctx := range v.runs {
		go func() {
			err := d.amendRun(context.WithoutCancel(ctx), edit)
			d.stopOnStoreError(ctx, err)
			errs <- err
		}()
	}
	for range v.runs {
		all = errors.Join(all, <-errs)
	}
	return all
}

func (d *deployment) amendRun(ctx context.Context, edit func(*deployment, *record.Run)) error {
	return d.env.Store.Write(ctx, d.lock.Fence(), func(tx record.Tx) error {
		runs, err := tx.Runs(d.stack)
		at := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == d.lock.RunID })
		if at < 0 || err != nil {
			return err
		}
		amended := runs[at].Clone()
		edit(d, &amended)
		return tx.PutRun(amended)
	})
}

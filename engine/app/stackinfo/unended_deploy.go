package stackinfo

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
)

// An UnendedDeploy is a stack's latest change, if that is a deploy without a recorded end. The deploy was killed, or is
// still running on another machine.
type UnendedDeploy struct {
	Run        *record.Run
	Lock       *workspace.Lock // the stack's lock, or nil if it was unlocked since
	LastActive time.Time
	WasLive    bool // an earlier run has put the stack into service

	// Created and Uncertain count the records of the deploys that were killed since the stack last went live. Older counts
	// all other records.
	Created, Uncertain, Older int

	// MayAbandon is set if a list of orphans may offer to destroy the stack. Either every record is throwaway, or the
	// stack never went live and killed deploys created every record. An imported or moved resource rules it out.
	MayAbandon bool
}

// MayBeRunning reports whether a process that this machine cannot see has the stack's lock.
func (d *UnendedDeploy) MayBeRunning() bool { return d.Lock != nil && d.Lock.Alive != resource.No }

// CompareSilence sorts the deploy that has been silent for longest first, so that running jobs come last.
func (d *UnendedDeploy) CompareSilence(other *UnendedDeploy) int {
	return cmp.Or(d.LastActive.Compare(other.LastActive), cmp.Compare(d.Run.Stack.String(), other.Run.Stack.String()))
}

// latestChange returns the newest run that may have changed a stack, or an empty run.
func latestChange(runs []record.Run) *record.Run {
	for i, run := range slices.Backward(runs) {
		if mayHaveChangedStack(run) || run.WentLive() || run.HandsOver() {
			return &runs[i]
		}
	}
	return &record.Run{}
}

func isUnendedDeploy(run *record.Run) bool {
	return run.Verb == record.VerbDeploy && run.Ended.IsZero()
}

// addLatestChange sets s.Unended and s.Emptied. It needs the other fields of s.
func (s *Status) addLatestChange(v record.View, records []record.Record) error {
	isRunning := s.Lock != nil && s.Lock.Alive == resource.Yes
	isInterrupted := s.Interrupted != nil && !isRunning
	isEmpty := s.Lock == nil && len(records)+len(s.Unreadable) == 0
	if !isInterrupted && !isEmpty {
		return nil
	}
	runs, err := v.Runs(s.ID)
	if err != nil {
		return err
	}
	latest := latestChange(runs)
	if isEmpty {
		s.Emptied = latest.Verb == record.VerbDestroy && !s.HalfImported && !s.IsPending()
	} else if isUnendedDeploy(latest) {
		s.Unended = s.describeUnended(latest, runs, records)
	}
	return nil
}

func (s *Status) describeUnended(run *record.Run, runs []record.Run, records []record.Record) *UnendedDeploy {
	d := &UnendedDeploy{Run: run, Lock: s.Lock, LastActive: run.Began}
	if s.Lock != nil {
		d.LastActive = cmp.Or(s.Lock.LastWrite, s.Lock.Since)
	}
	killed := map[string]bool{}
	for i := range runs {
		if runs[i].WentLive() {
			d.WasLive = true
			clear(killed)
		}
		killed[runs[i].ID] = isUnendedDeploy(&runs[i])
	}
	allThrowaway := true
	for i := range records {
		r := &records[i]
		cameFromElsewhere := r.Origin == record.ByAdopt || r.Status == record.Adopting || len(r.MovedFrom) > 0
		allThrowaway = allThrowaway && r.Throwaway && !cameFromElsewhere
		switch {
		case cameFromElsewhere || !killed[r.CreatedBy]:
			d.Older++
		case r.Refused(): // Nothing exists.
		case r.Uncertain():
			d.Uncertain++
		default:
			d.Created++
		}
	}
	mayHaveMore := len(s.Unreadable)+len(s.Moving) > 0 || s.HalfImported
	hasOnlyLeftovers := !d.WasLive && d.Older == 0
	d.MayAbandon = !mayHaveMore && (allThrowaway || hasOnlyLeftovers)
	return d
}

// An AdvisedDeploy is an unended deploy, with the commands that resolve it.
type AdvisedDeploy struct {
	*UnendedDeploy
	Stack   string // as a command names it
	Keep    string
	Abandon string // "" unless MayAbandon is set
}

// UnendedDeploys returns the unended deploy of one stack or, for the zero ID, those of all stacks, the longest silent first.
func (si *Reader) UnendedDeploys(ctx context.Context, only record.StackID) ([]AdvisedDeploy, error) {
	return si.Read(ctx, func(v record.View) (all []AdvisedDeploy, _ error) {
		ids, err := v.Stacks()
		if err != nil {
			return nil, err
		}
		if !only.IsZero() {
			ids = []record.StackID{only}
		}
		shared := newStatusCache(v)
		for _, id := range ids {
			runs, err := v.Runs(id)
			if err != nil {
				return nil, err
			}
			if !isUnendedDeploy(latestChange(runs)) { // A whole status takes much longer to read.
				continue
			}
			s, err := si.status(v, id, shared)
			if err != nil {
				return nil, err
			}
			if s.Unended != nil {
				all = append(all, si.adviseOnUnended(workspace.ShortName(v, id), &s))
			}
		}
		slices.SortFunc(all, func(a, b AdvisedDeploy) int { return a.CompareSilence(b.UnendedDeploy) })
		return all, nil
	})
}

func (si *Reader) adviseOnUnended(stack string, s *Status) AdvisedDeploy {
	takeLock := command.Optional("--take-lock", cmp.Or(s.Lock, &workspace.Lock{}).RunID)
	flags := si.flagsFor(s)
	line := func(verb string) string { return flags.Line(append([]string{verb, stack}, takeLock...)...) }
	d := AdvisedDeploy{UnendedDeploy: s.Unended, Stack: stack, Keep: line(record.VerbRecover)}
	isRecovered := s.Lock == nil && len(s.Uncertain) == 0
	if isRecovered && s.HasStoppedDeploy() {
		d.Keep = flags.Line(s.Retry.Args()...)
	}
	if d.MayAbandon {
		d.Abandon = line(record.VerbDestroy)
	}
	return d
}

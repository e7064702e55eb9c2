package record

import (
	"slices"
	"time"

	"reclaim/engine/model/verdict"
)

// This file dates a call that a run on another machine has left unanswered, without trusting that machine's clock (S46).
// For example, a CI job dies as it sends PutRetentionPolicy. Its lock is taken 14 minutes later by S3's clock. The call was
// stored before it was sent, so it is at least 14 minutes older than that lock, and its deadline has long passed.

// SilenceMargin is taken off a measured Lock.Silence. S3's dates have whole seconds, and may come from different servers.
const SilenceMargin = 2 * time.Second

// SharesClock reports whether a process has used the clock of here. CI runners often share a host name, so the boot counts too.
func (o Owner) SharesClock(here Owner) bool { return o.SharesHost(here) && o.BootID == here.BootID }

// SentBy returns the latest time, by the clock of next's machine, at which the run sender can have stored a call. runs
// are the stack's runs. next is a run that follows them all, and may be the last of them.
func SentBy(runs []Run, sender string, next Run) time.Time {
	at := slices.IndexFunc(runs, func(run Run) bool { return run.ID == sender })
	if at < 0 {
		return next.Began.Add(-next.Silence)
	}
	var silence time.Duration
	latest := next.Began
	for _, run := range runs[at+1:] {
		if run.ID == next.ID {
			break
		}
		silence += run.Silence
		if sent := run.Began.Add(-silence); run.Owner.SharesClock(next.Owner) && sent.Before(latest) {
			latest = sent
		}
	}
	if sent := next.Began.Add(-silence - next.Silence); sent.Before(latest) {
		return sent
	}
	return latest
}

// UnansweredCreate returns the record's last create attempt if it may still be in transit, or nil. An attempt for which
// the service has returned a request ID has arrived.
func (r *Record) UnansweredCreate() *Attempt {
	if a := r.Intent.Last(); a != nil && a.Outcome == verdict.Sent && a.Request == "" {
		return a
	}
	return nil
}

package cloudcontrol

import (
	"context"

	"golang.org/x/time/rate"
)

// pace stays below Cloud Control's unpublished limits: about 25 reads a second per account, and far fewer changes.
// Calls that are throttled anyway are retried.
type pace struct{ reads, changes *rate.Limiter }

// common is the pace of this process. All types count together.
var common = pace{reads: rate.NewLimiter(20, 20), changes: rate.NewLimiter(5, 10)}

// unlimited is the pace where the endpoint is not AWS's.
var unlimited = pace{reads: rate.NewLimiter(rate.Inf, 0), changes: rate.NewLimiter(rate.Inf, 0)}

func (p pace) read(ctx context.Context) error   { return p.reads.Wait(ctx) }
func (p pace) change(ctx context.Context) error { return p.changes.Wait(ctx) }

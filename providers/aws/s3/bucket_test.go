package s3_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/model/resource"
	"reclaim/providers/awssim"
)

func TestParallelJobsSetUpTheSameBuckets(t *testing.T) {
	for _, operation := range []string{"CreateBucket", "PutBucketLifecycleConfiguration", "PutBucketVersioning"} {
		synctest.Test(t, func(t *testing.T) {
			c, sim := open(t)
			sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.OverlapRefused, Delay: time.Minute, Times: -1})
			// Slow reads let every job see that the setup is still needed.
			for _, read := range []string{"GetBucketLifecycleConfiguration", "GetBucketVersioning"} {
				sim.AddFault(awssim.Fault{Operation: read, Kind: awssim.AnsweredLate, Delay: time.Second, Times: -1})
			}
			var jobs errgroup.Group
			for range 3 {
				jobs.Go(func() error { return c.EnsureScratchBucket(t.Context(), "answers", "aws", "old/", 1) })
				jobs.Go(func() error { return c.EnsureVersionedBucket(t.Context(), "signals") })
			}
			must(t, jobs.Wait())
		})
	}
}

func TestTheWaitForABusyBucketEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, sim := open(t)
		sim.AddFault(awssim.Fault{
			Operation: "CreateBucket", Kind: awssim.Refused, Code: "OperationAborted", Status: http.StatusConflict, Times: -1,
		})
		err := c.CreateBucket(t.Context(), "code")
		if !resource.Is(err, resource.Busy) {
			t.Errorf("got %v", err)
		}
	})
}

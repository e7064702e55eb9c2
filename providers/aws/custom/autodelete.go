package custom

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
)

const (
	autoDeleteTag = "aws-cdk:auto-delete-objects"
	maxCounted    = 10000
	notEmpty      = "BucketNotEmpty"
)

var (
	errMore         = errors.New("the bucket has more objects")
	errKeepsFilling = errors.New("new objects keep arriving in the bucket. Stop what writes to it")
)

type bucketProvider interface {
	resource.Provider
	resource.Finder
	resource.Expander
}

// autoDelete is the provider of buckets, with the work of the CDK's handler added to its deletes.
type autoDelete struct {
	bucketProvider
	s3 *s3.Client
}

// AutoDelete makes the provider of buckets empty those with the CDK's auto-delete tag, and those that a throwaway stack has created, as a
// part of their own delete.
func AutoDelete(s *session.Session, buckets resource.Provider) resource.Provider {
	return autoDelete{buckets.(bucketProvider), s3.Open(s)}
}

// mayEmpty reports whether a bucket has the tag by which the CDK allows deleting its objects.
func mayEmpty(params value.Map) bool {
	return slices.ContainsFunc(params["Tags"].Items(), func(tag value.Value) bool {
		return tag.Fields().Text("Key") == autoDeleteTag && tag.Get("Value").IsTrue()
	})
}

// Read counts the objects that would otherwise be in a delete's way.
func (b autoDelete) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	o, err := b.bucketProvider.Read(ctx, key)
	if err != nil || len(o.Obstacles) == 0 || !mayEmpty(o.Params) {
		return o, err
	}
	objects := 0
	err = b.s3.Versions(ctx, key["BucketName"], "", func(page []s3.Version) error {
		objects += len(page)
		if objects >= maxCounted {
			return errMore
		}
		return nil
	})
	o.Obstacles = nil
	o.Contents = words.Plural(objects, "object", "objects")
	if err != nil {
		o.Contents = "at least " + o.Contents
	}
	return o, nil
}

// Unmake empties a bucket that is throwaway. It empties any other only if the template set the tag and the bucket still has it.
func (b autoDelete) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	calls, err := b.bucketProvider.Unmake(d, o)
	if err != nil || o == nil || d.OnlyEmpty {
		return calls, err
	}
	throwsAway := d.Throwaway && len(o.Obstacles) > 0
	if !throwsAway && !mayEmpty(o.Params) {
		return calls, nil
	}
	if !d.Throwaway && !mayEmpty(d.Recorded) {
		if o.Contents != "" {
			err = fmt.Errorf("the bucket has %s, and the template did not set its tag %s. Empty it first", o.Contents, autoDeleteTag)
		}
		return calls, err
	}
	return append(calls, resource.Call{
		Name: "DeleteObjects",
		Run:  func(ctx context.Context) error { return b.empty(ctx, d) },
	}), nil
}

// Delete empties the bucket again if objects have arrived since Unmake, as logs do. It tries again at once, before the next ones come.
func (b autoDelete) Delete(ctx context.Context, d resource.Delete) error {
	err := b.bucketProvider.Delete(ctx, d)
	objectsGoToo := d.Throwaway || mayEmpty(d.Recorded)
	if session.Typed(err).Code != notEmpty || !objectsGoToo || d.OnlyEmpty {
		return err
	}
	if err := b.empty(ctx, d); err != nil {
		return err
	}
	return native.Retype(b.bucketProvider.Delete(ctx, d), notEmpty, func(e *resource.Error) {
		e.Kind = resource.Busy
		e.Err = errKeepsFilling
	})
}

// empty stops well before the call's deadline and asks to be called again, so a run that has lost its lock stops deleting (S33).
func (b autoDelete) empty(ctx context.Context, d resource.Delete) error {
	if !d.Consent {
		return rejected(words.DataWithoutConsent.With("objects"))
	}
	o, err := b.bucketProvider.Read(resource.Briefly(ctx), d.Key)
	needsProof := d.Nonce != "" || d.Throwaway
	if err == nil && needsProof {
		err = session.Confirm("DeleteObjects", d, o)
	}
	if err != nil {
		return session.SkipGone(err)
	}
	if !d.Throwaway && !mayEmpty(o.Params) {
		return rejected(fmt.Errorf("the bucket no longer shows its tag %s. Set it again, or empty the bucket yourself", autoDeleteTag))
	}
	began := time.Now()
	return b.s3.Versions(ctx, d.Key["BucketName"], "", func(page []s3.Version) error {
		if err := b.s3.DeleteVersions(ctx, d.Key["BucketName"], page); err != nil {
			return err
		}
		// Another page may take as long as those so far, so stop while there is still time to report.
		deadline, limited := ctx.Deadline()
		runningOut := limited && time.Until(deadline) < time.Since(began)/2
		if runningOut && len(page) > 0 {
			return &resource.Error{Kind: resource.Cooldown, Op: "DeleteObjects", Executed: resource.No, Err: errMore}
		}
		return nil
	})
}

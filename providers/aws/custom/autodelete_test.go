package custom_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/custom"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/s3"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

// hurried is always about to reach its deadline, and never does.
type hurried struct{ context.Context }

func (hurried) Deadline() (time.Time, bool) { return time.Now(), true }

// S25, S33
func TestABucketIsEmptiedOverSeveralPages(t *testing.T) {
	b, ctx := providertest.Sim(t), t.Context()
	do := func(op, key, body string) {
		must(t, b.Sim.Do(awssim.Action{Service: "s3", Op: op, Params: map[string]any{"Bucket": "pages", "Key": key, "Body": body}}))
	}
	must(t, s3.Open(b.Session).CreateBucket(ctx, "pages"))
	do("PutBucketTagging", "", "<Tagging><TagSet><Tag><Key>aws-cdk:auto-delete-objects</Key><Value>true</Value></Tag></TagSet></Tagging>")
	do("PutObject", "from before versioning", "x")
	do("PutBucketVersioning", "", "<V><Status>Enabled</Status></V>")
	for i := range 2100 {
		do("PutObject", fmt.Sprintf("a+b & <%d>\r é", i/7), "x")
	}
	do("DeleteObject", "from before versioning", "")

	buckets := native.Open(b.Session, "AWS::S3::Bucket")
	p, key := custom.AutoDelete(b.Session, buckets), resource.Key{"BucketName": "pages"}
	empty := func(during context.Context, consent bool, holds string) error {
		t.Helper()
		o, err := p.Read(resource.Needing(ctx, resource.Need{Param: resource.NeedOf(ctx).Param, Obstacles: true}), key)
		if must(t, err); o.Contents != holds {
			t.Fatalf("the bucket has %q, want %q", o.Contents, holds)
		}
		calls, err := p.Unmake(resource.Delete{Key: key, Recorded: o.Params, Consent: consent}, o)
		must(t, err)
		return calls[len(calls)-1].Run(during)
	}
	if err := empty(ctx, false, "2102 objects"); !resource.Is(err, resource.Rejected) {
		t.Errorf("without consent: %v", err)
	}
	if err := empty(hurried{ctx}, true, "2102 objects"); !resource.Is(err, resource.Cooldown) {
		t.Errorf("near the deadline: %v", err)
	}
	must(t, empty(ctx, true, "1102 objects"))
	do("DeleteBucket", "", "")
}

// S20: a bucket that was taken over has no one-time tag, so only the auto-delete tag tells it from a stranger's.
func TestABucketThatLostItsTagIsNotEmptied(t *testing.T) {
	b, ctx := providertest.Sim(t), t.Context()
	objects := s3.Open(b.Session)
	must(t, objects.CreateBucket(ctx, "pages"))
	must(t, objects.Put(ctx, "pages", "index", strings.NewReader("x"), nil))
	tagged := value.Map{"Tags": value.ListOf(providertest.Tag("aws-cdk:auto-delete-objects", "true"))}
	buckets := native.Open(b.Session, "AWS::S3::Bucket")
	d := resource.Delete{Key: resource.Key{"BucketName": "pages"}, Recorded: tagged, Consent: true}
	calls, err := custom.AutoDelete(b.Session, buckets).Unmake(d, &resource.Observation{Params: tagged})
	must(t, err)
	if err := calls[0].Run(ctx); !resource.Is(err, resource.Rejected) {
		t.Errorf("emptying ended with %v", err)
	}
	_, err = objects.Get(ctx, "pages", "index", "")
	must(t, err)
}

func TestObjectsThatArriveDuringTheDeleteGoToo(t *testing.T) {
	tagged := value.Map{"Tags": value.ListOf(providertest.Tag("aws-cdk:auto-delete-objects", "true"))}
	for name, c := range map[string]struct {
		recorded value.Map
		arrivals int
		want     resource.Kind
	}{
		"one late object":              {tagged, 1, ""},
		"a steady stream":              {tagged, -1, resource.Busy},
		"the template has not the tag": {value.Map{}, 1, resource.Rejected},
	} {
		t.Run(name, func(t *testing.T) {
			b := providertest.Sim(t)
			p := custom.AutoDelete(b.Session, native.Open(b.Session, "AWS::S3::Bucket"))
			key := resource.Key{"BucketName": "logs"}
			_, err := p.Create(t.Context(), resource.Create{Key: key, Params: tagged, Tags: resource.Tags{resource.TagNonce: "ours"}})
			must(t, err)
			arrive := awssim.Action{Service: "s3", Op: "PutObject", Params: map[string]any{"Bucket": "logs", "Key": "late", "Body": "x"}}
			b.Sim.AddFault(awssim.Fault{Operation: "DeleteBucket", Times: c.arrivals, Then: []awssim.Action{arrive}})

			err = p.Delete(t.Context(), resource.Delete{Key: key, Nonce: "ours", Recorded: c.recorded, Consent: true})
			if resource.KindOf(err) != c.want {
				t.Errorf("delete: %v, want %q", err, c.want)
			}
		})
	}
}

package catalog

import (
	"context"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// A bucket in its account's own namespace is called PREFIX-ACCOUNT-REGION-an. The source is CreateBucket in S3's API model.
const (
	bucketNamespace = "BucketNamespace"
	bucketPrefix    = "BucketNamePrefix"
	ownNamespace    = "account-regional"
)

type buckets struct{ *native.Provider }

func newBuckets(c *api.Client, s *resource.Schema) resource.Provider {
	return buckets{native.New(c, s, bucket(c))}
}

// Expand implements resource.Expander. It completes a prefix to the bucket's name, so that none is generated.
func (p buckets) Expand(ctx context.Context, params value.Map) (value.Map, error) {
	params, err := p.Provider.Expand(ctx, params)
	prefix := params[bucketPrefix]
	if err != nil || prefix.IsNil() || !params["BucketName"].IsNil() {
		return params, err
	}
	if prefix.HasUnknown() {
		return params.With("BucketName", prefix), nil
	}
	scope, err := p.Client.Session.Verify(ctx)
	if err != nil {
		return nil, err
	}
	name := strings.Join([]string{prefix.Reveal(), scope.Account, scope.Region, "an"}, "-")
	return params.With("BucketName", wire.Like(prefix, value.Of(name))), nil
}

// checkNamespace refuses a prefix outside the account's namespace, and a bucket in it whose name would be generated.
func checkNamespace(params value.Map) []resource.Problem {
	isOwn := params.Text(bucketNamespace) == ownNamespace
	hasPrefix := !params[bucketPrefix].IsNil()
	switch {
	case hasPrefix && !isOwn && !params[bucketNamespace].HasUnknown():
		return []resource.Problem{{Param: bucketPrefix, Text: "a prefix is only for the account's own namespace",
			Hint: "Add BucketNamespace: " + ownNamespace}}
	case isOwn && !hasPrefix && params["BucketName"].IsNil():
		return []resource.Problem{{Param: bucketNamespace, Text: "Reclaim generates no name in this namespace", Hint: "Add " + bucketPrefix}}
	}
	return nil
}

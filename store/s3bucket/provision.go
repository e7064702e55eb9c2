package s3bucket

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"reclaim/store/bucket"
)

// Provision creates and protects the bucket if it is missing. An existing bucket keeps its settings.
// The store works without the protections, so those that fail come back as notes.
func (b *Bucket) Provision(ctx context.Context) (notes []string, err error) {
	switch _, err := b.List(ctx, "log"); {
	case err == nil:
		return b.checkVersioning(ctx), nil
	case !errors.Is(err, errNoBucket):
		return nil, err
	}
	err = b.createWithOptionalTags(ctx)
	if _, raced := errors.AsType[*types.BucketAlreadyOwnedByYou](err); raced {
		return b.checkVersioning(ctx), nil
	}
	if err != nil {
		return nil, fmt.Errorf("create bucket %s: %w", b.at.Bucket, err)
	}
	notes = append(notes, "created bucket "+b.at.Bucket)
	for _, step := range []struct {
		what, permission string
		send             func(context.Context, request) error
	}{
		{"turn on versioning", "s3:PutBucketVersioning", b.keepVersions},
		{"block public access", "s3:PutBucketPublicAccessBlock", b.blockPublicAccess},
		{"make the log append-only", "s3:PutBucketPolicy", b.protectLog},
		{"expire old snapshots", "s3:PutLifecycleConfiguration", b.expireVersions},
	} {
		if err := b.attempt(ctx, step.permission, "", step.send); err != nil {
			notes = append(notes, fmt.Sprintf("warning: could not %s: %v", step.what, err))
		}
	}
	return notes, nil
}

// checkVersioning warns if versioning is off. Not everyone may ask, so an error is no reason to warn.
func (b *Bucket) checkVersioning(ctx context.Context) (notes []string) {
	_ = b.attempt(ctx, "s3:GetBucketVersioning", "", func(ctx context.Context, r request) error {
		out, err := r.GetBucketVersioning(ctx, &s3.GetBucketVersioningInput{Bucket: &b.at.Bucket, ExpectedBucketOwner: b.owner})
		if err == nil && out.Status != types.BucketVersioningStatusEnabled {
			notes = []string{"warning: bucket " + b.at.Bucket + " keeps no versions, so a deleted object is lost. " +
				"store init --print shows the recommended settings"}
		}
		return err
	})
	return notes
}

// createWithOptionalTags creates the bucket with its tags, which an organization's policy may require. If the server
// refuses, it tries once without them, because the caller may lack the permission or the server may not support tags.
func (b *Bucket) createWithOptionalTags(ctx context.Context) error {
	var tags []types.Tag
	for _, key := range slices.Sorted(maps.Keys(b.TagsIfNew)) {
		tags = append(tags, types.Tag{Key: new(key), Value: new(b.TagsIfNew[key])})
	}
	if len(tags) == 0 {
		return b.create(ctx, "s3:CreateBucket", nil)
	}
	taggedErr := b.create(ctx, "s3:CreateBucket and s3:TagResource", tags)
	wasRefused := errors.Is(taggedErr, bucket.ErrDenied) || errors.Is(taggedErr, bucket.ErrRejected)
	if !wasRefused {
		return taggedErr
	}
	err := b.create(ctx, "s3:CreateBucket", nil)
	if errors.Is(err, bucket.ErrDenied) { // The tags are probably required, so the first error is the one to fix.
		return taggedErr
	}
	return err
}

func (b *Bucket) create(ctx context.Context, permission string, tags []types.Tag) error {
	return b.attempt(ctx, permission, "", func(ctx context.Context, r request) error {
		r.timer.Reset(6 * attemptTimeout)
		configuration := &types.CreateBucketConfiguration{Tags: tags}
		if region := r.Options().Region; region != defaultRegion {
			configuration.LocationConstraint = types.BucketLocationConstraint(region)
		}
		in := &s3.CreateBucketInput{Bucket: &b.at.Bucket}
		if configuration.LocationConstraint != "" || len(tags) > 0 {
			in.CreateBucketConfiguration = configuration
		}
		_, err := r.CreateBucket(ctx, in)
		return err
	})
}

func (b *Bucket) keepVersions(ctx context.Context, r request) error {
	_, err := r.PutBucketVersioning(ctx, &s3.PutBucketVersioningInput{Bucket: &b.at.Bucket, ExpectedBucketOwner: b.owner,
		VersioningConfiguration: &types.VersioningConfiguration{Status: types.BucketVersioningStatusEnabled}})
	return err
}

func (b *Bucket) blockPublicAccess(ctx context.Context, r request) error {
	_, err := r.PutPublicAccessBlock(ctx, &s3.PutPublicAccessBlockInput{Bucket: &b.at.Bucket, ExpectedBucketOwner: b.owner,
		PublicAccessBlockConfiguration: &types.PublicAccessBlockConfiguration{
			BlockPublicAcls: new(true), BlockPublicPolicy: new(true), IgnorePublicAcls: new(true), RestrictPublicBuckets: new(true)}})
	return err
}

func (b *Bucket) protectLog(ctx context.Context, r request) error {
	partition := partitionOf(r.Options().Region)
	policy, err := json.Marshal(bucketPolicy(func(key string) any { return b.at.arn(partition, key) }))
	if err == nil {
		_, err = r.PutBucketPolicy(ctx, &s3.PutBucketPolicyInput{Bucket: &b.at.Bucket, ExpectedBucketOwner: b.owner, Policy: new(string(policy))})
	}
	return err
}

func (b *Bucket) expireVersions(ctx context.Context, r request) error {
	var rules []types.LifecycleRule
	for _, folder := range overwritten {
		rules = append(rules, types.LifecycleRule{ID: &folder, Status: types.ExpirationStatusEnabled,
			Filter:                      &types.LifecycleRuleFilter{Prefix: new(b.at.key(folder) + "/")},
			NoncurrentVersionExpiration: &types.NoncurrentVersionExpiration{NoncurrentDays: new(int32(1))}})
	}
	_, err := r.PutBucketLifecycleConfiguration(ctx, &s3.PutBucketLifecycleConfigurationInput{Bucket: &b.at.Bucket,
		ExpectedBucketOwner: b.owner, LifecycleConfiguration: &types.BucketLifecycleConfiguration{Rules: rules}})
	return err
}

func partitionOf(region string) string {
	for prefix, partition := range map[string]string{"cn-": "aws-cn", "us-gov-": "aws-us-gov", "eusc-": "aws-eusc",
		"us-iso-": "aws-iso", "us-isob-": "aws-iso-b", "eu-isoe-": "aws-iso-e", "us-isof-": "aws-iso-f"} {
		if strings.HasPrefix(region, prefix) {
			return partition
		}
	}
	return "aws"
}

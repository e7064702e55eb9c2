package s3bucket

import (
	"context"
	"errors"

	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"reclaim/store/bucket"
)

const readEncryption = "s3:GetEncryptionConfiguration"

// defaultEncryption returns the bucket's default encryption, which it reads once. Uploads repeat that setting in their
// headers, because some policies deny all other uploads. The result is empty if the caller may not read the setting,
// or if the server has none.
func (b *Bucket) defaultEncryption(ctx context.Context) (types.ServerSideEncryptionByDefault, error) {
	if known := b.encryption.Load(); known != nil {
		return *known, nil
	}
	var found types.ServerSideEncryptionByDefault
	err := b.attempt(ctx, readEncryption, "", func(ctx context.Context, r request) error {
		out, err := r.GetBucketEncryption(ctx, &s3.GetBucketEncryptionInput{Bucket: &b.at.Bucket, ExpectedBucketOwner: b.owner})
		if err != nil || out.ServerSideEncryptionConfiguration == nil {
			return err
		}
		for _, rule := range out.ServerSideEncryptionConfiguration.Rules {
			if setting := rule.ApplyServerSideEncryptionByDefault; setting != nil {
				found = *setting
			}
		}
		return nil
	})
	refused := errors.Is(err, bucket.ErrDenied) || errors.Is(err, bucket.ErrRejected) || errors.Is(err, bucket.ErrNotFound)
	isFinal := refused && !errors.Is(err, errNoBucket)
	if err != nil && !isFinal {
		return found, err
	}
	b.encryption.Store(&found)
	return found, nil
}

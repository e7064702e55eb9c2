// Package s3bucket implements bucket.Bucket with S3's conditional writes. Each call is one attempt; bucket.Retry repeats it.
// It must never report an object as missing unless S3 says exactly that. Start with Bucket.attempt, and classify in errors.go.
package s3bucket

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/middleware"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"reclaim/engine/support/signin"
	"reclaim/providers/aws/session"
	"reclaim/store/bucket"
)

const (
	defaultRegion = "us-east-1"
	// S3 answers small requests in tens of milliseconds, so it is quicker to repeat a slow one than to wait.
	attemptTimeout = 5 * time.Second
	slowestRate    = 32 << 10 // bytes a second
)

// Bucket is a prefix of an S3 bucket.
type Bucket struct {
	// TagsIfNew are the tags with which Provision creates a missing bucket.
	TagsIfNew map[string]string

	at       Location
	owner    *string
	client   atomic.Pointer[s3.Client] // replaced when S3 names the bucket's region
	keys     keyCache
	signedIn atomic.Bool

	encryption atomic.Pointer[types.ServerSideEncryptionByDefault] // nil until it has been read

	signInCommand string // renews the profile's credentials; may be empty
}

// keyCache is implemented by session.KeyCache.
type keyCache interface {
	aws.CredentialsProvider
	Reject(aws.Credentials)
}

// Open reads the AWS configuration. It sends no request.
func Open(ctx context.Context, at Location) (*Bucket, error) {
	transport := awshttp.NewBuildableClient().WithTransportOptions(func(t *http.Transport) { t.MaxIdleConnsPerHost = t.MaxIdleConns })
	chosen := session.Config{Region: at.Region, Profile: at.Profile}
	cfg, err := session.Load(ctx, chosen, config.WithDefaultRegion(defaultRegion), config.WithHTTPClient(transport))
	if err != nil {
		return nil, err
	}
	b := &Bucket{at: at, owner: optional(at.Owner), keys: cfg.Keys, signInCommand: session.SignInCommand(chosen, cfg)}
	b.client.Store(s3.NewFromConfig(cfg.Config, func(o *s3.Options) {
		o.BaseEndpoint = cmp.Or(optional(at.Endpoint), o.BaseEndpoint)
		o.UsePathStyle = o.BaseEndpoint != nil
		o.Retryer = aws.NopRetryer{}
		o.RetryMaxAttempts = 0
	}))
	return b, nil
}

func optional(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

// Endpoint returns the server's URL, or "" for AWS.
func (b *Bucket) Endpoint() string { return aws.ToString(b.client.Load().Options().BaseEndpoint) }

// Create implements bucket.Bucket.
func (b *Bucket) Create(ctx context.Context, key string, body []byte) error {
	return b.put(ctx, key, body, &s3.PutObjectInput{IfNoneMatch: new("*")})
}

// Swap implements bucket.Bucket.
func (b *Bucket) Swap(ctx context.Context, key, tag string, body []byte) error {
	return b.put(ctx, key, body, &s3.PutObjectInput{IfMatch: &tag})
}

// put uploads an object. If the bucket's encryption cannot be read at the moment, put tries without it, because most
// buckets do not require the header.
func (b *Bucket) put(ctx context.Context, key string, body []byte, in *s3.PutObjectInput) error {
	encryption, readErr := b.defaultEncryption(ctx)
	if errors.Is(readErr, bucket.ErrCredentials) {
		return readErr
	}
	in.ServerSideEncryption = encryption.SSEAlgorithm
	in.SSEKMSKeyId = optional(aws.ToString(encryption.KMSMasterKeyID))
	err := b.attempt(ctx, "s3:PutObject", key, func(ctx context.Context, r request) error {
		r.allow(int64(len(body)))
		in.Bucket = &b.at.Bucket
		in.Key = new(b.at.key(key))
		in.ExpectedBucketOwner = b.owner
		in.Body = bytes.NewReader(body)
		_, err := r.PutObject(ctx, in)
		return err
	})
	deniedWithoutHeader := errors.Is(err, bucket.ErrDenied) && encryption.SSEAlgorithm == ""
	switch {
	case deniedWithoutHeader && readErr != nil: // Unlike a denial, this error is retried.
		return readErr
	case deniedWithoutHeader:
		return fmt.Errorf("%w. If a policy requires an encryption header, you also need %s", err, readEncryption)
	}
	return err
}

// Get implements bucket.Bucket.
func (b *Bucket) Get(ctx context.Context, key string) (o bucket.Object, err error) {
	// Without s3:ListBucket, S3 answers 403 for a missing object. That must never count as missing.
	err = b.attempt(ctx, "s3:GetObject and s3:ListBucket", key, func(ctx context.Context, r request) error {
		out, err := r.GetObject(ctx, &s3.GetObjectInput{Bucket: &b.at.Bucket, Key: new(b.at.key(key)), ExpectedBucketOwner: b.owner})
		if err != nil {
			return err
		}
		defer out.Body.Close()
		r.allow(aws.ToInt64(out.ContentLength))
		o.Tag = aws.ToString(out.ETag)
		o.Modified = aws.ToTime(out.LastModified)
		if now, ok := middleware.GetServerTime(out.ResultMetadata); ok && out.LastModified != nil {
			o.Age = max(0, now.Sub(o.Modified))
			o.HasServerAge = true
		}
		o.Body, err = bucket.ReadBody(ctx, out.Body)
		return err
	})
	return o, err
}

// List implements bucket.Bucket.
func (b *Bucket) List(ctx context.Context, folder string) (names []string, err error) {
	in := &s3.ListObjectsV2Input{Bucket: &b.at.Bucket, Prefix: new(b.at.key(folder) + "/"), Delimiter: new("/"), ExpectedBucketOwner: b.owner}
	err = b.attempt(ctx, "s3:ListBucket", folder, func(ctx context.Context, r request) error {
		for pages := s3.NewListObjectsV2Paginator(r, in); pages.HasMorePages(); r.allow(0) {
			page, err := pages.NextPage(ctx)
			if err != nil {
				return err
			}
			for _, p := range page.CommonPrefixes {
				names = append(names, path.Base(aws.ToString(p.Prefix)))
			}
			for _, o := range page.Contents { // a server that ignores Delimiter must not look empty (S56)
				if name, _, nested := strings.Cut(strings.TrimPrefix(aws.ToString(o.Key), *in.Prefix), "/"); nested {
					names = append(names, name)
				}
			}
		}
		return nil
	})
	slices.Sort(names)
	return slices.Compact(names), err
}

// request is a client with the timer that ends one attempt.
type request struct {
	*s3.Client
	timer *time.Timer
}

// allow restarts the timer with enough time to transfer size bytes.
func (r request) allow(size int64) {
	r.timer.Reset(attemptTimeout + time.Duration(size/slowestRate)*time.Second)
}

// attempt sends a request, and once more if S3 says that the bucket is in another region.
func (b *Bucket) attempt(ctx context.Context, permission, key string, send func(context.Context, request) error) error {
	client := b.client.Load()
	keys, err := b.signIn(ctx) // before the timer starts: a sign-in can take long
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(attemptTimeout, func() { cancel(errors.New("the request timed out")) })
	defer timer.Stop()
	err = send(ctx, request{client, timer})
	if region := regionIn(err); region != "" && region != client.Options().Region {
		client = s3.New(client.Options(), func(o *s3.Options) { o.Region = region })
		b.client.Store(client)
		err = send(ctx, request{client, timer})
	}
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	err = b.classify(err, permission, key)
	if errors.Is(err, bucket.ErrCredentials) {
		b.keys.Reject(keys)
	}
	return err
}

// signIn gets or renews the credentials. Once it has worked, an outage of a sign-in service is retried like any other.
func (b *Bucket) signIn(ctx context.Context) (aws.Credentials, error) {
	defer bucket.SigningIn(ctx)()
	keys, err := b.keys.Retrieve(ctx)
	if err == nil {
		b.signedIn.Store(true)
		return keys, nil
	}
	network, isUnreachable := errors.AsType[*url.Error](err)
	failure, hasAdvice := errors.AsType[*session.SignInError](err)
	switch {
	case isUnreachable && b.signedIn.Load():
		return keys, fmt.Errorf("renew credentials: %w", network.Err)
	case hasAdvice && failure.IsOutage && b.signedIn.Load():
		return keys, fmt.Errorf("renew credentials: %w", err)
	case hasAdvice:
		return keys, signInError{fmt.Errorf("%w; next: %s", err, failure.Next)}
	case errors.Is(err, signin.ErrNeedsPrompt):
		return keys, signInError{err}
	}
	return keys, b.badCredentials(err.Error())
}

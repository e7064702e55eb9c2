package session

import (
	"cmp"
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

// endpoint passes the configured endpoint to the clients that assume roles. The SDK builds them before it knows the endpoint,
// so they would send credentials to AWS even with AWS_ENDPOINT_URL set.
type endpoint struct {
	base    *string
	network aws.HTTPClient // replaces the network; may be nil
}

// sessionLength is what the AWS CLI asks for, and what every role allows. The SDK's 15 minutes would cut a custom resource's timeout short.
const sessionLength = time.Hour

// role is a source of keys that assumes a role.
type role struct {
	options stscreds.AssumeRoleOptions
	source  *KeyCache // has the keys that assume the role
	at      endpoint
}

func (r role) fetch(ctx context.Context, request keyRequest) (aws.Credentials, error) {
	if r.options.SerialNumber != nil {
		return r.fetchWithMFA(ctx, request)
	}
	return r.assume(ctx, "")
}

// sourceError is a failure to get the keys that were to assume a role.
type sourceError struct{ error }

func (e sourceError) Unwrap() error { return e.error }

func (r role) sourceKeys(ctx context.Context) (aws.Credentials, error) {
	keys, err := r.source.Retrieve(ctx)
	if err != nil {
		return keys, sourceError{err}
	}
	return keys, nil
}

// assume calls AssumeRole, with an MFA code if the role needs one.
func (r role) assume(ctx context.Context, code string) (aws.Credentials, error) {
	signer, err := r.sourceKeys(ctx) // This may wait for a prompt, so it comes before the time limit.
	if err != nil {
		return aws.Credentials{}, err
	}
	options := r.options
	options.Client = assumer{client: r.options.Client, signer: signer, at: r.at}
	options.Duration = cmp.Or(options.Duration, sessionLength)
	options.TokenProvider = func() (string, error) { return code, nil }
	provider := stscreds.NewAssumeRoleProvider(nil, "", func(o *stscreds.AssumeRoleOptions) { *o = options })
	keys, err := inTime(ctx, provider.Retrieve)
	if rejectsKeys(err) {
		r.source.Reject(signer)
	}
	if err == nil && keys.Expired() { // This machine's clock is far ahead, and every call would ask for a new session.
		keys.Expires = time.Now().Add(options.Duration)
	}
	return keys, markOutage("STS", err)
}

type assumer struct {
	client stscreds.AssumeRoleAPIClient
	signer aws.Credentials
	at     endpoint
}

// AssumeRole calls STS at the configured endpoint. It never repeats a request with an MFA code, which works only once.
func (a assumer) AssumeRole(ctx context.Context, in *sts.AssumeRoleInput, opts ...func(*sts.Options)) (*sts.AssumeRoleOutput, error) {
	return a.client.AssumeRole(ctx, in, append(opts, a.at.apply, func(o *sts.Options) {
		o.Credentials = aws.CredentialsProviderFunc(func(context.Context) (aws.Credentials, error) { return a.signer, nil })
		if in.TokenCode != nil {
			o.Retryer = aws.NopRetryer{}
		}
	})...)
}

// assumeByToken sends the sign-in with an OIDC token, as in a pipeline, to the same endpoint as every other call.
func (e *endpoint) assumeByToken(o *stscreds.WebIdentityRoleOptions) {
	if o.Client != nil { // the SDK first asks without a client, to see whether it must build one
		o.Client = &tokenAssumer{o.Client, e}
	}
}

type tokenAssumer struct {
	stscreds.AssumeRoleWithWebIdentityAPIClient
	at *endpoint
}

// AssumeRoleWithWebIdentity calls STS at the configured endpoint.
func (a *tokenAssumer) AssumeRoleWithWebIdentity(ctx context.Context, in *sts.AssumeRoleWithWebIdentityInput,
	opts ...func(*sts.Options)) (*sts.AssumeRoleWithWebIdentityOutput, error) {
	return a.AssumeRoleWithWebIdentityAPIClient.AssumeRoleWithWebIdentity(ctx, in, append(opts, a.at.apply)...)
}

func (e *endpoint) apply(o *sts.Options) {
	if e.network != nil {
		o.HTTPClient = e.network
	}
	if o.BaseEndpoint == nil { // the client already knows AWS_ENDPOINT_URL_STS
		o.BaseEndpoint = e.base
	}
}

// Derive returns a session in another region. If role is set, the session assumes it on first use, and again whenever it runs out.
func (s *Session) Derive(region, role, externalID string) *Session {
	if region == s.Region() && role == "" {
		return s
	}
	out := &Session{
		cfg:         s.cfg.Copy(),
		creds:       s.creds,
		clock:       s.clock,
		tracer:      s.tracer,
		pace:        s.pace,
		readOnly:    s.readOnly,
		rateLimited: s.rateLimited,
		bucketTags:  s.bucketTags,
		endpoints:   map[string]string{},
	}
	if role != "" {
		out.creds = s.assuming(role, externalID)
	}
	out.cfg.Region = region
	out.cfg.Credentials = out.creds
	out.openSTS()
	return out
}

// assuming returns the credentials of a role that the session's own credentials assume.
func (s *Session) assuming(arn, externalID string) *credentials {
	options := stscreds.AssumeRoleOptions{Client: s.sts, RoleARN: arn, RoleSessionName: "reclaim"}
	if externalID != "" {
		options.ExternalID = &externalID
	}
	own := s.creds.cache
	assumed := role{options: options, source: own}
	cache := &KeyCache{keyState: &keyState{}, fetch: assumed.fetch, parent: own, signIns: own.signIns}
	return &credentials{cache: cache, role: arn, assumedWith: s.creds}
}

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
type endpoint struct{ base *string }

// sessionLength is what the AWS CLI asks for, and what every role allows. The SDK's 15 minutes would cut a custom resource's timeout short.
const sessionLength = time.Hour

// assume sends AssumeRole to the same endpoint as every other call.
func (e *endpoint) assume(o *stscreds.AssumeRoleOptions) {
	o.Client = &assumer{o.Client, e}
	o.Duration = cmp.Or(o.Duration, sessionLength)
}

type assumer struct {
	stscreds.AssumeRoleAPIClient
	at *endpoint
}

// AssumeRole calls STS at the configured endpoint.
func (a *assumer) AssumeRole(ctx context.Context, in *sts.AssumeRoleInput, opts ...func(*sts.Options)) (*sts.AssumeRoleOutput, error) {
	return a.AssumeRoleAPIClient.AssumeRole(ctx, in, append(opts, a.at.apply)...)
}

// assumeByToken does the same for the sign-in with an OIDC token, as in a pipeline.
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
	if o.BaseEndpoint == nil { // the client already knows AWS_ENDPOINT_URL_STS
		o.BaseEndpoint = e.base
	}
}

// renewalLead is how long before its end a role's session is renewed, so that no call arrives with credentials that have just expired.
const renewalLead = time.Minute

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
		assumed := stscreds.NewAssumeRoleProvider(s.sts, role, func(o *stscreds.AssumeRoleOptions) {
			o.RoleSessionName = "reclaim"
			o.Duration = sessionLength
			if externalID != "" {
				o.ExternalID = &externalID
			}
		})
		renewed := aws.NewCredentialsCache(assumed, func(o *aws.CredentialsCacheOptions) { o.ExpiryWindow = renewalLead })
		out.creds = &credentials{next: renewed, role: role, assumedWith: s.creds, renewing: make(chan struct{}, 1)}
	}
	out.cfg.Region = region
	out.cfg.Credentials = out.creds
	out.openSTS()
	return out
}

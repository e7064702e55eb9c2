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

// assume sends AssumeRole to the same endpoint as every other call. It asks for an hour, as the AWS CLI does:
// the SDK's 15 minutes would cut a custom resource's timeout short.
func (e *endpoint) assume(o *stscreds.AssumeRoleOptions) {
	o.Client, o.Duration = &assumer{o.Client, e}, cmp.Or(o.Duration, time.Hour)
}

type assumer struct {
	stscreds.AssumeRoleAPIClient
	at *endpoint
}

// AssumeRole calls STS at the configured endpoint.
func (a *assumer) AssumeRole(ctx context.Context, in *sts.AssumeRoleInput, opts ...func(*sts.Options)) (*sts.AssumeRoleOutput, error) {
	return a.AssumeRoleAPIClient.AssumeRole(ctx, in, append(opts, func(o *sts.Options) {
		if o.BaseEndpoint == nil { // the client already knows AWS_ENDPOINT_URL_STS
			o.BaseEndpoint = a.at.base
		}
	})...)
}

// Derive returns a session in another region. If role is set, the session assumes it on first use.
func (s *Session) Derive(region, role, externalID string) *Session {
	if region == s.Region() && role == "" {
		return s
	}
	out := &Session{cfg: s.cfg.Copy(), creds: s.creds, endpoints: map[string]string{}}
	if role != "" {
		assumed := stscreds.NewAssumeRoleProvider(s.sts, role, func(o *stscreds.AssumeRoleOptions) {
			if o.RoleSessionName = "reclaim"; externalID != "" {
				o.ExternalID = &externalID
			}
		})
		out.creds = &credentials{next: aws.NewCredentialsCache(assumed), profile: s.creds.profile, root: s.creds.root, signIn: s.creds.signIn}
	}
	out.cfg.Region, out.cfg.Credentials = region, out.creds
	out.openSTS()
	return out
}

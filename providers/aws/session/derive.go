package session

import (
	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/sts"
)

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
	out.sts = sts.NewFromConfig(out.cfg)
	out.code = out.Service("STS", out.sts.Options().BaseEndpoint, nil)
	return out
}

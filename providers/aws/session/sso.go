package session

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	"github.com/aws/aws-sdk-go-v2/service/sso"
	"github.com/aws/aws-sdk-go-v2/service/ssooidc"
	"github.com/aws/smithy-go"

	"reclaim/engine/support/signin"
)

const ssoService = "IAM Identity Center"

var errSSOEnded = errors.New("your SSO session has ended")

// ssoSession is a profile's sso_session. Unlike the SDK's provider, it renews the token in a step of its own, so that
// connections take turns only for that step.
type ssoSession struct {
	role    ssocreds.Options
	tokens  ssocreds.SSOTokenProviderOptions // empty if the profile has no sso_session
	network aws.HTTPClient                   // replaces the network; may be nil
	signIns *signin.Coordinator
}

func (s ssoSession) fetch(ctx context.Context, _ keyRequest) (aws.Credentials, error) {
	token, err := s.token(ctx)
	if err != nil {
		return aws.Credentials{}, err
	}
	in := &sso.GetRoleCredentialsInput{AccessToken: &token, AccountId: &s.role.AccountID, RoleName: &s.role.RoleName}
	out, err := s.role.Client.GetRoleCredentials(ctx, in, func(o *sso.Options) {
		if s.network != nil {
			o.HTTPClient = s.network
		}
	})
	if err != nil {
		return aws.Credentials{}, s.explain(err)
	}
	if out.RoleCredentials == nil {
		return aws.Credentials{}, errors.New(ssoService + " returned no keys")
	}
	return aws.Credentials{
		Source:          ssocreds.ProviderName,
		AccountID:       s.role.AccountID,
		AccessKeyID:     aws.ToString(out.RoleCredentials.AccessKeyId),
		SecretAccessKey: aws.ToString(out.RoleCredentials.SecretAccessKey),
		SessionToken:    aws.ToString(out.RoleCredentials.SessionToken),
		Expires:         time.UnixMilli(out.RoleCredentials.Expiration).UTC(),
		CanExpire:       true,
	}, nil
}

// explain tells an ended session from a role that the user lacks, and from an outage.
func (s ssoSession) explain(err error) error {
	api, hasResponded := errors.AsType[smithy.APIError](err)
	switch {
	case hasResponded && expiredCodes[api.ErrorCode()]:
		return errSSOEnded
	case hasResponded && api.ErrorCode() == "ForbiddenException":
		return &SignInError{
			Err: fmt.Errorf("%s gives you no access to the role %s in account %s",
				ssoService, s.role.RoleName, s.role.AccountID),
			Next: "check the profile's sso_account_id and sso_role_name, or ask for that permission set",
		}
	}
	return markOutage(ssoService, err)
}

// token reads the token file, and renews the token if it has expired.
func (s ssoSession) token(ctx context.Context) (string, error) {
	unlock, err := s.signIns.LockTokens(ctx)
	if err != nil {
		return "", err
	}
	defer unlock()
	file := ssocreds.NewSSOTokenProvider(s.tokens.Client, s.tokens.CachedTokenFilepath, func(o *ssocreds.SSOTokenProviderOptions) {
		if s.network != nil {
			o.ClientOptions = append(o.ClientOptions, func(o *ssooidc.Options) { o.HTTPClient = s.network })
		}
	})
	token, err := file.RetrieveBearerToken(ctx)
	if _, hasResponded := errors.AsType[smithy.APIError](err); hasResponded && !isUnavailable(err) {
		return "", errSSOEnded
	}
	return token.Value, markOutage(ssoService, err)
}

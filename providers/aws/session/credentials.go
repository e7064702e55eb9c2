package session

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"
	"github.com/aws/aws-sdk-go-v2/credentials/processcreds"
	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/smithy-go"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
)

// credentials wraps the SDK's chain to tell its failures from those of a call.
type credentials struct {
	next    aws.CredentialsProvider
	profile string // for messages only; may be empty
	root    string // the first profile of a role chain, which is the one to sign in to
	signIn  string // the root's sign-in command, if any: "aws sso login"
	login   login  // set if the root uses `aws login`

	// Where Reclaim itself assumes a role, these replace the fields above.
	role        string
	assumedWith *credentials

	source atomic.Value                    // name of the provider that gave the last credentials
	spare  atomic.Pointer[aws.Credentials] // used until they expire, during an early renewal and after a failed one

	// renewing is held during an early renewal. A sync.Mutex would stop a simulated clock.
	renewing chan struct{}
}

func newCredentials(c Config, cfg aws.Config) *credentials {
	out := &credentials{next: cfg.Credentials, profile: c.Profile, renewing: make(chan struct{}, 1)}
	for _, src := range cfg.ConfigSources {
		switch src := src.(type) {
		case config.EnvConfig:
			out.profile = cmp.Or(out.profile, src.SharedConfigProfile)
		case config.SharedConfig:
			out.profile = cmp.Or(out.profile, src.Profile)
			root := &src
			for root.Source != nil { // follow source_profile to the profile that has its own credentials
				root = root.Source
			}
			out.root = root.Profile
			switch {
			case root.SSOSessionName != "" || root.SSOStartURL != "":
				out.signIn = "aws sso login"
			case root.LoginSession != "":
				out.signIn = "aws login"
				out.login = login{session: root.LoginSession, region: root.Region, cfg: cfg}
			}
		}
	}
	out.root = cmp.Or(out.root, out.profile)
	return out
}

// SignInCommand returns the command that renews a configuration's credentials, such as "aws sso login --profile dev".
// It returns "" if the profile does not use a sign-in.
func SignInCommand(c Config, cfg aws.Config) string {
	creds := newCredentials(c, cfg)
	if creds.signIn == "" {
		return ""
	}
	return creds.renew()
}

// credentialsError is a failure to get credentials: nothing was sent.
type credentialsError struct{ err error }

func (e *credentialsError) Error() string { return "get credentials: " + e.err.Error() }
func (e *credentialsError) Unwrap() error { return e.err }

// Retrieve implements aws.CredentialsProvider.
func (c *credentials) Retrieve(ctx context.Context) (aws.Credentials, error) {
	if spare := c.spare.Load(); spare != nil && spare.HasKeys() && !spare.Expired() {
		return *spare, nil
	}
	creds, err := c.next.Retrieve(ctx)
	if err != nil {
		return creds, &credentialsError{err}
	}
	c.source.Store(creds.Source)
	return creds, nil
}

// expiredCodes mean that the source credentials have expired.
var expiredCodes = map[string]bool{
	"ExpiredToken":          true,
	"ExpiredTokenException": true,
	"UnauthorizedException": true,
	"InvalidClientTokenId":  true,
}

// explain classifies a failed Retrieve and adds the next step. Lapsed credentials and a missing or ended sign-in are Expired.
// A refused role is denied. A failing process, or no credentials at all, is a configuration error.
func (c *credentials) explain(ctx context.Context, err error) error {
	if resource.Interrupted(err) {
		return err
	}
	if c.assumedWith != nil {
		return c.explainRole(ctx, err)
	}
	source, _ := c.source.Load().(string)
	api, answered := errors.AsType[smithy.APIError](err)
	_, process := errors.AsType[*processcreds.ProviderError](err)
	_, loginFailed := errors.AsType[loginError](err)
	// Credentials that worked before have lapsed, and so has a sign-in that fails without asking a service.
	workedBefore := source != ""
	signInEnded := c.signIn != "" && !answered
	switch {
	case workedBefore, signInEnded, loginFailed, answered && expiredCodes[api.ErrorCode()]:
		return &resource.Error{
			Kind:     resource.Expired,
			Executed: resource.No,
			Err:      fmt.Errorf("%w; next: %s", err, c.renew()),
		}
	case answered:
		setting := "profile " + c.profile
		if c.profile == "" {
			setting = "AWS_ROLE_ARN or the default profile"
		}
		return &resource.Error{
			Kind:     resource.AccessDenied,
			Code:     api.ErrorCode(),
			Executed: resource.No,
			Err:      fmt.Errorf("%w; see which role %s names, and whom that role trusts", err, setting),
		}
	case process:
		return fmt.Errorf("%w; run the credential_process of profile %s by hand to see why", err, c.profile)
	}
	return fmt.Errorf("no AWS credentials: pass --profile, set AWS_PROFILE or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or run %q (%w)",
		"aws configure", err)
}

// explainRole tells a role that refuses from a failure of the credentials that were to assume it.
func (c *credentials) explainRole(ctx context.Context, err error) error {
	if _, sourceErr := c.assumedWith.Retrieve(ctx); sourceErr != nil {
		return c.assumedWith.explain(ctx, sourceErr)
	}
	api, answered := errors.AsType[smithy.APIError](err)
	switch {
	case !answered:
		return fmt.Errorf("assume %s: %w", c.role, err)
	case expiredCodes[api.ErrorCode()]:
		return &resource.Error{
			Kind:     resource.Expired,
			Executed: resource.No,
			Err:      fmt.Errorf("%w; next: %s", err, c.renew()),
		}
	}
	return &resource.Error{
		Kind:     resource.AccessDenied,
		Op:       "AssumeRole",
		Code:     api.ErrorCode(),
		Executed: resource.No,
		Err: fmt.Errorf("%s. The role %s must trust you: one that trusts only CloudFormation is not enough",
			strings.TrimSuffix(api.ErrorMessage(), "."), c.role),
	}
}

// renew tells the user how to renew the credentials.
func (c *credentials) renew() string {
	if c.assumedWith != nil {
		return c.assumedWith.renew()
	}
	signIn := c.signIn
	profile := c.root
	switch source, _ := c.source.Load().(string); source {
	case ssocreds.ProviderName:
		signIn = "aws sso login"
	case logincreds.ProviderName:
		signIn = "aws login"
	case "", stscreds.ProviderName: // in a chain, the root needs renewing
	case config.CredentialsSourceName: // no profile gave them
		signIn = ""
		profile = ""
	default:
		signIn = "" // the profile's sign-in is not what gave them
	}
	switch {
	case signIn != "" && profile != "":
		return signIn + " --profile " + command.Quote(profile)
	case signIn != "":
		return signIn
	case profile != "":
		return "renew the credentials of profile " + profile
	default:
		return "renew the credentials (AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN)"
	}
}

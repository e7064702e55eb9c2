package session

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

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

// credentials wraps a KeyCache to tell its failures from those of a call, and to explain them.
type credentials struct {
	cache    *KeyCache
	profile  string // for messages only; may be empty
	root     string // the first profile of a role chain, which is the one to sign in to
	signIn   string // the root's sign-in command, if any: "aws sso login"
	needsMFA bool

	// Where Reclaim itself assumes a role, these replace the fields above.
	role        string
	assumedWith *credentials

	failure atomic.Pointer[credentialsError] // of the last attempt to get credentials; nil after a success
}

func newCredentials(c Config, cfg Loaded) *credentials {
	profile := cmp.Or(c.Profile, chosenProfile(cfg.Config).Profile)
	root := rootProfile(cfg.Config)
	out := &credentials{cache: cfg.Keys, profile: profile, root: cmp.Or(root.Profile, profile), needsMFA: cfg.needsMFA}
	switch {
	case root.SSOSessionName != "" || root.SSOStartURL != "":
		out.signIn = "aws sso login"
	case root.LoginSession != "":
		out.signIn = "aws login"
	}
	return out
}

// SignInCommand returns the command that renews a configuration's credentials, such as "aws sso login --profile dev".
// It returns "" if the profile does not use a sign-in.
func SignInCommand(c Config, cfg Loaded) string {
	creds := newCredentials(c, cfg)
	if creds.signIn == "" {
		return ""
	}
	return creds.renewRoot()
}

// credentialsError is a failure to get credentials: nothing was sent.
type credentialsError struct{ err error }

func (e *credentialsError) Error() string { return "get credentials: " + e.err.Error() }
func (e *credentialsError) Unwrap() error { return e.err }

// Retrieve implements aws.CredentialsProvider.
func (c *credentials) Retrieve(ctx context.Context) (aws.Credentials, error) {
	return c.get(ctx, callReserve)
}

// get calls KeyCache.get, and records the result for later advice.
func (c *credentials) get(ctx context.Context, reserve time.Duration) (aws.Credentials, error) {
	keys, err := c.cache.get(ctx, reserve)
	if err != nil {
		failure := &credentialsError{err}
		c.failure.Store(failure)
		return keys, failure
	}
	c.failure.Store(nil)
	if w, ok := ctx.Value(watchKey{}).(*watch); ok {
		w.sign(keys)
	}
	return keys, nil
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
func (c *credentials) explain(err error) error {
	if resource.Interrupted(err) {
		return err
	}
	workedBefore := c.cache.sourceName() != ""
	if failure, ok := errors.AsType[*SignInError](err); ok {
		err = fmt.Errorf("%w; next: %s", err, failure.Next)
		if workedBefore {
			return &resource.Error{Kind: resource.Expired, Executed: resource.No, Err: err}
		}
		return err
	}
	if c.assumedWith != nil {
		return c.explainRole(err)
	}
	api, answered := errors.AsType[smithy.APIError](err)
	_, process := errors.AsType[*processcreds.ProviderError](err)
	_, loginFailed := errors.AsType[loginError](err)
	// Credentials that worked before have lapsed, and so has a sign-in that fails without asking a service.
	signInEnded := c.signIn != "" && !answered
	switch {
	case workedBefore, signInEnded, loginFailed, answered && expiredCodes[api.ErrorCode()]:
		return &resource.Error{
			Kind:     resource.Expired,
			Executed: resource.No,
			Err:      fmt.Errorf("%w; next: %s", err, c.renewRoot()),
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
func (c *credentials) explainRole(err error) error {
	if source, ok := errors.AsType[sourceError](err); ok {
		return c.assumedWith.explain(&credentialsError{source.error})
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
	failure := c.failure.Load()
	if failure == nil && c.own().needsMFA {
		return "start Reclaim again, and enter a new MFA code"
	}
	if failure != nil {
		if cause, ok := errors.AsType[*SignInError](failure); ok {
			return cause.Next
		}
	}
	return c.own().renewRoot()
}

// own returns the user's own credentials, without the roles that Reclaim itself assumes.
func (c *credentials) own() *credentials {
	for c.assumedWith != nil {
		c = c.assumedWith
	}
	return c
}

// renewRoot tells the user how to renew the credentials at the start of the profile's chain.
func (c *credentials) renewRoot() string {
	signIn := c.signIn
	profile := c.root
	switch c.cache.sourceName() {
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

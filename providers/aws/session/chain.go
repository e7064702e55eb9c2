package session

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/ec2rolecreds"
	"github.com/aws/aws-sdk-go-v2/credentials/endpointcreds"
	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"
	"github.com/aws/aws-sdk-go-v2/credentials/processcreds"
	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/sts"

	"reclaim/engine/support/signin"
)

// A chain is the way to a profile's keys: a root source, and then any number of roles. The SDK resolves the profile,
// and the chain records the links that the SDK chooses. Each link then gets a KeyCache of its own, so that renewing a
// role does not repeat the prompt of an earlier link.
type chain struct {
	root  aws.CredentialsProvider      // the SDK's source for the first role; nil without roles
	roles []stscreds.AssumeRoleOptions // in the order in which they are assumed
	sso   ssoSession
	at    endpoint
}

// recorders returns the options through which the SDK reports the links.
func (ch *chain) recorders() []func(*config.LoadOptions) error {
	return []func(*config.LoadOptions) error{
		config.WithAssumeRoleCredentialOptions(ch.addRole),
		config.WithSSOProviderOptions(func(o *ssocreds.Options) { ch.sso.role = *o }),
		config.WithSSOTokenProviderOptions(func(o *ssocreds.SSOTokenProviderOptions) { ch.sso.tokens = *o }),
	}
}

func (ch *chain) addRole(o *stscreds.AssumeRoleOptions) {
	// The SDK refuses mfa_serial without a TokenProvider. role.assume sets the real one.
	o.TokenProvider = func() (string, error) { return "", signin.ErrNeedsPrompt }
	client, ok := o.Client.(*sts.Client)
	if !ok { // The SDK first validates the options without a client.
		return
	}
	if ch.root == nil {
		ch.root = client.Options().Credentials
	}
	ch.roles = append(ch.roles, *o)
}

func (ch *chain) needsMFA() bool {
	return slices.ContainsFunc(ch.roles, func(o stscreds.AssumeRoleOptions) bool { return o.SerialNumber != nil })
}

// build returns the cache of the last link. From the first link that can prompt, the command's connections share their
// keys. Other keys last only as long as their connection, so that a UI that stays open notices new credentials.
func (ch *chain) build(cfg aws.Config, signIns *signin.Coordinator) *KeyCache {
	profile := rootProfile(cfg)
	source, canPrompt := ch.rootSource(cfg, signIns)
	path := []string{profile.Profile, profile.CredentialProcess}
	link := func(parent *KeyCache, fetch keySource, canAsk bool) *KeyCache {
		state := &keyState{}
		if canPrompt {
			state = signin.Shared[keyState](signIns, fmt.Sprintf("%q", path))
		}
		return &KeyCache{keyState: state, fetch: fetch, canAsk: canAsk, parent: parent, signIns: signIns}
	}
	cache := link(nil, source, canPrompt)
	for _, o := range ch.roles {
		canPrompt = canPrompt || o.SerialNumber != nil
		path = append(path, o.RoleARN, o.RoleSessionName, aws.ToString(o.ExternalID), aws.ToString(o.SerialNumber))
		cache = link(cache, role{options: o, source: cache, at: ch.at}.fetch, o.SerialNumber != nil)
	}
	return cache
}

func (ch *chain) rootSource(cfg aws.Config, signIns *signin.Coordinator) (_ keySource, canPrompt bool) {
	profile := rootProfile(cfg)
	provider := cmp.Or(ch.root, cfg.Credentials)
	var source keySource
	switch {
	case aws.IsCredentialsProvider(provider, (*processcreds.Provider)(nil)):
		return process{command: profile.CredentialProcess, signIns: signIns}.fetch, true
	case aws.IsCredentialsProvider(provider, (*logincreds.Provider)(nil)):
		source = login{session: profile.LoginSession, region: profile.Region, cfg: cfg, signIns: signIns}.fetch
	case ch.sso.tokens.Client != nil:
		ch.sso.signIns = signIns
		ch.sso.network = ch.at.network
		source = ch.sso.fetch
	default:
		source = sdkSource(provider)
	}
	return func(ctx context.Context, r keyRequest) (aws.Credentials, error) {
		return inTime(ctx, func(ctx context.Context) (aws.Credentials, error) { return source(ctx, r) })
	}, false
}

// sdkSource asks a provider of the SDK, and bypasses the provider's cache. Instance and container roles keep that
// cache, which already renews them early, and outlasts an outage of the metadata service.
func sdkSource(provider aws.CredentialsProvider) keySource {
	cache, isCached := provider.(*aws.CredentialsCache)
	keepsCache := aws.IsCredentialsProvider(provider, (*ec2rolecreds.Provider)(nil)) ||
		aws.IsCredentialsProvider(provider, (*endpointcreds.Provider)(nil))
	return func(ctx context.Context, r keyRequest) (aws.Credentials, error) {
		if isCached && (r.isEarly || !keepsCache) {
			cache.Invalidate()
		}
		return provider.Retrieve(ctx)
	}
}

// chosenProfile returns the profile that the SDK has read. The result is empty if there is none.
func chosenProfile(cfg aws.Config) *config.SharedConfig {
	for _, source := range cfg.ConfigSources {
		if profile, ok := source.(config.SharedConfig); ok {
			return &profile
		}
	}
	return &config.SharedConfig{}
}

// rootProfile follows source_profile to the profile that has credentials of its own.
func rootProfile(cfg aws.Config) *config.SharedConfig {
	profile := chosenProfile(cfg)
	for profile.Source != nil {
		profile = profile.Source
	}
	return profile
}

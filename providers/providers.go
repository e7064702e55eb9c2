// Package providers lists the supported resource types and opens their providers.
//
// [Lookup] returns a schema by name, and [Open] the providers for a run. Everything is built on first use,
// so a stack of local types needs no AWS configuration.
package providers

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"time"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/custom"
	"reclaim/providers/aws/inventory"
	"reclaim/providers/aws/lookup"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/session"
	"reclaim/providers/std/fs"
)

// Lookup returns a type's shared, read-only schema, or false if it is unsupported. Types that are not native use Cloud Control.
func Lookup(typ string) (*resource.Schema, bool) {
	if s, ok := nativeSchema(typ); ok {
		return s, true
	}
	if resource.IsCustom(typ) {
		return custom.Schema(typ)
	}
	return cloudcontrol.Schema(typ)
}

// Names returns the name of every supported type, sorted.
func Names() []string {
	all := slices.Concat(Native(), registry.Names())
	slices.Sort(all)
	return slices.Compact(all)
}

// Refused says why an AWS type is unsupported, or "" if the type is unknown.
func Refused(typ string) string {
	if resource.IsCustom(typ) {
		return "After Custom:: use 1 to 60 letters, digits, _, @ and -"
	}
	if t, ok := registry.Lookup(typ); ok && !t.Managed() {
		return "Cloud Control could not create this type when this version of Reclaim was built. If a plan refuses the " +
			"type too, create the resource separately and pass it as a parameter"
	}
	return ""
}

// Config says where providers are opened.
type Config struct {
	Region  string // --region; empty leaves it to the SDK's chain
	Profile string // --profile; empty leaves it to the SDK's chain
	Role    string // --role-arn; empty assumes none
	Machine string // ID of this machine, part of the keys of local types
	// MinWindow raises shorter consistency windows of cloud types (--visibility-delay).
	MinWindow time.Duration
	// MaxCall and MaxWindow shorten the call deadlines and the consistency windows of native types, unless they are zero.
	MaxCall, MaxWindow time.Duration
	// Timeouts replace the deadlines of types (--timeout).
	Timeouts map[string]time.Duration
	// Pace is shared by all clouds of a process (--parallel). If it is nil, the cloud gets one of its own.
	Pace *pace.Control
	// BucketTags returns the tags for a new bucket of Reclaim's own. It may be nil.
	BucketTags func() map[string]string
	// Transport replaces the network, for a simulated cloud in the same process. It may be nil.
	Transport http.RoundTripper
}

// Cloud implements resource.Cloud. It is safe for concurrent use.
type Cloud struct {
	machine   string
	minWindow time.Duration
	maxCall   time.Duration
	maxWindow time.Duration
	timeouts  map[string]time.Duration
	aws       *session.Session // nil when every type is local
	lookup    *lookup.Reader   // with aws
	probe     hollowProbe

	mu        sync.Mutex
	providers map[string]resource.Provider
	custom    *custom.Client  // nil until a custom type is used
	publisher asset.Publisher // nil until first used
	asked     map[string]bool // types that AWS was asked for
}

// Open returns the providers for these types without calling AWS. It reads the AWS configuration only if a type needs it.
// An unknown type does, because it may be newer than this program.
func Open(ctx context.Context, c Config, types []string) (*Cloud, error) {
	out := &Cloud{
		machine:   c.Machine,
		minWindow: c.MinWindow,
		maxCall:   c.MaxCall,
		maxWindow: c.MaxWindow,
		timeouts:  c.Timeouts,
		providers: map[string]resource.Provider{},
		asked:     map[string]bool{},
	}
	out.add(fs.Providers(c.Machine)...)
	if !slices.ContainsFunc(types, inAWS) {
		return out, nil
	}
	config := session.Config{Region: c.Region, Profile: c.Profile, Role: c.Role, Pace: c.Pace, Transport: c.Transport,
		BucketTags: c.BucketTags}
	s, err := session.Open(ctx, config)
	if err != nil {
		return nil, err
	}
	out.aws = s
	out.lookup = lookup.New(s, config)
	return out, nil
}

// inAWS reports whether a type needs a session. An unknown one may be newer than this program, so it does.
func inAWS(typ string) bool {
	s, ok := Lookup(typ)
	return !ok || !s.Local
}

// add registers providers, with the user's deadlines and consistency window in their schemas.
func (c *Cloud) add(all ...resource.Provider) {
	for _, p := range all {
		s := shortened(timed(p.Schema(), c.timeouts), c.maxCall, c.maxWindow)
		c.providers[s.Type] = raise(withSchema(p, s), c.minWindow)
	}
}

// Provider implements resource.Cloud.
func (c *Cloud) Provider(typ string) (resource.Provider, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p, ok := c.providers[typ]; ok {
		return p, true
	}
	if c.aws == nil {
		return nil, false
	}
	s, ok := Lookup(typ)
	if !ok {
		s, ok = c.newer(typ)
	}
	if !ok {
		return nil, false
	}
	_, isNative := native.Types[typ]
	switch {
	case resource.IsCustom(typ):
		if c.custom == nil {
			c.custom = custom.Open(c.aws)
		}
		c.providers[typ] = c.custom.Provider(timed(s, c.timeouts))
	case typ == "AWS::S3::Bucket":
		c.add(custom.AutoDelete(c.aws, native.Open(c.aws, typ)))
	case isNative:
		c.add(native.Open(c.aws, typ))
	default:
		c.providers[typ] = withRolloutProvider(c.aws, cloudcontrol.Provider(c.aws, widened(timed(s, c.timeouts), c.minWindow)))
	}
	return c.providers[typ], true
}

// Verify implements resource.Cloud. Without a cloud the scope is this machine.
func (c *Cloud) Verify(ctx context.Context) (resource.Scope, error) {
	if c.aws == nil {
		return resource.Scope{Partition: resource.LocalPartition, Account: c.machine}, nil
	}
	return c.aws.Verify(ctx)
}

// Machine implements resource.Cloud.
func (c *Cloud) Machine() string { return c.machine }

var _ resource.Answerer = (*Cloud)(nil)

// Answer implements resource.Answerer.
func (c *Cloud) Answer(ctx context.Context, questions []resource.Lookup) (map[resource.Lookup]resource.Answer, error) {
	if c.lookup == nil {
		return nil, nil
	}
	return c.lookup.Answer(ctx, questions)
}

var _ resource.Lister = (*Cloud)(nil)

// Inventory implements resource.Lister. It is nil without a cloud.
func (c *Cloud) Inventory(ctx context.Context, stack string) resource.Inventory {
	if c.aws == nil {
		return nil
	}
	return inventory.New(ctx, c.aws, stack)
}

var _ resource.Vault = (*Cloud)(nil)

// Secrets implements resource.Vault.
func (c *Cloud) Secrets(ctx context.Context, references []string) (map[string]string, error) {
	if c.lookup == nil {
		return nil, errors.New("the stack has local types only")
	}
	return c.lookup.Secrets(ctx, references)
}

var _ resource.Expirer = (*Cloud)(nil)

// Expires implements resource.Expirer.
func (c *Cloud) Expires(ctx context.Context) (time.Time, bool) {
	if c.aws == nil {
		return time.Time{}, false
	}
	return c.aws.Expires(ctx)
}

// AwaitSignIn implements deploy.SignInWaiter.
func (c *Cloud) AwaitSignIn(ctx context.Context) {
	if c.aws != nil {
		c.aws.AwaitSignIn(ctx)
	}
}

// Caller returns the ARN of the signed-in user or role, once Verify has run.
func (c *Cloud) Caller() string {
	if c.aws == nil {
		return ""
	}
	return c.aws.Caller()
}

// AsksForCode implements resource.Expirer.
func (c *Cloud) AsksForCode() bool { return c.aws != nil && c.aws.AsksForCode() }

// Renew implements resource.Expirer.
func (c *Cloud) Renew() string {
	if c.aws == nil {
		return ""
	}
	return c.aws.Renew()
}

// Package session connects providers to AWS.
//
// [Open] reads the configuration, [Session.Verify] confirms account and region, and [Service.Call] sends an operation.
// Every error says whether the request took effect. That comes from the wire and the error code, never from the message.
package session

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/sts"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/pace"
	"reclaim/engine/support/trace"
)

// SimHeader is how a simulated cloud names itself, so that its scope stays the same when its port changes.
const SimHeader = "X-Reclaim-Sim"

// simID restricts a simulator's name, because it ends up in keys and on screen.
var simID = lazy.Regexp(`^[A-Za-z0-9-]{1,64}$`)

// Config selects where calls go. Empty fields leave it to the SDK's own chain (environment, shared files).
type Config struct {
	Region  string // --region
	Profile string // --profile
	Role    string // --role-arn: assumed with the credentials that the rest selects

	Pace      *pace.Control     // shared by the whole process; nil gives the session one of its own
	Transport http.RoundTripper // replaces the network; may be nil

	BucketTags func() map[string]string // see Session.BucketTags; may be nil
}

// Session is a loaded AWS configuration. It is safe for concurrent use.
type Session struct {
	cfg      aws.Config
	creds    *credentials
	sts      *sts.Client
	stsCalls *Service
	clock    *Clock
	tracer   *trace.Tracer
	pace     *pace.Control

	// These are shared with the sessions that derive from this one.
	readOnly    *atomic.Bool
	rateLimited *atomic.Bool // the endpoint is AWS, or simulates its rate limits
	bucketTags  func() map[string]string

	unsimulatedCloudControl atomic.Bool // see NoteCloudControl

	// verifying is held while Verify asks STS. It is no mutex, because that call may wait for a prompt.
	verifying chan struct{}

	mu        sync.Mutex
	endpoints map[string]string // service name to the host of its endpoint, or "" if it is AWS's own
	verified  resource.Scope
	key       string // the credentials that were verified, or ""
	caller    string // ARN
}

// Open reads the configuration. It calls no service; Verify does.
func Open(ctx context.Context, c Config) (*Session, error) {
	loaded, err := Load(ctx, c)
	if err != nil {
		return nil, err
	}
	cfg := loaded.Config
	if cfg.Region == "" {
		return nil, errors.New("no AWS region: pass --region, set AWS_REGION, or set region in the profile (aws configure)")
	}
	cfg.Retryer = func() aws.Retryer { return newRetryer(cfg.RetryMode, cfg.RetryMaxAttempts) }
	s := &Session{
		cfg:        cfg,
		clock:      &Clock{},
		tracer:     trace.From(ctx),
		readOnly:   new(atomic.Bool),
		endpoints:  map[string]string{},
		bucketTags: c.BucketTags,
	}
	s.pace = cmp.Or(c.Pace, pace.New(pace.DefaultParallel))
	s.creds = newCredentials(c, loaded)
	s.cfg.Credentials = s.creds
	// The SDK sets its socket timeouts only on a client that is not wrapped, so let it build one first.
	network := limited{keepingConnections(sts.NewFromConfig(cfg).Options().HTTPClient), readLimit}
	s.cfg.HTTPClient = admitted{&client{next: network}, s.pace}
	s.openSTS()
	s.rateLimited = new(atomic.Bool)
	s.rateLimited.Store(customHost(s.sts.Options().BaseEndpoint) == "")
	return s.Derive(s.Region(), c.Role, ""), nil
}

func (s *Session) openSTS() {
	s.verifying = make(chan struct{}, 1)
	s.sts = sts.NewFromConfig(s.cfg)
	s.stsCalls = s.Service("STS", s.sts.Options().BaseEndpoint, nil)
}

// AWS returns the SDK's configuration: credentials, retryer and HTTP client.
func (s *Session) AWS() aws.Config { return s.cfg }

// Clock returns the clock for signatures.
func (s *Session) Clock() *Clock { return s.clock }

// Region returns the region calls go to.
func (s *Session) Region() string { return s.cfg.Region }

// Service registers a service's configured endpoint for Verify, and its error codes for Call.
func (s *Session) Service(name string, endpoint *string, codes map[string]resource.Kind) *Service {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endpoints[name] = customHost(endpoint)
	return &Service{codes: codes, creds: s.creds, caller: s.Caller, readOnly: s.readOnly}
}

// Verify returns the scope that calls go to. It asks STS again whenever the credentials change (S2).
func (s *Session) Verify(ctx context.Context) (resource.Scope, error) {
	creds, err := s.creds.Retrieve(ctx)
	if err != nil {
		return resource.Scope{}, s.creds.explain(err)
	}
	key := creds.AccessKeyID + "\x00" + creds.SessionToken
	s.mu.Lock()
	host, err := oneHost(s.endpoints)
	s.mu.Unlock()
	if err != nil {
		return resource.Scope{}, err
	}
	if scope, ok := s.scopeOf(key); ok {
		return scope, nil
	}
	select {
	case s.verifying <- struct{}{}:
		defer func() { <-s.verifying }()
	case <-ctx.Done():
		return resource.Scope{}, ctx.Err()
	}
	if scope, ok := s.scopeOf(key); ok { // Another call has asked meanwhile.
		return scope, nil
	}
	scope, caller, err := s.ask(ctx, host)
	if err != nil {
		return resource.Scope{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.key = key
	s.verified = scope
	s.caller = caller
	return scope, nil
}

// scopeOf returns the scope of the credentials with this key, if those were verified last.
func (s *Session) scopeOf(key string) (resource.Scope, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.verified, s.key == key
}

// Verified returns the scope that was verified last, without asking; false before the first time.
func (s *Session) Verified() (resource.Scope, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.verified, s.key != ""
}

// Caller returns the ARN of the user or role that Verify saw last.
func (s *Session) Caller() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.caller
}

// Expires returns when the current credentials expire, or false if that is unknown. A role lasts as long as those that assume it again.
func (s *Session) Expires(ctx context.Context) (time.Time, bool) {
	creds, err := s.creds.own().Retrieve(ctx)
	return creds.Expires, err == nil && creds.CanExpire
}

// Renew tells the user how to renew the credentials.
func (s *Session) Renew() string { return s.creds.renew() }

// AsksForCode reports whether renewing the credentials needs an MFA code.
func (s *Session) AsksForCode() bool { return s.creds.own().needsMFA }

// ask reads the scope from STS. host is "" for AWS. A simulator gives a stable name instead of host and port.
func (s *Session) ask(ctx context.Context, host string) (_ resource.Scope, caller string, _ error) {
	var out *sts.GetCallerIdentityOutput
	reply, err := s.stsCalls.Call(ctx, "GetCallerIdentity", func(ctx context.Context) (err error) {
		withRetries := func(o *sts.Options) { o.Retryer = s.Retryer(ctx, "STS") }
		out, err = s.sts.GetCallerIdentity(ctx, &sts.GetCallerIdentityInput{}, withRetries)
		return err
	})
	unreachable := host != "" && reply.Status == 0 && !resource.Interrupted(err)
	if e, ok := errors.AsType[*resource.Error](err); ok && unreachable {
		e.Err = fmt.Errorf("%w. Is the server at AWS_ENDPOINT_URL running?", e.Err)
	}
	if err != nil {
		return resource.Scope{}, "", err
	}
	id, err := arn.Parse(aws.ToString(out.Arn))
	complete := err == nil && id.Partition != "" && id.AccountID != ""
	if !complete || id.AccountID != aws.ToString(out.Account) {
		return resource.Scope{}, "", Invalid("GetCallerIdentity", "account and ARN do not say who the caller is")
	}
	if reply.Header.Get(SimLimitsHeader) != "" {
		s.rateLimited.Store(true)
	}
	scope := resource.Scope{Partition: id.Partition, Account: id.AccountID, Region: s.cfg.Region, Endpoint: host}
	if sim := reply.Header.Get(SimHeader); host != "" && simID().MatchString(sim) {
		scope.Endpoint = "sim-" + strings.TrimPrefix(sim, "sim-")
	}
	return scope, id.String(), nil
}

// oneHost requires all services to share an endpoint, because one caller identity cannot verify several.
func oneHost(endpoints map[string]string) (string, error) {
	host := endpoints["STS"]
	for _, name := range slices.Sorted(maps.Keys(endpoints)) {
		if endpoints[name] != host {
			return "", fmt.Errorf("verify AWS scope: %s goes to %s but STS to %s; set AWS_ENDPOINT_URL alone, so that all services go to one place",
				name, cmp.Or(endpoints[name], "AWS"), cmp.Or(host, "AWS"))
		}
	}
	return host, nil
}

// awsDomains end the host names of AWS's own endpoints, VPC endpoints included.
var awsDomains = []string{
	".amazonaws.com", ".api.aws",
	".amazonaws.com.cn", ".api.amazonwebservices.com.cn",
	".amazonaws.eu", ".api.amazonwebservices.eu",
	".c2s.ic.gov", ".api.aws.ic.gov",
	".sc2s.sgov.gov", ".api.aws.scloud",
	".cloud.adc-e.uk", ".api.cloud-aws.adc-e.uk",
	".csp.hci.ic.gov", ".api.aws.hci.ic.gov",
}

// customHost returns host:port of an endpoint that is not AWS's own, else "".
func customHost(endpoint *string) string {
	if aws.ToString(endpoint) == "" {
		return ""
	}
	u, err := url.Parse(*endpoint)
	if err != nil || u.Host == "" {
		return *endpoint
	}
	name := strings.ToLower(u.Hostname())
	if slices.ContainsFunc(awsDomains, func(d string) bool { return strings.HasSuffix(name, d) }) {
		return ""
	}
	return strings.ToLower(u.Host)
}

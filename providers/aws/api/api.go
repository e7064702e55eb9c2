// Package api calls AWS operations by name, with plain values as members.
//
// Describe a [Service], [Open] a client and send a [Request]. The package knows protocols but no service.
// A request that is marked Once reaches the service at most once, because a repeated create may make a second object.
// Credentials, signing, retries and HTTP come from the SDK. Its generated clients do not fit, because a type's table names its calls as text.
package api

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"net/http"
	neturl "net/url"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws/retry"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
	"github.com/aws/smithy-go"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/trace"
	"reclaim/providers/aws/hosts"
	"reclaim/providers/aws/session"
)

// Service describes how to call one service.
type Service struct {
	ID      string // the SDK's name: "SQS"
	Host    string // the start of its usual host names: "sqs". Run `make hosts` after adding a service
	Signing string // its name in signatures; "" for Host
	Speaks  Protocol
	Codes   map[string]resource.Kind // error codes specific to this service
	// Messages classifies refusals by a part of their text, where one code has several meanings.
	Messages map[string]resource.Kind
	// Region says where a request goes, by its members; nil or "" for the session's region.
	Region func(members value.Map) string
	// Quotas are for a service whose operations share a rate limit, or that must not even be tried at full speed.
	Quotas session.Quotas
}

// Client calls one service.
type Client struct {
	Service
	Session *session.Session

	svc      *session.Service
	endpoint *string // from configuration; nil for AWS's own
	signer   *v4.Signer
	sender   smithyhttp.ClientHandler
}

// Open returns a client. It calls nothing.
func Open(s *session.Session, service Service) *Client {
	at := s.Endpoint(service.ID)
	return &Client{
		Service:  service,
		Session:  s,
		svc:      s.Service(service.ID, at, service.Codes),
		endpoint: at,
		signer:   v4.NewSigner(func(o *v4.SignerOptions) { o.DisableURIPathEscaping = service.isS3() }),
		sender:   smithyhttp.NewClientHandlerWithOptions(s.AWS().HTTPClient),
	}
}

// Request is one call of an operation.
type Request struct {
	Operation string
	Method    string        // REST only: "GET"
	Path      string        // REST only: escaped, with its query
	Members   value.Map     // the input
	Body      []byte        // REST XML only: the document
	Stream    io.ReadSeeker // REST XML only: Size bytes to send in place of Body
	Size      int64
	Header    map[string]string
	Once      bool // retried only until an attempt gets a connection (S10, S20)

	// Timeout limits each attempt, without the wait for its turn under a quota. If it is 0, only the context does.
	Timeout time.Duration

	// ReadLimit is the number of bytes after which a response is cut off. If it is 0, the whole response is read.
	ReadLimit int64

	// PresignedURL is a URL from Presign, to which the request is sent without credentials. Path then only labels the trace.
	PresignedURL string
}

// Call sends a request and returns the members of the response.
func (c *Client) Call(ctx context.Context, r Request) (value.Map, session.Reply, error) {
	var answer value.Map
	reply, err := c.svc.Call(ctx, r.Operation, func(ctx context.Context) (err error) {
		answer, err = c.send(ctx, &r)
		return err
	})
	if err == nil {
		return answer, reply, nil
	}
	for part, kind := range c.Messages {
		if e := session.Typed(err); e.Kind == resource.Rejected && strings.Contains(e.Error(), part) {
			e.Kind = kind
		}
	}
	return nil, reply, err
}

// EntryError classifies an entry that failed inside a successful response. done says whether other entries took effect.
func (c *Client) EntryError(operation, code string, r session.Reply, done resource.Tri, cause error) error {
	return c.svc.Entry(operation, code, r, done, cause)
}

// send makes the attempts of one call, each within the session's limits and each recorded in the trace.
func (c *Client) send(ctx context.Context, r *Request) (value.Map, error) {
	at, region, err := c.locate(r)
	if err != nil {
		return nil, err
	}
	req, err := c.request(r, cmp.Or(r.PresignedURL, at))
	if err != nil {
		return nil, err
	}
	retryer := c.Session.Retryer(ctx, c.ID)
	if r.Once {
		retryer = session.WhileUnsent(ctx, retryer)
	}
	attempts := retry.NewAttemptMiddleware(retryer, smithyhttp.RequestCloner)
	var answer value.Map
	paced := session.Attempt{Service: c.ID, Region: region, Operation: r.Operation, Quotas: c.Quotas}
	attempt := func(ctx context.Context, in middleware.FinalizeInput) (middleware.FinalizeOutput, middleware.Metadata, error) {
		err := c.Session.Paced(ctx, paced, func() (err error) {
			began := time.Now()
			var resp *http.Response
			answer, resp, err = c.attempt(ctx, r, in.Request.(*smithyhttp.Request), region) //nolint:bodyclose // attempt has closed it
			c.Session.Tracer().Record(ctx, session.Outcome(c.traced(r, region, began, answer), resp, err))
			return err
		})
		return middleware.FinalizeOutput{}, middleware.Metadata{}, err
	}
	_, _, err = attempts.HandleFinalize(ctx, middleware.FinalizeInput{Request: req}, middleware.FinalizeHandlerFunc(attempt))
	return answer, err
}

// traced describes an attempt for the trace. An object's bytes stay out of it.
func (c *Client) traced(r *Request, region string, began time.Time, answer value.Map) trace.Call {
	call := trace.Call{Service: c.ID, Operation: r.Operation, Region: region, Began: began, Path: r.Path}
	if c.Speaks.bytes || !c.Session.Tracer().Writing() {
		return call
	}
	members := r.Members
	if len(r.Body) > 0 {
		members, _ = decodeXML(r.Body) // a body that is no XML is left out
	}
	if len(members) > 0 {
		call.Request = value.OfMap(members)
	}
	if len(answer) > 0 {
		call.Answer = value.OfMap(answer)
	}
	return call
}

// locate returns the URL of a request's path, and the region to sign for.
func (c *Client) locate(r *Request) (url, region string, err error) {
	region = c.Session.Region()
	if c.Region != nil {
		region = cmp.Or(c.Region(r.Members), region)
	}
	path := "/" + strings.TrimPrefix(r.Path, "/")
	if c.endpoint != nil {
		return strings.TrimSuffix(*c.endpoint, "/") + path, region, nil
	}
	own, err := hosts.Find(c.ID, c.Host, region, c.Session.Variant())
	if err != nil {
		return "", "", err
	}
	if c.isS3() {
		own.Host, path = hosts.ForBucket(own.Host, path)
	}
	return "https://" + own.Host + path, own.SigningRegion, nil
}

func (s Service) isS3() bool { return s.Host == "s3" }

// request builds the unsigned request.
func (c *Client) request(r *Request, at string) (*smithyhttp.Request, error) {
	req := smithyhttp.NewStackRequest().(*smithyhttp.Request)
	body, err := c.Speaks.encode(req.Header, r)
	if err != nil {
		return nil, err
	}
	plain, err := http.NewRequest(cmp.Or(r.Method, http.MethodPost), at+c.Speaks.query(r), nil)
	if err != nil {
		return nil, err
	}
	req.Method = plain.Method
	req.URL = plain.URL
	for name, text := range r.Header {
		req.Header.Set(name, text)
	}
	if r.Size > 0 {
		req.ContentLength = r.Size
		return req.SetStream(r.Stream)
	}
	if len(body) == 0 {
		return req, nil
	}
	req.ContentLength = int64(len(body))
	return req.SetStream(bytes.NewReader(body))
}

// sign adds the signature headers to a request, and returns the time for which it signed.
func (c *Client) sign(ctx context.Context, req *smithyhttp.Request, region string) (time.Time, error) {
	creds, err := c.Session.AWS().Credentials.Retrieve(ctx)
	if err != nil {
		return time.Time{}, err
	}
	hash, err := hashOf(req)
	if err != nil {
		return time.Time{}, err
	}
	req.Header.Set("X-Amz-Content-Sha256", hash)
	now := c.Session.Clock().Now()
	return now, c.signer.SignHTTP(ctx, creds, req.Request, hash, cmp.Or(c.Signing, c.Host), region, now)
}

// attempt signs the request, sends it and reads the response. That is nil if none came.
func (c *Client) attempt(ctx context.Context, r *Request, req *smithyhttp.Request, region string) (value.Map, *http.Response, error) {
	req.Header.Set("User-Agent", c.Session.Tracer().UserAgent(ctx))
	signedAt := c.Session.Clock().Now()
	if r.PresignedURL == "" {
		var err error
		signedAt, err = c.sign(ctx, req, region)
		if err != nil {
			return nil, nil, err
		}
	}
	if r.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, r.Timeout)
		defer cancel()
	}
	got, _, err := c.sender.Handle(ctx, req)
	if network, ok := errors.AsType[*neturl.Error](err); ok && r.PresignedURL != "" {
		network.URL, _, _ = strings.Cut(network.URL, "?") // The query contains the signature and the session token.
	}
	if err != nil {
		return nil, nil, err
	}
	resp := got.(*smithyhttp.Response)
	defer resp.Body.Close()
	text, err := io.ReadAll(io.LimitReader(resp.Body, cmp.Or(r.ReadLimit, math.MaxInt64)))
	if err != nil {
		return nil, resp.Response, &smithy.DeserializationError{Err: err}
	}
	if resp.StatusCode == http.StatusOK && c.Speaks.failedLate(text) {
		resp.StatusCode = http.StatusInternalServerError // so that it is retried like any other server error
	}
	if resp.StatusCode >= 300 {
		refusal := &smithyhttp.ResponseError{Response: resp, Err: c.Speaks.refusal(resp.Header, text)}
		return nil, resp.Response, c.Session.Clock().Correct(refusal, signedAt, resp.Header)
	}
	answer, err := c.Speaks.decode(text)
	if err != nil {
		return nil, resp.Response, &smithy.DeserializationError{Err: err}
	}
	return answer, resp.Response, nil
}

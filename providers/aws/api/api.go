// Package api calls AWS operations by name, with plain values as members.
//
// Describe a [Service], [Open] a client and send a [Request]. The package knows protocols but no service.
// Credentials, signing, retries and HTTP come from the SDK. Its generated clients would each add up to 3 MB to the program.
package api

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
	"github.com/aws/smithy-go"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
)

// Service describes how to call one service.
type Service struct {
	ID      string // the SDK's name: "SQS"
	Host    string // first label of the host name: "sqs"
	Signing string // its name in signatures; "" for Host
	Speaks  Protocol
	Codes   map[string]resource.Kind // error codes specific to this service
	// Messages classifies refusals by a part of their text, where one code has several meanings.
	Messages map[string]resource.Kind
	// Global returns the one endpoint of a service without regions, and the region to sign for.
	Global func(region string, fips, dualStack bool) (host, signing string)
	// Region says where a request goes, by its members; nil or "" for the session's region.
	Region func(members value.Map) string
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
	return &Client{Service: service, Session: s, svc: s.Service(service.ID, at, service.Codes), endpoint: at,
		signer: v4.NewSigner(func(o *v4.SignerOptions) { o.DisableURIPathEscaping = service.Host == "s3" }),
		sender: smithyhttp.NewClientHandlerWithOptions(s.AWS().HTTPClient)}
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
	Once      bool // never retried (S10, S20)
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

func (c *Client) send(ctx context.Context, r *Request) (value.Map, error) {
	at, region, err := c.locate(ctx, r)
	if err != nil {
		return nil, err
	}
	req, err := c.request(r, at)
	if err != nil {
		return nil, err
	}
	var retryer aws.Retryer = aws.NopRetryer{}
	if !r.Once {
		retryer = c.Session.AWS().Retryer()
	}
	attempts := retry.NewAttemptMiddleware(retryer, smithyhttp.RequestCloner)
	var answer value.Map
	attempt := func(ctx context.Context, in middleware.FinalizeInput) (_ middleware.FinalizeOutput, _ middleware.Metadata, err error) {
		answer, err = c.attempt(ctx, in.Request.(*smithyhttp.Request), region)
		return
	}
	_, _, err = attempts.HandleFinalize(ctx, middleware.FinalizeInput{Request: req}, middleware.FinalizeHandlerFunc(attempt))
	return answer, err
}

// locate returns where a request goes, and the region to sign for.
func (c *Client) locate(ctx context.Context, r *Request) (url, region string, err error) {
	region = c.Session.Region()
	if c.Region != nil {
		region = cmp.Or(c.Region(r.Members), region)
	}
	switch {
	case c.endpoint != nil:
		return *c.endpoint, region, nil
	case c.Global != nil:
		fips, dualStack := c.Session.Variants()
		host, signing := c.Global(region, fips, dualStack)
		return "https://" + host, signing, nil
	}
	url, err = c.Session.OwnEndpoint(ctx, c.Host, region)
	return url, region, err
}

// request builds the unsigned request.
func (c *Client) request(r *Request, at string) (*smithyhttp.Request, error) {
	req := smithyhttp.NewStackRequest().(*smithyhttp.Request)
	body, err := c.Speaks.encode(req.Header, r)
	if err != nil {
		return nil, err
	}
	plain, err := http.NewRequest(cmp.Or(r.Method, http.MethodPost),
		strings.TrimSuffix(at, "/")+"/"+strings.TrimPrefix(r.Path, "/")+c.Speaks.query(r), nil)
	if err != nil {
		return nil, err
	}
	req.Method, req.URL = plain.Method, plain.URL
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

// attempt signs the request, sends it and reads the response.
func (c *Client) attempt(ctx context.Context, req *smithyhttp.Request, region string) (value.Map, error) {
	creds, err := c.Session.AWS().Credentials.Retrieve(ctx)
	if err != nil {
		return nil, err
	}
	hash, err := hashOf(req)
	if err != nil {
		return nil, err
	}
	req.Header.Set("X-Amz-Content-Sha256", hash)
	if err := c.signer.SignHTTP(ctx, creds, req.Request, hash, cmp.Or(c.Signing, c.Host), region, time.Now()); err != nil {
		return nil, err
	}
	got, _, err := c.sender.Handle(ctx, req)
	if err != nil {
		return nil, err
	}
	resp := got.(*smithyhttp.Response)
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return nil, &smithy.DeserializationError{Err: err}
	}
	if resp.StatusCode == http.StatusOK && c.Speaks.failedLate(text) {
		resp.StatusCode = http.StatusInternalServerError // so that it is retried like any other server error
	}
	if resp.StatusCode >= 300 {
		return nil, &smithyhttp.ResponseError{Response: resp, Err: c.Speaks.refusal(resp.Header, text)}
	}
	answer, err := c.Speaks.decode(text)
	if err != nil {
		return nil, &smithy.DeserializationError{Err: err}
	}
	return answer, nil
}

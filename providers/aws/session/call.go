package session

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/smithy-go/middleware"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
)

// Service classifies the errors of one service.
type Service struct {
	codes map[string]resource.Kind // the service's own error codes, before the common ones
	creds *credentials

	caller   func() string // see Session.Caller
	readOnly *atomic.Bool  // see Session.ForbidWrites
}

// Reply is a response's metadata.
type Reply struct {
	ServedAt  time.Time // the service's Date header; zero when there was no response
	RequestID string
	Status    int // HTTP status of the last response; 0 for none
	Header    http.Header
}

// Call runs send, which sends the operation with the context that it is given, and classifies its error. ctx limits the time, retries included.
func (s *Service) Call(ctx context.Context, operation string, send func(context.Context) error) (Reply, error) {
	if err := s.permit(ctx, operation); err != nil {
		return Reply{}, err
	}
	w := &watch{}
	err := send(context.WithValue(middleware.WithOperationName(ctx, operation), watchKey{}, w))
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil {
		if w.answered && rejectsKeys(err) {
			s.creds.cache.Reject(w.keys)
		}
		return w.last, s.classify(operation, err, w)
	}
	return w.last, nil
}

// watch observes all attempts of one call.
type watch struct {
	mu         sync.Mutex
	last       Reply
	answered   bool  // the last attempt got a response
	unanswered bool  // some attempt may have reached the service and got no response
	throttled  error // the last throttle that was retried

	keys aws.Credentials // that signed the last attempt
}

type watchKey struct{}

func (w *watch) sign(keys aws.Credentials) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.keys = keys
}

func (w *watch) throttle(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.throttled = err
}

// attempt records whether a request got a connection, and its response.
func (w *watch) attempt(connected bool, resp *http.Response) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.answered = resp != nil
	if resp == nil {
		w.unanswered = w.unanswered || connected
		return
	}
	if w.last.Status >= 500 {
		w.unanswered = true // an earlier attempt has an unknown outcome
	}
	w.last = Reply{Status: resp.StatusCode, Header: resp.Header, RequestID: requestID(resp.Header)}
	if at, err := http.ParseTime(resp.Header.Get("Date")); err == nil {
		w.last.ServedAt = at.UTC()
	}
}

// loseResponse records that the last attempt's response broke off.
func (w *watch) loseResponse() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.answered = false
	w.unanswered = true
	w.last = Reply{}
}

// nothingWasSent reports whether no attempt so far has had a connection or a response. The caller locks w.
func (w *watch) nothingWasSent() bool { return !w.unanswered && w.last.Status == 0 }

// nothingTookEffect reports whether each attempt so far was refused, or never left this machine. The caller locks w.
func (w *watch) nothingTookEffect() bool {
	refused := w.last.Status/100 == 4
	return !w.unanswered && (w.last.Status == 0 || refused)
}

// client wraps the SDK's HTTP client to observe each attempt, and has the crash points around changing calls.
type client struct{ next aws.HTTPClient }

// Do implements aws.HTTPClient.
func (c *client) Do(r *http.Request) (*http.Response, error) {
	ctx := r.Context()
	changing := !reads(middleware.GetOperationName(ctx))
	var connected atomic.Bool
	traced := httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	})
	sent := r.WithContext(traced)
	var err error
	sent.Body, err = bodyToSend(r)
	if err != nil {
		return nil, err
	}
	if changing {
		crash.At(ctx, crash.BeforeSend)
	}
	resp, err := c.next.Do(sent)
	if changing && resp != nil {
		crash.At(ctx, crash.AfterExecuted)
	}
	w, isWatched := ctx.Value(watchKey{}).(*watch)
	if !isWatched {
		return resp, err
	}
	w.attempt(connected.Load(), resp)
	if resp != nil {
		resp.Body = responseBody{resp.Body, w}
	}
	return resp, err
}

// responseBody turns a response that breaks off into a connection error, so that the call is retried and classified like
// one without a response. The SDK would take it for a complete response that cannot be decoded.
type responseBody struct {
	io.ReadCloser
	watch *watch
}

func (b responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err == nil || errors.Is(err, io.EOF) {
		return n, err
	}
	b.watch.loseResponse()
	return n, &smithyhttp.RequestSendError{Err: err}
}

// maxCopiedBody is the size of net/http's write buffer. A larger request needs several writes anyway.
const maxCopiedBody = 4 << 10

// bodyToSend returns a request's body. It copies a small one, because net/http sends the headers in a packet of their own
// unless it sees that the body is in memory.
func bodyToSend(r *http.Request) (io.ReadCloser, error) {
	if r.ContentLength <= 0 {
		return r.Body, nil
	}
	if r.ContentLength > maxCopiedBody {
		return body{r.Body}, nil
	}
	defer r.Body.Close()
	content, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, fmt.Errorf("read the request's body: %w", err)
	}
	return io.NopCloser(bytes.NewReader(content)), nil
}

// body hides the WriteTo of the SDK's request body, which fails once the SDK closes it at the first byte of the response.
// If net/http is still reading then, it drops the connection and loses the response of a call that took effect.
type body struct{ io.ReadCloser }

// reads reports whether an operation changes nothing, by its name.
func reads(operation string) bool {
	verbs := []string{"Get", "List", "Describe", "Filter", "BatchGet", "Scan"}
	return slices.ContainsFunc(verbs, func(verb string) bool { return strings.HasPrefix(operation, verb) })
}

// Pages calls page with the request for each page, which has the token in member, until page returns no token.
// A repeated token is an error: going on would never end, and stopping would look like absence.
func Pages(operation, member string, in value.Map, page func(in value.Map) (next string, err error)) error {
	seen := map[string]bool{}
	for {
		next, err := page(in)
		if err != nil || next == "" {
			return err
		}
		if seen[next] {
			return Invalid(operation, "the same page token came back twice")
		}
		seen[next] = true
		in = in.With(member, value.Of(next))
	}
}

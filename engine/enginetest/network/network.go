// Package network is a proxy for tests that kill the program during a call.
//
// A call that has arrived is executed even if its sender has died, as in AWS.
package network

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
)

// Call is a call that changes something, on its way to the cloud.
type Call struct {
	Operation string // "CreateRole"; "PUT /2015-03-31/functions" where the protocol sends no name

	request *http.Request
	forward func() *httptest.ResponseRecorder
	answer  *httptest.ResponseRecorder
}

// SenderIsGone reports whether nobody waits for the answer any more.
func (c *Call) SenderIsGone() bool { return c.request.Context().Err() != nil }

// Deliver hands the call to the cloud and keeps the answer.
func (c *Call) Deliver() { c.answer = c.forward() }

// Start puts a proxy in front of a cloud. carry gets each changing call, which is lost unless carry delivers it. Reads pass through.
func Start(cloud string, carry func(*Call)) (*httptest.Server, error) {
	to, err := url.Parse(cloud)
	if err != nil {
		return nil, fmt.Errorf("start a network in front of %s: %w", cloud, err)
	}
	proxy := httputil.NewSingleHostReverseProxy(to)
	proxy.ErrorLog = log.New(io.Discard, "", 0) // dead senders are expected
	return httptest.NewServer(&link{proxy: proxy, carry: carry}), nil
}

// Buffered reads each request to its end before a reverse proxy gets it. The server closes the request's body when the response
// begins. If the proxy is still reading then, it drops its connection and truncates the response.
func Buffered(proxy http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		buffer(r)
		proxy.ServeHTTP(w, r)
	}
}

// buffer returns the request's body, which stays readable.
func buffer(r *http.Request) []byte {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler) // its sender died while it wrote
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	return body
}

// link is the way from the program to the cloud.
type link struct {
	proxy http.Handler
	carry func(*Call)
}

func (l *link) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	operation, changing := operation(r, buffer(r))
	if !changing {
		l.proxy.ServeHTTP(w, r)
		return
	}
	c := &Call{
		Operation: operation,
		request:   r,
		forward: func() *httptest.ResponseRecorder {
			answer := httptest.NewRecorder()
			l.proxy.ServeHTTP(answer, r.WithContext(context.WithoutCancel(r.Context())))
			return answer
		},
	}
	l.carry(c)
	if c.answer == nil {
		panic(http.ErrAbortHandler) // The call is lost.
	}
	maps.Copy(w.Header(), c.answer.Header())
	w.WriteHeader(c.answer.Code)
	w.Write(c.answer.Body.Bytes()) // its sender may be gone
}

// operation names a request, and says whether it changes something: by its operation's name where the protocol sends one, else by its method.
func operation(r *http.Request, body []byte) (name string, changing bool) {
	_, name, _ = strings.Cut(r.Header.Get("X-Amz-Target"), ".")
	if form, err := url.ParseQuery(string(body)); name == "" && err == nil {
		name = form.Get("Action")
	}
	if name == "" {
		return r.Method + " " + r.URL.Path, r.Method != http.MethodGet && r.Method != http.MethodHead
	}
	for _, verb := range []string{"Get", "List", "Describe", "BatchGet"} {
		if strings.HasPrefix(name, verb) {
			return name, false
		}
	}
	return name, true
}

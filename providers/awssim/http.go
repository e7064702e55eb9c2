package awssim

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/netip"
	"time"
)

// Listen serves on addr in a goroutine and returns the URL to use as AWS_ENDPOINT_URL. The host must be 127.0.0.1: the
// simulator accepts every credential, so no other machine may reach it. Port 0 picks a free one.
func (s *Server) Listen(addr string) (url string, err error) {
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return "", fmt.Errorf("listen on %q: %w", addr, err)
	}
	if ip, err := netip.ParseAddr(host); err != nil || ip != netip.AddrFrom4([4]byte{127, 0, 0, 1}) {
		return "", fmt.Errorf("listen on %q: the simulated cloud accepts any credential, so it serves on 127.0.0.1 only", addr)
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return "", fmt.Errorf("listen on %q: %w", addr, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.http != nil {
		l.Close()
		return "", fmt.Errorf("listen on %q: already serving on another address", addr)
	}
	s.http = &http.Server{Handler: s, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute}
	s.serveOn(l)
	return "http://" + l.Addr().String(), nil
}

// serveOn accepts a listener's connections in a goroutine. The caller holds the lock.
func (s *Server) serveOn(l net.Listener) {
	s.socket = l
	go s.http.Serve(l) //nolint:errcheck // ends when the server or the listener is closed
}

// ServeHTTP answers the services' operations, and the admin paths under /_sim/.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !s.serve(w, r, s.closing) {
		panic(http.ErrAbortHandler) // net/http closes the connection without a byte of answer
	}
}

// RoundTrip implements http.RoundTripper. It needs no socket, so it also works on the clock of testing/synctest.
func (s *Server) RoundTrip(r *http.Request) (*http.Response, error) {
	ctx := r.Context()
	in := r.Clone(ctx)
	in.RequestURI = r.URL.RequestURI()
	in.Host = cmp.Or(r.Host, r.URL.Host)
	if in.Body == nil {
		in.Body = http.NoBody
	}
	defer in.Body.Close()
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	if s.isOffline() {
		return nil, errConnectionRefused
	}
	if trace := httptrace.ContextClientTrace(ctx); trace != nil && trace.GotConn != nil {
		trace.GotConn(httptrace.GotConnInfo{}) // tells the client that the request may have arrived
	}
	w := &recorder{header: http.Header{}, status: http.StatusOK}
	if !s.serve(w, in, nil) {
		return nil, cmp.Or(context.Cause(ctx), io.EOF)
	}
	return &http.Response{
		Request:       r,
		StatusCode:    w.status,
		Header:        w.header,
		ContentLength: int64(w.Len()),
		Body:          io.NopCloser(w),
	}, nil
}

// recorder collects a response. httptest's would link that package into the program.
type recorder struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorder) Header() http.Header    { return r.header }
func (r *recorder) WriteHeader(status int) { r.status = status }

// serve reports whether it answered. A delayed answer is dropped if the client leaves or stop closes.
func (s *Server) serve(w http.ResponseWriter, r *http.Request, stop <-chan struct{}) bool {
	w.Header().Set(SimHeader, s.ID())
	if s.cfg.LikeAWS {
		w.Header().Set(LimitsHeader, "aws")
	}
	w.Header().Set("Date", s.cfg.Now().UTC().Format(http.TimeFormat))
	if isAdmin(r) {
		s.admin.ServeHTTP(w, r)
		return true
	}
	x := s.readExchange(w, r)
	a := s.handle(x)
	a.wait += s.cfg.Latency
	if a.wait > 0 && !sleep(r.Context(), a.wait, stop) {
		s.unanswered(x)
		return false
	}
	if a.drop {
		return false
	}
	for k, v := range a.header {
		w.Header().Set(k, v)
	}
	w.Header().Set("Date", s.cfg.Now().UTC().Format(http.TimeFormat))
	w.WriteHeader(a.status)
	w.Write(a.body) // the client may be gone; the log says what was executed
	return true
}

// sleep reports whether all of d has passed.
func sleep(ctx context.Context, d time.Duration, stop <-chan struct{}) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
	case <-stop:
	}
	return false
}

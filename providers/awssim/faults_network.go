package awssim

import (
	"errors"
	"net"
	"syscall"
	"time"
)

var errConnectionRefused = &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}

// disconnect makes RoundTrip and the port of Listen refuse connections for d. Requests that have already arrived still
// get their responses. The caller holds the lock.
func (s *Server) disconnect(d time.Duration) {
	if s.offline || d <= 0 {
		return
	}
	s.offline = true
	time.AfterFunc(d, s.reconnect)
	if s.socket != nil {
		s.http.SetKeepAlivesEnabled(false) // This also closes the idle connections.
		s.listenErr = errors.Join(s.listenErr, s.socket.Close())
	}
}

// reconnect accepts connections again. If the server was closed meanwhile, net/http closes the new listener at once.
func (s *Server) reconnect() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.offline = false
	if s.socket == nil {
		return
	}
	l, err := net.Listen("tcp", s.socket.Addr().String())
	if err != nil {
		s.listenErr = errors.Join(s.listenErr, err)
		return
	}
	s.http.SetKeepAlivesEnabled(true)
	s.serveOn(l)
}

func (s *Server) isOffline() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.offline
}

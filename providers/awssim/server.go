package awssim

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
)

// SimHeader names the response header that carries the simulator's stable ID.
const SimHeader = "X-Reclaim-Sim"

// maxBody is the largest request body that is read, in bytes.
const maxBody = 10 << 20

// Config says which cloud to simulate. Its zero value is a usable, in-memory one.
type Config struct {
	Account   string                   // 12 digits; default 123456789012
	Region    string                   // for requests whose credential scope names none; default eu-west-1
	ID        string                   // stable ID in SimHeader; default: the state file's, else random
	Scale     float64                  // factor on every Delay and Lag; 0 is 1
	Lag       map[string]time.Duration // how long reads miss a new object, by signing name of the service
	Latency   time.Duration            // added to every answer
	Now       func() time.Time         // the cloud's clock; default time.Now
	StateFile string                   // optional; loaded at start and saved after each change, with the log in StateFile+".log"

	// LikeAWS gives the cloud the durations and rate limits of timing.txt. Without it, nearly all is quick and nothing is throttled.
	// It also refuses to deploy a REST API without methods.
	LikeAWS bool

	// Pessimistic makes the cloud refuse every call that AWS might refuse for a new or changing object, with an error
	// that no provider knows. It is for tests. pessimistic.go has the rules.
	Pessimistic bool

	// Strangers above 0 makes the account a used one, which starts with at least that many objects of other people.
	// It also lists its default network and AWS's own policies, and its reads have all that AWS's recorded answers have.
	Strangers int
}

// Server is the simulated cloud, an http.Handler. Its methods may be called from any goroutine.
type Server struct {
	cfg    Config
	admin  http.Handler
	states stateFiles
	macros sync.Map // Macro by name

	mu       sync.Mutex
	state    State
	log      []Request
	faults   []*armed
	sessions map[string]session // by access key

	restriction        *restriction // nil: callers may do everything
	requiresEncryption bool
	requiredTag        string // see RequireTag

	underWay map[string]time.Time     // until when a change holds up others of the same parent
	buckets  map[bucket]*rate.Limiter // see overLimit
	settled  int                      // number of leading requests that have started
	lateLogs []lateLog                // oldest first
	life     int                      // counts resets, which cancel pending requests
	saveErr  error                    // the first failure to save, returned by Close

	customHandler atomic.Pointer[func(*CustomRequest)]
	handling      atomic.Int32 // handlers that are running

	closing chan struct{}
	once    sync.Once
	late    sync.WaitGroup
	http    *http.Server

	socket    net.Listener // nil until Listen
	offline   bool         // see disconnect
	listenErr error        // a failure to listen again after a disconnect, returned by Close
}

// New creates a simulated cloud and loads its state file, if there is one. A state file of another version is an error.
func New(cfg Config) (*Server, error) {
	cfg.Account = cmp.Or(cfg.Account, "123456789012")
	if !accountShape().MatchString(cfg.Account) {
		return nil, fmt.Errorf("start simulated cloud: account %q is not 12 digits", cfg.Account)
	}
	cfg.Region = cmp.Or(cfg.Region, "eu-west-1")
	cfg.Scale = cmp.Or(cfg.Scale, 1)
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	s := &Server{
		cfg:     cfg,
		states:  stateFiles{path: cfg.StateFile},
		closing: make(chan struct{}),
		buckets: map[bucket]*rate.Limiter{},
	}
	s.admin = s.adminHandler()
	state, log, err := s.states.load()
	if err != nil {
		return nil, fmt.Errorf("start simulated cloud: %w", err)
	}
	s.state = state
	s.log = log
	if s.state.Roles == nil {
		s.state = emptyState(s.state.ID)
		s.addStrangers()
	}
	switch {
	case cfg.ID != "":
		s.state.ID = cfg.ID
	case s.state.ID == "":
		s.state.ID = "sim-" + randomHex(8)
	}
	s.save()
	if s.saveErr != nil {
		return nil, fmt.Errorf("start simulated cloud: %w", s.saveErr)
	}
	return s, nil
}

// ID returns the stable ID that every response carries in SimHeader.
func (s *Server) ID() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.ID
}

// Close stops serving, executes delayed requests as AWS would, and saves. It returns the first error from saving.
func (s *Server) Close() error {
	var err error
	s.once.Do(func() {
		close(s.closing)
		s.mu.Lock()
		server := s.http
		s.mu.Unlock()
		if server != nil {
			// Handlers end at once on close. Shutdown would still wait 5 s for connections that were never used.
			ctx, cancel := context.WithTimeout(context.Background(), 500*time.Millisecond)
			defer cancel()
			err = server.Shutdown(ctx)
			if errors.Is(err, context.DeadlineExceeded) {
				err = server.Close()
			}
		}
		s.late.Wait()
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.settle(s.cfg.Now().Add(time.Hour)) // accepted requests finish too
	s.save()
	return errors.Join(err, s.saveErr, s.listenErr)
}

func (s *Server) scaled(d time.Duration) time.Duration {
	return time.Duration(float64(d) * s.cfg.Scale)
}

// handle logs a request, applies faults, executes it and encodes the response.
func (s *Server) handle(x *exchange) answer {
	s.mu.Lock()
	defer s.mu.Unlock()
	x.entry.N = len(s.log) + 1
	x.entry.At = s.cfg.Now()
	x.life = s.life
	s.advanceShifts(x.entry.At)
	s.advanceStacks(x.entry.At)
	s.settle(x.entry.At)
	s.deliverLogs(x.entry.At)
	x.call.n = x.entry.N
	x.call.now = x.entry.At
	s.log = append(s.log, x.entry)
	a := s.outcome(x)
	x.entry.Answered = !a.drop
	x.entry.Status = a.status
	s.record(x.entry)
	return a
}

// execute runs the operation unless the request was already refused, and logs the outcome.
func (s *Server) execute(x *exchange) (any, *failure) {
	if x.refused != nil {
		x.entry.Outcome = x.refused.Code
		return nil, x.refused
	}
	out, f := x.op.run(s, x.call)
	if f != nil {
		x.entry.Outcome = f.Code
		return nil, f
	}
	x.entry.Outcome = "ok"
	x.entry.Executed = true
	if x.op.changing() {
		s.save()
	}
	return out, nil
}

func randomHex(n int) string {
	b := make([]byte, n)
	rand.Read(b) // never fails since Go 1.24
	return hex.EncodeToString(b)
}

// randomID returns n random characters of the alphabet.
func randomID(alphabet string, n int) string {
	b := make([]byte, n)
	rand.Read(b) // never fails since Go 1.24
	for i := range b {
		b[i] = alphabet[int(b[i])%len(alphabet)]
	}
	return string(b)
}

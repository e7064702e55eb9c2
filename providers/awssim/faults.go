package awssim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"time"
)

// FaultKind names what goes wrong. The empty kind breaks nothing: only the fault's Then happens.
type FaultKind string

// The kinds of faults.
const (
	ExecutedUnanswered    FaultKind = "executed-unanswered"     // executes, then closes the connection without a response
	NotExecutedUnanswered FaultKind = "not-executed-unanswered" // closes the connection and never executes
	ExecutedLate          FaultKind = "executed-late"           // closes the connection now, executes after Delay
	AnsweredLate          FaultKind = "answered-late"           // executes now, answers after Delay
	Disconnected          FaultKind = "disconnected"            // executes and answers, then refuses all connections for Delay
	Refused               FaultKind = "error"                   // answers Code and Status (default: the service's internal failure), executes nothing
	ErrorAfterExecute     FaultKind = "error-after-execute"     // executes, then answers Code and Status anyway
	Throttled             FaultKind = "throttled"               // the service's throttling code, executes nothing
	Denied                FaultKind = "denied"                  // the service's access-denied code, executes nothing
	Expired               FaultKind = "expired"                 // the service's expired-credentials code, executes nothing
	Malformed             FaultKind = "malformed"               // executes, answers 200 with a body that cannot be decoded
	Lag                   FaultKind = "lag"                     // the consistency window: see Fault.Delay
	Untagged              FaultKind = "untagged"                // on a read: what is younger than Delay shows no tags yet
	// a change takes Delay; another one of the same API, function or role is refused meanwhile
	OverlapRefused FaultKind = "overlap-refused"
	OverlapLost    FaultKind = "overlap-lost" // the same, but the other one is answered with success, and lost
	NeverReady     FaultKind = "never-ready"  // executes; the function that was created or changed, or the rollout that was started, fails

	// Outcomes of an accepted Cloud Control request. Delay makes it take longer.
	// On ExecuteChangeSet, HandlerFails rolls an import or an update back before it has done anything, and HalfMade after it has done all.
	// On UpdateTable, Slow delays the filling of a new index, also of a global table.
	// On UpdateStack, HandlerFails rolls the update back.
	// On TagResources and UntagResources, HandlerFails reports Code for each object in a successful response.
	HandlerFails    FaultKind = "handler-fails"     // FAILED with Code, and nothing was done
	HalfMade        FaultKind = "half-made"         // FAILED with Code and the identifier of the object that it left
	HalfMadeUnnamed FaultKind = "half-made-unnamed" // the same without the identifier
	PartlyApplied   FaultKind = "partly-applied"    // FAILED with Code; an update writes all edited properties but the last in the alphabet
	NotStabilized   FaultKind = "not-stabilized"    // FAILED with Code, although all its values were applied and stay
	RolledBack      FaultKind = "rolled-back"       // an update's values are undone when it ends: with SUCCESS, or FAILED if Code is set
	Slow            FaultKind = "slow"              // Delay longer than usual, with Message as its status, then as usual
)

// FaultKinds lists every kind that breaks something.
func FaultKinds() []FaultKind {
	return []FaultKind{ExecutedUnanswered, NotExecutedUnanswered, ExecutedLate, AnsweredLate, Refused, ErrorAfterExecute,
		Throttled, Denied, Expired, Malformed, Lag, Untagged, OverlapRefused, OverlapLost, NeverReady, HandlerFails, HalfMade, HalfMadeUnnamed,
		PartlyApplied, NotStabilized, RolledBack, Slow, Disconnected}
}

// Fault says what goes wrong, for which requests, and how often.
type Fault struct {
	Service   string        `json:"service,omitempty"` // as in the credential scope: iam, dynamodb, …; "" any
	Operation string        `json:"operation"`         // "CreateRole"; "*" any
	Target    string        `json:"target,omitempty"`  // "" any; else equal to Request.Target (or an existing API's name), or a path.Match pattern
	Skip      int           `json:"skip,omitempty"`    // let that many matching requests pass first
	Times     int           `json:"times,omitempty"`   // how many it hits; 0 is once, -1 is all
	Kind      FaultKind     `json:"kind,omitempty"`
	Delay     time.Duration `json:"delay,omitempty"` // JSON: "3s" or nanoseconds. For Lag, how long a new object stays invisible
	Code      string        `json:"code,omitempty"`
	Status    int           `json:"status,omitempty"` // 0: the status that the service gives the code
	Message   string        `json:"message,omitempty"`
	Then      []Action      `json:"then,omitempty"` // what a stranger does first, when the fault hits
}

// UnmarshalJSON reads Delay as a Go duration ("3s") or as nanoseconds, and refuses an unknown kind.
func (f *Fault) UnmarshalJSON(b []byte) error {
	type plain Fault
	in := struct {
		*plain
		Delay json.RawMessage `json:"delay"`
	}{plain: (*plain)(f)}
	if err := decodeStrictly(b, &in); err != nil {
		return err
	}
	if f.Kind != "" && !slices.Contains(FaultKinds(), f.Kind) {
		return fmt.Errorf("unknown fault kind %q: one of %v", f.Kind, FaultKinds())
	}
	if len(in.Delay) == 0 {
		return nil
	}
	var text string
	if json.Unmarshal(in.Delay, &text) != nil {
		return json.Unmarshal(in.Delay, &f.Delay)
	}
	d, err := time.ParseDuration(text)
	f.Delay = d
	return err
}

// armed is a fault with its remaining counts.
type armed struct {
	Fault
	skip, times int
}

// AddFault arms a fault. The first matching fault that breaks something wins. Lags and strangers' actions apply as well.
func (s *Server) AddFault(f Fault) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.faults = append(s.faults, &armed{Fault: f, skip: f.Skip, times: cmp.Or(f.Times, 1)})
}

// ClearFaults disarms all faults. Requests that are already delayed still run.
func (s *Server) ClearFaults() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.faults = nil
}

// breakFunction makes the create or the update of the request's function fail after it was accepted.
func (s *Server) breakFunction(x *exchange) {
	fn := s.findFunction(x.call.account, x.call.region, x.entry.Target)
	if fn == nil {
		return
	}
	fn.Broken = "update"
	if x.op.name == "CreateFunction" {
		fn.Broken = "create"
	}
	s.save()
}

// outcome lets the faults decide how a request ends. The caller holds the lock.
func (s *Server) outcome(x *exchange) answer {
	if x.refused == nil && s.overLimit(x) {
		x.refused = common(x.call.service, "throttled")
	}
	if x.refused == nil && s.cfg.Pessimistic && s.isTooEarly(x) {
		x.refused = reject(UnknownRefusal, "The request is not valid.")
	}
	fault, lag := s.hit(x)
	x.call.lag = max(s.scaled(lag), s.scaled(s.cfg.Lag[x.call.service]))
	if !x.op.changing() {
		x.call.lag = s.scaled(lag) // a configured lag is marked on the object already
	}
	x.entry.Fault = fault.Kind
	if fault.Kind == "" && x.refused == nil {
		fault = habit(x)
	}
	switch fault.Kind {
	case ExecutedUnanswered:
		s.execute(x) // the client gets no answer
		return answer{drop: true}
	case NotExecutedUnanswered:
		return answer{drop: true}
	case ExecutedLate:
		s.executeLate(x, s.scaled(fault.Delay))
		return answer{drop: true}
	case AnsweredLate:
		a := s.answer(x)
		a.wait = s.scaled(fault.Delay)
		return a
	case Disconnected:
		s.disconnect(s.scaled(fault.Delay))
	case ErrorAfterExecute:
		s.execute(x) // the client gets the fault's error
		return x.wire.encodeFailure(fault.failure(x), x.entry.RequestID)
	case Malformed:
		a := s.answer(x)
		a.status = http.StatusOK
		a.body = []byte("<<{ not an answer")
		delete(a.header, "X-Amz-Crc32") // the checksum belongs to the original body
		return a
	case OverlapRefused, OverlapLost:
		return s.overlapping(x, fault)
	case NeverReady:
		x.call.neverReady = true
		a := s.answer(x)
		s.breakFunction(x)
		return a
	case Untagged:
		return s.untagged(x, fault)
	case HandlerFails, HalfMade, HalfMadeUnnamed, PartlyApplied, NotStabilized, RolledBack, Slow:
		x.call.fate = &fault
	case Refused, Throttled, Denied, Expired:
		x.refused = fault.failure(x)
	}
	return s.answer(x)
}

// answer executes a request and encodes its result.
func (s *Server) answer(x *exchange) answer {
	out, f := s.execute(x)
	if f != nil {
		return x.wire.encodeFailure(f, x.entry.RequestID)
	}
	return x.wire.encode(x.op, out, x.entry.RequestID)
}

// hit returns the fault that decides a request, and any lag.
func (s *Server) hit(x *exchange) (decides Fault, lag time.Duration) {
	if x.refused != nil {
		return Fault{}, 0 // it never reaches the service
	}
	for _, f := range s.faults {
		if f.times == 0 || !s.matches(f.Fault, x) {
			continue
		}
		if f.skip > 0 {
			f.skip--
			continue
		}
		if f.times > 0 {
			f.times--
		}
		for _, a := range f.Then {
			s.act(a, x.call) //nolint:errcheck // a stranger may come too late; the state shows it
		}
		switch f.Kind {
		case "":
		case Lag:
			lag = max(lag, f.Delay)
		default:
			return f.Fault, lag
		}
	}
	return Fault{}, lag
}

// delayOfHandlerCall uses up a fault Slow on an operation that a handler calls, and returns its delay, or 0.
func (s *Server) delayOfHandlerCall(operation string) time.Duration {
	for _, f := range s.faults {
		if f.Kind != Slow || f.Operation != operation || f.times == 0 {
			continue
		}
		if f.times > 0 {
			f.times--
		}
		return f.Delay
	}
	return 0
}

// matches reports whether a fault is about a request's operation, service and target.
func (s *Server) matches(f Fault, x *exchange) bool {
	sameOperation := f.Operation == "*" || f.Operation == x.op.name
	sameService := f.Service == "" || f.Service == x.call.service
	if !sameOperation || !sameService {
		return false
	}
	if f.Target == "" || matchesTarget(f.Target, x.entry.Target) {
		return true
	}
	if x.call.service == "cloudcontrolapi" && matchesTarget(f.Target, x.call.str("TypeName")) {
		return true
	}
	a := s.findApi(x.call.account, x.call.region, x.entry.Target)
	return x.call.service == "apigateway" && a != nil && matchesTarget(f.Target, a.Name)
}

func matchesTarget(pattern, target string) bool {
	matched, _ := path.Match(pattern, target) // what is no pattern can still be the name itself
	return matched || pattern == target
}

// executeLate executes after d or on Close, unless the server is reset first.
func (s *Server) executeLate(x *exchange, d time.Duration) {
	life := s.life
	s.late.Go(func() {
		t := time.NewTimer(d)
		defer t.Stop()
		select {
		case <-t.C:
		case <-s.closing:
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.life != life {
			return
		}
		x.call.now = s.cfg.Now()
		s.execute(x) // the client gets no answer
		s.record(x.entry)
	})
}

// handlerFailure returns how a Cloud Control request fails, or nil if it reports success.
func (f *Fault) handlerFailure() *failure {
	if f.Kind == Slow || (f.Kind == RolledBack && f.Code == "") {
		return nil
	}
	out := fail("GeneralServiceException", 0, "The handler failed.")
	if f.Kind == NotStabilized {
		out = fail("NotStabilized", 0, "The resource did not stabilize.")
	}
	out.Code = cmp.Or(f.Code, out.Code)
	out.Message = cmp.Or(f.Message, out.Message)
	return out
}

// failure is the refusal that a fault answers with.
func (f Fault) failure(x *exchange) *failure {
	var out *failure
	switch f.Kind {
	case Throttled:
		out = common(x.call.service, "throttled")
	case Expired:
		out = common(x.call.service, "expired")
	case Denied:
		out = denied(x.call, x.op)
	default:
		out = common(x.call.service, "internal")
	}
	if f.Code != "" {
		out.Code = f.Code
		out.Status = statusOf(x.call.service, f.Code)
	}
	out.Status = cmp.Or(f.Status, out.Status)
	out.Message = cmp.Or(f.Message, out.Message)
	return out
}

package awssim

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// ResourceRequest is an accepted Cloud Control change, which runs asynchronously.
type ResourceRequest struct {
	Token       string     `json:"requestToken"`
	ClientToken string     `json:"clientToken,omitempty"`
	Body        string     `json:"body"` // digest of the body, to recognize a repeat
	Account     string     `json:"account"`
	Region      string     `json:"region"`
	Type        string     `json:"type"`
	Operation   string     `json:"operation"` // CREATE, UPDATE, DELETE
	Identifier  string     `json:"identifier,omitempty"`
	Model       properties `json:"model,omitempty"`    // what is wanted
	Event       properties `json:"event,omitempty"`    // the object's model in the final event
	Restores    properties `json:"restores,omitempty"` // the model to which the object returns when the request ends
	Code        string     `json:"code,omitempty"`     // why it failed
	Message     string     `json:"message,omitempty"`
	Fate        *Fault     `json:"fate,omitempty"` // a fault that decides how it ends

	At         time.Time     `json:"at"`
	StartsAt   time.Time     `json:"startsAt"`
	EndsAt     time.Time     `json:"endsAt"`
	Cancelled  time.Time     `json:"cancelled,omitzero"`
	Started    bool          `json:"started"`
	EndUnknown bool          `json:"endUnknown,omitempty"` // its events do not give EndsAt away, as no handler on AWS could
	Lag        time.Duration `json:"lag,omitempty"`
	MadeBy     int           `json:"madeBy"` // Request.N
}

// How long a request waits, and how long its handler then takes, for a type that is not slow.
const (
	pendingTime = 20 * time.Millisecond
	handlerTime = 100 * time.Millisecond
	tokenLife   = 36 * time.Hour
	requestLife = 7 * 24 * time.Hour
)

// Status returns the request's OperationStatus.
func (r *ResourceRequest) Status(now time.Time) string {
	switch {
	case !r.Cancelled.IsZero() && now.Before(r.Cancelled.Add(handlerTime)):
		return "CANCEL_IN_PROGRESS"
	case !r.Cancelled.IsZero():
		return "CANCEL_COMPLETE"
	case !r.Started || now.Before(r.StartsAt):
		return "PENDING"
	case now.Before(r.EndsAt):
		return "IN_PROGRESS"
	case r.Code != "":
		return "FAILED"
	}
	return "SUCCESS"
}

func (r *ResourceRequest) over(now time.Time) bool {
	return !slices.Contains([]string{"PENDING", "IN_PROGRESS", "CANCEL_IN_PROGRESS"}, r.Status(now))
}

// inScopeOf reports whether the request was made in the caller's account and region.
func (r *ResourceRequest) inScopeOf(c *call) bool {
	return r.Account == c.account && r.Region == c.region
}

// knownTo reports whether a caller can still ask about the request.
func (r *ResourceRequest) knownTo(c *call) bool {
	return r.inScopeOf(c) && c.now.Before(r.At.Add(requestLife))
}

// waiting reports whether the request's handler is still to start.
func (r *ResourceRequest) waiting() bool {
	return !r.Started && r.Cancelled.IsZero()
}

// hasWorkLeft reports whether the request is still to change its object.
func (r *ResourceRequest) hasWorkLeft() bool { return r.waiting() || r.Restores != nil }

type progressEvent struct {
	TypeName, RequestToken, Operation, OperationStatus  string
	Identifier, ErrorCode, StatusMessage, ResourceModel string `json:",omitempty"`
	EventTime                                           float64
	RetryAfter                                          float64 `json:",omitempty"`
}

// event returns a request's progress. It has the identifier as soon as the handler does.
func (r *ResourceRequest) event(now time.Time) progressEvent {
	e := progressEvent{
		TypeName:        r.Type,
		RequestToken:    r.Token,
		Operation:       r.Operation,
		OperationStatus: r.Status(now),
		EventTime:       seconds(r.At),
	}
	if r.Started {
		e.Identifier = r.Identifier
	}
	switch e.OperationStatus {
	case "FAILED":
		e.ErrorCode = r.Code
		e.StatusMessage = r.Message
	case "SUCCESS":
		if r.Event != nil {
			e.ResourceModel = string(mustJSON(r.Event))
		}
	case "PENDING", "IN_PROGRESS":
		e.StatusMessage = r.statusMessage()
		if !r.EndUnknown {
			e.RetryAfter = seconds(r.EndsAt.Add(time.Millisecond))
		}
	}
	return e
}

// statusMessage is what a handler says while it runs. That of a certificate names the record that proves its domain.
func (r *ResourceRequest) statusMessage() string {
	isCertificate := r.Type == "AWS::CertificateManager::Certificate" && r.Operation == "CREATE"
	switch {
	case r.Fate != nil && r.Fate.Kind == Slow && r.Fate.Message != "":
		return r.Fate.Message
	case isCertificate && models.Text(r.Model, "ValidationMethod") == "DNS":
		domain := strings.TrimPrefix(models.Text(r.Model, "DomainName"), "*.")
		sum := sha256.Sum256([]byte(r.Account + domain))
		return fmt.Sprintf("Content of DNS Record is: {Name: _%x.%s.,Type: CNAME,Value: _%x.acm-validations.aws.}", sum[:16], domain, sum[16:])
	}
	return ""
}

type progress struct{ ProgressEvent progressEvent }

// digest is the same for the same operation with the same body.
func digest(c *call, operation string) string {
	sum := sha256.Sum256(append([]byte(operation), mustJSON(c.params)...))
	return hex.EncodeToString(sum[:])
}

// replay handles a token used in the last 36 hours, and returns nil for others.
// The same request gets its first event. A different one gets a conflict that names the first RequestToken.
func (s *Server) replay(c *call, operation string) (any, *failure) {
	token := c.opt("ClientToken", clientTokenShape)
	if f := c.violations(); f != nil || token == nil {
		return nil, f
	}
	first := find(s.state.Requests, func(r *ResourceRequest) bool {
		return r.ClientToken == *token && r.inScopeOf(c) && c.now.Before(r.At.Add(tokenLife))
	})
	switch {
	case first == nil:
		return nil, nil
	case first.Body != digest(c, operation):
		return nil, fail("ClientTokenConflictException", http.StatusConflict,
			"ClientToken %s is already associated with an existing operation with RequestToken %s", *token, first.Token)
	}
	return progress{first.event(c.now)}, nil
}

// busy refuses a second change of an object while one is under way.
func (s *Server) busy(c *call, typeName, id string) *failure {
	for _, r := range s.state.Requests {
		sameObject := r.Type == typeName && r.Identifier == id && r.inScopeOf(c)
		if sameObject && !r.over(c.now) {
			return fail("ConcurrentOperationException", http.StatusConflict,
				"Another operation is in progress on resource '%s' of type '%s' with RequestToken %s",
				id, typeName, r.Token)
		}
	}
	return nil
}

// accept queues a request. Its handler starts a little later.
func (s *Server) accept(c *call, r *ResourceRequest) progress {
	r.Token = requestID()
	r.Account = c.account
	r.Region = c.region
	r.At = c.now
	r.Lag = c.lag
	r.MadeBy = c.n
	r.ClientToken = c.str("ClientToken")
	r.Body = digest(c, r.Operation)
	r.Fate = c.fate
	pending, running := s.requestTimes(r)
	if c.stranger { // An Action counts as done when it returns, so the next read must show it.
		pending = 0
	}
	r.StartsAt = r.At.Add(pending)
	r.EndsAt = r.StartsAt.Add(running)
	r.EndUnknown = s.cfg.LikeAWS
	if r.Fate != nil {
		r.EndsAt = r.EndsAt.Add(s.scaled(r.Fate.Delay))
	}
	s.state.Requests = append(s.state.Requests, r)
	return progress{r.event(c.now)}
}

// settle starts the handlers whose time has come, and undoes the updates that end in a rollback.
// The caller holds the lock.
func (s *Server) settle(now time.Time) {
	changed := false
	for _, r := range s.state.Requests[s.settled:] {
		if r.waiting() && !now.Before(r.StartsAt) {
			s.startHandler(r)
			changed = true
		}
		if r.Restores != nil && r.over(now) {
			s.undoUpdate(r)
			changed = true
		}
	}
	for s.settled < len(s.state.Requests) && !s.state.Requests[s.settled].hasWorkLeft() {
		s.settled++
	}
	if changed {
		s.save()
	}
}

// startHandler applies the change at once, but reports its end later.
func (s *Server) startHandler(r *ResourceRequest) {
	r.Started = true
	c := &call{service: "cloudcontrolapi", account: r.Account, region: r.Region, now: r.StartsAt, lag: r.Lag, n: r.MadeBy}
	t := typeOf(r.Type)
	var f *failure
	switch {
	case r.Fate != nil && r.Fate.Kind == HandlerFails:
		// The handler fails before it changes anything.
	case s.overRestAPILimit(c, t.Name, restAPICalls(r.Model)), s.overOwnQuota(c, r):
		f = fail("Throttling", 0, tooManyRequests)
	case r.Operation == "CREATE":
		f = s.runCreate(c, t, r)
	case r.Operation == "UPDATE":
		f = s.runUpdate(c, t, r)
	default:
		f = s.runDelete(c, r)
	}
	if f != nil && r.Fate == nil && s.cfg.LikeAWS { // the service has refused the handler's first call, so there is nothing to wait for
		r.EndsAt = r.StartsAt
	}
	if f == nil && r.Fate != nil {
		f = r.Fate.handlerFailure()
	}
	if f != nil {
		r.Code = f.Code
		r.Message = f.Message
	}
}

func (s *Server) runCreate(c *call, t *registry.Type, r *ResourceRequest) *failure {
	model := models.Copy(r.Model)
	if f := s.refuseReferences(c, t, model); f != nil {
		return f
	}
	unnamed := r.Fate != nil && r.Fate.Kind == HalfMadeUnnamed
	named := r.Fate != nil && r.Fate.Kind == HalfMade
	if named || unnamed {
		models.StripSettings(t, model)
	}
	made, f := s.makeResource(c, t, model)
	if made != nil && !unnamed {
		r.Identifier = made.ID
	}
	if f == nil {
		enterFailureState(made, r.Fate)
		r.Event = identifying(t, made)
	}
	return f
}

func (s *Server) runUpdate(c *call, t *registry.Type, r *ResourceRequest) *failure {
	at := s.resource(c, r.Type, r.Identifier)
	if at == nil {
		return fail("NotFound", 0, "Resource of type '%s' with identifier '%s' was not found.", r.Type, r.Identifier)
	}
	after := models.Copy(r.Model)
	read := s.shown(c, t, at)
	if models.Repeated(t, at.Model, read, after) != "" {
		return fail("NotUpdatable", 0, "Immutable")
	}
	if f := s.admitUpdate(c, t, read, after); f != nil {
		return f
	}
	models.SettleUnedited(t, at.Model, read, after)
	if len(at.StackTags) > 0 {
		if f := separateStackTags(t, read, after); f != nil {
			return f
		}
	}
	if r.Fate != nil && r.Fate.Kind == PartlyApplied {
		withdrawLastEdit(read, at.Model, after)
	}
	models.Keep(t, at.Model, after)
	for _, other := range s.resources(c, r.Type) {
		if other != at && models.Clash(t, other.Model, after) {
			return alreadyExists(other)
		}
	}
	if f := s.admit(c, r.Type, after); f != nil {
		return f
	}
	s.separate(c, t, at, after)
	models.Renew(t, after, s.place(c))
	if r.Fate != nil && r.Fate.Kind == RolledBack {
		r.Restores = at.Model
	}
	at.Model = after
	if updated := handlerOf(r.Type).updated; updated != nil {
		updated(s, c, at)
	}
	r.Event = identifying(t, at)
	return nil
}

// withdrawLastEdit gives the edited property that comes last in the alphabet its stored value back. A repeat of the
// update therefore fails at the same property.
func withdrawLastEdit(read, stored, after map[string]any) {
	for _, name := range slices.Backward(models.Keys(merged(read, after))) {
		wanted := string(mustJSON(after[name]))
		if wanted == string(mustJSON(read[name])) || wanted == string(mustJSON(stored[name])) {
			continue
		}
		delete(after, name)
		if stored[name] != nil {
			after[name] = models.Copy(stored)[name]
		}
		return
	}
}

// undoUpdate gives an object its earlier values back, as the circuit breaker of an ECS service does.
func (s *Server) undoUpdate(r *ResourceRequest) {
	c := &call{account: r.Account, region: r.Region, now: r.EndsAt}
	if at := s.resource(c, r.Type, r.Identifier); at != nil {
		at.Model = r.Restores
	}
	r.Restores = nil
}

func (s *Server) runDelete(c *call, r *ResourceRequest) *failure {
	at := s.resource(c, r.Type, r.Identifier)
	if at == nil {
		return fail("NotFound", 0, "Resource of type '%s' with identifier '%s' was not found.", r.Type, r.Identifier)
	}
	if setting := protection(at.Model); setting != "" {
		return fail("InvalidRequest", 0, "%s cannot be deleted while %s is on", at.ID, setting)
	}
	handler := handlerOf(r.Type)
	if handler.keep != nil {
		if f := handler.keep(s, c, at); f != nil {
			return f
		}
	}
	if f := s.dropResource(c, at, r.EndsAt); f != nil {
		return f
	}
	if handler.deleted != nil {
		handler.deleted(s, c, at)
	}
	return nil
}

func (s *Server) request(c *call) (*ResourceRequest, *failure) {
	token := c.need("RequestToken", clientTokenShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := find(s.state.Requests, func(r *ResourceRequest) bool {
		return r.Token == token && r.knownTo(c)
	})
	if r == nil {
		return nil, reject("RequestTokenNotFoundException", "Request with token %s was not found", token)
	}
	return r, nil
}

func (s *Server) getResourceRequestStatus(c *call, r *ResourceRequest) (any, *failure) {
	return progress{r.event(c.now)}, nil
}

// cancelResourceRequest cancels a request that is not over. It undoes nothing that the handler has done.
func (s *Server) cancelResourceRequest(c *call, r *ResourceRequest) (any, *failure) {
	if r.over(c.now) {
		return nil, fail("ConcurrentModificationException", http.StatusInternalServerError, "Request %s is %s and cannot be cancelled", r.Token,
			r.Status(c.now))
	}
	if r.Cancelled.IsZero() {
		r.Cancelled = c.now
	}
	return progress{r.event(c.now)}, nil
}

func (s *Server) listResourceRequests(c *call) (any, *failure) {
	token := c.opt("NextToken", shape{})
	limit := c.integer("MaxResults", 20, 1, 100)
	if f := c.violations(); f != nil {
		return nil, f
	}
	wanted, _ := c.params["ResourceRequestStatusFilter"].(map[string]any)
	fits := func(name, value string) bool {
		list, ok := wanted[name].([]any)
		return !ok || slices.Contains(list, any(value))
	}
	found := filter(s.state.Requests, func(r *ResourceRequest) bool {
		return r.knownTo(c) && fits("Operations", r.Operation) && fits("OperationStatuses", r.Status(c.now))
	})
	byTime := func(r *ResourceRequest) string { return r.At.Format(time.RFC3339Nano) + r.Token }
	found, next, ok := page(found, byTime, orEmpty(token), limit)
	if !ok {
		return nil, validation("NextToken is not valid")
	}
	out := struct {
		ResourceRequestStatusSummaries []progressEvent
		NextToken                      string `json:",omitempty"`
	}{[]progressEvent{}, next}
	for _, r := range found {
		out.ResourceRequestStatusSummaries = append(out.ResourceRequestStatusSummaries, r.event(c.now))
	}
	return out, nil
}

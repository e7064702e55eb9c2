package awssim

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"
	"uuid"
)

// exchange is one HTTP request on its way to an operation.
type exchange struct {
	wire    wire
	op      operation
	call    *call
	refused *failure // set when the request never reaches its operation
	entry   Request
	life    int // Server.life when it arrived
}

// answer is a response, or the decision to send none.
type answer struct {
	status int
	header map[string]string
	body   []byte
	wait   time.Duration // before it is sent
	drop   bool          // close the connection instead
}

// wire encodes and decodes one protocol.
type wire interface {
	// decode finds the operation and its params.
	decode(r *http.Request, body []byte) (operation, map[string]any, *failure)
	// encode writes a result; out is nil where an operation returns nothing.
	encode(o operation, out any, requestID string) answer
	encodeFailure(f *failure, requestID string) answer
}

var (
	accountShape   = pattern(`^\d{12}$`)
	keyWithAccount = pattern(`^AKIA(\d{12})`)
)

// readExchange reads, authenticates and decodes a request. Any error is left in refused.
func (s *Server) readExchange(w http.ResponseWriter, r *http.Request) *exchange {
	x := &exchange{call: &call{account: s.cfg.Account, region: s.cfg.Region, host: r.Host}}
	x.entry = Request{RequestID: requestID(), UserAgent: r.UserAgent()}
	x.call.requestID = x.entry.RequestID
	body, tooLarge := readBody(w, r)
	key, auth := s.authenticate(r, x.call)
	if auth != nil && isWebIdentityCall(body) {
		x.call.service = "sts"
		auth = nil
	}
	x.wire = services[x.call.service].wireOf(r)
	op, params, f := x.wire.decode(r, body)
	x.op = op
	x.call.params = params
	x.call.changes = op.changing()
	switch {
	case tooLarge != nil:
		x.refused = tooLarge
	case auth != nil:
		x.refused = auth
	case f != nil:
		x.refused = f
	default:
		x.refused = s.refuseKey(key, x.call, op)
	}
	x.entry.Account = x.call.account
	x.entry.Region = x.call.region
	x.entry.Service = x.call.service
	x.entry.Operation = op.name
	x.entry.Changing = op.changing()
	x.entry.Params = params
	x.entry.Target = targetOf(op, params)
	if len(body) > maxLoggedObject && op.name == "PutObject" {
		x.entry.Params = merged(params, map[string]any{"Body": nil})
	}
	return x
}

// readBody reads a request's body, up to the limit of its service.
func readBody(w http.ResponseWriter, r *http.Request) ([]byte, *failure) {
	limit := int64(maxBody)
	if strings.Contains(r.Header.Get("Authorization"), "/s3/") {
		limit = maxObject
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return nil, fail("RequestEntityTooLarge", http.StatusRequestEntityTooLarge, "Request body exceeds %d bytes.", limit)
	case err != nil:
		return nil, reject("RequestTimeout", "The request body ended early.")
	}
	return body, nil
}

// authenticate takes service, region and account from the SigV4 header. Any signature is accepted.
func (s *Server) authenticate(r *http.Request, c *call) (key string, f *failure) {
	c.service = guessService(r)
	header := r.Header.Get("Authorization")
	if q := r.URL.Query(); q.Get("X-Amz-Credential") != "" { // a presigned URL
		header = "AWS4-HMAC-SHA256 Credential=" + q.Get("X-Amz-Credential") + ", SignedHeaders=" +
			q.Get("X-Amz-SignedHeaders") + ", Signature=" + q.Get("X-Amz-Signature")
	}
	if header == "" {
		return "", common(c.service, "missing")
	}
	signer, ok := parseAuthorization(header)
	if !ok {
		return "", common(c.service, "unsigned")
	}
	if _, known := services[signer.service]; !known {
		return "", reject("InvalidAction", "The simulated cloud does not serve %s.", signer.service)
	}
	key = signer.key
	c.region = signer.region
	c.service = signer.service
	if a := keyWithAccount().FindStringSubmatch(key); a != nil {
		c.account = a[1]
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if made, ok := s.sessions[key]; ok {
		c.account = made.account
		c.session = &made
	}
	return key, nil
}

// guessService infers the service of a request that has no credential scope.
func guessService(r *http.Request) string {
	switch {
	case strings.HasPrefix(r.Header.Get("X-Amz-Target"), eventsTarget):
		return "events"
	case strings.HasPrefix(r.Header.Get("X-Amz-Target"), dynamoTarget):
		return "dynamodb"
	case strings.HasPrefix(r.Header.Get("X-Amz-Target"), cloudControlTarget):
		return "cloudcontrolapi"
	case r.Header.Get("X-Amz-Target") != "":
		return "logs"
	case strings.HasPrefix(r.URL.Path, "/v2/"):
		return "apigateway"
	case strings.HasPrefix(r.URL.Path, "/20"): // every path begins with a date
		return "lambda"
	}
	return "iam"
}

// refuseKey rejects EXPIRED… keys and ended sessions, and denies DENIED… keys. As at AWS, GetCallerIdentity needs no permission.
func (s *Server) refuseKey(key string, c *call, o operation) *failure {
	switch {
	case c.session != nil && !s.cfg.Now().Before(c.session.expires):
		return common(c.service, "expired")
	case strings.HasPrefix(key, "EXPIRED"):
		return common(c.service, "expired")
	case strings.HasPrefix(key, "DENIED") && o.name != "GetCallerIdentity", !s.permits(c, o):
		return denied(c, o)
	}
	return nil
}

func callerARN(account string) string { return "arn:aws:iam::" + account + ":user/simulated" }

// targetOf names what an operation is about, for the log and the faults.
func targetOf(o operation, params map[string]any) string {
	for _, name := range o.target {
		if v, ok := params[name].(string); ok && v != "" {
			return nameOf(v)
		}
	}
	return ""
}

// nameOf reduces the ARN of a log group, API, rule, bus, function, table or table stream to a name.
func nameOf(v string) string {
	if _, name, ok := strings.Cut(v, ":log-group:"); ok && strings.HasPrefix(v, "arn:") {
		return strings.TrimSuffix(name, ":*")
	}
	if strings.HasPrefix(v, "arn:aws:events:") && strings.Contains(v, "/") {
		return v[strings.LastIndex(v, "/")+1:]
	}
	if _, name, ok := strings.Cut(v, ":function:"); ok {
		return name
	}
	if _, id, ok := strings.Cut(v, "::/apis/"); ok && strings.HasPrefix(v, "arn:") {
		return id
	}
	if _, rest, ok := strings.Cut(v, ":table/"); ok && strings.HasPrefix(v, "arn:") {
		name, _, _ := strings.Cut(rest, "/")
		return name
	}
	return v
}

// requestID returns a random ID in the form of a UUID.
func requestID() string { return uuid.NewV4().String() }

// decodeObject reads a JSON object, numbers kept as written. An empty body is an empty object.
func decodeObject(body []byte) (map[string]any, error) {
	if len(strings.TrimSpace(string(body))) == 0 {
		return map[string]any{}, nil
	}
	d := json.NewDecoder(strings.NewReader(string(body)))
	d.UseNumber()
	var out map[string]any
	if err := d.Decode(&out); err != nil {
		return nil, err
	}
	if d.More() {
		return nil, errors.New("more than one value")
	}
	if out == nil {
		return nil, errors.New("not an object")
	}
	return out, nil
}

// pathSegment decodes one segment of a request's path as it was sent.
func pathSegment(s string) string {
	if out, err := url.PathUnescape(s); err == nil {
		return out
	}
	return s
}

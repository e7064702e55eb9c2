package api

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// Protocol is a wire format.
type Protocol struct {
	json    string // content type
	target  string // prefix of X-Amz-Target
	version string // of the query protocol
	ec2     bool   // lists have no "member" element
	xml     bool   // answers are XML
	bytes   bool   // successful responses are raw bytes
}

// JSON is the awsJson protocol. version is "1.0" or "1.1", and target is the prefix of X-Amz-Target.
func JSON(version, target string) Protocol {
	return Protocol{json: "application/x-amz-json-" + version, target: target + "."}
}

// Query is a protocol with forms as requests, and XML answers.
func Query(version string) Protocol { return Protocol{version: version, xml: true} }

// EC2Query is Query as EC2 writes it.
func EC2Query(version string) Protocol { return Protocol{version: version, xml: true, ec2: true} }

// RESTJSON is a protocol with a method and path for each operation, and JSON bodies.
var RESTJSON = Protocol{json: "application/json"}

// RESTXML is a protocol with a method and path for each operation, and XML bodies.
var RESTXML = Protocol{xml: true}

// Bytes is RESTXML that returns the raw response as the member Body.
var Bytes = Protocol{xml: true, bytes: true}

// encode returns the body of a request, and sets the headers that go with it.
func (p Protocol) encode(h http.Header, r *Request) ([]byte, error) {
	switch {
	case p.version != "":
		h.Set("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
		form := url.Values{"Action": {r.Operation}, "Version": {p.version}}
		p.form(form, "", value.OfMap(r.Members))
		return []byte(form.Encode()), nil
	case p.xml:
		if len(r.Body) > 0 {
			h.Set("Content-Type", "application/xml")
		}
		return r.Body, nil
	}
	if p.target != "" {
		h.Set("X-Amz-Target", p.target+r.Operation)
	} else if r.bodyless() || len(r.Members) == 0 {
		return nil, nil
	}
	h.Set("Content-Type", p.json)
	text, err := wire.Document(value.OfMap(r.Members))
	return []byte(text), err
}

// bodyless reports whether the request's method carries no body.
func (r *Request) bodyless() bool { return r.Method == http.MethodGet || r.Method == http.MethodDelete }

// query puts the members of a REST request without a body into the query string.
func (p Protocol) query(r *Request) string {
	isRESTJSON := !p.xml && p.target == ""
	if !isRESTJSON || !r.bodyless() || len(r.Members) == 0 {
		return ""
	}
	query := url.Values{}
	for name, v := range r.Members {
		for _, e := range Items(v) {
			query.Add(name, e.Reveal())
		}
	}
	return "?" + query.Encode()
}

// form writes v into a form under name. A list's items are numbered from 1.
func (p Protocol) form(form url.Values, name string, v value.Value) {
	switch v.Kind() {
	case value.Object:
		for key, e := range v.Fields() {
			p.form(form, strings.TrimPrefix(name+"."+key, "."), e)
		}
	case value.List:
		if !p.ec2 {
			name += ".member"
		}
		for i, e := range v.Items() {
			p.form(form, name+"."+strconv.Itoa(i+1), e)
		}
	case value.Absent, value.Null:
	default:
		form.Set(name, v.Reveal())
	}
}

// Entries is a map as the query protocol writes it: its entries, numbered from 1.
func Entries(m value.Map) value.Value {
	out := value.Map{}
	for i, key := range m.Keys() {
		out["entry."+strconv.Itoa(i+1)] = value.OfMap(value.Map{"key": value.Of(key), "value": m[key]})
	}
	return value.OfMap(out)
}

// Named is a list as the query protocol writes it where the service gives its items a name other than "member".
func Named(item string, list value.Value) value.Value {
	out := value.Map{}
	for i, e := range list.Items() {
		out[item+"."+strconv.Itoa(i+1)] = e
	}
	return value.OfMap(out)
}

var errNoObject = errors.New("the response is not an object")

// decode returns the members of a response. The query protocol wraps them in an element such as CreateRoleResult.
func (p Protocol) decode(text []byte) (value.Map, error) {
	if p.bytes {
		return value.Map{"Body": value.Of(string(text))}, nil
	}
	if len(bytes.TrimSpace(text)) == 0 {
		return value.Map{}, nil
	}
	if p.xml {
		m, err := decodeXML(text)
		for name, v := range m {
			if p.version != "" && strings.HasSuffix(name, "Result") {
				return v.Fields(), err
			}
		}
		return m, err
	}
	v, err := value.ParseJSON(text)
	if err == nil && v.Kind() != value.Object {
		err = errNoObject
	}
	return v.Fields(), err
}

// failedLate reports whether a response with a good status holds an error. S3 sends the status of a slow call before it knows the outcome.
func (p Protocol) failedLate(text []byte) bool {
	return p == RESTXML && rootName(text) == "Error"
}

// refusal decodes an error response.
func (p Protocol) refusal(h http.Header, text []byte) error {
	p.bytes = false
	decoded, _ := p.decode(text)
	if p.xml {
		return xmlRefusal(rootName(text), decoded)
	}
	e := &smithy.GenericAPIError{}
	e.Code = cmp.Or(h.Get("X-Amzn-Errortype"), decoded.Text("__type"), decoded.Text("code"))
	e.Message = cmp.Or(decoded.Text("message"), decoded.Text("Message"))
	e.Code, _, _ = strings.Cut(e.Code[strings.Index(e.Code, "#")+1:], ":") // namespace#Code:URL
	return e
}

// xmlRefusal finds code and message at any depth. Route 53 refuses a batch in another form: the root is the code, and lists the messages.
func xmlRefusal(root string, decoded value.Map) error {
	if listed := Items(decoded["Messages"].Get("Message")); len(listed) > 0 {
		return &smithy.GenericAPIError{Code: root, Message: strings.Join(wire.Strings(value.ListOf(listed...)), "; ")}
	}
	e := &smithy.GenericAPIError{}
	for at := decoded; at != nil && e.Code == ""; at = inner(at, "Error", "Errors", "member") {
		e.Code = at.Text("Code")
		e.Message = at.Text("Message")
	}
	return e
}

// inner is the first member of m that has one of the names.
func inner(m value.Map, names ...string) value.Map {
	for _, name := range names {
		if v := m[name]; v.Kind() == value.Object {
			return v.Fields()
		}
	}
	return nil
}

// hashOf is the hash of a request's body that its signature covers.
func hashOf(req *smithyhttp.Request) (string, error) {
	sum := sha256.New()
	if body := req.GetStream(); body != nil {
		if _, err := io.Copy(sum, body); err != nil {
			return "", err
		}
		if err := req.RewindStream(); err != nil {
			return "", err
		}
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

package awssim

import (
	"bytes"
	"io"
	"net/http"
	"net/textproto"
	"strconv"
	"strings"
)

// reply is a response in REST-XML: a document, or a body as it is.
type reply struct {
	status int // 0: 200
	header map[string]string
	root   string // of the document
	body   tree
	raw    []byte
}

// xmlWire is Route 53's REST XML. It merges the members of path, query and body.
type xmlWire struct {
	service, namespace string
	routes             []lambdaRoute
}

func (x xmlWire) decode(r *http.Request, body []byte) (operation, map[string]any, *failure) {
	segments := strings.Split(strings.Trim(r.URL.EscapedPath(), "/"), "/")
	for _, route := range x.routes {
		members, ok := route.match(segments)
		if !ok || route.method != r.Method {
			continue
		}
		op, params := services[x.service].operations[route.name], map[string]any{}
		if len(body) > 0 {
			sent, err := readXML(body)
			if err != nil {
				return op, nil, fail("InvalidInput", http.StatusBadRequest, "The XML you provided is not well-formed or did not validate against our published schema")
			}
			params = sent
		}
		for k, v := range r.URL.Query() {
			params[k] = v[0]
		}
		for k, v := range members {
			params[k] = v
		}
		return op, params, nil
	}
	return operation{}, nil, fail("UnknownOperationException", http.StatusNotFound, "No operation has this method and path.")
}

func (x xmlWire) encode(o operation, out any, requestID string) answer {
	return encodeReply(out, x.namespace, requestID)
}

func encodeReply(out any, namespace, requestID string) answer {
	r, _ := out.(reply)
	a := answer{status: http.StatusOK, header: queryHeader(requestID), body: r.raw}
	if r.status != 0 {
		a.status = r.status
	}
	if r.root != "" {
		a.body = document(r.root, namespace, r.body)
	}
	for k, v := range r.header {
		a.header[k] = v
	}
	return a
}

func (x xmlWire) encodeFailure(f *failure, requestID string) answer {
	body := document("ErrorResponse", x.namespace, tree{"Error": tree{"Type": "Sender", "Code": f.Code, "Message": f.Message}, "RequestId": requestID})
	return answer{status: f.Status, header: queryHeader(requestID), body: body}
}

// s3Wire is S3's REST XML, with bucket and key in the path and the subresource in the query.
type s3Wire struct{}

const s3Namespace = "http://s3.amazonaws.com/doc/2006-03-01/"

func (s3Wire) decode(r *http.Request, body []byte) (operation, map[string]any, *failure) {
	bucket, key, _ := strings.Cut(strings.TrimPrefix(r.URL.EscapedPath(), "/"), "/")
	if strings.Contains(r.Header.Get("Content-Encoding"), "aws-chunked") {
		body = unchunk(body)
	}
	params := map[string]any{"Bucket": pathSegment(bucket), "Key": pathSegment(key), "Body": string(body), "ContentType": r.Header.Get("Content-Type")}
	for k, v := range r.URL.Query() {
		params[textproto.CanonicalMIMEHeaderKey(k)] = v[0]
	}
	for _, header := range []string{"X-Amz-Acl", "X-Amz-Bucket-Object-Lock-Enabled", "X-Amz-Transition-Default-Minimum-Object-Size",
		"X-Amz-Checksum-Sha256", "X-Amz-Server-Side-Encryption", "If-Match", "If-None-Match"} {
		if text := r.Header.Get(header); text != "" {
			params[header] = text
		}
	}
	name, known := s3Operation(r.Method, bucket, key, r.URL.Query())
	op, served := services["s3"].operations[name]
	if !known || !served {
		return op, params, fail("NotImplemented", http.StatusNotImplemented, "A header you provided implies functionality that is not implemented.")
	}
	return op, params, nil
}

// s3Operation names what a method means for the account, a bucket, a part of it or an object.
func s3Operation(method, bucket, key string, query map[string][]string) (string, bool) {
	for word, part := range bucketParts {
		if _, asked := query[word]; asked && key == "" {
			verbs := map[string]string{http.MethodGet: "Get", http.MethodPut: "Put", http.MethodDelete: "Delete"}
			return verbs[method] + part.name, true
		}
	}
	name, ok := map[string]string{
		"GET ": "ListBuckets", "PUT bucket": "CreateBucket", "HEAD bucket": "HeadBucket", "DELETE bucket": "DeleteBucket", "GET bucket": "ListObjectsV2",
		"POST bucket": "DeleteObjects", "PUT key": "PutObject", "GET key": "GetObject", "HEAD key": "HeadObject", "DELETE key": "DeleteObject",
	}[method+" "+map[bool]string{true: "key", false: map[bool]string{true: "bucket"}[bucket != ""]}[key != ""]]
	if _, asked := query["versions"]; asked {
		name = "ListObjectVersions"
	}
	if _, asked := query["location"]; asked {
		name = "GetBucketLocation"
	}
	return name, ok
}

func (s3Wire) encode(_ operation, out any, requestID string) answer {
	return encodeReply(out, s3Namespace, requestID)
}

func (s3Wire) encodeFailure(f *failure, requestID string) answer {
	a := answer{status: f.Status, header: queryHeader(requestID)}
	if region := f.Fields["region"]; region != "" {
		a.header["X-Amz-Bucket-Region"] = region
	}
	a.body = document("Error", "", tree{"Code": f.Code, "Message": f.Message, "RequestId": requestID})
	return a
}

// unchunk decodes the SDKs' chunked bodies: a length, an optional signature, then the bytes.
func unchunk(body []byte) []byte {
	var out bytes.Buffer
	for {
		line, rest, ok := bytes.Cut(body, []byte("\r\n"))
		size, _, _ := strings.Cut(string(line), ";")
		n, err := strconv.ParseInt(size, 16, 64)
		if !ok || err != nil || n <= 0 || n > int64(len(rest)) {
			return out.Bytes()
		}
		io.CopyN(&out, bytes.NewReader(rest), n) //nolint:errcheck // from memory to memory
		body = bytes.TrimPrefix(rest[n:], []byte("\r\n"))
	}
}

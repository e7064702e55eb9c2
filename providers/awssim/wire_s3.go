package awssim

import (
	"bytes"
	"net/http"
	"net/textproto"
	"strconv"
	"strings"
)

// s3Wire is S3's REST XML, with bucket and key in the path and the subresource in the query.
type s3Wire struct{}

const s3Namespace = "http://s3.amazonaws.com/doc/2006-03-01/"

func (s3Wire) decode(r *http.Request, body []byte) (operation, map[string]any, *failure) {
	bucket, key, _ := strings.Cut(strings.TrimPrefix(r.URL.EscapedPath(), "/"), "/")
	if strings.Contains(r.Header.Get("Content-Encoding"), "aws-chunked") {
		body = unchunk(body)
	}
	params := map[string]any{
		"Bucket":      pathSegment(bucket),
		"Key":         pathSegment(key),
		"Body":        string(body),
		"ContentType": r.Header.Get("Content-Type"),
	}
	for k, v := range r.URL.Query() {
		params[textproto.CanonicalMIMEHeaderKey(k)] = v[0]
	}
	for _, header := range []string{"X-Amz-Acl", "X-Amz-Bucket-Namespace", "X-Amz-Bucket-Object-Lock-Enabled", "X-Amz-Transition-Default-Minimum-Object-Size",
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

// s3Operations names the operations by their method and by what the path names: nothing, a bucket or a key.
var s3Operations = map[string]string{
	"GET ":          "ListBuckets",
	"PUT bucket":    "CreateBucket",
	"HEAD bucket":   "HeadBucket",
	"DELETE bucket": "DeleteBucket",
	"GET bucket":    "ListObjectsV2",
	"POST bucket":   "DeleteObjects",
	"PUT key":       "PutObject",
	"GET key":       "GetObject",
	"HEAD key":      "HeadObject",
	"DELETE key":    "DeleteObject",
}

// s3Operation names what a method means for the account, a bucket, a part of it or an object.
func s3Operation(method, bucket, key string, query map[string][]string) (string, bool) {
	for word, part := range bucketParts {
		if _, asked := query[word]; asked && key == "" {
			verbs := map[string]string{http.MethodGet: "Get", http.MethodPut: "Put", http.MethodDelete: "Delete"}
			return verbs[method] + part.name, true
		}
	}
	target := ""
	if key != "" {
		target = "key"
	} else if bucket != "" {
		target = "bucket"
	}
	name, ok := s3Operations[method+" "+target]
	if _, asked := query["versions"]; asked {
		name = "ListObjectVersions"
	}
	if _, asked := query["uploads"]; asked {
		name, ok = uploadOperations[method+" "+target]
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
		isChunk := ok && err == nil
		if !isChunk || n <= 0 || n > int64(len(rest)) {
			return out.Bytes()
		}
		out.Write(rest[:n])
		body = bytes.TrimPrefix(rest[n:], []byte("\r\n"))
	}
}

package awssim

import (
	"crypto/md5"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

func objectOperations() []operation {
	key := []string{"Key", "Bucket"}
	return []operation{
		{"PutObject", key, on((*Server).bucket, (*Server).putObject)},
		{"GetObject", key, orApplicationDownload(on((*Server).bucket, (*Server).getObject))},
		{"HeadObject", key, on((*Server).bucket, (*Server).getObject)},
		{"DeleteObject", key, on((*Server).bucket, (*Server).deleteObject)},
		{"DeleteObjects", key, on((*Server).bucket, (*Server).deleteObjects)},
		{"ListObjectsV2", key, on((*Server).bucket, (*Server).listObjects)},
		{"ListObjectVersions", key, on((*Server).bucket, (*Server).listVersions)},
		{"CreateMultipartUpload", key, on((*Server).bucket, (*Server).createUpload)},
		{"ListMultipartUploads", key, on((*Server).bucket, (*Server).listUploads)},
	}
}

const (
	objectPrefix    = "object "
	maxKeys         = 1000      // in one page, and in one DeleteObjects
	maxObject       = 256 << 20 // objects live in memory; this fits any function's code
	maxLoggedObject = 64 << 10
)

// objectVersion is one version of an object, or a delete marker. The newest holds the rest under "Older".
type objectVersion map[string]any

func (v objectVersion) id() string   { return orText(v["VersionId"], "null") }
func (v objectVersion) marker() bool { return v["Body"] == nil }

func (v objectVersion) body() []byte {
	body, _ := base64.StdEncoding.DecodeString(models.Text(v, "Body")) // putObject encoded it
	return body
}

// objectKeys returns every key that has a version or a delete marker.
func objectKeys(r *Resource) []string {
	var keys []string
	for _, part := range sortedKeys(r.Parts) {
		if key, ok := strings.CutPrefix(part, objectPrefix); ok {
			keys = append(keys, key)
		}
	}
	return keys
}

// versions returns the versions of a key, newest first.
func (r *Resource) versions(key string) []objectVersion {
	var out []objectVersion
	for v, ok := r.Parts[objectPrefix+key].(map[string]any); ok; v, ok = v["Older"].(map[string]any) {
		out = append(out, v)
	}
	return out
}

func (r *Resource) setVersions(key string, all []objectVersion) {
	delete(r.Parts, objectPrefix+key)
	for _, v := range slices.Backward(all) {
		v["Older"] = r.Parts[objectPrefix+key]
		r.Parts[objectPrefix+key] = map[string]any(v)
	}
}

func (r *Resource) dropVersion(key, id string) {
	r.setVersions(key, slices.DeleteFunc(r.versions(key), func(v objectVersion) bool { return v.id() == id }))
}

func (r *Resource) addVersion(c *call, key string, v objectVersion) {
	if status, _ := r.part("versioning"); strings.Contains(status, ">Enabled<") {
		v["VersionId"] = randomHex(16)
	}
	v["At"] = c.now.UTC().Format(time.RFC3339)
	r.dropVersion(key, v.id())
	r.setVersions(key, append([]objectVersion{v}, r.versions(key)...))
}

// object finds a version, or the current one if id is empty.
func (r *Resource) object(key, id string) (objectVersion, bool) {
	for _, v := range r.versions(key) {
		if id == "" || v.id() == id {
			return v, !v.marker()
		}
	}
	return nil, false
}

// removeObject deletes a version. Without an ID, a bucket that ever had versioning only adds a delete marker.
func (r *Resource) removeObject(c *call, key, id string) {
	if _, versioned := r.part("versioning"); versioned && id == "" {
		r.addVersion(c, key, objectVersion{})
		return
	}
	r.dropVersion(key, orText(id, "null"))
}

// expiredURL refuses a presigned URL whose time is over.
func expiredURL(c *call) *failure {
	signed, err := time.Parse("20060102T150405Z", c.str("X-Amz-Date"))
	seconds, _ := strconv.Atoi(c.str("X-Amz-Expires"))
	if err == nil && c.now.After(signed.Add(time.Duration(seconds)*time.Second)) {
		return fail("AccessDenied", http.StatusForbidden, "Request has expired")
	}
	return nil
}

func (s *Server) putObject(c *call, r *Resource) (any, *failure) {
	if f := s.checkEncryption(c); f != nil {
		return nil, f
	}
	if f := r.checkPutConditions(c); f != nil {
		return nil, f
	}
	body := []byte(c.str("Body"))
	sha := sha256.Sum256(body)
	sentChecksum := c.str("X-Amz-Checksum-Sha256")
	if sentChecksum != "" && sentChecksum != base64.StdEncoding.EncodeToString(sha[:]) {
		return nil, reject("BadDigest", "The SHA256 you specified did not match the calculated checksum.")
	}
	sum := md5.Sum(body)
	v := objectVersion{
		"Body":        base64.StdEncoding.EncodeToString(body),
		"ETag":        `"` + hex.EncodeToString(sum[:]) + `"`,
		"Size":        len(body),
		"ContentType": orText(c.params["ContentType"], "binary/octet-stream"),
	}
	r.addVersion(c, c.str("Key"), v)
	return reply{header: v.header()}, nil
}

// checkPutConditions enforces the conditional writes that a team store relies on.
func (r *Resource) checkPutConditions(c *call) *failure {
	current, exists := r.object(c.str("Key"), "")
	wantedETag := c.str("If-Match")
	otherVersion := wantedETag != "" && wantedETag != models.Text(current, "ETag")
	mustBeNew := c.str("If-None-Match") == "*"
	switch {
	case wantedETag != "" && !exists:
		return notFound("NoSuchKey", "The specified key does not exist.")
	case otherVersion, exists && mustBeNew:
		return fail("PreconditionFailed", http.StatusPreconditionFailed, "At least one of the pre-conditions you specified did not hold")
	}
	return nil
}

func (v objectVersion) header() map[string]string {
	header := map[string]string{"ETag": models.Text(v, "ETag")}
	if v.id() != "null" {
		header["X-Amz-Version-Id"] = v.id()
	}
	return header
}

func (s *Server) getObject(c *call, r *Resource) (any, *failure) {
	v, ok := r.object(c.str("Key"), c.str("Versionid"))
	if !ok && c.str("Versionid") != "" {
		return nil, notFound("NoSuchVersion", "The specified version does not exist.")
	}
	if !ok {
		return nil, notFound("NoSuchKey", "The specified key does not exist.")
	}
	at, _ := time.Parse(time.RFC3339, models.Text(v, "At")) // addVersion wrote it
	body := v.body()
	header := v.header()
	header["Content-Type"] = models.Text(v, "ContentType")
	header["Content-Length"] = strconv.Itoa(len(body))
	header["Last-Modified"] = at.Format(http.TimeFormat)
	return reply{raw: body, header: header}, nil
}

func (s *Server) deleteObject(c *call, r *Resource) (any, *failure) {
	r.removeObject(c, c.str("Key"), c.str("Versionid"))
	return reply{status: http.StatusNoContent}, nil
}

func (s *Server) deleteObjects(c *call, r *Resource) (any, *failure) {
	sent, err := readXML([]byte(c.str("Body")))
	objects := several(sent, "Object")
	if err != nil || len(objects) == 0 || len(objects) > maxKeys {
		return nil, malformedXML()
	}
	var deleted flat
	for _, o := range objects {
		object, _ := o.(map[string]any)
		r.removeObject(c, models.Text(object, "Key"), models.Text(object, "VersionId"))
		deleted = append(deleted, tree{"Key": object["Key"], "VersionId": object["VersionId"]})
	}
	return reply{root: "DeleteResult", body: tree{"Deleted": deleted}}, nil
}

func pageSize(c *call) int {
	if n, err := strconv.Atoi(c.str("Max-Keys")); err == nil && n > 0 {
		return min(n, maxKeys)
	}
	return maxKeys
}

// encodeKeys applies the encoding that a list asks for to the keys of its answer.
func encodeKeys(c *call, body tree) tree {
	if c.str("Encoding-Type") != "url" {
		return body
	}
	encode := func(in tree) {
		for _, name := range []string{"Key", "Prefix", "NextKeyMarker"} {
			if text, ok := in[name].(string); ok {
				in[name] = strings.ReplaceAll(url.QueryEscape(text), "%2F", "/")
			}
		}
	}
	encode(body)
	for _, member := range body {
		entries, _ := member.(flat)
		for _, entry := range entries {
			encode(entry.(tree))
		}
	}
	body["EncodingType"] = "url"
	return body
}

func (v objectVersion) listed(key string) tree {
	return tree{"Key": key, "Size": v["Size"], "ETag": v["ETag"], "LastModified": v["At"], "StorageClass": "STANDARD"}
}

func (s *Server) listObjects(c *call, r *Resource) (any, *failure) {
	prefix := c.str("Prefix")
	delimiter := c.str("Delimiter")
	keys := filter(objectKeys(r), func(key string) bool {
		_, exists := r.object(key, "")
		return exists && strings.HasPrefix(key, prefix)
	})
	isFolder := map[string]bool{}
	for i, key := range keys {
		if name, _, ok := strings.Cut(key[len(prefix):], delimiter); ok && delimiter != "" {
			keys[i] = prefix + name + delimiter
			isFolder[keys[i]] = true
		}
	}
	keys, next, ok := page(slices.Compact(keys), itself, c.str("Continuation-Token"), pageSize(c))
	if !ok {
		return nil, reject("InvalidArgument", "The continuation token provided is incorrect")
	}
	var found, folders flat
	for _, key := range keys {
		if isFolder[key] {
			folders = append(folders, tree{"Prefix": key})
		} else {
			found = append(found, r.versions(key)[0].listed(key))
		}
	}
	body := tree{
		"Name":           r.ID,
		"Prefix":         prefix,
		"KeyCount":       len(keys),
		"MaxKeys":        pageSize(c),
		"IsTruncated":    next != "",
		"Contents":       found,
		"CommonPrefixes": folders,
	}
	if next != "" {
		body["NextContinuationToken"] = next
	}
	return reply{root: "ListBucketResult", body: encodeKeys(c, body)}, nil
}

func (s *Server) listVersions(c *call, r *Resource) (any, *failure) {
	all := versionsAfter(r, c.str("Prefix"), c.str("Key-Marker"), c.str("Version-Id-Marker"))
	size := pageSize(c)
	body := tree{"Name": r.ID, "IsTruncated": len(all) > size}
	if len(all) > size {
		all = all[:size]
		body["NextKeyMarker"] = all[size-1]["Key"]
		body["NextVersionIdMarker"] = all[size-1]["VersionId"]
	}
	var versions, markers flat
	for _, v := range all {
		if v["ETag"] == nil {
			markers = append(markers, v)
		} else {
			versions = append(versions, v)
		}
	}
	body["Version"] = versions
	body["DeleteMarker"] = markers
	return reply{root: "ListVersionsResult", body: encodeKeys(c, body)}, nil
}

// versionsAfter lists the versions under a prefix that follow the last entry of the previous page.
func versionsAfter(r *Resource, prefix, lastKey, lastID string) []tree {
	var out []tree
	for _, key := range objectKeys(r) {
		onEarlierPage := key < lastKey || (key == lastKey && lastID == "")
		if onEarlierPage || !strings.HasPrefix(key, prefix) {
			continue
		}
		for i, v := range r.versions(key) {
			entry := v.listed(key)
			entry["VersionId"] = v.id()
			entry["IsLatest"] = i == 0
			out = append(out, entry)
			if key == lastKey && v.id() == lastID {
				out = nil // The previous page ended with this version.
			}
		}
	}
	return out
}

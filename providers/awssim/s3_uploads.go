package awssim

import (
	"strings"
	"time"
)

// A multipart upload that was never completed is no object. No list of objects or versions shows it, and S3 deletes
// its bucket all the same. The simulator only starts and lists such uploads.

const uploadPrefix = "upload "

// uploadOperations is like s3Operations, for requests with the query "uploads".
var uploadOperations = map[string]string{"POST key": "CreateMultipartUpload", "GET bucket": "ListMultipartUploads"}

func (s *Server) createUpload(c *call, r *Resource) (any, *failure) {
	id := randomHex(16)
	r.Parts[uploadPrefix+id] = map[string]any{"Key": c.str("Key"), "UploadId": id, "Initiated": c.now.UTC().Format(time.RFC3339)}
	return reply{root: "InitiateMultipartUploadResult", body: tree{"Bucket": r.ID, "Key": c.str("Key"), "UploadId": id}}, nil
}

func (s *Server) listUploads(_ *call, r *Resource) (any, *failure) {
	var uploads flat
	for _, name := range sortedKeys(r.Parts) {
		if upload, ok := r.Parts[name].(map[string]any); ok && strings.HasPrefix(name, uploadPrefix) {
			uploads = append(uploads, tree(upload))
		}
	}
	return reply{root: "ListMultipartUploadsResult", body: tree{"Bucket": r.ID, "IsTruncated": false, "Upload": uploads}}, nil
}

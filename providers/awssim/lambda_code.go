package awssim

// fetchCode replaces a place in S3 by the object's bytes. A bucket that this cloud does not have counts as a public one elsewhere.
func (s *Server) fetchCode(c *call, in *CodeInput) *failure {
	bucket := s.anyBucket(c, in.S3Bucket)
	if bucket == nil || in.ZipFile != nil {
		return nil
	}
	v, ok := bucket.object(in.S3Key, in.S3ObjectVersion)
	if !ok {
		return badFunction("Error occurred while GetObject. S3 Error Code: NoSuchKey. S3 Error Message: The specified key does not exist.")
	}
	in.ZipFile, in.S3Bucket, in.S3Key = v.body(), "", ""
	return nil
}

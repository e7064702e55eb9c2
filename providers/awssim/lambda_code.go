package awssim

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"strings"
)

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
	in.ZipFile = v.body()
	in.S3Bucket = ""
	in.S3Key = ""
	return nil
}

// CodeInput is where the code of a function comes from.
type CodeInput struct {
	ZipFile                                                         []byte
	ImageUri, S3Bucket, S3Key, S3ObjectVersion, S3ObjectStorageMode string
	SourceKMSKeyArn                                                 string
}

// setCode hashes an archive. For an image or an S3 object it checks only the form, and hashes the location.
func (f *Function) setCode(in CodeInput) *failure {
	image := in.ImageUri != ""
	stored := in.S3Bucket != "" && in.S3Key != ""
	sources := 0
	for _, given := range []bool{image, in.ZipFile != nil, in.S3Bucket != "" || in.S3Key != ""} {
		if given {
			sources++
		}
	}
	complete := image || stored || in.ZipFile != nil
	switch {
	case sources != 1 || !complete:
		return badFunction("Please provide exactly one of ZipFile, S3Bucket with S3Key, and ImageUri.")
	case image != (f.PackageType == "Image"):
		return badFunction("The code does not fit the PackageType %s.", f.PackageType)
	}
	f.SourceKey = in.SourceKMSKeyArn
	if stored {
		sum := sha256.Sum256([]byte(in.S3Bucket + "/" + in.S3Key + "?" + in.S3ObjectVersion))
		f.CodeSha256 = base64.StdEncoding.EncodeToString(sum[:])
		f.CodeSize = 1
		return nil
	}
	if !image {
		if _, err := zip.NewReader(bytes.NewReader(in.ZipFile), int64(len(in.ZipFile))); err != nil {
			return badFunction("Could not unzip uploaded file. Please check your file, then try to upload again.")
		}
		sum := sha256.Sum256(in.ZipFile)
		f.CodeSha256 = base64.StdEncoding.EncodeToString(sum[:])
		f.CodeSize = int64(len(in.ZipFile))
		return nil
	}
	if !imageReference().MatchString(in.ImageUri) {
		return badFunction("Source image %s is not valid. Provide a valid source image.", in.ImageUri)
	}
	f.ImageURI = in.ImageUri
	_, digest, ok := strings.Cut(in.ImageUri, "@sha256:")
	if !ok {
		sum := sha256.Sum256([]byte(in.ImageUri))
		digest = hex.EncodeToString(sum[:])
	}
	f.CodeSha256 = digest
	f.CodeSize = 0
	return nil
}

func (f *Function) showCode() map[string]any {
	out := map[string]any{
		"RepositoryType": "S3",
		"Location":       "https://awslambda-" + f.Region + "-tasks.s3." + f.Region + ".amazonaws.com/snapshots/" + f.Account + "/" + f.Name,
	}
	if f.PackageType == "Image" {
		repository, _, _ := strings.Cut(f.ImageURI, "@")
		if i := strings.LastIndex(repository, ":"); i > strings.LastIndex(repository, "/") {
			repository = repository[:i]
		}
		out = map[string]any{
			"RepositoryType":   "ECR",
			"ImageUri":         f.ImageURI,
			"ResolvedImageUri": repository + "@sha256:" + f.CodeSha256,
		}
	}
	if f.SourceKey != "" {
		out["SourceKMSKeyArn"] = f.SourceKey
	}
	return withNulls(out, "ImageUri", "Location", "ResolvedImageUri", "SourceKMSKeyArn")
}

package awssim

import (
	"slices"
	"testing"

	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

func TestADelimiterListsEachFolderOnce(t *testing.T) {
	_, url := newCloud(t, Config{})
	client := s3.New(s3.Options{Region: "us-east-1", BaseEndpoint: &url, UsePathStyle: true, HTTPClient: sdkClient{},
		Credentials: credentials.NewStaticCredentialsProvider(plainKey, "secret", "")})
	bucket := new("acme")
	if _, err := client.CreateBucket(t.Context(), &s3.CreateBucketInput{Bucket: bucket}); err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"log/a/1", "log/a/2", "log/b", "log/c/d/1", "other/1"} {
		if _, err := client.PutObject(t.Context(), &s3.PutObjectInput{Bucket: bucket, Key: &key}); err != nil {
			t.Fatal(err)
		}
	}
	var folders, keys []string
	in := &s3.ListObjectsV2Input{Bucket: bucket, Prefix: new("log/"), Delimiter: new("/"), MaxKeys: new(int32(2))}
	for pages := s3.NewListObjectsV2Paginator(client, in); pages.HasMorePages(); {
		page, err := pages.NextPage(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range page.CommonPrefixes {
			folders = append(folders, *p.Prefix)
		}
		for _, o := range page.Contents {
			keys = append(keys, *o.Key)
		}
	}
	if !slices.Equal(folders, []string{"log/a/", "log/c/"}) || !slices.Equal(keys, []string{"log/b"}) {
		t.Errorf("got folders %q and keys %q", folders, keys)
	}
}

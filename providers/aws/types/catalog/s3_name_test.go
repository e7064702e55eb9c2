package catalog

import (
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

func TestBucketNames(t *testing.T) {
	long := strings.Repeat("a", 63)
	for refusals, names := range [][]string{
		{"abc", "my-uploads.example.com", "1.2.3", long},
		{"My_Uploads", "my_uploads", "ab", long + "a", "-abc", "abc.", "a..b", "192.168.5.4", "xn--abc", "abc-s3alias"},
	} {
		for _, name := range names {
			if got := checkBucketName(value.Map{"BucketName": value.Of(name)}); len(got) != refusals {
				t.Errorf("%s: %v", name, got)
			}
		}
	}
	for name, mayExist := range map[string]bool{"My_Uploads": true, "my uploads": false, "ab": false} {
		if got := checkBucketName(value.Map{"BucketName": value.Of(name)}); got[0].Warning != mayExist || got[0].Unsure != mayExist {
			t.Errorf("%s: %v", name, got)
		}
	}
	if got := checkBucketName(value.Map{"BucketName": value.Wait("Name")}); got != nil {
		t.Errorf("an unknown name: %v", got)
	}
}

package workspace

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTypesAreFoundByAnyPartOfTheirName(t *testing.T) {
	native := []string{"AWS::Lambda::Function", "AWS::Logs::LogGroup"}
	types := Types{Native: func() []string { return native }, Names: func() []string {
		return []string{"AWS::CloudFront::Function", "AWS::EC2::Instance", "AWS::Lambda::Function", "AWS::Logs::LogGroup",
			"AWS::RDS::DBInstance", "AWS::S3::Bucket", "AWS::S3::BucketPolicy"}
	}}
	type found struct {
		One    string
		Others []string
	}
	for word, want := range map[string]found{
		"aws::s3::bucket": {One: "AWS::S3::Bucket"},
		"bucket":          {"AWS::S3::Bucket", []string{"AWS::S3::BucketPolicy"}},
		"s3":              {"", []string{"AWS::S3::Bucket", "AWS::S3::BucketPolicy"}},
		"policy s3":       {One: "AWS::S3::BucketPolicy"},
		"LogGroup":        {One: "AWS::Logs::LogGroup"},
		"function":        {"AWS::Lambda::Function", []string{"AWS::CloudFront::Function"}}, // the one with a provider of its own
		"instance":        {"AWS::EC2::Instance", []string{"AWS::RDS::DBInstance"}},
		"queue":           {},
		"":                {},
		"::":              {},
	} {
		one, others := types.Find(word)
		if d := cmp.Diff(want, found{one, others}); d != "" {
			t.Errorf("%q (-want +got):\n%s", word, d)
		}
	}
}

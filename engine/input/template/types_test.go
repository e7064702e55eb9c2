package template

import "testing"

func TestATypeOfTheSameProductIsOffered(t *testing.T) {
	known := []string{"AWS::ApiGateway::RestApi", "AWS::ApiGatewayV2::Api", "AWS::ApiGatewayV2::Stage", "AWS::EC2::Instance", "AWS::Logs::LogGroup",
		"AWS::S3::Bucket", "AWS::SNS::Topic", "AWS::SQS::Queue"}
	for typed, want := range map[string]string{
		"AWS::ApiGateway::Stage":     "",                         // the same word means something else there
		"AWS::ApiGateway::RestApis":  "AWS::ApiGateway::RestApi", // not AWS::ApiGatewayV2::…
		"AWS::Ec2::instance":         "AWS::EC2::Instance",
		"AWS::LOG::LogGroup":         "AWS::Logs::LogGroup",
		"AWS::S3::Buckets":           "AWS::S3::Bucket",
		"AWS::SNS::Queue":            "",
		"AWS:S3:Bucket":              "AWS::S3::Bucket",
		"AWS::S3Bucket":              "AWS::S3::Bucket",
		"S3::Bucket":                 "AWS::S3::Bucket",
		"LogGroups":                  "AWS::Logs::LogGroup",
		"Own::Thing::NobodyHeardOf":  "",
		"AWS::SQS":                   "",
		"":                           "",
		"::":                         "",
		"AWS::ApiGatewayV2::Integer": "",
	} {
		if got := NearestType(typed, known); got != want {
			t.Errorf("%q: offered %q, want %q", typed, got, want)
		}
	}
}

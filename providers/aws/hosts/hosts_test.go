package hosts_test

// These tests only compute names. They contact no host.

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/s3"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/aws/hosts"
)

var variants = map[string]hosts.Variant{
	"plain": {}, "fips": {FIPS: true}, "dual": {DualStack: true}, "fips+dual": {FIPS: true, DualStack: true},
}

func TestAServiceIsFoundByRegionThenPartitionThenPattern(t *testing.T) {
	for _, c := range []struct{ id, label, region, variant, host, signing string }{
		{"Shelf", "shelf", "eu-west-1", "plain", "shelf.eu-west-1.amazonaws.com", "eu-west-1"},
		{"Shelf", "shelf", "cn-north-1", "plain", "shelf.cn-north-1.amazonaws.com.cn", "cn-north-1"},
		{"Shelf", "shelf", "us-isob-east-1", "fips", "shelf-fips.us-isob-east-1.sc2s.sgov.gov", "us-isob-east-1"},
		{"SQS", "sqs", "us-gov-east-1", "fips", "sqs.us-gov-east-1.amazonaws.com", "us-gov-east-1"},
		{"S3", "s3", "eu-west-1", "dual", "s3.dualstack.eu-west-1.amazonaws.com", "eu-west-1"},
		{"IAM", "iam", "eu-west-1", "plain", "iam.amazonaws.com", "us-east-1"},
		{"Route 53", "route53", "us-iso-west-1", "plain", "route53.c2s.ic.gov", "us-iso-east-1"},
	} {
		got, err := hosts.Find(c.id, c.label, c.region, variants[c.variant])
		if want := (hosts.Endpoint{Host: c.host, SigningRegion: c.signing}); err != nil || got != want {
			t.Errorf("%s, %s in %s: got %v, %v; want %v", c.id, c.variant, c.region, got, err, want)
		}
	}
	if _, err := hosts.Find("S3", "s3", "cn-north-1", variants["fips"]); err == nil || !strings.Contains(err.Error(), "AWS_USE_FIPS_ENDPOINT") {
		t.Errorf("S3 has no FIPS endpoint in China, but the error is %v", err)
	}
}

// ministack brings a botocore, which has AWS's rules for every service.
func TestEveryServiceHasTheHostsOfMinistacksBotocore(t *testing.T) {
	out, err := exec.Command(testtool.Botocore(t), "rules.py", "cases", "../..").Output()
	if err != nil {
		t.Fatal(err)
	}
	services := map[string]bool{}
	for line := range strings.Lines(string(out)) {
		column := strings.Split(strings.TrimSpace(line), "\t")
		id, label, region, variant := column[0], column[1], column[2], column[3]
		services[id] = true
		got, err := hosts.Find(id, label, region, variants[variant])
		if err != nil {
			got = hosts.Endpoint{Host: "-", SigningRegion: "-"}
		}
		if want := (hosts.Endpoint{Host: column[4], SigningRegion: column[5]}); got != want {
			t.Errorf("%s, %s in %s: got %v, want %v; run make hosts", id, variant, region, got, want)
		}
	}
	if !services["CloudControl"] || !services["Route 53"] {
		t.Errorf("the script found only %v", services)
	}
}

func TestABucketIsAddressedAsTheSDKDoesIt(t *testing.T) {
	region := "us-east-2"
	for _, bucket := range []string{"assets-1", "www.example.com", "Old_Style", "ab", "10.0.0.1"} {
		for name, v := range variants {
			want, err := s3.NewDefaultEndpointResolverV2().ResolveEndpoint(t.Context(),
				s3.EndpointParameters{Bucket: &bucket, Region: &region, UseFIPS: &v.FIPS, UseDualStack: &v.DualStack})
			if err != nil {
				t.Fatal(err)
			}
			service, err := hosts.Find("S3", "s3", region, v)
			if err != nil {
				t.Fatal(err)
			}
			host, path := hosts.ForBucket(service.Host, "/"+bucket+"//a/b?versionId=1")
			if got := "https://" + host + path; got != want.URI.String()+"//a/b?versionId=1" {
				t.Errorf("%s, %s: got %s, want it below %s", bucket, name, got, &want.URI)
			}
		}
	}
	for path, want := range map[string]string{"/logs": "logs.s3/", "/logs?tagging": "logs.s3/?tagging", "/?prefix=logs": "s3/?prefix=logs"} {
		if host, rest := hosts.ForBucket("s3", path); host+rest != want {
			t.Errorf("%s: got %s, want %s", path, host+rest, want)
		}
	}
}

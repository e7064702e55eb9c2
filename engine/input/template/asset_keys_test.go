package template

import (
	"slices"
	"strings"
	"testing"
)

func TestATemplateWithoutAManifestSpellsItsAssets(t *testing.T) {
	hash := strings.Repeat("9a", 32)
	const bucket = `{"S3Bucket": {"Fn::Sub": "cdk-hnb659fds-assets-${AWS::AccountId}-${AWS::Region}"}, `
	for text, want := range map[string]string{
		bucket + `"S3Key": "HASH.zip"}`:                                                      "HASH.zip",
		bucket + `"S3Key": "team/HASH.zip"}`:                                                 "team/HASH.zip",
		bucket + `"ApiKey": "HASH"}`:                                                         "",
		`"s3://cdk-hnb659fds-assets-123456789012-eu-west-1/HASH"`:                            "HASH",
		`"${AWS::URLSuffix}/cdk-own-container-assets-${AWS::AccountId}-${AWS::Region}:HASH"`: "HASH",
		`{"S3Bucket": "builds", "S3Key": "HASH.zip"}`:                                        "",
	} {
		source := Source{Templates: map[string]sourceFile{"": {Text: strings.ReplaceAll(text, "HASH", hash)}}}
		if got := source.BootstrapKeys(); !slices.Equal(got, strings.Fields(strings.ReplaceAll(want, "HASH", hash))) {
			t.Errorf("%s: got %v, want %s", text, got, want)
		}
	}
}

func TestOnlyTheUploadsOfACDKAppAreBootstrapAssets(t *testing.T) {
	source := Source{Uploads: []upload{{Store: "team-assets", Key: "a.zip"}, {Store: "reclaim-assets-123456789012-eu-west-1", Key: "b.zip"}}}
	if got := source.BootstrapKeys(); len(got) > 0 {
		t.Errorf("without an assembly: got %v", got)
	}
	source.MayBeEmpty = true
	if got := source.BootstrapKeys(); !slices.Equal(got, []string{"a.zip"}) {
		t.Errorf("got %v", got)
	}
}

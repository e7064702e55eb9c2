package catalog_test

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestBucket(t *testing.T) {
	const typ = "AWS::S3::Bucket"
	b := providertest.Sim(t)
	fixed := params("PublicAccessBlockConfiguration.BlockPublicPolicy", false,
		"LoggingConfiguration.TargetObjectKeyFormat.SimplePrefix", object(), "ObjectLockConfiguration.ObjectLockEnabled", "Enabled")
	c := fullCase(typ, "GetBucketVersioning", func(n int) value.Map { return both(numbered("BucketName")(n), fixed) })
	c.Changed = override(c.Changed, fixed).Without("ObjectLockEnabled")
	c.Unsent = map[string]string{"AccessControl": "it is spelled as a canned ACL"}
	c.Needs = map[string]string{"ObjectLockConfiguration.ObjectLockEnabled": "it cannot be turned off",
		"PublicAccessBlockConfiguration.BlockPublicPolicy": "it is off already"}
	c.Parts = map[string]string{"GetBucketCors": "CorsConfiguration", "GetBucketTagging": "Tags"}
	c.Disagrees = map[string]string{"second create": "only us-east-1 answers a second create with success"}
	plain := providertest.Case{Sample: func(n int) value.Map { return numbered("BucketName")(500 + n) }, Changed: params("ObjectLockEnabled", true),
		ReadOp: c.ReadOp, Absent: c.Absent, Disagrees: c.Disagrees}
	runFull(t, b, typ, c, plain)
}

func TestBucketPolicy(t *testing.T) {
	const typ = "AWS::S3::BucketPolicy"
	b := providertest.Sim(t)
	for n := range 40 {
		parent(t, b, "AWS::S3::Bucket", numbered("BucketName")(n))
	}
	c := fullCase(typ, "GetBucketPolicy", numbered("Bucket"))
	runFull(t, b, typ, c)
}

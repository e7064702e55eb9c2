package catalog

import (
	"regexp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// bucketNameRules are S3's rules for the name of a new bucket, each with what breaks it.
var bucketNameRules = []struct{ broken, text string }{
	{`[^a-z0-9.-]`, "may have only lower-case letters, digits, dots and hyphens"},
	{`^.{1,2}$|^.{64}`, "must have 3 to 63 characters"},
	{`^[.-]|[.-]$`, "must begin and end with a letter or digit"},
	{`\.\.`, "cannot have two dots in a row"},
	{`^\d{1,3}(\.\d{1,3}){3}$`, "cannot have the form of an IP address"},
	{`^(xn--|sthree-)|(-s3alias|--ol-s3)$`, "cannot begin with xn-- or sthree-, or end with -s3alias or --ol-s3"},
}

// legacyBucketName matches what us-east-1 allowed until 2018. Such a bucket may exist, and must stay manageable.
var legacyBucketName = regexp.MustCompile(`^[\w.-]{3,255}$`).MatchString

// checkBucketName never quotes the name, which may be sensitive. A name that an old bucket can have gets only a warning.
func checkBucketName(params value.Map) []resource.Problem {
	name := params["BucketName"]
	if !name.IsScalar() || name.HasReference() {
		return nil
	}
	for _, rule := range bucketNameRules {
		if broken, _ := regexp.MatchString(rule.broken, name.Reveal()); broken {
			mayExist := legacyBucketName(name.Reveal())
			return []resource.Problem{{Param: "BucketName", Text: "the name of a bucket " + rule.text,
				Hint: "Choose another name, or leave BucketName out for a generated one", Warning: mayExist, Unsure: mayExist}}
		}
	}
	return nil
}

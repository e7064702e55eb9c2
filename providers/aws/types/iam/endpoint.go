package iam

import "strings"

// partitions lists IAM's global endpoints. Linking the SDK's client for them would cost every run a megabyte. A test compares the two.
var partitions = []struct{ prefix, signing, plain, fips, dualStack, both string }{
	{"cn-", "cn-north-1", "iam.cn-north-1.amazonaws.com.cn", "iam-fips.amazonaws.com.cn",
		"iam.global.api.amazonwebservices.com.cn", "iam-fips.api.amazonwebservices.com.cn"},
	{"us-gov-", "us-gov-west-1", "iam.us-gov.amazonaws.com", "iam.us-gov.amazonaws.com", "iam.us-gov.api.aws", "iam.us-gov.api.aws"},
	{"us-iso-", "us-iso-east-1", "iam.us-iso-east-1.c2s.ic.gov", "iam-fips.us-iso-east-1.c2s.ic.gov",
		"iam.api.aws.ic.gov", "iam-fips.api.aws.ic.gov"},
	{"us-isob-", "us-isob-east-1", "iam.us-isob-east-1.sc2s.sgov.gov", "iam-fips.us-isob-east-1.sc2s.sgov.gov",
		"iam.api.aws.scloud", "iam-fips.api.aws.scloud"},
	{"eu-isoe-", "eu-isoe-west-1", "iam.eu-isoe-west-1.cloud.adc-e.uk", "iam-fips.cloud.adc-e.uk",
		"iam.api.cloud-aws.adc-e.uk", "iam-fips.api.cloud-aws.adc-e.uk"},
	{"us-isof-", "us-isof-south-1", "iam.us-isof-south-1.csp.hci.ic.gov", "iam-fips.csp.hci.ic.gov",
		"iam.api.aws.hci.ic.gov", "iam-fips.api.aws.hci.ic.gov"},
	{"eusc-", "eusc-de-east-1", "iam.eusc-de-east-1.amazonaws.eu", "iam-fips.amazonaws.eu",
		"iam.global.api.amazonwebservices.eu", "iam-fips.api.amazonwebservices.eu"},
	{"", "us-east-1", "iam.amazonaws.com", "iam-fips.amazonaws.com", "iam.global.api.aws", "iam-fips.global.api.aws"},
}

func endpoint(region string, fips, dualStack bool) (host, signing string) {
	i := 0
	for !strings.HasPrefix(region, partitions[i].prefix) {
		i++
	}
	switch p := partitions[i]; {
	case fips && dualStack:
		return p.both, p.signing
	case fips:
		return p.fips, p.signing
	case dualStack:
		return p.dualStack, p.signing
	default:
		return p.plain, p.signing
	}
}

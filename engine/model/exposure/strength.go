package exposure

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/support/lazy"
)

// This file orders the values of a protection that has more steps than on and off. For example, CloudFront's
// redirect-to-https protects less than https-only, and TLS_1_0 less than TLS_1_2. The services share these words, so
// the order needs no type.

// ladders lists values in lower case, from the weakest to the strongest.
var ladders = [][]string{
	{"allow-all", "redirect-to-https", "https-only"},
	{"http-only", "match-viewer", "https-only"},
	{"plaintext", "tls_plaintext", "tls"},
	{"none", "require", "verify-ca", "verify-full"},
	{"optional", "require"},
	{"optional", "preferred", "required"},
	{"optional", "on"},
	{"audit", "enforced"},
	{"warn", "enforce"},
	{"log_only", "active"},
	{"legacy", "enabled"},
	{"passthrough", "verify"},
	{"monitor", "defensive", "strictest"},
	{"governance", "compliance"},
	{"aes256", "aws:kms", "aws:kms:dsse"},
	{"aes256", "kms", "kms_dsse"},
	{"sse_s3", "sse_kms"},
	{"sse-s3", "sse-kms"},
	{"aws_owned_cmk", "customer_managed_cmk"},
	{"aws_owned_key", "customer_managed_key"},
	{"aws_owned_kms_key", "customer_managed_kms_key"},
	{"no-override", "always"},
	{"mutable_with_exclusion", "immutable_with_exclusion", "immutable"},
	{"objectwriter", "bucketownerpreferred", "bucketownerenforced"},
	{"logdeliverywrite", "private"},
	{"block-new-sharing", "block-all-sharing"},
	{"block-ingress", "block-bidirectional"},
	{"prevent-force-deletion", "prevent-all-deletion"},
}

var (
	// awsKey matches a KMS key that AWS manages, and so one whose policy the user cannot restrict.
	awsKey = lazy.Regexp(`(^|:)alias/aws/[\w/-]+$|^AWS_OWNED_KMS_KEY$`)
	// tlsPolicy matches a version of TLS, or a policy of a service that has a lowest one.
	tlsPolicy = lazy.Regexp(`^(SSLv3|TLS[v_]V?1|TLS1[._]|Policy-Min-TLS-|(ELB|IoT|Transfer)?SecurityPolicy[-_])[\w.,-]*$`)
	// lowestTLS finds the minor version in a policy's name. In TLS13-1-2, 1.3 is only the highest version.
	lowestTLS = lazy.Regexp(`(?:TLS1[23][-_]|\D)1[._-]([0-3])(?:\D|$)|TLS1([23])`)
	digits    = lazy.Regexp(`\d`)
)

// strengthOrder is negative if the value a protects less than b, positive if it protects more, and otherwise 0.
func strengthOrder(a, b string) int {
	for _, ladder := range ladders {
		i := slices.Index(ladder, strings.ToLower(a))
		j := slices.Index(ladder, strings.ToLower(b))
		if i >= 0 && j >= 0 {
			return cmp.Compare(i, j)
		}
	}
	switch {
	case a == "", b == "", awsKey().MatchString(a) && awsKey().MatchString(b):
		return 0
	case awsKey().MatchString(a):
		return -1
	case awsKey().MatchString(b):
		return 1
	case !tlsPolicy().MatchString(a) || !tlsPolicy().MatchString(b):
		return 0
	case tlsVersion(a) != tlsVersion(b):
		return cmp.Compare(tlsVersion(a), tlsVersion(b))
	case digits().ReplaceAllString(a, "0") == digits().ReplaceAllString(b, "0"): // A later edition has fewer ciphers.
		return cmp.Compare(a, b)
	}
	return 0
}

// tlsVersion returns the lowest version that a policy accepts. One that names no version accepts TLS 1.0.
func tlsVersion(policy string) string {
	if policy == "SSLv3" {
		return "0"
	}
	found := lowestTLS().FindStringSubmatch(policy)
	if found == nil {
		return oldestTLS
	}
	return "1." + found[1] + found[2]
}

const oldestTLS = "1.0"

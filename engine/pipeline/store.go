package pipeline

import (
	"fmt"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// storeShape matches a store in AWS's own S3 that needs no profile, because a job has only its role.
var storeShape = lazy.Regexp(`^s3://[\w./=-]+(\?(owner|region)=[\w-]+(&(owner|region)=[\w-]+)?)?$`)

// checkStore does not repeat the URL in its error, because a mistyped URL may contain a password.
func checkStore(location string) error {
	if !storeShape().MatchString(location) {
		return words.InitBadStore.With()
	}
	return nil
}

// DefaultStore returns the URL of a store in the setup stack's own bucket.
func (s Spec) DefaultStore() string {
	return fmt.Sprintf("s3://%s-%s/store?owner=%[2]s&region=%s", s.Name, s.Account, s.Home().Region)
}

// WithOwner adds the option owner to a store's URL that lacks it. Reclaim then refuses a bucket of another account.
func WithOwner(location, account string) string {
	_, options, hasOptions := strings.Cut(location, "?")
	switch {
	case strings.Contains(options, "owner="):
		return location
	case hasOptions:
		return location + "&owner=" + account
	}
	return location + "?owner=" + account
}

// Owner returns the account that a store's URL requires of its bucket, or "".
func Owner(location string) string {
	_, rest, _ := strings.Cut(location, "owner=")
	account, _, _ := strings.Cut(rest, "&")
	return account
}

// SameStore reports whether two URLs name one store, whatever their options.
func SameStore(a, b string) bool { return withoutOptions(a) == withoutOptions(b) }

// Bucket returns the bucket in a store's URL.
func Bucket(location string) string {
	bucket, _, _ := strings.Cut(strings.TrimPrefix(withoutOptions(location), "s3://"), "/")
	return bucket
}

func withoutOptions(location string) string {
	address, _, _ := strings.Cut(location, "?")
	return strings.TrimRight(address, "/")
}

// StoreSetting returns the line of reclaim.yaml that selects the pipeline's store.
func (s Spec) StoreSetting() string {
	address, options, _ := strings.Cut(s.Store, "?")
	members := []string{fmt.Sprintf("url: %q", address)}
	for option := range strings.SplitSeq(options, "&") {
		name, text, isOption := strings.Cut(option, "=")
		if isOption {
			members = append(members, fmt.Sprintf("%s: %q", name, text))
		}
	}
	return "store: {" + strings.Join(members, ", ") + "}"
}

package s3bucket

import (
	"errors"
	"fmt"
	"net/url"
	"path"
	"strings"

	"reclaim/engine/support/lazy"
)

// Location is a parsed s3://BUCKET/PREFIX?region=…&profile=…&owner=…&endpoint=… URL.
type Location struct {
	Bucket, Prefix string
	Region         string // saves the request that finds it
	Profile        string // lets the store live in another account than the stacks
	Owner          string // the account that must own the bucket
	Endpoint       string // a server other than AWS
}

var (
	bucketName = lazy.Regexp(`^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$`)
	prefixName = lazy.Regexp(`^([\w-][\w.=-]*(/|$))*$`) // nothing that a policy would read as a wildcard
	accountID  = lazy.Regexp(`^(\d{12})?$`)
	regionName = lazy.Regexp(`^[a-z0-9-]*$`)
)

// Parse reads a store's URL. Its errors do not repeat the URL, which may contain a password by mistake.
func Parse(text string) (Location, error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "s3" || hasUserOrFragment(u) {
		return Location{}, errors.New("write the store's URL as s3://BUCKET/PREFIX")
	}
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return Location{}, fmt.Errorf("read the store's options: %w", err)
	}
	l := Location{Bucket: u.Host, Prefix: strings.Trim(u.Path, "/")}
	options := map[string]*string{"region": &l.Region, "profile": &l.Profile, "owner": &l.Owner, "endpoint": &l.Endpoint}
	for name := range query {
		if options[name] == nil {
			return l, fmt.Errorf("unknown store option %q; use region, profile, owner or endpoint", name)
		}
		*options[name] = query.Get(name)
	}
	return l, l.check()
}

func hasUserOrFragment(u *url.URL) bool { return u.User != nil || u.Fragment != "" }

// validEndpoint reports whether text is the URL of a web server, without a password.
func validEndpoint(text string) bool {
	u, err := url.Parse(text)
	if err != nil {
		return false
	}
	web := u.Scheme == "http" || u.Scheme == "https"
	return web && u.Host != "" && u.User == nil
}

func (l Location) check() error {
	switch {
	case !bucketName().MatchString(l.Bucket):
		return fmt.Errorf("%q is not a bucket name; use 3 to 63 lower-case letters, digits, dots and hyphens", l.Bucket)
	case !prefixName().MatchString(l.Prefix):
		return fmt.Errorf("%q cannot be a store's prefix; use letters, digits, '_' and '-', with '/' between folders", l.Prefix)
	case !accountID().MatchString(l.Owner):
		return fmt.Errorf("the store's owner %q is not an account ID of 12 digits", l.Owner)
	case !regionName().MatchString(l.Region):
		return fmt.Errorf("the store's region %q is not a name such as eu-west-1", l.Region)
	case l.Endpoint != "" && !validEndpoint(l.Endpoint):
		return errors.New("write the store's endpoint as https://HOST:PORT")
	}
	return nil
}

// String returns the URL without its options.
func (l Location) String() string { return "s3://" + path.Join(l.Bucket, l.Prefix) }

func (l Location) key(name string) string { return path.Join(l.Prefix, name) }

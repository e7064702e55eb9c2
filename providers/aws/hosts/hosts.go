// Package hosts says where AWS serves each of its services.
//
// Most services follow one pattern in each partition. hosts.txt has the patterns and the exceptions, and `make hosts` writes it from AWS's endpoint
// rules. The SDK has those rules only inside its generated clients, each of which would cost every run a megabyte.
package hosts

import (
	"cmp"
	_ "embed"
	"fmt"
	"strings"
	"sync"

	"reclaim/engine/support/lazy"
)

// Variant is the kind of endpoint that AWS_USE_FIPS_ENDPOINT and AWS_USE_DUALSTACK_ENDPOINT ask for.
type Variant struct{ FIPS, DualStack bool }

// String returns the variant's name in hosts.txt.
func (v Variant) String() string {
	switch {
	case v.FIPS && v.DualStack:
		return "fips+dual"
	case v.FIPS:
		return "fips"
	case v.DualStack:
		return "dual"
	}
	return "plain"
}

// Endpoint is where a service's requests go.
type Endpoint struct {
	Host          string
	SigningRegion string // differs from the caller's region for a global service
}

// Find returns the endpoint of a service. id is the SDK's name for it ("CloudWatch Logs"), and label the start of its usual hosts ("logs").
func Find(id, label, region string, v Variant) (Endpoint, error) {
	t := load()
	partition := t.partitionOf(region)
	variant := v.String()
	found := cmp.Or( // the most specific row wins
		t.rows[key{id, region, variant}],
		t.rows[key{id, partition, variant}],
		t.rows[key{anyService, partition, variant}],
	)
	if found.Host == noHost {
		return Endpoint{}, fmt.Errorf("%s has no %s endpoint in %s; unset AWS_USE_FIPS_ENDPOINT and AWS_USE_DUALSTACK_ENDPOINT, also in the profile",
			id, variant, region)
	}
	fill := strings.NewReplacer("{service}", label, "{region}", region)
	return Endpoint{Host: fill.Replace(found.Host), SigningRegion: fill.Replace(found.SigningRegion)}, nil
}

// hostLabel matches the bucket names that can start a host name. One with a dot cannot, because S3's certificate covers one label only.
var hostLabel = lazy.Regexp(`^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$`)

// ForBucket moves the bucket from the start of an S3 request's path into its host, if its name allows that.
// AWS's rules do so everywhere, and the FIPS endpoints serve no other form.
func ForBucket(host, path string) (bucketHost, rest string) {
	bucket := strings.TrimPrefix(path, "/")
	if end := strings.IndexAny(bucket, "/?"); end >= 0 {
		rest = bucket[end:]
		bucket = bucket[:end]
	}
	if !hostLabel().MatchString(bucket) {
		return host, path
	}
	return bucket + "." + host, "/" + strings.TrimPrefix(rest, "/")
}

//go:embed hosts.txt
var file string

// Marks in hosts.txt.
const (
	anyService = "*"
	noHost     = "-"
)

// key selects a row. regions is one region, or a partition written as the pattern of its regions: "cn-*", or "*" for the main one.
type key struct{ service, regions, variant string }

type table struct {
	rows     map[key]Endpoint
	prefixes map[string]bool // of each partition's regions
}

var load = sync.OnceValue(func() table {
	t := table{rows: map[key]Endpoint{}, prefixes: map[string]bool{}}
	for line := range strings.Lines(file) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		column := strings.Split(strings.TrimSpace(line), "\t")
		k := key{service: column[0], regions: column[1], variant: column[2]}
		t.rows[k] = Endpoint{Host: column[3], SigningRegion: column[4]}
		if k.service == anyService {
			t.prefixes[strings.TrimSuffix(k.regions, "*")] = true
		}
	}
	return t
})

// partitionOf returns the pattern of the partition that a region belongs to.
func (t table) partitionOf(region string) string {
	longest := ""
	for prefix := range t.prefixes {
		if strings.HasPrefix(region, prefix) && len(prefix) > len(longest) {
			longest = prefix
		}
	}
	return longest + "*"
}

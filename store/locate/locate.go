// Package locate turns what a user names as the store into a store.Place. It is the only package that knows both the store and S3.
// Naming a store never sends a request. Start with Defaults.Place.
package locate

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"reclaim/store"
	"reclaim/store/bucket"
	"reclaim/store/s3bucket"
)

// Defaults apply where a URL has no such option.
type Defaults struct {
	Region, Profile string
	BucketTags      map[string]string // for an S3 bucket that has to be created
}

// Place resolves a local store's folder, s3://BUCKET/PREFIX, or file:///SHARED/FOLDER. It sends no request.
func (d Defaults) Place(ctx context.Context, location string) (store.Place, error) {
	switch scheme, rest, isURL := strings.Cut(location, "://"); {
	case !isURL && !strings.HasPrefix(location, "s3:"):
		dir, err := filepath.Abs(location)
		return store.Place{Dir: dir}, err
	case scheme == "s3":
		return d.inS3(ctx, location)
	case scheme == "file" && filepath.IsAbs(rest):
		return withCopy("file://"+filepath.Clean(rest), "", bucket.Folder(rest))
	}
	return store.Place{}, errors.New("a store is a folder, s3://BUCKET/PREFIX, or file:///SHARED/FOLDER")
}

func (d Defaults) inS3(ctx context.Context, location string) (store.Place, error) {
	at, err := s3bucket.Parse(location)
	if err != nil {
		return store.Place{}, err
	}
	at.Region = cmp.Or(at.Region, d.Region)
	at.Profile = cmp.Or(at.Profile, d.Profile)
	b, err := s3bucket.Open(ctx, at)
	if err != nil {
		return store.Place{}, err
	}
	b.TagsIfNew = d.BucketTags
	return withCopy(at.String(), b.Endpoint(), b)
}

// withCopy puts the copy into the user's cache folder, where no repository picks it up.
func withCopy(url, endpoint string, b bucket.Bucket) (store.Place, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return store.Place{}, fmt.Errorf("find a folder for this machine's copy of %s: %w", url, err)
	}
	name := fmt.Sprintf("%.10x", sha256.Sum256([]byte(url+" "+endpoint)))
	return store.Place{Dir: filepath.Join(cache, "reclaim", "stores", name), Team: &store.Team{URL: url, Bucket: b}}, nil
}

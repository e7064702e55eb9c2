// Package asset publishes the files and container images that a stack's resources refer to.
//
// An asset's key names its content. Uploading one twice is harmless, so uploads need no journal.
// The package must never upload Reclaim's own state, or content that differs from what was planned. Start with Publish
// and PublishImages.
package asset

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// Asset is one source with one destination.
type Asset struct {
	Name  string // for messages
	Path  string // absolute
	Zip   bool   // pack Path first
	Sum          // of local code, when its template was read; empty for the CDK
	Image *Image // nil for a file
	// KeepsLinksInside is set if no symbolic link in a CDK asset may lead out of its folder.
	KeepsLinksInside bool
	// Planned is a CDK asset's entry in the plan's Hashes, or "".
	Planned string
	// External is set if another program builds the asset. Such an asset has no Path, and must already be published.
	External bool

	Store, Key       string // bucket and object key, or repository and tag
	Region           string
	Role, ExternalID string // to assume for the upload, if possible

	packed *os.File // see PackAhead
}

// Publisher is the ability of a Cloud to take assets.
type Publisher interface {
	// Published reports whether the asset is at its destination. It changes nothing.
	Published(ctx context.Context, a Asset) (bool, error)
	// Upload sends a file asset's content.
	Upload(ctx context.Context, a Asset, content *os.File) error
	// Registry returns where an image goes.
	Registry(ctx context.Context, a Asset) (Registry, error)
}

// Bucket is where local code goes that no CDK app packaged. The first upload creates it.
func Bucket(sc resource.Scope) string { return ownBucketPrefix + sc.Account + "-" + sc.Region }

const ownBucketPrefix = "reclaim-assets-"

// IsInOwnBucket reports whether the asset goes to the Bucket of some account and Region.
func (a Asset) IsInOwnBucket() bool { return strings.HasPrefix(a.Store, ownBucketPrefix) }

// In fills in the placeholders of an asset manifest.
func (a Asset) In(sc resource.Scope) Asset {
	a.Region = cmp.Or(strings.ReplaceAll(a.Region, "${AWS::Region}", sc.Region), sc.Region)
	fill := strings.NewReplacer("${AWS::AccountId}", sc.Account, "${AWS::Region}", a.Region, "${AWS::Partition}", sc.Partition).Replace
	a.Store = fill(a.Store)
	a.Key = fill(a.Key)
	a.Role = fill(a.Role)
	return a
}

// Destination identifies an asset among those of a stack.
func (a Asset) Destination() string { return a.Region + "/" + a.Store + "/" + a.Key }

// IsImage reports whether the asset is a container image.
func (a Asset) IsImage() bool { return a.Image != nil }

// The names that the CDK's AppStagingSynthesizer gives its bucket and its publishing roles.
var (
	stagingBucket = lazy.Regexp(`^cdk-.+-staging-\d{12}-`)
	stagingRole   = lazy.Regexp(`:role/cdk-.+-(file|image)-role-`)
)

// NoStoreError returns the error for a bucket or repository that does not exist, with the way to create it.
func (a Asset) NoStoreError(sc resource.Scope) error {
	if stagingBucket().MatchString(a.Store) || stagingRole().MatchString(a.Role) {
		return words.AssetNoStagingStack.With(a.Store)
	}
	return NoBootstrapError{words.AssetBootstrap.With(a.Store, sc.Account, sc.Region)}
}

const parallel = 8

// Missing returns the assets that are not published yet, each once. It fails if this machine cannot produce one of them.
func Missing(ctx context.Context, p Publisher, assets []Asset) ([]Asset, error) {
	return unpublished(ctx, p, assets, Asset.check)
}

// Unpublished is like Missing, but needs no sources.
func Unpublished(ctx context.Context, p Publisher, assets []Asset) ([]Asset, error) {
	return unpublished(ctx, p, assets, func(Asset) error { return nil })
}

func unpublished(ctx context.Context, p Publisher, assets []Asset, check func(Asset) error) ([]Asset, error) {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	seen := map[string]bool{}
	missing := make([]bool, len(assets))
	for i, a := range assets {
		at := a.Destination()
		if seen[at] {
			continue
		}
		seen[at] = true
		group.Go(func() error {
			published, err := p.Published(ctx, a)
			if published || err != nil {
				return err
			}
			missing[i] = true
			return check(a)
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	var out []Asset
	for i, a := range assets {
		if missing[i] {
			out = append(out, a)
		}
	}
	return out, nil
}

func (a Asset) check() error {
	if a.External {
		return words.AssetCommand.With(a.Store, a.Name)
	}
	if a.packed != nil {
		return nil
	}
	_, err := os.Stat(a.Path)
	if a.Zip {
		_, err = list(a.Path, a.links())
	}
	if err != nil {
		return words.CodeUnreadable.With(a.Name, err)
	}
	if a.Planned != "" && a.Planned != a.currentHash() {
		return words.AssetStale.With(a.Path).AsRefusal()
	}
	if a.Image != nil {
		return a.checkDocker()
	}
	return nil
}

// Hashes returns the hashes of CDK assets by Destination. The app chose their keys, so an edited one keeps its key (S51).
func Hashes(assets []Asset) map[string]string {
	hashes := map[string]string{}
	for _, a := range assets {
		if a.Hash == "" {
			hashes[a.Destination()] = a.currentHash()
		}
	}
	return hashes
}

// currentHash is "" if the source cannot be read: it may exist only on the machine that deploys.
func (a Asset) currentHash() string {
	sum, err := sumOf(a.Path, a.links())
	if err != nil {
		return ""
	}
	if a.IsImage() {
		return a.withBuildInputs(sum.Hash)
	}
	return sum.Hash
}

// Publish uploads the files that are missing (S51). It never calls progress concurrently.
func Publish(ctx context.Context, p Publisher, assets []Asset, progress func(words.Message)) error {
	missing, err := Missing(ctx, p, assets)
	if err != nil {
		return err
	}
	u := &uploads{to: p, progress: progress, total: len(missing)}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	for _, a := range missing {
		group.Go(func() error {
			if err := u.publish(ctx, a); err != nil {
				return fmt.Errorf("upload %s to %s: %w", a.Name, a.Store, err)
			}
			u.finished(a)
			return nil
		})
	}
	return group.Wait()
}

type uploads struct {
	to Publisher

	mu          sync.Mutex
	progress    func(words.Message)
	done, total int
}

func (u *uploads) report(f words.Message) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.progress(f)
}

func (u *uploads) finished(a Asset) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.done++
	u.progress(words.AssetUploaded.With(a.Name, u.done, u.total))
}

func (u *uploads) publish(ctx context.Context, a Asset) error {
	u.report(words.AssetUploading.With(a.Name))
	if a.packed != nil {
		if _, err := a.packed.Seek(0, io.SeekStart); err != nil { // An earlier upload may have failed.
			return err
		}
		return u.to.Upload(ctx, a, a.packed)
	}
	content, err := a.pack(ctx)
	if err != nil {
		return err
	}
	defer content.Close()
	return u.to.Upload(ctx, a, content)
}

// NoBootstrapError means that an asset's bucket does not exist, because the account and Region are not bootstrapped.
type NoBootstrapError struct{ words.Message }

// Unwrap returns the sentence.
func (e NoBootstrapError) Unwrap() error { return e.Message }

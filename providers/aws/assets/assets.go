// Package assets puts files into S3 and finds images in ECR.
package assets

import (
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"mime"
	"os"
	"path"
	"strings"
	"time"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
)

// emptyZip is the size of an archive without files. Some versions of the CDK uploaded those by mistake.
const emptyZip = 22

// An upload gets a minute, and a second more for each slowestRate bytes.
const slowestRate = 20 << 10

// Publisher implements asset.Publisher.
type Publisher struct {
	caller *session.Session

	// turn guards the maps, also during calls. A sync.Mutex would stop a simulated clock.
	turn       chan struct{}
	sessions   map[[2]string]*session.Session // by region and role
	encryption map[string]map[string]string   // headers, by bucket
}

// New returns a Publisher. It calls nothing.
func New(s *session.Session) *Publisher {
	return &Publisher{caller: s, turn: make(chan struct{}, 1), sessions: map[[2]string]*session.Session{}, encryption: map[string]map[string]string{}}
}

func (p *Publisher) lock() (unlock func()) {
	p.turn <- struct{}{}
	return func() { <-p.turn }
}

// session assumes the asset's role. Like the CDK, it falls back to the caller's own rights within the same account.
func (p *Publisher) session(ctx context.Context, a asset.Asset) (*session.Session, resource.Scope, error) {
	defer p.lock()()
	key := [2]string{a.Region, a.Role}
	if p.sessions[key] == nil {
		p.sessions[key] = p.caller.Derive(a.Region, a.Role, a.ExternalID)
	}
	scope, err := p.sessions[key].Verify(ctx)
	own, _ := p.caller.Verified()
	inOwnAccount := strings.Contains(a.Role, "::"+own.Account+":")
	if resource.Is(err, resource.AccessDenied) && inOwnAccount {
		p.sessions[key] = p.caller.Derive(a.Region, "", "")
		scope, err = p.sessions[key].Verify(ctx)
	}
	return p.sessions[key], scope, err
}

// Published implements asset.Publisher.
func (p *Publisher) Published(ctx context.Context, a asset.Asset) (bool, error) {
	s, scope, err := p.session(ctx, a)
	if err != nil {
		return false, err
	}
	found, err := exists(ctx, s, a)
	switch {
	case err == nil:
		return found, nil
	case !session.Gone(err):
		return false, fmt.Errorf("check for %s in %s, which must belong to account %s: %w", a.Name, a.Store, scope.Account, err)
	case a.Store == asset.Bucket(scope):
		return false, nil
	}
	return false, a.NoStoreError(scope)
}

// exists reports whether an asset's file or image is there. An archive without files does not count.
func exists(ctx context.Context, s *session.Session, a asset.Asset) (bool, error) {
	if a.Image == nil {
		size, found, err := s3.Open(s).Size(ctx, a.Store, a.Key)
		return found && (!a.Zip || size > emptyZip), err
	}
	members := value.Map{
		"repositoryName": value.Of(a.Store),
		"imageIds":       value.ListOf(value.Of(map[string]string{"imageTag": a.Key})),
	}
	out, _, err := api.Open(s, api.ECR).Call(ctx, api.Request{Operation: "DescribeImages", Members: members})
	if session.Typed(err).Code == "ImageNotFoundException" {
		return false, nil
	}
	return len(out["imageDetails"].Items()) > 0, err
}

// Upload implements asset.Publisher.
func (p *Publisher) Upload(ctx context.Context, a asset.Asset, content *os.File) error {
	info, err := content.Stat()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute+time.Duration(info.Size()/slowestRate)*time.Second)
	defer cancel()
	s, scope, err := p.session(ctx, a)
	if err != nil {
		return err
	}
	objects := s3.Open(s)
	header, err := p.prepare(ctx, objects, a.Store, scope)
	if err != nil {
		return err
	}
	if kind := mime.TypeByExtension(path.Ext(a.Key)); kind != "" {
		header["Content-Type"] = kind
	}
	if a.Store == asset.Bucket(scope) {
		return objects.PutInOwnBucket(ctx, a.Store, a.Key, content, header)
	}
	return objects.Put(ctx, a.Store, a.Key, content, header)
}

// prepare creates Reclaim's own bucket if needed, and returns the headers for an upload to a bucket.
func (p *Publisher) prepare(ctx context.Context, objects *s3.Client, bucket string, scope resource.Scope) (map[string]string, error) {
	defer p.lock()()
	if p.encryption[bucket] == nil {
		if bucket == asset.Bucket(scope) {
			if err := objects.EnsureBucket(ctx, bucket); err != nil {
				return nil, err
			}
		}
		p.encryption[bucket] = objects.EncryptionHeader(ctx, bucket)
	}
	return maps.Clone(p.encryption[bucket]), nil
}

// Registry implements asset.Publisher.
func (p *Publisher) Registry(ctx context.Context, a asset.Asset) (asset.Registry, error) {
	s, _, err := p.session(ctx, a)
	if err != nil {
		return asset.Registry{}, err
	}
	out, _, err := api.Open(s, api.ECR).Call(ctx, api.Request{Operation: "GetAuthorizationToken"})
	if err != nil {
		return asset.Registry{}, err
	}
	for _, data := range out["authorizationData"].Items() {
		token, _ := base64.StdEncoding.DecodeString(data.Fields().Text("authorizationToken"))
		_, host, _ := strings.Cut(data.Fields().Text("proxyEndpoint"), "://")
		if user, password, ok := strings.Cut(string(token), ":"); ok && host != "" {
			return asset.Registry{Host: host, User: user, Password: password}, nil
		}
	}
	return asset.Registry{}, session.Invalid("GetAuthorizationToken", "the response has no login")
}

package workspace

import (
	"context"
	"sync"
)

// SharedClouds lets the stacks of one selection share a connection for each profile, role and region. The identity is
// then checked once, and a role is assumed once. The connections last no longer than the selection, because a UI that
// stays open must notice new credentials.
type SharedClouds struct {
	mu   sync.Mutex
	open map[cloudKey]*sharedCloud
}

// cloudKey has the part of a CloudConfig that differs between stacks. An empty region means the AWS SDK's default.
type cloudKey struct{ profile, role, region string }

type sharedCloud struct {
	ready  chan struct{} // closed once the other fields are set
	cloud  Cloud
	region string // the Region that the cloud's calls go to
	err    error
}

type sharedCloudsKey struct{}

// Attach returns a context in which every connection to AWS is shared through c.
func (c *SharedClouds) Attach(ctx context.Context) context.Context {
	return context.WithValue(ctx, sharedCloudsKey{}, c)
}

// SharedCloudsOf returns the connections that Attach added to ctx, or nil.
func SharedCloudsOf(ctx context.Context) *SharedClouds {
	clouds, _ := ctx.Value(sharedCloudsKey{}).(*SharedClouds)
	return clouds
}

// get returns a verified cloud, and calls open only for the first stack that needs the cloud. A failure is shared too.
// Otherwise each stack in turn would wait for an endpoint that does not respond.
func (c *SharedClouds) get(ctx context.Context, key cloudKey, open func() (Cloud, error)) (Cloud, error) {
	shared, isNew := c.entry(key)
	if isNew {
		shared.connect(ctx, open)
		c.alias(key, shared)
		if shared.err != nil && ctx.Err() != nil {
			// Do not cache a failure caused by cancellation, so that a later caller tries again.
			c.forget(key)
		}
		close(shared.ready)
	}
	<-shared.ready
	return shared.cloud, shared.err
}

func (c *SharedClouds) entry(key cloudKey) (shared *sharedCloud, isNew bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.open[key] != nil {
		return c.open[key], false
	}
	c.open[key] = &sharedCloud{ready: make(chan struct{})}
	return c.open[key], true
}

func (c *SharedClouds) forget(key cloudKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.open, key)
}

// alias also registers a connection under its actual Region, so that stacks which name the profile's default Region share
// the connection.
func (c *SharedClouds) alias(key cloudKey, shared *sharedCloud) {
	c.mu.Lock()
	defer c.mu.Unlock()
	key.region = shared.region
	if c.open[key] == nil && shared.err == nil {
		c.open[key] = shared
	}
}

func (s *sharedCloud) connect(ctx context.Context, open func() (Cloud, error)) {
	s.cloud, s.err = open()
	if s.err != nil {
		return
	}
	scope, err := Verify(ctx, s.cloud)
	s.region = scope.Region
	s.err = err
}

// NewSharedClouds returns an empty set of shared connections.
func NewSharedClouds() *SharedClouds { return &SharedClouds{open: map[cloudKey]*sharedCloud{}} }

// Package bucket is the port to the object storage that a team store lives in.
//
// A write has three results: done, ErrTaken, or unknown. Retrying turns unknown into one of the other two.
// An implementation must never let two writers win the same key; Verify tests a server for that. Start with Bucket.
package bucket

import (
	"context"
	"errors"
	"time"
)

// Bucket stores objects and orders those who write the same key. A read sees every write that finished before it.
type Bucket interface {
	// Create writes a new object. It returns ErrTaken if the key exists.
	Create(ctx context.Context, key string, body []byte) error
	// Swap replaces the version with this tag. It returns ErrTaken if the object has changed since.
	Swap(ctx context.Context, key, tag string, body []byte) error
	// Get returns an object, or ErrNotFound.
	Get(ctx context.Context, key string) (Object, error)
	// List returns the names of the folders directly below a folder. Each of them has an object.
	List(ctx context.Context, folder string) ([]string, error)
}

// Object is one version of an object.
type Object struct {
	Body     []byte
	Tag      string
	Modified time.Time // by the server's clock
	Age      time.Duration
	// HasServerAge is set if Age is by the server's clock alone, so that a wrong local clock does not change it.
	HasServerAge bool
}

// Definite answers. After any other error a write may or may not have happened.
var (
	ErrTaken       = errors.New("another writer was first")
	ErrNotFound    = errors.New("not found")
	ErrDenied      = errors.New("access denied")
	ErrCredentials = errors.New("the credentials are missing, wrong or expired")
	ErrRejected    = errors.New("the server rejected the request")
)

func definite(err error) bool {
	for _, answer := range []error{nil, ErrTaken, ErrNotFound, ErrDenied, ErrCredentials, ErrRejected} {
		if errors.Is(err, answer) {
			return true
		}
	}
	return false
}

// Update replaces an object with what edit makes of it, and starts over if another writer was first.
// edit gets nil for a missing object, and returns nil to write nothing.
func Update(ctx context.Context, b Bucket, key string, edit func(old []byte) ([]byte, error)) error {
	for {
		old, err := b.Get(ctx, key)
		missing := errors.Is(err, ErrNotFound)
		if err != nil && !missing {
			return err
		}
		body, err := edit(old.Body)
		switch {
		case err != nil || body == nil:
			return err
		case missing:
			err = b.Create(ctx, key, body)
		default:
			err = b.Swap(ctx, key, old.Tag, body)
		}
		if !errors.Is(err, ErrTaken) {
			return err
		}
	}
}

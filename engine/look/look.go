// Package look reads the cloud for plans and recovery: by key, by search, and by request ID.
//
// [From] verifies the account and region before each read, and again after one that finds nothing. So wrong credentials never make an
// object seem absent (S2).
package look

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"reclaim/engine/resource"
)

// From reads objects of one type in one scope.
type From struct {
	Cloud    resource.Cloud
	Provider resource.Provider
	Scope    resource.Scope
}

// Answer is the result of one read. Finding nothing is not an error.
type Answer struct {
	Found []resource.Candidate
	Call  string    // that answered, or did not
	At    time.Time // by the service's clock; zero where it does not say
	Err   error
}

// Elsewhere is the error for credentials that lead to another scope.
type Elsewhere struct{ Got, Want resource.Scope }

func (e *Elsewhere) Error() string {
	return fmt.Sprintf("credentials and endpoint lead to %s, not to %s; use --region, --profile or AWS_ENDPOINT_URL", e.Got, e.Want)
}

// Verify checks that calls go to the right place. Local types need no cloud.
func (f From) Verify(ctx context.Context) error {
	if f.Provider.Schema().Local {
		return nil
	}
	got, err := f.Cloud.Verify(ctx)
	if err != nil {
		return err
	}
	if got != f.Scope {
		return &resource.Error{Kind: resource.AccessDenied, Op: "Verify", Executed: resource.No, Err: &Elsewhere{got, f.Scope}}
	}
	return nil
}

// Read looks at one key.
func (f From) Read(ctx context.Context, key resource.Key) Answer {
	return f.ask(ctx, "read of "+f.Provider.Schema().Type, func() ([]resource.Candidate, error) {
		obs, err := f.Provider.Read(ctx, key)
		if err != nil {
			return nil, err
		}
		return []resource.Candidate{{Observation: *obs}}, nil
	})
}

// Find searches. A type that cannot be searched finds nothing.
func (f From) Find(ctx context.Context, q resource.Query) Answer {
	finder, ok := f.Provider.(resource.Finder)
	if !ok {
		return Answer{Call: "search"}
	}
	return f.ask(ctx, "search", func() ([]resource.Candidate, error) { return finder.Find(ctx, q) })
}

// Request returns the status of an asynchronous create. An ID that the service does not know gives RequestUnknown.
func (f From) Request(ctx context.Context, name string) (resource.Request, error) {
	r, ok := f.Provider.(resource.Requester)
	if !ok || name == "" {
		return resource.Request{}, nil
	}
	if err := f.Verify(ctx); err != nil {
		return resource.Request{}, err
	}
	return r.Request(ctx, name)
}

func (f From) ask(ctx context.Context, call string, look func() ([]resource.Candidate, error)) Answer {
	a := Answer{Call: "Verify"}
	if a.Err = f.Verify(ctx); a.Err != nil {
		return a
	}
	a.Call = call
	found, err := look()
	if e, ok := errors.AsType[*resource.Error](err); ok {
		a.Call, a.At = cmp.Or(e.Op, call), e.ServedAt
	}
	if err != nil && !resource.Is(err, resource.NotFound) {
		//seed:read-error
		a.Err = err
		return a
	}
	if a.Found = found; len(found) == 0 {
		//seed:verify-absence
		a.Err = f.Verify(ctx)
		return a
	}
	a.Call, a.At = cmp.Or(found[0].Sources["object"], call), found[0].ServedAt
	return a
}

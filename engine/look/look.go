// Package look asks the cloud what is there: by key, by a search, and by the service's own name of a request.
//
// Its one rule: nothing is absent unless the client was verified to lead to the right place, before the look and after it (SAFETY S2).
package look

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"reclaim/engine/resource"
)

// From is where looks are made from: one type in the place that a record or a stack names.
type From struct {
	Cloud    resource.Cloud
	Provider resource.Provider
	Scope    resource.Scope
}

// Answer is what one look said. Err means that there is no answer; not found is one.
type Answer struct {
	Found []resource.Candidate
	Call  string    // that answered, or did not
	At    time.Time // by the service's clock; zero where it does not say
	Err   error
}

// Elsewhere says that calls would go to another place than the one asked for.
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

// Find searches, where the type can be searched; otherwise there is nothing to say.
func (f From) Find(ctx context.Context, q resource.Query) Answer {
	finder, ok := f.Provider.(resource.Finder)
	if !ok {
		return Answer{Call: "search"}
	}
	return f.ask(ctx, "search", func() ([]resource.Candidate, error) { return finder.Find(ctx, q) })
}

// Request asks what became of a create by the service's own name of it. Not to know the name is an answer: RequestUnknown.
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

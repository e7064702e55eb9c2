package resource

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"
)

// Reader reads objects of one type in one scope: by key, by search, and by request ID.
//
// It verifies the account and region before each read, and again after one that finds nothing, so that wrong credentials never make an
// object seem absent (S2).
type Reader struct {
	Cloud    Cloud
	Provider Provider
	Scope    Scope
}

// ReadResult is the result of one read. Finding nothing is not an error.
type ReadResult struct {
	Found []Candidate
	Call  string    // the operation that responded or failed
	At    time.Time // by the service's clock; zero if not returned
	Err   error

	Unread  []Key          // objects that a search listed and did not read
	Partial *PartialSearch // set if a search may have missed objects
}

// WrongScope is the error for credentials that lead to another scope.
type WrongScope struct{ Got, Want Scope }

func (e *WrongScope) Error() string {
	return fmt.Sprintf("credentials and endpoint lead to %s, not to %s; use --region, --profile or AWS_ENDPOINT_URL", e.Got, e.Want)
}

// Verify checks that the credentials and the endpoint belong to the reader's scope. It skips local types.
func (r Reader) Verify(ctx context.Context) error {
	if r.Provider.Schema().Local {
		return nil
	}
	got, err := r.Cloud.Verify(ctx)
	if err != nil {
		return err
	}
	if got != r.Scope {
		return &Error{Kind: AccessDenied, Op: "Verify", Executed: No, Err: &WrongScope{got, r.Scope}}
	}
	return nil
}

// Read reads the object at a key.
func (r Reader) Read(ctx context.Context, key Key) ReadResult {
	return r.ask(ctx, "read of "+r.Provider.Schema().Type, func() ([]Candidate, error) {
		obs, err := r.Provider.Read(ctx, key)
		if err != nil {
			return nil, err
		}
		return []Candidate{{Observation: *obs}}, nil
	})
}

// Find searches for objects. It finds nothing if the provider is not a Finder.
func (r Reader) Find(ctx context.Context, q Query) ReadResult {
	finder, ok := r.Provider.(Finder)
	if !ok {
		return ReadResult{Call: "search"}
	}
	return r.ask(ctx, "search", func() ([]Candidate, error) { return finder.Find(ctx, q) })
}

// Request returns the status of an asynchronous create. An ID that the service does not know gives RequestUnknown.
func (r Reader) Request(ctx context.Context, name string) (Request, error) {
	requester, ok := r.Provider.(Requester)
	if !ok || name == "" {
		return Request{}, nil
	}
	if err := r.Verify(ctx); err != nil {
		return Request{}, err
	}
	return requester.Request(ctx, name)
}

// ask verifies the scope and calls look. If look finds nothing, ask verifies the scope again.
func (r Reader) ask(ctx context.Context, call string, look func() ([]Candidate, error)) ReadResult {
	a := ReadResult{Call: "Verify"}
	a.Err = r.Verify(ctx)
	if a.Err != nil {
		return a
	}
	a.Call = call
	found, err := look()
	if e, ok := errors.AsType[*Error](err); ok {
		a.Call = cmp.Or(e.Op, call)
		a.At = e.ServedAt
	}
	a.Partial, _ = errors.AsType[*PartialSearch](err)
	if err != nil && a.Partial == nil && !Is(err, NotFound) {
		//seed:read-error
		a.Err = err
		return a
	}
	for _, c := range found {
		if c.Unread {
			a.Unread = append(a.Unread, c.Key)
		} else {
			a.Found = append(a.Found, c)
		}
	}
	if len(a.Found) == 0 {
		//seed:verify-absence
		a.Err = r.Verify(ctx)
		return a
	}
	a.Call = cmp.Or(a.Found[0].Sources["object"], call)
	a.At = a.Found[0].ServedAt
	return a
}

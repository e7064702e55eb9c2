package record

import (
	"context"
	"errors"
	"time"
)

// ErrMoved means that the store's stacks have moved to another store, or are moving.
var ErrMoved = errors.New("the store has moved")

// Copy describes this machine's copy of a team store.
type Copy struct {
	URL  string    `json:"url"`
	AsOf time.Time `json:"asOf"` // when it was last refreshed
	// Problem says why it could not be refreshed since. It is empty while the store answers.
	Problem string `json:"problem,omitempty"`
}

// Transfer is the result of moving or restoring a store.
type Transfer struct {
	From   string    `json:"from"`
	To     string    `json:"to"`
	Store  string    `json:"store"` // the destination's ID
	Stacks []StackID `json:"stacks"`
}

type latestKey struct{}

// Latest marks a Read that must see every commit made before it, or fail. Other reads of a team store may lag behind other machines.
// In a process that has locked stacks it covers those stacks only.
func Latest(ctx context.Context) context.Context { return context.WithValue(ctx, latestKey{}, true) }

// LatestOfAll is Latest for all stacks, also in a process that has locked some.
func LatestOfAll(ctx context.Context) context.Context {
	return context.WithValue(Latest(ctx), allKey{}, true)
}

type allKey struct{}

// WantsAll reports whether ctx comes from LatestOfAll.
func WantsAll(ctx context.Context) bool { return ctx.Value(allKey{}) != nil }

// WantsLatest reports whether ctx comes from Latest.
func WantsLatest(ctx context.Context) bool { return ctx.Value(latestKey{}) != nil }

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
	AsOf time.Time `json:"asOf"` // when the copy was last refreshed
	// Problem says why a later refresh failed, or is "".
	Problem string `json:"problem,omitempty"`
	// IsPending is set until this process's first refresh has ended. The copy is then what an earlier process has left.
	IsPending bool `json:"-"`
}

// Transfer is the result of moving or restoring a store.
type Transfer struct {
	From   string    `json:"from"`
	To     string    `json:"to"`
	Store  string    `json:"store"` // the destination's ID
	Stacks []StackID `json:"stacks"`
}

type latestKey struct{}

// Latest returns a context in which a Read must see every earlier commit, or fail. Other reads of a team store may miss
// recent commits of other machines. If the process has locked stacks, the guarantee covers only those stacks.
func Latest(ctx context.Context) context.Context { return context.WithValue(ctx, latestKey{}, true) }

// LatestOfAll is Latest for all stacks, also in a process that has locked some.
func LatestOfAll(ctx context.Context) context.Context {
	return context.WithValue(Latest(ctx), allKey{}, true)
}

type allKey struct{}

// LatestOf returns a context in which a Read must see every earlier commit of one stack, or fail. It is for a stack that
// the process has not locked. LatestOfAll would cost a request for each stack of the store.
func LatestOf(ctx context.Context, stack StackID) context.Context {
	return context.WithValue(ctx, stackKey{}, stack)
}

type stackKey struct{}

// WantsLatestOf returns the stack of a ctx that comes from LatestOf.
func WantsLatestOf(ctx context.Context) (stack StackID, isWanted bool) {
	stack, isWanted = ctx.Value(stackKey{}).(StackID)
	return stack, isWanted
}

// WantsAll reports whether ctx comes from LatestOfAll.
func WantsAll(ctx context.Context) bool { return ctx.Value(allKey{}) != nil }

// WantsLatest reports whether ctx comes from Latest.
func WantsLatest(ctx context.Context) bool { return ctx.Value(latestKey{}) != nil }

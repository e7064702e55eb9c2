package move_test

import (
	"context"
	"errors"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

var errKeyUnreadable = errors.New("the stack's key cannot be read")

// storeWithUnreadableKey fails to read the key of one stack.
type storeWithUnreadableKey struct {
	workspace.Store
	stack *string
}

func (s storeWithUnreadableKey) SealerOf(ctx context.Context, id record.StackID) (value.Sealer, error) {
	if id.Name == *s.stack {
		return value.Sealer{}, errKeyUnreadable
	}
	return s.Store.SealerOf(ctx, id)
}

// Without the other stack's template, the plan would show a moved resource as an ordinary delete.
func TestAPlanFailsIfItCannotReadTheKeyOfAMovesDestination(t *testing.T) {
	inWorld(t, func(w *world) {
		var unreadable string
		open := w.app.OpenStore
		w.app.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
			store, err := open(location, o)
			if err != nil {
				return nil, err
			}
			return storeWithUnreadableKey{store, &unreadable}, nil
		}
		w.write("api", role("Role"), parameter("Name", "x"))
		w.write("data", parameter("Name", "y"))
		w.deploy("api")

		w.write("api", parameter("Name", "x"))
		w.write("data", parameter("Name", "y"), role("Role"))
		unreadable = "data"
		if _, err := w.tryPlan("api"); !errors.Is(err, errKeyUnreadable) {
			w.Fatalf("got %v, want the store's error", err)
		}
	})
}

package teamlog

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
)

// Claim announces that an entry is about to give a cloud resource to a record. Only the stack's log says whether it did.
type Claim struct {
	Resource string         `json:"resource"`
	Stack    record.StackID `json:"stack"`
	ID       string         `json:"id"`
	Gen      int            `json:"gen"`
	Entry    uint64         `json:"entry"`
}

// Claim stores c. It replaces an earlier claim of the same resource unless check returns an error for that one.
func (l *Log) Claim(ctx context.Context, c Claim, check func(earlier Claim) error) error {
	key := "claims/" + digest([]byte(c.Resource))
	body, err := json.Marshal(c)
	if err != nil {
		return err
	}
	if err := l.Bucket.Create(ctx, key, body); !errors.Is(err, bucket.ErrTaken) {
		return err
	}
	return bucket.Update(ctx, l.Bucket, key, func(old []byte) ([]byte, error) {
		var earlier Claim
		if json.Unmarshal(old, &earlier) != nil || earlier.Stack.IsZero() {
			return nil, fmt.Errorf("%s: %w", key, ErrCorrupt)
		}
		return body, check(earlier)
	})
}

package store

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	bolt "go.etcd.io/bbolt"

	"reclaim/store/teamlog"
)

// capture collects what a trial run of some jobs writes.
type capture struct {
	prefix  string // of the stack's keys
	changes []teamlog.Change
	claims  map[string]string // new claim → key of its record
	refused map[string]error  // claims that the bucket has shown to be another stack's
}

func (c *capture) add(change teamlog.Change) error {
	if !slices.Contains(rowBuckets, change.Table) {
		return nil
	}
	key, ok := strings.CutPrefix(change.Key, c.prefix)
	if !ok {
		return fmt.Errorf("write %q: a transaction on a team store can change only one stack", change.Key)
	}
	change.Key, change.Value = key, bytes.Clone(change.Value)
	c.changes = append(c.changes, change)
	return nil
}

// next numbers rows per stack, because the stacks of a team share no counter.
func (c *capture) next(b *bolt.Bucket) (uint64, error) {
	cursor := b.Cursor()
	key, _ := cursor.Seek([]byte(c.prefix + "\xff"))
	if key == nil {
		key, _ = cursor.Last()
	} else {
		key, _ = cursor.Prev()
	}
	rest, found := strings.CutPrefix(string(key), c.prefix)
	if !found {
		return 1, nil
	}
	digits, _, _ := strings.Cut(rest, "/")
	last, err := strconv.ParseUint(digits, 16, 64)
	return last + 1, err
}

package store

import (
	"sync"

	"reclaim/engine/model/record"
)

// decodeCaches keep what the reads of a Store have decoded. Each plan of an app looks at the runs, records and
// tombstones of all other stacks, so decoding them every time would make its cost grow with the square of the app. The
// zero value keeps nothing.
type decodeCaches struct {
	records *recordCache
	lists   *listCache
	plans   *planCache
}

// A recordCache uses a record again only while its stored bytes are the same, so it is never out of date.
type recordCache struct {
	byKey sync.Map // of *cachedRecord
}

type cachedRecord struct {
	stored string
	record record.Record
}

// decode is decodeRecord, but decodes the same bytes only once. Each caller gets a clone. The cache may be nil.
func (c *recordCache) decode(key string, stored []byte) (record.Record, error) {
	if c == nil {
		return decodeRecord(key, stored)
	}
	found, _ := c.byKey.Load(key)
	known, _ := found.(*cachedRecord)
	if known == nil || known.stored != string(stored) {
		r, err := decodeRecord(key, stored)
		if err != nil {
			return r, err
		}
		known = &cachedRecord{stored: string(stored), record: r}
		c.byKey.Store(key, known)
	}
	return *known.record.Clone(), nil
}

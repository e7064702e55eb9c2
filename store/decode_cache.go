package store

import (
	"sync"

	"reclaim/engine/model/record"
)

// decodeCaches keep what the reads of a Store have decoded. Each plan of an app looks at the runs, records and
// tombstones of all other stacks, so decoding them every time would make its cost grow with the square of the app. The
// zero value keeps nothing.
type decodeCaches struct {
	runs       *decodeCache[record.Execution]
	records    *decodeCache[record.Record]
	tombstones *decodeCache[record.Tombstone]
}

func newDecodeCaches() decodeCaches {
	return decodeCaches{
		runs:       &decodeCache[record.Execution]{clone: (*record.Execution).Clone},
		records:    &decodeCache[record.Record]{clone: func(r *record.Record) record.Record { return *r.Clone() }},
		tombstones: &decodeCache[record.Tombstone]{clone: (*record.Tombstone).Clone},
	}
}

// A decodeCache uses a value again only while its stored bytes are the same, so it is never out of date. Each reader gets a clone.
type decodeCache[T any] struct {
	clone func(*T) T
	byKey sync.Map // of *cachedValue[T]
}

type cachedValue[T any] struct {
	stored string
	value  T
}

// decodeOnce calls decode unless the cache has its result. The cache may be nil.
func decodeOnce[T any](c *decodeCache[T], key string, stored []byte, decode func(string, []byte) (T, error)) (T, error) {
	if c == nil {
		return decode(key, stored)
	}
	found, _ := c.byKey.Load(key)
	known, _ := found.(*cachedValue[T])
	if known == nil || known.stored != string(stored) {
		value, err := decode(key, stored)
		if err != nil {
			return value, err
		}
		known = &cachedValue[T]{stored: string(stored), value: value}
		c.byKey.Store(key, known)
	}
	return c.clone(&known.value), nil
}

package store

import (
	"hash/maphash"
	"slices"
	"sync"

	"reclaim/engine/model/record"
)

// A stack's runs, tombstones and journal grow with every release, and one command asks for them many times. All readers
// therefore share one list of each, which none of them may change. A list is made again only if its stored bytes have
// changed, and then only the changed rows are decoded. Damage changes those bytes too, so the checksums still find it.

// A listCache has the newest lists of each stack.
type listCache struct {
	slots sync.Map   // from listKey to *listSlot[T]
	guard *listGuard // nil except in tests
}

type listKey struct {
	bucket string
	stack  record.StackID
}

// A listSlot has the newest list of one listKey.
type listSlot[T any] struct {
	mu        sync.Mutex // held while decoding, so that parallel readers wait for one result
	shared    *decodedList[T]
	untouched *decodedList[T] // a second decoding, which only the guard sees
}

// A decodedList has one stack's rows of a table. It never changes once it is shared.
type decodedList[T any] struct {
	hash      uint64 // of all keys and stored bytes
	rows      []T
	rowHashes []uint64 // line up with rows
	err       error    // if a row cannot be read; rows then has only those with smaller keys
}

// sharedRows returns a stack's rows of a table. The caller must not change them.
func sharedRows[T any](v *view, t table[T], stack record.StackID) ([]T, error) {
	key := listKey{t.bucket, stack}
	mayRemember := v.scans != nil && v.caches.lists != nil
	if mayRemember {
		if known, isKnown := v.scans.lists.Load(key); isKnown {
			list := known.(*decodedList[T])
			return list.rows, list.err
		}
	}
	list, err := currentList(v, t, stack)
	if err != nil {
		return nil, err
	}
	if mayRemember {
		v.scans.lists.Store(key, list)
	}
	return list.rows, list.err
}

// currentList returns the cached list if the stored rows are still the same, and otherwise replaces that list.
func currentList[T any](v *view, t table[T], stack record.StackID) (*decodedList[T], error) {
	stored, err := v.hashRows(t.bucket, stack)
	if err != nil {
		return nil, err
	}
	cache := v.caches.lists
	if cache == nil {
		return decodeList(v, t, stack, stored, nil), nil
	}
	key := listKey{t.bucket, stack}
	found, _ := cache.slots.LoadOrStore(key, new(listSlot[T]))
	slot := found.(*listSlot[T])
	slot.mu.Lock()
	defer slot.mu.Unlock()
	if slot.shared != nil && slot.shared.hash == stored.hash {
		return slot.shared, nil
	}
	slot.shared = decodeList(v, t, stack, stored, slot.shared)
	if cache.guard != nil {
		slot.untouched = decodeList(v, t, stack, stored, slot.untouched)
		cache.guard.watch(key, slot.shared.rows, slot.untouched.rows)
	}
	return slot.shared, nil
}

// storedRows identifies the stored form of a list.
type storedRows struct {
	count int
	hash  uint64
}

func (v *view) hashRows(bucket string, stack record.StackID) (rows storedRows, _ error) {
	err := v.scan(bucket, stackKey(stack), "", func(key string, stored []byte) error {
		rows.count++
		rows.hash = combineHashes(rows.hash, hashRow(key, stored))
		return nil
	})
	return rows, err
}

var hashSeed = maphash.MakeSeed()

func hashRow(key string, stored []byte) uint64 {
	return combineHashes(maphash.String(hashSeed, key), maphash.Bytes(hashSeed, stored))
}

func combineHashes(first, second uint64) uint64 {
	return maphash.Comparable(hashSeed, [2]uint64{first, second})
}

// decodeList makes a new list. It takes the unchanged rows from earlier, which may be nil.
func decodeList[T any](v *view, t table[T], stack record.StackID, stored storedRows, earlier *decodedList[T]) *decodedList[T] {
	known := earlier.rowsByHash()
	rows := make([]T, stored.count)
	hashes := make([]uint64, 0, stored.count)
	err := v.scan(t.bucket, stackKey(stack), "", func(key string, value []byte) (err error) {
		hash := hashRow(key, value)
		row := &rows[len(hashes)]
		if same := known[hash]; same != nil {
			*row = *same
		} else {
			err = t.decode(v, stack, key, value, row)
		}
		if err == nil {
			hashes = append(hashes, hash)
		}
		return err
	})
	list := &decodedList[T]{hash: stored.hash, err: err}
	if len(hashes) == 0 {
		return list
	}
	list.rows = slices.Clip(rows[:len(hashes)]) // Without spare room, a caller's append makes a copy.
	list.rowHashes = hashes
	if t.order != nil {
		list.reorder(t.order(list.rows))
	}
	return list
}

// reorder moves the row at order[i] to index i, and overwrites order. It swaps rows in place, because a second list of
// runs would take over a kilobyte for each.
func (l *decodedList[T]) reorder(order []int) {
	for start := range order {
		at := start
		for order[at] != start {
			from := order[at]
			l.rows[at], l.rows[from] = l.rows[from], l.rows[at]
			l.rowHashes[at], l.rowHashes[from] = l.rowHashes[from], l.rowHashes[at]
			order[at] = at
			at = from
		}
		order[at] = at
	}
}

// rowsByHash returns nil for a nil list.
func (l *decodedList[T]) rowsByHash() map[uint64]*T {
	if l == nil {
		return nil
	}
	rows := make(map[uint64]*T, len(l.rows))
	for i, hash := range l.rowHashes {
		rows[hash] = &l.rows[i]
	}
	return rows
}
